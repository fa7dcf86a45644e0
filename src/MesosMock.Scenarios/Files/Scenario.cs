using MesosMock.Protocol.V1;

namespace MesosMock.Scenarios.Files;

/// <summary>A valid scenario file.</summary>
internal sealed record Scenario
{
    /// <summary>The scenario file's path, as the user gave it.</summary>
    public required string File { get; init; }

    public required string Name { get; init; }

    /// <summary>The real-time limit for the whole scenario.</summary>
    public required TimeSpan Timeout { get; init; }

    /// <summary>The scenario's mock, which listens on a free loopback port and writes no
    /// file.</summary>
    public required MasterServerOptions Server { get; init; }

    /// <summary>The values of <c>[variables]</c>, after <c>--set</c>.</summary>
    public required IReadOnlyDictionary<string, string> Variables { get; init; }

    public required IReadOnlyList<Step> Steps { get; init; }

    public Assumptions Assumptions { get; init; } = new();

    /// <summary>The table <c>[told]</c>: for each piece of work, the states that the framework was
    /// told in the story that the scenario repeats.</summary>
    public IReadOnlyDictionary<string, TaskState[]> Told { get; init; } =
        new Dictionary<string, TaskState[]>();

    /// <summary>The table <c>failed</c>: what that story had at least.</summary>
    public FailureCounts Failed { get; init; }

    public Attempts Attempts { get; init; } = Attempts.Default;

    /// <summary>Whether a step needs the command of <c>--work</c>.</summary>
    public bool NeedsWork => AllSteps.Any(step => step.Lines.Contains(Step.Work));

    public bool NeedsProcess =>
        AllSteps.Any(step => step.NeedsProcess) || Assumptions.Job?.ExitCode is not null;

    /// <summary>Whether the file says something of a story, with which a run can be compared.
    /// </summary>
    public bool HasStory => Told.Count > 0 || AllSteps.Any(step => step.Together is not null);

    /// <summary>All steps in file order, including nested steps.</summary>
    public IEnumerable<Step> AllSteps => Flatten(Steps);

    private static IEnumerable<Step> Flatten(IEnumerable<Step> steps) =>
        steps.SelectMany(step => Flatten(step.Steps).Prepend(step));
}

internal enum Verb
{
    Do,
    Wait,
    Need,
    Expect,
    Never,
    Let,
    Repeat,
    Crash,

    /// <summary>A step with only the keys of a talk. A test does not have it.</summary>
    Show,

    /// <summary>A step that only lets <see cref="Step.After"/> pass. Built-in checks have it;
    /// scenario files do not.</summary>
    Sleep,
}

/// <summary>One step of a scenario, with its variables not yet substituted; see
/// docs/reference/SCENARIO_FILES.md.</summary>
/// <param name="Verb">What the step does.</param>
internal sealed record Step(Verb Verb)
{
    /// <summary>The line of a <c>do</c> that runs the command of <c>--work</c>.</summary>
    public const string Work = "work";

    /// <summary>The line of a <c>do</c> that kills the framework and starts it again.</summary>
    public const string Restart = "restart";

    /// <summary>The same with SIGTERM.</summary>
    public const string GentleRestart = "restart --signal term";

    /// <summary>The line of a <c>do</c> that suspends the framework's process.</summary>
    public const string Pause = "pause";

    public static readonly TimeSpan WithinDefault = TimeSpan.FromSeconds(30);

    /// <summary>The step's place, such as <c>3</c>, or <c>3.1</c> within a repeat.</summary>
    public string Number { get; init; } = "";

    /// <summary>The step's line in its file; 0 for a step of a check.</summary>
    public int Line { get; init; }

    /// <summary>The action lines of a step's <c>do</c> or <c>trigger</c>.</summary>
    public IReadOnlyList<string> Lines { get; init; } = [];

    /// <summary>The step's <c>say</c>, <c>pane</c> and <c>bug</c>; null without them.</summary>
    public TalkStep? Shown { get; init; }

    /// <summary>The expression of the step's verb or of <c>when</c>; null for none.</summary>
    public string? Expression { get; init; }

    /// <summary>The type of the event with which the expression begins, such as
    /// <c>SUBSCRIBED</c>; null if it begins with something else.</summary>
    public string? AwaitedEvent { get; init; }

    /// <summary>The type of the call with which the expression begins, such as <c>RECONCILE</c>;
    /// null if it begins with something else.</summary>
    public string? AwaitedCall { get; init; }

    /// <summary>The lint rule with which the expression begins, such as <c>RECON-MISSING</c>; null
    /// if it begins with something else.</summary>
    public string? LintRule { get; init; }

    /// <summary>Whether an expression of the step is about the linter's findings.</summary>
    public bool AsksLinter { get; init; }

    /// <summary>Whether the step's expression waits for the framework's process to exit.</summary>
    public bool AwaitsExit { get; init; }

    /// <summary>The variables that the step defines, each with the selector whose matches it
    /// counts.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> Counts { get; init; } = [];

    public IReadOnlyList<Step> Steps { get; init; } = [];

    /// <summary>The number of <c>repeat</c> or <c>times</c>; null for no limit.</summary>
    public int? Times { get; init; }

    public TimeSpan? After { get; init; }

    public TimeSpan? At { get; init; }

    /// <summary>How much longer the pause lasts at most, while a finding that a <c>never</c>
    /// forbids can still come.</summary>
    public TimeSpan AwaitLint { get; init; }

    public DurationDistribution? Every { get; init; }

    public TimeSpan Within { get; init; } = WithinDefault;

    /// <summary>Whether <see cref="Within"/> comes from <c>[framework] timeout</c>.</summary>
    public bool HasStatedTimeout { get; init; }

    public TimeSpan? Late { get; init; }

    public TimeSpan Hold { get; init; }

    /// <summary>How long the process stays down or paused.</summary>
    public TimeSpan Down { get; init; }

    /// <summary>What the failure must hit at once; null for whatever its line selects.</summary>
    public Together? Together { get; init; }

    /// <summary>How two of those tasks come to share an agent; null if they need not.</summary>
    public Placement? Placement { get; init; }

    /// <summary>The expression that must hold before a <c>crash</c> step watches for its crash
    /// point; null for none.</summary>
    public string? Following { get; init; }

    /// <summary>Whether the scenario goes on if the step cannot be done.</summary>
    public bool IsOptional { get; init; }

    public Verdict Otherwise { get; init; } = Verdict.Fail;

    public string? Id { get; init; }

    public string? Since { get; init; }

    public string? Until { get; init; }

    public string? Because { get; init; }

    /// <summary>Whether the step makes sense only after a framework has subscribed.</summary>
    public bool NeedsFramework { get; init; }

    /// <summary>Whether the step stops the framework's process, or tests that process's
    /// state.</summary>
    public bool NeedsProcess { get; init; }

    /// <summary>The step's texts that may have variables.</summary>
    public IEnumerable<string> Templates => Lines
        .Concat(Counts.Select(count => count.Value))
        .Concat([Expression, Following, Because])
        .OfType<string>();

    public bool IsOnlySteady => Expression?.Trim() == WaitParser.SteadyWord;

    public string Text => $"{Verb.ToString().ToLowerInvariant()} {Operand}";

    private string? Operand => Verb switch
    {
        Verb.Do => string.Join("; ", Lines),
        Verb.Let => string.Join(", ", Counts.Select(pair => $"{pair.Key} = count({pair.Value})")),
        Verb.Repeat => $"{Times} times",
        Verb.Sleep => DurationText.Format(After ?? TimeSpan.Zero),
        _ => Expression,
    };

    /// <summary>Whether a line restarts or pauses the framework's process.</summary>
    public static bool IsStop(string line) => line is Restart or GentleRestart or Pause;

    /// <summary>The line that stands for an action <c>scheduler restart</c>.</summary>
    public static string RestartFor(ParsedAction action) =>
        SchedulerActions.RestartOf(action) == SchedulerChange.Restart ? Restart : GentleRestart;
}
