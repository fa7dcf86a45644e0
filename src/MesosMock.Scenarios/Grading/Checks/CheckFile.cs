using static MesosMock.Scenarios.Grading.CheckStep;

namespace MesosMock.Scenarios.Grading;

/// <summary>A check as a scenario file for one framework.</summary>
/// <param name="check">The check.</param>
/// <param name="facts">The framework.</param>
/// <param name="plan">Has the timeout and the cluster.</param>
internal sealed class CheckFile(Check check, FrameworkFacts facts, GradePlan plan)
{
    /// <summary>The expression that holds while the framework has a running task.</summary>
    public const string Runs = "count(task(state=RUNNING, framework={framework})) > 0";

    /// <summary>The variable for the time in which an unreachable task may be replaced.</summary>
    public const string ReplacementLimit = "replaced";

    // How often a framework may try an agent on which all launches fail.
    private const int AttemptsMax = 10;

    // A framework that does not read heartbeat_interval_seconds waits for 5 times 15 s.
    private static readonly TimeSpan FixedHeartbeatTimeout = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan Margin = TimeSpan.FromSeconds(5);

    // A queue that runs no task for this long has no job left for the liveness test.
    private static readonly TimeSpan NextJobTime = TimeSpan.FromSeconds(10);

    private static readonly CheckStep SteadyStart =
        new(new Step(Verb.Wait) { Expression = Steady, Hold = TimeSpan.FromSeconds(1) })
        {
            Within = TimeSpan.FromSeconds(60),
        };

    private readonly JobSteps _jobs = new(check, facts, plan);

    /// <summary>Submits work to an on-demand framework, once its API is certain to be up.</summary>
    public static CheckStep Work { get; } = Do(Step.Work).After(TimeSpan.FromSeconds(1));

    /// <summary>Whether the previous scenario has just found the framework steady.</summary>
    public bool IsSteady { get; init; }

    /// <summary>The check's steps that run before the fault is injected.</summary>
    public IReadOnlyList<CheckStep> Opening => facts.Kind switch
    {
        _ when check.IsFromStart => [],
        FrameworkKind.Batch => OpeningOfJob(facts.NeedsWork, FirstTaskTimeout),
        FrameworkKind.Queue when check != CheckCatalogue.Baseline =>
            [.. _jobs.WarmUp, .. OpeningOfJob(facts.NeedsWork, plan.Timeout + FirstTaskTimeout)],
        _ when check.Delay > TimeSpan.Zero => [Sleep(check.Delay)],
        _ when check == CheckCatalogue.Baseline || IsSteady => [],
        _ => [SteadyStart],
    };

    /// <summary>The steps that decide the check's own verdict, without the final liveness
    /// test.</summary>
    public IReadOnlyList<CheckStep> OwnSteps =>
    [
        .. ExpectReconciliation(StepsToRecovery),
        .. check.Steps.Where(step => step.IsLastForJobs && facts.IsOfJobs)
            .Select(step => step with { Within = TimeSpan.Zero }),
    ];

    /// <summary>The place of the step that waits for the last recovery.</summary>
    public int ClosingIndex => StepsToRecovery.Count - 1;

    /// <summary>
    /// The liveness test that ends each check. It fails a task, since a framework that does nothing
    /// also looks steady, and may restart the framework to show what it has stored.
    /// </summary>
    public IReadOnlyList<CheckStep> Liveness
    {
        get
        {
            if (!facts.OutlastsSteps || !facts.ReplacesTasks || !check.BreaksSomething)
            {
                return [];
            }

            // A framework that may have a new id by now is known by its name.
            var owner = check.MayExit ? "{name}" : "{framework}";
            var running = $"task(state=RUNNING,framework={owner})";
            var recovery = Expect(Steady, TimeLimit.Timeout);
            var mayHitRetry = facts.Kind == FrameworkKind.Queue
                && (check.MayGiveUp || check.Needs == Needs.Retry);
            recovery = check.CausesBackoff || mayHitRetry ? recovery.OtherwiseWeak() : recovery;
            var isThere = check.MayExit ? " and count(framework({name},state=connected)) > 0" : "";
            var ready = Need(Steady + isThere, TimeSpan.Zero);
            var watches = check.WatchTime > TimeSpan.Zero;
            List<CheckStep> steps = [watches ? ready.After(check.WatchTime) : ready];
            if (facts.Kind == FrameworkKind.Queue)
            {
                steps.AddRange(facts.NeedsWork ? [Work] : []);
                steps.Add(Need($"count({running}) > 0", NextJobTime + facts.FirstTaskTime));
            }

            var failure = Do($"tasks force {running} FAILED --mode one");
            var sparesRetries = facts is { IsOfJobs: true, Victim: null } && !check.IsBurst;
            steps.AddRange(sparesRetries ? failure.AimedAtOwnTask() : failure, recovery);
            if (facts is { SurvivesRestart: true, Kind: FrameworkKind.Service } && check.IsDeep)
            {
                steps.AddRange(Need(Steady, TimeSpan.Zero), Do(Step.Restart), recovery);
            }

            return steps;
        }
    }

    /// <summary>Replaces an agent that the check has removed, if the framework did not need that.
    /// It comes after the verdict, since a new agent's offer can mend a framework. It also lets
    /// jobs finish again, in case the check has ended early.</summary>
    public IReadOnlyList<CheckStep> Repair =>
    [
        .. check.Steps.Where(step => !step.Fits(facts) && step.Runs(Doubt.AddAgent)),
        .. _jobs.Kept == KeptJobs.Never ? [] : new[] { _jobs.Release },
    ];

    /// <summary>Whether the check makes jobs run much longer than usual.</summary>
    public bool ProlongsJobs => _jobs.Kept == KeptJobs.ToTheEnd;

    /// <summary>A final pause for a framework with volumes, since the linter waits 15 s before it
    /// calls a volume abandoned.</summary>
    public IReadOnlyList<CheckStep> WaitForLinter =>
        facts.Seen.HasVolumes && check.BreaksSomething ? [Sleep(TimeSpan.FromSeconds(12))] : [];

    public IReadOnlyList<CheckStep> Steps => [.. OwnSteps, .. Liveness, .. WaitForLinter];

    /// <summary>How long the framework may take to recover, from the end of the fault.</summary>
    public TimeSpan Timeout => Allowance + ProfileTimeout;

    /// <summary>How long the framework may take to recover without being judged slow.</summary>
    public TimeSpan Prompt => Allowance + (plan.Timeout / 4);

    /// <summary>Whether the profile's timeout is shorter than a correct framework may need to
    /// recover.</summary>
    public bool IsTimeoutTooShort => ProfileTimeout < check.TimeoutOfFull;

    /// <summary>Whether a framework that is still waiting at the end may do so by design.</summary>
    public bool MayWait => IsTimeoutTooShort || LosesData
        || (check.Ending == Ending.SteadyOrWaiting && (check.HitsAgents ? !IsWaitStated : !IsJob));

    /// <summary>Whether the framework may have jobs, which the mock keeps running
    /// forever.</summary>
    public bool HoldsJobs =>
        facts.Kind == FrameworkKind.Service && plan.Kind is null && plan.IgnoresRunTimes;

    public TimeSpan CalmTime => plan.Design.CalmTime;

    /// <summary>What the user has stated, and what the judge cannot learn during the check.
    /// </summary>
    public FrameworkDesign Design => plan.Design with
    {
        GangSize = facts.IsGang && !facts.IsGangAsked ? facts.GangSize : plan.Design.GangSize,
        Replicas = check.IsFromStart ? facts.AddTo(plan.Design).Replicas : plan.Replicas,
    };

    private List<CheckStep> StepsToRecovery =>
    [
        .. Opening,
        .. Aim(_jobs.Adapt(check.Steps.Where(step => step.Fits(facts)))).Select(AllowWaiting),
        .. Closing.Select(AllowWaiting),
    ];

    private TimeSpan FirstTaskTimeout => TimeSpan.FromMinutes(1) + (2 * facts.FirstTaskTime);

    private TimeSpan UnreachableWait => plan.Design.Apps.Select(app => app.Keys.UnreachableWait)
        .Append(plan.Design.UnreachableWait)
        .Max() ?? TimeSpan.Zero;

    private bool IsWaitStated => plan.Design.UnreachableWait is not null;

    private bool LosesData => check.LosesVolumes && facts.Seen.HasVolumes;

    private bool IsJob => facts.Kind == FrameworkKind.Batch;

    private TimeSpan ProfileTimeout => plan.Profile == Profile.Full
        ? Durations.Max(check.TimeoutOfFull, plan.Timeout)
        : plan.Timeout;

    /// <summary>The time added to each recovery limit. A batch framework may end before the fault
    /// does, so its limits count from the start of the fault.</summary>
    private TimeSpan Allowance => IsJob
        ? check.Grace + OwnWaits + check.Lasts + Durations.RoundUpToSeconds(facts.JobTime)
        : check.Grace + OwnWaits + _jobs.RestOfRunTime;

    /// <summary>The time that the framework is known to wait by design.</summary>
    private TimeSpan OwnWaits
    {
        get
        {
            var waits = facts.FirstTaskTime + facts.RolloutTime;
            var mayRestart = plan.IsSupervised || check.Needs.HasFlag(Needs.Restart) || check.IsDeep
                || check.IsBurst;

            // Count the time to subscribe twice: an agent doubles its retry interval, so resending
            // a missed update may take as long again.
            return mayRestart ? waits + (2 * facts.SubscribeTime) : waits;
        }
    }

    private CheckStep[] Closing
    {
        get
        {
            if (check.Ending == Ending.Open)
            {
                return [];
            }

            var awaitsEnd = check.Lasts > TimeSpan.Zero && !IsJob && !ProlongsJobs;
            return [awaitsEnd ? CheckStep.Recovery.After(check.Lasts) : CheckStep.Recovery];
        }
    }

    /// <summary>The steps up to the first running task of a job that has just been started.
    /// </summary>
    public static IReadOnlyList<CheckStep> OpeningOfJob(bool needsWork, TimeSpan timeout)
    {
        var limit = DurationText.Format(timeout);
        var waitForTask = Wait(Runs, timeout).Because($"no task ran in {limit}") with
        {
            AwaitsFirstTask = true,
        };
        return needsWork ? [Work, waitForTask] : [waitForTask];
    }

    /// <summary>Builds a scenario from the steps, with the variables' values for this
    /// framework.</summary>
    public CheckScenario ScenarioOf(IReadOnlyList<CheckStep> steps)
    {
        var noticed = (Excuses.HeartbeatsMissed * plan.Server.Cluster.HeartbeatInterval) + Margin;
        var deaf = Durations.Max(noticed + Margin, FixedHeartbeatTimeout);

        // The recovery limits include the quiet period that must pass before a framework counts as
        // steady.
        (string, TimeSpan)[] limits =
        [
            (TimeLimit.PromptName, Prompt + FrameworkDesign.CalmTimeDefault),
            (TimeLimit.TimeoutName, Timeout + FrameworkDesign.CalmTimeDefault),
            (ReplacementLimit, plan.Timeout + UnreachableWait),
            ("noticed", noticed),
            ("deaf", deaf),
            ("silence", deaf + (2 * Margin)),
        ];
        (string, string)[] values =
        [
            ("end", IsJob ? "FINISHED" : "FAILED"),
            ("launches", $"{AttemptsMax * facts.GangSize}"),
            ("tasks", $"{facts.Seen.Replicas}"),
            ("name", facts.Seen.Name is [_, ..] name ? SelectorWriter.Quote(name) : "*"),
        ];
        return new CheckScenario([.. steps.Select(FillCondition)], limits, values);
    }

    /// <summary>The scenario file that <c>--show</c> prints. It has <c>never</c> steps in place of
    /// the linter queries that <c>grade</c> makes.</summary>
    public string Show()
    {
        CheckStep[] lint = [Never("lint(error)"), Never("lint(warning)").OtherwiseWeak()];
        var afterOpening = Steps.Skip(Opening.Count);
        var tables = GradeCluster.LinesOf(plan.Stating(Design).Server);
        return $"# {check.Description}\nname = '{check.Id}'\n"
            + ScenarioOf([.. Opening, .. lint, .. afterOpening]).ToToml()
            + string.Concat(tables.Select(line => $"{line}\n"));
    }

    /// <summary>Fills in <c>{is_replaced}</c>, which as a variable could hold no others.</summary>
    private CheckStep FillCondition(CheckStep step)
    {
        var condition = facts.IsOfJobs
            ? "missing(task(framework={framework})) == 0"
            : "count(task(state=RUNNING,framework={framework})) >= {tasks}";
        var filled =
            step.Step.Expression?.Replace("{is_replaced}", condition, StringComparison.Ordinal);
        return step with { Step = step.Step with { Expression = filled } };
    }

    /// <summary>Makes the check's steps wait for a task of the chosen category, and target that
    /// task.</summary>
    private IEnumerable<CheckStep> Aim(IEnumerable<CheckStep> steps)
    {
        if (facts.Victim is null)
        {
            return steps;
        }

        var wait = Need("count(task({task})) > 0", TimeLimit.Prompt);
        var aimed = new List<CheckStep>();
        foreach (var step in steps)
        {
            var next = step.AimedAtOwnTask();
            if (aimed is [] || next.Uses(Template.Task))
            {
                aimed.Add(wait);
            }

            aimed.Add(next);
        }

        return aimed;
    }

    /// <summary>Expects a RECONCILE since the last failover. That step follows the recovery, whose
    /// time limit it would otherwise extend.</summary>
    private List<CheckStep> ExpectReconciliation(List<CheckStep> steps)
    {
        const string Id = "failover";
        var last = steps.FindLastIndex(step => step.Runs("master failover"));
        if (last < 0 || check.IsBurst || facts.Kind == FrameworkKind.Idle)
        {
            return steps;
        }

        // A batch framework may be over before the failover.
        var orIsOver = IsJob ? " or not event(SUBSCRIBED, framework={framework})" : "";
        var call = Expect("call(RECONCILE, framework={framework})" + orIsOver, TimeLimit.Timeout)
            .OtherwiseWeak()
            .Because("it did not reconcile with the new master");
        steps[last] = steps[last].Named(Id);
        return [.. steps, call.Since(Id)];
    }

    private CheckStep AllowWaiting(CheckStep step) =>
        step.AwaitsRecovery && MayWait ? step.OtherwiseWeak() : step;
}
