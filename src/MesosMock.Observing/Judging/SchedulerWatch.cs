using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>The state of the framework's process, which the simulator's host reports to the
/// observers before each turn. Like real time, it does not affect the simulation.</summary>
internal sealed class SchedulerWatch(Observers observers, Judges judges)
{
    // A framework that gives up may take this long to leave and to exit.
    private static readonly TimeSpan ReactionTime = TimeSpan.FromSeconds(5);

    private TimeSpan? _startingSentAt;
    private bool _hasTaskEnded;
    private SchedulerView? _snapshot;

    /// <summary>The state of the framework's process; null unless the mock runs the
    /// framework.</summary>
    public SchedulerView? View { get; private set; }

    /// <summary>The name of the first framework that has subscribed; null until one has, and
    /// without a process.</summary>
    public string? Name { get; private set; }

    /// <summary>Whether any framework is subscribed now.</summary>
    public bool HasSubscriber => Cluster.FrameworkTable.Known.Any(known => known.CanAnswer);

    /// <summary>The mock's command-line flags about the framework; null if none is given.</summary>
    public FrameworkFlags? Flags { get; set; }

    /// <summary>The scenario of the last story replay or failed <c>grade</c> check on this cluster;
    /// null for none.</summary>
    public PlayedScenario? Played { get; set; }

    public ClusterOrigin Origin { get; set; } = ClusterOrigin.None;

    /// <summary>Whether a simulated custom executor has just sent TASK_STARTING, which the real one
    /// may never do, and nothing else has happened that would explain a crash.</summary>
    public bool MayCrashAtStarting => !_hasTaskEnded && observers.Failures.IsEmpty
        && observers.RealTime.Now - _startingSentAt <= ReactionTime;

    private IEnumerable<Judge> OwnJudges => judges.All.Append(observers.Awaited.Judge)
        .OfType<Judge>()
        .Where(judge => judge.Framework.Info.Name == Name);

    private IClusterFacts Cluster => observers.Cluster;

    public void Update(SchedulerView? view)
    {
        View = view;
        if (view is null)
        {
            return;
        }

        // After a replay's fresh start, another framework may be back before the process is.
        Name ??= Cluster.FrameworkTable.Known.Where(known => known.CanAnswer)
            .Select(known => known.Info.Name)
            .FirstOrDefault(name => name == (Played?.Framework ?? name));
    }

    /// <summary>The process as a snapshot has it. It stays the same object while it is unchanged,
    /// so that a remote console gets it only once.</summary>
    public SchedulerView? TakeSnapshot()
    {
        var snapshot = View is null ? null : View with { Framework = Name };
        _snapshot = snapshot == _snapshot ? _snapshot : snapshot;
        return _snapshot;
    }

    public void OnUpdateSent(string stream, TaskStatusInfo status)
    {
        // A framework may kill the task whose state it does not know.
        _hasTaskEnded |= status.State != TaskState.Killed && status.State.IsTerminal();
        if (_hasTaskEnded || status.State != TaskState.Starting)
        {
            return;
        }

        var task = Cluster.FrameworkTable.FindByStream(stream)?.Tasks.Find(status.TaskId);
        if (task is { Executor.IsDefault: false, Process: null })
        {
            _startingSentAt = observers.RealTime.Now;
        }
    }

    /// <summary>Whether an exit of the framework's process may be the end of its work, and no
    /// crash. A batch framework exits with 0 when it is done; the judge finds out whether it
    /// was.</summary>
    public static bool MayBeDone(int exitCode, bool runsServices) => exitCode == 0 && !runsServices;

    /// <inheritdoc cref="MayBeDone(int, bool)"/>
    public bool MayBeDone(int exitCode) => MayBeDone(exitCode, exitCode == 0 && RunsServices());

    /// <summary>Whether an exit is no crash, so that the judge has the verdict.</summary>
    public bool MayExit(int exitCode) =>
        MayBeDone(exitCode) || OwnJudges.Any(judge => judge.AllowsExit(exitCode));

    public HostFacts FactsFor(Judge judge)
    {
        if (View is not { } view || judge.Framework.Info.Name != Name)
        {
            return HostFacts.Unknown;
        }

        return new HostFacts
        {
            HasProcess = true,
            IsStopped = view.IsStopped || view.State == SchedulerState.Starting,
            ExitCode = view.ExitCode,
        };
    }

    /// <summary>Whether the framework has tasks that keep running, or had them when it was steady.
    /// </summary>
    private bool RunsServices()
    {
        if (OwnJudges.Any(judge => judge.Steady is { Replicas: > 0 } steady
            && steady.Baseline.Services.All(judge.IsService)))
        {
            return true;
        }

        // A framework has no judge before the first action or wait for steady.
        return Cluster.FrameworkTable.Known
            .Where(framework => framework.Info.Name == Name)
            .SelectMany(framework => framework.Tasks)
            .Where(Steadiness.IsLive)
            .Any(observers.IsService);
    }
}
