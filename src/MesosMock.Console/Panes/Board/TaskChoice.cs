namespace MesosMock.Console.Panes;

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
                .ThenByDescending(place => agent.IsTroubled(_tasks[place]))
                .ThenBy(place => Math.Abs(place - centre)),
        ];
        Needed = places.Count(place => place == cursor || agent.IsTroubled(_tasks[place]));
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
