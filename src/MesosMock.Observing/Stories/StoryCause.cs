namespace MesosMock.Observing.Stories;

/// <summary>The effects that an action has started, and their progress.</summary>
internal sealed class StoryCause(IClusterFacts cluster)
{
    public const int TasksExaminedMax = 100;

    /// <summary>The fault rules that the action has added.</summary>
    public required IReadOnlyList<FaultRule> Rules { get; init; }

    /// <summary>The ratios that the action has set, with their values.</summary>
    public required IReadOnlyList<SettingValue> Ratios { get; init; }

    /// <summary>Whether the cause includes the configuration's rules for tasks and executors.
    /// </summary>
    public bool HasTaskRules { get; init; }

    /// <summary>The outages that the action has begun.</summary>
    public required IReadOnlyList<(Agent Agent, AgentOutage Outage)> Outages { get; init; }

    /// <summary>Some of the tasks that the action has made unhealthy.</summary>
    public IReadOnlyList<ClusterTask> MadeUnhealthy { get; init; } = [];

    /// <summary>The resource shortage that the action has begun; null for none.</summary>
    public Shortage? Shortage { get; init; }

    /// <summary>Whether the action is a network partition for which the user gave no
    /// duration.</summary>
    public bool HasDefaultReturn { get; init; }

    /// <summary>When the duration in the action's parameters ends; null without a duration, and
    /// after a repair.</summary>
    public Instant? EndsAt { get; set; }

    /// <summary>The agents that the action has scheduled for maintenance.</summary>
    public required IReadOnlyList<Agent> Scheduled { get; init; }

    /// <summary>Whether the action repairs or adds something, and breaks nothing.</summary>
    public required bool IsRepair { get; init; }

    /// <summary>Whether the action counts as having hit nothing unless it affects a task.</summary>
    public required bool NeedsTask { get; init; }

    /// <summary>Whether the action only withholds resources, which a framework notices only if it
    /// needs some.</summary>
    public required bool NeedsDemand { get; init; }

    public bool HasReachedTask { get; set; }

    /// <summary>Whether a framework is known to have noticed the action, or need not do so.
    /// </summary>
    public bool HasReachedFramework { get; set; }

    /// <summary>Whether any message has passed between the master and a framework since the action.
    /// </summary>
    public bool HasSeenMessage { get; set; }

    public bool HasHadEffect { get; set; }

    /// <summary>How long the action's outage was to last; null unless it was shortened.</summary>
    public TimeSpan? FullOutage { get; set; }

    public bool AwaitsDemand => NeedsDemand && !HasReachedFramework;

    /// <summary>Whether the action has hit a target, and a framework has noticed that. A fault may
    /// fire without touching one, as when a certificate expires while its stream stays open.
    /// </summary>
    public bool IsNoticed => !HasHitNothing
        && (HasReachedFramework || (HasSeenMessage && Rules.Any(rule => rule.HasHitFramework)));

    /// <summary>Why the action has tested nothing, if it has hit nothing.</summary>
    public Doubt Miss => IsIdleShortage ? Doubt.NoDemand : Doubt.NotInjected;

    /// <summary>Whether the action can cause more than one failure.</summary>
    public bool MayRepeat => Ratios.Count > 0 || HasTaskRules || Rules.Any(MayHitAgain);

    /// <summary>Whether a firing of the action's fault may be its last, after which the framework
    /// must recover.</summary>
    public bool MayBeLastHit =>
        FindLasting() is null || Rules.Any(rule => rule.Options.Max is not null);

    public bool IsUnfired =>
        Rules.Count > 0 && Rules.All(rule => rule.Fired == 0 || rule.Options.DryRun);

    public bool IsWindowAhead =>
        Scheduled.Any(agent => agent.IsRegistered && cluster.FindWindow(agent) is not null);

    public bool HasHitNothing => IsUnfired || (NeedsTask && !HasReachedTask) || IsIdleShortage;

    /// <summary>Whether the failure has hit something, and has a step that a pass waits for.
    /// </summary>
    public bool HasNextStep =>
        !HasHitNothing && FindPlannedStep()?.FindDelay(cluster) <= RecoveryQuestion.HorizonMax;

    /// <summary>A shortage has no target but the frameworks that need resources.</summary>
    private bool IsIdleShortage => Shortage is not null && AwaitsDemand;

    /// <summary>Whether a pass has to wait for <see cref="FindRest"/>.</summary>
    public bool IsRestAwaited() => Rules.Any(rule => rule.GoesOn)
        || FindPlannedStep()?.FindDelay(cluster) <= RecoveryQuestion.HorizonMax;

    /// <summary>Whether the frameworks must still be compared with their work from before the
    /// failure. A failure without an end needs that only while a pass is possible.</summary>
    /// <param name="soFar">The verdict on the steady frameworks.</param>
    public bool GoesOn(Verdict soFar) =>
        HasNextStep || (soFar == Verdict.Pass && !HasHitNothing && FindLasting() is not null);

    /// <summary>Whether a ratio still has the value that the action gave it.</summary>
    public bool IsInEffect(SettingValue ratio) =>
        ratio.Key.Read(cluster.SettingOverrides.Active) == ratio.Value;

    public bool HasActiveRatio(Func<EmulationSetting, bool> isMeant) =>
        Ratios.Any(ratio => isMeant(ratio.Key) && IsInEffect(ratio));

    /// <summary>Whether an earlier action has set ratios, and this one sets all of them again.
    /// </summary>
    public bool OverwritesRatiosOf(StoryCause earlier)
    {
        var keys = Ratios.Select(ratio => ratio.Key).ToList();
        return earlier.Ratios.Count > 0 && earlier.Ratios.All(ratio => keys.Contains(ratio.Key));
    }

    /// <summary>Whether the action ends a task that has just been launched. The journal gives the
    /// launch as the cause of that end.</summary>
    public bool WillFail(ClusterTask task) =>
        Rules.Any(rule => rule.Fault is AgentBlackHole hole && hole.FailsLaunchesAt(task.Agent));

    /// <summary>The action's fault or ratio that will cause further failures; null for
    /// none.</summary>
    public Doubt? FindLasting()
    {
        if (Rules.FirstOrDefault(rule => rule.GoesOn) is { } lasting)
        {
            return Doubt.Of(lasting);
        }

        var name = Ratios.Where(IsInEffect).Select(ratio => ratio.Key.Name).FirstOrDefault();
        if (name is not null)
        {
            return Doubt.OfRatio(name);
        }

        var hasRules = HasTaskRules
            && ConfiguredFailures.DescribeRules(LiveOptions.Of(cluster.Options)).Count > 0;
        return hasRules ? new(DoubtKind.FaultActive, "a rule of the configuration") : null;
    }

    /// <summary>What has yet to happen before the action affects a target; null if nothing has
    /// to.</summary>
    public string? FindDelay()
    {
        if (Rules.FirstOrDefault(rule => rule is { IsOver: false, Fired: 0 }) is { } waiting)
        {
            return "the fault has not fired yet";
        }

        if (IsWindowAhead)
        {
            return DescribeWindow();
        }

        if (FindLasting() is null)
        {
            return null;
        }

        // The story may list agents that were hit, but had no task.
        var unhit = NeedsTask ? "no task was hit yet" : "nothing was hit yet";
        if (!DoAllTasksHaveOwnEnds())
        {
            return unhit;
        }

        const string Why = "a task rule or a label says how the tasks end";
        var mayHit = Ratios.Any(ratio => !ratio.Key.EndsTasks);
        return mayHit ? $"{unhit}; {Why}" : $"nothing can be hit: {Why}";
    }

    /// <summary>When one of the action's ratios draws next; null if none draws at an interval.
    /// </summary>
    public Instant? FindNextDraw() => Ratios.Where(IsInEffect)
        .Select(ratio => cluster.SettingOverrides.FindDraws(ratio.Key))
        .Min(timer => timer is { IsWaiting: true } ? timer.Due : (Instant?)null);

    /// <summary>The next scheduled stage of the injected failure; null if the failure is over or
    /// has no end.</summary>
    public PlannedStep? FindPlannedStep()
    {
        var ofRules =
            from rule in Rules
            let at = rule.IsOver ? null : rule.FindLastStep()
            where at is not null
            select PlanEndOf(rule, at);
        var outages = FindOutages();
        return PlannedStep.Earliest(
            [FindReturn(outages), FindDetection(outages), FindCheck(), FindEnd(), .. ofRules]);
    }

    /// <summary>The next scheduled stage, or else the end of a fault that only the user can end;
    /// null if the failure is over.</summary>
    public PlannedStep? FindRest()
    {
        var ofRules =
            from rule in Rules
            where rule.GoesOn
            select new PlannedStep(Doubt.Of(rule).Text, At: null) { Name = NameEndOf(rule) };
        return FindPlannedStep() ?? ofRules.FirstOrDefault();
    }

    /// <summary>When the action's agents return, or its maintenance window ends; null for never.
    /// </summary>
    public Instant? FindEndOfOutage() =>
        FindReturn(FindOutages())?.At ?? (Scheduled is [] ? null : FindEnd()?.At);

    /// <summary>What the user can end while the action goes on, or has yet to hit.</summary>
    /// <returns>Null if it is over, or only a planned step is left.</returns>
    public StoryWait? FindOpenEnd()
    {
        if (Rules.Any(rule => rule.GoesOn || rule is { IsOver: false, Fired: 0 }))
        {
            return new(ActiveChangeKind.Fault);
        }

        if (Ratios.Any(IsInEffect))
        {
            return new(ActiveChangeKind.Ratio);
        }

        return IsWindowAhead ? new(Change: null) : null;
    }

    /// <summary>A window that an operator has posted only announces the maintenance. The machine
    /// goes down with a further call.</summary>
    private string DescribeWindow()
    {
        var start = Scheduled.Min(agent => agent.Unavailability?.Start.ToInstant());
        return start - cluster.Now is { Ticks: > 0 } delay
            ? $"the maintenance window begins in {SpanText.Countdown(delay)}"
            : "the machine is not down yet";
    }

    /// <summary>Whether the ratios of tasks miss, since a rule or a label comes before them.
    /// </summary>
    private bool DoAllTasksHaveOwnEnds()
    {
        if (HasReachedTask || HasTaskRules || !HasActiveRatio(key => key.EndsTasks))
        {
            return false;
        }

        var hitsServices = cluster.SettingOverrides.ServiceDraws.Any();
        var tasks = cluster.FrameworkTable.Known
            .Where(framework => !framework.IsPhantom)
            .SelectMany(framework => framework.Tasks)
            .Take(TasksExaminedMax)
            .ToList();
        return tasks is not [] && tasks.TrueForAll(
            task => task.Plan?.Ends is not null && !(hitsServices && task.KeepsRunning(cluster)));
    }

    private List<(Agent Agent, AgentOutage Outage)> FindOutages()
    {
        var ending = Rules.Where(rule => !rule.IsOver && rule.State != FaultState.Armed);
        var faults = ending.Select(rule => rule.Fault).OfType<AgentFault>();
        return [.. Outages, .. faults.SelectMany(fault => fault.Outages)];
    }

    private PlannedStep? FindReturn(List<(Agent Agent, AgentOutage Outage)> outages)
    {
        var away = outages.FindAll(pair => pair.Outage.ReturnsAt is not null
            || (pair.Agent.IsPartitioned && pair.Agent.Outage == pair.Outage));
        if (away is [])
        {
            return null;
        }

        var isOne = away.Count == 1;
        var subject = isOne ? SelectorMatcher.ShortIdOf(away[0].Agent) : $"{away.Count:N0} agents";
        var first = away.Min(pair => pair.Outage.ReturnsAt);
        return new($"{subject} {(isOne ? "has" : "have")} yet to return", first)
        {
            Coming = $"{subject} {(isOne ? "returns" : "return")}",
            Change = ActiveChangeKind.Agent,
            Name = $"the return of {subject}",
            ReturningAgents = away.Count,
            IsDefaultReturn = HasDefaultReturn,
        };
    }

    private static PlannedStep? FindDetection(List<(Agent Agent, AgentOutage Outage)> outages)
    {
        // A new master does not ping the agents that it awaits; it has a timeout of its own.
        var first = outages
            .Where(pair => pair.Agent is { Tasks.Count: > 0, Status: not AgentStatus.Awaited })
            .Select(pair => pair.Outage.Detection)
            .Min(timer => timer is { IsWaiting: true } ? timer.Due : (Instant?)null);
        if (first is null)
        {
            return null;
        }

        return new("the master has yet to miss an agent", first)
        {
            Coming = JudgementText.Detection(
                outages is [var only] ? SelectorMatcher.ShortIdOf(only.Agent) : "the agents"),
            IsDetection = true,
            Change = ActiveChangeKind.Agent,
        };
    }

    /// <summary>Nobody knows that a task is unhealthy until its next health check.</summary>
    private PlannedStep? FindCheck()
    {
        var first = Rules.SelectMany(rule => rule.Held)
            .Take(TasksExaminedMax)
            .Where(task => task.FailsHealthChecks)
            .Concat(MadeUnhealthy.Where(cluster.IsMadeUnhealthy))
            .Where(task => task.Healthy is not false)
            .SelectMany(task => task.CheckTimers.OfType<HealthChecker>())
            .Min(check => check.IsWaiting ? check.Due : (Instant?)null);
        return first is null
            ? null
            : new("a health check has yet to fail", first) { Coming = "a health check runs" };
    }

    private PlannedStep? FindEnd()
    {
        if (Shortage is not null && ReferenceEquals(Shortage, cluster.Shortage))
        {
            return new("the shortage has yet to end", Shortage.Until)
            {
                Coming = "the shortage ends",
                Change = ActiveChangeKind.Ratio,
            };
        }

        if (Scheduled is not [])
        {
            var hasWindow = Scheduled.Any(agent => MaintenanceAction.HasWindow(agent, cluster));
            var isOwn = hasWindow && EndsAt >= cluster.Now;
            var end = new PlannedStep("the maintenance window has yet to end", EndsAt);
            return isOwn ? end with { Coming = "the maintenance window ends" } : null;
        }

        return EndsAt > cluster.Now
            ? new("its time is not over yet", EndsAt) { Coming = "the failure ends" }
            : null;
    }

    private PlannedStep PlanEndOf(FaultRule rule, Instant? at)
    {
        var name = FaultNames.Of(rule.Definition.Id);
        var end = new PlannedStep($"{name} has yet to end", at)
        {
            Coming = $"{name} ends",
            Name = NameEndOf(rule),
            Change = ActiveChangeKind.Fault,
        };

        // The action's answer and the top line count to the next leader, too.
        return rule.Fault is MasterFailover { LeadsAt: var leadsAt } && leadsAt > cluster.Now
            ? end with { Coming = "a master leads", ComesAt = leadsAt }
            : end;
    }

    private static string NameEndOf(FaultRule rule) =>
        $"the end of {FaultNames.Of(rule.Definition.Id)}";

    private static bool MayHitAgain(FaultRule rule)
    {
        var waitsForOpportunities = rule.Fault is not IActiveFault;
        var isPeriodic = rule.Options.Every is not null;
        return waitsForOpportunities || isPeriodic || rule.Fault is AgentBlackHole;
    }
}
