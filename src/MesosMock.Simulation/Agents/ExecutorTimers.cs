using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Agents;

/// <summary>
/// Kills an executor that was asked to shut down and still runs after its grace period
/// (src/slave/slave.cpp, Slave::shutdownExecutorTimeout).
/// </summary>
internal sealed class ShutdownTimer(Executor executor) : Timer
{
    public override void Fire(Simulator simulator) => simulator.Executors.Destroy(executor);
}

/// <summary>The timer for an idle executor's exit, and then for its agent noticing the
/// exit.</summary>
internal sealed class IdleExit(Executor executor) : Timer
{
    /// <summary>
    /// How long an agent takes to see that a process ended. Updates that are acknowledged at once
    /// have arrived by then (3rdparty/libprocess/include/process/reap.hpp, MAX_REAP_INTERVAL).
    /// </summary>
    private static readonly TimeSpan NoticeTime = TimeSpan.FromSeconds(1);

    /// <summary>
    /// The default executor exits as soon as its agent has its updates. An agent with few
    /// processes polls them every 0.1 s, so on average it notices an exit after half of that
    /// (src/launcher/default_executor.cpp, _shutdown;
    /// 3rdparty/libprocess/src/reap.cpp, MIN_REAP_INTERVAL).
    /// </summary>
    private static readonly TimeSpan NoticeTimeOfDefault = TimeSpan.FromMilliseconds(50);

    public bool HasExited { get; private set; }

    public void Exit(Simulator simulator)
    {
        if (!HasExited)
        {
            HasExited = true;
            var delay = executor.IsDefault ? NoticeTimeOfDefault : NoticeTime;
            simulator.Timers.Set(this, simulator.Now + delay);
        }
    }

    public override void Fire(Simulator simulator)
    {
        // This timer fires twice: when the idle executor exits, and when its agent notices the
        // exit.
        if (HasExited)
        {
            simulator.Executors.End(executor, status: 0);
        }
        else if (executor.LiveTasks.Count == 0)
        {
            Exit(simulator);
        }
    }
}

/// <summary>The timer for a simulated executor's scheduled exit, which happens even if it still
/// runs tasks.</summary>
/// <param name="executor">The executor.</param>
/// <param name="status">The wait status; null if the agent kills the executor because it did not
/// register.</param>
internal sealed class PlannedExit(Executor executor, int? status) : Timer
{
    public static PlannedExit ForRegistrationTimeout(Executor executor) =>
        new(executor, status: null);

    public override void Fire(Simulator simulator)
    {
        if (status is { } given)
        {
            simulator.FailureSources.BeforeExit(executor, given);
            simulator.Executors.End(executor, given);
        }
        else
        {
            executor.LiveTasks.ForEach(simulator.FailureSources.BeforeRegistrationTimeout);
            KillForRegistrationTimeout(simulator);
        }
    }

    /// <summary>Kills an executor that did not register in time (src/slave/slave.cpp,
    /// Slave::registerExecutorTimeout).</summary>
    private void KillForRegistrationTimeout(Simulator simulator)
    {
        executor.Termination = executor.LiveTasks is [var task, ..]
            ? simulator.Reasons.StatusOf(
                task, TaskState.Failed, TaskStatusReason.ExecutorRegistrationTimeout)
            : null;
        simulator.Executors.Destroy(executor);
    }
}
