using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Maintenance;

namespace MesosMock.Simulation.Master;

/// <summary>
/// Announced maintenance: which machines will be unavailable, and which are down
/// (src/master/http.cpp, Master::Http::_updateMaintenanceSchedule, _startMaintenance,
/// _stopMaintenance).
/// </summary>
internal sealed class MaintenancePlan(Simulator simulator)
{
    // Machines that are part of the schedule; all others are up.
    private readonly Dictionary<MachineKey, Machine> _machines = [];

    // Machines that were ever in this master's maintenance schedule. A master never forgets one.
    private readonly HashSet<MachineKey> _everScheduled = [];

    // Agents that were shut down because their machine is down.
    private readonly List<Agent> _shutDown = [];

    public InverseOffers InverseOffers { get; } = new(simulator);

    /// <summary>The maintenance schedule as posted, without machines that are up again.</summary>
    public Schedule Schedule { get; private set; } = new();

    /// <summary>
    /// Machines with announced maintenance, the frameworks' answers, and machines that are down.
    /// </summary>
    public ClusterStatus Status
    {
        get
        {
            var agents = AgentsByMachine();
            var draining = InOrder()
                .Where(machine => !machine.IsDown)
                .Select(machine => DrainingStatusOf(machine, agents[MachineKey.Of(machine.Id)]));
            return new() { DrainingMachines = [.. draining], DownMachines = [.. DownMachines] };
        }
    }

    public static MachineId MachineOf(Agent agent) =>
        new() { Hostname = agent.Hostname, Ip = agent.Ip };

    /// <summary>Replaces the maintenance schedule; it must be valid.</summary>
    public void Update(Schedule schedule)
    {
        var formerMachines = _machines.ToDictionary();
        _machines.Clear();
        Schedule = schedule;
        foreach (var window in schedule.Windows)
        {
            foreach (var id in window.MachineIds)
            {
                var key = MachineKey.Of(id);
                var machine = formerMachines.GetValueOrDefault(
                    key, new Machine(id, window.Unavailability, IsDown: false));
                _machines.Add(key, machine with { Window = window.Unavailability });
                _everScheduled.Add(key);
            }
        }

        Announce();
    }

    /// <summary>The maintenance window of a machine; null if it is not part of the
    /// schedule.</summary>
    public Unavailability? WindowOf(MachineId id) =>
        _machines.GetValueOrDefault(MachineKey.Of(id))?.Window;

    public bool IsScheduled(Agent agent) => _machines.ContainsKey(MachineKey.Of(agent));

    /// <summary>
    /// Whether the master knows a machine: from the schedule, from an earlier one, or from an agent
    /// on it (src/master/master.hpp, Master::machines).
    /// </summary>
    public bool IsKnown(MachineId id)
    {
        var key = MachineKey.Of(id);
        return _everScheduled.Contains(key)
            || simulator.AgentTable.All.Any(agent => MachineKey.Of(agent) == key);
    }

    /// <summary>At a master failover, forgets the machines of earlier maintenance schedules, since
    /// the registry has only the current one.</summary>
    public void ForgetFormerMachines() => _everScheduled.IntersectWith(_machines.Keys);

    public bool IsDown(MachineId id) =>
        _machines.TryGetValue(MachineKey.Of(id), out var machine) && machine.IsDown;

    /// <summary>Whether a machine is part of the schedule, and not down yet.</summary>
    public bool IsDraining(MachineId id) =>
        _machines.TryGetValue(MachineKey.Of(id), out var machine) && !machine.IsDown;

    /// <summary>The machines that are down. Every new schedule must contain them.</summary>
    public IEnumerable<MachineId> DownMachines =>
        InOrder().Where(machine => machine.IsDown).Select(machine => machine.Id);

    /// <summary>
    /// Machines go down: their agents are shut down and removed at once (src/master/master.cpp,
    /// Master::removeSlave).
    /// </summary>
    public void Start(IEnumerable<MachineId> ids)
    {
        var agents = AgentsByMachine();
        foreach (var key in ids.Select(MachineKey.Of))
        {
            _machines[key] = _machines[key] with { IsDown = true };
            foreach (var agent in agents[key])
            {
                _shutDown.Add(agent);
                simulator.Agents.Losses.Remove(agent, "Operator initiated 'Machine DOWN'");
            }
        }
    }

    /// <summary>
    /// Machines are up again and leave the schedule; their supervisors restart the agents.
    /// </summary>
    public void Stop(IEnumerable<MachineId> ids)
    {
        var keys = ids.Select(MachineKey.Of).ToHashSet();
        foreach (var key in keys)
        {
            _machines.Remove(key);
        }

        var windows = Schedule.Windows
            .Select(window => window with { MachineIds = Except(window.MachineIds, keys) })
            .Where(window => !window.MachineIds.IsEmpty);
        Schedule = new() { Windows = [.. windows] };
        Restart(keys);
    }

    /// <summary>Removes machines from the maintenance schedule, whether they are down or
    /// not.</summary>
    public void CallOff(MachineId[] ids)
    {
        var isAnyAnnounced = ids.Any(IsDraining);
        Stop(ids);
        if (isAnyAnnounced)
        {
            Announce();
        }
    }

    /// <summary>
    /// An agent tries to register. If its machine is down, it is refused and shut down
    /// (src/master/master.cpp, Master::registerSlave and Master::reregisterSlave); otherwise it
    /// gets its maintenance window.
    /// </summary>
    /// <returns>Whether the agent may register.</returns>
    public bool TryAdmit(Agent agent)
    {
        var machine = _machines.GetValueOrDefault(MachineKey.Of(agent));
        if (machine is { IsDown: true })
        {
            simulator.Warn(
                $"Refusing registration of agent at {agent.ProcessId} because the machine "
                + $"'{agent.Hostname} ({agent.Ip})' that it is running on is `DOWN`");
            _shutDown.Add(agent);
            return false;
        }

        SetWindow(agent, machine?.Window);
        return true;
    }

    /// <summary>After a maintenance schedule update, rescinds the offers of every registered agent,
    /// scheduled or not. The next offers carry the unavailability.</summary>
    private void Announce()
    {
        foreach (var agent in simulator.AgentTable.All.Where(agent => agent.IsRegistered))
        {
            simulator.Offers.RescindAll(agent);
            var machine = _machines.GetValueOrDefault(MachineKey.Of(agent));
            SetWindow(agent, machine?.Window);
            simulator.Allocator.Reconsider(agent);
        }

        simulator.Allocator.Run();
        InverseOffers.Offer();
    }

    /// <summary>After maintenance, only one agent restarts at each address: the last one that tried
    /// to register.</summary>
    private void Restart(HashSet<MachineKey> up)
    {
        var newestAgentOfEachAddress = _shutDown.Where(agent => up.Contains(MachineKey.Of(agent)))
            .GroupBy(agent => (MachineKey.Of(agent), agent.ProcessId))
            .Select(agents => agents.Last())
            .ToArray();
        _shutDown.RemoveAll(agent => up.Contains(MachineKey.Of(agent)));
        foreach (var agent in newestAgentOfEachAddress.Where(agent => !agent.AwaitsStandIn))
        {
            simulator.Agents.Replace(agent);
        }
    }

    private static Repeated<MachineId> Except(Repeated<MachineId> ids, HashSet<MachineKey> keys) =>
        [.. ids.Where(id => !keys.Contains(MachineKey.Of(id)))];

    private ClusterStatusDrainingMachine DrainingStatusOf(
        Machine machine, IEnumerable<Agent> agents) =>
        new() { Id = machine.Id, Statuses = [.. agents.SelectMany(InverseOffers.AnswersOf)] };

    private void SetWindow(Agent agent, Unavailability? window)
    {
        agent.Unavailability = window;
        InverseOffers.Track(agent);
    }

    private IEnumerable<Machine> InOrder() =>
        from window in Schedule.Windows
        from id in window.MachineIds
        select _machines[MachineKey.Of(id)];

    private ILookup<MachineKey, Agent> AgentsByMachine() =>
        simulator.AgentTable.All.Where(agent => agent.IsRegistered).ToLookup(MachineKey.Of);

    private sealed record Machine(MachineId Id, Unavailability Window, bool IsDown);
}

/// <summary>The equality key of a machine id: its hostname, ignoring case, and its IP address
/// (include/mesos/type_utils.hpp, operator== of MachineID).</summary>
internal readonly record struct MachineKey(string Hostname, string Ip)
{
    public static MachineKey Of(MachineId id) =>
        new((id.Hostname ?? "").ToLowerInvariant(), id.Ip ?? "");

    public static MachineKey Of(Agent agent) => new(agent.Hostname.ToLowerInvariant(), agent.Ip);
}
