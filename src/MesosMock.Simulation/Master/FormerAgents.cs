using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>
/// Forgets the oldest of the agents that can never come back, so that a cluster whose agents keep
/// changing does not grow. What a master's registry says of a gone or unreachable one is kept.
/// </summary>
internal sealed class FormerAgents(Simulator simulator)
{
    /// <summary>How many former agents stay listed; a larger cluster keeps as many as it has
    /// others.</summary>
    public const int ListedMin = 1_000;

    // Mesos src/master/constants.hpp: DEFAULT_REGISTRY_MAX_AGENT_COUNT.
    private const int RegistryMax = 100 * 1024;

    // Listed former agents by index, in the order in which they were noticed.
    private readonly LinkedDictionary<int, Agent> _listed = new();

    // When each forgotten agent became unreachable, or null if it is gone. The key is a hash of its
    // id, which would take three times the memory of the whole entry.
    private readonly Dictionary<ulong, Instant?> _registry = [];
    private readonly Queue<ulong> _oldestFirst = new();

    private readonly int[] _forgotten = new int[Enum.GetValues<AgentStatus>().Length];
    private int _sweepAtCount = ListedMin;

    /// <summary>How many agents with a status are no longer listed.</summary>
    public int CountForgotten(AgentStatus status) => _forgotten[(int)status];

    /// <summary>What the master knows of any agent. An unknown one counts as removed.</summary>
    public (AgentStatus Status, Instant? UnreachableAt) LookUp(AgentId? id)
    {
        if (simulator.AgentTable.TryFind(id, out var agent))
        {
            return (agent.Status, agent.UnreachableAt);
        }

        if (id is not { } given || !_registry.TryGetValue(KeyOf(given), out var since))
        {
            return (AgentStatus.Removed, null);
        }

        return (since is null ? AgentStatus.Gone : AgentStatus.Unreachable, since);
    }

    /// <summary>Marks a forgotten agent as gone.</summary>
    /// <returns>False if the registry does not have it.</returns>
    public bool TryMarkGone(AgentId id)
    {
        if (!_registry.TryGetValue(KeyOf(id), out var since))
        {
            return false;
        }

        if (since is not null)
        {
            _registry[KeyOf(id)] = null;
            _forgotten[(int)AgentStatus.Unreachable]--;
            _forgotten[(int)AgentStatus.Gone]++;
        }

        return true;
    }

    /// <summary>Makes room for a new agent. It looks at all agents, so it does that only when they
    /// have grown by an eighth.</summary>
    public void MakeRoom()
    {
        var agents = simulator.AgentTable.All;
        if (agents.Count < _sweepAtCount)
        {
            return;
        }

        foreach (var agent in agents.Where(IsOver))
        {
            _listed.TryAdd(agent.Index, agent);
        }

        var surplus = _listed.Count - Math.Max(ListedMin, agents.Count - _listed.Count);
        if (surplus > 0)
        {
            ForgetOldest(surplus);
        }

        _sweepAtCount = agents.Count + (agents.Count / 8);
    }

    private static ulong KeyOf(AgentId id) => DeterministicRandom.Subject(id.Value);

    private static bool IsOver(Agent agent)
    {
        if (agent.IsReplaced)
        {
            return !agent.IsListening && !agent.IsRegistered && agent.Status != AgentStatus.Awaited;
        }

        // The next agent at an address takes over the disk of the last one.
        return !agent.IsPresent && agent.Listener is null;
    }

    private void ForgetOldest(int count)
    {
        // Marking an agent as gone still changes its unreachable tasks, which are limited, too.
        var withTasks = simulator.FrameworkTable.Known
            .SelectMany(framework => framework.UnreachableTasks)
            .Select(task => task.Agent)
            .ToHashSet();
        foreach (var agent in _listed.Take(count).Where(agent => !withTasks.Contains(agent)))
        {
            Forget(agent);
        }

        simulator.AgentTable.RemoveForgotten();
        foreach (var subscription in simulator.FrameworkTable.Known.SelectMany(one => one.Roles))
        {
            subscription.Slots.Trim();
        }
    }

    private void Forget(Agent agent)
    {
        _listed.Remove(agent.Index);
        _forgotten[(int)agent.Status]++;
        agent.IsForgotten = true;
        agent.OnConditionChanged = null;
        agent.Unavailability = null;
        simulator.Maintenance.InverseOffers.Track(agent);
        simulator.Agents.Losses.ForgetAgentSide(agent);
        if (agent.Status != AgentStatus.Removed)
        {
            Remember(KeyOf(agent.Id), agent.IsPresent ? agent.UnreachableAt : null);
        }
    }

    private void Remember(ulong key, Instant? unreachableAt)
    {
        if (_oldestFirst.Count == RegistryMax)
        {
            _registry.Remove(_oldestFirst.Dequeue());
        }

        _registry[key] = unreachableAt;
        _oldestFirst.Enqueue(key);
    }
}
