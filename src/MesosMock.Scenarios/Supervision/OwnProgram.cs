using System.Reflection;

namespace MesosMock.Scenarios.Supervision;

/// <summary>Starts this program again. It need not be on the PATH, as with <c>dotnet run</c>.
/// </summary>
internal static class OwnProgram
{
    private const string Name = "mesosmock";

    /// <summary>The command line that starts this program.</summary>
    public static string[] Command
    {
        get
        {
            var program = Environment.ProcessPath ?? Name;
            var assembly = Path.Combine(AppContext.BaseDirectory, $"{Name}.dll");
            var isHosted = Path.GetFileNameWithoutExtension(program) == "dotnet";
            return isHosted ? [program, assembly] : [program];
        }
    }

    /// <summary>Replaces the name of this program at the start of a command by its path.</summary>
    public static IReadOnlyList<string> Resolve(IReadOnlyList<string> words)
    {
        // Check the entry assembly, since the test library runs inside another program.
        var isOwn = words[0] == Name && Assembly.GetEntryAssembly()?.GetName().Name == Name;
        return isOwn ? [.. Command, .. words.Skip(1)] : words;
    }
}
