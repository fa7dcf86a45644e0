using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Files;

/// <summary>Where the tasks of a story ran when two of one agent failed.</summary>
/// <param name="Agents">The short ids or host names of their agents.</param>
/// <param name="FromJob">The number of the first job that is kept on those.</param>
internal sealed record Placement(IReadOnlyList<string> Agents, int FromJob)
{
    public const string AgentsKey = "agents";
    public const string FromJobKey = "from_job";
    public const string JobsKey = "jobs";

    private readonly HashSet<string> _names = [.. Agents];

    /// <summary>How many of the two tasks that share an agent are jobs; null for any.</summary>
    public int? Jobs { get; init; }

    public string PairText => Jobs switch
    {
        null => "two tasks",
        0 => "two services",
        1 => "a service and a job",
        _ => "two jobs",
    };

    public bool Names(Agent agent) =>
        _names.Contains(SelectorMatcher.ShortIdOf(agent)) || _names.Contains(agent.Hostname);

    /// <summary>Whether further tasks should go to this task's agent.</summary>
    public bool GathersAt(ClusterTask task, Observers observers) => Jobs switch
    {
        null => task.Replica >= FromJob,
        2 => task.Replica >= FromJob && IsJob(task, observers),
        _ => !IsJob(task, observers),
    };

    /// <summary>Whether the tasks of one agent include the two.</summary>
    public bool HasPair(IReadOnlyList<ClusterTask> tasks, Observers observers)
    {
        if (Jobs is not { } wanted)
        {
            return tasks.Count > 1;
        }

        var jobs = tasks.Count(task => IsJob(task, observers));
        return jobs >= wanted && tasks.Count - jobs >= 2 - wanted;
    }

    // Nothing but its number says of a real task of a new stage that it will end.
    private bool IsJob(ClusterTask task, Observers observers) =>
        !observers.FinishedWork.IsService(task)
        || (observers.Cluster.Options.RunsTasks && Jobs > 0 && task.Replica >= FromJob);
}
