using System.Globalization;
using MesosMock.Protocol.V1;
using Finding = MesosMock.Simulation.Lint.Finding;

namespace MesosMock.Scenarios.Running;

/// <summary>What came of a scenario: all that reports are made of.</summary>
/// <param name="Scenario">The scenario.</param>
/// <param name="Steps">Its steps in the order of the file, each with its worst round.</param>
internal sealed record ScenarioResult(Scenario Scenario, IReadOnlyList<StepResult> Steps)
{
    /// <summary>Why it ended although no step said so, such as its timeout; else null.</summary>
    public string? AbortReason { get; init; }

    /// <summary>The first and the last entries that tell its story.</summary>
    public IReadOnlyList<Evidence> Evidence { get; init; } = [];

    /// <summary>Whether it ended because no framework subscribed.</summary>
    public bool HasNoFramework { get; init; }

    /// <summary>Whether the mock itself failed.</summary>
    public bool IsInternalError { get; init; }

    /// <summary>Says how long the mock has stalled; null if it has not.</summary>
    public Doubt? Standstill { get; init; }

    public TimeSpan Duration { get; init; }

    /// <summary>How long it has waited for the framework's first subscription.</summary>
    public TimeSpan SubscribeTime { get; init; }

    public SeenFramework Framework { get; init; } = SeenFramework.None;

    public Timeline Timeline { get; init; } = Timeline.Empty;

    public WireLog Wire { get; init; } = WireLog.Empty;

    public IReadOnlyList<ProvenFinding> Findings { get; init; } = [];

    /// <summary>The last lines that the framework's process wrote.</summary>
    public IReadOnlyList<string> Output { get; init; } = [];

    /// <summary>The worst verdict of its steps. An abort makes it at least unclear.</summary>
    public Verdict Verdict
    {
        get
        {
            var least = AbortReason is null ? Verdict.Pass : Verdict.Unclear;
            return Verdicts.Worst(Steps.Select(step => step.Verdict).Append(least));
        }
    }

    /// <inheritdoc cref="Judgement.Unverified"/>
    public IReadOnlyList<string> Unverified =>
        [.. Steps.SelectMany(step => step.Unverified).Distinct()];

    public bool HasFailure => Steps.Any(step => step.Verdict == Verdict.Fail);

    /// <summary>The exit code of the program after these scenarios.</summary>
    public static int ExitCodeOf(IReadOnlyList<ScenarioResult> results)
    {
        if (results.Any(result => result.IsInternalError))
        {
            return ExitCodes.Internal;
        }

        if (results.Any(result => result.HasFailure))
        {
            return ExitCodes.Refused;
        }

        if (results.Any(result => result.HasNoFramework))
        {
            return ExitCodes.NotReachable;
        }

        var isUnclear = results.Any(result => result.Verdict == Verdict.Unclear);
        return isUnclear ? ExitCodes.Broken : ExitCodes.Good;
    }

    /// <summary>The word of reports for a verdict.</summary>
    public static string WordOf(Verdict verdict) => verdict switch
    {
        Verdict.NotApplicable => "n/a",
        Verdict.Unclear => "broken",
        _ => verdict.ToString().ToLowerInvariant(),
    };
}

/// <summary>The framework under test at the end of a scenario.</summary>
/// <param name="Info">What it has subscribed with; null if none subscribed.</param>
/// <param name="Replicas">How many tasks it keeps running; null if that was not learned.</param>
/// <param name="Naming">How its work was told apart; null if that was not learned.</param>
internal sealed record SeenFramework(FrameworkInfo? Info, int? Replicas, string? Naming)
{
    public static SeenFramework None { get; } = new(Info: null, Replicas: null, Naming: null);

    public string? Name => Info?.Name;

    /// <summary>Why it was not steady; null if it was.</summary>
    public Problem? Problem { get; init; }

    /// <summary>How long it had been gone or deaf, although nothing kept it away.</summary>
    public TimeSpan DeadFor { get; init; }

    /// <summary>Whether only the numbers of its tasks could be compared.</summary>
    public bool IsByNumber { get; init; }

    /// <summary>The code of a process that exited by itself; else null.</summary>
    public int? ExitCode { get; init; }

    /// <summary>Whether it has gone with that process.</summary>
    public bool HasExited { get; init; }

    /// <summary>Whether it lives and dies with the process that was started.</summary>
    public bool HasProcess { get; init; }

    /// <summary>The id in the first SUBSCRIBE that this mock got; null for none.</summary>
    public string? FirstId { get; init; }

    /// <summary>The faults that have fired on its mock.</summary>
    public IReadOnlyList<string> Faults { get; init; } = [];

    /// <summary>Whether a condition or a probe has said when it is healthy.</summary>
    public bool HasStatedHealth { get; init; }

    /// <summary>Whether it has had tasks that end by themselves.</summary>
    public bool HasJobs { get; init; }

    /// <summary>Whether it ran task groups when it was first steady.</summary>
    public bool HasPods { get; init; }

    /// <summary>Whether its tasks had persistent volumes when it was first steady.</summary>
    public bool HasVolumes { get; init; }

    /// <summary>Whether it has run a task on an executor of its own.</summary>
    public bool HasCustomExecutors { get; init; }

    /// <summary>Whether it has got the status of an operation, and so gives them ids.</summary>
    public bool HasOperations { get; init; }

    /// <summary>The sorts of task that it ran before the first failure.</summary>
    public IReadOnlyList<TaskSort> Sorts { get; init; } = [];

    /// <summary>The sorts of <c>{task}</c>, and of the tasks on <c>{agent}</c>.</summary>
    public IReadOnlyList<TaskSort> HitSorts { get; init; } = [];

    /// <summary>The work that has finished, if it is a batch job.</summary>
    public JobOutcome Job { get; init; } = new(Finished: [], ExitCode: null);

    /// <summary>The names of the frameworks that were not judged.</summary>
    public IReadOnlyList<string> Others { get; init; } = [];
}

/// <summary>A finding, with those of its entries that the journal still had.</summary>
internal sealed record ProvenFinding(Finding Finding, IReadOnlyList<Evidence> Evidence)
{
    /// <summary>Whether it is the late result of what happened before the scenario.</summary>
    public bool IsLate { get; init; }
}

/// <summary>What came of a step.</summary>
/// <param name="Step">The step.</param>
/// <param name="Text">Its verb and what follows, with the variables filled in.</param>
/// <param name="Verdict">Its verdict.</param>
internal sealed record StepResult(Step Step, string Text, Verdict Verdict)
{
    /// <summary>Real time from the end of its pause to its verdict.</summary>
    public TimeSpan Duration { get; init; }

    /// <summary>Its <c>because</c>; null without one.</summary>
    public string? Because { get; init; }

    /// <summary>Whether it is optional, and could not be done.</summary>
    public bool IsLeftOut { get; init; }

    /// <summary>Whether the scenario was aborted during this step. The details say why.</summary>
    public bool IsAborted { get; init; }

    /// <summary>How many entries its unmet condition has counted; null without one.</summary>
    public int? EntryCount { get; init; }

    /// <summary>Why its <c>steady</c> never held; null for other steps.</summary>
    public Problem? Problem { get; init; }

    /// <summary>Why nobody is to blame; null for no such reason.</summary>
    public Doubt? Doubt { get; init; }

    /// <inheritdoc cref="Judgement.Unverified"/>
    public IReadOnlyList<string> Unverified { get; init; } = [];

    /// <summary>What happened or was missing, a sentence each.</summary>
    public IReadOnlyList<string> Details { get; init; } = [];

    public IReadOnlyList<Evidence> Evidence { get; init; } = [];

    public StepResult AsUnclear(Doubt doubt) => this with
    {
        Verdict = Verdict.Unclear,
        Doubt = doubt,
        Details = [$"unclear: {doubt.Text}", .. Details],
    };
}

/// <summary>An entry of the journal in a report.</summary>
/// <param name="Sequence">Its number.</param>
/// <param name="Time">Its simulated time.</param>
/// <param name="Text">Its direction and its text.</param>
/// <param name="LeftOut">How many entries of interest are left out before it.</param>
internal sealed record Evidence(long Sequence, DateTime Time, string Text, int LeftOut)
{
    /// <summary>Whether it is one of the few entries that explain the verdict.</summary>
    public bool IsDecisive { get; init; } = true;

    /// <summary>Its local time of day.</summary>
    public string Clock =>
        Time.ToLocalTime().ToString("HH:mm:ss.fff", CultureInfo.InvariantCulture);
}
