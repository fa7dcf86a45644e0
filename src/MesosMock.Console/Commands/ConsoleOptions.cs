namespace MesosMock.Console.Commands;

internal sealed record ConsoleOptions
{
    /// <summary>Contents of the console's header, except for the server's address.</summary>
    public ConsoleFacts Facts { get; init; } = new();

    public Theme Theme { get; init; } = Theme.Plain;

    public ColorDepth Colors { get; init; } = ColorDepth.TrueColor;

    public bool IsAscii { get; init; }

    /// <summary>Maximum frames per second; key presses are handled at once.</summary>
    /// <value>1 to 60. Default 10.</value>
    public int FramesPerSecondMax { get; init; } = 10;

    /// <summary>Finds a theme by name or file, or returns an error message.</summary>
    public Func<string, (Theme? Theme, string Problem)> FindTheme { get; init; } =
        name => (null, $"unknown theme {name}");

    /// <summary>Reloads the current theme if its file has changed; null if not.</summary>
    public Func<(Theme? Theme, string Problem)?> ReloadTheme { get; init; } = () => null;

    /// <summary>Copies text to the clipboard and returns where it went, or why it went nowhere.
    /// </summary>
    public Func<string, (string? Place, string Problem)> Copy { get; init; } =
        _ => (null, "there is no clipboard");

    /// <summary>Makes the text of a scenario file, or returns why there is none.</summary>
    public Func<ScenarioSource, (ScenarioText? Scenario, string Problem)> Export { get; init; } =
        _ => (null, "this console cannot export");
}

/// <summary>The values in the console's header that do not come from a cluster snapshot.</summary>
internal sealed record ConsoleFacts
{
    public ulong Seed { get; init; }

    public bool IsReadOnly { get; init; }

    /// <summary>Whether the mock runs in another process and keeps running when the console
    /// closes.</summary>
    public bool IsRemote { get; init; }

    /// <summary>Lists the files that a remote console's own process could not write.</summary>
    public Func<IReadOnlyList<WriteFailure>> ListOwnWriteFailures { get; init; } = () => [];

    /// <summary>The hosts by which a container or another computer reaches the mock: none if it
    /// listens only on loopback, and null if that is not known.</summary>
    public IReadOnlyList<string>? OuterHosts { get; init; }

    /// <summary>Whether a shell could continue the process after Ctrl-Z has stopped it.</summary>
    public bool CanSuspend { get; init; } = true;

    /// <summary>Writes for the shell into which the user pastes.</summary>
    public CurlCommand Curl { get; init; } = new(isForPowerShell: false);

    public IReadOnlyList<string> Themes { get; init; } = [];

    /// <summary>Lists the failures that the console suggests. The first call reads the checks'
    /// files, which the start should not wait for.</summary>
    public Func<IReadOnlyList<CheckFailure>> ListFailures { get; init; } = () => [];

    /// <summary>The talk of <c>--script</c>; null without one.</summary>
    public TalkScript? Script { get; init; }

    /// <inheritdoc cref="Rehearsal.ClusterOptions"/>
    public IReadOnlyList<string> ClusterOptions { get; init; } = [];

    public bool HasClassicKeys { get; init; }

    /// <summary>Configured key bindings: the command or action that each keyboard key
    /// runs.</summary>
    public IReadOnlyDictionary<string, string> Keys { get; init; } =
        new Dictionary<string, string>();
}
