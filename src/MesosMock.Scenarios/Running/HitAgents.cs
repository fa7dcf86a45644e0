using MesosMock.Simulation;
using MesosMock.Simulation.Master;
using MesosMock.Simulation.Selectors;

namespace MesosMock.Scenarios.Running;

/// <summary>The agents that a step with <c>together</c> hits. In the story one agent ran that many
/// tasks, and the framework may have spread them this time.</summary>
/// <param name="Line">The step's action for all these agents.</param>
/// <param name="Count">The number of agents.</param>
/// <param name="Tasks">How many of the framework's tasks they run.</param>
/// <param name="IsAnyShared">Whether one of them runs two of those, as the step needs them.
/// </param>
/// <param name="HitsJob">Whether the action is about a job, which may be over soon.</param>
internal sealed record HitAgents(string Line, int Count, int Tasks, bool IsAnyShared, bool HitsJob)
{
    /// <summary>How many new agents make up for the further ones. Jobs can take turns on any agent
    /// that is left, and a new agent's offer might hide their bug.</summary>
    public int Spares => HitsJob && LeavesAgent ? 0 : Count - 1;

    private bool LeavesAgent { get; init; }

    /// <summary>Takes the selected agents, one with two tasks, and then the fullest ones until they
    /// run enough tasks.</summary>
    /// <returns>Null if the action selects no agent.</returns>
    public static HitAgents? Find(
        ParsedAction action, Step step, string? framework, Simulator simulator)
    {
        var agents =
            action.Selectors.SelectMany(simulator.ActionTargets.Agents).Distinct().ToList();
        if (agents is [])
        {
            return null;
        }

        // No new agent makes up for a lost volume.
        var others = simulator.AgentTable.All.Except(agents)
            .Where(agent => agent.IsReachable && !agent.Tasks.Any(TaskTraits.HasVolume))
            .Where(agent => CountTasks(agent) > 0)
            .OrderByDescending(CountTasks)
            .ToList();
        if (!agents.Exists(IsShared) && others.Find(IsShared) is { } shared)
        {
            agents.Add(shared);
            others.Remove(shared);
        }

        foreach (var agent in others.TakeWhile(_ => agents.Sum(CountTasks) < step.Together))
        {
            agents.Add(agent);
        }

        var ids = agents.Select(agent => $"agent({SelectorMatcher.ShortIdOf(agent)})");
        return new(
            ActionFormatter.WithSelectors(action, ids),
            agents.Count,
            agents.Sum(CountTasks),
            IsAnyShared: agents.Exists(IsShared),
            HitsJob: action.Selectors.Any(one => one.Find(TargetField.ElseJob) is not null))
        {
            LeavesAgent = simulator.AgentTable.All.Except(agents).Any(agent => agent.IsOfferable),
        };

        IEnumerable<ClusterTask> TasksOf(Agent agent) =>
            TaskForecast.Living([agent]).Where(task => task.Framework.Info.Name == framework);

        int CountTasks(Agent agent) => TasksOf(agent).Count();

        bool IsShared(Agent agent) =>
            step.Placement?.HasPair([.. TasksOf(agent)], simulator) ?? CountTasks(agent) > 1;
    }
}
