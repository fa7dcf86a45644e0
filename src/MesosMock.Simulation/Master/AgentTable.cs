using System.Diagnostics.CodeAnalysis;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>The agents, by index and by id. Of those that can never come back it has only the
/// newest; see <see cref="FormerAgents"/>.</summary>
internal sealed class AgentTable(IdGenerator ids, Action<Agent> onConditionChanged)
{
    private readonly List<Agent> _agents = [];
    private readonly PagedList<Agent, AgentView> _order = new(static agent => agent.View);

    // Agents whose ids were not assigned by the first master; usually there are none.
    private readonly Dictionary<AgentId, Agent> _inherited = [];

    /// <summary>How many agents there have been, which is the index of the next one.</summary>
    public int CountEver { get; private set; }

    /// <exception cref="ArgumentOutOfRangeException">No agent has this index any more.</exception>
    public Agent this[int index] =>
        FindByIndex(index) ?? throw new ArgumentOutOfRangeException(nameof(index));

    /// <summary>The agents that are not forgotten, in the order of their indexes.</summary>
    public IReadOnlyList<Agent> All => _agents;

    public ViewList<AgentView> Views => _order.Views;

    public IEnumerable<int> Prepare() => _order.Prepare();

    public void Add(Agent agent)
    {
        _agents.Add(agent);
        CountEver++;
        agent.OnConditionChanged = onConditionChanged;
        var hasInheritedId = !ids.TryReadAgentNumber(agent.Id, out _);
        if (hasInheritedId)
        {
            _inherited.TryAdd(agent.Id, agent);
        }

        agent.PageSlot = _order.Add(agent);
    }

    public void RemoveForgotten()
    {
        foreach (var agent in _agents.Where(agent => agent.IsForgotten))
        {
            _order.Remove(agent.PageSlot);
            agent.PageSlot = default;
            _inherited.Remove(agent.Id);
        }

        _agents.RemoveAll(agent => agent.IsForgotten);
    }

    public bool TryFind(AgentId? id, [NotNullWhen(true)] out Agent? agent)
    {
        if (id is not { } given)
        {
            agent = null;
            return false;
        }

        // The number in an agent's id is its index.
        if (ids.TryReadAgentNumber(given, out var number) && number < CountEver)
        {
            agent = FindByIndex((int)number);
            return agent is not null;
        }

        agent = null;
        return _inherited.Count > 0 && _inherited.TryGetValue(given, out agent);
    }

    public bool TryFindRegistered(AgentId? id, [NotNullWhen(true)] out Agent? agent) =>
        TryFind(id, out agent) && agent.IsRegistered;

    /// <summary>Finds an agent that is registered, or may still re-register.</summary>
    public bool TryFindKnown(AgentId id, [NotNullWhen(true)] out Agent? agent) =>
        TryFind(id, out agent)
        && (agent.IsRegistered
            || agent.Status is AgentStatus.Unreachable or AgentStatus.Awaited);

    /// <summary>A binary search. Each forgotten agent moves the later ones by one place, so there
    /// is only one place to look at while none is forgotten.</summary>
    private Agent? FindByIndex(int index)
    {
        var forgotten = CountEver - _agents.Count;
        var low = Math.Max(index - forgotten, 0);
        var high = Math.Min(index, _agents.Count - 1);
        while (low <= high)
        {
            var middle = low + ((high - low) / 2);
            var agent = _agents[middle];
            if (agent.Index == index)
            {
                return agent;
            }

            if (agent.Index < index)
            {
                low = middle + 1;
            }
            else
            {
                high = middle - 1;
            }
        }

        return null;
    }
}
