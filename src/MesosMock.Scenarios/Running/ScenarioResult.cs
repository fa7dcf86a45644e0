using System.Globalization;
using MesosMock.Protocol.V1;
using MesosMock.Simulation.Journal;
using Finding = MesosMock.Observing.Lint.Finding;

namespace MesosMock.Scenarios.Running;

/// <summary>The result of a scenario, with all the data for reports.</summary>
/// <param name="Scenario">The scenario.</param>
/// <param name="Steps">The scenario's steps in file order, each with its worst round, and then
/// those of <see cref="ScenarioEnd"/>.</param>
internal sealed record ScenarioResult(Scenario Scenario, IReadOnlyList<StepResult> Steps)
{
    /// <summary>Why the scenario ended although no step ended it, such as a timeout; otherwise
    /// null.</summary>
    public string? AbortReason { get; init; }

    /// <summary>The first and last journal entries that show what happened in the
    /// scenario.</summary>
    public IReadOnlyList<Evidence> Evidence { get; init; } = [];

    /// <summary>Whether the scenario ended because no framework subscribed.</summary>
    public bool HasNoFramework { get; init; }

    /// <summary>Whether the mock itself failed.</summary>
    public bool IsInternalError { get; init; }

    /// <summary>Says how long the mock has stalled; null if it has not.</summary>
    public Doubt? Standstill { get; init; }

    public TimeSpan Duration { get; init; }

    /// <summary>How long the scenario waited for the framework's first subscription.</summary>
    public TimeSpan SubscribeTime { get; init; }

    public SeenFramework Framework { get; init; } = SeenFramework.None;

    /// <summary>Null if the scenario has not run.</summary>
    public StopsInReplay? ByHand { get; init; }

    public Timeline Timeline { get; init; } = Timeline.Empty;

    public WireLog Wire { get; init; } = WireLog.Empty;

    public IReadOnlyList<ProvenFinding> Findings { get; init; } = [];

    /// <summary>The last lines that the framework's process wrote.</summary>
    public IReadOnlyList<string> Output { get; init; } = [];

    /// <inheritdoc cref="SchedulerView.LikelyCause"/>
    public string? LikelyCause { get; init; }

    /// <summary>The file with the framework's whole output; null for none.</summary>
    public string? LogFile { get; init; }

    /// <summary>How the run compares with the story that the scenario repeats.</summary>
    public StoryMatch Match { get; private init; } = StoryMatch.Same;

    /// <summary>Why the run does not count, and so is unclear; null if it counts.</summary>
    public string? Miss { get; private init; }

    /// <summary>The scenario to play on a fresh cluster; null if this result is final.</summary>
    public Scenario? NextAttempt
    {
        get
        {
            var attempts = Scenario.Attempts;
            if (Miss is null || attempts.Number == attempts.Max)
            {
                return null;
            }

            MissedAttempt[] misses =
                [.. attempts.Misses, new(Miss, Match.LacksPair, Match.HasHitMore)];
            return Scenario with { Attempts = attempts with { Misses = misses } };
        }
    }

    /// <inheritdoc cref="Attempts.DescribeEnd"/>
    public string? AttemptText =>
        Scenario.Attempts.DescribeEnd(Miss, isUnclear: IsBroken);

    public Judgement Judgement => StepVerdict.WithUnverified(
        StepVerdict.OfScenario(Steps, isAborted: AbortReason is not null), Match.Unverified);

    public Verdict Verdict => Judgement.Verdict;

    /// <inheritdoc cref="Judgement.Unverified"/>
    public IReadOnlyList<string> Unverified => Judgement.Unverified;

    /// <summary>Whether the scenario could not be carried out, and so has shown nothing.</summary>
    public bool IsBroken => Judgement is { Verdict: Verdict.Unclear, IsAsked: false };

    /// <summary>The verdict for people.</summary>
    public string Word => WordOf(Judgement);

    /// <summary>The first step with the scenario's verdict; null for none.</summary>
    public StepResult? DecidingStep
    {
        get
        {
            var rank = StepVerdict.RankOf(Judgement);
            return Steps.FirstOrDefault(step => StepVerdict.RankOf(step.Judgement) == rank);
        }
    }

    public bool HasFailure => Steps.Any(step => step.Verdict == Verdict.Fail);

    /// <summary>Whether a lack of work may be why the scenario has not passed.</summary>
    public bool MayNeedWork => Framework.LacksWork
        && !Judgement.HasRecovered
        && !Steps.Any(step => step is { Step.Verb: Verb.Never, Verdict: Verdict.Fail });

    /// <summary>The same result, which no further attempt follows.</summary>
    public ScenarioResult AsLastAttempt()
    {
        var attempts = Scenario.Attempts with { Max = Scenario.Attempts.Number };
        return this with { Scenario = Scenario with { Attempts = attempts } };
    }

    /// <summary>The result after the comparison with its story. A run that does not count is
    /// unclear, and so are its failed steps.</summary>
    public ScenarioResult With(StoryMatch match)
    {
        // A run that has hit nothing at all is unclear, and is the plainest case of too little.
        var hasHitNothing = Steps.Any(step => step.Doubt is { Kind: DoubtKind.NotInjected });
        var isGreen = Verdict is Verdict.Pass or Verdict.Weak || (hasHitNothing && !HasFailure);
        if (match.LetsCount(isGreen))
        {
            return this with { Match = match };
        }

        return this with
        {
            Match = match,
            Miss = match.Difference,
            AbortReason = match.Difference + match.Advice,
            Steps = [.. Steps.Select(step => step.Verdict == Verdict.Fail ? Excuse(step) : step)],
        };

        StepResult Excuse(StepResult step) => step with
        {
            Judgement = Verdicts.Broken,
            IsAborted = true,
            Details = [match.Difference + match.Advice, .. step.Details],
        };
    }

    /// <summary>A verdict for people. Format 1 of the JSON report has only one word for both kinds
    /// of an unclear verdict.</summary>
    public static string WordOf(Judgement judgement) =>
        judgement.IsAsked ? TextTypes.WordOf(Verdict.Unclear) : WordOf(judgement.Verdict);

    public static string WordOf(Verdict verdict) => verdict switch
    {
        Verdict.NotApplicable => "n/a",
        Verdict.Unclear => "broken",
        _ => verdict.ToString().ToLowerInvariant(),
    };
}

/// <summary>The facts observed about the framework under test by the end of a scenario.</summary>
/// <param name="Info">The FrameworkInfo that the framework subscribed with; null if none
/// subscribed.</param>
/// <param name="Replicas">How many tasks the framework keeps running; null if that was not
/// learned.</param>
/// <param name="Naming">How the framework's pieces of work were identified; null if that was not
/// learned.</param>
internal sealed record SeenFramework(FrameworkInfo? Info, int? Replicas, string? Naming)
{
    public static SeenFramework None { get; } = new(Info: null, Replicas: null, Naming: null);

    public string? Name => Info?.Name;

    /// <summary>What the judge expected at the end; null without a framework.</summary>
    public Expectation? Expectation { get; init; }

    /// <summary>Why the framework was not steady; null if it was.</summary>
    public Problem? Problem { get; init; }

    /// <inheritdoc cref="TestedFramework.LacksWork"/>
    public bool LacksWork { get; init; }

    /// <summary>How long the framework had been disconnected or unresponsive, although nothing was
    /// blocking it.</summary>
    public TimeSpan DeadFor { get; init; }

    /// <summary>Whether the framework's health could be judged only by the number of its tasks, not
    /// by their names.</summary>
    public bool IsByNumber { get; init; }

    /// <summary>The exit code of a process that exited by itself; otherwise null.</summary>
    public int? ExitCode { get; init; }

    /// <summary>Whether the framework's process has exited without leaving the framework running in
    /// the background.</summary>
    public bool HasExited { get; init; }

    /// <summary>Whether the framework's lifetime is tied to the process that was started.</summary>
    public bool HasProcess { get; init; }

    /// <summary>The framework id in the first SUBSCRIBE that this mock got; null for
    /// none.</summary>
    public string? FirstId { get; init; }

    /// <summary>The faults that have fired on the framework's mock.</summary>
    public IReadOnlyList<string> Faults { get; init; } = [];

    /// <summary>Whether a condition or a probe defined when the framework is healthy.</summary>
    public bool HasStatedHealth { get; init; }

    /// <summary>Whether the framework has had tasks that end by themselves.</summary>
    public bool HasJobs { get; init; }

    /// <summary>Whether the framework ran task groups when it was first steady.</summary>
    public bool HasPods { get; init; }

    /// <summary>Whether the framework's tasks had persistent volumes when it was first
    /// steady.</summary>
    public bool HasVolumes { get; init; }

    /// <inheritdoc cref="SpareAgents.Exist"/>
    public bool HasSpareAgent { get; init; }

    /// <summary>Whether the framework has run a task on a custom executor.</summary>
    public bool HasCustomExecutors { get; init; }

    /// <summary>Whether the framework has received an operation status, which shows that it gives
    /// operations IDs.</summary>
    public bool HasOperations { get; init; }

    /// <summary>The categories of task that the framework ran before the first injected
    /// failure.</summary>
    public IReadOnlyList<TaskSort> Sorts { get; init; } = [];

    /// <summary>The task categories that the scenario targeted: that of <c>{task}</c>, and those on
    /// <c>{agent}</c>.</summary>
    public IReadOnlyList<TaskSort> HitSorts { get; init; } = [];

    /// <summary>The work that has finished, for a batch framework.</summary>
    public JobOutcome Job { get; init; } = new(Finished: [], ExitCode: null);

    /// <summary>The account of the framework's jobs on this mock; null if it had none.</summary>
    public JobsView? Jobs { get; init; }

    /// <inheritdoc cref="JobJudge.ExplainCounts"/>
    public IReadOnlyList<string> JobReasons { get; init; } = [];

    /// <summary>The names of the frameworks that were not judged.</summary>
    public IReadOnlyList<string> Others { get; init; } = [];
}

/// <summary>A lint finding, with those of its evidence entries that the journal still
/// had.</summary>
internal sealed record ProvenFinding(Finding Finding, IReadOnlyList<Evidence> Evidence)
{
    /// <summary>Whether the finding is a late result of events before the scenario.</summary>
    public bool IsLate { get; init; }
}

/// <summary>The result of a step.</summary>
/// <param name="Step">The step.</param>
/// <param name="Text">The step's verb and operand, with the variables filled in.</param>
/// <param name="Judgement">The step's verdict.</param>
internal sealed record StepResult(Step Step, string Text, Judgement Judgement)
{
    public Verdict Verdict => Judgement.Verdict;

    /// <inheritdoc cref="ScenarioResult.Word"/>
    public string Word => ScenarioResult.WordOf(Judgement);

    /// <summary>Real time from the end of the step's pause to its verdict.</summary>
    public TimeSpan Duration { get; init; }

    /// <summary>The part of <see cref="Duration"/> in which the framework was steady, and its jobs
    /// were watched until their end.</summary>
    public TimeSpan Watched { get; init; }

    /// <summary>The explanation in the step's <c>because</c> key; null if it has none.</summary>
    public string? Because { get; init; }

    /// <summary>What has happened against a <c>never</c> step; null for nothing.</summary>
    public string? Violation { get; init; }

    /// <inheritdoc cref="Watch.BrokenRule"/>
    public string? BrokenRule { get; init; }

    /// <summary>Why the step did not pass, in a sentence; null if only its details tell.</summary>
    public string? Reason => Judgement switch
    {
        { Problem: { } problem } => problem.Text,
        { Difference: { } difference } => JudgementText.OfDifference(difference),
        _ => Because ?? Violation,
    };

    public bool HasEndedScenario =>
        Judgement is { Verdict: Verdict.Unclear or Verdict.NotApplicable, IsAsked: false };

    /// <summary>Whether the step is optional and could not be run.</summary>
    public bool IsLeftOut { get; init; }

    /// <summary>Whether the step's details have the scenario's reason for being unclear.</summary>
    public bool IsAborted { get; init; }

    /// <summary>How many journal entries the step's unmet condition counted; null without such a
    /// condition.</summary>
    public int? EntryCount { get; init; }

    /// <summary>Why the step's <c>steady</c> never held; null for other steps.</summary>
    public Problem? Problem => Judgement.Problem;

    /// <summary>Why the step's result cannot be blamed on the framework; null for no such
    /// reason.</summary>
    public Doubt? Doubt => Judgement.Doubt;

    /// <inheritdoc cref="Judgement.Unverified"/>
    public IReadOnlyList<string> Unverified => Judgement.Unverified;

    /// <summary>What each of the step's action lines has hit, in their order.</summary>
    public IReadOnlyList<ActionFacts> Facts { get; init; } = [];

    /// <summary>Of the work that the step has found missing, the piece that has failed most often;
    /// null for none.</summary>
    public MissingWork? Missing { get; init; }

    /// <summary>What happened or was missing, a sentence each.</summary>
    public IReadOnlyList<string> Details { get; init; } = [];

    public IReadOnlyList<Evidence> Evidence { get; init; } = [];
}

/// <summary>An entry of the journal in a report.</summary>
/// <param name="Sequence">The entry's number.</param>
/// <param name="Time">The entry's simulated time.</param>
/// <param name="Text">The entry's direction and text.</param>
/// <param name="LeftOut">How many relevant entries are left out before this entry.</param>
internal sealed record Evidence(long Sequence, DateTime Time, string Text, int LeftOut)
{
    /// <summary>Whether this is one of the few entries that explain the verdict.</summary>
    public bool IsDecisive { get; init; } = true;

    /// <summary>The entry's local time of day.</summary>
    public string Clock =>
        Time.ToLocalTime().ToString("HH:mm:ss.fff", CultureInfo.InvariantCulture);
}
