using System.Globalization;

namespace MesosMock.Simulation.Views;

/// <summary>A failure or a setting that lasts until it is ended.</summary>
/// <param name="Kind">The kind of change.</param>
/// <param name="Text">A short label, such as <c>S2 cut off</c>.</param>
/// <param name="EndLine">The action that ends the change.</param>
internal sealed record ActiveChange(ActiveChangeKind Kind, string Text, string EndLine)
{
    private const int NamesMax = 3;

    /// <summary>When the active failure or setting ends by itself; null for never.</summary>
    public Instant? Until { get; init; }

    /// <summary>Details of the active failure or setting; may be empty.</summary>
    public string Note { get; init; } = "";

    /// <summary>The condition of the affected agents, if the change is about agents.</summary>
    public AgentCondition Condition { get; init; }

    public bool IsPause { get; init; }

    /// <summary>The number of the change's fault rule; 0 for none.</summary>
    public int Rule { get; init; }

    /// <summary>Lists all active failures and changed settings. Agents in the same condition share
    /// an entry.</summary>
    public static IReadOnlyList<ActiveChange> FindAll(ClusterView view) =>
    [
        .. FindAgents(view),
        .. FindPausedTasks(view),
        .. DescribeTasks([.. view.MadeUnhealthy], "unhealthy", HealthActions.Healthy),
        .. FindStoppedScheduler(view.Scheduler?.State),
        .. view.Frameworks.Where(framework => framework.IsStarved).Select(DescribeStarved),
        .. view.Faults.Where(IsActive).Select(DescribeFault),
        .. FindHeldMessages(view),
        .. view.Breaks?.Breakpoints.Select(breakpoint => breakpoint.ToActiveChange()) ?? [],
        .. FindShortage(view.Shortage),
        .. FindRatios(view),
        .. FindClockChanges(view.Clock),
    ];

    private static IEnumerable<ActiveChange> FindAgents(ClusterView view) => view.AllAgents
        .Where(agent => EndingActionOf(agent.Condition) is not null)
        .GroupBy(agent => (agent.Condition, IsPermanent: agent.ReturnsAt is null))
        .OrderByDescending(agents => agents.Key.Condition)
        .Select(agents => DescribeAgents([.. agents], agents.Key.Condition));

    private static ActiveChange DescribeAgents(AgentView[] agents, AgentCondition condition)
    {
        string[] ids = [.. agents.Select(agent => $"{ShortId.Of(agent.Id.Value)}")];
        var subject = ids.Length <= NamesMax ? string.Join(", ", ids) : $"{ids.Length:N0} agents";
        return new ActiveChange(
            ActiveChangeKind.Agent,
            $"{subject} {AgentConditions.WordOf(condition)}",
            $"{EndingActionOf(condition)} {SelectorWriter.Write(TargetKind.Agent, ids)}")
        {
            Condition = condition,
            Until = agents.Max(agent => agent.ReturnsAt),
        };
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
        return DescribeTasks(ids, "paused", "tasks resume");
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
        SchedulerState.Paused =>
            [new(ActiveChangeKind.Scheduler, "scheduler paused", SchedulerActions.Resume)],
        SchedulerState.Killed =>
            [new(ActiveChangeKind.Scheduler, "scheduler killed", SchedulerActions.Restart)],
        _ => [],
    };

    private static string? EndingActionOf(AgentCondition condition) => condition switch
    {
        AgentCondition.Withheld => "offers release",
        AgentCondition.Deactivated or AgentCondition.Drained or AgentCondition.Draining =>
            "agents reactivate",
        AgentCondition.Restarting or AgentCondition.Disconnected or AgentCondition.CutOff
            or AgentCondition.Dead => "agents heal",
        _ => null,
    };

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
        FaultState.Disarmed => fault.Fired > 0,
        _ => false,
    };

    private static ActiveChange DescribeFault(FaultView fault)
    {
        var text = $"fault {fault.Number} {fault.FaultId}";
        var target = fault.Target is null ? "" : $"on {ShortNames.Of(fault.Target)}, ";
        return new ActiveChange(ActiveChangeKind.Fault, text, $"fault heal {fault.Number}")
        {
            Rule = fault.Number,
            Until = fault.HealsAt,
            Note = $"{target}fired {fault.Fired:N0}",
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
            var text = $"shortage {shortage.Percent}";
            yield return new(ActiveChangeKind.Ratio, text, ShortageAction.EndLine)
            {
                Until = shortage.Until,
            };
        }
    }

    /// <summary>Ratios above 0, and all other settings that differ from the configuration.
    /// </summary>
    private static IEnumerable<ActiveChange> FindRatios(ClusterView view)
    {
        var configured = EmulationValues.Of(view.Options);
        foreach (var (name, value) in view.RatioValues.Concat(view.Amounts))
        {
            var usual = FindUsualValue(name, value, configured);
            if (value.ToString() == usual.ToString())
            {
                continue;
            }

            var text = value is RatioValue.Share { Value: var share }
                ? RatioCauses.Describe(name, share, view)
                : $"{name} {value}";
            var reset = KeyValuePair.Create(name, $"{usual}");
            var line = ActionRequest.ToLine("ratio set", targets: null, [reset]);
            var temporaries = view.TemporaryRatios.Concat(view.TemporaryAmounts)
                .Where(ratio => ratio.Name == name);
            yield return new(ActiveChangeKind.Ratio, text, line)
            {
                Until = temporaries.Max(ratio => (Instant?)ratio.Until),
            };
        }
    }

    private static RatioValue FindUsualValue(
        string name, RatioValue current, EmulationValues configured)
    {
        if (current is RatioValue.Share)
        {
            return new RatioValue.Share(0);
        }

        var setting = EmulationSettings.Find(name);
        return setting?.Read(configured) ?? current;
    }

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
}
