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
            "The agent's process dies: its socket breaks at once, the master gives it up after the "
                + "detection time, and it never returns by itself.")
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
                    agents, AgentForecast.GivenUp, AgentForecast.WhenGivenUp(context))
                : null,
            Describe = (agents, _) => $"killed; {Affected(agents)}",
            Act = (agent, context) =>
                context.Simulator.AgentOutages.Kill(agent, AgentParameters.DetectionOf(context)),
            UndoneBy = _ => "agents heal",
        },
        new(new(
            "agents partition",
            "partition, return after…",
            "Packets vanish: nothing happens until the master misses its pings and gives the agent "
                + "up; later the agent returns with its tasks.")
        {
            Parameters =
            [
                AgentParameters.Detect,
                new(ReturnAfter, ParameterType.DurationOrNever, "until the network is well again")
                {
                    Default = "60s",
                },
            ],
            Undo = UndoKind.Healing,
            Key = 'p',
        })
        {
            Refuse = (agent, _) => agent.IsReachable ? null : $"{TellState(agent)} already",
            Forecast = ForecastPartition,
            Describe = (agents, context) =>
            {
                var end = context.Arguments.OptionalDuration(ReturnAfter) is null
                    ? "for good"
                    : $"back in {context.Arguments.Words(ReturnAfter)}";
                return $"partitioned, {end}; {Affected(agents)}";
            },
            Act = (agent, context) => context.Simulator.AgentOutages.Partition(
                agent,
                AgentParameters.DetectionOf(context),
                context.Arguments.OptionalDuration(ReturnAfter)),
            UndoneBy = _ => "agents heal",
        },
        new(new(
            "agents restart",
            "restart (tasks live)",
            "The agent's process restarts: its socket breaks, and it is back before the master "
                + "gives it up. Frameworks without checkpointing lose their tasks at once.")
        {
            Parameters = [AgentParameters.Down],
            Undo = UndoKind.Healing,
            Key = 'r',
        })
        {
            Refuse = (agent, _) => agent.IsReachable ? null : TellState(agent),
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
            "The agent's process ends and comes back on the same host under a new id, with its "
                + "reservations and volumes; its former self is removed and its tasks are lost.")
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
                        agents, static _ => TaskState.Lost, TaskFates.After(down))
                    : null,
            Describe = (agents, context) => "gone, back under a new id in "
                + $"{context.Arguments.Words(AgentParameters.Down.Name)}; {Affected(agents)}",
            Act = (agent, context) =>
                context.Simulator.AgentOutages.LoseId(agent, AgentParameters.DownOf(context)),
        },
        new(new(
            "agents gone",
            "gone by operator",
            "As an operator's MARK_AGENT_GONE: the agent's tasks are gone and its id never "
                + "returns.")
        {
            Danger = Danger.Final,
            Key = 'g',
            WhyNoUndo = "its id never returns",
        })
        {
            Refuse = (agent, _) => agent.IsPresent ? null : $"{TellState(agent)} already",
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
            "As an operator's DRAIN_AGENT: offers are taken back and the agent's tasks are killed.")
        {
            Parameters =
            [
                new(
                    Grace,
                    ParameterType.Duration,
                    "upper limit of the kill grace; as in Mesos, command tasks ignore it"),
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
                    + $"{Counts.Of(TaskFates.Living(agents).Count(), "task")} killed"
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
            "As an operator's DEACTIVATE_AGENT: the agent is offered to nobody; its tasks run on.")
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
            "As an operator's REACTIVATE_AGENT: a deactivated or drained agent is offered again.")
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
            "The agent shuts down in good order and unregisters: its tasks are lost, even to "
                + "frameworks that know partitions.")
        {
            Danger = Danger.Final,
            Key = 'x',
            WhyNoUndo = "its id never returns",
        })
        {
            Refuse = (agent, _) => agent.IsReachable ? null : TellState(agent),
            Forecast = (agents, _) => $"removes {Names(agents)}: "
                + AgentForecast.OfLoss(agents, static _ => TaskState.Lost, "at once"),
            Describe = (agents, _) => $"removed; {Affected(agents)}",
            Act = (agent, context) => context.Simulator.Agents.Unregister(agent),
        },
    ];

    /// <summary>What resource estimators and QoS controllers do.</summary>
    public static readonly AgentAction Oversubscribe = new(new(
        "agents oversubscribe",
        "revocable resources…",
        "The agent has other revocable resources from now on: offers that hold such are rescinded, "
            + "and tasks that no longer fit in are preempted, the newest first.")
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
        Refuse = (agent, _) => agent.IsReachable ? null : TellState(agent),
        Forecast = (agents, context) =>
        {
            var resources = ResourceSetText.Parse(RevocableOf(context)).Resources.ToRevocable();
            var tasks = agents.Sum(
                agent => Oversubscription.FindSurplus(agent, resources).Sum(one => one.Count()));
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
        "Whatever keeps the agent away ends, and it is back under its id with its tasks; faults "
            + "are healed that concern no other agent.")
    {
        Danger = Danger.None,
        Key = 'h',
    })
    {
        Refuse = (agent, context) => !agent.IsPresent ? $"{TellState(agent)} for good"
            : agent.IsReachable && !FaultsOf(context).Trouble(FaultSubject.Of(agent))
                ? $"agent {NameOf(agent)} is well already"
            : null,
        ActOnAll = (agents, context) =>
        {
            var left = FaultsOf(context).Heal(agents.Select(FaultSubject.Of));
            foreach (var agent in agents.Where(agent => !agent.IsReachable))
            {
                context.Simulator.AgentOutages.Heal(agent);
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
            "The agent's resources are offered to nobody from now on; outstanding offers stay. An "
                + "offer stands for its agent.")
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
            "A withheld agent is offered again. An offer stands for its agent.")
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
        targets.Sum(agent => (long)agent.Tasks.Count) <= TaskFates.TasksMax;

    private static string? ForecastPartition(IReadOnlyList<Agent> agents, ActionContext context)
    {
        var detection = AgentParameters.DetectionIfCertain(context);
        var back = context.Arguments.OptionalDuration(ReturnAfter);
        if (back is not null && detection is null)
        {
            return null;
        }

        if (back < detection)
        {
            return $"cuts {Names(agents)} off for {SpanText.Exact(back.Value)}: no task is lost";
        }

        var losses = AgentForecast.OfLoss(
            agents, AgentForecast.GivenUp, AgentForecast.WhenGivenUp(context));
        return $"cuts {Names(agents)} off: {losses}"
            + (back is { } span ? $"; back {TaskFates.After(span)}" : "");
    }

    private static string RevocableOf(ActionContext context) =>
        context.Arguments.Required(Revocable) is var text && text == None ? "" : text;

    private static string NameOf(Agent agent) => SelectorMatcher.ShortIdOf(agent);

    public static string Names(IReadOnlyList<Agent> agents) =>
        Counts.Names(agents, NameOf, "agent");

    private static string? RefuseAbsent(Agent agent) => agent.IsPresent ? null : TellState(agent);

    /// <summary>For example <c>agent S2 is unreachable</c>.</summary>
    public static string TellState(Agent agent) =>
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
        new("detect", ParameterType.Duration, "until the master gives the agent up")
        {
            Range = "delay_agent_detected without it",
        };

    public static ActionParameter Down { get; } =
        new("down", ParameterType.Duration, "until the agent is back") { Default = "5s" };

    public static TimeSpan DownOf(ActionContext context) => context.Arguments.Duration(Down.Name);

    public static TimeSpan DetectionOf(ActionContext context) =>
        context.Arguments.OptionalDuration(Detect.Name)
        ?? Sample(context, context.Simulator.AgentRatios.DelayAgentDetected, "agent_detected");

    /// <summary>The same without a random draw; null if one would decide.</summary>
    public static TimeSpan? DetectionIfCertain(ActionContext context) =>
        context.Arguments.OptionalDuration(Detect.Name)
        ?? (context.Simulator.AgentRatios.DelayAgentDetected is { IsConstant: true } always
            ? always.Sample(0)
            : null);

    private static TimeSpan Sample(
        ActionContext context, DurationDistribution delay, string rule) =>
        delay.Sample(context.Simulator.Random.Uniform(rule, 0, context.Occurrence));
}

/// <summary>Describes what will happen to the tasks of failing agents.</summary>
internal static class AgentForecast
{
    private const string Nobody = "no task runs there";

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
        var tasks = TaskFates.Living(agents).ToLookup(LosesAtOnce);
        return Join(
            TaskFates.Of(tasks[true], static _ => TaskState.Lost, "at once"),
            TaskFates.Of(tasks[false], late, when));
    }

    /// <summary>Processes restart: tasks run on, except those without checkpoints.</summary>
    public static string OfRestart(IReadOnlyList<Agent> agents)
    {
        var tasks = TaskFates.Living(agents).ToLookup(LosesAtOnce);
        var others = tasks[false].Count();
        return Join(
            TaskFates.Of(tasks[true], static _ => TaskState.Lost, "at once"),
            others > 0 ? $"{Counts.Of(others, "task")} {(others == 1 ? "runs" : "run")} on" : null);
    }

    /// <summary>All tasks are lost at one time.</summary>
    public static string OfLoss(
        IReadOnlyList<Agent> agents, Func<ClusterTask, TaskState> fate, string when) =>
        Join(TaskFates.Of(TaskFates.Living(agents), fate, when));

    /// <summary>The state of a task when its agent becomes unreachable.</summary>
    public static TaskState GivenUp(ClusterTask task) =>
        task.Framework.StateFor(TaskState.Unreachable);

    /// <summary>When the master marks an agent unreachable, if that is certain.</summary>
    public static string WhenGivenUp(ActionContext context) =>
        AgentParameters.DetectionIfCertain(context) is { } span
            ? TaskFates.After(span)
            : "when the master gives it up";

    /// <summary>Whether its framework has no checkpoints, and the socket will break.</summary>
    public static bool LosesAtOnce(ClusterTask task) =>
        task.Agent.IsReachable && !task.Framework.Info.Checkpoint;

    private static string Join(params string?[] fates) =>
        string.Join("; ", fates.Where(fate => fate is not null)) is { Length: > 0 } text
            ? text
            : Nobody;
}

internal sealed class AddAgents : ClusterAction
{
    private const string Number = "n";

    public override ActionInfo Info { get; } = new(
        "agents add",
        "add…",
        "More agents register; they are like the first group of the configuration.")
    {
        Parameters =
        [
            new(Number, ParameterType.Integer, "how many")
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
