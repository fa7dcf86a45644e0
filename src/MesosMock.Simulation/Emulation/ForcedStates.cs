using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Emulation;

/// <summary>
/// Forces states on tasks. A state is reported as its usual source would report it, and the task's
/// lifecycle continues from there.
/// </summary>
internal sealed class ForcedStates(Simulator simulator)
{
    /// <summary>Whether the task's terminal state was reported or is about to be.</summary>
    public static bool IsOver(ClusterTask task) =>
        task.State.IsTerminal() || task.AgentState.IsTerminal();

    /// <summary>Why a state cannot be forced on a task; null if it can.</summary>
    public string? Refuse(ClusterTask task, TaskState state)
    {
        var isUnreachable = task.Place == TaskPlace.Unreachable && !IsOver(task);
        var needsRecovery = isUnreachable && !IsReportedForLostTasks(state);
        if (!needsRecovery)
        {
            return null;
        }

        if (!task.Agent.IsRegistered)
        {
            return "its agent is unreachable";
        }

        var hasResources =
            task.HoldsResources || simulator.Allocator.IsObtainable(task.Agent, task.Resources);
        return hasResources ? null : "others use its resources by now";
    }

    /// <summary>Forces a task into a state, unless that is no longer allowed.</summary>
    /// <param name="task">A task; if it has ended already, the update breaks the protocol.</param>
    /// <param name="state">The state.</param>
    /// <param name="reason">The reason to give; null for the usual one.</param>
    /// <param name="message">The message to give; null for the usual one.</param>
    /// <param name="followsCapabilities">Whether a framework without PARTITION_AWARE gets TASK_LOST
    /// in place of a state of that capability.</param>
    public void Force(
        ClusterTask task,
        TaskState state,
        TaskStatusReason? reason,
        string? message,
        bool followsCapabilities)
    {
        if (Refuse(task, state) is not null)
        {
            return;
        }

        var sent = StateCapabilities.ChooseToSend(task, state, followsCapabilities, simulator.Now);
        var usual = reason is { } given
            ? simulator.Reasons.StatusOf(task, state, given) with { State = sent }
            : simulator.Reasons.UsualStatusOf(task, state, sent);
        var status = message is null ? usual : usual with { Message = message };
        if (IsOver(task))
        {
            ReportAfterEnd(task, status);
        }
        else if (TaskStatusFactory.IsFromMaster(status))
        {
            ReportByMaster(task, status);
        }
        else
        {
            ReportByAgent(task, status);
        }
    }

    /// <summary>
    /// An agent re-registers with tasks that the master was made to consider lost. They are
    /// recovered, except those whose resources are in use by now.
    /// </summary>
    public void FindLostByMaster(Agent agent)
    {
        foreach (var task in agent.TasksLostByMaster.ToArray())
        {
            if (simulator.Tasks.CanReturn(task)
                && simulator.Allocator.IsFree(agent, task.Resources))
            {
                agent.Tasks.TryAdd((task.Framework.Id, task.Id), task);
                simulator.Tasks.Return(task, simulator.Statuses.OfReturned(task));
                Advance(task, task.AgentState);
            }
        }
    }

    /// <summary>Whether only the master reports a state, even of a task that it lost.</summary>
    private static bool IsReportedForLostTasks(TaskState state) => state is TaskState.Unknown
        or TaskState.Unreachable or TaskState.Lost or TaskState.GoneByOperator;

    /// <summary>Sends the framework a forced status for a task that has already ended, without
    /// changing the task.</summary>
    private void ReportAfterEnd(ClusterTask task, TaskStatusInfo status)
    {
        if (TaskStatusFactory.IsFromMaster(status))
        {
            simulator.Tasks.SendMasterUpdate(task, status);
        }
        else
        {
            task.Agent.Tasks.TryAdd((task.Framework.Id, task.Id), task);
            simulator.StatusUpdateManager.ReportAgain(task, status);
        }
    }

    private void ReportByMaster(ClusterTask task, TaskStatusInfo status)
    {
        if (status.State is TaskState.Unknown)
        {
            simulator.Tasks.SendMasterUpdate(task, status);
            return;
        }

        if (status.State is TaskState.Unreachable)
        {
            LoseAtMaster(task, status);
            return;
        }

        if (!status.State.IsTerminal())
        {
            Revive(task);
            simulator.Tasks.Update(task, status, status.State);
            simulator.Tasks.SendMasterUpdate(task, status);
            Advance(task, status.State);
            return;
        }

        simulator.TaskLifecycle.Stop(task);
        task.IsLostByDraw = true;
        var place = task.Place == TaskPlace.Tracked
            ? EmulatedTaskLoss.PlaceOf(task, status.State)
            : TaskPlace.Completed;
        TaskTable.Forget(task);
        simulator.Tasks.Lose(task, status, place);
        simulator.StatusUpdateManager.Drop(task);
        simulator.Executors.OnTaskEnded(task);
    }

    /// <summary>
    /// The master considers the task lost, but the agent still has it. It is recovered when the
    /// agent next re-registers.
    /// </summary>
    private void LoseAtMaster(ClusterTask task, TaskStatusInfo status)
    {
        if (task.Place != TaskPlace.Tracked)
        {
            simulator.Tasks.SendMasterUpdate(task, status);
            return;
        }

        simulator.TaskLifecycle.Stop(task);
        task.IsLostByDraw = true;
        simulator.Tasks.Lose(task, status, TaskPlace.Unreachable);
        simulator.StatusUpdateManager.Drop(task);
        task.Agent.TasksLostByMaster.Add(task);
    }

    private void ReportByAgent(ClusterTask task, TaskStatusInfo status)
    {
        Revive(task);
        if (status.State.IsTerminal())
        {
            simulator.TaskLifecycle.End(task, status);
            return;
        }

        simulator.StatusUpdateManager.Report(task, status);
        Advance(task, status.State);
    }

    private void Advance(ClusterTask task, TaskState state)
    {
        if (state == TaskState.Killing)
        {
            simulator.TaskKills.AdvanceKilling(task);
            return;
        }

        var stage = state switch
        {
            TaskState.Staging => TaskStage.Staging,
            TaskState.Starting => TaskStage.Starting,
            _ => TaskStage.Running,
        };
        simulator.TaskLifecycle.AdvanceFrom(task, stage);
    }

    /// <summary>Recovers a task that its agent reports and the master considers lost.</summary>
    private void Revive(ClusterTask task)
    {
        if (task.Place == TaskPlace.Unreachable && simulator.Tasks.CanReturn(task))
        {
            var hasResources =
                task.HoldsResources || simulator.Allocator.IsFree(task.Agent, task.Resources);
            if (!hasResources)
            {
                simulator.Offers.RescindAll(task.Agent);
            }

            simulator.Tasks.Retrack(task);
            task.Agent.Tasks.TryAdd((task.Framework.Id, task.Id), task);
        }
    }
}
