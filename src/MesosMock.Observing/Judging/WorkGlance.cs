using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>What is seen of the framework under test.</summary>
/// <param name="Framework">The framework; null if there is none.</param>
/// <param name="Work">Its work.</param>
internal sealed record TestedWork(FrameworkId? Framework, SeenWork Work)
{
    /// <summary>Its jobs, also after it has left; null if it has had none.</summary>
    public JobsView? Jobs { get; init; }
}

/// <summary>Observes the present tasks of a framework that has no judge, as a judge would if a
/// failure came now.</summary>
internal sealed class WorkGlance(Observers observers)
{
    // A console asks with each frame, so many tasks are counted only once in this time.
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(2);

    private (Framework Framework, TimeSpan At, SeenWork Work)? _last;

    public SeenWork Take(Framework framework)
    {
        var now = observers.RealTime.Now;
        var isLarge = framework.Tasks.Count > Steadiness.CensusTasksMax;
        if (isLarge && _last is { } last && last.Framework == framework && now - last.At < Pause)
        {
            return last.Work;
        }

        var finished = observers.FinishedWork;
        var live = framework.Tasks.Where(Steadiness.IsLive);
        var services = live.Count(task => !task.IsKillAsked && finished.IsService(task));
        var work = SeenWork.Of(observers.Cluster.Options) with
        {
            Services = services,
            HasOnlyJobs = services == 0
                && live.Concat(framework.CompletedTasks).Any(task => !finished.IsService(task)),
            IsFollowedByOtherWork = finished.IsFollowedByOtherWork(framework),
            IsProbed = observers.Probe is not null,
        };
        _last = (framework, now, work);
        return work;
    }
}
