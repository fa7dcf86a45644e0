using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Lint;

internal sealed class TaskTwoCopies : FrameworkRule
{
    private static readonly TimeSpan SearchInterval = Seconds(5);

    private readonly Dictionary<SeenTask, TaskReturn> _returned = [];
    private readonly RecentMap<(TimeSpan At, long Entry)?> _losses = new();
    private TimeSpan _searchedAt;

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "TASK-TWO-COPIES",
        Severity = Severity.Error,
        Fires = "An unreachable or lost task was replaced, is reported running again, and both "
            + "copies have run for 60 s.",
        Spares = "Tasks that only share a name; different commands under one name; one copy is "
            + "being killed.",
        Remedy = "Keep one copy, and KILL the other. A KILL of an unreachable task has no effect, "
            + "so repeat it when the task returns.",
        Source = HighAvailability,
    };

    public override Traffic Watches => Traffic.Update | Traffic.Kill;

    /// <summary>Only a KILL after the task has come back counts: the master keeps none for an
    /// unreachable task (src/master/master.cpp, Master::kill).</summary>
    public override void OnCall(in SeenCall seen)
    {
        if (seen.Kill is { } kill && Framework.Tasks.Find(kill.TaskId) is { } task)
        {
            _returned.Remove(task);
        }
    }

    public override void OnEvent(in SeenEvent seen)
    {
        if (seen.Status is not { } status || seen.Task is not { Name: not null } task)
        {
            return;
        }

        var wasMissing = IsMissing(task.State);
        if (!wasMissing && IsMissing(status.State))
        {
            _losses.Set(task.Id.Value, (Now, seen.Entry));
        }
        else if (wasMissing && seen.IsGenuine && status.State == TaskState.Running)
        {
            var (at, entry) = _losses.Find(task.Id.Value) ?? (task.StateSince, task.StateEntry);
            _returned[task] = new TaskReturn(at, entry, Now, seen.Entry);
        }
    }

    public override void OnTick(SeenStream stream)
    {
        // Throttle the search for duplicates: it scans all tasks, and a duplicate may stay in
        // staging for long.
        if (Now - _searchedAt < SearchInterval)
        {
            return;
        }

        Dictionary<string, SeenTask[]>? byName = null;
        Dictionary<string, SeenTask[]>? byWork = null;
        foreach (var (old, back) in _returned)
        {
            if (Framework.Since(back.At) <= Repeats.Minute)
            {
                continue;
            }

            _searchedAt = Now;
            if (!Runs(old))
            {
                _returned.Remove(old);
                continue;
            }

            byName ??= FindPairs(task => task.Name);
            var copy = FindReplacement(old, back, old.Name, byName);
            if (copy is null)
            {
                byWork ??= FindPairs(task => task.Work);
                copy = FindReplacement(old, back, old.Work, byWork);
            }

            if (copy is null)
            {
                _returned.Remove(old);
                continue;
            }

            if (!Runs(copy) || Framework.Since(copy.StateSince) <= Repeats.Minute)
            {
                continue;
            }

            _returned.Remove(old);
            Report(
                old.Id.Value,
                $"{old.Id.Value} came back {Text(Now - back.At)} ago, and {copy.Id.Value}, which "
                    + "replaced it, runs too",
                back.LostEntry,
                copy.LaunchEntry,
                back.Entry);
        }
    }

    /// <summary>Whether a state means that the task is missing. Without an agent id, KILL and
    /// RECONCILE report an unreachable task as TASK_UNKNOWN.</summary>
    private static bool IsMissing(TaskState? state) =>
        state is TaskState.Unreachable or TaskState.Lost or TaskState.Unknown;

    private static bool HasTwoLiveTasks(IEnumerable<SeenTask> tasks) =>
        tasks.Count(task => task.IsLive) == 2;

    /// <summary>Groups the tasks by a key, and keeps the groups with two live tasks.</summary>
    private Dictionary<string, SeenTask[]> FindPairs(Func<SeenTask, string?> keyOf) =>
        Framework.Tasks.All.GroupBy(task => keyOf(task) ?? "")
            .Where(HasTwoLiveTasks)
            .ToDictionary(tasks => tasks.Key, tasks => tasks.ToArray());

    /// <summary>Finds a task's replacement: the only other live task with the same work key, unless
    /// tasks with that key have run in parallel before.</summary>
    private SeenTask? FindReplacement(
        SeenTask old, TaskReturn back, string? key, Dictionary<string, SeenTask[]> pairs)
    {
        var tasksOfKey = pairs.GetValueOrDefault(key ?? "", []);
        var others = tasksOfKey.Where(task => task != old).ToArray();
        var earlier = others.Where(task => task.LaunchedAt < back.LostAt);

        // A name or id stem cannot identify a duplicate if another task with it ran beside the lost
        // task: one that is still live, or ended after the lost task's launch.
        var isKeyShared = earlier.Any(task => task.IsLive || task.StateSince > old.LaunchedAt);
        var live = Array.FindAll(others, task => task.IsLive);
        if (isKeyShared || live.Length != 1)
        {
            return null;
        }

        var copy = live[0];
        var isReplacement = !copy.IsKillAsked && copy.LaunchedAt <= back.At && IsSameJob(old, copy);
        return isReplacement ? copy : null;
    }

    private bool IsSameJob(SeenTask old, SeenTask copy)
    {
        var hasStem = !WorkKey.StemOf(old.Id.Value).IsEmpty;
        if (hasStem && copy.Work == old.Work)
        {
            return true;
        }

        var tasks = Framework.Tasks;
        return SeenTasks.AreSame(tasks.FindCommand(old), tasks.FindCommand(copy));
    }

    private bool Runs(SeenTask task) =>
        task.State == TaskState.Running && Framework.Tasks.FindRunning(task) is not null;

    private readonly record struct TaskReturn(
        TimeSpan LostAt, long LostEntry, TimeSpan At, long Entry);
}
