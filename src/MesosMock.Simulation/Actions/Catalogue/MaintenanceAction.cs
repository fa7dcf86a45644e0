using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Actions;

/// <summary>An operator's three calls for a maintenance window (docs/maintenance.md).</summary>
internal static class MaintenanceAction
{
    private const string In = "in";
    private const string For = "for";

    public static readonly AgentAction Action = new(new ActionInfo(
        "agents maintenance",
        "schedule agent maintenance…",
        "Schedules maintenance of the agent's machine, which sends inverse offers to the "
        + "frameworks that use the agent. In the window the machine is down and its tasks are "
        + "lost. Then the agent returns with a new id.")
    {
        Role = ActionRole.AgentFailure,
        SchedulesOutage = true,
        IsRare = true,
        Parameters =
        [
            new(In, ParameterType.Duration, "time until the machine goes down") { Default = "1m" },
            new(For, ParameterType.Duration, "time that it stays down") { Default = "1m" },
        ],
        Danger = Danger.Final,
        Key = 'm',
        Undo = UndoKind.Healing,
        Keywords = "planned downtime, inverse offer, patching",
    })
    {
        Refuse = Refuse,
        Prepare = CountAffected,
        ActOnAll = Announce,
        Begins = (agent, _) => new ActiveMaintenance(agent, agent.WindowOfAction),
    };

    /// <summary>Whether the schedule still has the window that this action gave an agent.</summary>
    public static bool HasWindow(Agent agent, IClusterFacts cluster) =>
        agent.WindowOfAction is { } window && cluster.FindWindow(agent) == window;

    /// <summary>Ends the maintenance windows that this action created. Windows that an operator
    /// posted to the master stay.</summary>
    /// <returns>False if none of the agents has such a window.</returns>
    public static bool CallOff(IEnumerable<Agent> agents, Simulator simulator)
    {
        var scheduled = agents.Where(agent => HasWindow(agent, simulator)).ToArray();
        if (scheduled.Length == 0)
        {
            return false;
        }

        SetWindow(scheduled, window: null);
        var machines = MachinesOf(scheduled);
        simulator.Masters.WaitingCalls.Make(
            scheduled, () => simulator.Maintenance.CallOff(machines), simulator);
        return true;
    }

    private static void SetWindow(IEnumerable<Agent> agents, Unavailability? window)
    {
        foreach (var agent in agents)
        {
            agent.WindowOfAction = window;
            agent.WindowEnd = null;
        }
    }

    private static MachineId[] MachinesOf(IEnumerable<Agent> agents) =>
        [.. agents.DistinctBy(MachineKey.Of).Select(MaintenancePlan.MachineOf)];

    private static ActionSentence? Refuse(Agent agent, ActionContext context)
    {
        if (!context.Simulator.Masters.HasLeader)
        {
            return "no master leads, so none takes a schedule";
        }

        if (AgentRefusals.OfStart(agent, context) is { } reason)
        {
            return reason;
        }

        return context.Simulator.Maintenance.IsScheduled(agent)
            ? $"agent {SelectorMatcher.ShortIdOf(agent)} is part of a maintenance schedule already"
            : null;
    }

    private static void Announce(IReadOnlyList<Agent> agents, ActionContext context)
    {
        var simulator = context.Simulator;
        var given = context.Arguments;
        var start = simulator.Now + given.Duration(In);
        var length = given.Duration(For);
        var window =
            new Unavailability { Start = start.ToTimeInfo(), Duration = length.ToDurationInfo() };
        var machines = MachinesOf(agents);
        var earlier = simulator.Maintenance.Schedule.Windows;
        simulator.Maintenance.Update(new()
        {
            Windows = [.. earlier, new() { MachineIds = [.. machines], Unavailability = window }],
        });
        SetWindow(agents, window);
        simulator.Timers.Set(new WindowTimer([.. agents], window, length), start);
    }

    /// <summary>Counts what the maintenance affects. Agents with the same host name and address
    /// count as one machine.</summary>
    private static void CountAffected(IReadOnlyList<Agent> agents, ActionContext context)
    {
        var machines = agents.Select(MachineKey.Of).ToHashSet();
        var others = context.Simulator.AgentTable.All
            .Where(agent => agent.IsRegistered && machines.Contains(MachineKey.Of(agent)))
            .Except(agents)
            .ToList();
        context.Details.AgentsOnSameMachine = others.Count;
        AgentAction.CountAffected([.. agents, .. others], context);
    }

    /// <summary>Takes machines down for maintenance and brings them up again, unless their
    /// maintenance window was cancelled.</summary>
    private sealed class WindowTimer(Agent[] agents, Unavailability window, TimeSpan length) : Timer
    {
        private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1);

        private bool _hasBegun;

        public override void Fire(Simulator simulator)
        {
            if (!simulator.Masters.HasLeader)
            {
                simulator.Timers.Set(this, simulator.Now + RetryInterval);
                return;
            }

            var plan = simulator.Maintenance;
            var machines = MachinesOf(agents.Where(agent => agent.WindowOfAction == window));
            var scheduled = machines.Where(machine => plan.WindowOf(machine) == window);
            if (_hasBegun)
            {
                plan.Stop([.. scheduled.Where(plan.IsDown)]);
                return;
            }

            _hasBegun = true;
            plan.Start([.. scheduled.Where(plan.IsDraining)]);
            simulator.Timers.Set(this, simulator.Now + length);
            foreach (var agent in agents.Where(agent => agent.WindowOfAction == window))
            {
                agent.WindowEnd = this;
            }
        }
    }
}
