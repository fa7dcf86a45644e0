using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Lint;

internal sealed class TaskTwoCopies : FrameworkRule
{
    private readonly Dictionary<SeenTask, Return> _back = [];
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
            _back[task] = new(task.StateSince, task.StateEntry, Now, seen.Entry);
        }
    }

    public override void OnTick(SeenStream stream)
    {
        // The search goes through all tasks, and a copy may stay in staging for long.
        if (Now - _searchedAt < Seconds(5))
        {
            return;
        }

        Dictionary<string, SeenTask[]>? byName = null;
        Dictionary<string, SeenTask[]>? byId = null;
        foreach (var (old, back) in _back)
        {
            if (Framework.Since(back.At) <= Repeats.Minute)
            {
                continue;
            }

            _searchedAt = Now;
            var copy = Runs(old)
                ? FindReplacement(old, back, old.Name, byName ??= FindPairs(task => task.Name))
                    ?? FindReplacement(old, back, old.Work, byId ??= FindPairs(task => task.Work))
                : null;
            var isYoung = copy is not null
                && (!Runs(copy) || Framework.Since(copy.StateSince) <= Repeats.Minute);
            if (isYoung || !_back.Remove(old) || copy is null)
            {
                continue;
            }

            Report(
                old.Id.Value,
                $"{old.Id.Value} came back {Text(Now - back.At)} ago, and {copy.Id.Value}, which "
                    + "replaced it, runs too",
                back.LostEntry,
                copy.LaunchEntry,
                back.Entry);
        }
    }

    /// <summary>Only keys with two live tasks, so that many tasks of one key cost little.</summary>
    private Dictionary<string, SeenTask[]> FindPairs(Func<SeenTask, string?> keyOf) =>
        Framework.Tasks.All.GroupBy(task => keyOf(task) ?? "")
            .Where(tasks => tasks.Count(task => task.IsLive) == 2)
            .ToDictionary(tasks => tasks.Key, tasks => tasks.ToArray());

    /// <summary>The one other live task of a key, if no two ever shared the key.</summary>
    private SeenTask? FindReplacement(
        SeenTask old, Return back, string? key, Dictionary<string, SeenTask[]> pairs)
    {
        var others = pairs.GetValueOrDefault(key ?? "", []).Where(task => task != old).ToArray();
        var isShared = others.Any(task => task.LaunchedAt < back.LostAt
            && (task.IsLive || task.StateSince > old.LaunchedAt));
        return !isShared && others.Where(task => task.IsLive).ToArray() is [var copy]
            && copy is { IsKillAsked: false } && copy.LaunchedAt <= back.At && IsSameJob(old, copy)
            ? copy
            : null;
    }

    private bool IsSameJob(SeenTask old, SeenTask copy) =>
        (copy.Work == old.Work && !WorkKey.StemOf(old.Id.Value).IsEmpty)
        || SeenTasks.AreSame(Framework.Tasks.FindCommand(old), Framework.Tasks.FindCommand(copy));

    private bool Runs(SeenTask task) => task is { State: TaskState.Running, IsKillAsked: false }
        && Framework.Tasks.FindRunning(task) is not null;

    private readonly record struct Return(TimeSpan LostAt, long LostEntry, TimeSpan At, long Entry);
}
