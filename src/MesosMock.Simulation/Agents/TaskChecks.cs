using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Agents;

/// <summary>
/// What an executor watches while a task runs: its check, its health check and its time limit
/// (src/launcher/executor.cpp, src/checks). Every emulated check succeeds and reports that once;
/// health checks fail while the task is set to be unhealthy.
/// </summary>
internal sealed class TaskChecks(Simulator simulator)
{
    public void Begin(ClusterTask task)
    {
        if (task.Info.Check is { } check)
        {
            Set(task, new CheckTimer(task), check.DelaySeconds);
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
        if (task.Plan?.HealthFlaps is [.., var period]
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
    }

    /// <summary>Pauses the checks of a lost task; they keep their due times.</summary>
    public void Pause(ClusterTask task)
    {
        task.CheckTimers =
            [.. task.CheckTimers.Where(timer => timer.IsWaiting || timer is HealthChecker)];
        foreach (var timer in task.CheckTimers)
        {
            simulator.Timers.Cancel(timer);
        }
    }

    /// <summary>Resumes the checks; results that were due meanwhile are reported now.</summary>
    public void Resume(ClusterTask task)
    {
        foreach (var timer in task.CheckTimers)
        {
            simulator.Timers.Set(timer, timer.Due > simulator.Now ? timer.Due : simulator.Now);
        }
    }

    /// <summary>
    /// The check status in all updates of a checked task before its first result, and then.
    /// </summary>
    public static CheckStatusInfo? StatusOf(ClusterTask task, bool hasResult = false) =>
        task.Info.Check?.Type switch
        {
            CheckInfoType.Command => new()
            {
                Type = CheckInfoType.Command,
                Command = new() { ExitCode = hasResult ? 0 : null },
            },
            CheckInfoType.Http => new()
            {
                Type = CheckInfoType.Http,
                Http = new() { StatusCode = hasResult ? 200u : null },
            },
            CheckInfoType.Tcp => new()
            {
                Type = CheckInfoType.Tcp,
                Tcp = new() { Succeeded = hasResult ? true : null },
            },
            _ => null,
        };

    /// <summary>A time of a check. Half of the longest one is enough and cannot overflow.</summary>
    public static TimeSpan Span(double seconds) =>
        TimeSpan.FromSeconds(Math.Clamp(seconds, 0, TimeSpan.MaxValue.TotalSeconds / 2));

    /// <summary>
    /// Whether a task is unhealthy: what its next health check finds, or what was reported last if
    /// it has none.
    /// </summary>
    public static bool FailsHealthChecks(ClusterTask task) =>
        task.Info.HealthCheck is null ? task.Healthy is false : task.FailsHealthChecks;

    /// <summary>
    /// Makes a task healthy or unhealthy. Its health check detects that; without a check, the
    /// change is reported at once.
    /// </summary>
    public void SetHealth(ClusterTask task, bool isHealthy)
    {
        if (task.Info.HealthCheck is null)
        {
            ReportHealth(task, isHealthy);
            return;
        }

        task.FailsHealthChecks = !isHealthy;
        task.CheckTimers.OfType<HealthChecker>().FirstOrDefault()?.OnHealthChanged(simulator);
    }

    private void Set(ClusterTask task, Timer timer, double seconds)
    {
        task.CheckTimers = [.. task.CheckTimers, timer];
        simulator.Timers.Set(timer, simulator.Now + Span(seconds));
    }

    /// <summary>Every result repeats the latest health and check status.</summary>
    private TaskStatusInfo Result(ClusterTask task, TaskStatusReason reason) =>
        simulator.Statuses.FromExecutor(task, TaskState.Running) with
        {
            Reason = reason,
            Healthy = task.Healthy,
            CheckStatus = task.CheckStatus ?? StatusOf(task),
        };

    private void ReportCheck(ClusterTask task)
    {
        task.CheckStatus = StatusOf(task, hasResult: true);
        simulator.StatusUpdateManager.Report(
            task, Result(task, TaskStatusReason.TaskCheckStatusUpdated));
    }

    public void ReportHealth(ClusterTask task, bool isHealthy)
    {
        task.Healthy = isHealthy;
        simulator.StatusUpdateManager.Report(
            task, Result(task, TaskStatusReason.TaskHealthCheckStatusUpdated));
    }

    private sealed class CheckTimer(ClusterTask task) : Timer
    {
        public override void Fire(Simulator simulator) => simulator.TaskChecks.ReportCheck(task);
    }

    private sealed class CompletionTimer(ClusterTask task) : Timer
    {
        public override void Fire(Simulator simulator) => simulator.TaskLifecycle.EndForTime(task);
    }
}
