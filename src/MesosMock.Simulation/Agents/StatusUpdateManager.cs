using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Agents;

/// <summary>
/// The agents' side of task status updates: sent in order, one unacknowledged at a time, and resent
/// until acknowledged (src/slave/task_status_update_manager.cpp).
/// </summary>
internal sealed class StatusUpdateManager(Simulator simulator)
{
    /// <summary>Submits a task's status update from its agent or its executor for reliable
    /// delivery.</summary>
    public void Report(ClusterTask task, TaskStatusInfo report)
    {
        if (task.AgentState.IsTerminal())
        {
            // A draining agent may have turned TASK_KILLING into a terminal state already; it drops
            // later updates (src/slave/slave.cpp, Executor::updateTaskState).
            return;
        }

        simulator.Executors.SendPlannedMessage(task, report);
        var status = DrainUpdates.Apply(task, report, simulator);
        task.LastReport = TaskTable.WithoutData(status);
        task.Agent.Counters?.Count(status, task);
        if (status.State.IsTerminal())
        {
            AgentOutages.OnTaskEnded(task);
        }

        ReportAgain(task, status);
        AgentOutages.OnQueued(task, status);
    }

    /// <summary>Sends a status update without changing the task's state, for example for a task
    /// that has ended.</summary>
    public void ReportAgain(ClusterTask task, TaskStatusInfo status)
    {
        if (task.Updates is { } updates)
        {
            updates.Add(status, simulator.Timers.Cause);
            updates.Resend?.Changed();
        }
        else
        {
            task.Updates = new StatusUpdateStream(status);
            ResumeSending(task);
        }
    }

    public void Acknowledge(ClusterTask task, Bytes uuid)
    {
        if (task.Updates is not { } updates || updates.InFlight.Uuid != uuid)
        {
            // A slow framework gets an update again, and rightly acknowledges both copies.
            if (uuid != task.AcknowledgedUuid)
            {
                PendingStatuses.OnWrongAcknowledgement(task.Updates?.Resend);
            }

            return;
        }

        if (updates.SentAt is { } sentAt)
        {
            simulator.Metrics.AcknowledgementLatency.Count(simulator.Now - sentAt);
        }

        // The task keeps its update's uuid anyway. The call's copy would cost 40 bytes more.
        task.AcknowledgedUuid = updates.InFlight.Uuid.GetValueOrDefault();
        Hold(task);
        if (updates.MoveNext())
        {
            // The journal shows the next update's own cause, not this acknowledgement.
            var cause = simulator.Timers.Cause;
            simulator.Timers.Cause = updates.Cause;
            SendInFlight(task, updates);
            simulator.Timers.Cause = cause;
            return;
        }

        task.Updates = null;
        if (task.AgentState.IsTerminal())
        {
            Forget(task);
        }
    }

    /// <summary>
    /// An update was lost on its way, so its framework cannot acknowledge it. The agent resends it.
    /// </summary>
    public void OnLost(Framework framework, Event message)
    {
        if (FindResendTimer(framework, message) is { TimesSentAgain: 0 } resend)
        {
            simulator.PendingStatuses.Remove(resend);
        }
    }

    /// <summary>A held update is released: from now on its framework can acknowledge it.</summary>
    public void OnReleased(Framework framework, Event message)
    {
        if (FindResendTimer(framework, message) is { IsPending: false } resend)
        {
            simulator.PendingStatuses.OnSent(resend, simulator.Now);
        }
    }

    /// <summary>
    /// An agent resends the unacknowledged updates of all its tasks at once when it re-registers,
    /// and when a framework it knows resubscribes (src/slave/slave.cpp, Slave::updateFramework).
    /// </summary>
    public void ResendAll(Agent agent)
    {
        foreach (var task in agent.Tasks.ToArray())
        {
            ResumeSending(task);
        }
    }

    /// <summary>
    /// An agent has re-registered. The master sends it each framework that both know, and for each
    /// the agent sends its unacknowledged updates once more (src/master/master.cpp,
    /// Master::updateSlaveFrameworks; src/slave/slave.cpp, Slave::updateFramework).
    /// </summary>
    public void Repeat(Agent agent, int frameworkCount)
    {
        ClusterTask[] waiting = [.. agent.Tasks.Where(task => task.Updates is not null)];
        for (var i = 0; i < frameworkCount; i++)
        {
            foreach (var task in waiting)
            {
                if (task.Updates is { } updates && agent.IsReachable)
                {
                    simulator.Tasks.OnAgentUpdate(task, updates.InFlight, task.AgentState);
                }
            }
        }
    }

    /// <summary>
    /// Every agent receives a new FrameworkInfo. Those that run the framework then resend all
    /// unacknowledged updates, including those of other frameworks.
    /// </summary>
    public void ResendAll(Framework framework)
    {
        var agents = framework.Tasks.Select(task => task.Agent).Distinct();
        foreach (var agent in agents.OrderBy(agent => agent.Index))
        {
            ResendAll(agent);
        }
    }

    /// <summary>An agent sends the unacknowledged update of one task at once.</summary>
    public void ResumeSending(ClusterTask task)
    {
        if (!simulator.Options.RequireAcknowledgement)
        {
            SendAll(task);
        }
        else if (task.Updates is { } updates)
        {
            SendInFlight(task, updates);
        }
    }

    /// <summary>Drops a task's pending status updates, so that its agent sends no more.</summary>
    public void Drop(ClusterTask task)
    {
        Hold(task);
        task.Updates = null;
        Forget(task);
    }

    /// <summary>Pauses a task's status updates: they stay queued until
    /// <see cref="ResendAll(Agent)"/>.</summary>
    public void Hold(ClusterTask task) => task.Updates?.Resend?.Hold(simulator);

    /// <summary>The timer that resends an event; null unless the event is a sent but unacknowledged
    /// status update.</summary>
    private static ResendTimer? FindResendTimer(Framework framework, Event message)
    {
        if (message.Update?.Status is not { } status
            || !framework.Tasks.TryGet(status.TaskId, out var task)
            || task.Updates is not { } updates)
        {
            return null;
        }

        return updates.InFlight.Uuid == status.Uuid ? updates.Resend : null;
    }

    private void SendInFlight(ClusterTask task, StatusUpdateStream updates)
    {
        updates.Resend ??= new ResendTimer(task, updates);
        updates.Resend.SendFirst(simulator);
    }

    /// <summary>Sends a task's queued updates without waiting for acknowledgements. This is an
    /// option, and differs from Mesos.</summary>
    private void SendAll(ClusterTask task)
    {
        while (task.Agent.IsReachable && task.Updates is { } updates)
        {
            var status = updates.InFlight;
            var hasMore = updates.MoveNext();
            task.Updates = hasMore ? updates : null;
            simulator.Tasks.OnAgentUpdate(task, status, task.AgentState);
            if (status.State.IsTerminal())
            {
                Forget(task);
                simulator.Agents.CheckDrain(task.Agent);
            }
        }
    }

    /// <summary>Removes a task from its agent, unless a newer task with the same id has replaced it
    /// there.</summary>
    private static void Forget(ClusterTask task)
    {
        Executors.OnTaskForgotten(task);
        var key = (task.Framework.Id, task.Id);
        if (task.Agent.Tasks.TryGet(key, out var taskOfAgent) && ReferenceEquals(taskOfAgent, task))
        {
            task.Agent.Tasks.Remove(key);
        }
    }
}

/// <summary>
/// An agent's updates of one task: one is in flight, the others wait for its acknowledgement
/// (src/slave/task_status_update_manager.cpp).
/// </summary>
internal sealed class StatusUpdateStream(TaskStatusInfo first)
{
    private Queue<(TaskStatusInfo Status, long Cause)>? _waiting;

    /// <summary>The oldest update that is not acknowledged.</summary>
    public TaskStatusInfo InFlight { get; private set; } = first;

    /// <summary>When the update in flight was first sent; null before.</summary>
    public Instant? SentAt { get; set; }

    /// <summary>The entry of the journal that caused the update in flight, if it had to wait.
    /// </summary>
    public long Cause { get; private set; }

    public ResendTimer? Resend { get; set; }

    /// <summary>The updates that are not acknowledged, oldest first.</summary>
    public IEnumerable<TaskStatusInfo> All =>
        (_waiting ?? []).Select(queued => queued.Status).Prepend(InFlight);

    public int WaitingCount => _waiting?.Count ?? 0;

    public void Add(TaskStatusInfo status, long cause)
    {
        _waiting ??= new();
        _waiting.Enqueue((status, cause));
    }

    /// <summary>Replaces an update that was not sent yet.</summary>
    public void Replace(TaskStatusInfo unsent, TaskStatusInfo status)
    {
        if (InFlight.Uuid == unsent.Uuid)
        {
            InFlight = status;
        }

        if (_waiting is not null)
        {
            _waiting = new(_waiting.Select(
                queued => queued.Status.Uuid == unsent.Uuid ? (status, queued.Cause) : queued));
        }
    }

    /// <summary>Removes updates that were not sent yet. At least one must remain.</summary>
    public void RemoveAll(Predicate<TaskStatusInfo> isLost)
    {
        if (_waiting is not null)
        {
            _waiting = new(_waiting.Where(queued => !isLost(queued.Status)));
        }

        if (isLost(InFlight))
        {
            MoveNext();
        }

        Resend?.Changed();
    }

    /// <summary>Advances to the task's next queued status update; returns false if there is
    /// none.</summary>
    public bool MoveNext()
    {
        if (_waiting is not { Count: > 0 })
        {
            return false;
        }

        var next = _waiting.Dequeue();
        InFlight = next.Status;
        Cause = next.Cause;
        SentAt = null;
        return true;
    }
}

/// <summary>
/// How a draining agent changes the updates of killed tasks, whatever caused the kill
/// (src/slave/slave.cpp, Slave::statusUpdate).
/// </summary>
internal static class DrainUpdates
{
    public static TaskStatusInfo Apply(ClusterTask task, TaskStatusInfo status, Simulator simulator)
    {
        if (task.Agent.DrainKnownToAgent is not { } drain
            || simulator.MissingCapabilities.LacksDraining
            || status.State is not (TaskState.Killing or TaskState.Killed))
        {
            return status;
        }

        var isGone = drain.MarkGone && task.Framework.Has(Capabilities.PartitionAware);
        return status with
        {
            State = isGone ? TaskState.GoneByOperator : status.State,
            Reason = TaskStatusReason.AgentDraining,
        };
    }
}
