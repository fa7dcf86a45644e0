using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Agents;

/// <summary>
/// The health checks of one task. Every failure is reported, and each first success
/// (src/checks/health_checker.cpp). No time passes in a check, and checks of a task that stays
/// healthy are skipped, since they report nothing.
/// </summary>
/// <param name="task">The task; whether it is sick is what a check finds out.</param>
/// <param name="check">Its health check.</param>
/// <param name="startedAt">When the task started to run.</param>
internal sealed class HealthChecker(ClusterTask task, HealthCheck check, Instant startedAt) : Timer
{
    /// <summary>With no time between its checks, simulated time would stand still.</summary>
    private static readonly TimeSpan IntervalMin = TimeSpan.FromMilliseconds(100);

    private uint _failures;
    private bool _hasSucceeded;

    /// <summary>Journals have known it by this name since their first version.</summary>
    public override string Name => "HealthTimer";

    private TimeSpan Interval => TaskChecks.Span(check.IntervalSeconds) is var span
        && span > IntervalMin ? span : IntervalMin;

    /// <summary>The task became healthy or unhealthy; the next check detects that.</summary>
    public void OnHealthChanged(Simulator simulator)
    {
        if (!IsWaiting)
        {
            var passed = Math.Floor((simulator.Now - Due) / Interval);
            simulator.Timers.Set(this, Due + (Interval * (passed + 1)));
        }
    }

    public override void Fire(Simulator simulator)
    {
        if (task.FailsHealthChecks)
        {
            Fail(simulator);
        }
        else
        {
            var isNews = !_hasSucceeded || _failures > 0;
            (_hasSucceeded, _failures) = (true, 0);
            if (isNews)
            {
                simulator.TaskChecks.ReportHealth(task, isHealthy: true);
            }
        }
    }

    private void Fail(Simulator simulator)
    {
        simulator.Timers.Set(this, simulator.Now + Interval);
        if (!_hasSucceeded
            && check.GracePeriodSeconds > 0
            && simulator.Now - startedAt <= TaskChecks.Span(check.GracePeriodSeconds))
        {
            return;
        }

        _failures++;
        simulator.TaskChecks.ReportHealth(task, isHealthy: false);
        if (_failures >= check.ConsecutiveFailures)
        {
            simulator.TaskLifecycle.EndForHealth(task);
        }
    }
}
