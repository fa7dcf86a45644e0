using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>The limits by which a framework is judged steady; all times are real.</summary>
internal static class Steadiness
{
    /// <summary>With more tasks than this, only a task's name says which work it does, since
    /// reading all ids would slow the cluster.</summary>
    public const int CensusTasksMax = 5_000;

    /// <summary>How long a framework must stay unchanged before the judge learns its replica count.
    /// One that starts one task per round of offers pauses for 5 s.</summary>
    public static readonly TimeSpan LearningTime = TimeSpan.FromSeconds(10);

    /// <summary>How long the expected number of replicas must run before a starting framework
    /// counts as steady.</summary>
    public static readonly TimeSpan StartTime = TimeSpan.FromSeconds(2);

    /// <summary>How long a batch framework that stays subscribed must run no task before its work
    /// counts as over. A service that is slow to launch again must not look like finished work.
    /// </summary>
    public static readonly TimeSpan JobEndTime = TimeSpan.FromSeconds(35);

    /// <summary>The most time between seeing a framework's process exit and seeing its stream
    /// close, in either order.</summary>
    public static readonly TimeSpan ExitTime = TimeSpan.FromSeconds(2);

    /// <summary>How long a recovery may take, unless the user says otherwise.</summary>
    public static readonly TimeSpan RecoveryTimeout = TimeSpan.FromMinutes(2);

    public static readonly TimeSpan AcknowledgementTime = TimeSpan.FromSeconds(10);

    public static bool IsBusy(ClusterTask task) =>
        task.State is TaskState.Staging or TaskState.Starting or TaskState.Killing;

    public static bool IsLive(ClusterTask task) => task.State.IsLive();
}

/// <summary>What a caller tells its judge, beside what is stated and what the judge sees.</summary>
internal record JudgeSettings
{
    /// <summary>The kind that an earlier run has found; null to let the tasks show it. For a batch
    /// framework, the judge expects all its work.</summary>
    public FrameworkKind? Kind { get; init; }

    /// <summary>Whether this framework is a bystander, not the framework under test.</summary>
    public bool IsBystander { get; init; }

    /// <summary>The number of tasks that must run before the framework's baseline is learned; null
    /// for any.</summary>
    public int? Replicas { get; init; }

    /// <summary>What is stated about the framework; null for what the cluster's options say.
    /// </summary>
    public FrameworkDesign? Design { get; init; }

    /// <summary>A batch framework's outcome without faults; null while that outcome is learned.
    /// </summary>
    public JobOutcome? Job { get; init; }

    /// <summary>Whether all actions belong to one test, so that the next one forgets no lost job.
    /// </summary>
    public virtual bool IsOneTest => false;

    /// <summary>Whether a run without failures has shown that the framework keeps its numbers of
    /// tasks.</summary>
    public virtual bool HasRunUndisturbed => false;

    /// <summary>Whether the test itself decides when jobs come or end, so that their flow says
    /// nothing.</summary>
    public bool SetsFlow { get; init; }

    /// <summary>Whether the caller is finding out how many services the framework keeps, so that
    /// any further one is a problem.</summary>
    public bool CountsServices { get; init; }

    /// <summary>Whether the judge ignores jobs, which end by themselves.</summary>
    public bool IgnoresJobs { get; init; }

    /// <summary>Whether the framework may have a reason to kill a healthy task or to launch it
    /// again.</summary>
    public bool MayReplaceTasks { get; init; }

    /// <summary>Whether the judge only serves a framework's line on the screen. It must not point
    /// the condition <c>healthy</c> at its framework, or looking would change verdicts.</summary>
    public bool OnlyWatches { get; init; }
}
