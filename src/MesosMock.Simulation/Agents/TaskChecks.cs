using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Agents;

/// <summary>
/// What an executor watches while a task runs: its check, its health check and its time limit
/// (src/launcher/executor.cpp, src/checks). Emulated checks fail while the task is set to be
/// unready or unhealthy. The server runs the checks of real tasks.
/// </summary>
internal sealed class TaskChecks(Simulator simulator)
{
    /// <summary>The minimum interval between a task's checks; without it, simulated time would
    /// stand still.</summary>
    private static readonly TimeSpan IntervalMin = TimeSpan.FromMilliseconds(100);

    private readonly LinkedDictionary<ClusterTask, ClusterTask> _madeUnhealthy = new();
    private readonly LinkedDictionary<ClusterTask, ClusterTask> _madeUnready = new();

    /// <summary>The running tasks that an action has made unhealthy, the oldest first.</summary>
    public IEnumerable<ClusterTask> MadeUnhealthy => _madeUnhealthy;

    /// <summary>The tasks that an action has made unready, the oldest first.</summary>
    public IEnumerable<ClusterTask> MadeUnready => _madeUnready;

    public void Begin(ClusterTask task)
    {
        if (IsWatchedByRealExecutor(task))
        {
            BeginFlap(task);
            return;
        }

        if (task.Info.Check is { } check)
        {
            Timer timer = task.Process is null
                ? EmulatedCheck.AsPlanned(task, simulator)
                : new RealCheck(task, check);
            Set(task, timer, check.DelaySeconds);
        }

        if (task.Info.HealthCheck is { } healthCheck)
        {
            task.FailsHealthChecks = task.Plan is { FailsHealthChecks: true };
            Set(
                task,
                new HealthChecker(task, healthCheck, simulator.Now),
                healthCheck.DelaySeconds);
        }

        BeginFlap(task);
        if (task.Info.MaxCompletionTime is { Nanoseconds: > 0 } limit)
        {
            Set(task, new CompletionTimer(task), limit.Nanoseconds / 1e9);
        }
    }

    public void BeginFlap(ClusterTask task)
    {
        if (task.Plan?.HealthFlapPeriod is { } period
            && !task.CheckTimers.Any(timer => timer is HealthFlap { IsWaiting: true }))
        {
            var flap = new HealthFlap(task);
            flap.Start(period, simulator);
            task.CheckTimers = [.. task.CheckTimers, flap];
        }
    }

    public void Stop(ClusterTask task)
    {
        foreach (var timer in task.CheckTimers)
        {
            simulator.Timers.Cancel(timer);
        }

        task.CheckTimers = [];
        _madeUnready.Remove(task);
        _madeUnhealthy.Remove(task);
    }

    /// <summary>Pauses the checks of a lost task; they keep their due times.</summary>
    public void Pause(ClusterTask task)
    {
        task.CheckTimers = [.. task.CheckTimers.Where(MayFireAgain)];
        foreach (var timer in task.CheckTimers)
        {
            simulator.Timers.Cancel(timer);
        }
    }

    /// <summary>Resumes a recovered task's checks and health checks; results that were due
    /// meanwhile are reported now.</summary>
    public void Resume(ClusterTask task)
    {
        foreach (var timer in task.CheckTimers)
        {
            var due = timer.Due > simulator.Now ? timer.Due : simulator.Now;
            simulator.Timers.Set(timer, due);
        }
    }

    /// <summary>Whether a task's checks are paused because its default executor has lost its agent
    /// (src/launcher/default_executor.cpp, disconnected). Other executors go on checking.</summary>
    public static bool AwaitsAgent(ClusterTask task) =>
        task is { Agent.IsStoppedByOutage: true, Executor.IsDefault: true };

    /// <summary>An agent's outage is about to end. The checks that await it run at once
    /// (src/checks/checker_process.cpp, CheckerProcess::resume).</summary>
    public void ResumeAll(Agent agent)
    {
        var checks = agent.Tasks
            .Where(task => task.Stage == TaskStage.Running && AwaitsAgent(task))
            .SelectMany(task => task.CheckTimers)
            .Where(IsOngoingCheck);
        foreach (var check in checks)
        {
            simulator.Timers.Set(check, simulator.Now);
        }
    }

    /// <summary>
    /// The check status in the updates of a checked task; null for other tasks.
    /// </summary>
    /// <param name="task">The task.</param>
    /// <param name="result">As in <see cref="Command.CheckDone"/>; null before the first.</param>
    public static CheckStatusInfo? StatusOf(ClusterTask task, int? result = null) =>
        task.Info.Check?.Type switch
        {
            CheckInfoType.Command => new()
            {
                Type = CheckInfoType.Command,
                Command = new() { ExitCode = result },
            },
            CheckInfoType.Http => new()
            {
                Type = CheckInfoType.Http,
                Http = new() { StatusCode = (uint?)result },
            },
            CheckInfoType.Tcp => new()
            {
                Type = CheckInfoType.Tcp,
                Tcp = new() { Succeeded = result is null ? null : result == 0 },
            },
            _ => null,
        };

    /// <summary>Converts a duration of a task's check from seconds to a TimeSpan.</summary>
    public static TimeSpan Span(double seconds)
    {
        // A master's validation accepts NaN as a duration in a task's check.
        if (double.IsNaN(seconds))
        {
            return TimeSpan.Zero;
        }

        // Cap the duration at half of TimeSpan.MaxValue, which is long enough and cannot overflow.
        var secondsMax = TimeSpan.MaxValue.TotalSeconds / 2;
        return TimeSpan.FromSeconds(Math.Clamp(seconds, 0, secondsMax));
    }

    public static TimeSpan IntervalOf(double seconds) => Durations.Max(Span(seconds), IntervalMin);

    /// <summary>Whether a task is unhealthy: the result of its next health check, or the health
    /// last reported if it has no health check.</summary>
    public static bool FailsHealthChecks(ClusterTask task) =>
        HasHealthChecker(task) ? task.FailsHealthChecks : task.Healthy is false;

    /// <summary>
    /// Makes a task healthy or unhealthy. Its health check detects that; without a check, the
    /// change is reported at once.
    /// </summary>
    public void SetHealth(ClusterTask task, bool isHealthy)
    {
        if (HasHealthChecker(task))
        {
            task.FailsHealthChecks = !isHealthy;
        }

        if (!IsMadeUnhealthy(task))
        {
            OnHealthChanged(task, isHealthy);
        }
    }

    public bool IsMadeUnhealthy(ClusterTask task) => _madeUnhealthy.Contains(task);

    /// <summary>Keeps a task unhealthy, whatever its plan or its real check says.</summary>
    public void MakeUnhealthy(ClusterTask task)
    {
        _madeUnhealthy.Add(task, task);
        OnHealthChanged(task, isHealthy: false);
    }

    public void Heal(ClusterTask task)
    {
        _madeUnhealthy.Remove(task);

        // The checks of a lost task are paused, and it reports nothing.
        if (task.Stage == TaskStage.Running)
        {
            OnHealthChanged(task, isHealthy: true);
        }
        else if (!HasHealthChecker(task))
        {
            // This timer reports the health when the task is back.
            task.CheckTimers = [.. task.CheckTimers, new HealthFlap(task)];
        }
    }

    /// <summary>Runs a simulated task's check now.</summary>
    /// <param name="task">A running task with a check.</param>
    /// <param name="readyAt">The time from which the check passes; null for never.</param>
    public void CheckNow(ClusterTask task, Instant? readyAt)
    {
        simulator.Timers.Cancel(task.CheckTimers.OfType<EmulatedCheck>().FirstOrDefault());
        var check = new EmulatedCheck(task, readyAt);
        task.CheckTimers = [.. task.CheckTimers.Where(timer => timer is not EmulatedCheck), check];
        check.Run(simulator);
        if (EmulatedCheck.HasFailed(task))
        {
            _madeUnready.Add(task, task);
        }
    }

    public void ReportCheck(ClusterTask task, CheckStatusInfo? status)
    {
        _madeUnready.Remove(task);
        task.CheckStatus = status;
        simulator.StatusUpdateManager.Report(
            task, Result(task, TaskStatusReason.TaskCheckStatusUpdated));
    }

    public void ReportHealth(ClusterTask task, bool isHealthy)
    {
        task.Healthy = isHealthy;
        simulator.StatusUpdateManager.Report(
            task, Result(task, TaskStatusReason.TaskHealthCheckStatusUpdated));
    }

    private void OnHealthChanged(ClusterTask task, bool isHealthy)
    {
        if (HasHealthChecker(task))
        {
            task.CheckTimers.OfType<HealthChecker>().FirstOrDefault()?.OnHealthChanged(simulator);
        }
        else
        {
            ReportHealth(task, isHealthy);
        }
    }

    private static bool MayFireAgain(Timer timer) => IsOngoingCheck(timer) || timer.IsWaiting;

    private static bool IsOngoingCheck(Timer timer) =>
        timer is HealthChecker or RealCheck or EmulatedCheck { HasFinalResult: false };

    private static bool IsWatchedByRealExecutor(ClusterTask task) =>
        task.Process?.Connection is not null;

    private static bool HasHealthChecker(ClusterTask task) =>
        task.Info.HealthCheck is not null && !IsWatchedByRealExecutor(task);

    private void Set(ClusterTask task, Timer timer, double seconds)
    {
        task.CheckTimers = [.. task.CheckTimers, timer];
        simulator.TaskLifecycle.SetTimer(task, timer, Span(seconds));
    }

    /// <summary>Builds the status update for a check result. It always carries both the latest
    /// health and the latest check status.</summary>
    private TaskStatusInfo Result(ClusterTask task, TaskStatusReason reason) =>
        simulator.Statuses.FromExecutor(task, TaskState.Running) with
        {
            Reason = reason,
            Healthy = task.Healthy,
            CheckStatus = task.CheckStatus ?? StatusOf(task),
        };

    private sealed class CompletionTimer(ClusterTask task) : Timer
    {
        public override void Fire(Simulator simulator) => simulator.TaskKills.EndForTime(task);
    }
}
