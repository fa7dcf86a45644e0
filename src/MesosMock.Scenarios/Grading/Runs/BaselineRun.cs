namespace MesosMock.Scenarios.Grading;

/// <summary>Observes a framework: its work, its replicas, and the lint rules that it always breaks.
/// <see cref="Expectation"/> makes the kind from that.</summary>
internal sealed class BaselineRun(GradePlan plan, TestBed bed, IGradeListener listener)
{
    private const string Given = "you have stated its kind";
    private const string NoEnd = "its work was not over after 2 min";
    private const string ForService = "; if it is a service, give --kind service";
    private const string NoFurtherJob = "the queue launched no further job after its first ones; "
        + "if it needs work, give --work CMD, and if its work ends, --kind batch";

    private const int RoundsMax = 8;

    // A queue in which nothing has happened for so many seconds may have no job left.
    private const double IdleSecondsMin = 15;

    private static readonly CheckStep Steady = CheckStep.Wait(CheckStep.Steady, TimeLimit.Timeout);

    private readonly List<ScenarioResult> _results = [];
    private bool _needsWork;
    private TimeSpan _firstTaskTime;
    private int _flaps;
    private int _jobRuns;
    private TimeSpan _jobTime;
    private bool? _hasStatePerMock;

    /// <summary>Waits two minutes for the work of a job, plus the quiet time that shows the end of
    /// a job whose process does not exit.</summary>
    public static CheckStep EndOfJob { get; } =
        CheckStep.Need(CheckStep.Steady, TimeSpan.FromSeconds(155));

    /// <summary>Called at most once with preliminary facts, as soon as the framework meets its
    /// user-defined health condition, before the fault-free observation ends.</summary>
    public Action<FrameworkFacts>? OnHealthyAsStated { get; init; }

    /// <summary>The last scenario's result, with the findings and the total time of all
    /// scenarios.</summary>
    public ScenarioResult Result => _results[^1] with
    {
        Duration = _results.Aggregate(TimeSpan.Zero, (sum, result) => sum + result.Duration),
        Findings = [.. NewestFindings().Select(proven => proven with { IsLate = false })],
    };

    private ScenarioResult LastRun => _results[^1];

    private SeenWork Seen => LastRun.Framework.Expectation?.Seen ?? SeenWork.None;

    /// <summary>Whether the last scenario ended because a <c>need</c> timed out.</summary>
    private bool IsNeedUnmet => LastRun.Steps.Any(step => step.Verdict == Verdict.NotApplicable);

    /// <inheritdoc cref="FrameworkFacts.ForbiddenRepeat"/>
    private Problem? ForbiddenRepeat
    {
        get
        {
            var seen = LastRun.Framework;
            if (plan.Design.RepeatsJobs is not false)
            {
                return null;
            }

            if (seen.Problem is { Kind: ProblemKind.JobRepeated } repeated)
            {
                return repeated;
            }

            var twice = seen.Jobs?.Listed.FirstOrDefault(job => job.Fate == JobFate.Twice);
            return twice is null
                ? null
                : new(ProblemKind.WorkFinishedTwice, seen.Name ?? "") { Tasks = [twice.Name] };
        }
    }

    /// <summary>Whether all waits of a scenario were met. A doubtful job makes one ask.</summary>
    public static bool HasHeld(ScenarioResult result) =>
        result.Judgement.HasRecovered && !result.Steps.Any(step => step.HasEndedScenario);

    /// <summary>Starts a framework that is known as a service or as idle, and lets it get steady.
    /// </summary>
    public static async Task<ScenarioResult> StartAsync(TestBed bed, FrameworkFacts facts)
    {
        await bed.StartAsync(facts.Kind);
        var assumptions = new Assumptions
        {
            Kind = facts.Kind,
            LearnsAnew = true,
            Replicas = facts.Seen.Replicas,
        };
        CheckStep[] steps = facts.NeedsWork ? [CheckFile.Work, Steady] : [Steady];
        if (facts is { Kind: FrameworkKind.Service, Seen.HasStatedHealth: true })
        {
            // The user-defined health condition may hold before the first task runs, so wait for
            // that task, too.
            steps = [.. CheckFile.OpeningOfJob(facts.NeedsWork, bed.LearningTime), Steady];
        }

        return await bed.PlayAsync(assumptions, steps);
    }

    /// <summary>Runs the baseline check, which injects no fault. A service or an idle framework is
    /// steady afterwards.</summary>
    public async Task<FrameworkFacts> RunAsync()
    {
        _needsWork = plan is { Kind: FrameworkKind.Batch, HasWork: true };
        var facts = await ObserveAsync();
        if (StaleState.IsShownBy(_results[0].Framework) && !plan.IsByHand)
        {
            // Warn that the framework has kept state from an earlier mock, since it may then launch
            // fewer tasks than it should, or none.
            listener.OnNote($"warning: {StaleState.Advice}");
            if (facts.Kind == FrameworkKind.Idle && plan.Kind is null)
            {
                facts = Aborted($"no task ran, and {StaleState.Advice}");
            }
        }

        facts = AddObservations(facts);
        if (MayHaveStopped(facts) && !await HasJobForCheckAsync(facts))
        {
            return AddObservations(Aborted(NoFurtherJob));
        }

        if (plan.Jobs > 1 && MayHaveCheckpoint(facts))
        {
            listener.OnObserving("testing whether its copies share their progress", _jobTime);
            var sharesCheckpoint = await StaleState.SharesCheckpointAsync(bed, facts);
            return facts with { SharesCheckpoint = sharesCheckpoint };
        }

        return facts;
    }

    private FrameworkFacts AddObservations(FrameworkFacts facts)
    {
        var messages = _results.SelectMany(result => result.Timeline.Messages);
        var findings = CheckVerdict.FindingsOf(Result).Select(proven => proven.Finding);

        // The answer is about the newest mock, so ask before checks start beside this one.
        _hasStatePerMock ??= plan.HasStatePerMock();
        return facts.With(plan.Design) with
        {
            HasStatePerMock = _hasStatePerMock.Value,
            Seen = LastRun.Framework,
            Calls = [.. messages.Select(call => call.Text).Distinct()],
            NeedsWork = _needsWork,
            SubscribeTime = plan.IsByHand ? TimeSpan.Zero : FindSubscribeTime(),
            FirstTaskTime = _firstTaskTime,
            Flaps = _flaps,
            ForbiddenRepeat = ForbiddenRepeat,
            BaselineRules = FrameworkFacts.WorstSeverityByRule(findings),
        };
    }

    private bool MayHaveStopped(FrameworkFacts facts)
    {
        var tasks = LastRun.Timeline.Lanes.Where(lane => lane.Kind == LaneKind.Task);
        var changedAt = tasks.Select(task => task.Stretches[^1].From).DefaultIfEmpty().Max();
        return facts is { Kind: FrameworkKind.Queue, AbortReason: null, Seen.Jobs.RunningTasks: 0 }
            && plan is { HasWork: false, IsByHand: false }
            && ForbiddenRepeat is null
            && LastRun.Duration.TotalSeconds - changedAt > IdleSecondsMin;
    }

    /// <summary>Tries the opening of a check once, since each check would wait in vain.</summary>
    private async Task<bool> HasJobForCheckAsync(FrameworkFacts facts)
    {
        listener.OnObserving("testing whether the queue launches further jobs", TimeSpan.Zero);
        await StartAsync(bed, facts);
        var opening = new CheckFile(CheckCatalogue.TaskFailed, facts, plan).Opening;
        return HasHeld(await bed.PlayAsync(new Assumptions { Kind = facts.Kind }, opening));
    }

    private TimeSpan FindSubscribeTime() =>
        FrameworkFacts.KeepIfLong(_results.Max(result => result.SubscribeTime));

    private static int CountFlaps(ScenarioResult calm)
    {
        if (calm.Standstill is not null)
        {
            return 0;
        }

        var subscriptions = calm.Timeline.Messages
            .Count(call => call.Text == "SUBSCRIBE" && call.At > calm.SubscribeTime.TotalSeconds);
        var copies = calm.Framework.HasStatedHealth ? [] : calm.Timeline.WithdrawnCopies;
        return subscriptions + copies.Count();
    }

    /// <summary>The last occurrence of each finding in all scenarios, the oldest first.</summary>
    private IEnumerable<ProvenFinding> NewestFindings()
    {
        var newestFirst = _results.SelectMany(result => result.Findings).Reverse();
        var distinct = newestFirst.DistinctBy(
            proven => (proven.Finding.Rule, proven.Finding.Framework, proven.Finding.Subject));
        return distinct.Reverse();
    }

    private async Task<FrameworkFacts> ObserveAsync()
    {
        if (plan.Kind == FrameworkKind.Batch)
        {
            return await RunWholeJobAsync(Given) ?? Aborted(NoEnd);
        }

        // Until a statement or a run shows jobs, the mock takes the first task for a service.
        var seen = SeenWork.Of(plan.Server.Cluster) with { Services = 1 };
        var kind = Expectation.Of(plan.Design, seen).Kind;
        await bed.StartAsync(kind);
        if (plan.Kind == FrameworkKind.Idle)
        {
            return await LearnReplicasAsync(new FrameworkFacts(FrameworkKind.Idle, Given));
        }

        var hasTasks = await TryWaitForTaskAsync(
            plan.HasWork ? TimeSpan.FromSeconds(15) : TimeLimit.Timeout);
        if (!hasTasks && plan.HasWork && IsNeedUnmet)
        {
            _needsWork = true;
            if (await TryStepsAsync(new Assumptions(), CheckFile.Work))
            {
                hasTasks = await TryWaitForTaskAsync(TimeLimit.Timeout);
            }
        }

        if (!hasTasks)
        {
            var mayBeIdle = plan.Kind is null && plan.Replicas is null;
            if (mayBeIdle && IsNeedUnmet && !LastRun.Framework.HasExited)
            {
                var limit = DurationText.Format(bed.LearningTime);
                var idle = FactsOf(SeenWork.None, $"no task ran in {limit}; --timeout allows more");
                return await LearnReplicasAsync(idle);
            }

            return await ReconsiderAsJobAsync(Aborted());
        }

        var isStated = plan.Replicas is not null || LastRun.Framework.HasStatedHealth;
        var facts = isStated
            ? await ObserveStatedAsync(new FrameworkFacts(kind, Given))
            : await LearnReplicasAsync(new FrameworkFacts(kind, Given));
        return plan.Kind is null && ForbiddenRepeat is null ? await FindKindAsync(facts) : facts;
    }

    /// <param name="facts">The facts from the first guess.</param>
    private async Task<FrameworkFacts> FindKindAsync(FrameworkFacts facts)
    {
        var seen = LastRun.Framework;
        if (facts.AbortReason is null && !seen.HasExited)
        {
            var isStated = seen.HasStatedHealth || plan.Design.SpeaksOfJobs()
                || (seen.HasJobs && plan.Design.HasAppOfJobs());
            if (seen is { HasJobs: true, Replicas: 0 })
            {
                const string Ending = "all its tasks end";
                return isStated || plan.IsByHand
                    ? FactsOf(Seen with { End = WorkEnd.NotReached }, Ending)
                    : await FindEndAsync(Seen, Ending);
            }

            return isStated
                ? facts with { How = "no other kind is stated" }
                : await FindKindByFinishingTaskAsync();
        }

        var asJob = await ReconsiderAsJobAsync(facts);
        var haveTasksChanged = seen.Problem is { IsOfWorkload: true } or { EndsByItself: true }
            or { Kind: ProblemKind.NoTask } or { Kind: ProblemKind.Unhealthy };
        var mayBeQueue = ReferenceEquals(asJob, facts) && haveTasksChanged && !plan.IsByHand
            && facts.Kind == FrameworkKind.Service;
        if (!mayBeQueue)
        {
            return asJob;
        }

        const string How = "it kept no set of tasks; for a service that scales, state healthy";
        var changing = Seen with { KeepsNoTasks = true, End = WorkEnd.NotReached };
        var queue = await RestartAsync(FactsOf(changing, How));
        return queue.AbortReason is null ? queue : facts;
    }

    private FrameworkFacts FactsOf(SeenWork seen, string how) =>
        new(Expectation.Of(plan.Design, seen).Kind, how);

    private async Task<FrameworkFacts> RestartAsync(FrameworkFacts facts)
    {
        listener.OnObserving(GradeText.Observing, jobTime: TimeSpan.Zero);
        _results.Add(await StartAsync(bed, facts with { NeedsWork = _needsWork }));
        return HasHeld(LastRun) ? await LearnReplicasAsync(facts) : Aborted();
    }

    /// <summary>Runs the framework as a batch framework if a task has finished by itself, as real
    /// tasks do. Otherwise the given facts stay.</summary>
    private async Task<FrameworkFacts> ReconsiderAsJobAsync(FrameworkFacts facts)
    {
        var hasFinishedTask = _results
            .SelectMany(result => result.Timeline.Lanes)
            .SelectMany(lane => lane.Stretches)
            .Any(stretch => stretch.State == "TASK_FINISHED");
        var mayBeJob = plan.Kind is null && hasFinishedTask;
        if (!mayBeJob || plan.IsByHand)
        {
            return facts;
        }

        const string How = "its tasks finished by themselves, and its work came to an end";
        return await RunWholeJobAsync(How) ?? facts;
    }

    /// <summary>Observes a framework with a user-defined health condition. Nothing needs learning,
    /// but the linter needs that time to see its fault-free behaviour.</summary>
    private async Task<FrameworkFacts> ObserveStatedAsync(FrameworkFacts facts)
    {
        if (!await TryStepsAsync(LearningOf(facts), Steady))
        {
            return ForbiddenRepeat is null ? Aborted() : facts;
        }

        var pause = Durations.Max(Steadiness.LearningTime - LastRun.Duration, TimeSpan.Zero);
        if (!plan.IsByHand)
        {
            OnHealthyAsStated?.Invoke(AddObservations(facts));
        }

        return await LearnReplicasAsync(facts, CheckStep.Sleep(Durations.RoundUpToSeconds(pause)));
    }

    private Assumptions LearningOf(FrameworkFacts facts) =>
        new() { Kind = facts.Kind, LearnsAnew = true, Replicas = plan.Replicas };

    /// <summary>Learns how many tasks the framework keeps running, and repeats that while it is
    /// still scaling up.</summary>
    /// <returns>The facts, with a reason to abort if the framework was never steady.</returns>
    private async Task<FrameworkFacts> LearnReplicasAsync(
        FrameworkFacts facts, params CheckStep[] opening)
    {
        CheckStep[] steps = [.. opening, .. CheckCatalogue.Baseline.Steps];
        for (var round = 0; round < RoundsMax; round++)
        {
            if (await TryStepsAsync(LearningOf(facts), steps) || ForbiddenRepeat is not null)
            {
                _flaps = CountFlaps(LastRun);
                return facts;
            }

            if (!IsNeedUnmet
                || LastRun.Framework is { HasExited: true } or { HasStatedHealth: true })
            {
                break;
            }
        }

        return Aborted();
    }

    /// <summary>Lets one task finish, and observes how the framework reacts.</summary>
    private async Task<FrameworkFacts> FindKindByFinishingTaskAsync()
    {
        var limit = Steadiness.JobEndTime + _firstTaskTime;
        var isAsBefore = await TryStepsAsync(
            new Assumptions(),
            CheckStep.Do("tasks force task({task}) FINISHED"),
            CheckStep.Need(CheckStep.Steady, limit));
        var endedTask = LastRun.Timeline.Lanes.FirstOrDefault(
            lane => lane.Kind == LaneKind.Task && lane.HasEnded);
        var finished = endedTask?.Work;
        var hasRunAgain = LastRun.Framework.Naming != WorkCensus.NumbersOnly
            && LastRun.Timeline.Launches.Any(lane => lane.Work == finished);
        var seen = Seen;
        if (isAsBefore && hasRunAgain && !seen.IsFollowedByOtherWork)
        {
            const string Doubt = "for periodic jobs, give --kind queue";
            return FactsOf(seen, $"{finished} ran again after it had finished; {Doubt}");
        }

        if (isAsBefore && !seen.IsFollowedByOtherWork && plan.IsByHand)
        {
            return FactsOf(seen, "as many tasks ran after one had finished");
        }

        if (isAsBefore && !seen.IsFollowedByOtherWork)
        {
            var afterFailure = await new WorkTrials(bed).FailTaskAsync(limit);
            var isOtherWork = afterFailure is { IsFollowedByOtherWork: true };
            seen = seen with { IsFollowedByOtherWork = isOtherWork };
        }

        return await FindEndAsync(seen, seen.IsFollowedByOtherWork
            ? $"other work followed when {finished} had finished{ForService}"
            : "its work did not end, and its tasks look alike; for jobs, give --kind queue");
    }

    /// <summary>Tells a batch framework from work that does not end.</summary>
    /// <param name="seen">What is seen so far.</param>
    /// <param name="how">How the kind was found, if the work does not end.</param>
    private async Task<FrameworkFacts> FindEndAsync(SeenWork seen, string how)
    {
        var endless = FactsOf(seen with { End = WorkEnd.NotReached }, how);
        var isReal = plan.Server.Cluster.RunsTasks;
        var what = endless.Kind == FrameworkKind.Queue ? "its tasks are jobs" : "it may run jobs";
        var time = isReal ? "up to 3 min" : SpanText.Rough(WorkTrials.EndTime);
        listener.OnNote($"{what}: watching for {time} whether its work ends; --kind skips this");
        var mayEnd = isReal || !await new WorkTrials(bed).KeepsLaunchingAsync();
        if (mayEnd && await RunWholeJobAsync($"its work came to an end{ForService}") is { } job)
        {
            return job;
        }

        if (endless.Kind == FrameworkKind.Queue)
        {
            listener.OnNote("its work does not end, so it is a queue; for a long batch framework, "
                + "give --kind batch");
        }

        return await RestartAsync(endless);
    }

    private bool MayHaveCheckpoint(FrameworkFacts? facts) =>
        facts is { Kind: FrameworkKind.Batch, AbortReason: null } && ForbiddenRepeat is null
        && !plan.IsByHand && !plan.HasStatePerMock();

    /// <summary>Runs a job, and repeats it if it may only have resumed from a checkpoint.</summary>
    /// <returns>Null if the job's work does not end.</returns>
    private async Task<FrameworkFacts?> RunWholeJobAsync(string how)
    {
        var first = await RunJobAsync(how);
        return MayHaveCheckpoint(first) ? await RunJobAsync(how) : first;
    }

    /// <returns>Null if the job's work does not end.</returns>
    private async Task<FrameworkFacts?> RunJobAsync(string how)
    {
        _jobRuns++;
        listener.OnObserving($"run {_jobRuns} of its whole work", _jobTime);
        await bed.StartAsync(FrameworkKind.Batch);
        var isOver = await TryStepsAsync(
            new Assumptions { Kind = FrameworkKind.Batch },
            [.. CheckFile.OpeningOfJob(_needsWork, bed.LearningTime), EndOfJob]);
        var job = LastRun.Framework.Job;
        if (LastRun is { IsBroken: true, Framework: { HasExited: true, ExitCode: 0 } })
        {
            return Aborted("it exited before a task ran; if it saves its progress, let it "
                + "use {state_dir}, or delete that state with --reset CMD");
        }

        if (!isOver && ForbiddenRepeat is null)
        {
            return IsNeedUnmet ? null : Aborted();
        }

        if (job.Finished.Count == 0)
        {
            return Aborted($"it exited with code {job.ExitCode} before a task finished");
        }

        if (job.ExitCode is not (null or 0) && plan.Kind is null)
        {
            return Aborted($"it exits with code {job.ExitCode} when tasks finish; if it is meant "
                + "to, give --kind batch");
        }

        // Subtract from the job's duration the quiet time spent confirming its end. There was none
        // if its process has exited.
        var quiet = LastRun.Framework.HasExited ? TimeSpan.Zero : Steadiness.JobEndTime;
        var time = LastRun.Steps[^1].Duration;
        if (time > quiet)
        {
            time -= quiet;
        }

        _jobTime = time;
        return FactsOf(Seen with { End = WorkEnd.Reached }, how) with
        {
            JobTime = time,
            HasWaves = HasWaves(LastRun.Timeline),
        };
    }

    private static bool HasWaves(Timeline run)
    {
        var tasks = run.Lanes.Where(lane => lane.Kind == LaneKind.Task).ToList();
        var firstEnd = tasks.Where(task => task.HasEnded)
            .Min(task => (double?)task.Stretches[^1].From);
        return tasks.Exists(task => task.Stretches[0].From >= firstEnd);
    }

    private Task<bool> TryWaitForTaskAsync(TimeLimit limit) => TryStepsAsync(
        new Assumptions(),
        CheckStep.Need(CheckFile.Runs, limit).Because("no task ran") with
        {
            AwaitsFirstTask = true,
        });

    private async Task<bool> TryStepsAsync(
        Assumptions assumptions, params IReadOnlyList<CheckStep> steps)
    {
        // No failure is injected yet, even if the framework ends its stream itself.
        var mayReplace = plan.Design.ReplacesHealthyTasks is not false;
        assumptions = assumptions with { CountsServices = true, MayReplaceTasks = mayReplace };
        _results.Add(await bed.PlayAsync(assumptions, steps));
        foreach (var (step, source) in LastRun.Steps.Zip(steps))
        {
            if (source.AwaitsFirstTask && step.Verdict == Verdict.Pass)
            {
                var wait = FrameworkFacts.KeepIfLong(step.Duration);
                _firstTaskTime = Durations.Max(_firstTaskTime, wait);
            }
        }

        return HasHeld(LastRun);
    }

    private FrameworkFacts Aborted(string? why = null) =>
        new(FrameworkKind.Service, "") { AbortReason = why ?? CheckSentences.WhyStopped(LastRun) };
}
