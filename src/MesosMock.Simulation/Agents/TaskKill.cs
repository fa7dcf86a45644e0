using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Agents;

/// <summary>Kills the process of a task: SIGTERM at once, SIGKILL after the grace period.</summary>
internal sealed class TaskKill(ClusterTask task, Instant startedAt, KillTrigger trigger) : Timer
{
    public KillTrigger Trigger => trigger;

    public Instant StartedAt { get; } = startedAt;

    /// <summary>Whether the process needs SIGKILL, because it outlives its grace period.</summary>
    public bool IsEscalated { get; set; }

    public override void Fire(Simulator simulator) => simulator.TaskKills.OnKillDue(task, this);
}

internal enum KillTrigger
{
    /// <summary>The task is killed because of a KILL, a drain, a shutdown, or the end of another
    /// task of its group.</summary>
    Request,

    /// <summary>The task is killed because it reached its `max_completion_time`.</summary>
    TimeLimit,

    /// <summary>The task's health checks failed too often in a row.</summary>
    Health,
}

/// <summary>The grace period of a process between SIGTERM and SIGKILL.</summary>
internal static class KillGrace
{
    /// <summary>The command executor's default kill grace period (Mesos
    /// src/launcher/executor.cpp).</summary>
    public static readonly TimeSpan Default = TimeSpan.FromSeconds(3);

    /// <summary>
    /// A task's grace period when its executor shuts down. A command executor knows the task's own
    /// policy, and else takes what its agent allows; the default executor uses neither
    /// (src/slave/slave.cpp, Slave::getExecutorInfo; src/launcher/executor.cpp, shutdown;
    /// src/launcher/default_executor.cpp).
    /// </summary>
    public static TimeSpan OfShutdown(ClusterTask task)
    {
        if (task.Executor is not null)
        {
            return Default;
        }

        var allowed = task.Agent.Flags.ExecutorShutdownGracePeriod - CommandExecutor.ShutdownBuffer;
        return task.Info.KillPolicy?.GracePeriod is { } own
            ? AtLeastZero(own)
            : Durations.Max(allowed, TimeSpan.Zero);
    }

    /// <summary>
    /// A kill's grace period: from the KILL's policy, else the task's, else the default; a drain
    /// may shorten it. The command executor's driver passes on neither the KILL's policy nor the
    /// drain's limit (src/exec/exec.cpp, ExecutorProcess::killTask).
    /// </summary>
    public static TimeSpan Of(ClusterTask task, KillPolicy? policy)
    {
        var usesDriver = task.Executor is null
            && !task.Agent.Flags.HasHttpCommandExecutor
            && !Containers.IsDockerTask(task);
        if (usesDriver)
        {
            return OfTask(task);
        }

        var grace = policy?.GracePeriod is { } requested ? AtLeastZero(requested) : OfTask(task);
        if (task.Agent.DrainKnownToAgent?.MaxGracePeriod is { } cap && cap < grace)
        {
            return cap;
        }

        return grace;
    }

    private static TimeSpan OfTask(ClusterTask task)
    {
        if (task.Info.KillPolicy?.GracePeriod is { } own)
        {
            return AtLeastZero(own);
        }

        // The Docker executor uses its own shutdown grace period (src/docker/executor.cpp,
        // killTask).
        var flags = task.Agent.Flags;
        return Containers.IsDockerTask(task) ? flags.ExecutorShutdownGracePeriod : Default;
    }

    private static TimeSpan AtLeastZero(DurationInfo grace) =>
        grace.Nanoseconds > 0 ? grace.ToTimeSpan() : TimeSpan.Zero;
}
