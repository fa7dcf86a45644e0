using MesosMock.Protocol.V1;

namespace MesosMock.Console.Panes;

/// <summary>The subject of the board's keys. It knows no position, so no layout changes it.
/// </summary>
internal sealed class BoardCursor(BoardAgents agents)
{
    // Limits on the agents and tasks that are searched for the cursor's initial task.
    private const int FirstAgents = 200;
    private const int FirstTasks = 5;

    private readonly TaskFollower _follower = new();

    // Until the user moves the cursor or acts, the cursor stays on an old running task.
    private bool _hasUserChosen;

    public BoardTarget Target { get; private set; }

    /// <summary>The task under the cursor, which stays although it may have ended; null for
    /// none.</summary>
    public TaskView? Task { get; private set; }

    /// <summary>Follows the task under the cursor into a new snapshot, or to its replacement if the
    /// board shows that.</summary>
    public void Update(ClusterView view, BoardScope scope)
    {
        if (!_hasUserChosen)
        {
            Set(default);
            var oldest = agents.All.Where(agent => agent.View.Tasks.Count > 0).Take(FirstAgents)
                .SelectMany(agent => agent.View.Tasks.Take(FirstTasks))
                .Where(task => task.State == TaskState.Running)
                .MinBy(task => task.LaunchedAt);
            if (oldest is not null && agents.Find(oldest.AgentId) is { } place)
            {
                Set(BoardTarget.Of(place, oldest));
            }
        }

        if (_follower.Follow(Task, view) is { } replacement
            && agents.Find(replacement.AgentId) is { } agent
            && scope.Shows(agent))
        {
            Set(BoardTarget.Of(agent, replacement));
        }
        else if (Task is not null)
        {
            Task = TaskRows.FindNewest(Task, view);
        }
    }

    /// <summary>Takes the present subject for the user's choice.</summary>
    public void Hold() => _hasUserChosen = true;

    /// <summary>Moves the cursor at the user's wish.</summary>
    public void MoveTo(BoardTarget target)
    {
        Hold();
        Set(target);
    }

    public void Set(BoardTarget target)
    {
        if (target != Target)
        {
            Target = target;
            Task = target.Agent?.Tasks.FirstOrDefault(task => TaskRows.KeyOf(task) == target.Task);
        }
    }
}

/// <summary>Identifies something that the cursor can be on, across snapshots and layouts.</summary>
/// <param name="Kind">The kind of target.</param>
/// <param name="Name">The framework's id or the group's name; else empty.</param>
/// <param name="Agent">The agent, also that of a task or of offers; else null.</param>
/// <param name="Task">The task; set only if the target is a task.</param>
internal readonly record struct BoardTarget(
    BoardKind Kind, string Name = "", BoardAgent? Agent = null, TargetKey Task = default)
{
    public static BoardTarget Of(BoardGroup group) => new(BoardKind.Group, group.Name);

    public static BoardTarget Of(BoardAgent agent, BoardKind kind = BoardKind.Agent) =>
        new(kind, Agent: agent);

    public static BoardTarget Of(BoardAgent agent, TaskView task) =>
        new(BoardKind.Task, Agent: agent, Task: TaskRows.KeyOf(task));

    /// <summary>The agent, or its first troubled task if that is its worst trouble.</summary>
    public static BoardTarget OfTrouble(BoardAgent agent) =>
        agent.Trouble == AgentTrouble.Task
        && agent.Tasks.FirstOrDefault(TaskLook.IsTroubled) is { } task
            ? Of(agent, task)
            : Of(agent);
}

internal enum BoardKind
{
    Nothing,
    Framework,

    /// <summary>The cursor is on the line that counts the jobs.</summary>
    Jobs,
    Group,
    Agent,
    Task,

    /// <summary>The cursor is on the number of an agent's tasks that have no room.</summary>
    MoreTasks,

    /// <summary>The cursor is on all offers of an agent, since offers change too fast to follow a
    /// single one.</summary>
    Offers,
}
