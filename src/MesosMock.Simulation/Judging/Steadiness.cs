using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Judging;

/// <summary>The limits of a steady framework, in real time.</summary>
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

    /// <summary>How long a job that stays must run no task before its work counts as over. A
    /// service that is slow to launch again is not to look like one.</summary>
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

/// <summary>What a judge is told about its framework.</summary>
internal record Expectation
{
    public FrameworkKind Kind { get; init; }

    /// <summary>Whether it is another framework than the one that the user has described.
    /// </summary>
    public bool IsBystander { get; init; }

    /// <summary>The tasks that must run before its baseline is learned; null for any.</summary>
    public int? Replicas { get; init; }

    /// <summary>The services that it ran on an earlier cluster. As many need no time to be learned;
    /// any other number is learned as usual. Null if there was no such cluster.</summary>
    public int? EarlierReplicas { get; init; }

    /// <summary>What a batch job does without faults; null while that is learned.</summary>
    public JobOutcome? Job { get; init; }

    /// <summary>Whether the tasks that end by themselves are left out.</summary>
    public bool IgnoresJobs { get; init; }

    /// <summary>Whether it may have a reason to kill a healthy task or to launch it again.
    /// </summary>
    public bool MayReplaceTasks { get; init; }

    /// <summary>Whether the failure is known to give it no such reason.</summary>
    public bool MustKeepTasks { get; init; }
}
