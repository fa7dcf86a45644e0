using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Emulation;

/// <summary>
/// Loss of a single task by random draw, reported as a master reports the loss of a whole agent
/// (src/master/master.cpp, Master::_markUnreachable and Master::markGone).
/// </summary>
internal sealed class EmulatedTaskLoss(Simulator simulator)
{
    /// <summary>
    /// Only the master sees the task disappear; its agent is not involved. If the master has marked
    /// the whole agent unreachable, it finds the task missing when the agent re-registers.
    /// </summary>
    public void LoseAtMaster(ClusterTask task, TaskStatusInfo status)
    {
        if (task.Place != TaskPlace.Tracked)
        {
            simulator.TaskLifecycle.Discard(task);
            return;
        }

        var willReturn = status.State == TaskState.Lost
            && simulator.Random.Uniform("lost_recovered", task.Subject, task.IdUse)
                < simulator.Ratios.RatioTaskLostRecovered;
        if (willReturn)
        {
            task.Stage = TaskStage.TemporarilyLost;
            simulator.TaskChecks.Pause(task);
        }
        else
        {
            simulator.TaskLifecycle.Stop(task);
        }

        task.IsLostByDraw = true;
        simulator.StatusUpdateManager.Hold(task);
        var place = willReturn ? TaskPlace.Unreachable : PlaceOf(task, status.State);
        simulator.Tasks.Lose(task, status, place);
        if (willReturn)
        {
            simulator.TaskLifecycle.Wait(
                task, "delay_recovered", simulator.Ratios.DelayTaskLostRecovered);
            return;
        }

        simulator.StatusUpdateManager.Drop(task);
        simulator.Executors.OnTaskEnded(task);
    }

    /// <summary>The task was running all the time. From now on it gets new random draws.</summary>
    public void Recover(ClusterTask task)
    {
        if (!simulator.Tasks.CanReturn(task))
        {
            simulator.TaskLifecycle.Discard(task);
            return;
        }

        task.IdUse = simulator.TaskIdUses.Next(task.Subject);
        task.UpdatesMade = 0;
        task.Stage = TaskStage.Running;
        simulator.TaskLifecycle.Wait(
            task, "delay_end", task.Plan?.RunFor ?? simulator.Ratios.DelayTaskNextState);
        if (task.Agent.IsRegistered)
        {
            simulator.Tasks.Return(task, simulator.Statuses.OfReturned(task));
            simulator.StatusUpdateManager.ResumeSending(task);
        }

        simulator.TaskChecks.Resume(task);
    }

    /// <summary>
    /// The master's list for a lost task. Lost tasks are listed as unreachable only for frameworks
    /// without PARTITION_AWARE; for others TASK_LOST is final.
    /// </summary>
    public static TaskPlace PlaceOf(ClusterTask task, TaskState state) => state switch
    {
        TaskState.Unreachable => TaskPlace.Unreachable,
        TaskState.Lost when !task.Framework.Has(Capabilities.PartitionAware) =>
            TaskPlace.Unreachable,
        _ => TaskPlace.Completed,
    };
}
