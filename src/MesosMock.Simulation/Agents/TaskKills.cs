using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Agents;

/// <summary>How agents and executors kill tasks, from the request to the last update.</summary>
internal sealed class TaskKills(Simulator simulator)
{
    private TaskLifecycle Lifecycle => simulator.TaskLifecycle;

    /// <summary>Starts to kill a task whose TASK_KILLING was already reported.</summary>
    public void AdvanceKilling(ClusterTask task)
    {
        Lifecycle.AdvanceFrom(task, TaskStage.Running);
        BeginKill(task, KillGrace.Of(task, policy: null), isKillingReported: true);
    }

    /// <summary>A KILL reaches the agent (src/slave/slave.cpp, Slave::kill).</summary>
    public void Kill(ClusterTask task, KillPolicy? policy) =>
        DeliverKill(task, KillGrace.Of(task, policy), policy);

    /// <summary>Kills a task with the given grace period, overriding its executor's grace
    /// period.</summary>
    public void KillWithin(ClusterTask task, TimeSpan grace) =>
        DeliverKill(task, grace, PolicyOf(grace));

    /// <summary>Kills a task because its executor shuts down. A task not yet delivered to the
    /// executor waits for the executor's exit; a command task is its own executor.</summary>
    public void ShutDown(ClusterTask task)
    {
        if (task.Stage == TaskStage.Ended)
        {
            return;
        }

        if (task.Stage == TaskStage.TemporarilyLost)
        {
            Lifecycle.Discard(task);
        }
        else if (task.Stage >= TaskStage.Starting)
        {
            // The default executor does not change a kill that is under way.
            var keepsCurrentKill = task.Kill is not null && task.Executor is not null;
            if (!keepsCurrentKill)
            {
                BeginKill(task, KillGrace.OfShutdown(task));
            }
        }
        else if (task.Executor is null)
        {
            Lifecycle.Finish(task, simulator.Statuses.ExecutorTerminated(task));
        }
    }

    /// <summary>Handles a task kill's timer: a simulated process has exited, or the grace period of
    /// a real one is over.</summary>
    public void OnKillDue(ClusterTask task, TaskKill kill)
    {
        if (task.Process is { IsRunning: true } process)
        {
            simulator.RealTasks?.Host.Signal(process, ProcessSignal.Kill);
            return;
        }

        var signal = kill.IsEscalated ? TaskStatusFactory.Killed : "Terminated";
        EndKilled(task, kill, simulator.Statuses.Terminated(task, TaskState.Killed, signal));
    }

    /// <summary>Reports a task's end as the result of its kill, whatever state the process's exit
    /// status alone would mean.</summary>
    public void EndKilled(ClusterTask task, TaskKill kill, TaskStatusInfo exit)
    {
        if (kill.Trigger == KillTrigger.TimeLimit)
        {
            Lifecycle.Finish(task, exit with
            {
                State = TaskState.Failed,
                Reason = TaskStatusReason.MaxCompletionTimeReached,
            });
        }
        else
        {
            Lifecycle.Finish(task, exit with { State = task.Plan?.KilledAs ?? TaskState.Killed });
        }
    }

    /// <summary>
    /// The task ran for its `max_completion_time`: killed without a grace period and without
    /// TASK_KILLING (src/launcher/executor.cpp, CommandExecutor::taskCompletionTimeout).
    /// </summary>
    public void EndForTime(ClusterTask task)
    {
        if (task.Stage == TaskStage.Running && task.Kill is null)
        {
            BeginKill(task, TimeSpan.Zero, KillTrigger.TimeLimit);
        }
    }

    /// <summary>
    /// Kills a task whose health checks failed too often in a row (src/launcher/executor.cpp and
    /// src/launcher/default_executor.cpp, taskHealthUpdated).
    /// </summary>
    public void EndForHealth(ClusterTask task)
    {
        if (task.Executor is { IsDefault: true } executor)
        {
            executor.IsUnhealthy = true;
        }

        BeginKill(task, KillGrace.Of(task, policy: null), KillTrigger.Health);
    }

    /// <summary>
    /// A default executor ends the whole group when one task fails or is killed, whatever grace
    /// period the others ask for (src/launcher/default_executor.cpp, waited).
    /// </summary>
    public void KillRestOfGroup(ClusterTask task)
    {
        foreach (var member in task.Group ?? [])
        {
            if (member.Stage == TaskStage.TemporarilyLost)
            {
                Lifecycle.Discard(member);
            }
            else if (member.Stage != TaskStage.Ended && member.Kill is null)
            {
                BeginKill(member, KillGrace.Default);
            }
        }
    }

    private void DeliverKill(ClusterTask task, TimeSpan grace, KillPolicy? policy)
    {
        if (task.Stage is TaskStage.Ended or TaskStage.TemporarilyLost
            || task.Executor is { IsClosed: true })
        {
            return;
        }

        if (IsQueued(task))
        {
            KillBeforeDelivery(task);
        }
        else if (task.Process?.Connection is { } connection)
        {
            var isCapped = task.Agent.DrainKnownToAgent?.MaxGracePeriod is not null;
            connection.Kill(task.Id, isCapped ? PolicyOf(grace) : policy);
        }
        else
        {
            BeginKill(task, grace);
        }
    }

    private static bool IsQueued(ClusterTask task)
    {
        if (task.Stage < TaskStage.Starting)
        {
            return true;
        }

        return task.Stage != TaskStage.Ended
            && task.Process?.Connection is { } connection
            && !connection.HasSent(task);
    }

    private static bool IgnoresGrace(ClusterTask task) => task.Plan is { IgnoresGrace: true };

    private static KillPolicy PolicyOf(TimeSpan grace)
    {
        var nanoseconds = long.CreateSaturating((Int128)grace.Ticks * TimeSpan.NanosecondsPerTick);
        return new KillPolicy { GracePeriod = new DurationInfo(nanoseconds) };
    }

    private void KillBeforeDelivery(ClusterTask task)
    {
        foreach (var member in task.Group ?? [task])
        {
            if (IsQueued(member))
            {
                Lifecycle.Finish(member, simulator.Reasons.StatusOf(
                    member, TaskState.Killed, TaskStatusReason.TaskKilledDuringLaunch));
            }
        }

        KillRestOfGroup(task);
    }

    /// <summary>
    /// SIGTERM now, SIGKILL after the grace period. Another KILL can only shorten the period
    /// (src/launcher/executor.cpp, CommandExecutor::kill); the default executor ignores that KILL
    /// (src/launcher/default_executor.cpp, killTask).
    /// </summary>
    private void BeginKill(
        ClusterTask task,
        TimeSpan grace,
        KillTrigger trigger = KillTrigger.Request,
        bool isKillingReported = false)
    {
        if (task.Process?.Connection is { } connection)
        {
            connection.Kill(task.Id, policy: null);
            return;
        }

        if (task.Kill is { } current)
        {
            ShortenKill(task, current, grace);
            return;
        }

        var kill = new TaskKill(task, simulator.Now, trigger);
        task.Kill = kill;
        simulator.Timers.Cancel(task.StageTimer);
        simulator.TaskChecks.Stop(task);
        var skipsKillingUpdate = trigger == KillTrigger.TimeLimit || isKillingReported;
        if (!skipsKillingUpdate && task.Framework.Has(Capabilities.TaskKillingState))
        {
            simulator.StatusUpdateManager.Report(
                task, simulator.Statuses.FromExecutor(task, TaskState.Killing));
        }

        // A real process gets SIGTERM now, unless the task is set to exit slowly after a kill. Then
        // it gets only the later SIGKILL.
        var mayExitAtOnce = task.ExitAfterKill == TimeSpan.Zero;
        if (mayExitAtOnce && task.Process is { IsRunning: true } process)
        {
            simulator.RealTasks?.Terminate(process);
            Lifecycle.SetTimer(task, kill, grace);
            return;
        }

        var outlastsGrace = task.ExitAfterKill > grace;
        if (outlastsGrace && !IgnoresGrace(task))
        {
            kill.IsEscalated = true;
            simulator.Timers.Set(kill, simulator.Now + grace);
        }
        else
        {
            simulator.Timers.Set(kill, simulator.Now + task.ExitAfterKill);
        }
    }

    private void ShortenKill(ClusterTask task, TaskKill kill, TimeSpan grace)
    {
        if (task.Executor is { IsDefault: true } || IgnoresGrace(task))
        {
            return;
        }

        var graceEnd = kill.StartedAt + Lifecycle.SpanFor(task, grace);
        if (graceEnd < kill.Due)
        {
            kill.IsEscalated = true;
            var due = graceEnd < simulator.Now ? simulator.Now : graceEnd;
            simulator.Timers.Set(kill, due);
        }
    }
}
