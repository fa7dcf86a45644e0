using MesosMock.Simulation;

namespace MesosMock.Scenarios.Files;

/// <summary>What a scenario takes for granted about its framework.</summary>
internal sealed record Assumptions
{
    /// <summary>The name of the framework under test; null for the first that subscribes.</summary>
    public string? Name { get; init; }

    public FrameworkKind Kind { get; init; }

    /// <summary>Whether <c>steady</c> forgets what an earlier scenario has learned.</summary>
    public bool LearnsAnew { get; init; }

    /// <summary>Whether the cluster may have changed, unobserved, since the last scenario.
    /// </summary>
    public bool FollowsGap { get; init; }

    /// <summary>The level that it must reach while it is learned; null for any.</summary>
    public int? Level { get; init; }

    /// <summary>What a batch job does without trouble; null while that is learned.</summary>
    public JobOutcome? Job { get; init; }

    /// <summary>Replaces the rules of <c>steady</c> on a cluster whose tasks may end by themselves;
    /// null for the usual ones.</summary>
    public Func<Simulator, Problem?>? FindProblem { get; init; }

    /// <summary>Whether its process is started again when it exits.</summary>
    public bool IsSupervised { get; init; }

    /// <summary>Whether a failed <c>expect</c> ends the scenario, and an exit ends any wait.
    /// </summary>
    public bool EndsAtFailure { get; init; }
}

/// <summary>What a framework is for. That decides what <c>steady</c> means.</summary>
internal enum FrameworkKind
{
    /// <summary>It keeps a number of tasks running.</summary>
    Service,

    /// <summary>It has work that finishes.</summary>
    Batch,

    /// <summary>It runs no task.</summary>
    Idle,
}

/// <summary>What a failure has cost, the worst last.</summary>
internal enum Damage
{
    /// <summary>Only the protocol was broken.</summary>
    Wrong,

    /// <summary>Work ran twice.</summary>
    Twice,

    /// <summary>Work never ran again.</summary>
    Lost,

    /// <summary>The framework is gone or deaf.</summary>
    Dead,
}

/// <summary>Why a framework is not steady.</summary>
/// <param name="Damage">What it costs if it stays so.</param>
/// <param name="Text">The reason, with names.</param>
/// <param name="IsFinal">Whether waiting is of no use.</param>
internal sealed record Problem(Damage Damage, string Text, bool IsFinal = false)
{
    private const int NamesMax = 5;

    /// <summary>Whether the right number of tasks runs, and only a little time is lacking.
    /// </summary>
    public bool IsPassing { get; init; }

    /// <summary>The ids of the tasks that it is about, or how these begin.</summary>
    public IReadOnlyList<string> Tasks { get; init; } = [];

    /// <summary>The first few names, with commas between them.</summary>
    public static string List(IReadOnlyList<string> names) =>
        string.Join(", ", names.Take(NamesMax))
        + (names.Count > NamesMax ? $" and {names.Count - NamesMax} more" : "");
}
