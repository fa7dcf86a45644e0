using Finding = MesosMock.Observing.Lint.Finding;
using LintCatalogue = MesosMock.Observing.Lint.LintCatalogue;
using TaskTwoCopies = MesosMock.Observing.Lint.TaskTwoCopies;

namespace MesosMock.Scenarios.Export;

/// <summary>The mistakes that the framework under test made in a run, and how long a scenario must
/// wait and observe to reproduce them. All pauses are in simulated time.</summary>
internal sealed class SeenBugs
{
    // Safety factor for pauses, since the framework may be slower when the exported scenario runs.
    private const double Slowness = 1.1;
    private static readonly TimeSpan Margin = TimeSpan.FromSeconds(10);

    // A small margin, since timers that are due at the same moment may fire in either order.
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    // The exported scenario does not wait for a fault's scheduled start or end that is further away
    // than this.
    private static readonly TimeSpan PlannedMax = TimeSpan.FromMinutes(5);

    private static readonly TimeSpan PauseMax = TimeSpan.FromMinutes(30);

    // The linter measures real time, which kept passing while simulated time was paused.
    private static readonly TimeSpan PausedLintTime = TimeSpan.FromSeconds(130);

    private static readonly TimeSpan ObstacleTimeMax = TimeSpan.FromSeconds(60);

    private readonly StepList _steps;
    private readonly WrittenStep[] _written;
    private readonly Finding[] _findings;
    private readonly Instant? _frameworkLeftAt;
    private readonly TimeSpan _timeout;
    private readonly bool _wasTimePaused;
    private readonly IReadOnlyList<ServiceRatio> _serviceRatios;

    /// <param name="steps">The actions of the run.</param>
    /// <param name="run">All actions of the run.</param>
    /// <param name="view">The cluster now.</param>
    /// <param name="scope">The part that is exported.</param>
    /// <param name="timeout">The time limit of a recovery.</param>
    public SeenBugs(
        StepList steps, PastRun run, ObservedView view, ExportScope scope, TimeSpan timeout)
    {
        _timeout = timeout;
        _serviceRatios = view.ServiceRatios;
        _wasTimePaused = run.Actions.Any(action => action.Name == "time pause");
        var isPart = !scope.IsWholeRun;
        _steps = steps;
        _written = [.. steps.Steps.Where(step => step.Line is not null)];
        var framework = steps.Framework;
        var firstActionAt = _written is [var first, ..] ? first.Action.Entry.Time : view.Now;
        var findings = scope.Narrow(view.Lint.From(Severity.Warning));
        if (framework is not null)
        {
            findings = findings.Where(finding => finding.Framework == framework.Info.Name);
        }

        if (isPart)
        {
            findings = findings.Where(finding => finding.Last >= firstActionAt);
        }

        var oldestFirst = findings.OrderBy(finding => finding.First);
        _findings = [.. oldestFirst.DistinctBy(finding => finding.Rule)];
        if (_written.Length == 0 && !PastRun.IsFinishedJob(view))
        {
            _frameworkLeftAt = framework?.UnregisteredAt ?? framework?.DisconnectedAt;
        }

        var subscribed = view.ActionLog.SubscribedAt ?? view.StartedAt;
        FirstPause = _findings.Where(finding => !isPart && finding.First <= firstActionAt)
            .Select(finding => PauseFor(finding, finding.First - subscribed))
            .Aggregate(default(ExportPause), ExportPause.Cover);
        if (_frameworkLeftAt is { } leftAt)
        {
            FirstPause = FirstPause.AtLeast(Pad(leftAt - subscribed));
        }

        // A repeated failure comes without the many others that may have left no room.
        var ofUser = _written.Where(step => !step.Action.IsRepeated);
        Obstacle = ofUser.Select(step => step.Story?.Judgement?.Doubt).LastOrDefault(IsObstacle);
        Obstacle ??= FindServiceRatio();
        if (steps.End is not { } lastStepAt)
        {
            return;
        }

        LastPause = FindLastPause(lastStepAt, isPart);
        var hasLateCrash = scope.IsWholeRun && StoryChoice.HasCrashedOutsideStories(view);
        var streamEnd = framework?.DisconnectedAt ?? framework?.UnregisteredAt;
        if (hasLateCrash && streamEnd is { } goneAt)
        {
            _frameworkLeftAt = goneAt;
            LastPause = LastPause.AtLeast(Pad(goneAt - lastStepAt));
        }

        if (Obstacle is not null)
        {
            // In the exported scenario, what blocks the recovery lasts about as long as it did
            // while the user watched.
            var length = Durations.Min(view.Now - lastStepAt, ObstacleTimeMax);
            LastPause = LastPause.AtLeast(length);
        }
    }

    /// <summary>The obstacle that still keeps the framework from recovering; null for
    /// none.</summary>
    public Doubt? Obstacle { get; }

    /// <summary>Whether the framework has a lint finding or has left, so that even a scenario
    /// without actions tests something.</summary>
    public bool HasAny => _findings.Length > 0 || _frameworkLeftAt is not null;

    /// <summary>The lint rules with a warning or an error, in the order of their
    /// findings.</summary>
    public IEnumerable<(string Rule, Severity Severity)> Rules =>
        _findings.Select(finding => (finding.Rule, finding.Severity));

    /// <summary>Whether a story was weak, which fails a scenario only with <c>--fail-on</c>.
    /// </summary>
    public bool HasWeakness => _findings.Any(finding => finding.Severity == Severity.Warning)
        || _written.Any(step => step.Story?.Verdict == Verdict.Weak);

    /// <summary>Whether the framework showed a bug before the first action.</summary>
    public bool IsFoundAtStart => FirstPause != default;

    /// <summary>The pause before the first assertion, for bugs that need no action.</summary>
    public ExportPause FirstPause { get; }

    /// <summary>The pause before the last assertion, so that the assertion does not run before the
    /// problem occurs.</summary>
    public ExportPause LastPause { get; }

    /// <summary>How long the scenario's pauses and assertions may take.</summary>
    public TimeSpan RealTime
    {
        get
        {
            var pauses = (FirstPause.Longest + LastPause.Longest) / _steps.Speed;
            var unrecoveredSteps = _written.Count(step => FindUnrecovered(step) is not null);
            return pauses + (_timeout * (unrecoveredSteps + 1));
        }
    }

    /// <summary>The real time of the pauses that even a correct framework sits through.</summary>
    public TimeSpan UsualPauses => (FirstPause.Shortest + LastPause.Shortest) / _steps.Speed;

    /// <summary>Describes the recorded mistakes for the scenario's header comment, in words that
    /// stay true after a fix.</summary>
    public IEnumerable<string> Describe()
    {
        List<string> reasons =
        [
            .. _findings.Select(finding =>
                $"lint {Severities.NameOf(finding.Severity)} {finding.Rule}"),
            .. _written.Select(DescribeProblem).OfType<string>(),
            .. _written.Select(DescribeDifference).OfType<string>(),
            .. _written.Select(step => step.Story?.Lapse?.Text).OfType<string>(),
        ];
        if (_frameworkLeftAt is not null)
        {
            reasons.Add("the framework disconnected by itself");
        }

        if (reasons is [] && HasWeakness)
        {
            reasons.Add("the recovery is slow");
        }

        if (reasons.Count > 0)
        {
            var list = string.Join("; ", reasons.Distinct());
            return [$"What went wrong when this was recorded: {list}."];
        }

        var hasHitNothing = _written.Length > 0
            && _written.All(step => step.Story?.Judgement?.Doubt?.Kind == DoubtKind.NotInjected);
        return hasHitNothing
            ? ["Nothing was hit, so this scenario tests nothing, and ends as broken."]
            : [];
    }

    /// <summary>
    /// A framework problem after a step that the scenario's final assertion would miss, because a
    /// later step or the cluster may end it. Its length is the real time that a corrected framework
    /// gets to recover.
    /// </summary>
    public LastingProblem? FindUnrecovered(WrittenStep step)
    {
        // Expect no recovery while the step keeps failing service tasks, since even a correct
        // framework is not steady then.
        if (RatioOf(step) is not null || FindLasting(step) is not { } problem)
        {
            return null;
        }

        var from = problem.From + Moment;
        var start = step.Action.Entry.Time + from;

        // After the last step, a failure that some step has ended no longer changes anything.
        var isLast = step == _written[^1];
        var laterChanges = _written.Where(other => !isLast || !_steps.IsEnded(other))
            .SelectMany(StepList.FindPlannedChanges).Where(time => time > start).ToList();
        var isSeenByLastPoll = laterChanges.Count == 0 && isLast;
        if (isSeenByLastPoll)
        {
            return null;
        }

        var length = _timeout;
        if (laterChanges.Count > 0)
        {
            var untilChange = laterChanges.Min() - start - Moment;
            length = Durations.Min(untilChange / _steps.Speed, _timeout);
        }

        return length < Durations.Min(LastingProblem.LengthMin, _timeout)
            ? null
            : problem with { From = from, Length = length };
    }

    /// <summary>An exported ratio that would keep terminating long-running tasks; null for
    /// none.</summary>
    private Doubt? FindServiceRatio()
    {
        var step = _written.LastOrDefault(one => RatioOf(one) is not null);
        return step is not null && !_steps.IsEnded(step) && RatioOf(step) is { } name
            ? Doubt.OfRatio(name)
            : null;
    }

    private string? RatioOf(WrittenStep step) =>
        SetRatios.FindServiceRatio(step.Action.Parsed, _serviceRatios);

    private static bool IsObstacle(Doubt? doubt) => doubt?.Kind
        is DoubtKind.NoRoom or DoubtKind.NoOffers or DoubtKind.NoLeader or DoubtKind.FaultActive;

    private static TimeSpan Pad(TimeSpan seen)
    {
        var padded = (Durations.Max(seen, TimeSpan.Zero) * Slowness) + Margin;
        return Durations.RoundUpToSeconds(Durations.Min(padded, PauseMax));
    }

    /// <summary>The time from an action to the start of the problem that its story
    /// reports.</summary>
    private static TimeSpan FindProblemStart(ActionStory story)
    {
        var firstEvent =
            story.Steps.FirstOrDefault(step => step.IsCaused && step.Kind == StoryStepKind.Told);
        return story.Lapse?.After ?? story.OpenProblem?.From ?? firstEvent?.After ?? TimeSpan.Zero;
    }

    /// <summary>The problem after a step on which the scenario will fail; null for none.</summary>
    private string? DescribeProblem(WrittenStep step)
    {
        var problem = step == _written[^1] ? FindLasting(step) : FindUnrecovered(step);
        return step.Story?.CauseAtStop ?? problem?.Text;
    }

    private static string? DescribeDifference(WrittenStep step) =>
        step.Story?.CauseAtStop ?? step.Story?.Judgement?.Difference?.Text;

    private LastingProblem? FindLasting(WrittenStep step)
    {
        if (step.Story?.OpenProblem is not { } problem)
        {
            return null;
        }

        var realLength = problem.Length / _steps.Speed;
        return realLength >= LastingProblem.LengthMin ? problem : null;
    }

    /// <summary>How long the exported scenario waits after its last step for all changes and lint
    /// findings to occur.</summary>
    private ExportPause FindLastPause(Instant end, bool isPart)
    {
        var untilPlannedChanges = _written
            .Where(step => !_steps.IsEnded(step))
            .SelectMany(StepList.FindPlannedChanges)
            .Select(time => time - end)
            .Where(span => span <= PlannedMax);
        var stories = _written.Select(step => step.Story).OfType<ActionStory>();
        var untilProblems = stories.Select(
            story => _steps.FindRunningTime(end, story.Time + FindProblemStart(story)));
        var pausesForChanges = untilPlannedChanges.Concat(untilProblems)
            .Where(span => span > TimeSpan.Zero)
            .Select(span => span + Moment);

        // The judge sees two copies as soon as they run, a minute before the linter reports them.
        var seesCopies = stories.Any(story => story.Judgement?.Problem?.Damage == Damage.Twice);
        var pausesForFindings = from finding in _findings
                                where !seesCopies || finding.Rule != TaskTwoCopies.RuleId
                                let time = isPart ? finding.Last : finding.First
                                where time >= _written[0].Action.Entry.Time
                                select PauseFor(finding, FindTimeUntil(finding, end, time));

        var pause = pausesForFindings.Aggregate(default(ExportPause), ExportPause.Cover)
            .AtLeast(pausesForChanges.DefaultIfEmpty().Max());
        return _wasTimePaused && _findings.Length > 0
            ? pause.AtLeast(PausedLintTime * _steps.Speed)
            : pause;
    }

    /// <summary>A rule with a time limit may have fired because the framework stood still.
    /// </summary>
    private TimeSpan FindTimeUntil(Finding finding, Instant from, Instant foundAt) =>
        LintCatalogue.All.Any(rule => rule.Id == finding.Rule && rule.DependsOnTime)
            ? foundAt - from
            : _steps.FindRunningTime(from, foundAt);

    /// <summary>RECON-MISSING may come 126 s after a failover: 6 s until SUBSCRIBED, and the rule's
    /// 2 min. Each run needs the first part, and only a run without a RECONCILE needs the second.
    /// </summary>
    private ExportPause PauseFor(Finding finding, TimeSpan seenAfter)
    {
        // A paused clock hides when the rule began to wait.
        var waited = _wasTimePaused ? TimeSpan.Zero : finding.Waited * _steps.Speed;
        return new(Pad(seenAfter - waited), Pad(seenAfter));
    }
}

/// <summary>A pause of an export, in simulated time.</summary>
/// <param name="Shortest">Its length if no finding can come any more.</param>
/// <param name="Longest">Its length while a lint rule waits for the framework.</param>
internal readonly record struct ExportPause(TimeSpan Shortest, TimeSpan Longest)
{
    /// <inheritdoc cref="Step.AwaitLint"/>
    public TimeSpan AwaitLint => Longest - Shortest;

    public static ExportPause Cover(ExportPause one, ExportPause other) => new(
        Durations.Max(one.Shortest, other.Shortest), Durations.Max(one.Longest, other.Longest));

    public ExportPause AtLeast(TimeSpan span) => Cover(this, new(span, span));

    public ExportPause Without(TimeSpan passed) => new(Shortest - passed, Longest - passed);
}
