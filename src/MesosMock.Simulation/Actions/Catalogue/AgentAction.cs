using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Actions;

internal sealed class AgentAction(ActionInfo info)
    : TargetedAction<Agent>(
        info with { Targets = TargetKind.Agent }, agent => agent.Id.Value, NameOf)
{
    public const string ReturnAfter = "return-after";
    public const string Revocable = "revocable";
    private const string Grace = "grace";
    private const string MarkGone = "mark-gone";
    private const string None = "none";

    /// <summary>The actions on agents: failures, and operators' interventions.</summary>
    public static readonly AgentAction[] All =
    [
        new(new ActionInfo(
            "agents kill",
            "kill agent",
            "Kills the agent's process. Its socket breaks at once, the master marks it unreachable "
            + "after the detection time, and it never returns by itself.")
        {
            Role = ActionRole.AgentFailure,
            Parameters = [AgentParameters.Detect],
            Danger = Danger.Final,
            Undo = UndoKind.Healing,
            Key = 'k',
            Keywords = "node down, node failure, host down, crash, stop, shutdown, kernel panic",
        })
        {
            Refuse = (agent, _) => agent.Outage?.Kind == AgentOutageKind.Killed
                ? AgentRefusals.Already(agent, AgentCondition.Killed)
                : AgentRefusals.OfEnded(agent),
            Forecast = ForecastKill,
            Prepare = CountAffected,
            Act = (agent, context) => context.Simulator.AgentOutages.Kill(
                agent,
                AgentParameters.DetectionOf(context),
                isExact: context.Arguments.Given.Contains(AgentParameters.Detect.Name)),
            Begins = (agent, _) => new ActiveOutage(agent, agent.Outage),
        },
        new(new ActionInfo(
            "agents partition",
            "partition agent…",
            "Loses the agent's packets. The master marks it unreachable when it misses its pings. "
            + "Later the agent returns with its tasks.")
        {
            Role = ActionRole.AgentFailure,
            ReturnsByDefault = true,
            Parameters =
            [
                AgentParameters.Detect,
                new(ReturnAfter, ParameterType.DurationOrNever, "time until the partition ends")
                {
                    Default = "60s",
                },
            ],
            DescribeIgnored = AgentParameters.DescribeLateDetection,
            Undo = UndoKind.Healing,
            Key = 'p',
            Keywords = "network partition, netsplit, cut off, disconnect, unplug, isolate node",
        })
        {
            Refuse = (agent, _) => agent.IsReachable
                ? null
                : AgentRefusals.Already(agent, AgentCondition.Partitioned),
            Forecast = ForecastPartition,
            Prepare = CountAffected,
            Act = Partition,
            Begins = (agent, _) => new ActiveOutage(agent, agent.Outage),
        },
        new(new ActionInfo(
            "agents restart",
            "restart agent (tasks live)",
            "Restarts the agent's process. Frameworks without checkpointing lose their tasks at "
            + "once.")
        {
            Role = ActionRole.AgentFailure,
            Parameters = [AgentParameters.Down],
            Undo = UndoKind.Healing,
            Key = 'r',
            Keywords = "agent upgrade, agent recovery, bounce",
        })
        {
            Refuse = (agent, _) => AgentRefusals.UnlessReachable(agent),
            Forecast = ForecastRestart,
            Prepare = CountAffected,
            Act = (agent, context) =>
                context.Simulator.AgentOutages.Restart(agent, AgentParameters.DownOf(context)),
            Begins = (agent, _) => new ActiveOutage(agent, agent.Outage),
        },
        new(new ActionInfo(
            "agents new-id",
            "give agent a new id",
            "Restarts the agent with a new id, but the same host, reservations and volumes. The "
            + "old agent is removed, and its tasks are lost.")
        {
            Role = ActionRole.AgentFailure,
            IsPermanent = true,
            IsRare = true,
            Parameters = [AgentParameters.Down],
            Danger = Danger.Final,
            Key = 'n',
            WhyNoUndo = "its old id never returns",
            Keywords = "reimage, node replacement",
        })
        {
            Refuse = AgentRefusals.OfStart,
            Forecast = ForecastNewId,
            Prepare = CountAffected,
            Act = (agent, context) =>
                context.Simulator.AgentOutages.LoseId(agent, AgentParameters.DownOf(context)),
        },
        OperatorAction.Of(new(new ActionInfo(
            "agents gone",
            "mark agent as gone",
            "Acts like MARK_AGENT_GONE: the agent's tasks are gone, and its id never returns.")
        {
            Role = ActionRole.AgentFailure,
            IsPermanent = true,
            Danger = Danger.Final,
            Key = 'g',
            WhyNoUndo = "its id never returns",
            Keywords = "spot instance termination, preemption, decommission, scale in",
        })
        {
            Refuse = (agent, _) =>
                agent.IsPresent ? null : AgentRefusals.Already(agent, AgentCondition.Gone),
            Forecast = (agents, _) => ForecastGone(agents),
            Prepare = CountAffected,
            Act = (agent, context) => context.Simulator.Agents.Losses.MarkGone(agent),
        }),
        OperatorAction.Of(new(new ActionInfo(
            "agents drain",
            "drain agent…",
            "Acts like DRAIN_AGENT: rescinds the agent's offers and kills its tasks.")
        {
            Role = ActionRole.AgentFailure,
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
            Keywords = "eviction, evacuate node",
        })
        {
            Refuse = (agent, context) =>
                AgentRefusals.UnlessPresent(agent) ?? RefuseScheduled(agent, context),
            Forecast = (agents, _) => agents.All(agent => agent.IsReachable)
                ? $"drains {Names(agents)}: {Offers(agents)} taken back, "
                    + $"{Counts.Of(TaskForecast.Living(agents).Count(), "task")} killed"
                : null,
            Prepare = CountAffected,
            Act = (agent, context) => context.Simulator.Agents.BeginDrain(
                agent,
                context.Arguments.OptionalDuration(Grace),
                context.Arguments.Flag(MarkGone)),
            Begins = (agent, context) => context.Arguments.Flag(MarkGone)
                ? null
                : new ActiveDeactivation(agent, IsDrain: true),
        }, AgentCondition.Draining),
        OperatorAction.Of(new(new ActionInfo(
            "agents deactivate",
            "deactivate agent",
            "Acts like DEACTIVATE_AGENT: the agent is no longer offered, but its tasks keep "
            + "running.")
        {
            Role = ActionRole.Failure,
            WithholdsOffers = true,
            IsRare = true,
            Undo = UndoKind.Healing,
            Key = 'i',
            Keywords = "cordon node, unschedulable",
        })
        {
            Refuse = (agent, _) => agent.IsDeactivated
                ? AgentRefusals.OfActive(agent, "deactivated")
                : AgentRefusals.UnlessPresent(agent),
            Forecast = (agents, _) => agents.All(agent => agent.IsRegistered)
                ? $"offers {Names(agents)} to nobody: {Offers(agents)} taken back, tasks run on"
                : null,
            Prepare = CountAffected,
            Act = (agent, context) => context.Simulator.Agents.SetActive(agent, isActive: false),
            Begins = (agent, _) => new ActiveDeactivation(agent, IsDrain: false),
        }, AgentCondition.Deactivated),
        OperatorAction.Of(new(new ActionInfo(
            "agents reactivate",
            "reactivate agent",
            "Acts like REACTIVATE_AGENT: a deactivated or drained agent is offered again.")
        {
            Role = ActionRole.Repair,
            RestoresCapacity = true,
            IsRare = true,
            Danger = Danger.None,
            Undo = UndoKind.Healing,
            Key = 'a',
            Keywords = "uncordon node",
        })
        {
            // Unlike the operator's REACTIVATE_AGENT call, the reactivate action also ends a
            // running drain.
            Refuse = (agent, _) =>
                agent.IsDeactivated ? null : $"agent {NameOf(agent)} is active already",
            Forecast = (agents, _) => agents.All(agent => agent.IsRegistered)
                ? $"offers {Names(agents)} again"
                : null,
            Act = (agent, context) => context.Simulator.Agents.SetActive(agent, isActive: true),
            Opposite = "agents deactivate",
        }),
        new(new ActionInfo(
            "agents remove",
            "remove agent",
            "Shuts the agent down, and it unregisters. Its tasks are TASK_LOST, even with "
            + "PARTITION_AWARE.")
        {
            Role = ActionRole.AgentFailure,
            IsPermanent = true,
            IsRare = true,
            Danger = Danger.Final,
            Key = 'x',
            WhyNoUndo = "its id never returns",
            Keywords = "unregister node, scale down",
        })
        {
            Refuse = (agent, _) => AgentRefusals.UnlessReachable(agent),
            Forecast = (agents, _) => $"removes {Names(agents)}: "
                + AgentForecast.OfLoss(agents, static _ => TaskState.Lost, "at once"),
            Prepare = CountAffected,
            Act = (agent, context) => context.Simulator.Agents.Unregister(agent),
        },
    ];

    /// <summary>The action that emulates an agent's resource estimator and QoS
    /// controller.</summary>
    public static readonly AgentAction Oversubscribe = new(new ActionInfo(
        "agents oversubscribe",
        "set revocable resources…",
        "Sets the agent's revocable resources. Offers with revocable resources are rescinded. "
        + "Tasks that no longer fit are preempted, the newest first.")
    {
        Role = ActionRole.Adjustment,
        IsPermanent = true,
        IsRare = true,
        Parameters =
        [
            ClusterAction.Required(
                Revocable, ParameterType.Text, $"such as cpus:2;mem:1024, or {None}") with
            {
                Meaning = TextTypes.Text($"{ResourceText.Allowed}, or {None}", CheckRevocable),
            },
        ],
        Key = 'o',
        WhyNoUndo = "tasks that were preempted do not come back",
        Keywords = "preemption, overcommit, best effort, QoS",
        Example = None,
    })
    {
        Refuse = (agent, _) => AgentRefusals.UnlessReachable(agent),
        Forecast = (agents, context) =>
        {
            var resources = RevocableOf(context);
            var preemptedGroups =
                agents.SelectMany(agent => Oversubscription.FindSurplus(agent, resources));
            var taskCount = preemptedGroups.Sum(Enumerable.Count);
            return $"gives {Names(agents)} other revocable resources: "
                + $"{Counts.Of(taskCount, "task")} preempted";
        },
        LeavesAsItIs = (agent, context) =>
            agent.Total.Revocable.IsEmpty && RevocableOf(context).IsEmpty,
        Act = (agent, context) =>
            context.Simulator.Oversubscription.Change(agent, RevocableOf(context)),
    };

    public static readonly AgentAction Heal = new(new ActionInfo(
        "agents heal",
        "undo agent's failures",
        "Brings the agent back with its id and tasks, and ends the faults that affect no other "
        + "agent. It also ends the window of agents maintenance.")
    {
        Role = ActionRole.Repair,
        Danger = Danger.None,
        Key = 'h',
        Keywords = "heal, repair, bring back",
    })
    {
        Refuse = RefuseHeal,
        ActOnAll = HealAll,
    };

    /// <summary>The actions that select offers but act on those offers' agents.</summary>
    public static readonly AgentAction[] OnOffers =
    [
        new(new ActionInfo(
            "offers withhold",
            "withhold agent's offers",
            "Stops offering the agent; outstanding offers stay. An offer selects its agent.")
        {
            Role = ActionRole.Failure,
            WithholdsOffers = true,
            TargetsToo = TargetKind.Offer,
            Undo = UndoKind.Exact,
            Key = 'w',
            Keywords = "hide node, offer starvation",
        })
        {
            Refuse = (agent, _) => agent.IsWithheld
                ? AgentRefusals.OfActive(agent, "withheld")
                : AgentRefusals.UnlessPresent(agent),
            Forecast = (agents, _) =>
                $"offers {Names(agents)} to nobody from now on; outstanding offers stay",
            Act = (agent, _) => agent.IsWithheld = true,
            Begins = (agent, _) => new WithheldAgent(agent),
        },
        new(new ActionInfo(
            "offers release",
            "release agent's offers",
            "Offers a withheld agent again. An offer selects its agent.")
        {
            Role = ActionRole.Repair,
            IsRare = true,
            TargetsToo = TargetKind.Offer,
            Danger = Danger.None,
            Undo = UndoKind.Exact,
            Key = 'l',
        })
        {
            Refuse = (agent, _) =>
                agent.IsWithheld ? null : $"agent {NameOf(agent)} is not withheld",
            Forecast = (agents, _) => $"offers {Names(agents)} again",
            Act = (agent, context) => Release(agent, context.Simulator),
            Opposite = "offers withhold",
        },
    ];

    /// <summary>Lets the allocator offer the agent again from the next allocation round
    /// on.</summary>
    public static void Release(Agent agent, Simulator simulator)
    {
        agent.IsWithheld = false;
        simulator.Allocator.Reconsider(agent);
    }

    /// <summary>Whether an agent is absent from the cluster, and may re-register with the same
    /// id.</summary>
    public static bool CanReturn(Agent agent) =>
        agent.IsPresent && !agent.IsReplaced && !agent.IsReachable && !agent.AwaitsStandIn;

    protected override ActionFacts CollectFacts(IReadOnlyList<Agent> targets) => new()
    {
        TasksHit = targets.Sum(agent => agent.Tasks.Count),
        Agent = targets.Count == 1 ? NameOf(targets[0]) : null,
    };

    protected override bool CanForecast(IReadOnlyList<Agent> targets) =>
        targets.Sum(agent => (long)agent.Tasks.Count) <= TaskForecast.TasksMax;

    private static string? ForecastKill(IReadOnlyList<Agent> agents, ActionContext context)
    {
        var timeout = context.Simulator.Options.AgentReregisterTimeout;
        var mayBeEarlier = AgentParameters.DetectionIfCertain(context) > timeout;
        if (mayBeEarlier || !agents.All(agent => agent.IsRegistered))
        {
            return null;
        }

        var when = AgentForecast.WhenUnreachable(context);
        var losses = AgentForecast.OfBreak(agents, AgentForecast.UnreachableState, when);
        return $"kills {Names(agents)}: {losses}";
    }

    private static string? ForecastPartition(
        IReadOnlyList<Agent> agents, ActionContext context)
    {
        var when = AgentForecast.WhenUnreachable(context);
        var losses = AgentForecast.OfLoss(agents, AgentForecast.UnreachableState, when);
        var returnAfter = context.Arguments.OptionalDistribution(ReturnAfter);
        if (returnAfter is null)
        {
            return $"partitions {Names(agents)}: {losses}";
        }

        var detection = AgentParameters.DetectionIfCertain(context);
        if (detection is null || !returnAfter.IsConstant)
        {
            return null;
        }

        var duration = returnAfter.Sample(0); // It is constant, so any draw will do.
        return duration < detection
            ? $"partitions {Names(agents)} for {SpanText.Exact(duration)}: no task is lost"
            : $"partitions {Names(agents)}: {losses}; back {TaskForecast.After(duration)}";
    }

    private static void Partition(Agent agent, ActionContext context)
    {
        var simulator = context.Simulator;
        var detection = AgentParameters.DetectionOf(context);
        TimeSpan? duration = null;
        if (context.Arguments.OptionalDistribution(ReturnAfter) is { } returnAfter)
        {
            var draw =
                simulator.Random.Uniform("agent_returns", (ulong)agent.Index, context.Occurrence);
            duration = returnAfter.Sample(draw);
        }

        simulator.AgentOutages.Partition(agent, detection, duration);
    }

    private static string? ForecastRestart(
        IReadOnlyList<Agent> agents, ActionContext context)
    {
        var down = AgentParameters.DownOf(context);
        var isBackInTime = context.Simulator.AgentOutages.AreBackInTime(agents, down);
        return isBackInTime ? $"restarts {Names(agents)}: {AgentForecast.OfRestart(agents)}" : null;
    }

    private static string? ForecastNewId(IReadOnlyList<Agent> agents, ActionContext context)
    {
        var down = AgentParameters.DownOf(context);
        var isBackInTime = context.Simulator.AgentOutages.AreBackInTime(agents, down);
        if (!isBackInTime || !agents.All(agent => agent.IsRegistered))
        {
            return null;
        }

        var losses = AgentForecast.OfBreak(agents, _ => TaskState.Lost, TaskForecast.After(down));
        return $"brings {Names(agents)} back under a new id: {losses}";
    }

    private static string? ForecastGone(IReadOnlyList<Agent> agents)
    {
        if (!agents.All(agent => agent.IsRegistered))
        {
            return null;
        }

        var losses = AgentForecast.OfLoss(
            agents, task => task.Framework.StateFor(TaskState.GoneByOperator), "at once");
        return $"marks {Names(agents)} gone: {losses}";
    }

    private static ActionSentence? RefuseScheduled(Agent agent, ActionContext context) =>
        context.Simulator.Agents.MayDrain(agent)
            ? null
            : $"agent {NameOf(agent)} is part of a maintenance schedule";

    private static ActionSentence? RefuseHeal(Agent agent, ActionContext context)
    {
        if (MaintenanceAction.HasWindow(agent, context.Simulator))
        {
            return null;
        }

        if (!agent.IsPresent)
        {
            return AgentRefusals.ForGood(agent);
        }

        var isWell = agent.IsReachable && !FaultsOf(context).Affects(FaultSubject.Of(agent));
        return isWell ? AgentRefusals.OfWell(agent) : AgentRefusals.OfStart(agent, context);
    }

    private static void HealAll(IReadOnlyList<Agent> agents, ActionContext context)
    {
        FaultsOf(context).Heal(agents.Select(FaultSubject.Of));
        var simulator = context.Simulator;
        var details = context.Details;
        if (MaintenanceAction.CallOff(agents, simulator))
        {
            details.AlsoEnded.Add($"maintenance of {details.Targets.Short}");
        }

        foreach (var agent in agents.Where(CanReturn))
        {
            details.HasEndedOutage = true;
            if (simulator.AgentOutages.FindEarlier(agent) is { Kind: AgentOutageKind.Partitioned })
            {
                details.AlsoEnded.Add($"partition of {NameOf(agent)}");
            }

            simulator.Agents.Return(agent);
        }
    }

    private static string? CheckRevocable(string text)
    {
        if (text == None)
        {
            return null;
        }

        return ResourceText.TryParse(text, out _, out var error) ? null : error;
    }

    private static ResourceSet RevocableOf(ActionContext context)
    {
        var argument = context.Arguments.Required(Revocable);
        var text = argument == None ? "" : argument;
        return ResourceSetText.Parse(text).Resources.ToRevocable();
    }

    private static string NameOf(Agent agent) => SelectorMatcher.ShortIdOf(agent);

    public static string Names(IReadOnlyList<Agent> agents) =>
        Counts.Names(agents, NameOf, "agent");

    /// <summary>Counts the agents' offers as text, such as <c>2 offers</c>.</summary>
    private static string Offers(IEnumerable<Agent> agents) =>
        Counts.Of(agents.Sum(agent => agent.Offers.Count), "offer");

    public static void CountAffected(IReadOnlyList<Agent> agents, ActionContext context)
    {
        context.Details.Tasks = agents.Sum(agent => agent.Tasks.Count);
        context.Details.Offers = agents.Sum(agent => agent.Offers.Count);
    }

    private static TargetFaults FaultsOf(ActionContext context) =>
        new(context, FaultTargetKind.Agent);
}
