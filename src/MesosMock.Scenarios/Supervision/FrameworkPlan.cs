namespace MesosMock.Scenarios.Supervision;

/// <summary>The framework's commands that a <see cref="Supervisor"/> runs. They come only from the
/// command line or test code, never from a file or a request.</summary>
internal sealed record FrameworkPlan
{
    public const string ZooKeeperPlaceholder = "{zk}";

    /// <summary>The time limit for a shell command if no scenario's timeout sets one.</summary>
    public static readonly TimeSpan CommandTimeUsual = TimeSpan.FromSeconds(60);

    /// <summary>The program and its arguments, with their placeholders; null for none.</summary>
    public IReadOnlyList<string>? Command { get; init; }

    /// <summary>The command as a shell's line with masked secrets, or the framework's name.
    /// </summary>
    public string CommandLine { get; init; } = "scheduler";

    /// <summary>Additional environment variables for the command, with their
    /// placeholders. They may be secrets, so only <see cref="Flags"/> is ever shown.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> Variables { get; init; } = [];

    public FrameworkFlags Flags { get; init; } = FrameworkFlags.None;

    /// <summary>How long the commands of <c>--work</c> and <c>--reset</c> may run.</summary>
    public TimeSpan CommandTimeMax { get; init; } = Timeout.InfiniteTimeSpan;

    /// <summary>A test's callback that starts the framework in place of <see cref="Command"/>; null
    /// for none.</summary>
    public FrameworkStarter? Start { get; init; }

    /// <summary>A test's code in place of <c>--work</c>. It returns why it failed, or null.
    /// </summary>
    public Func<Task<string?>>? Work { get; init; }

    /// <summary>A test's code in place of <c>--probe</c>; null for none.</summary>
    public ProbeRun? RunProbe { get; init; }

    /// <summary>Null if the program that hosts the mock cannot replace its cluster.</summary>
    public IClusterHost? ClusterHost { get; init; }

    /// <summary>Receives the command's output in chunks; null for no callback.</summary>
    public Action<string>? OnOutput { get; init; }

    /// <summary>The file to which <see cref="OnOutput"/> writes; null for none.</summary>
    public string? LogFile { get; init; }

    /// <summary>Receives the first trouble of each kind, on any thread; null for no
    /// callback.</summary>
    public Action<StartTrouble>? OnStartTrouble { get; init; }

    /// <summary>Is shared by the copies of this plan, and so by all mocks of a run.</summary>
    public StartHistory History { get; init; } = new();

    /// <summary>Whether the commands use <c>--reset</c> or the state folder, so that the framework
    /// starts fresh with each mock.</summary>
    public bool NamesStatePerMock => Flags.Reset is not null || MentionsStateFolder;

    public bool MentionsStateFolder => Mentions("{state_dir}");

    public bool MentionsZooKeeper => Mentions(ZooKeeperPlaceholder);

    public Secrets FindSecrets() => new(Variables, [.. Command ?? [], .. Flags.ToWords()]);

    /// <summary>Whether the framework or one of the shell commands gets a placeholder.</summary>
    public bool Mentions(string placeholder) =>
        Passes(placeholder) || Flags.ToWords().Any(word => Placeholders.IsIn(word, placeholder));

    /// <summary>Whether the framework's arguments or variables have a placeholder.</summary>
    public bool Passes(string placeholder) =>
        PassedWords().Any(word => Placeholders.IsIn(word, placeholder));

    /// <summary>Whether the command or a variable has the placeholder after a <c>$</c>.</summary>
    public bool HasAsShellVariable(string placeholder) =>
        PassedWords().Any(word => word.Contains($"${placeholder}", StringComparison.Ordinal));

    private IEnumerable<string> PassedWords() =>
        Variables.Select(variable => variable.Value).Concat(Command ?? []);
}
