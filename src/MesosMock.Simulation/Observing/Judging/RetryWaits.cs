namespace MesosMock.Simulation.Judging;

/// <summary>Tells people the jobs that only wait for their retry from those that are lost. A job
/// waits for as long as a judge would wait before it calls the framework weak.</summary>
internal sealed class RetryWaits(Simulator simulator)
{
    private bool MayWait =>
        simulator.Options.Design.RetriesJobs is not false
        && simulator.Observers.Scheduler.View is not { State: SchedulerState.Exited };

    public JobsView? Describe(JobAccount account, Protocol.V1.FrameworkId framework)
    {
        var view = account.View;
        if (view is not { Lost: > 0 } || !MayWait
            || simulator.FrameworkTable.Completed.Any(gone => gone.Id == framework))
        {
            return view;
        }

        // The account lists the oldest loss first.
        var waiting = account.Lost.Count(job => IsWaiting(job, account));
        var firstWaiting = view.Listed.Count(job => job.Fate == JobFate.Lost) - waiting;
        var listed = view.Listed.Select((job, place) =>
            job with { IsWaiting = job.Fate == JobFate.Lost && place >= firstWaiting });
        return view with { Waiting = waiting, Listed = [.. listed] };
    }

    private bool IsWaiting(Job job, JobAccount account)
    {
        if (job.Failed is not { LostAt: { } lostAt, IsOverdue: false } launch)
        {
            return false;
        }

        var since = account.HinderedAt > lostAt ? account.HinderedAt : lostAt;
        var patience = JobJudge.PatienceOf(simulator.Options.Design) * simulator.Clock.Speed;

        // A later obstacle does not make a lost job wait again.
        launch.IsOverdue =
            simulator.Now - since >= patience && !simulator.Observers.TimeLimits.AreOff;
        return !launch.IsOverdue;
    }
}
