using MesosMock.Protocol.V1;

namespace MesosMock.Console.Panes;

/// <summary>The board's data for one snapshot. Each part is computed on first use.</summary>
internal sealed class BoardData(ClusterView view)
{
    /// <summary>The maximum number of an agent's tasks that the cursor can reach; the task list
    /// shows them all.</summary>
    public const int TasksMax = 200;

    // At most this many ended tasks of each framework are examined.
    private const int EndedMax = 2_000;

    private readonly Dictionary<AgentView, TaskView[]> _tasks = [];

    public ClusterView View => view;

    public IReadOnlyList<AgentView> Agents => view.ListedAgents;

    /// <summary>The tasks that have just ended, except as TASK_FINISHED, by agent.</summary>
    public ILookup<AgentId, TaskView> Ended => field ??= view.Frameworks
        .SelectMany(FindJustEnded).ToLookup(task => task.AgentId);

    /// <summary>The running tasks, whether or not a master knows them.</summary>
    public static int CountRunning(ClusterView view) =>
        view.Frameworks.Sum(framework => framework.RunningTasks) + view.UnknownTaskCount;

    public static bool IsProblem(TaskView task) => TaskStateText.IsProblem(task.State);

    /// <summary>Why an agent is not offered, and which launch on it was refused; null if
    /// unknown.</summary>
    public AgentOfferNote? FindOfferNote(AgentView agent) =>
        view.OfferReport?.Agents.FirstOrDefault(note => note.Agent == agent.Id);

    /// <summary>The tasks on an agent in launch order, including lost tasks.</summary>
    public IReadOnlyList<TaskView> TasksOf(AgentView agent)
    {
        if (!_tasks.TryGetValue(agent, out var tasks))
        {
            var all = view.FindUnreachableTasks(agent.Id).Take(TasksMax)
                .Concat(agent.Tasks.Take(TasksMax))
                .Concat(agent.UnknownTasks)
                .Concat(Ended[agent.Id].Take(TasksMax));
            tasks = all.DistinctBy(TaskRows.KeyOf)
                .OrderBy(task => task.LaunchedAt)
                .ThenBy(task => task.Id.Value, StringComparer.Ordinal)
                .ToArray();
            _tasks[agent] = tasks;
        }

        return tasks;
    }

    private IEnumerable<TaskView> FindJustEnded(FrameworkView framework)
    {
        var ended = framework.CompletedTasks;
        var newestFirst = Enumerable.Range(1, Math.Min(ended.Count, EndedMax))
            .Select(fromEnd => ended[^fromEnd]);
        return newestFirst.TakeWhile(HasJustEnded).Where(task => task.State != TaskState.Finished);
    }

    private bool HasJustEnded(TaskView task)
    {
        if (task.Statuses.Count == 0)
        {
            return false;
        }

        var age = view.Now - task.ReachedAt(task.Statuses.Count - 1);
        return age < FrameworkTasks.StayTime * view.Clock.Speed;
    }
}
