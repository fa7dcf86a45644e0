using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Judging;

/// <summary>Decides whether a failed job is shown as "waiting" for its retry or as "lost". It is
/// waiting for as long as a judge would wait before it calls the framework weak.</summary>
internal sealed class RetryWaits(Simulator simulator)
{
    // When a judge last found that the framework could not retry a job.
    private Instant _hinderedAt;

    // Jobs that failed before this moment stay "lost", even if offers are withheld later.
    private Instant _overdueUntil;

    private bool MayWait =>
        simulator.Options.Design.RetriesJobs is not false
        && simulator.Observers.Scheduler.View is not { State: SchedulerState.Exited };

    /// <summary>A judge has found that the framework cannot retry a job now.</summary>
    public void OnHindered()
    {
        _overdueUntil = FindOverdueUntil();
        _hinderedAt = simulator.Now;
    }

    public JobsView? Describe(JobAccount account, FrameworkId framework)
    {
        var view = account.View;
        if (view is not { Lost: > 0 } || !MayWait
            || simulator.FrameworkTable.Completed.Any(gone => gone.Id == framework))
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
        var patience = JobJudge.PatienceOf(simulator.Options.Design) * simulator.Clock.Speed;
        var hasHadTime =
            simulator.Now - _hinderedAt >= patience && !simulator.Observers.TimeLimits.AreOff;
        return hasHadTime ? simulator.Now + -patience : _overdueUntil;
    }
}
