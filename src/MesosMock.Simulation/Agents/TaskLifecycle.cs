using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Agents;

/// <summary>
/// The emulated lifecycle of tasks: staging, starting, running, and the outcome that the ratios
/// give. It continues while the framework is disconnected, too.
/// </summary>
internal sealed class TaskLifecycle(Simulator simulator)
{
    private readonly EmulatedTaskLoss _losses = new(simulator);
    private readonly CommandExecutorExits _exits = new(simulator);

    private TaskStateOptions Ratios => simulator.Ratios;

    /// <summary>
    /// The master sends a task to its agent; an unreachable agent receives it when it re-registers.
    /// A terminating executor accepts no more tasks (src/slave/slave.cpp, Slave::__run).
    /// </summary>
    public void Begin(ClusterTask task)
    {
        if (!task.Agent.IsReachable || task.Stage == TaskStage.Ended
            || (task.Executor is { } wanted && simulator.Executors.DropIfIdInUse(wanted)))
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

        if (task.Executor is { } executor)
        {
            simulator.Executors.Launch(executor, task);
        }
        else if (_exits.IsIdInUse(task))
        {
            Finish(task, simulator.Statuses.FromAgent(
                task,
                task.Framework.StateFor(TaskState.Dropped),
                TaskStatusReason.TaskInvalid,
                CommandExecutorExits.IdInUse));
            return;
        }

        Wait(task, "delay_staging", Ratios.DelayTaskStaging);
    }

    /// <summary>
    /// A task was running before this cluster began. It runs on, unless a rule or its labels limit
    /// its time.
    /// </summary>
    /// <param name="task">The task; in no list yet.</param>
    /// <param name="last">What is known of its last status; null for nothing.</param>
    public void Inherit(ClusterTask task, TaskStatusInfo? last)
    {
        task.IdUse = simulator.TaskIdUses.Next(task.Subject);
        task.Agent.Tasks.Add((task.Framework.Id, task.Id), task);
        simulator.TaskRules.Apply(task, simulator);
        task.Stage = TaskStage.Running;
        if (task.Executor is { } executor)
        {
            simulator.Executors.Inherit(executor, task);
        }

        task.Container = last?.ContainerStatus;
        task.Healthy = last?.Healthy;
        simulator.Tasks.Inherit(task, simulator.Statuses.FromExecutor(task, TaskState.Running) with
        {
            Timestamp = last?.Timestamp ?? simulator.Now.UnixSeconds,
            Healthy = last?.Healthy,
        });
        simulator.TaskChecks.Begin(task);
        task.IsKnownAsService = task.Plan?.RunFor is null;
        if (task.Plan?.RunFor is { } time)
        {
            Wait(task, "delay_end", time);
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
                End(task);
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
                Wait(task, "delay_starting", task.Plan?.Staging ?? Ratios.DelayTaskStarting);
                break;
            case TaskStage.Starting:
                Wait(task, "delay_running", Ratios.DelayTaskNextState);
                break;
            default:
                simulator.TaskChecks.Begin(task);
                Wait(task, "delay_end", task.Plan?.RunFor ?? Ratios.DelayTaskNextState);
                break;
        }
    }

    /// <summary>Starts to kill a task whose TASK_KILLING was already reported.</summary>
    public void AdvanceKilling(ClusterTask task)
    {
        AdvanceFrom(task, TaskStage.Running);
        BeginKill(task, KillGrace.Of(task, null), isTold: true);
    }

    /// <summary>A KILL reaches the agent (src/slave/slave.cpp, Slave::kill).</summary>
    public void Kill(ClusterTask task, KillPolicy? policy) =>
        KillWithin(task, KillGrace.Of(task, policy));

    /// <summary>Kills a task with this grace period, whatever its executor would make of it.
    /// </summary>
    public void KillWithin(ClusterTask task, TimeSpan grace)
    {
        if (task.Stage is TaskStage.Ended or TaskStage.TemporarilyLost
            || task.Executor is { IsClosed: true })
        {
            return;
        }

        if (task.Stage < TaskStage.Starting)
        {
            KillBeforeDelivery(task);
            return;
        }

        BeginKill(task, grace);
    }

    /// <summary>
    /// The task's executor shuts down. Tasks that have not reached it yet wait for its exit; a
    /// command task is its own executor.
    /// </summary>
    public void ShutDown(ClusterTask task)
    {
        if (task.Stage == TaskStage.Ended)
        {
            return;
        }

        if (task.Stage == TaskStage.TemporarilyLost)
        {
            Discard(task);
        }
        else if (task.Stage >= TaskStage.Starting)
        {
            // The default executor does not change a kill that is under way.
            if (task.Kill is null || task.Executor is null)
            {
                BeginKill(task, KillGrace.OfShutdown(task));
            }
        }
        else if (task.Executor is null)
        {
            Finish(task, simulator.Statuses.ExecutorTerminated(task));
        }
    }

    /// <summary>The process of a killed task exited.</summary>
    public void EndKilled(ClusterTask task)
    {
        var kill = task.Kill!; // its timer fired
        var status = simulator.Statuses.Terminated(
            task,
            task.Plan?.KilledAs ?? TaskState.Killed,
            kill.IsEscalated ? "Killed" : "Terminated");
        Finish(task, kill.Trigger == KillTrigger.TimeLimit
            ? status with
            {
                State = TaskState.Failed,
                Reason = TaskStatusReason.MaxCompletionTimeReached,
            }
            : status);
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
    /// Its health checks failed too often in a row (src/launcher/executor.cpp and
    /// src/launcher/default_executor.cpp, taskHealthUpdated).
    /// </summary>
    public void EndForHealth(ClusterTask task)
    {
        if (task.Executor is { IsDefault: true } executor)
        {
            executor.IsUnhealthy = true;
        }

        BeginKill(task, KillGrace.Of(task, null), KillTrigger.Health);
    }

    /// <summary>Ends a task that was just launched after a delay, whatever its plan.</summary>
    public void EndEarly(ClusterTask task, TimeSpan after, Func<TaskStatusInfo> makeStatus) =>
        simulator.Timers.Set(new EarlyEnd(task, makeStatus), simulator.Now + after);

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
        if (status.Uuid is null)
        {
            _losses.LoseAtMaster(task, status);
        }
        else if (!simulator.Containers.TryDestroy(task, status))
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

        var isUnhealthy = isByExecutor
            && (task.Kill?.Trigger == KillTrigger.Health
                || task.Executor is { IsUnhealthy: true });
        Stop(task);
        simulator.StatusUpdateManager.Report(
            task, isUnhealthy ? status with { Healthy = false } : status);
        simulator.Executors.OnTaskEnded(task);
        if (isByExecutor
            && status.State != TaskState.Finished
            && task.Executor is not { IsTerminating: true })
        {
            KillRestOfGroup(task);
        }
    }

    public void Wait(ClusterTask task, string rule, DurationDistribution delay) =>
        simulator.Timers.Set(task.StageTimer, simulator.Now + delay.Sample(Draw(task, rule)));

    /// <summary>Cancels everything that a task would still do by itself.</summary>
    public void Stop(ClusterTask task)
    {
        if (task.Stage == TaskStage.TemporarilyLost)
        {
            simulator.Tasks.ReleaseResources(task);
        }

        task.Stage = TaskStage.Ended;
        simulator.Timers.Cancel(task.StageTimer);
        simulator.TaskChecks.Stop(task);
        simulator.Timers.Cancel(task.Kill);
    }

    private void Stage(ClusterTask task)
    {
        task.Stage = TaskStage.Staging;
        if (Ratios.SendTaskStaging && task.Place == TaskPlace.Tracked)
        {
            simulator.Tasks.SendMasterUpdate(task, simulator.Statuses.Staging(task));
        }

        Wait(task, "delay_starting", task.Plan?.Staging ?? Ratios.DelayTaskStarting);
    }

    private void Start(ClusterTask task)
    {
        if (task.Executor is { } executor && !simulator.Executors.TryAssign(executor, task))
        {
            return;
        }

        if (IsDropped(task, out var draw))
        {
            simulator.Tasks.Ends.CountDraw(TaskState.Dropped);
            simulator.Journal.Draw("task_dropped", task, draw, TaskState.Dropped);
            var state = LiteralOrLost(task, TaskState.Dropped);
            End(task, simulator.Reasons.StatusOfEnd(task, TaskState.Dropped, state));
            return;
        }

        if (FailsToLaunch(task))
        {
            // No executor runs, so nobody reports TASK_STARTING (src/slave/slave.cpp,
            // Slave::executorLaunched).
            End(task);
            return;
        }

        task.Executor?.HadTask = true;
        task.Stage = TaskStage.Starting;
        if (task.Executor is not { IsDefault: false, Plan.SendsStarting: false })
        {
            simulator.StatusUpdateManager.Report(
                task, simulator.Statuses.FromExecutor(task, TaskState.Starting));
        }

        Wait(task, "delay_running", Ratios.DelayTaskNextState);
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
        if (task is { Executor: null, Info.Command.Value: null }
            && task.Info.Container is not ({ Docker: not null } or { Mesos.Image: not null }))
        {
            Finish(task, simulator.Statuses.ExecutorTerminated(task));
            return;
        }

        simulator.StatusUpdateManager.Report(
            task, simulator.Statuses.FromExecutor(task, TaskState.Running));
        simulator.TaskChecks.Begin(task);
        Wait(task, "delay_end", task.Plan?.RunFor ?? Ratios.DelayTaskNextState);
    }

    /// <summary>Whether a task's plan fails the launch of its executor's container.</summary>
    private bool FailsToLaunch(ClusterTask task)
    {
        if (task is not { Plan: { Reasons.IsEmpty: false } plan, Executor: not { HadTask: true } })
        {
            return false;
        }

        var draw = Draw(task, "end");
        var end = plan.Choose(draw) ?? TaskOutcomes.Choose(draw, Ratios);
        return plan.ReasonOf(end) == TaskStatusReason.ContainerLaunchFailed;
    }

    private void End(ClusterTask task)
    {
        var draw = Draw(task, "end");
        var end = task.Plan?.Choose(draw) ?? TaskOutcomes.Choose(draw, Ratios);
        simulator.Tasks.Ends.CountDraw(end);
        simulator.Journal.Draw("task_end", task, draw, end);
        End(task, simulator.Reasons.StatusOfEnd(task, end, LiteralOrLost(task, end)));
    }

    private void KillBeforeDelivery(ClusterTask task)
    {
        foreach (var member in task.Group ?? [task])
        {
            if (member.Stage < TaskStage.Starting)
            {
                Finish(member, simulator.Reasons.StatusOf(
                    member, TaskState.Killed, TaskStatusReason.TaskKilledDuringLaunch));
            }
        }

        KillRestOfGroup(task);
    }

    /// <summary>
    /// SIGTERM now, SIGKILL after the grace period. Another KILL can only shorten it
    /// (src/launcher/executor.cpp, CommandExecutor::kill); the default executor ignores it
    /// (src/launcher/default_executor.cpp, killTask).
    /// </summary>
    private void BeginKill(
        ClusterTask task,
        TimeSpan grace,
        KillTrigger trigger = KillTrigger.Request,
        bool isTold = false)
    {
        if (task.Kill is { } under)
        {
            var earlier = under.StartedAt + grace;
            if (earlier < under.Due && task.Executor is not { IsDefault: true }
                && task.Plan?.IgnoresGrace is not true)
            {
                under.IsEscalated = true;
                simulator.Timers.Set(under, earlier < simulator.Now ? simulator.Now : earlier);
            }

            return;
        }

        var kill = task.Kill = new TaskKill(task, simulator.Now, trigger);
        simulator.Timers.Cancel(task.StageTimer);
        simulator.TaskChecks.Stop(task);
        if (trigger != KillTrigger.TimeLimit && !isTold
            && task.Framework.Has(Capabilities.TaskKillingState))
        {
            simulator.StatusUpdateManager.Report(
                task, simulator.Statuses.FromExecutor(task, TaskState.Killing));
        }

        kill.IsEscalated = task.ExitAfterKill > grace && task.Plan?.IgnoresGrace is not true;
        simulator.Timers.Set(kill, simulator.Now + (kill.IsEscalated ? grace : task.ExitAfterKill));
    }

    /// <summary>
    /// A default executor ends the whole group when one task fails or is killed, whatever grace
    /// period the others ask for (src/launcher/default_executor.cpp, waited).
    /// </summary>
    private void KillRestOfGroup(ClusterTask task)
    {
        foreach (var member in task.Group ?? [])
        {
            if (member.Stage == TaskStage.TemporarilyLost)
            {
                Discard(member);
            }
            else if (member.Stage != TaskStage.Ended && member.Kill is null)
            {
                BeginKill(member, KillGrace.Default);
            }
        }
    }

    private TaskState LiteralOrLost(ClusterTask task, TaskState drawn) =>
        Ratios.FollowCapabilities
        && drawn is TaskState.Dropped or TaskState.Gone or TaskState.GoneByOperator
            or TaskState.Unreachable
            ? task.Framework.StateFor(drawn)
            : drawn;

    /// <summary>
    /// A plan with its own outcomes uses one random draw for all of them. A group is dropped as a
    /// whole (src/slave/slave.cpp, Slave::__run).
    /// </summary>
    private bool IsDropped(ClusterTask task, out double draw)
    {
        draw = task.Plan?.Ends is null
            ? Draw(task.Group is [var first, ..] ? first : task, "dropped")
            : Draw(task, "end");
        return task.Plan?.Choose(draw) is { } planned
            ? planned == TaskState.Dropped
            : draw < Ratios.RatioTaskDropped;
    }

    private double Draw(ClusterTask task, string rule) =>
        simulator.Random.Uniform(rule, task.Subject, task.IdUse);
}

internal enum TaskStage
{
    /// <summary>The agent has it; nothing was reported yet.</summary>
    Launched,

    /// <summary>TASK_STAGING was reached.</summary>
    Staging,

    /// <summary>The executor has it, and may have reported TASK_STARTING.</summary>
    Starting,

    /// <summary>TASK_RUNNING was reported.</summary>
    Running,

    /// <summary>The task was lost by a random draw and will be recovered.</summary>
    TemporarilyLost,

    /// <summary>Nothing more happens to it.</summary>
    Ended,
}

internal sealed class NextTaskStage(ClusterTask task) : Timer
{
    public override string Name => nameof(NextTaskStage);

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
