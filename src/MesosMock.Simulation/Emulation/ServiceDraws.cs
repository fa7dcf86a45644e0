using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Emulation;

/// <summary>
/// Applies a failure ratio to long-running tasks, which never reach the random draw at a task's
/// end. It ends that share of them at once, and again after each interval. The seed chooses them.
/// </summary>
internal sealed class ServiceDraws(EmulationSetting ratio, TimeSpan interval) : Timer
{
    /// <summary>The interval of a ratio that is told to spare services.</summary>
    public static readonly TimeSpan Never = TimeSpan.MaxValue;

    /// <summary>The interval of a ratio that is given none.</summary>
    public static readonly TimeSpan DefaultInterval = TimeSpan.FromSeconds(10);

    // The tolerance for floating-point error in sums of ratios.
    private const double Tolerance = 1e-9;

    // The tasks that this failure ratio has chosen and that have not ended yet; other ratios must
    // choose other tasks.
    private readonly HashSet<ClusterTask> _chosen = [];

    private long _round;

    // The fractional number of service tasks that the ratio has yet to end. Each interval ends a
    // whole number, and the next makes up for the excess.
    private double _tasksDue;

    public EmulationSetting Ratio => ratio;

    public TimeSpan Interval => interval;

    /// <summary>When this failure ratio last ended a long-running task; null if it has ended
    /// none.</summary>
    public Instant? LastHit { get; private set; }

    private TaskState End => StateOf(ratio);

    /// <summary>The state in which a failure ratio ends tasks.</summary>
    public static TaskState StateOf(EmulationSetting ratio) => ratio.Name switch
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
        return hasOutlivedItsDraw || task.KeepsRunning(simulator);
    }

    /// <summary>Ends one long-running task that a failure ratio chose. One timer per task keeps
    /// their causes apart in the journal.</summary>
    private sealed class ServiceEnd(ServiceDraws draws, ClusterTask task, double draw) : Timer
    {
        public override void Fire(Simulator simulator)
        {
            draws._chosen.Remove(task);

            // Check that the task still runs: ending an earlier task may have ended all tasks of
            // its executor.
            if (IsRunningService(task, simulator))
            {
                simulator.TaskLifecycle.EndAsDrawn(task, draw, draws.End, followsPlan: false);
            }
        }
    }
}
