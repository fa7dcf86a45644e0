using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Lint;

internal sealed class TaskTwoCopies : FrameworkRule
{
    private static readonly TimeSpan SearchInterval = Seconds(5);

    private readonly Dictionary<SeenTask, Comeback> _returned = [];
    private TimeSpan _searchedAt;

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "TASK-TWO-COPIES",
        Severity = Severity.Error,
        Fires = "An unreachable or lost task was replaced, is reported running again, and both "
            + "copies have run for 60 s.",
        Spares = "Tasks that only share a name; different commands under one name; one copy is "
            + "being killed.",
        Remedy = "Keep one copy, and KILL the other.",
        Source = HighAvailability,
    };

    public override Traffic Watches => Traffic.Update;

    public override void OnEvent(in SeenEvent seen)
    {
        if (seen.GenuineStatus is { State: TaskState.Running }
            && seen.Task is { State: TaskState.Unreachable or TaskState.Lost, Name: not null } task)
        {
            _returned[task] = new Comeback(task.StateSince, task.StateEntry, Now, seen.Entry);
        }
    }

    public override void OnTick(SeenStream stream)
    {
        // The search goes through all tasks, and a copy may stay in staging for long.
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

    private static bool HasTwoLiveTasks(IEnumerable<SeenTask> tasks) =>
        tasks.Count(task => task.IsLive) == 2;

    /// <summary>Groups the tasks by a key, and keeps the groups with two live tasks.</summary>
    private Dictionary<string, SeenTask[]> FindPairs(Func<SeenTask, string?> keyOf) =>
        Framework.Tasks.All.GroupBy(task => keyOf(task) ?? "")
            .Where(HasTwoLiveTasks)
            .ToDictionary(tasks => tasks.Key, tasks => tasks.ToArray());

    /// <summary>The one other live task of a key, if no two ever shared the key.</summary>
    private SeenTask? FindReplacement(
        SeenTask old, Comeback back, string? key, Dictionary<string, SeenTask[]> pairs)
    {
        var tasksOfKey = pairs.GetValueOrDefault(key ?? "", []);
        var others = tasksOfKey.Where(task => task != old).ToArray();
        var earlier = others.Where(task => task.LaunchedAt < back.LostAt);

        // An earlier task ran beside the old one if it is still live, or ended after that launch.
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

    private bool Runs(SeenTask task) => task is { State: TaskState.Running, IsKillAsked: false }
        && Framework.Tasks.FindRunning(task) is not null;

    private readonly record struct Comeback(
        TimeSpan LostAt, long LostEntry, TimeSpan At, long Entry);
}
