using System.Reflection;

namespace MesosMock.Scenarios.Supervision;

/// <summary>Starts this program again. It need not be on the PATH, as with <c>dotnet run</c>.
/// </summary>
internal static class OwnProgram
{
    public const string Name = "mesosmock";

    private const string Dotnet = "dotnet";
    private const string NpmFolder = "node_modules";
    private const string NpmLauncher = "mesosmock-launcher.js";

    /// <summary>The command line that starts this program.</summary>
    public static string[] Command
    {
        get
        {
            var program = Environment.ProcessPath ?? Name;
            var isHosted = Path.GetFileNameWithoutExtension(program) == Dotnet;
            return isHosted ? [program, AssemblyFile] : [program];
        }
    }

    /// <summary>The first words of a printed command, which must run in the user's shell.</summary>
    public static string[] Printed
    {
        get
        {
            if (!IsRunning || IsOnPath())
            {
                return [Name];
            }

            if (IsInNpmProject())
            {
                return ["npx", Name];
            }

            // The launcher beside the assembly may find .NET only by variables of dotnet run.
            var isManaged = File.Exists(AssemblyFile) && ProgramCheck.FindProblem(Dotnet) is null;
            return isManaged ? [Dotnet, Shorten(AssemblyFile)] : [.. Command.Select(Shorten)];
        }
    }

    // The test library runs inside another program.
    private static bool IsRunning => Assembly.GetEntryAssembly()?.GetName().Name == Name;

    private static string AssemblyFile => Path.Combine(AppContext.BaseDirectory, $"{Name}.dll");

    private static string FileName => OperatingSystem.IsWindows() ? $"{Name}.exe" : Name;

    /// <summary>Replaces the name of this program at the start of a command by its path.</summary>
    public static IReadOnlyList<string> Resolve(IReadOnlyList<string> words) =>
        words[0] == Name && IsRunning ? [.. Command, .. words.Skip(1)] : words;

    /// <summary>Whether the bare name starts this program, and not another release.</summary>
    private static bool IsOnPath()
    {
        // npx and npm put such folders on the PATH for one command only.
        var ofNpm = Path.Combine(NpmFolder, ".bin", FileName);
        var first = ProgramCheck.ListOnPath(FileName)
            .FirstOrDefault(file => !file.EndsWith(ofNpm, StringComparison.Ordinal));
        return first is not null && Starts(first);
    }

    /// <summary>Whether npx finds this program from here. Otherwise it would offer to download a
    /// package of that name.</summary>
    private static bool IsInNpmProject()
    {
        for (var folder = new DirectoryInfo("."); folder is not null; folder = folder.Parent)
        {
            var launcher = Path.Combine(folder.FullName, NpmFolder, Name, NpmLauncher);
            if (File.Exists(launcher))
            {
                return Starts(launcher);
            }
        }

        return false;
    }

    /// <summary>Whether a file is this program, its launcher, or a link to one of them.</summary>
    private static bool Starts(string file)
    {
        var folder = AppContext.BaseDirectory;
        string[] ownFiles =
        [
            Command[^1],
            Path.Combine(folder, FileName),
            Path.Combine(folder, "..", NpmLauncher),
        ];
        return Posix.RealPath(file) is { } target
            && ownFiles.Select(Posix.RealPath).OfType<string>()
                .Any(own => Path.GetRelativePath(own, target) == ".");
    }

    private static string Shorten(string path)
    {
        var relative = Path.GetRelativePath(".", path);
        return relative.StartsWith('.') ? path : Path.Combine(".", relative);
    }
}
