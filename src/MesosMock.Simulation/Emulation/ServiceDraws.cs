using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Emulation;

/// <summary>
/// Applies a ratio to services, which never reach the random draw at a task's end. It ends that
/// share of the running services at once, and again after each interval. The seed chooses them.
/// </summary>
internal sealed class ServiceDraws(EmulationSetting ratio, TimeSpan interval) : Timer
{
    // Sums of shares are not exact.
    private const double Tolerance = 1e-9;

    // The tasks of this round until they have ended; other ratios must choose other tasks.
    private readonly HashSet<ClusterTask> _chosen = [];

    private long _round;

    // A round ends a whole number of tasks, and the next round compensates for the excess.
    private double _tasksDue;

    public EmulationSetting Ratio => ratio;

    public TimeSpan Interval => interval;

    /// <summary>When the ratio last ended a task; null before the first.</summary>
    public Instant? LastHit { get; private set; }

    private TaskState End => ratio.Name switch
    {
        "task_dropped" => TaskState.Dropped,
        "task_lost" => TaskState.Lost,
        "task_gone" => TaskState.Gone,
        "task_gone_by_operator" => TaskState.GoneByOperator,
        "task_unreachable" => TaskState.Unreachable,
        _ => TaskState.Failed,
    };

    public override void Fire(Simulator simulator)
    {
        _round++;
        var services = simulator.FrameworkTable.Known
            .Where(framework => !framework.IsPhantom)
            .SelectMany(framework => framework.Tasks)
            .Where(task => IsRunningService(task, simulator))
            .ToList();
        _tasksDue += services.Count * ratio.Share(simulator.SettingOverrides.Active);
        var count = (int)Math.Ceiling(_tasksDue - Tolerance);
        _tasksDue -= count;

        var taken = simulator.SettingOverrides.ServiceDraws.SelectMany(other => other._chosen);
        var victims = services.Except(taken).OrderBy(Draw).Take(count).ToList();
        foreach (var task in victims)
        {
            _chosen.Add(task);
            LastHit = simulator.Now;
            simulator.Timers.Set(new ServiceEnd(this, task, Draw(task)), simulator.Now);
        }

        simulator.Timers.Set(this, simulator.Now + interval);

        double Draw(ClusterTask task) => simulator.Random.Uniform(ratio.Name, task.Subject, _round);
    }

    private static bool IsRunningService(ClusterTask task, Simulator simulator)
    {
        if (task is not { Stage: TaskStage.Running, Kill: null, Agent.IsReachable: true })
        {
            return false;
        }

        var hasOutlivedItsDraw = task is { Process: not null, StageTimer.IsWaiting: false };
        return hasOutlivedItsDraw || task.IsService(simulator);
    }

    /// <summary>A timer for each task keeps their causes apart in the journal.</summary>
    private sealed class ServiceEnd(ServiceDraws draws, ClusterTask task, double draw) : Timer
    {
        public override void Fire(Simulator simulator)
        {
            draws._chosen.Remove(task);

            // The end of one task may have ended the others of its executor.
            if (IsRunningService(task, simulator))
            {
                simulator.TaskLifecycle.EndAsDrawn(task, draw, draws.End);
            }
        }
    }
}
