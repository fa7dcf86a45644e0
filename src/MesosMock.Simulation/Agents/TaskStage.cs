using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Agents;

internal enum TaskStage
{
    /// <summary>The agent has the task; nothing was reported yet.</summary>
    Launched,

    /// <summary>TASK_STAGING was reached.</summary>
    Staging,

    /// <summary>The executor has the task, and may have reported TASK_STARTING.</summary>
    Starting,

    /// <summary>TASK_RUNNING was reported.</summary>
    Running,

    /// <summary>The task was lost by a random draw and will be recovered.</summary>
    TemporarilyLost,

    /// <summary>Nothing more happens to the task.</summary>
    Ended,
}

internal sealed class NextTaskStage(ClusterTask task) : Timer
{
    public override void Fire(Simulator simulator) => simulator.TaskLifecycle.Advance(task);
}

internal sealed class EarlyEnd(ClusterTask task, Func<TaskStatusInfo> makeStatus) : Timer
{
    public override void Fire(Simulator simulator)
    {
        if (task.Stage != TaskStage.Ended)
        {
            simulator.TaskLifecycle.End(task, makeStatus());
        }
    }
}
