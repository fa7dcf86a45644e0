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

        if (status.State == TaskState.Lost && IsDrawnToRecover(task))
        {
            LoseTemporarily(task, status);
        }
        else
        {
            LoseForGood(task, status);
        }
    }

    /// <summary>Recovers a task that was reported lost but kept running. From now on it gets new
    /// random draws.</summary>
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

    private bool IsDrawnToRecover(ClusterTask task)
    {
        // A real task whose process has ended cannot run on.
        var draw = simulator.Random.Uniform("lost_recovered", task.Subject, task.IdUse);
        return !task.HasFinishedByItself && draw < simulator.Ratios.RatioTaskLostRecovered;
    }

    private void LoseTemporarily(ClusterTask task, TaskStatusInfo status)
    {
        task.Stage = TaskStage.TemporarilyLost;
        simulator.TaskChecks.Pause(task);
        task.IsLostByDraw = true;
        simulator.StatusUpdateManager.Hold(task);
        simulator.Tasks.Lose(task, status, TaskPlace.Unreachable);
        simulator.TaskLifecycle.Wait(
            task, "delay_recovered", simulator.Ratios.DelayTaskLostRecovered);
    }

    private void LoseForGood(ClusterTask task, TaskStatusInfo status)
    {
        simulator.TaskLifecycle.Stop(task);
        task.IsLostByDraw = true;
        simulator.StatusUpdateManager.Hold(task);
        simulator.Tasks.Lose(task, status, PlaceOf(task, status.State));
        simulator.StatusUpdateManager.Drop(task);
        simulator.Executors.OnTaskEnded(task);
    }
}
