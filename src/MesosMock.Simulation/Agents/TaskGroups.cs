using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Agents;

/// <summary>How a task group ends as a whole when its agent fails one of its tasks.</summary>
internal static class TaskGroups
{
    /// <summary>Whether a task is in a task group of an emulated executor. A real executor handles
    /// its groups by itself.</summary>
    public static bool IsInEmulatedGroup(ClusterTask task) =>
        task is { Group: not null, Executor: { Process: null, IsTerminating: false } };

    /// <summary>Ends a task of a group with a failure from its agent that leaves the executor
    /// alive.</summary>
    public static void EndByAgent(ClusterTask task, TaskStatusInfo status, Simulator simulator)
    {
        var lifecycle = simulator.TaskLifecycle;
        if (status.Reason == TaskStatusReason.ContainerLaunchFailed)
        {
            // The executor launches nested containers, so it reports their failure, and kills the
            // rest of the group (src/launcher/default_executor.cpp, waited).
            var report = simulator.Statuses.FromExecutor(task, status.State, status.Message);
            lifecycle.Finish(task, report with { Reason = status.Reason });
            return;
        }

        // An agent delivers all tasks of a group or none (src/slave/slave.cpp, Slave::__run).
        lifecycle.Finish(task, status);
        foreach (var member in task.Group ?? [])
        {
            if (member.Stage < TaskStage.Starting && status.Reason is { } reason)
            {
                lifecycle.Finish(member, simulator.Reasons.StatusOf(member, status.State, reason));
            }
        }

        simulator.TaskKills.KillRestOfGroup(task);
    }
}
