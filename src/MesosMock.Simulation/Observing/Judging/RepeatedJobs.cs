using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Judging;

/// <summary>Finds the jobs that ran during a failure, finished, and were launched again. The two
/// runs need not overlap, as when the first one ends while no master leads.</summary>
internal sealed class RepeatedJobs
{
    // The jobs that ran for the first time when a failure came, by their work.
    private readonly Dictionary<TaskWork, ClusterTask> _firstRuns = [];

    // The work that had finished before. A new master forgets such tasks.
    private readonly HashSet<TaskWork> _finished = [];
    private Instant? _firstFinishAt;
    private long? _learnedFingerprint;
    private Instant _failureAt;
    private bool _runsWorkAgain;

    /// <summary>The names of the finished jobs that were launched again.</summary>
    public SortedSet<string> Unverified { get; } = new(StringComparer.Ordinal);

    /// <summary>Learns which work has finished, and whether the framework runs work again without
    /// a failure. That cannot wait for the action, since a failover removes the ended tasks.
    /// </summary>
    public void OnSteady(Framework framework, TaskSurvey tasks)
    {
        if (!IsFollowed(tasks) || tasks.Fingerprint == _learnedFingerprint)
        {
            return;
        }

        _learnedFingerprint = tasks.Fingerprint;
        if (_firstRuns.Count + _finished.Count > Steadiness.CensusTasksMax)
        {
            _firstRuns.Clear();
            _finished.Clear();
        }

        var finished = WorkHistory.TasksOf(framework).Where(IsFinished).ToList();
        var works = finished.Select(WorkHistory.WorkOf).ToHashSet();
        _finished.UnionWith(works);
        _firstFinishAt ??= finished.Min(task => task.OverAt);
        _runsWorkAgain |= works.Count < finished.Count || tasks.Jobs.Exists(
            job => !IsFinished(job) && _finished.Contains(WorkHistory.WorkOf(job)));
    }

    /// <summary>Takes note of the jobs that run when a failure comes.</summary>
    public void OnAction(TaskSurvey tasks, Instant now)
    {
        if (!IsFollowed(tasks))
        {
            return;
        }

        _failureAt = now;
        foreach (var runs in tasks.Jobs.Where(job => !IsFinished(job)).GroupBy(WorkHistory.WorkOf))
        {
            if (runs.ToList() is [var only] && !_finished.Contains(runs.Key))
            {
                _firstRuns.TryAdd(runs.Key, only);
            }
        }
    }

    /// <summary>Looks for second runs; call it when the framework's tasks have changed.</summary>
    /// <returns>Both runs of a job that was certainly meant to run once; none otherwise.</returns>
    public ClusterTask[] FindRepeated(Framework framework)
    {
        ClusterTask[] repeated = [];
        var launched = _firstRuns.Count == 0 ? [] : WorkHistory.TasksOf(framework);
        foreach (var task in launched.Where(task => task.LaunchedAt >= _failureAt))
        {
            var work = WorkHistory.WorkOf(task);
            if (!_firstRuns.TryGetValue(work, out var first))
            {
                NoteIfFinishedBefore(task, work, framework);
                continue;
            }

            if (first == task || first.AgentState != TaskState.Finished || WasReportedLost(first))
            {
                continue;
            }

            Unverified.Add(first.Info.Name);
            if (IsForgottenJob(first, task, framework))
            {
                repeated = [first, task];
            }
        }

        return _runsWorkAgain ? [] : repeated;
    }

    /// <summary>Work that had finished before the failure runs again. That is the first repetition
    /// of a periodic job, or comes from a stale checkpoint.</summary>
    private void NoteIfFinishedBefore(ClusterTask task, TaskWork work, Framework framework)
    {
        if (!_finished.Contains(work) || IsFinished(task))
        {
            return;
        }

        if (!_runsWorkAgain && IsLaunchedOnNewStream(task, framework))
        {
            Unverified.Add(task.Info.Name);
        }

        _runsWorkAgain = true;
    }

    private bool IsLaunchedOnNewStream(ClusterTask task, Framework framework) =>
        framework.ReregisteredAt >= _failureAt && task.LaunchedAt >= framework.ReregisteredAt;

    private static bool IsFollowed(TaskSurvey tasks) =>
        tasks.Jobs.Count is > 0 and <= Steadiness.CensusTasksMax;

    private static bool IsFinished(ClusterTask task) => task.State == TaskState.Finished;

    /// <summary>A framework that was told of a job's loss has a reason to run it again.</summary>
    private static bool WasReportedLost(ClusterTask job) => !IsFinished(job)
        || job.Earlier.Any(old => old.Status.State is TaskState.Unreachable or TaskState.Lost);

    /// <summary>Whether a queue has launched a job again because it subscribed again. Periodic jobs
    /// all begin at the start, while a queue takes new work when a job has finished.</summary>
    private bool IsForgottenJob(ClusterTask first, ClusterTask second, Framework framework) =>
        first.LaunchedAt >= _firstFinishAt && IsLaunchedOnNewStream(second, framework);
}
