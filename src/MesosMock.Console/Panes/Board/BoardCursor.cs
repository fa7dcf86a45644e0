using MesosMock.Protocol.V1;

namespace MesosMock.Console.Panes;

/// <summary>The subject of the board's keys. It knows no position, so no layout changes it.
/// </summary>
internal sealed class BoardCursor(BoardAgents agents)
{
    // Limits on the agents and tasks that are searched for the cursor's initial task.
    private const int FirstAgents = 200;
    private const int FirstTasks = 5;

    // Launches within this real time count as one, since their calls race each other.
    private static readonly TimeSpan SameLaunchTime = TimeSpan.FromSeconds(1);

    private readonly TaskFollower _follower = new();

    // Until the user moves the cursor or acts, the cursor stays on an old running task.
    private bool _hasUserChosen;

    public BoardTarget Target { get; private set; }

    /// <summary>Whether the cursor waits on a group for the user, in place of a task.</summary>
    public bool StartsOnGroup { get; set; }

    /// <summary>The task under the cursor, which stays although it may have ended; null for
    /// none.</summary>
    public TaskView? Task { get; private set; }

    /// <summary>Follows the task under the cursor into a new snapshot, or to its replacement if the
    /// board shows that.</summary>
    public void Update(ObservedView view, BoardScope scope)
    {
        // A new master learns of the tasks agent by agent, so its oldest task keeps changing.
        var isAmidFailover = Task is not null && view.AwaitedAgents.Count > 0;
        if (!_hasUserChosen && !isAmidFailover)
        {
            Set(default);
            if (StartsOnGroup && scope.Layout.Groups.ElementAtOrDefault(1) is { } group)
            {
                // Between two others, the group's failure is easier to see.
                Set(BoardTarget.Of(group));
            }
            else if (FindFirstTask(view) is { } oldest && agents.Find(oldest.AgentId) is { } place)
            {
                Follow(place, oldest);
            }
        }

        if (_follower.Follow(Task, view) is { } replacement
            && agents.Find(replacement.AgentId) is { } agent
            && scope.Shows(agent))
        {
            Follow(agent, replacement);
        }
        else if (Task is not null)
        {
            Task = TaskRows.FindNewest(Task, view);
        }
    }

    /// <summary>Finds the trouble after the cursor. A run of agents in the same outage, such as a
    /// dead rack, is one trouble.</summary>
    /// <param name="order">All agents, beginning after the cursor.</param>
    /// <returns>A target without an agent if there is no trouble.</returns>
    public BoardTarget FindNextTrouble(BoardAgent[] order)
    {
        var onSameAgent = Target.Agent is { } current ? BoardTarget.OfTroubles(current) : [];
        var others = order.SkipWhile(SharesOutage).Concat(order);
        return onSameAgent.SkipWhile(target => target != Target).Skip(1)
            .Concat(others.SelectMany(BoardTarget.OfTroubles))
            .FirstOrDefault();

        bool SharesOutage(BoardAgent agent) =>
            agent.Trouble is not (AgentTrouble.None or AgentTrouble.Task)
            && agent.View.Condition == Target.Agent?.View.Condition;
    }

    /// <summary>Takes the present subject for the user's choice. The group of the start loses its
    /// tasks by the first action, so the cursor then goes to a task.</summary>
    public void Hold()
    {
        if (!StartsOnGroup || Target.Kind != BoardKind.Group)
        {
            _hasUserChosen = true;
        }
    }

    /// <summary>Moves the cursor at the user's wish.</summary>
    public void MoveTo(BoardTarget target)
    {
        _hasUserChosen = true;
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

    /// <summary>Of the oldest running tasks, the first on the board, so that a seed repeats it.
    /// </summary>
    private TaskView? FindFirstTask(ObservedView view)
    {
        var running = agents.All.Where(agent => agent.View.Tasks.Count > 0).Take(FirstAgents)
            .SelectMany(agent => agent.View.Tasks.Take(FirstTasks))
            .Where(task => task.State == TaskState.Running)
            .ToList();
        if (running.MinBy(task => task.LaunchedAt) is not { } oldest)
        {
            return null;
        }

        var tolerance = SameLaunchTime * view.Clock.Speed;
        return running.Find(task => task.LaunchedAt - oldest.LaunchedAt <= tolerance);
    }

    /// <summary>A replacement may have the id and the place of the task before it.</summary>
    private void Follow(BoardAgent agent, TaskView task)
    {
        Target = BoardTarget.Of(agent, task);
        Task = task;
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

    /// <summary>The agent if it is troubled, or its tasks if they are its worst trouble.</summary>
    public static IEnumerable<BoardTarget> OfTroubles(BoardAgent agent)
    {
        if (agent.Trouble == AgentTrouble.None)
        {
            return [];
        }

        var tasks = agent.Trouble == AgentTrouble.Task ? agent.Tasks : [];
        return tasks.Where(agent.IsTroubled)
            .Select(task => Of(agent, task))
            .DefaultIfEmpty(Of(agent));
    }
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
