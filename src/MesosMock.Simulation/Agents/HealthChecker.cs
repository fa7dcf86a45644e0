using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Agents;

/// <summary>
/// The health checks of one task. Every failure is reported, and each first success
/// (src/checks/health_checker.cpp). No time passes in a simulated check, and those of a task that
/// stays healthy are skipped, since they report nothing.
/// </summary>
/// <param name="task">The task; a check detects whether it is unhealthy.</param>
/// <param name="check">The task's health check.</param>
/// <param name="startedAt">When the task started to run.</param>
internal sealed class HealthChecker(ClusterTask task, HealthCheck check, Instant startedAt) : Timer
{
    private uint _failures;
    private bool _hasSucceeded;

    private TimeSpan Interval => TaskChecks.IntervalOf(check.IntervalSeconds);

    /// <summary>The task became healthy or unhealthy; the next check detects that.</summary>
    public void OnHealthChanged(Simulator simulator)
    {
        var isSkippingChecks = !IsWaiting && task.Process is null;
        if (isSkippingChecks)
        {
            var skippedChecks = Math.Floor((simulator.Now - Due) / Interval);
            var nextCheck = Due + (Interval * (skippedChecks + 1));
            simulator.Timers.Set(this, nextCheck);
        }
    }

    public override void Fire(Simulator simulator)
    {
        if (TaskChecks.AwaitsAgent(task))
        {
            return;
        }

        if (task.FailsHealthChecks || simulator.TaskChecks.IsMadeUnhealthy(task))
        {
            Fail(simulator);
        }
        else if (task.Process?.Program is { } program)
        {
            var target = CheckTargets.Of(check, program);
            simulator.RealTasks?.Host.Check(task, this, target, result =>
            {
                var isHealthy = CheckTargets.IsHealthy(target, result);
                OnResult(isHealthy, simulator);
            });
        }
        else
        {
            Succeed(simulator);
        }
    }

    /// <summary>Handles the result of a health check that ran against a real process.</summary>
    private void OnResult(bool isHealthy, Simulator simulator)
    {
        if (isHealthy)
        {
            simulator.TaskLifecycle.SetTimer(task, this, Interval);
            Succeed(simulator);
        }
        else
        {
            Fail(simulator);
        }
    }

    private void Succeed(Simulator simulator)
    {
        var hasChanged = !_hasSucceeded || _failures > 0;
        _hasSucceeded = true;
        _failures = 0;
        if (hasChanged)
        {
            simulator.TaskChecks.ReportHealth(task, isHealthy: true);
        }
    }

    private void Fail(Simulator simulator)
    {
        simulator.TaskLifecycle.SetTimer(task, this, Interval);

        // The grace period of a real process is in real time.
        var speed = task.Process is null ? 1 : simulator.Clock.Speed;
        var grace = TaskChecks.Span(check.GracePeriodSeconds * speed);
        var isInGracePeriod = check.GracePeriodSeconds > 0 && simulator.Now - startedAt <= grace;
        if (!_hasSucceeded && isInGracePeriod)
        {
            return;
        }

        _failures++;
        simulator.TaskChecks.ReportHealth(task, isHealthy: false);
        if (_failures >= check.ConsecutiveFailures)
        {
            simulator.TaskKills.EndForHealth(task);
        }
    }
}
