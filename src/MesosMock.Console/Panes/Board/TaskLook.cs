using MesosMock.Protocol.V1;

namespace MesosMock.Console.Panes;

/// <summary>How a task looks on the board, at every size.</summary>
/// <param name="Tone">The colour of the symbol.</param>
/// <param name="Sign">The symbol.</param>
/// <param name="State">The state in a word; null for a task that simply runs.</param>
internal sealed record TaskLook(Tone Tone, string Sign, string? State)
{
    /// <summary>The prefix of a task that runs as a process, like a shell prompt.</summary>
    private const string RealMark = "$ ";

    /// <summary>Whether the task is filled with its colour.</summary>
    public bool IsAlarm => Tone is Tone.Failed or Tone.Lost;

    public Tone NameTone => Tone == Tone.Running ? Tone.Text : Tone;

    public static TaskLook Of(TaskView task, AgentView agent)
    {
        if (agent.UnknownTasks.Contains(task))
        {
            return new(Tone.Dim, TaskStateText.SignOf(Tone.Running), State: null);
        }

        var own = ToneOf(task);
        var isAgentDead = ActiveChangeText.ToneOf(agent.Condition) == Tone.Failed;
        return new(isAgentDead ? Tone.Failed : own, TaskStateText.SignOf(own), FindState(task));
    }

    public static bool IsTroubled(TaskView task) =>
        TaskStateText.IsProblem(task.State) || TaskStateText.IsUnhealthy(task);

    public static string MarkOf(TaskView task) => task.Process is null ? "" : RealMark;

    /// <summary>The task's short id, cut so that it still differs from similar ones.</summary>
    public static string FitName(TaskView task, int room, ClusterView view)
    {
        var others = view.FindFramework(task.FrameworkId)?.Tasks.Take(IdText.OthersMax) ?? [];
        return IdText.FitAmong(
            ShortNames.Of(task.Id.Value), room, others.Select(other => other.Id.Value));
    }

    /// <summary>The task's name if its id is only a number or a UUID; otherwise empty.</summary>
    public static string NameBesideId(TaskView task)
    {
        var id = task.Id.Value;
        var isNumber = id.All(char.IsAsciiDigit) || Guid.TryParse(id, out _);
        return isNumber && task.Info.Name != id ? ShortNames.Of(task.Info.Name) : "";
    }

    public static string AgeOf(TaskView task, Instant now) => (now - task.LaunchedAt) switch
    {
        { TotalSeconds: < 100 } age => $"up {(int)age.TotalSeconds}s",
        { TotalMinutes: < 100 } age => $"up {(int)age.TotalMinutes}m",
        { TotalHours: < 48 } age => $"up {(int)age.TotalHours}h",
        { Days: < 100 } age => $"up {age.Days}d",
        { Days: < 365 } age => $"up {age.Days / 7}w",
        var age => $"up {age.Days / 365}y",
    };

    private static Tone ToneOf(TaskView task)
    {
        if (TaskStateText.IsUnhealthy(task))
        {
            return Tone.Failed;
        }

        return task.Process is { IsPaused: true }
            ? Tone.Changing
            : TaskStateText.ToneOf(task.State);
    }

    private static string? FindState(TaskView task)
    {
        if (task.Process is { IsPaused: true })
        {
            return "paused";
        }

        if (task.State != TaskState.Running)
        {
            return TaskStateText.WordOf(task.State);
        }

        return TaskStateText.IsUnhealthy(task) ? "unhealthy" : null;
    }
}

/// <summary>Decides which tasks of an agent are shown if not all fit: the one under the cursor,
/// then the troubled ones, then the others.</summary>
internal sealed class TaskChoice
{
    private readonly IReadOnlyList<TaskView> _tasks;
    private readonly int[] _ranking;

    /// <param name="agent">The agent.</param>
    /// <param name="selected">The agent's task under the cursor; null for none.</param>
    /// <param name="scrolls">Whether the well tasks near the cursor come first, and not the
    /// oldest.</param>
    public TaskChoice(BoardAgent agent, TaskView? selected, bool scrolls)
    {
        _tasks = agent.TasksWith(selected);
        var key = selected is null ? default : TaskRows.KeyOf(selected);
        var cursor = _tasks.IndexOrEnd(task => TaskRows.KeyOf(task) == key);
        var centre = scrolls && selected is not null ? cursor : 0;
        var places = Enumerable.Range(0, _tasks.Count);
        _ranking =
        [
            .. places.OrderByDescending(place => place == cursor)
                .ThenByDescending(place => TaskLook.IsTroubled(_tasks[place]))
                .ThenBy(place => Math.Abs(place - centre)),
        ];
        Needed = places.Count(place => place == cursor || TaskLook.IsTroubled(_tasks[place]));
        Total = _tasks.Count + agent.UnlistedTasks;
    }

    /// <summary>The number of all tasks, also of those that cannot be shown.</summary>
    public int Total { get; }

    /// <summary>The number of tasks that are troubled or under the cursor.</summary>
    public int Needed { get; }

    /// <summary>The tasks, the most important first.</summary>
    public IEnumerable<TaskView> Ranked => _ranking.Select(place => _tasks[place]);

    /// <summary>The most important tasks, in launch order.</summary>
    public TaskView[] Take(int count) =>
        [.. _ranking.Take(count).Order().Select(place => _tasks[place])];

    /// <summary>The colour of the number that stands for the tasks beyond a count.</summary>
    public Tone ToneOfRest(int count) => count < Needed ? Tone.Lost : Tone.Dim;
}
