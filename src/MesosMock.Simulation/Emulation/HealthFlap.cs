namespace MesosMock.Simulation.Emulation;

/// <summary>
/// Toggles the health of a running task again and again, as long as its plan says so; afterwards
/// the task stays healthy.
/// </summary>
internal sealed class HealthFlap(ClusterTask task) : Timer
{
    // The minimum period at which a task's health toggles; with 0, simulated time would stand
    // still.
    private static readonly TimeSpan PeriodMin = TimeSpan.FromMilliseconds(1);

    private long _turns;

    public void Start(DurationDistribution period, Simulator simulator)
    {
        var span = period.Sample(simulator.Random.Uniform("health_flap", task.Subject, _turns));
        _turns++;
        simulator.Timers.Set(this, simulator.Now + Durations.Max(span, PeriodMin));
    }

    public override void Fire(Simulator simulator)
    {
        if (task.Stage != TaskStage.Running || task.Kill is not null)
        {
            return;
        }

        var period = task.Plan?.HealthFlapPeriod;
        var wasUnhealthy = TaskChecks.FailsHealthChecks(task);
        if (period is null)
        {
            // The flapping has ended, and leaves the task healthy.
            if (wasUnhealthy)
            {
                simulator.TaskChecks.SetHealth(task, isHealthy: true);
            }

            return;
        }

        // A flapping task without a health check is first reported as healthy, since no update has
        // said so yet.
        var isFirstReport = task.Info.HealthCheck is null && task.Healthy is null;
        var turnsHealthy = wasUnhealthy || isFirstReport;
        simulator.TaskChecks.SetHealth(task, turnsHealthy);
        Start(period, simulator);
    }
}
