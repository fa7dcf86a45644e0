using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>
/// The master's records of tasks: their lists, their states, and the updates about them.
/// </summary>
internal sealed class TaskTable(Simulator simulator)
{
    /// <summary>
    /// The number of statuses kept per task. Differs from Mesos, which keeps all: a task that is
    /// lost and recovered again and again would fill the memory.
    /// </summary>
    private const int StatusesMax = 100;

    public TaskOutcomeCounts Ends { get; } = new();

    public LargeTasks Large { get; } = new();

    /// <summary>Adds a validly launched task as staging; its scheduler gets no update.</summary>
    public void Add(ClusterTask task)
    {
        CountAsUsed(task);
        Track(task);
        Ends.Launched++;
        task.Agent.Launches++;
        task.Framework.Launches++;
        simulator.Observers.OnTaskLaunched(task);
        simulator.OperatorStreams?.Publish(OperatorEvents.TaskAdded(task), task);
    }

    /// <summary>Adds a task from a saved state, as if its agent had reported it.</summary>
    public void Inherit(ClusterTask task, TaskStatusInfo status)
    {
        task.LastReport = status;
        task.State = status.State;
        task.Statuses = [status];
        HoldResources(task);
        task.Framework.Succession.Prepare(task);
        task.Framework.Succession.Add(task);
        Track(task);
        simulator.OperatorStreams?.Publish(OperatorEvents.TaskAdded(task), task);
    }

    /// <summary>Forwards an agent's status update to the scheduler, then stores it in the master's
    /// task record (src/master/master.cpp, Master::statusUpdate).</summary>
    /// <param name="task">The task.</param>
    /// <param name="status">The update; the same object on every resend.</param>
    /// <param name="newest">The latest state that the agent knows; part of every update.</param>
    public void OnAgentUpdate(ClusterTask task, TaskStatusInfo status, TaskState newest)
    {
        simulator.Metrics.Count(MasterCounter.MessagesStatusUpdate);
        var isValid = task.Framework.IsConnected && task.Place == TaskPlace.Tracked;
        simulator.Metrics.Count(
            isValid ? MasterCounter.ValidStatusUpdates : MasterCounter.InvalidStatusUpdates);
        task.IsUpdateStateForgotten = false;
        Forward(task, status);
        if (task.Place != TaskPlace.Tracked)
        {
            return;
        }

        Update(task, status, newest);
        if (!simulator.Options.RequireAcknowledgement && status.State.IsTerminal())
        {
            Complete(task);
        }
    }

    /// <summary>Sends a status update that the master generates, without moving the task to another
    /// of the master's task lists.</summary>
    public void SendMasterUpdate(ClusterTask task, TaskStatusInfo status) =>
        simulator.SendUpdate(task.Framework, WithExecutor(task, status));

    /// <summary>
    /// The master loses a task: it leaves the tracked ones. Operators get the event before its
    /// scheduler (src/master/master.cpp, Master::updateTask, removeTask).
    /// </summary>
    /// <param name="task">The task.</param>
    /// <param name="status">The status that the master reports.</param>
    /// <param name="place">The list that the task moves to: unreachable or completed.</param>
    public void Lose(ClusterTask task, TaskStatusInfo status, TaskPlace place)
    {
        Update(task, status, status.State);
        SendMasterUpdate(task, status);
        Forget(task);
        if (place == TaskPlace.Unreachable)
        {
            AddToUnreachable(task);
        }
        else
        {
            AddToCompleted(task);
        }
    }

    /// <summary>
    /// Whether a lost task may be tracked again: not if its framework was removed, nor if another
    /// task got its id after it was forgotten.
    /// </summary>
    public bool CanReturn(ClusterTask task)
    {
        var framework = task.Framework;
        if (!simulator.FrameworkTable.IsKnown(framework))
        {
            return false;
        }

        if (task.Place != TaskPlace.Completed)
        {
            return true;
        }

        return !framework.Tasks.Contains(task.Id) && !framework.UnreachableTasks.Contains(task.Id);
    }

    public void Return(ClusterTask task, TaskStatusInfo status)
    {
        Forget(task);
        task.IsLostByDraw = false;
        Ends.CountMove(task.State, status.State);
        task.State = status.State;
        if (status.State.IsTerminal())
        {
            task.Framework.Metrics.CountEnd(status.State);
        }
        else
        {
            HoldResources(task);
        }

        AdoptAgentStatuses(task);
        var returned = new ReportedState(status, simulator.Now);
        task.Earlier = [.. task.Earlier.TakeLast(StatusesMax), returned];
        Track(task);
        simulator.OperatorStreams?.Publish(OperatorEvents.TaskAdded(task), task);
        SendMasterUpdate(task, status);
    }

    /// <summary>
    /// A new master learns of a task from its agent; its framework gets no update.
    /// </summary>
    public void Recover(ClusterTask task)
    {
        Forget(task);
        task.IsLostByDraw = false;
        Ends.CountMove(task.State, task.AgentState);
        var hasEnded = !task.State.IsTerminal() && task.AgentState.IsTerminal();
        task.State = task.AgentState;
        if (hasEnded && task.LastReport is { } end)
        {
            simulator.Metrics.CountEnd(end);
            task.Framework.Metrics.CountEnd(end.State);
            NoteOver(task, end.State);
        }

        if (!task.State.IsTerminal())
        {
            HoldResources(task);
        }

        AdoptAgentStatuses(task);
        Track(task);
        simulator.OperatorStreams?.Publish(OperatorEvents.TaskAdded(task), task);
    }

    /// <summary>Returns a lost task to the master's tracked tasks without a status
    /// update.</summary>
    public void Retrack(ClusterTask task)
    {
        Forget(task);
        task.IsLostByDraw = false;
        HoldResources(task);
        Track(task);
    }

    /// <summary>Moves a terminal task to the completed tasks once it needs no more status
    /// updates.</summary>
    public void Complete(ClusterTask task)
    {
        ReleaseResources(task);
        Forget(task);
        AddToCompleted(task);
    }

    public static void Forget(ClusterTask task)
    {
        task.Framework.TaskCounts.Count(task, sign: -1);
        switch (task.Place)
        {
            case TaskPlace.Tracked:
                task.Framework.Tasks.Remove(task);
                task.Agent.Untrack(task);
                break;
            case TaskPlace.Unreachable:
                task.Framework.UnreachableTasks.Remove(task);
                task.Agent.TasksLostByMaster.Remove(task);
                break;
            case TaskPlace.Completed when task.PageSlot.IsTaken:
                ForgetCompleted(task);
                break;
        }

        task.Place = TaskPlace.Completed;
    }

    /// <summary>
    /// Records a status and publishes it to operators, unless it repeats what they know
    /// (src/master/master.cpp, Master::updateTask).
    /// </summary>
    public void Update(ClusterTask task, TaskStatusInfo status, TaskState newest)
    {
        if (!task.State.IsTerminal())
        {
            ChangeState(task, status, newest);
        }

        var isNews = !RepeatsLastState(task, status) || IsCheckResult(status);
        KeepStatus(task, status);
        if (isNews)
        {
            simulator.OperatorStreams?.Publish(OperatorEvents.TaskUpdated(task, status), task);
        }

        // A task that will be recovered is still running, so it keeps its resources.
        if (IsOver(task.State) && task.Stage != TaskStage.TemporarilyLost)
        {
            ReleaseResources(task);
        }
    }

    /// <summary>Allocates again the resources of a task that survived its agent's absence. They are
    /// still free, because nothing of a re-registering agent has been offered yet.</summary>
    public void HoldResources(ClusterTask task)
    {
        if (!task.HoldsResources)
        {
            Invariant.Holds(simulator.Allocator.IsFree(task.Agent, task.Resources));
            CountAsUsed(task);
            simulator.Allocator.Take(task.Framework, task.Role, task.Agent, task.Resources);
        }
    }

    private void CountAsUsed(ClusterTask task)
    {
        task.HoldsResources = true;
        simulator.Metrics.Use(task.Role, task.Resources, sign: 1);
    }

    public void ReleaseResources(ClusterTask task)
    {
        if (task.HoldsResources)
        {
            task.HoldsResources = false;
            simulator.Metrics.Use(task.Role, task.Resources, sign: -1);
            simulator.Allocator.Release(task.Framework, task.Role, task.Agent, task.Resources);
        }
    }

    /// <summary>
    /// Adds the executor id to a task status, only if the master tracks the executor and only in
    /// updates to the scheduler (src/internal/evolve.cpp, evolve of StatusUpdateMessage).
    /// </summary>
    public static TaskStatusInfo WithExecutor(ClusterTask task, TaskStatusInfo status) =>
        task.Executor is { } executor ? status with { ExecutorId = executor.Id } : status;

    /// <summary>A status as the master stores it: without its data, which may be large
    /// (src/master/master.cpp, Master::updateTask).</summary>
    public static TaskStatusInfo WithoutData(TaskStatusInfo status) =>
        status.Data is null ? status : status with { Data = null };

    /// <summary>Forwards an agent's update; remembers it if the framework is connected.</summary>
    private void Forward(ClusterTask task, TaskStatusInfo status)
    {
        if (task.Framework.IsConnected)
        {
            task.StatusUpdateState = status.State;
            task.StatusUpdateUuid = status.Uuid;
            simulator.SendUpdate(task.Framework, status);
        }
    }

    private void ChangeState(ClusterTask task, TaskStatusInfo status, TaskState newest)
    {
        var becomesOver = !IsOver(task.State) && IsOver(newest);
        if (becomesOver)
        {
            simulator.Metrics.CountEnd(status);
            task.OverAt ??= simulator.Now;
            NoteOver(task, newest);
        }

        if (newest.IsTerminal())
        {
            task.Framework.Metrics.CountEnd(newest);
        }

        // Removing an unreachable task's framework does not change the task's outcome.
        var isFrameworkRemoval = task.State == TaskState.Unreachable && newest == TaskState.Killed;
        if (!isFrameworkRemoval)
        {
            Ends.CountMove(task.State, newest);
        }

        task.Framework.TaskCounts.Count(task, sign: -1);
        task.State = newest;
        task.Framework.TaskCounts.Count(task, sign: 1);
        simulator.Observers.OnTaskChanged(task);
        if (becomesOver)
        {
            simulator.Observers.OnTaskOver(task, status.Reason);
        }
    }

    private void NoteOver(ClusterTask task, TaskState state)
    {
        var isService = task.KeepsRunning(simulator);
        var isDone = state == TaskState.Finished && (!isService || task.HasFinishedByItself);
        task.Framework.Succession.OnOver(task, isService, needsReplacement: !isDone);
    }

    private static bool RepeatsLastState(ClusterTask task, TaskStatusInfo status) =>
        task.Statuses.Count > 0 && task.Statuses[^1].State == status.State;

    private static bool IsCheckResult(TaskStatusInfo status) =>
        status.Reason is TaskStatusReason.TaskCheckStatusUpdated
            or TaskStatusReason.TaskHealthCheckStatusUpdated;

    /// <summary>Appends a status, or replaces the last one if it has the same state.</summary>
    private static void KeepStatus(ClusterTask task, TaskStatusInfo status)
    {
        if (RepeatsLastState(task, status))
        {
            ReplaceLastStatus(task, WithoutData(status));
        }
        else
        {
            AppendStatus(task, WithoutData(status));
        }
    }

    private static void ReplaceLastStatus(ClusterTask task, TaskStatusInfo status)
    {
        var statuses = task.Statuses;
        var wouldLoseFirstTime =
            task.FirstTimes is null && statuses[^1].Timestamp != status.Timestamp;
        if (wouldLoseFirstTime)
        {
            task.FirstTimes = [.. statuses.Select(kept => kept.Timestamp ?? 0)];
        }

        var allButLast = statuses.AsSpan()[..^1];
        task.Statuses = [.. allButLast, status];
    }

    private static void AppendStatus(ClusterTask task, TaskStatusInfo status)
    {
        var statuses = task.Statuses;
        var oldestToDrop = statuses.Count == StatusesMax ? 1 : 0;
        task.Statuses = [.. statuses.AsSpan()[oldestToDrop..], status];
        if (task.FirstTimes is { } times)
        {
            task.FirstTimes = [.. times.AsSpan(oldestToDrop), status.Timestamp ?? 0];
        }
    }

    /// <summary>
    /// Takes over a task's status history from its registering agent: the updates of the agent and
    /// the executor, and none from a master (src/slave/slave.cpp, Executor::updateTaskState).
    /// </summary>
    private static void AdoptAgentStatuses(ClusterTask task)
    {
        if (task.IsUpdateStateForgotten)
        {
            task.StatusUpdateState = null;
            task.StatusUpdateUuid = null;
        }

        var statusesAtMaster = task.Statuses;
        if (statusesAtMaster.Any(TaskStatusFactory.IsFromMaster))
        {
            task.Earlier = [.. task.View.History.TakeLast(StatusesMax)];
        }

        var statuses = new List<TaskStatusInfo>();
        var times = new List<double>();
        for (var i = 0; i < statusesAtMaster.Count; i++)
        {
            if (!TaskStatusFactory.IsFromMaster(statusesAtMaster[i]))
            {
                var firstTime = task.FirstTimes?[i] ?? statusesAtMaster[i].Timestamp;
                Keep(statusesAtMaster[i], firstTime ?? 0);
            }
        }

        foreach (var status in task.Updates?.All ?? [])
        {
            var hasReachedMaster = statusesAtMaster.Any(kept => kept.Uuid == status.Uuid);
            if (!hasReachedMaster)
            {
                Keep(WithoutData(status), status.Timestamp ?? 0);
            }
        }

        task.Statuses = [.. statuses];
        task.FirstTimes = [.. times];

        void Keep(TaskStatusInfo status, double firstTime)
        {
            if (statuses.Count > 0 && statuses[^1].State == status.State)
            {
                statuses[^1] = status;
            }
            else
            {
                statuses.Add(status);
                times.Add(firstTime);
            }
        }
    }

    private static bool IsOver(TaskState state) =>
        state.IsTerminal() || state == TaskState.Unreachable;

    private void Track(ClusterTask task)
    {
        task.Place = TaskPlace.Tracked;
        task.Framework.Tasks.Add(task);
        task.Agent.Track(task);
        task.Framework.Succession.OnListed(task);
        task.Framework.TaskCounts.Count(task, sign: 1);
        simulator.Observers.OnTaskChanged(task);
    }

    private void AddToUnreachable(ClusterTask task)
    {
        var unreachable = task.Framework.UnreachableTasks;
        task.Place = TaskPlace.Unreachable;
        unreachable.Add(task);
        task.Framework.TaskCounts.Count(task, sign: 1);
        simulator.Observers.OnTaskChanged(task);
        if (task.Stage == TaskStage.Ended)
        {
            Large.OnEnded(task);
        }

        if (unreachable.Count > simulator.Options.UnreachableTasksPerFrameworkMax)
        {
            var oldest = unreachable.First!; // there is more than one
            unreachable.Remove(oldest);
            oldest.Framework.TaskCounts.Count(oldest, sign: -1);
            oldest.Agent.TasksLostByMaster.Remove(oldest);
            oldest.Place = TaskPlace.Completed;
            Large.OnEnded(oldest);
        }
    }

    private static void ForgetCompleted(ClusterTask task)
    {
        task.Framework.CompletedTasks.Remove(task.PageSlot);
        task.PageSlot = default;
    }

    private void AddToCompleted(ClusterTask task)
    {
        var completed = task.Framework.CompletedTasks;
        task.Place = TaskPlace.Completed;
        task.PageSlot = completed.Add(task);
        simulator.Journal.TaskNames.Remember(task.Label);
        Large.OnEnded(task);
        while (completed.Count > simulator.Options.CompletedTasksPerFrameworkMax)
        {
            ForgetCompleted(completed.First!); // there is at least the new one
        }
    }
}
