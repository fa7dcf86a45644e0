using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>Observes one framework's tasks for its <see cref="Judging.Expectation"/>, and tells its
/// services from its jobs accordingly.</summary>
internal sealed class TaskKinds(Presence presence, Observers observers)
{
    private bool _hasFinishedJob;

    public Expectation Expectation { get; private set; } = Expectation.Of(new(), SeenWork.None);

    /// <summary>Whether the tasks with a run time count as services, since it has no others.
    /// </summary>
    public bool TakesJobsAsServices { get; private set; }

    /// <summary>Whether the framework has had tasks that end by themselves.</summary>
    public bool HasJobs { get; private set; }

    /// <summary>Changes whenever a service may have become a job.</summary>
    public ServiceBasis Basis =>
        new(Expectation.AreAllTasksJobs, TakesJobsAsServices, Finished.Lessons);

    private Framework Framework => presence.Framework;

    private FinishedWork Finished => observers.FinishedWork;

    public bool IsService(ClusterTask task) =>
        !Expectation.AreAllTasksJobs && (TakesJobsAsServices || Finished.IsService(task));

    /// <param name="settings">What the judge's caller knows.</param>
    /// <param name="design">What is stated.</param>
    /// <param name="services">How many services the framework keeps running.</param>
    public void Update(JudgeSettings settings, FrameworkDesign design, int services)
    {
        var seen = SeenWork.Of(observers.Cluster.Options) with
        {
            Services = services,
            HasOnlyJobs = HasJobs && services == 0,
            HasFinishedJob = _hasFinishedJob,
            HasFlow = HasJobs && observers.Jobs.Of(Framework).Flow.HasFlowed,
            IsFollowedByOtherWork = Finished.IsFollowedByOtherWork(Framework),
            IsProbed = !settings.IsBystander && observers.Probe is not null,
        };
        var expectation = Expectation.Of(design, seen);
        Expectation = settings.Kind is { } kind ? expectation.Inheriting(kind) : expectation;
        TakesJobsAsServices &= Expectation.MayTakeJobsAsServices;
    }

    /// <param name="tasks">The present tasks.</param>
    /// <param name="isLearning">Whether the judge has no baseline yet.</param>
    public void Observe(TaskSurvey tasks, bool isLearning)
    {
        if (!_hasFinishedJob && (isLearning || TakesJobsAsServices || tasks.Services is []))
        {
            _hasFinishedJob = Framework.CompletedTasks.Any(IsFinishedJob);
        }

        HasJobs |= tasks.Jobs.Count > 0 || (tasks.Services is [] && _hasFinishedJob);
    }

    /// <summary>Counts tasks with a run time as services only if the user has stated replicas, and
    /// the framework has no other tasks.</summary>
    public void FollowStatement() => TakesJobsAsServices =
        Expectation.Stated.Replicas is not null && !Framework.Tasks.Any(Finished.IsService);

    /// <summary>A task with a run time of an hour may be a service, so it counts as one until such
    /// a task finishes. It is a job from the start if the framework also has tasks without a run
    /// time, or if those are its stated replicas.</summary>
    public void Learn(bool ignoresJobs)
    {
        var allTasks = Framework.Tasks.Concat(Framework.CompletedTasks);
        var isMixed = Framework.Tasks.Any(Finished.IsService)
            && (Expectation.Stated.Replicas is not null
                || allTasks.Any(task => task.Plan is not null && !Finished.IsService(task)));
        TakesJobsAsServices = !ignoresJobs && !isMixed && Expectation.MayTakeJobsAsServices;
    }

    private bool IsFinishedJob(ClusterTask task) => task.State == TaskState.Finished
        && (Expectation.AreAllTasksJobs || !Finished.IsService(task));
}

/// <summary>The observations by which a judge tells services from jobs.</summary>
internal readonly record struct ServiceBasis(
    bool AreAllTasksJobs, bool TakesJobsAsServices, long Lessons);
