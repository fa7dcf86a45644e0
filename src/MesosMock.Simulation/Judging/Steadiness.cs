using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Judging;

/// <summary>The limits by which a framework is judged steady; all times are real.</summary>
internal static class Steadiness
{
    /// <summary>With more tasks only their numbers are compared, where a census would delay the
    /// cluster.</summary>
    public const int CensusTasksMax = 5_000;

    /// <summary>The calm time while the number of replicas is not known yet. A framework that
    /// starts one task for each round of offers pauses for 5 s.</summary>
    public static readonly TimeSpan LearningTime = TimeSpan.FromSeconds(10);

    /// <summary>How long a known number of replicas must run at a start.</summary>
    public static readonly TimeSpan StartTime = TimeSpan.FromSeconds(2);

    /// <summary>How long a batch job that stays subscribed must run no task before its work counts
    /// as over. A service that is slow to launch again must not look like a finished job.</summary>
    public static readonly TimeSpan JobEndTime = TimeSpan.FromSeconds(35);

    /// <summary>The end of a process and that of its stream are seen this far apart, in either
    /// order.</summary>
    public static readonly TimeSpan ExitTime = TimeSpan.FromSeconds(2);

    /// <summary>How long a recovery may take, unless the user says otherwise.</summary>
    public static readonly TimeSpan RecoveryTimeout = TimeSpan.FromMinutes(2);

    public static readonly TimeSpan AcknowledgementTime = TimeSpan.FromSeconds(10);

    public static bool IsBusy(ClusterTask task) =>
        task.State is TaskState.Staging or TaskState.Starting or TaskState.Killing;

    public static bool IsLive(ClusterTask task) => task.State == TaskState.Running || IsBusy(task);
}

/// <summary>What a judge should expect of its framework.</summary>
internal record Expectation
{
    public FrameworkKind Kind { get; init; }

    /// <summary>Whether this framework is not the one that the user has described.</summary>
    public bool IsBystander { get; init; }

    /// <summary>The number of tasks that must run before the framework's baseline is learned; null
    /// for any.</summary>
    public int? Replicas { get; init; }

    /// <summary>
    /// The number of services that the framework ran on an earlier cluster. The same number needs
    /// no learning time; any other number is learned as usual. Null if there was no such cluster.
    /// </summary>
    public int? EarlierReplicas { get; init; }

    /// <summary>A batch job's outcome without faults; null while that outcome is learned.</summary>
    public JobOutcome? Job { get; init; }

    /// <summary>Whether the tasks that end by themselves are left out.</summary>
    public bool IgnoresJobs { get; init; }

    /// <summary>Whether the framework may have a reason to kill a healthy task or to launch it
    /// again.</summary>
    public bool MayReplaceTasks { get; init; }

    /// <summary>Whether the failure is known to give the framework no reason to kill or relaunch a
    /// healthy task.</summary>
    public bool MustKeepTasks { get; init; }
}
