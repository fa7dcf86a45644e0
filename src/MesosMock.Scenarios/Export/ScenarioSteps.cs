using MesosMock.Simulation.Master;
using static MesosMock.Scenarios.Export.ScenarioWriter;

namespace MesosMock.Scenarios.Export;

/// <summary>Writes the steps of an exported scenario: its actions, and the assertions around them.
/// </summary>
internal sealed class ScenarioSteps(
    StepList steps, SeenBugs bugs, RepeatedFailures repeated, StartState start, ObservedView view)
{
    private const string StartWithin = "60s";
    private const string RelaunchWithin = "2m";
    private const string Optional = "optional";
    private const int SeenMax = 8;
    private const int StartingJobsMax = 2;
    private const string Connected = "count(framework(state=connected)) > 0";
    private const string Steady = "steady";
    private const string Duel = "framework.duel";
    private const string AcknowledgedNote = $"\"{AcknowledgedCondition.Word}\": wait "
        + "until the framework has acknowledged all status updates.";

    private static readonly TimeSpan JobTimeUsual = TimeSpan.FromMinutes(5);

    // A shorter pause would be rounded to 0s.
    private static readonly TimeSpan PauseMin = TimeSpan.FromMilliseconds(50);

    // How much later than in the exported run a fault may fire, and how long its harm may take to
    // show.
    private static readonly TimeSpan FaultMargin = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan FaultEffectTime = TimeSpan.FromSeconds(5);

    private bool _hasAwaitedFault;
    private bool _hasExplainedAcknowledged;

    /// <inheritdoc cref="PastRun.IsIdle"/>
    public bool IsIdle { get; init; }

    /// <summary>How long steps may wait for tasks that a bug has lost at an earlier step.</summary>
    public TimeSpan WaitsAfterHarm =>
        JobTimeUsual * steps.Steps.Count(step => step.Together is not null && step != First);

    /// <summary>The scenario expression that holds while the framework is healthy.</summary>
    private string Healthy =>
        IsIdle && !IsStated(FrameworkDesign.HealthyKey) ? Connected : Steady;

    private string Running => $"{CountOf("RUNNING")} > 0";

    /// <summary>Keeps the findings and the tasks of other frameworks out of a condition.</summary>
    private string Owner => Template.Escape(start.OwnerField);

    /// <summary>The time limit for a start that took long; null if the usual one is enough.
    /// </summary>
    private string? SlowStartLimit => start.Time > Steadiness.RecoveryTimeout / 4
        ? Seconds(Durations.RoundUpToSeconds(start.Time + Steadiness.RecoveryTimeout))
        : null;

    private string JobLimit => start.Time + Steadiness.RecoveryTimeout > JobTimeUsual
        ? Seconds(Durations.RoundUpToSeconds(start.Time + Steadiness.RecoveryTimeout))
        : DurationText.Format(JobTimeUsual);

    /// <summary>Whether the first failure waits for the very job of the story.</summary>
    private bool IsTimedByJob => First is { AwaitsJob: true, Targets: not [] };

    private TimeSpan Timeout => start.Expectation.Timeout;

    private WrittenStep? First => steps.Steps.FirstOrDefault(step => step.Line is not null);

    /// <summary>The first action of the story, after those that only prepare the cluster.</summary>
    private WrittenStep? FirstOfStory =>
        steps.Steps.FirstOrDefault(step => step is { Line: not null, IsPreparation: false });

    /// <summary>Whether the framework had all its services before the first action. If
    /// <c>[framework]</c> states the work, the story has no count, so its moment shows that.
    /// </summary>
    private bool WasSteady => start.AwaitsSteady
        && (start.Work is not null || First?.Moment is not { } moment
            || !(moment.HasStartingTasks || moment.Running < start.Expectation.Services));

    /// <summary>The scenario step that submits work as the exported run did; none without
    /// <c>--work</c>.</summary>
    public static string[] WorkStepOf(ObservedView view) =>
        view.FrameworkFlags?.Work is null ? [] : [Table(("after", "1s"), ("do", Step.Work))];

    public IEnumerable<string> Write() => WriteOpening().Concat(WriteActions());

    private string CountOf(string state) => Template.Escape(start.CountOf(state));

    private bool IsStated(string key) => ChangedKeys.OfRunningCluster(view, view.Options)
        .Exists(changed => changed.Key == $"{FrameworkDesign.Table}.{key}");

    /// <summary>The time limit of a recovery; null if the step takes it from <c>[framework]</c>.
    /// </summary>
    private string? LimitOf(string healthy) => healthy == Steady ? null : Seconds(Timeout);

    private IEnumerable<string> WriteOpening()
    {
        if (view.Lint.IsEnabled)
        {
            yield return Table(("never", $"lint(error{Owner})"));
            foreach (var (rule, severity) in bugs.Rules)
            {
                var verdict = severity == Severity.Error ? null : "weak";
                yield return Table(("never", $"lint({rule}{Owner})"), ("otherwise", verdict));
            }
        }

        foreach (var line in WorkStepOf(view))
        {
            yield return line;
        }

        if (Healthy == Connected)
        {
            yield return Comment("The framework ran no task, so it cannot be steady.");
        }

        if (start.JobsBefore > 0 && !IsTimedByJob)
        {
            // An update may be sent twice, but the master lists only so many finished tasks.
            var finished = start.JobsBefore <= view.Options.CompletedTasksPerFrameworkMax / 2
                ? CountOf("FINISHED")
                : $"event(UPDATE, state=FINISHED{Owner})";
            yield return Table(("wait", $"{finished} >= {start.JobsBefore}"), ("within", JobLimit));
            if (start.Work is not { Running: 0 } && First?.Moment is null)
            {
                yield return Table(("wait", Running), ("within", JobLimit));
            }
        }

        if (bugs.IsFoundAtStart)
        {
            // The framework never became steady, which is its failure. A "wait" step would report
            // the test itself as broken.
            var pause = KeysOf(bugs.FirstPause);
            yield return Table([.. pause, ("expect", Healthy), ("within", StartWithin)]);
        }
        else if (FindStart() is { } condition)
        {
            var hasStatedLimit = condition == Steady && IsStated(FrameworkDesign.TimeoutKey);
            var usual = hasStatedLimit ? null : StartWithin;
            if (condition == Steady && start is { HasNewNumber: true, Work.Running: var count })
            {
                yield return Table(
                    ("wait", $"{CountOf("RUNNING")} >= {count}"),
                    ("within", SlowStartLimit ?? StartWithin));
            }

            yield return Table(("wait", condition), ("within", SlowStartLimit ?? usual));
        }
    }

    /// <summary>The state before the first failure; null if its own step waits for that.</summary>
    private string? FindStart()
    {
        var first = First?.Action;
        var isAmidStart = first?.Hit is { } hit && (first.HitsStart || hit.Running < hit.Replicas);
        var isSteady = WasSteady;
        var isTimedByTask = first is { IsRepeated: true } || IsTimedByJob || start.Work is null;
        var hasOwnWait = First?.When is not null && (isSteady ? isAmidStart : isTimedByTask);
        var awaitsMoment = !isSteady && First is { } step && FindCounts(step) is not [];
        if (repeated.OnlyAwaitsFault || hasOwnWait || awaitsMoment)
        {
            return null;
        }

        return start.Work switch
        {
            _ when isSteady => Healthy,
            _ when First?.Moment is not null => Connected,
            null => first is null ? Healthy : Running,
            { Running: 0 } => Connected,

            // As many jobs need not run side by side again.
            _ when start.JobsBefore > 0 && First?.Targets is [] => null,
            var work => $"{CountOf("RUNNING")} >= {work.Running}",
        };
    }

    /// <summary>The story's tasks in their states, as conditions. Later actions keep their distance
    /// to the first one, and a step on a job waits for that job instead.</summary>
    private List<string> FindCounts(WrittenStep step)
    {
        if ((step != First && step != FirstOfStory) || step.AwaitsJob || step.Moment is not { } had)
        {
            return [];
        }

        had = had with { Running = had.Running - start.CountAddedBefore(step.Story) };

        // "steady" has waited for the services. Jobs beside them matter only to a failure that can
        // hit any task, such as a failover.
        var hasOnlyServices = !had.HasStartingTasks && had.Running <= start.Expectation.Services;
        if (WasSteady && (hasOnlyServices || step.Targets is not []))
        {
            return [];
        }

        if (WasSteady && start.Expectation.Services > 0)
        {
            // The jobs of a queue drift apart, so as many may never start together again.
            had = had with
            {
                Staging = Math.Min(had.Staging, StartingJobsMax),
                Starting = Math.Min(had.Starting, StartingJobsMax),
            };
        }

        (string State, int Count)[] counts =
            [("STAGING", had.Staging), ("STARTING", had.Starting), ("RUNNING", had.Running)];
        var present = counts.Where(one => one.Count > 0);
        return [.. present.Select(one => $"{CountOf(one.State)} >= {one.Count}")];
    }

    private IEnumerable<string> WriteActions()
    {
        var healthy = Healthy;
        var waited = TimeSpan.Zero;
        Dictionary<WrittenStep, string> ids = [];
        foreach (var step in steps.Steps)
        {
            if (step.Line is not null && repeated.AwaitedFault?.Time < step.Action.Entry.Time)
            {
                foreach (var line in AwaitFault())
                {
                    yield return line;
                }
            }

            if (step is { Line: not null, Story.Lapse: { } lapse })
            {
                // Start the "never" step after the pause, since the behaviour that it forbids may
                // be a valid reaction to an earlier step.
                if (PauseOf(step.After - waited) is { } pause)
                {
                    yield return Table(("after", pause), ("wait", Connected));
                    waited = step.After;
                }

                var mistakeAt = step.Action.Entry.Time + lapse.After;
                var nextId = AssignIdToNextStep(mistakeAt, ids);
                yield return Table(("never", lapse.Never), ("until", nextId));
            }

            var lines = LinesOf(step, waited, step.Id ?? ids.GetValueOrDefault(step));
            foreach (var line in step.Notes.Select(Comment).Concat(lines))
            {
                yield return line;
            }

            if (step.Line is not null)
            {
                waited = TimeSpan.Zero;
            }

            if (step.Action.Parsed.AddsFault(Duel))
            {
                healthy = $"fault({Duel})";
                yield return Comment("The framework may leave now, but must not fight for its id.");
            }

            if (bugs.FindUnrecovered(step) is { } problem)
            {
                // Count the whole timeout of the exported "expect" step as time waited, since the
                // step times out while the framework has the bug.
                waited = problem.From + (problem.Length * steps.Speed);
                yield return Comment($"{problem.Text}; delete the next step if that is meant");
                var limit = problem.Length < Timeout ? Seconds(problem.Length) : LimitOf(healthy);
                yield return Table(
                    ("after", PauseOf(problem.From)), ("expect", healthy), ("within", limit));
            }
        }

        if (repeated.AwaitedFault is not null || steps.Steps.Any(step => step.Line is not null))
        {
            foreach (var line in AwaitFault().Concat(WriteClosing(healthy, waited)))
            {
                yield return line;
            }
        }
    }

    /// <summary>Waits until the seed has repeated a fault. Without that, the scenario would pass if
    /// the fault never fired.</summary>
    private string[] AwaitFault()
    {
        if (repeated.AwaitedFault is not { } hit || _hasAwaitedFault)
        {
            return [];
        }

        // A condition counts only the firings since the last action.
        _hasAwaitedFault = true;
        var count = steps.End is null ? hit.Firings : 1;
        var within = Durations.RoundUpToSeconds(TimeUntil(hit, view)) + FaultMargin;
        return [Table(("wait", $"fault({hit.Fault}) >= {count}"), ("within", Seconds(within)))];
    }

    private string[] WriteClosing(string healthy, TimeSpan waited)
    {
        var pauseMin = repeated.AwaitedFault is null ? TimeSpan.Zero : FaultEffectTime;
        var pause = bugs.LastPause.Without(waited).AtLeast(pauseMin);
        if (bugs.Obstacle is not { } obstacle)
        {
            return [Table([.. KeysOf(pause), ("expect", healthy), ("within", LimitOf(healthy))])];
        }

        var after = PairsOf(KeysOf(pause));
        var cures = string.Join(", ", RemediesOf(obstacle).Select(Quote));
        return
        [
            Comment($"unclear without the next step: {obstacle.Text}"),
            $"{{ {(after is "" ? "after = \"0s\"" : after)}, do = [{cures}] }},",
            Table(("expect", healthy), ("within", LimitOf(healthy))),
        ];
    }

    /// <summary>
    /// The actions that remove what blocks a framework's recovery. They heal all faults, since
    /// fault numbers may differ in the scenario, and only the first blocker is known.
    /// </summary>
    private IEnumerable<string> RemediesOf(Doubt obstacle)
    {
        yield return Doubt.HealAll;
        foreach (var item in view.ActiveChanges)
        {
            var isLastingRatio = item is { Kind: ActiveChangeKind.Ratio, Until: null };
            var isOutOfService = item.Condition
                is AgentCondition.Deactivated or AgentCondition.Draining or AgentCondition.Drained;
            if (isLastingRatio || isOutOfService)
            {
                yield return item.EndLine;
            }
        }

        var gone = view.AllAgents.Count(
            agent => agent.Status is AgentStatus.Gone or AgentStatus.Removed);
        if (obstacle.Kind == DoubtKind.NoRoom && gone > 0)
        {
            yield return $"{Doubt.AddAgent} {gone}";
        }
    }

    /// <summary>Gives an id to the first step after the framework's mistake. The <c>never</c> that
    /// forbids the mistake ends there, since that step may make the behaviour valid.</summary>
    /// <returns>The id; null without such a step.</returns>
    private string? AssignIdToNextStep(Instant mistakeAt, Dictionary<WrittenStep, string> ids)
    {
        var next = steps.Steps.FirstOrDefault(
            step => step.Line is not null && step.Action.Entry.Time > mistakeAt);
        if (next is null)
        {
            return null;
        }

        ids[next] = next.Id ?? $"action-{next.Action.Entry.Sequence}";
        return ids[next];
    }

    /// <param name="step">The step.</param>
    /// <param name="waited">The part of the step's pause that the previous step has already
    /// used.</param>
    /// <param name="id">The step's id; null for none.</param>
    private IEnumerable<string> LinesOf(WrittenStep step, TimeSpan waited, string? id)
    {
        if (step.Line is not { } line)
        {
            yield break;
        }

        var awaitedTasks = Join([.. FindCounts(step), step.When]);
        var within = FindWaitLimit(step, awaitedTasks);

        var acknowledged = AwaitsAcknowledgements(step, awaitedTasks is not null)
            ? AcknowledgedCondition.Word
            : null;
        var age = FindAge(step);
        var awaitsAge = awaitedTasks is not null && PauseOf(age) is not null;
        if (awaitsAge)
        {
            yield return Table(("wait", awaitedTasks), ("within", within));
        }

        if (acknowledged is not null && !_hasExplainedAcknowledged)
        {
            _hasExplainedAcknowledged = true;
            yield return Comment(AcknowledgedNote);
        }

        // A repeated failure may find its task gone. [told] then says whether that matters.
        // An optional restart revives no framework that has crashed.
        var isOptional = step != First
            && step is { Action.IsRepeated: true, When: not null } or { Action.Stop: not null };
        yield return Table(
            ("after", PauseOf(awaitsAge ? age : step.After - waited)),
            ("when", awaitsAge ? acknowledged : Join([awaitedTasks, acknowledged])),
            ("within", awaitsAge && step.Together is null ? null : within),
            ("do", line),
            (StepReader.TogetherKey, step.HitsLoneTask ? "1" : step.Together?.ToToml()),
            (StepReader.PlacementKey, step.Placement is { } placement ? TextOf(placement) : null),
            ("down", PauseOf(step.Down) ?? (line == Step.Pause ? "0s" : null)),
            ("id", id),
            (Optional, isOptional ? "true" : null));
        if (step is { Story: { } story, Action.Stop: null })
        {
            // Leave out the framework's output: it may have secrets, and the scenario file is meant
            // to be committed.
            var ofCluster = story.Steps.Where(seen => seen.Kind != StoryStepKind.Output);
            foreach (var seen in ofCluster.Take(SeenMax))
            {
                yield return Comment($"  +{Seconds(seen.After)} {seen.Text}");
            }

            yield return Comment($"  seen: {story.End}");
        }
    }

    /// <summary>A wait for tasks ends with an update, which the framework has yet to acknowledge.
    /// The first step follows such a wait, too.</summary>
    private bool AwaitsAcknowledgements(WrittenStep step, bool awaitsTasks)
    {
        var wasAcknowledged = step.Moment is { } moment
            ? moment is { IsAcknowledged: true } and not { Running: 0, HasStartingTasks: false }
            : step.Action is { Hit.IsAcknowledged: true, HitsStart: false };
        return wasAcknowledged && (awaitsTasks || step == First);
    }

    /// <summary>How long a step may wait for its tasks; null for the default.</summary>
    private string? FindWaitLimit(WrittenStep step, string? awaitedTasks)
    {
        var hitsJobs = step.Together is not null && step.Action.Facts.Tasks.Any(start.Jobs.IsJob);
        var countsJobs = start.Jobs.HasFinished && FindCounts(step) is not [];
        if (step.AwaitsJob || hitsJobs || countsJobs)
        {
            return JobLimit;
        }

        if (step == First)
        {
            var usual = step.Action.IsRepeated ? RelaunchWithin : StartWithin;
            return awaitedTasks is null ? null : SlowStartLimit ?? usual;
        }

        return awaitedTasks is null && step.Together is null ? null : RelaunchWithin;
    }

    /// <summary>Later failures keep their distance, so the first one must meet its job at the same
    /// age.</summary>
    private TimeSpan FindAge(WrittenStep step)
    {
        if (step != First || !IsTimedByJob || !start.KeepsJobTimes)
        {
            return TimeSpan.Zero;
        }

        return step.Together is null
            ? start.Jobs.FindAge(step.Targets[0], step.Action.Entry.Time, isPlanned: false)
            : start.Jobs.FindSharedAge(step.Targets[0], step.Action);
    }

    private static string? Join(string?[] conditions) =>
        conditions.Any(one => one is not null)
            ? string.Join(" and ", conditions.OfType<string>())
            : null;

    private static string TextOf(Placement placement)
    {
        var agents = string.Join(", ", placement.Agents.Select(Quote));
        var from = placement.FromJob > 1 ? $", {Placement.FromJobKey} = {placement.FromJob}" : "";
        var jobs = placement.Jobs is { } count ? $", {Placement.JobsKey} = {count}" : "";
        return $"{{ {Placement.AgentsKey} = [{agents}]{from}{jobs} }}";
    }

    private static string? PauseOf(TimeSpan span) => span >= PauseMin ? Seconds(span) : null;

    private static (string Key, string? Value)[] KeysOf(ExportPause pause) =>
        [("after", PauseOf(pause.Shortest)), (StepReader.AwaitLintKey, PauseOf(pause.AwaitLint))];

    private static string Table(params (string Key, string? Value)[] keys) =>
        $"{{ {PairsOf(keys)} }},";

    private static string PairsOf((string Key, string? Value)[] keys)
    {
        var pairs = from key in keys
                    where key.Value is not null
                    let isText = key.Key
                        is not (Optional or StepReader.TogetherKey or StepReader.PlacementKey)
                    let value = isText ? Quote(key.Value) : key.Value
                    select $"{key.Key} = {value}";
        return string.Join(", ", pairs);
    }
}
