using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Agents;

/// <summary>
/// The check of a simulated task. Only a changed result is reported (src/checks/checker.cpp,
/// Checker::processCheckResult), so checks that repeat a result need no timer.
/// </summary>
/// <param name="task">A task with a check.</param>
/// <param name="readyAt">From when the check passes; null for never.</param>
internal sealed class EmulatedCheck(ClusterTask task, Instant? readyAt) : Timer
{
    private const int HttpOk = 200;
    private const int HttpUnavailable = 503;

    // Null before the first result.
    private bool? _wasReady;

    public bool HasFinalResult => _wasReady is { } wasReady && (wasReady || readyAt is null);

    public static EmulatedCheck AsPlanned(ClusterTask task, Simulator simulator)
    {
        var draw = simulator.Random.Uniform("ready_after", task.Subject, task.IdUse);
        var delay = task.Plan?.ReadyAfter?.Sample(draw) ?? TimeSpan.Zero;
        return new(task, simulator.Now + delay);
    }

    /// <summary>Whether the last result of a task's check is the emulated failure.</summary>
    public static bool HasFailed(ClusterTask task) =>
        task.CheckStatus is { } last && last == ResultOf(task, isReady: false);

    public override void Fire(Simulator simulator)
    {
        if (!TaskChecks.AwaitsAgent(task))
        {
            Run(simulator);
        }
    }

    public void Run(Simulator simulator)
    {
        var isReady = readyAt <= simulator.Now;
        if (isReady != _wasReady)
        {
            _wasReady = isReady;
            simulator.TaskChecks.ReportCheck(task, ResultOf(task, isReady));
        }

        if (!isReady && readyAt is { } time && task.Info.Check is { } check)
        {
            var interval = TaskChecks.IntervalOf(check.IntervalSeconds);
            var runsLeft = (long)Math.Ceiling((time - simulator.Now) / interval);
            var wait = TimeSpan.FromTicks(interval.Ticks * runsLeft);
            simulator.Timers.Set(this, simulator.Now + wait);
        }
    }

    private static CheckStatusInfo? ResultOf(ClusterTask task, bool isReady)
    {
        if (task.Info.Check?.Type == CheckInfoType.Http)
        {
            return TaskChecks.StatusOf(task, isReady ? HttpOk : HttpUnavailable);
        }

        return TaskChecks.StatusOf(task, isReady ? 0 : 1);
    }
}
