using System.Collections;
using MesosMock.Simulation;

namespace MesosMock.CommandLine;

/// <summary>An invocation of mesosmock as a stand-in for a Mesos program such as
/// <c>mesos-master</c>.</summary>
/// <param name="Name">The name of the Mesos program.</param>
/// <param name="Own">The options that <c>mesosmock stand-ins</c> was given.</param>
/// <param name="Arguments">The arguments for the Mesos program, which are never read as our
/// options.</param>
internal sealed record StandIn(string Name, string[] Own, string[] Arguments)
{
    public const string MasterName = "mesos-master";

    public static readonly IReadOnlyList<string> Names =
        [MasterName, "mesos-agent", $"mesos-{WireNames.AgentInMetrics}"];

    public bool IsMaster => Name == MasterName;

    /// <summary>Recognizes a link named after a Mesos program, and the command line of our scripts,
    /// which cannot set the name: <c>mesosmock NAME OWN… -- ARGUMENTS…</c>.</summary>
    /// <returns>Null for a usual start.</returns>
    public static StandIn? Find(string[] arguments)
    {
        var program = ReadProgramName();
        if (Names.Contains(program))
        {
            return new StandIn(program, Own: [], arguments);
        }

        if (arguments is not [var name, .. var rest] || !Names.Contains(name))
        {
            return null;
        }

        var separator = Array.IndexOf(rest, "--");
        return separator < 0
            ? new StandIn(name, Own: [], rest)
            : new StandIn(name, rest[..separator], rest[(separator + 1)..]);
    }

    public async Task<int> RunAsync(CommandContext context, CancellationToken cancellationToken)
    {
        if (Arguments.Contains("--version"))
        {
            context.Output.WriteLine($"mesos {new ClusterOptions().Version}");
            return ExitCodes.Good;
        }

        if (Arguments.Contains("--help"))
        {
            context.Output.WriteLine($"Usage: {Name} [--NAME=VALUE...]");
            context.Output.WriteLine($"This is {ProgramBuild.Text}; see mesosmock help stand-ins.");
            return ExitCodes.Good;
        }

        var stray = Array.FindIndex(Arguments, word => word.Length > 0 && !IsFlag(word));
        if (stray >= 0)
        {
            // Mesos also ignores an argument that is not a flag. The warning does not quote it,
            // since it may be a secret.
            context.Error.WriteLine(
                $"{Name}: argument {stray + 1} has no effect; a flag is written as --NAME=VALUE");
        }

        ShowNameToPkill();
        return IsMaster
            ? await StandInsCommand.RunMasterAsync(this, context, cancellationToken)
            : await AgentStandIn.RunAsync(this, context.Error);
    }

    /// <returns>The variables and the flags; if two have the same name, the later one
    /// wins.</returns>
    public List<SavedFlag> ReadFlags()
    {
        var flags = new List<SavedFlag>();
        if (Environment.GetEnvironmentVariable("LIBPROCESS_IP") is { Length: > 0 } ip)
        {
            flags.Add(new SavedFlag("ip", ip, Line: null));
        }

        var variables = Environment.GetEnvironmentVariables().Cast<DictionaryEntry>()
            .Select(variable => $"{variable.Key}={variable.Value}")
            .Order(StringComparer.Ordinal);
        var given = Arguments.Where(IsFlag).Select(word => word.Trim());
        return [.. flags, .. FlagsText.ReadWords([.. variables, .. given])];
    }

    private static bool IsFlag(string word) => word.TrimStart() is ['-', '-', _, ..];

    /// <summary>Reads the name by which the program was invoked. .NET gives only the executable's
    /// path, not that of a symbolic link to it.</summary>
    private static string ReadProgramName()
    {
        const string CommandLine = "/proc/self/cmdline";
        var path = File.Exists(CommandLine)
            ? File.ReadAllText(CommandLine).Split('\0')[0]
            : Environment.ProcessPath;
        return Path.GetFileNameWithoutExtension(path) ?? "";
    }

    private void ShowNameToPkill()
    {
        try
        {
            File.WriteAllText("/proc/self/comm", Name);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // A failure to rename the process is ignored: only Linux has /proc/self/comm, and pkill
            // -f works without it.
        }
    }
}
