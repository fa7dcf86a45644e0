using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Simulation.Journal;

namespace MesosMock.Scenarios.Grading;

/// <summary>Pairs the updates that ended tasks in a check with the launches that followed.
/// </summary>
internal sealed class TaskEnds
{
    private readonly CheckResult _result;
    private readonly ILookup<string, Lane> _lanes;

    // Maps each task seen so far to the piece of work that it runs.
    private readonly Dictionary<string, string> _work = [];

    // Tasks that were replaced or killed, and so need no reaction when they end.
    private readonly HashSet<string> _unwanted = [];
    private readonly Dictionary<string, TaskEnd> _returned = [];
    private JournalEntry? _accept;
    private long _lastRevive;

    public TaskEnds(CheckResult result)
    {
        _result = result;
        var tasks = result.Timeline.Lanes.Where(lane => lane.Kind == LaneKind.Task).ToList();
        _lanes = tasks.ToLookup(lane => lane.Name);
        foreach (var lane in tasks.Where(lane => !lane.IsLaunch))
        {
            _work[lane.Name] = lane.Work;
        }

        foreach (var entry in result.Wire.Entries)
        {
            Observe(entry);
        }
    }

    public List<TaskEnd> Replaced { get; } = [];

    public List<TaskEnd> Unreplaced { get; } = [];

    /// <summary>The ends of unreplaced tasks that came back, and that the framework then killed as
    /// if it had replaced them.</summary>
    public List<TaskEnd> KilledOnReturn { get; } = [];

    /// <summary>The ACCEPT calls that launched additional tasks rather than replacements, by task
    /// id.</summary>
    public List<(string Task, JournalEntry Accept)> Additions { get; } = [];

    /// <summary>The last ACCEPT, if no new task was reported after it; else null.</summary>
    public JournalEntry? UnconfirmedAccept { get; private set; }

    /// <summary>Whether an update says that its task has ended, or may have.</summary>
    public static bool IsEnd(JournalEntry update) =>
        update.TaskState is not (TaskState.Staging or TaskState.Starting or TaskState.Running
            or TaskState.Killing);

    private void Observe(JournalEntry entry)
    {
        if (entry.Is(CallType.Accept) && entry.Operations != default)
        {
            _accept = entry;
            UnconfirmedAccept = entry;
        }
        else if (entry.Is(CallType.Revive))
        {
            _lastRevive = entry.Sequence;
        }
        else if (entry.Is(CallType.Kill) && entry.Task is { } killed)
        {
            _unwanted.Add(killed);
            if (_returned.Remove(killed, out var end))
            {
                KilledOnReturn.Add(end);
            }
        }
        else if (entry.Is(EventType.Update) && entry.Task is { } task)
        {
            ObserveUpdate(task, entry);
        }
    }

    private void ObserveUpdate(string task, JournalEntry update)
    {
        var earlier = Unreplaced.Find(end => end.Update.Task == task);
        var isIdReused = _lanes[task].Count() > 1 && _accept?.Sequence > earlier?.Update.Sequence;
        if (isIdReused || !_work.ContainsKey(task))
        {
            ObserveLaunch(task);
            _unwanted.Remove(task);
        }

        if (_unwanted.Contains(task))
        {
            return;
        }

        if (earlier is not null && !IsEnd(update))
        {
            _returned[task] = earlier;
        }

        var hasEndedForGood = _lanes[task].LastOrDefault() is { HasEnded: true, WasLost: false };
        if (IsEnd(update) || !hasEndedForGood)
        {
            Unreplaced.RemoveAll(end => end.Update.Task == task);
        }

        if (IsEnd(update) && !IsFinishedJob(task, update))
        {
            Unreplaced.Add(new TaskEnd(_work[task], update) { First = earlier?.First ?? update });
        }
    }

    private bool IsFinishedJob(string task, JournalEntry update)
    {
        var isMissed = _result.Problem?.Tasks.Contains(_work[task]) ?? false;
        var hasJobs = _result.Played is { Framework.HasJobs: true };
        return update.TaskState == TaskState.Finished && hasJobs && !isMissed;
    }

    private void ObserveLaunch(string task)
    {
        var work = _lanes[task].FirstOrDefault()?.Work;
        var end = FindPredecessor(work);
        _work[task] = work ?? end?.Work ?? task;
        UnconfirmedAccept = null;
        if (end is { Update.Task: { } predecessor })
        {
            Unreplaced.Remove(end);
            _unwanted.Add(predecessor);
            Replaced.Add(
                end with { Accept = _accept, HasRevived = _lastRevive > end.First.Sequence });
        }
        else if (_accept is { } accept)
        {
            Additions.Add((task, accept));
        }
    }

    /// <param name="work">Null for a launch that the master never accepted.</param>
    private TaskEnd? FindPredecessor(string? work)
    {
        var earlier =
            Unreplaced.FindAll(end => work is null || end.First.Sequence < _accept?.Sequence);
        return earlier.FindLast(end => work is null || end.Work == work);
    }
}

/// <summary>The end of a task, as reported to the framework.</summary>
/// <param name="Work">The task's piece of work.</param>
/// <param name="Update">The last update before the task's replacement, if there is one.</param>
internal sealed record TaskEnd(string Work, JournalEntry Update)
{
    /// <summary>The first update that reported the task's end.</summary>
    public JournalEntry First { get; init; }

    /// <summary>The call that replaced the task; null for none.</summary>
    public JournalEntry? Accept { get; init; }

    /// <summary>Whether the framework sent a REVIVE between the task's end and its
    /// replacement.</summary>
    public bool HasRevived { get; init; }
}
