using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Agents;

/// <summary>
/// The lifecycle of tasks: staging, starting, running, and the outcome that the ratios or a real
/// process give. It continues while the framework is disconnected, too.
/// </summary>
internal sealed class TaskLifecycle(Simulator simulator)
{
    private static readonly DurationDistribution NoDelay =
        DurationDistribution.Constant(TimeSpan.Zero);

    private readonly EmulatedTaskLoss _losses = new(simulator);
    private readonly CommandExecutorExits _exits = new(simulator);

    private TaskStateOptions Ratios => simulator.Ratios;

    /// <summary>
    /// The master sends a task to its agent; an unreachable agent receives it when it re-registers.
    /// A terminating executor accepts no more tasks (src/slave/slave.cpp, Slave::__run).
    /// </summary>
    public void Begin(ClusterTask task)
    {
        if (!task.Agent.IsReachable || task.Stage == TaskStage.Ended)
        {
            return;
        }

        if (task.Executor is not null && simulator.Executors.DropIfIdInUse(task.Executor))
        {
            return;
        }

        if (task.Executor is { IsTerminating: true })
        {
            var status = simulator.Statuses.FromAgent(
                task,
                task.Framework.StateFor(TaskState.Dropped),
                TaskStatusReason.ExecutorTerminated,
                "Executor terminating");
            Finish(task, status with { ExecutorId = null });
            return;
        }

        if (task.Executor is null && _exits.IsIdInUse(task))
        {
            Finish(task, simulator.Statuses.FromAgent(
                task,
                task.Framework.StateFor(TaskState.Dropped),
                TaskStatusReason.TaskInvalid,
                CommandExecutorExits.IdInUse));
            return;
        }

        var refusal = simulator.RealTasks?.Admit(task);
        if (task.Executor is { } executor)
        {
            simulator.Executors.Launch(executor, task);
        }

        if (refusal is not null)
        {
            End(task, refusal);
            return;
        }

        Wait(task, "delay_staging", Ratios.DelayTaskStaging);
    }

    /// <summary>Adopts a task that was already running when this cluster started. It keeps running,
    /// unless a task rule or its labels limit its run time.</summary>
    /// <param name="task">The task; in no list yet.</param>
    /// <param name="lastStatus">The known fields of the task's last status; null if none are
    /// known.</param>
    public void Inherit(ClusterTask task, TaskStatusInfo? lastStatus)
    {
        task.IdUse = simulator.TaskIdUses.Next(task.Subject);
        task.Agent.Tasks.Add((task.Framework.Id, task.Id), task);
        simulator.TaskRules.Apply(task, simulator);
        task.Stage = TaskStage.Running;
        if (task.Executor is { } executor)
        {
            simulator.Executors.Inherit(executor, task);
        }

        if (lastStatus?.ContainerStatus is { } saved)
        {
            task.Container = simulator.Containers.Complete(saved, task);
        }

        task.Healthy = lastStatus?.Healthy;
        var running = simulator.Statuses.FromExecutor(task, TaskState.Running) with
        {
            Timestamp = lastStatus?.Timestamp ?? simulator.Now.UnixSeconds,
            Healthy = lastStatus?.Healthy,
        };
        simulator.Tasks.Inherit(task, running);
        simulator.TaskChecks.Begin(task);
        task.IsKnownAsService = task.Plan?.RunFor is null;
        if (task.Plan?.RunFor is { } time)
        {
            Wait(task, "delay_end", time);
        }
        else
        {
            simulator.SettingOverrides.OnSavedService();
        }
    }

    public void Advance(ClusterTask task)
    {
        if (FaultInjector.HoldsStage(simulator.Faults.TaskStages, task))
        {
            return;
        }

        switch (task.Stage)
        {
            case TaskStage.Launched:
                Stage(task);
                break;
            case TaskStage.Staging:
                Start(task);
                break;
            case TaskStage.Starting:
                Run(task);
                break;
            case TaskStage.Running:
                EndByDraw(task);
                break;
            case TaskStage.TemporarilyLost:
                _losses.Recover(task);
                break;
            case TaskStage.Ended:
                break;
        }
    }

    /// <summary>Continues a task's lifecycle from a stage that was already reported.</summary>
    public void AdvanceFrom(ClusterTask task, TaskStage stage)
    {
        Stop(task);
        task.Kill = null;
        task.Stage = stage;
        switch (stage)
        {
            case TaskStage.Staging:
                WaitInStaging(task);
                break;
            case TaskStage.Starting:
                WaitInStarting(task);
                break;
            default:
                simulator.TaskChecks.Begin(task);
                Wait(task, "delay_end", task.Plan?.RunFor ?? Ratios.DelayTaskNextState);
                break;
        }
    }

    public void ChangeRunTime(ClusterTask task, DurationDistribution time)
    {
        task.IsKnownAsService = false;
        ChangePlan(task, (task.Plan ?? new()) with { RunFor = time });
    }

    /// <summary>The run time of a running task counts from this moment.</summary>
    public void ChangePlan(ClusterTask task, TaskPlan plan)
    {
        task.Plan = plan;
        var hasHadDraw = task is { Process: not null, StageTimer.IsWaiting: false };
        if (task is { Stage: TaskStage.Running, Kill: null } && !hasHadDraw)
        {
            Wait(task, "delay_end", plan.RunFor ?? Ratios.DelayTaskNextState);
        }
    }

    /// <summary>Moves a task to the starting stage: its executor has it, and a real command's
    /// process is started.</summary>
    public void ReportStarting(ClusterTask task)
    {
        task.Stage = TaskStage.Starting;
        var skipsStarting = task.Executor is { IsDefault: false, Plan.SendsStarting: false };
        if (!skipsStarting)
        {
            simulator.StatusUpdateManager.Report(
                task, simulator.Statuses.FromExecutor(task, TaskState.Starting));
        }

        WaitInStarting(task);
    }

    /// <summary>The process of a real command has ended (src/launcher/executor.cpp, reaped).
    /// </summary>
    public void OnExit(ClusterTask task, int waitStatus)
    {
        var state = waitStatus == 0 ? TaskState.Finished : TaskState.Failed;
        var message = waitStatus == WaitStatus.Unknown
            ? "Failed to get exit status for Command"
            : $"Command {WaitStatus.Describe(waitStatus)}";
        var status = simulator.Statuses.FromExecutor(task, state, message);
        if (task.Kill is { } kill)
        {
            simulator.TaskKills.EndKilled(task, kill, status);
        }
        else
        {
            FinishReal(task, status);
        }
    }

    /// <summary>A real executor reports a state of its task.</summary>
    public void OnReport(ClusterTask task, TaskStatusInfo status)
    {
        if (status.State == TaskState.Running && simulator.TaskChecks.IsMadeUnhealthy(task))
        {
            status = status with { Healthy = false };
        }

        task.Container = status.ContainerStatus;
        task.Healthy = status.Healthy ?? task.Healthy;
        if (status.State.IsTerminal())
        {
            FinishReal(task, status);
            return;
        }

        simulator.StatusUpdateManager.Report(task, status);
        if (status.State == TaskState.Running && task.Stage != TaskStage.Running)
        {
            AdvanceFrom(task, TaskStage.Running);
        }
    }

    /// <summary>Ends a newly launched task after a delay, overriding its planned outcome.</summary>
    public void EndEarly(ClusterTask task, TimeSpan after, Func<TaskStatusInfo> makeStatus) =>
        simulator.Timers.Set(new EarlyEnd(task, makeStatus), simulator.Now + after);

    /// <summary>Ends a task in the state that a random draw has given it.</summary>
    /// <param name="task">The task.</param>
    /// <param name="draw">The random number.</param>
    /// <param name="end">The state.</param>
    /// <param name="followsPlan">Whether the task's own plan came before the ratios.</param>
    public void EndAsDrawn(ClusterTask task, double draw, TaskState end, bool followsPlan)
    {
        var state = ChooseStateToSend(task, end, followsPlan);
        var status = simulator.Reasons.StatusOfEnd(task, end, state);
        simulator.FailureSources.BeforeEnd(task, end, status, followsPlan);
        simulator.Journal.Draw("task_end", task, draw, end);
        End(task, status);
    }

    /// <summary>A task disappears from its agent without a status update.</summary>
    public void Discard(ClusterTask task)
    {
        Stop(task);
        simulator.StatusUpdateManager.Drop(task);
        simulator.Executors.OnTaskEnded(task);
    }

    /// <summary>Ends a task as the master, the agent or the executor reports it.</summary>
    public void End(ClusterTask task, TaskStatusInfo status)
    {
        if (TaskStatusFactory.IsFromMaster(status))
        {
            _losses.LoseAtMaster(task, status);
            return;
        }

        if (simulator.Containers.TryDestroy(task, status))
        {
            return;
        }

        if (status.Source == TaskStatusSource.Agent && TaskGroups.IsInEmulatedGroup(task))
        {
            TaskGroups.EndByAgent(task, status, simulator);
        }
        else
        {
            Finish(task, status);
        }
    }

    /// <summary>
    /// The agent or the executor reports the task's terminal state. A default executor that has
    /// killed an unhealthy task calls all tasks that end later unhealthy, too, and it kills the
    /// rest of a group as soon as one task of it has not finished well
    /// (src/launcher/default_executor.cpp, waited).
    /// </summary>
    public void Finish(ClusterTask task, TaskStatusInfo status)
    {
        var isByExecutor = status.Source == TaskStatusSource.Executor;
        if (isByExecutor && task.Executor is null)
        {
            _exits.OnTaskEnded(task);
        }

        var isUnhealthy = task.Kill?.Trigger == KillTrigger.Health
            || task.Executor is { IsUnhealthy: true };
        if (isByExecutor && isUnhealthy)
        {
            status = status with { Healthy = false };
        }

        Stop(task);
        simulator.StatusUpdateManager.Report(task, status);
        simulator.Executors.OnTaskEnded(task);

        // Leave the task to its executor if that is terminating, and so kills all its tasks anyway,
        // or is a real process.
        var isLeftToExecutor = task.Executor is { IsTerminating: true } or { Process: not null };
        var endsItsGroup = isByExecutor && status.State != TaskState.Finished;
        if (endsItsGroup && !isLeftToExecutor)
        {
            simulator.TaskKills.KillRestOfGroup(task);
        }
    }

    public void Wait(ClusterTask task, string rule, DurationDistribution delay) =>
        simulator.Timers.Set(task.StageTimer, simulator.Now + delay.Sample(Draw(task, rule)));

    /// <summary>Sets a timer of a task's executor, such as that of a grace period.</summary>
    public void SetTimer(ClusterTask task, Timer timer, TimeSpan span) =>
        simulator.Timers.Set(timer, simulator.Now + SpanFor(task, span));

    /// <summary>Converts a task's time span to simulated time.</summary>
    public TimeSpan SpanFor(ClusterTask task, TimeSpan span) =>
        task.Process is null ? span : HostProcesses.AsSimulated(span, simulator);

    /// <summary>Cancels a task's timers, so that it changes no further by itself.</summary>
    public void Stop(ClusterTask task)
    {
        if (task.Stage == TaskStage.TemporarilyLost)
        {
            simulator.Tasks.ReleaseResources(task);
        }

        if (!task.Agent.IsRegistered)
        {
            // Nothing in the master's state changes, but the agent's snapshot lists the tasks that
            // still run.
            task.Agent.Changed();
        }

        task.Stage = TaskStage.Ended;
        simulator.Timers.Cancel(task.StageTimer);
        simulator.TaskChecks.Stop(task);
        simulator.Timers.Cancel(task.Kill);
        if (task.Place == TaskPlace.Unreachable)
        {
            simulator.Tasks.Large.OnEnded(task);
        }
    }

    private void Stage(ClusterTask task)
    {
        task.Stage = TaskStage.Staging;
        if (Ratios.SendTaskStaging && task is { Place: TaskPlace.Tracked, Process: null })
        {
            simulator.Tasks.SendMasterUpdate(task, simulator.Statuses.Staging(task));
        }

        WaitInStaging(task);
    }

    private void WaitInStaging(ClusterTask task)
    {
        var usualDelay = task.Process is null ? Ratios.DelayTaskStarting : NoDelay;
        if (PullTimeOf(task) is not { } pull)
        {
            Wait(task, "delay_starting", task.Plan?.Staging ?? usualDelay);
            return;
        }

        // The executor's registration timeout includes the image pull (src/slave/slave.cpp,
        // Slave::registerExecutorTimeout).
        var timeout = task.Agent.Flags.ExecutorRegistrationTimeout;
        task.RegistersTooLate = pull > timeout;
        SetTimer(task, task.StageTimer, task.RegistersTooLate ? timeout : pull);
    }

    /// <summary>A simulated command task's image pull time, which delays its executor's
    /// registration, as set by a task label or a task rule.</summary>
    private TimeSpan? PullTimeOf(ClusterTask task)
    {
        if (task is not { Executor: null, Process: null })
        {
            return null;
        }

        var time = task.Plan?.Staging ?? simulator.ExecutorRules.RegisterAfterOf(task, simulator);
        return time?.Sample(Draw(task, "delay_starting"));
    }

    private void WaitInStarting(ClusterTask task)
    {
        var delay = task.Process is null ? Ratios.DelayTaskNextState : NoDelay;
        Wait(task, "delay_running", delay);
    }

    private void Start(ClusterTask task)
    {
        if (task.Executor is { } executor && !simulator.Executors.TryAssign(executor, task))
        {
            return;
        }

        if (task.RegistersTooLate)
        {
            simulator.FailureSources.BeforeRegistrationTimeout(task);
            End(task, simulator.Reasons.StatusOf(
                task, TaskState.Failed, TaskStatusReason.ExecutorRegistrationTimeout));
            return;
        }

        if (IsDropped(task, out var draw))
        {
            Drop(task, draw);
            return;
        }

        if (FailsToLaunch(task))
        {
            // Only an executor that runs reports TASK_STARTING (src/slave/slave.cpp,
            // Slave::executorLaunched).
            if (task.Executor is { HadTask: true })
            {
                ReportStarting(task);
            }

            EndByDraw(task);
            return;
        }

        task.Executor?.HadTask = true;
        if (task.Process is { Connection: not null })
        {
            // The task is sent over the real executor's connection, and the executor reports the
            // later states.
            task.Stage = TaskStage.Starting;
        }
        else if (task.Process is { Id: null } unstarted)
        {
            simulator.RealTasks?.Start(unstarted);
        }
        else
        {
            ReportStarting(task);
        }
    }

    private void Drop(ClusterTask task, double draw)
    {
        simulator.Tasks.Ends.CountDraw(TaskState.Dropped);
        var state = ChooseStateToSend(task, TaskState.Dropped, followsPlan: true);
        var status = simulator.Reasons.StatusOfEnd(task, TaskState.Dropped, state);
        simulator.FailureSources.BeforeEnd(task, TaskState.Dropped, status, followsPlan: true);
        simulator.Journal.Draw("task_dropped", task, draw, TaskState.Dropped);
        if (task.Plan?.ReasonOf(state) is null)
        {
            // Only this task is ended here: the other tasks of its group get the same random draw,
            // and are dropped by it.
            Finish(task, status);
        }
        else
        {
            End(task, status);
        }
    }

    private void Run(ClusterTask task)
    {
        task.Stage = TaskStage.Running;
        if (DockerExecutor.TryRefuse(task, simulator))
        {
            return;
        }

        // The executor aborts without a command, unless an image supplies one
        // (src/launcher/executor.cpp, CommandExecutor::launch).
        var lacksCommand = task.Executor is null && task.Info.Command is { Value: null };
        var hasImage = task.Info.Container is { Docker: not null } or { Mesos.Image: not null };
        if (lacksCommand && !hasImage)
        {
            Finish(task, simulator.Statuses.ExecutorTerminated(task));
            return;
        }

        simulator.StatusUpdateManager.Report(
            task, simulator.Statuses.FromExecutor(task, TaskState.Running));
        simulator.TaskChecks.Begin(task);
        Wait(task, "delay_end", task.Plan?.RunFor ?? Ratios.DelayTaskNextState);
    }

    /// <summary>Whether the task's planned outcome is a failed container launch.</summary>
    private bool FailsToLaunch(ClusterTask task)
    {
        var plan = task.Plan;
        var needsContainer =
            task.Executor is not { HadTask: true } || TaskGroups.IsInEmulatedGroup(task);
        if (plan is null || plan.Reasons.IsEmpty || !needsContainer)
        {
            return false;
        }

        var draw = Draw(task, "end");
        var end = plan.Choose(draw) ?? TaskOutcomes.Choose(draw, Ratios);
        return plan.ReasonOf(end) == TaskStatusReason.ContainerLaunchFailed;
    }

    private void EndByDraw(ClusterTask task)
    {
        var draw = Draw(task, "end");
        var end = task.Plan?.Choose(draw) ?? TaskOutcomes.Choose(draw, Ratios);
        if (end == TaskState.Finished && task.Process is not null)
        {
            // A random outcome can fail a real task, but only its process's exit can make it
            // TASK_FINISHED.
            return;
        }

        simulator.Tasks.Ends.CountDraw(end);
        EndAsDrawn(task, draw, end, followsPlan: true);
    }

    /// <summary>Reports the end of a real task. One that finishes before its run time is over gets
    /// its draw now.</summary>
    private void FinishReal(ClusterTask task, TaskStatusInfo status)
    {
        var hasFinished = status.State == TaskState.Finished && task.Kill is null;
        if (hasFinished)
        {
            task.HasFinishedByItself = true;
            simulator.Observers.OnFinishedByItself(task);
        }

        var awaitsDraw = task is { Stage: TaskStage.Running, StageTimer.IsWaiting: true };
        var draw = Draw(task, "end");
        var end = task.Plan?.Choose(draw) ?? TaskOutcomes.Choose(draw, Ratios);
        if (hasFinished && awaitsDraw && end != TaskState.Finished)
        {
            EndByDraw(task);
        }
        else
        {
            Finish(task, status);
        }
    }

    /// <summary>Only a ratio may send a state that Mesos would not, as the original Mesosmock does.
    /// </summary>
    private TaskState ChooseStateToSend(ClusterTask task, TaskState drawn, bool followsPlan)
    {
        var isOfRatio = !followsPlan || task.Plan?.Ends is null;
        var follows = Ratios.FollowCapabilities || !isOfRatio;
        return StateCapabilities.ChooseToSend(task, drawn, follows, simulator.Now);
    }

    /// <summary>Whether a random draw drops a task at launch. A task group is dropped as a whole
    /// (src/slave/slave.cpp, Slave::__run).</summary>
    private bool IsDropped(ClusterTask task, out double draw)
    {
        if (task.Group is { } group)
        {
            foreach (var member in group)
            {
                if (DrawsDrop(member, out draw))
                {
                    return true;
                }
            }
        }

        return DrawsDrop(task, out draw);
    }

    /// <summary>Whether a task's random draw means that it is dropped. A task with its own outcome
    /// ratios uses one draw for all outcomes.</summary>
    private bool DrawsDrop(ClusterTask task, out double draw)
    {
        if (task.Plan is { Ends: not null } plan)
        {
            draw = Draw(task, "end");
            return plan.Choose(draw) == TaskState.Dropped;
        }

        var firstOfGroup = task.Group is [var first, ..] ? first : task;
        draw = Draw(firstOfGroup, "dropped");
        return draw < Ratios.RatioTaskDropped;
    }

    private double Draw(ClusterTask task, string rule) =>
        simulator.Random.Uniform(rule, task.Subject, task.IdUse);
}
