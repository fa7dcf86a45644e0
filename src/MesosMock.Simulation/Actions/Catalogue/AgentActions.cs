using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Actions;

internal sealed class AgentAction(ActionInfo info)
    : TargetedAction<Agent>(
        info with { Targets = TargetKind.Agent }, agent => agent.Id.Value, NameOf)
{
    private const string ReturnAfter = "return-after";
    private const string Grace = "grace";
    private const string MarkGone = "mark-gone";
    private const string Revocable = "revocable";
    private const string None = "none";

    /// <summary>Failures of agents, and what operators do to them.</summary>
    public static readonly AgentAction[] All =
    [
        new(new(
            "agents kill",
            "kill for good",
            "Kills the agent's process. Its socket breaks at once, the master marks it unreachable "
            + "after the detection time, and it never returns by itself.")
        {
            Parameters = [AgentParameters.Detect],
            Danger = Danger.Final,
            Undo = UndoKind.Healing,
            Key = 'k',
        })
        {
            Refuse = (agent, _) => agent.Trouble?.Kind == AgentOutageKind.Killed
                ? $"agent {NameOf(agent)} is dead already"
                : RefuseAbsent(agent),
            Forecast = (agents, context) => agents.All(agent => agent.IsRegistered)
                ? $"kills {Names(agents)} for good: " + AgentForecast.OfBreak(
                    agents, AgentForecast.UnreachableState, AgentForecast.WhenUnreachable(context))
                : null,
            Describe = (agents, _) => $"killed; {Affected(agents)}",
            Act = (agent, context) =>
                context.Simulator.AgentOutages.Kill(agent, AgentParameters.DetectionOf(context)),
            UndoneBy = _ => "agents heal",
        },
        new(new(
            "agents partition",
            "partition, return after…",
            "Drops the agent's packets. The master marks it unreachable when it misses its pings. "
            + "Later the agent returns with its tasks.")
        {
            Parameters =
            [
                AgentParameters.Detect,
                new(ReturnAfter, ParameterType.DurationOrNever, "time until the partition ends")
                {
                    Default = "60s",
                },
            ],
            Undo = UndoKind.Healing,
            Key = 'p',
        })
        {
            Refuse = (agent, _) => agent.IsReachable ? null : $"{DescribeState(agent)} already",
            Forecast = ForecastPartition,
            Describe = (agents, context) =>
            {
                var end = context.Arguments.OptionalDistribution(ReturnAfter) is { } time
                    ? $"back in {time}"
                    : "for good";
                return $"partitioned, {end}; {Affected(agents)}";
            },
            Act = (agent, context) => context.Simulator.AgentOutages.Partition(
                agent,
                AgentParameters.DetectionOf(context),
                context.Arguments.OptionalDistribution(ReturnAfter)?.Sample(
                    context.Simulator.Random.Uniform(
                        "agent_returns", (ulong)agent.Index, context.Occurrence))),
            UndoneBy = _ => "agents heal",
        },
        new(new(
            "agents restart",
            "restart (tasks live)",
            "Restarts the agent's process. Frameworks without checkpointing lose their tasks at "
            + "once.")
        {
            Parameters = [AgentParameters.Down],
            Undo = UndoKind.Healing,
            Key = 'r',
        })
        {
            Refuse = (agent, _) => agent.IsReachable ? null : DescribeState(agent),
            Forecast = (agents, context) =>
                AgentParameters.DownOf(context) < context.Simulator.Options.AgentReregisterTimeout
                    ? $"restarts {Names(agents)}: {AgentForecast.OfRestart(agents)}"
                    : null,
            Describe = (agents, context) => "restarting, back in "
                + $"{context.Arguments.Words(AgentParameters.Down.Name)}; {Affected(agents)}",
            Act = (agent, context) =>
                context.Simulator.AgentOutages.Restart(agent, AgentParameters.DownOf(context)),
            UndoneBy = _ => "agents heal",
        },
        new(new(
            "agents new-id",
            "return with a new id",
            "Restarts the agent with a new id, but the same host, reservations and volumes. The "
            + "old agent is removed, and its tasks are lost.")
        {
            Parameters = [AgentParameters.Down],
            Danger = Danger.Final,
            Key = 'n',
            WhyNoUndo = "its old id never returns",
        })
        {
            Refuse = (agent, _) => RefuseAbsent(agent),
            Forecast = (agents, context) => AgentParameters.DownOf(context) is var down
                && down < context.Simulator.Options.AgentReregisterTimeout
                && agents.All(agent => agent.IsRegistered)
                    ? $"brings {Names(agents)} back under a new id: " + AgentForecast.OfBreak(
                        agents, static _ => TaskState.Lost, TaskForecast.After(down))
                    : null,
            Describe = (agents, context) => "gone, back under a new id in "
                + $"{context.Arguments.Words(AgentParameters.Down.Name)}; {Affected(agents)}",
            Act = (agent, context) =>
                context.Simulator.AgentOutages.LoseId(agent, AgentParameters.DownOf(context)),
        },
        new(new(
            "agents gone",
            "gone by operator",
            "Acts like MARK_AGENT_GONE: the agent's tasks are gone, and its id never returns.")
        {
            Danger = Danger.Final,
            Key = 'g',
            WhyNoUndo = "its id never returns",
        })
        {
            Refuse = (agent, _) => agent.IsPresent ? null : $"{DescribeState(agent)} already",
            Forecast = (agents, _) => agents.All(agent => agent.IsRegistered)
                ? $"marks {Names(agents)} gone: " + AgentForecast.OfLoss(
                    agents, task => task.Framework.StateFor(TaskState.GoneByOperator), "at once")
                : null,
            Describe = (agents, _) => $"marked gone; {Affected(agents)}",
            Act = (agent, context) => context.Simulator.Agents.Losses.MarkGone(agent),
        },
        new(new(
            "agents drain",
            "drain…",
            "Acts like DRAIN_AGENT: rescinds the agent's offers and kills its tasks.")
        {
            Parameters =
            [
                new(
                    Grace,
                    ParameterType.Duration,
                    "upper limit of the grace period; as in Mesos, command tasks ignore it"),
                new(MarkGone, ParameterType.Flag, "mark the agent gone once it is drained"),
            ],
            Undo = UndoKind.Healing,
            Key = 'd',
        })
        {
            Refuse = (agent, context) => RefuseAbsent(agent)
                ?? (context.Simulator.Agents.MayDrain(agent)
                    ? null
                    : $"agent {NameOf(agent)} is part of a maintenance schedule"),
            Forecast = (agents, _) => agents.All(agent => agent.IsReachable)
                ? $"drains {Names(agents)}: {Offers(agents)} taken back, "
                    + $"{Counts.Of(TaskForecast.Living(agents).Count(), "task")} killed"
                : null,
            Describe = (agents, _) => $"draining; {Affected(agents)}",
            Act = (agent, context) => context.Simulator.Agents.BeginDrain(
                agent,
                context.Arguments.OptionalDuration(Grace),
                context.Arguments.Flag(MarkGone)),
            UndoneBy = context => context.Arguments.Flag(MarkGone) ? null : "agents reactivate",
        },
        new(new(
            "agents deactivate",
            "deactivate",
            "Acts like DEACTIVATE_AGENT: the agent is no longer offered, but its tasks keep "
            + "running.")
        {
            Undo = UndoKind.Healing,
            Key = 'i',
        })
        {
            Refuse = (agent, _) => agent.IsDeactivated
                ? $"agent {NameOf(agent)} is deactivated already"
                : RefuseAbsent(agent),
            Forecast = (agents, _) => agents.All(agent => agent.IsRegistered)
                ? $"offers {Names(agents)} to nobody: {Offers(agents)} taken back, tasks run on"
                : null,
            Describe = (agents, _) => $"deactivated; {Affected(agents)}",
            Act = (agent, context) => context.Simulator.Agents.SetActive(agent, false),
            UndoneBy = _ => "agents reactivate",
        },
        new(new(
            "agents reactivate",
            "reactivate",
            "Acts like REACTIVATE_AGENT: a deactivated or drained agent is offered again.")
        {
            Danger = Danger.None,
            Undo = UndoKind.Healing,
            Key = 'a',
        })
        {
            // Unlike the operator's call it also ends a running drain: that is how one is undone.
            Refuse = (agent, _) =>
                agent.IsDeactivated ? null : $"agent {NameOf(agent)} is active already",
            Forecast = (agents, _) => agents.All(agent => agent.IsRegistered)
                ? $"offers {Names(agents)} again"
                : null,
            Describe = (_, _) => "reactivated",
            Act = (agent, context) => context.Simulator.Agents.SetActive(agent, true),
            UndoneBy = _ => "agents deactivate",
        },
        new(new(
            "agents remove",
            "remove",
            "Shuts the agent down, and it unregisters. Its tasks are TASK_LOST, even with "
            + "PARTITION_AWARE.")
        {
            Danger = Danger.Final,
            Key = 'x',
            WhyNoUndo = "its id never returns",
        })
        {
            Refuse = (agent, _) => agent.IsReachable ? null : DescribeState(agent),
            Forecast = (agents, _) => $"removes {Names(agents)}: "
                + AgentForecast.OfLoss(agents, static _ => TaskState.Lost, "at once"),
            Describe = (agents, _) => $"removed; {Affected(agents)}",
            Act = (agent, context) => context.Simulator.Agents.Unregister(agent),
        },
    ];

    /// <summary>Stands in for an agent's resource estimator and QoS controller.</summary>
    public static readonly AgentAction Oversubscribe = new(new(
        "agents oversubscribe",
        "revocable resources…",
        "Sets the agent's revocable resources. Offers with revocable resources are rescinded. "
        + "Tasks that no longer fit are preempted, the newest first.")
    {
        Parameters =
        [
            ClusterAction.Required(
                Revocable, ParameterType.Text, $"such as cpus:2;mem:1024, or {None}") with
            {
                Meaning = TextTypes.Text(
                    $"{ResourceText.Allowed}, or {None}",
                    text => text == None || ResourceText.TryParse(text, out _, out var error)
                        ? null
                        : error),
            },
        ],
        Key = 'o',
        WhyNoUndo = "tasks that were preempted do not come back",
    })
    {
        Refuse = (agent, _) => agent.IsReachable ? null : DescribeState(agent),
        Forecast = (agents, context) =>
        {
            var resources = ResourceSetText.Parse(RevocableOf(context)).Resources.ToRevocable();
            var tasks = agents.Sum(
                agent => Oversubscription.FindSurplus(agent, resources).Sum(Enumerable.Count));
            return $"gives {Names(agents)} other revocable resources: "
                + $"{Counts.Of(tasks, "task")} preempted";
        },
        Describe = (_, context) => $"revocable: {context.Arguments.Required(Revocable)}",
        Act = (agent, context) => context.Simulator.Oversubscription.Change(
            agent, ResourceSetText.Parse(RevocableOf(context)).Resources.ToRevocable()),
    };

    public static readonly AgentAction Heal = new(new(
        "agents heal",
        "heal",
        "Brings the agent back with its id and tasks, and heals the faults that affect no other "
        + "agent.")
    {
        Danger = Danger.None,
        Key = 'h',
    })
    {
        Refuse = (agent, context) => !agent.IsPresent ? $"{DescribeState(agent)} for good"
            : agent.IsReachable && !FaultsOf(context).Affects(FaultSubject.Of(agent))
                ? $"agent {NameOf(agent)} is well already"
            : null,
        ActOnAll = (agents, context) =>
        {
            var left = FaultsOf(context).Heal(agents.Select(FaultSubject.Of));
            foreach (var agent in agents.Where(agent => !agent.IsReachable))
            {
                context.Simulator.Agents.Return(agent);
            }

            return $"healed{left}";
        },
    };

    /// <summary>Actions on offers that concern their agents.</summary>
    public static readonly AgentAction[] OnOffers =
    [
        new(new(
            "offers withhold",
            "withhold agent",
            "Stops offering the agent; outstanding offers stay. An offer selects its agent.")
        {
            TargetsToo = TargetKind.Offer,
            Undo = UndoKind.Exact,
            Key = 'w',
        })
        {
            Refuse = (agent, _) => agent.IsWithheld
                ? $"agent {NameOf(agent)} is withheld already"
                : RefuseAbsent(agent),
            Forecast = (agents, _) =>
                $"offers {Names(agents)} to nobody from now on; outstanding offers stay",
            Describe = (_, _) => "withheld",
            Act = (agent, _) => agent.IsWithheld = true,
            UndoneBy = _ => "offers release",
        },
        new(new(
            "offers release",
            "release agent",
            "Offers a withheld agent again. An offer selects its agent.")
        {
            TargetsToo = TargetKind.Offer,
            Danger = Danger.None,
            Undo = UndoKind.Exact,
            Key = 'l',
        })
        {
            Refuse = (agent, _) =>
                agent.IsWithheld ? null : $"agent {NameOf(agent)} is not withheld",
            Forecast = (agents, _) => $"offers {Names(agents)} again",
            Describe = (_, _) => "released",
            Act = (agent, context) => Release(agent, context.Simulator),
            UndoneBy = _ => "offers withhold",
        },
    ];

    /// <summary>The agent is offered again from the next round on.</summary>
    public static void Release(Agent agent, Simulator simulator)
    {
        agent.IsWithheld = false;
        simulator.Allocator.Reconsider(agent);
    }

    protected override bool CanForecast(IReadOnlyList<Agent> targets) =>
        targets.Sum(agent => (long)agent.Tasks.Count) <= TaskForecast.TasksMax;

    private static string? ForecastPartition(IReadOnlyList<Agent> agents, ActionContext context)
    {
        var detection = AgentParameters.DetectionIfCertain(context);
        var time = context.Arguments.OptionalDistribution(ReturnAfter);
        var back = time?.Sample(0);
        if (time is not null && (detection is null || !time.IsConstant))
        {
            return null;
        }

        if (back < detection)
        {
            return $"cuts {Names(agents)} off for {SpanText.Exact(back.Value)}: no task is lost";
        }

        var losses = AgentForecast.OfLoss(
            agents, AgentForecast.UnreachableState, AgentForecast.WhenUnreachable(context));
        return $"cuts {Names(agents)} off: {losses}"
            + (back is { } span ? $"; back {TaskForecast.After(span)}" : "");
    }

    private static string RevocableOf(ActionContext context) =>
        context.Arguments.Required(Revocable) is var text && text == None ? "" : text;

    private static string NameOf(Agent agent) => SelectorMatcher.ShortIdOf(agent);

    public static string Names(IReadOnlyList<Agent> agents) =>
        Counts.Names(agents, NameOf, "agent");

    private static string? RefuseAbsent(Agent agent) =>
        agent.IsPresent ? null : DescribeState(agent);

    /// <summary>For example <c>agent S2 is unreachable</c>.</summary>
    public static string DescribeState(Agent agent) =>
        $"agent {NameOf(agent)} is {SelectorMatcher.StatesOf(agent).First()}";

    /// <summary>For example <c>2 offers</c>.</summary>
    private static string Offers(IEnumerable<Agent> agents) =>
        Counts.Of(agents.Sum(agent => agent.Offers.Count), "offer");

    /// <summary>Counts tasks and offers of the agents, before the action.</summary>
    public static string Affected(IReadOnlyList<Agent> agents) =>
        $"{Counts.Of(agents.Sum(agent => agent.Tasks.Count), "task")}, {Offers(agents)} affected";

    private static TargetFaults FaultsOf(ActionContext context) =>
        new(context.Simulator, FaultTargetKind.Agent);
}

/// <summary>Parameters that several actions on agents share.</summary>
internal static class AgentParameters
{
    /// <summary>Without it the configuration decides.</summary>
    public static ActionParameter Detect { get; } =
        new("detect", ParameterType.Duration, "time until the master marks it unreachable")
        {
            Range = "delay_agent_detected without it",
        };

    public static ActionParameter Down { get; } =
        new("down", ParameterType.Duration, "time until the agent is back") { Default = "5s" };

    public static TimeSpan DownOf(ActionContext context) => context.Arguments.Duration(Down.Name);

    public static TimeSpan DetectionOf(ActionContext context) =>
        context.Arguments.OptionalDuration(Detect.Name)
        ?? context.Simulator.AgentRatios.DelayAgentDetected.Sample(
            context.Simulator.Random.Uniform("agent_detected", 0, context.Occurrence));

    /// <summary>The detection time, or null if it is random.</summary>
    public static TimeSpan? DetectionIfCertain(ActionContext context) =>
        context.Arguments.OptionalDuration(Detect.Name)
        ?? (context.Simulator.AgentRatios.DelayAgentDetected is { IsConstant: true } always
            ? always.Sample(0)
            : null);
}

/// <summary>Describes what will happen to the tasks of failing agents.</summary>
internal static class AgentForecast
{
    private const string NoTasks = "no task runs there";

    /// <summary>
    /// Sockets break: frameworks without checkpoints lose their tasks at once, the others later,
    /// for example when the agent becomes unreachable.
    /// </summary>
    /// <param name="agents">The agents.</param>
    /// <param name="late">The state of a task after that time.</param>
    /// <param name="when">The time, in words.</param>
    public static string OfBreak(
        IReadOnlyList<Agent> agents, Func<ClusterTask, TaskState> late, string when)
    {
        var tasks = TaskForecast.Living(agents).ToLookup(LosesAtOnce);
        return Join(
            TaskForecast.Of(tasks[true], static _ => TaskState.Lost, "at once"),
            TaskForecast.Of(tasks[false], late, when));
    }

    /// <summary>Processes restart: tasks run on, except those without checkpoints.</summary>
    public static string OfRestart(IReadOnlyList<Agent> agents)
    {
        var tasks = TaskForecast.Living(agents).ToLookup(LosesAtOnce);
        var others = tasks[false].Count();
        return Join(
            TaskForecast.Of(tasks[true], static _ => TaskState.Lost, "at once"),
            others > 0 ? $"{Counts.Of(others, "task")} {(others == 1 ? "runs" : "run")} on" : null);
    }

    /// <summary>All tasks are lost at one time.</summary>
    public static string OfLoss(
        IReadOnlyList<Agent> agents, Func<ClusterTask, TaskState> fate, string when) =>
        Join(TaskForecast.Of(TaskForecast.Living(agents), fate, when));

    /// <summary>The state of a task when its agent becomes unreachable.</summary>
    public static TaskState UnreachableState(ClusterTask task) =>
        task.Framework.StateFor(TaskState.Unreachable);

    /// <summary>When the master marks an agent unreachable, if that is certain.</summary>
    public static string WhenUnreachable(ActionContext context) =>
        AgentParameters.DetectionIfCertain(context) is { } span
            ? TaskForecast.After(span)
            : "when the master gives it up";

    /// <summary>Whether its framework has no checkpoints, and the socket will break.</summary>
    public static bool LosesAtOnce(ClusterTask task) =>
        task.Agent.IsReachable && !task.Framework.Info.Checkpoint;

    private static string Join(params string?[] fates) =>
        string.Join("; ", fates.Where(fate => fate is not null)) is { Length: > 0 } text
            ? text
            : NoTasks;
}

internal sealed class AddAgents : ClusterAction
{
    private const string Number = "n";

    public override ActionInfo Info { get; } = new(
        "agents add",
        "add…",
        "Adds agents like those of the first group in the configuration.")
    {
        Parameters =
        [
            new(Number, ParameterType.Integer, "number of agents")
            {
                Default = "1",
                Range = "1..10000",
                IsPositional = true,
            },
        ],
        Danger = Danger.None,
        Undo = UndoKind.Healing,
        Key = '+',
    };

    public override string? WhyNot(ActionContext context) =>
        context.Simulator.AgentAddresses.RefuseMore(context.Arguments.Integer(Number));

    public override ActionOutcome Run(ActionContext context)
    {
        if (WhyNot(context) is { } reason)
        {
            return ActionRefusal.Impossible(reason);
        }

        var added = new List<Agent>();
        for (var i = 0; i < context.Arguments.Integer(Number); i++)
        {
            added.Add(context.Simulator.Agents.Add(context.Simulator.Options.Agents[0]));
        }

        var names = Counts.Of(added, SelectorMatcher.ShortIdOf, "agent");
        return ActionOutcome.Done($"{names} added") with
        {
            Touched =
                [.. added.Select(agent => new TouchedTarget(TargetKind.Agent, agent.Id.Value))],
            UndoAction = "agents remove " + SelectorWriter.Write(
                TargetKind.Agent, added.Select(SelectorMatcher.ShortIdOf)),
        };
    }
}
