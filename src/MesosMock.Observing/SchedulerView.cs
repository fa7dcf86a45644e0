namespace MesosMock.Observing;

/// <summary>The process of the framework that the mock runs. Immutable.</summary>
/// <param name="Command">The shell command line, with its placeholders.</param>
internal sealed record SchedulerView(string Command)
{
    public SchedulerState State { get; init; }

    /// <summary>Whether the command and the output are left out, since the reader is not the mock's
    /// owner.</summary>
    public bool IsWithheld { get; init; }

    /// <summary>The exit code of the framework's process; null unless it has exited by
    /// itself.</summary>
    public int? ExitCode { get; init; }

    /// <summary>The newest output lines from all runs of the process, safe for a
    /// terminal.</summary>
    public IReadOnlyList<OutputLine> Output { get; init; } = [];

    /// <summary>The last output of the process; empty unless it has exited by itself.</summary>
    public IReadOnlyList<string> LastLines { get; init; } = [];

    /// <summary>The debugger prompt at which the process waits for input; null for none.</summary>
    public string? Prompt { get; init; }

    /// <summary>Why the framework has probably died at its start, or has not subscribed in time;
    /// null for no guess.</summary>
    public string? LikelyCause { get; init; }

    /// <summary>Whether a signal or a debugger has stopped the process, and not the mock.</summary>
    public bool IsSuspended { get; init; }

    /// <summary>Whether <see cref="LikelyCause"/> is a request that the master has refused.
    /// </summary>
    public bool IsCauseRefusal { get; init; }

    /// <summary>The name under which the process has first subscribed; null before. Only a
    /// snapshot sets it.</summary>
    public string? Framework { get; init; }

    /// <summary>Whether the process stays stopped until somebody resumes or restarts it.</summary>
    public bool IsStopped => State is SchedulerState.Paused or SchedulerState.Killed;
}

/// <summary>The flags that say how the framework is run. A shell command is null if its flag is
/// not given, and may have secrets.</summary>
internal sealed record FrameworkFlags(
    string? Work = null, string? Reset = null, string? Probe = null, bool IsSupervised = false)
{
    public static FrameworkFlags None { get; } = new();

    /// <summary>The framework's working directory; null for the mock's.</summary>
    public string? Folder { get; init; }

    /// <summary>The arguments of <c>--env</c>. One whose value may be a secret is only a
    /// name.</summary>
    public IReadOnlyList<string> Variables { get; init; } = [];

    public bool IsEmpty => !ToWords().Any();

    /// <summary>The flags as arguments of a command line.</summary>
    public IEnumerable<string> ToWords()
    {
        (string, string?)[] options =
        [
            ("--cwd", Folder),
            .. Variables.Select(variable => ("--env", (string?)variable)),
            ("--work", Work),
            ("--reset", Reset),
            ("--probe", Probe),
        ];
        foreach (var (flag, value) in options)
        {
            if (value is not null)
            {
                yield return flag;
                yield return value;
            }
        }

        if (IsSupervised)
        {
            yield return "--supervise";
        }
    }
}

/// <param name="Number">Counts the lines, from 1.</param>
/// <param name="Source">Who wrote the line.</param>
/// <param name="Text">The line.</param>
internal sealed record OutputLine(long Number, OutputSource Source, string Text)
{
    /// <summary>When the mock read the line; the default for a line outside any cluster.</summary>
    public ClusterMoment At { get; init; }
}

/// <summary>A moment of a cluster. Many things may happen at one time, as during a pause.</summary>
/// <param name="Time">The simulated time.</param>
/// <param name="LastEntry">The journal's newest entry then.</param>
internal readonly record struct ClusterMoment(Instant Time, long LastEntry);

internal enum OutputSource
{
    Stdout,
    Stderr,

    /// <summary>An output line from the mock itself, which says that the framework's process has
    /// started or ended.</summary>
    Mock,
}

/// <summary>A played scenario that is exported in place of the stories it produced. It still tests
/// for the bug when those stories no longer show the bug.</summary>
/// <param name="Title">A short title for the scenario.</param>
/// <param name="Body">The file without its first comment, which says how to run it.</param>
internal sealed record PlayedScenario(string Title, string Body)
{
    public long FirstEntry { get; init; }

    public long LastEntry { get; init; } = long.MaxValue;

    /// <summary>Whether the framework's process had exited when the scenario ended.</summary>
    public bool HasSeenExit { get; init; }

    /// <summary>Whether the bug may only make the scenario weak, which its command then counts as a
    /// failure.</summary>
    public bool IsAboutWeakness { get; init; }

    /// <summary>The stories of earlier clusters that the scenario plays again.</summary>
    public IReadOnlyList<StoryId> Repeats { get; init; } = [];

    /// <summary>Whether the user has edited or dropped a held call or event, which the exported
    /// scenario cannot repeat.</summary>
    public bool LacksMessageChange { get; init; }

    /// <summary>The earlier attempts of this replay.</summary>
    public IReadOnlyList<MissedAttempt> Misses { get; init; } = [];

    /// <summary>About how long the scenario takes until its last failure has come.</summary>
    public TimeSpan Duration { get; init; }

    /// <summary>The name that a scenario must state, since another framework may subscribe first;
    /// null without others.</summary>
    public string? Framework { get; init; }

    public bool HasMade(long story) => story >= FirstEntry && story <= LastEntry;
}

/// <summary>A run of a scenario that did not count, since it differed from its story.</summary>
/// <param name="Difference">What differed, as a sentence.</param>
/// <param name="LacksPair">Whether no agent had the two tasks that a placement demands.</param>
/// <param name="HasHitMore">Whether it failed after more tasks or agents were hit.</param>
internal sealed record MissedAttempt(string Difference, bool LacksPair, bool HasHitMore);
