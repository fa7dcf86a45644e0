namespace MesosMock.Scenarios.Files;

/// <summary>What one failure has hit in a story, and so must hit in its scenario.</summary>
/// <param name="TasksByAgent">The number of tasks on each of the agents: [2, 0] for an agent with
/// two tasks and an empty one.</param>
internal sealed record Together(IReadOnlyList<int> TasksByAgent)
{
    public int Agents => TasksByAgent.Count;

    public int Tasks { get; } = TasksByAgent.Sum();

    public int AgentsWithTasks { get; } = TasksByAgent.Count(tasks => tasks > 0);

    public bool IsAnyShared { get; } = TasksByAgent.Any(tasks => tasks > 1);

    public string ToToml() => Agents == 1 ? $"{Tasks}" : $"[{string.Join(", ", TasksByAgent)}]";
}
