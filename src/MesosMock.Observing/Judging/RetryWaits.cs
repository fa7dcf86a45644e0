using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>Decides whether a failed job is "waiting" for its retry or "lost". It waits for a
/// quarter of the time limit, and for all of it while jobs that were launched later run.</summary>
internal sealed class RetryWaits(Observers observers)
{
    private readonly Queue<JobLaunch> _longWaits = new();

    // The live launches that came while a job was lost, and when the last such one ended.
    private readonly HashSet<JobLaunch> _ahead = [];
    private Instant? _aheadUntil;
    private long _launches;

    // When a judge last found that the framework could not retry a job.
    private Instant _hinderedAt;

    // Jobs that failed before this moment stay "lost", even if offers are withheld later.
    private Instant _overdueUntil;

    /// <summary>The newest lost launches whose retries came late, behind other jobs.</summary>
    public IEnumerable<JobLaunch> LongWaits => _longWaits;

    private TimeSpan Patience =>
        Limits.TimeForPass(Cluster.Options.Design) * Cluster.Clock.Speed;

    private bool MayWait =>
        Cluster.Options.Design.RetriesJobs is not false
        && observers.Scheduler.View is not { State: SchedulerState.Exited };

    private IClusterFacts Cluster => observers.Cluster;

    /// <summary>A judge has found that the framework cannot retry a job now.</summary>
    public void OnHindered()
    {
        _overdueUntil = FindOverdueUntil();
        _hinderedAt = Cluster.Now;
    }

    /// <summary>The framework has launched a job while another one is lost.</summary>
    public void OnLaunchAhead(JobLaunch launch)
    {
        _overdueUntil = FindOverdueUntil();
        _ahead.Add(launch);
        _launches++;
    }

    public void OnEnd(JobLaunch launch)
    {
        launch.PlaceAtEnd = _launches;
        if (_ahead.Remove(launch))
        {
            _aheadUntil = Cluster.Now;
        }
    }

    /// <summary>The job of a lost launch runs again, by a retry or by that launch's return.
    /// </summary>
    public void OnBack(JobLaunch lost)
    {
        var waited = (Cluster.Now - lost.LostAt).GetValueOrDefault();
        var returned = lost.Job.Launches.LastOrDefault(
            launch => launch.Fate == JobFate.Running && launch.BackAt == Cluster.Now);
        lost.Wait = new(waited, JobsAhead: _launches - lost.PlaceAtEnd, returned?.State);
        if (waited >= Patience && IsQueued(lost))
        {
            _longWaits.Enqueue(lost);
        }

        if (_longWaits.Count > JobsView.ListedMax)
        {
            _longWaits.Dequeue();
        }
    }

    /// <summary>Whether other jobs have followed a lost launch, and its job still waits.</summary>
    public bool IsQueued(JobLaunch lost) =>
        _launches > lost.PlaceAtEnd && lost.LostAt > FindOverdueUntil();

    public JobsView? Describe(JobAccount account, FrameworkId framework)
    {
        var view = account.View;
        if (view is not { Lost: > 0 } || !MayWait
            || Cluster.FrameworkTable.Completed.Any(gone => gone.Id == framework))
        {
            return view;
        }

        var overdueUntil = FindOverdueUntil();
        var waiting = account.Lost.Count(job => job.Failed?.LostAt > overdueUntil);

        // The account lists the oldest loss first.
        var firstWaiting = view.Listed.Count(job => job.Fate == JobFate.Lost) - waiting;
        var listed = view.Listed.Select((job, place) =>
            job with { IsWaiting = job.Fate == JobFate.Lost && place >= firstWaiting });
        return view with { Waiting = waiting, Listed = [.. listed] };
    }

    private Instant FindOverdueUntil()
    {
        var now = Cluster.Now;
        var isBusy = _ahead.Count > 0 || now - _aheadUntil < Patience;
        var limit = Cluster.Options.Design.Timeout ?? Steadiness.RecoveryTimeout;
        var wait = isBusy ? limit * Cluster.Clock.Speed : Patience;
        var until = now + -wait;
        var hasHadTime = until >= _hinderedAt && until >= observers.TimeLimits.OnAt;
        return hasHadTime && until > _overdueUntil ? until : _overdueUntil;
    }
}

/// <summary>How long a lost job has waited until it ran again.</summary>
/// <param name="Length">In the cluster's time.</param>
/// <param name="JobsAhead">How many other jobs were launched meanwhile.</param>
/// <param name="ReturnedAs">The state in which its lost task has come back; null after a retry.
/// </param>
internal sealed record RetryWait(TimeSpan Length, long JobsAhead, TaskState? ReturnedAs)
{
    /// <summary>Tells of this wait in place of a problem that has called the job lost.</summary>
    public Problem Replace(Problem ofLostJob) => ofLostJob with
    {
        Kind = ProblemKind.JobRetriedLate,
        Found = Length.TotalSeconds,
        Expected = JobsAhead,
        State = ReturnedAs ?? TaskState.Staging,
        Question = null,
    };
}
