using System.Reflection;

namespace MesosMock.Scenarios.Supervision;

/// <summary>Starts this program again. It need not be on the PATH, as with <c>dotnet run</c>.
/// </summary>
internal static class OwnProgram
{
    public const string Name = "mesosmock";

    private const string Dotnet = "dotnet";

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
            if (!IsRunning || ProgramCheck.FindProblem(Name) is null)
            {
                return [Name];
            }

            // The launcher beside the assembly may find .NET only by variables of dotnet run.
            var isManaged = File.Exists(AssemblyFile) && ProgramCheck.FindProblem(Dotnet) is null;
            return isManaged ? [Dotnet, Shorten(AssemblyFile)] : [.. Command.Select(Shorten)];
        }
    }

    // The test library runs inside another program.
    private static bool IsRunning => Assembly.GetEntryAssembly()?.GetName().Name == Name;

    private static string AssemblyFile => Path.Combine(AppContext.BaseDirectory, $"{Name}.dll");

    /// <summary>Replaces the name of this program at the start of a command by its path.</summary>
    public static IReadOnlyList<string> Resolve(IReadOnlyList<string> words) =>
        words[0] == Name && IsRunning ? [.. Command, .. words.Skip(1)] : words;

    private static string Shorten(string path)
    {
        var relative = Path.GetRelativePath(".", path);
        return relative.StartsWith('.') ? path : Path.Combine(".", relative);
    }
}
