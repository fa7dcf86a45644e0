using MesosMock.Observing;
using MesosMock.Snapshots.Views;
using Microsoft.Extensions.Logging;

namespace MesosMock.Configuration.Keys;

/// <summary>The mock's configuration, from file and flags.</summary>
internal sealed record Settings
{
    public MasterServerOptions Server { get; init; } = new();

    public ClusterOptions Cluster
    {
        get => Server.Cluster;
        init => Server = Server with { Cluster = value };
    }

    /// <summary>The key <c>like_mesos</c>, whose effects <see cref="Cluster"/> has.</summary>
    public bool IsLikeMesos { get; init; }

    /// <summary>Whether to run without the console. Flag <c>--headless</c>.</summary>
    public bool IsHeadless { get; init; }

    /// <summary>The file that the port is written to. Flag <c>--port-file</c>.</summary>
    /// <value>A path. Default null: none.</value>
    public string? PortFile { get; init; }

    /// <summary>The file that the run's results are written to. Flag <c>--html</c>.</summary>
    /// <value>A path. Default null: none.</value>
    public string? HtmlFile { get; init; }

    /// <summary>Whether to print where the mock listens as JSON. Flag <c>--json</c>.</summary>
    public bool PrintsJson { get; init; }

    /// <summary>The lowest severity of a finding that causes exit code 1; a failed verdict counts
    /// as an error, and a weak one as a warning. Flag <c>--fail-on</c>.</summary>
    /// <value>Default null: findings do not affect the exit code.</value>
    public Severity? FailOn { get; init; }

    /// <summary>Whether to run the demo framework as well. Command <c>demo</c>.</summary>
    public bool IsDemo { get; init; }

    /// <summary>Whether the demo has racks and many services. Flag <c>--large</c>.</summary>
    public bool IsLargeDemo { get; init; }

    /// <summary>The name of the demo framework's bug; null for none. Flag <c>--bug</c>.</summary>
    public string? DemoBug { get; init; }

    /// <summary>The framework's program and arguments, after <c>--</c>.</summary>
    /// <value>Default null: the mock does not start the framework.</value>
    public IReadOnlyList<string>? Framework { get; init; }

    /// <summary>The flags for the framework's process, such as <c>--probe</c>, which a
    /// configuration file cannot set.</summary>
    public FrameworkFlags FrameworkFlags { get; init; } = FrameworkFlags.None;

    /// <summary>Additional environment variables for the framework. Flag <c>--env</c>.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> FrameworkVariables { get; init; } = [];

    /// <summary>The scenario that defines the cluster; null for none. Flag <c>--scenario</c>. The
    /// scenario's type is in a project that depends on this project.</summary>
    public object? Scenario { get; init; }

    /// <summary>Whether the agents come from a saved state.</summary>
    public bool IsCopy { get; init; }

    /// <summary>The configuration file.</summary>
    /// <value>A path. Default null: none.</value>
    public string? File { get; init; }

    /// <summary>The process whose exit stops the mock; null for none.</summary>
    public int? ExitWith { get; init; }

    /// <summary>The configuration keys from file and flags.</summary>
    public IReadOnlyList<ConfigurationRow> Rows { get; init; } = [];

    /// <summary>The configuration warnings, kept because the console's screen would hide
    /// them.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>Reloads the configuration from its file and flags.</summary>
    /// <value>Default null: no file.</value>
    public Func<LoadedConfiguration>? Read { get; init; }

    /// <summary>Loads what the same command would start with if the file had this content.
    /// </summary>
    /// <value>Default null: no file.</value>
    public Func<byte[], LoadedConfiguration>? ReadDraft { get; init; }

    public LogSettings Log { get; init; } = new();

    public ConsoleSettings Console { get; init; } = new();

    /// <summary>Whether the file or a flag sets a key.</summary>
    public bool IsGiven(string path) =>
        Rows.Any(row => row.Path == path && row.Source != ConfigurationRow.DefaultSource);
}

/// <summary>The console: the tables <c>[console]</c> and <c>[keys]</c> with their flags.</summary>
internal sealed record ConsoleSettings
{
    /// <summary>Name or path of the theme. Flag <c>--theme</c>.</summary>
    public string Theme { get; init; } = "terminal";

    /// <summary>Maximum frames per second; key presses are handled at once.</summary>
    public int FramesPerSecondMax { get; init; } = 10;

    /// <summary>Whether <c>keymap</c> is <c>classic</c>.</summary>
    public bool HasClassicKeys { get; init; }

    /// <summary>Key bindings: the command or action that each keyboard key runs.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> Keys { get; init; } = [];

    /// <summary>The talk of <c>--script</c>; null without one.</summary>
    public TalkScript? Script { get; init; }

    /// <inheritdoc cref="Rehearsal.ClusterOptions"/>
    public IReadOnlyList<string> ClusterOptions { get; init; } = [];

    /// <summary>Whether to draw ASCII only. Flag <c>--ascii</c>.</summary>
    public bool IsAscii { get; init; }

    /// <summary>The console's colour mode. Flag <c>--color</c>.</summary>
    /// <value>Default null: as supported by the terminal.</value>
    public ColorDepth? Color { get; init; }

    /// <summary>Whether the console allows no actions. Flag <c>--read-only</c>.</summary>
    public bool IsReadOnly { get; init; }

    /// <summary>
    /// Whether a guard restores the terminal after SIGKILL. Flag <c>--no-guard</c>.
    /// </summary>
    public bool IsGuarded { get; init; } = true;
}

/// <summary>Log settings: the table <c>[log]</c>.</summary>
internal sealed record LogSettings
{
    /// <summary>Log file; a new one starts every day and after 100 MB.</summary>
    /// <value>A path. Default null: no file.</value>
    public string? File { get; init; }

    /// <summary>Minimum level of log entries. Flag <c>--log-level</c>.</summary>
    public LogLevel Level { get; init; } = LogLevel.Information;
}

/// <summary>The result of reading a configuration.</summary>
/// <param name="Settings">The settings; null if there are problems.</param>
/// <param name="Rows">All keys with value and origin.</param>
/// <param name="Problems">The problems, one line each.</param>
/// <param name="Warnings">The warnings, one line each.</param>
internal sealed record LoadedConfiguration(
    Settings? Settings,
    IReadOnlyList<ConfigurationRow> Rows,
    IReadOnlyList<string> Problems,
    IReadOnlyList<string> Warnings)
{
    /// <summary>Returns a failed load result, with these errors added and no settings.</summary>
    public LoadedConfiguration WithProblems(params IEnumerable<string> problems) =>
        this with { Settings = null, Problems = [.. Problems, .. problems] };
}
