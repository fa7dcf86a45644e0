using System.Globalization;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Views;

/// <summary>A failure or a setting that lasts until it is ended.</summary>
/// <param name="Kind">The kind of change.</param>
/// <param name="Text">A short label, such as <c>S2 partitioned</c>.</param>
/// <param name="EndLine">The action that ends the change.</param>
internal sealed record ActiveChange(ActiveChangeKind Kind, string Text, string EndLine)
{
    private const int NamesMax = 3;

    /// <summary>When the active failure or setting ends by itself, or has its next stage;
    /// null for never.</summary>
    public Instant? Until { get; init; }

    /// <summary>Details of the active failure or setting; may be empty.</summary>
    public string Note { get; init; } = "";

    /// <summary>The condition of the affected agents, if the change is about agents.</summary>
    public AgentCondition Condition { get; init; }

    public bool IsPause { get; init; }

    /// <summary>The number of the change's fault rule; 0 for none.</summary>
    public int Rule { get; init; }

    /// <summary>The parts of the text, if the change is a ratio.</summary>
    public RatioCause? Ratio { get; init; }

    /// <summary>The action that ends what <c>heal</c> would leave of a change that somebody has
    /// made at runtime; null if it would leave nothing.</summary>
    public string? LineBesideHeal { get; init; }

    /// <summary>The text of the configuration's ratio, which is left after those actions; null if
    /// nothing is.</summary>
    public string? ConfiguredText { get; init; }

    /// <summary>Lists all active failures and changed settings. Agents in the same condition share
    /// an entry.</summary>
    public static IReadOnlyList<ActiveChange> FindAll(ClusterView view) =>
    [
        .. FindAgents(view),
        .. FindMaintenance(view),
        .. FindPausedTasks(view),
        .. DescribeTasks([.. view.MadeUnready], "unready", ReadinessActions.Ready),
        .. DescribeTasks([.. view.MadeUnhealthy], "unhealthy", HealthActions.Healthy),
        .. FindStoppedScheduler(view.Scheduler?.State),
        .. view.Frameworks.Concat(view.UnrecoveredFrameworks)
            .Where(framework => framework.IsStarved)
            .Select(DescribeStarved),
        .. view.Faults.Where(IsActive).Select(fault => DescribeFault(fault, view.Now)),
        .. FindHeldMessages(view),
        .. view.Breaks.Breakpoints.Select(breakpoint => breakpoint.ToActiveChange()),
        .. FindShortage(view.Shortage),
        .. FindRatios(view),
        .. FindClockChanges(view.Clock),
    ];

    private static IEnumerable<ActiveChange> FindAgents(ClusterView view) =>
        from agent in view.AllAgents
        where EndingActionOf(agent.Condition) is not null
            || agent.Condition == AgentCondition.Awaited
            || agent.ComingCondition is not null
        from one in ConditionsOf(agent, view.Now)
        group (agent.Id, one.Until) by (one.Condition, IsPermanent: one.Until is null)
        into agents
        orderby agents.Key.Condition descending
        select DescribeAgents(
            agents.Select(agent => agent.Id),
            agents.Key.Condition,
            agents.Max(agent => agent.Until));

    /// <summary>An agent shows only its worst condition, but each needs its own action to end.
    /// </summary>
    private static IEnumerable<(AgentCondition Condition, Instant? Until)> ConditionsOf(
        AgentView agent, Instant now)
    {
        if (AgentConditions.IsOutage(agent.Condition) && !agent.AwaitsMachine)
        {
            yield return (agent.Condition, agent.ReturnsAt);
        }

        var hasEarlierEnded = agent.EarlierOutageEndsAt <= now;
        if (agent.EarlierOutage is { } earlier && !hasEarlierEnded)
        {
            yield return (AgentConditions.Of(earlier), agent.EarlierOutageEndsAt);
        }

        if ((AgentConditions.FindDeactivation(agent) ?? agent.ComingCondition) is { } deactivation)
        {
            yield return (deactivation, null);
        }

        if (agent.IsWithheld)
        {
            yield return (AgentCondition.Withheld, null);
        }
    }

    private static ActiveChange DescribeAgents(
        IEnumerable<AgentId> agents, AgentCondition condition, Instant? until)
    {
        var (subject, selector) = NamesOf(agents);
        var text = condition == AgentCondition.Withheld
            ? $"no offers from {subject}"
            : $"{subject} {AgentConditions.WordOf(condition)}";
        var line = $"{EndingActionOf(condition)} {selector}";
        return new(ActiveChangeKind.Agent, text, line)
        {
            Condition = condition,
            Until = until,
            LineBesideHeal = IsDeactivation(condition) ? line : null,
        };
    }

    private static IEnumerable<ActiveChange> FindMaintenance(ClusterView view)
    {
        foreach (var windows in view.Maintenance.GroupBy(window => window.IsDown))
        {
            var (subject, selector) = NamesOf(windows.Select(window => window.Agent));
            var text = windows.Key ? $"{subject} in maintenance" : $"maintenance for {subject}";
            yield return new(ActiveChangeKind.Maintenance, text, $"agents heal {selector}")
            {
                Until = windows.Min(window => window.Until),
            };
        }
    }

    private static (string Subject, string Selector) NamesOf(IEnumerable<AgentId> agents)
    {
        string[] ids = [.. agents.Select(id => $"{ShortId.Of(id.Value)}")];
        var subject = ids.Length <= NamesMax ? string.Join(", ", ids) : $"{ids.Length:N0} agents";
        return (subject, SelectorWriter.Write(TargetKind.Agent, ids));
    }

    private static ActiveChange[] FindPausedTasks(ClusterView view)
    {
        // Looks at single tasks only if real tasks are on: a simulated cluster may have too many.
        if (!view.Options.RunsTasks)
        {
            return [];
        }

        var ids = view.Frameworks
            .SelectMany(framework => framework.Tasks.Concat(framework.UnreachableTasks))
            .Where(task => task.Process is { IsPaused: true })
            .Select(task => task.Id.Value)
            .ToArray();
        return DescribeTasks(ids, "paused", ProcessActions.Resume);
    }

    private static ActiveChange[] DescribeTasks(string[] ids, string condition, string endingAction)
    {
        if (ids.Length == 0)
        {
            return [];
        }

        var which = ids.Length == 1 ? $": {ShortNames.Of(ids[0])}" : "";
        var text = $"{Counts.Of(ids.Length, "task")} {condition}{which}";
        var line = $"{endingAction} {SelectorWriter.Write(TargetKind.Task, ids)}";
        return [new ActiveChange(ActiveChangeKind.Task, text, line)];
    }

    private static ActiveChange[] FindStoppedScheduler(SchedulerState? state) => state switch
    {
        SchedulerState.Paused => [DescribeStop("framework paused", SchedulerActions.Resume)],
        SchedulerState.Killed => [DescribeStop("framework killed", SchedulerActions.Restart)],
        _ => [],
    };

    private static ActiveChange DescribeStop(string text, string endLine) =>
        new(ActiveChangeKind.Scheduler, text, endLine) { LineBesideHeal = endLine };

    private static string? EndingActionOf(AgentCondition condition) => condition switch
    {
        AgentCondition.Withheld => "offers release",
        _ when IsDeactivation(condition) => "agents reactivate",
        _ when AgentConditions.IsOutage(condition) => "agents heal",
        _ => null,
    };

    private static bool IsDeactivation(AgentCondition condition) => condition
        is AgentCondition.Deactivated or AgentCondition.Drained or AgentCondition.Draining;

    private static ActiveChange DescribeStarved(FrameworkView framework)
    {
        var text = $"no offers to {framework.Info.Name}";
        var selector = SelectorWriter.Write(TargetKind.Framework, [framework.Id.Value]);
        return new ActiveChange(ActiveChangeKind.Framework, text, $"frameworks heal {selector}")
        {
            Until = framework.OfferedAgainAt,
        };
    }

    private static bool IsActive(FaultView fault) => fault.State switch
    {
        FaultState.Armed or FaultState.Spent => !fault.HasRunOut,
        FaultState.Disarmed => fault.Fired > 0 && !fault.HasRunOut,
        _ => false,
    };

    private static ActiveChange DescribeFault(FaultView fault, Instant now)
    {
        // The rule of a failover outlasts the time without a leader, which the user has asked for.
        var untilLeader = fault.LeadsAt > now ? fault.LeadsAt : null;
        var times = fault.Fired == 1 ? "once" : $"{fault.Fired:N0} times";
        return new ActiveChange(ActiveChangeKind.Fault, fault.Name, $"fault heal {fault.Number}")
        {
            Rule = fault.Number,
            Until = fault.LeadsAt is null ? fault.HealsAt : untilLeader,
            Note = $"fired {times}",
        };
    }

    private static IEnumerable<ActiveChange> FindHeldMessages(ClusterView view) => view.HeldMessages
        .Where(message => !message.IsAtBreakpoint)
        .CountBy(message => message.Rule)
        .Select(held => DescribeHeld(rule: held.Key, count: held.Value));

    private static ActiveChange DescribeHeld(int rule, int count) =>
        new(ActiveChangeKind.Held, $"{Counts.Of(count, "message")} held", $"fault heal {rule}");

    private static IEnumerable<ActiveChange> FindShortage(Shortage? shortage)
    {
        if (shortage is not null)
        {
            var text = $"resource shortage {shortage.Percent}";
            yield return new(ActiveChangeKind.Ratio, text, ShortageAction.EndLine)
            {
                Until = shortage.Until,
            };
        }
    }

    /// <summary>Ratios above 0, and all other settings that differ from the configuration.
    /// </summary>
    private static IEnumerable<ActiveChange> FindRatios(ClusterView view) =>
        from pair in view.RatioValues
        let setting = EmulationSettings.Find(pair.Key)
        where setting is not null && !setting.IsUsual(pair.Value, view.Options)
        select DescribeSetting(setting, pair.Value, view);

    private static ActiveChange DescribeSetting(
        EmulationSetting setting, RatioValue value, ClusterView view)
    {
        var name = setting.Name;
        var temporary = view.TemporaryRatios
            .Where(ratio => ratio.Name == name)
            .Cast<TemporaryRatio?>()
            .FirstOrDefault();
        var ofServices = view.ServiceRatios.FirstOrDefault(ratio => ratio.Name == name);
        var every = ofServices?.Every;
        var agentInterval = view.AgentRatios.Interval;
        var cause = value is RatioValue.Share { Value: var share }
            ? SettingText.CauseOf(setting, share, every, agentInterval)
            : null;

        // A ratio below that of the configuration is not raised again.
        var lasting = temporary?.Lasting ?? value;
        var configured = setting.Read(EmulationValues.Of(view.Options));
        var isLowered = (lasting, configured) is (RatioValue.Share low, RatioValue.Share high)
            && low.Value < high.Value;
        var kept = isLowered ? lasting : configured;
        var isEndedByHeal = $"{lasting}" == $"{kept}" || (temporary is null && every is not null);
        var text = cause?.Text ?? SettingText.Describe(setting, value);
        return new(ActiveChangeKind.Ratio, text, LineOf(setting, setting.UsualIn(view.Options)))
        {
            Until = temporary?.Until,
            Ratio = cause,
            LineBesideHeal = isEndedByHeal ? null : LineOf(setting, kept),
            ConfiguredText = kept is RatioValue.Share { Value: > 0 and var left }
                ? SettingText.CauseOf(setting, left, ofServices?.Configured, agentInterval).Text
                : null,
        };
    }

    private static string LineOf(EmulationSetting setting, RatioValue value) =>
        ActionRequest.ToLine("ratio set", targets: null, [new(setting.Name, $"{value}")]);

    private static IEnumerable<ActiveChange> FindClockChanges(ClockState clock)
    {
        if (clock.IsPaused)
        {
            yield return new(ActiveChangeKind.Clock, "paused", "time resume") { IsPause = true };
        }

        if (clock.Speed is not 1)
        {
            var speed = string.Create(CultureInfo.InvariantCulture, $"{clock.Speed:0.###}x");
            yield return new(ActiveChangeKind.Clock, speed, "time speed 1");
        }
    }
}

/// <summary>An agent for which an action has scheduled maintenance.</summary>
/// <param name="Agent">The agent.</param>
/// <param name="IsDown">Whether the window has begun.</param>
/// <param name="Until">When it begins, or else ends.</param>
internal sealed record PlannedMaintenance(AgentId Agent, bool IsDown, Instant? Until);

internal enum ActiveChangeKind
{
    Agent,
    Task,
    Framework,
    Fault,
    Held,
    Ratio,
    Clock,
    Scheduler,
    Breakpoint,
    Maintenance,
}
