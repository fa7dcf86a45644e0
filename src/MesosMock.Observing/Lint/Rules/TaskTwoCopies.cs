using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Lint;

internal sealed class TaskTwoCopies : FrameworkRule
{
    public const string RuleId = "TASK-TWO-COPIES";

    private static readonly TimeSpan SearchInterval = Seconds(5);

    private readonly Dictionary<SeenTask, TaskReturn> _returned = [];
    private readonly RecentMap<long?> _losses = new();
    private TimeSpan _searchedAt;

    public override LintRuleInfo Info => field ??= new()
    {
        Id = RuleId,
        Severity = Severity.Error,
        Fires = "An unreachable or lost task was replaced, is reported running again, and both "
            + "copies have run for 60 s.",
        Spares = "Tasks that only share a name; different commands under one name; one copy is "
            + "being killed.",
        Remedy = "Keep one copy, and KILL the other. A KILL of an unreachable task has no effect, "
            + "so repeat it when the task returns.",
        Source = HighAvailability,
        DependsOnTime = true,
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
            _losses.Set(task.Id.Value, seen.Entry);
        }
        else if (wasMissing && seen.IsGenuine && status.State == TaskState.Running)
        {
            var lostEntry = _losses.Find(task.Id.Value) ?? task.StateEntry;
            _returned[task] = new TaskReturn(lostEntry, Now, seen.Entry);
        }
    }

    public override TimeSpan? FindTimeToError(SeenStream stream)
    {
        if (_returned.Count == 0)
        {
            return null;
        }

        var byReplica = Framework.Record.Tasks.ToLookup(task => task.Replica);
        var ages =
            from pair in _returned
            let copy = Runs(pair.Key) ? FindReplacement(pair.Key, pair.Value, byReplica) : null
            where copy is not null && Runs(copy)
            select (TimeSpan?)Framework.Since(Durations.Max(pair.Value.At, copy.StateSince));
        return Repeats.Minute - ages.Max();
    }

    public override bool IsWaiting(SeenStream stream) => FindTimeToError(stream) is not null;

    public override void OnTick(SeenStream stream)
    {
        // Throttle the search for duplicates: it scans all tasks, and a duplicate may stay in
        // staging for long.
        if (Now - _searchedAt < SearchInterval)
        {
            return;
        }

        ILookup<int, ClusterTask>? byReplica = null;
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

            byReplica ??= Framework.Record.Tasks.ToLookup(task => task.Replica);
            if (FindReplacement(old, back, byReplica) is not { } copy)
            {
                _returned.Remove(old);
                continue;
            }

            if (!Runs(copy) || Framework.Since(copy.StateSince) <= Repeats.Minute)
            {
                continue;
            }

            _returned.Remove(old);
            var claim = new Claim(
                old.Id.Value,
                $"{LabelOf(old.Id.Value)} came back {Text(Now - back.At)} ago, and "
                    + $"{LabelOf(copy.Id.Value)}, which replaced it, runs too",
                back.LostEntry,
                copy.LaunchEntry,
                back.Entry);
            Report(claim with { Waited = Repeats.Minute });
        }
    }

    /// <summary>Whether a state means that the task is missing. Without an agent id, KILL and
    /// RECONCILE report an unreachable task as TASK_UNKNOWN.</summary>
    private static bool IsMissing(TaskState? state) =>
        state is TaskState.Unreachable or TaskState.Lost or TaskState.Unknown;

    /// <summary>Finds the live replacement of a task that has come back. A name alone does not make
    /// it the same job.</summary>
    private SeenTask? FindReplacement(
        SeenTask old, TaskReturn back, ILookup<int, ClusterTask> byReplica)
    {
        var record = Framework.Tasks.FindRunning(old);
        var newest = byReplica[record?.Replica ?? 0].LastOrDefault(
            task => task.LaunchedAt > record?.LaunchedAt && !task.State.IsTerminal());
        if (newest is not { Replaces.IsCertain: true }
            || Framework.Tasks.Find(newest.Id) is not { IsKillAsked: false } copy
            || copy.LaunchedAt > back.At)
        {
            return null;
        }

        var stem = WorkKey.StemOf(old.Id.Value);
        var hasSameStem = !stem.IsEmpty && stem.SequenceEqual(WorkKey.StemOf(copy.Id.Value));
        var tasks = Framework.Tasks;
        var hasSameCommand = SeenTasks.AreSame(tasks.FindCommand(old), tasks.FindCommand(copy));
        return hasSameStem || hasSameCommand ? copy : null;
    }

    private bool Runs(SeenTask task) =>
        task.State == TaskState.Running && Framework.Tasks.FindRunning(task) is not null;

    private readonly record struct TaskReturn(long LostEntry, TimeSpan At, long Entry);
}
