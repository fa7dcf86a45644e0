using MesosMock.Simulation;
using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Running;

/// <summary>The agents that steps with <c>together</c> have hit beside those that they select by
/// id. If <c>agents partition agent(S0)</c> has also cut off S2, then <c>agents heal agent(S0)</c>
/// heals S2, too.</summary>
internal sealed class FurtherAgents
{
    private readonly Dictionary<Agent, IReadOnlyList<Agent>> _byNamed = [];

    /// <param name="named">The agents that a step selects by id.</param>
    /// <param name="hit">All agents that it fails.</param>
    public void Add(IEnumerable<Agent> named, IEnumerable<Agent> hit)
    {
        var further = hit.Except(named).ToList();
        foreach (var agent in named)
        {
            _byNamed[agent] = further;
        }
    }

    /// <summary>Adds the further agents to an action on the named ones.</summary>
    /// <param name="line">A line without variables.</param>
    /// <param name="simulator">The cluster.</param>
    public string Extend(string line, Simulator simulator)
    {
        if (_byNamed.Count == 0
            || ActionLines.Parse(line) is not { Action: TargetedAction<Agent> } action)
        {
            return line;
        }

        var further = action.Selectors.Where(selector => selector.Kind == TargetKind.Agent)
            .SelectMany(simulator.ActionTargets.Agents)
            .Select(agent => _byNamed.GetValueOrDefault(agent, []))
            .Distinct()
            .SelectMany(agents => agents)
            .Where(agent => agent is not { IsReachable: true, IsOfferable: true })
            .Select(SelectorMatcher.ShortIdOf)
            .ToList();
        if (further is [])
        {
            return line;
        }

        Selector[] selectors = [.. action.Selectors, AgentFailureLines.Select(further)];
        return ActionFormatter.Of(action with { Selectors = selectors });
    }
}
