namespace MesosMock.Observing.Judging;

/// <summary>Finds why one framework is not to blame for a problem: the mock blocks it, or the
/// framework is allowed to wait.</summary>
internal sealed class Excuses(Presence presence, Observers observers)
{
    // docs/scheduler-http-api.md, Network partitions: five heartbeats may be missed.
    public const int HeartbeatsMissed = 5;

    private long _launchesWhenSteady;

    // When the framework could last have started its timer for unreachable tasks.
    private TimeSpan _waitsSince;
    private int _unreachable;
    private string? _stream;
    private bool _mayRestartWait;

    /// <summary>When the framework was last steady.</summary>
    public Instant SteadyAt { get; private set; }

    /// <summary>Why the framework was not healthy before the failure; null if it was.</summary>
    public Problem? ProblemBefore { get; set; }

    private Framework Framework => presence.Framework;

    private string Name => Framework.Info.Name;

    private TimeSpan Now => observers.RealTime.Now;

    public void OnAction() => _mayRestartWait = true;

    public void OnSteady()
    {
        SteadyAt = observers.Cluster.Now;
        _launchesWhenSteady = Framework.Launches;
    }

    /// <summary>Tracks the unreachable tasks; call this method at each poll.</summary>
    public void Update()
    {
        var unreachable = Framework.UnreachableTasks.Count;

        // A restarted framework may have lost its timer for unreachable tasks, but resubscribing
        // repeatedly must not extend its allowed wait.
        var isBack = _mayRestartWait && presence.Stream is { } stream && stream != _stream;
        if (unreachable > _unreachable || isBack)
        {
            _waitsSince = Now;
            _mayRestartWait = !isBack;
        }

        _unreachable = unreachable;
        _stream = presence.Stream;
    }

    /// <summary>Whether the master has told the framework that it cannot go on, for no fault of its
    /// own. Unless another scheduler has taken over, the exit code must report an error.</summary>
    public bool AllowsExit(int code)
    {
        var isUnauthorized = observers.Cluster.Faults.Rules.Any(rule => rule.Fault switch
        {
            AuthExpire => rule.LastFiredAt >= SteadyAt,
            CallStatusNoise { IsUnauthorized: true } => rule.LastHitOf(Framework) >= SteadyAt,
            _ => false,
        });
        var isRejected = presence.IsRemovedByOthers || isUnauthorized;
        return presence.IsTakenOver || (isRejected && code != 0);
    }

    /// <param name="problem">A problem that is not final.</param>
    /// <param name="host">The framework's process.</param>
    /// <param name="tasks">Its present tasks.</param>
    /// <param name="earlier">The tasks that it had when it was steady, or has lost since.</param>
    /// <param name="known">Its pieces of work; null if they were not learned.</param>
    /// <returns>Null if the framework could fix the problem.</returns>
    public Doubt? Find(
        Problem problem,
        HostFacts host,
        TaskSurvey tasks,
        IEnumerable<ClusterTask> earlier,
        KnownWork? known)
    {
        if (Framework.HasLeft || problem.Kind is ProblemKind.Removed or ProblemKind.NewId)
        {
            return null;
        }

        if (host.IsStopped)
        {
            return new(DoubtKind.FaultActive, "a kill, restart or pause of its process")
            {
                Detail = "no verdict until the framework's process runs again",
            };
        }

        if (presence.IsTakenOver)
        {
            return new(DoubtKind.TakenOver, Name);
        }

        if (problem.IsOfStatedHealth && ProblemBefore is { } before)
        {
            return new(DoubtKind.UnhealthyBefore, before.Detail);
        }

        var isProbeBroken = observers.Probe is { State: ProbeState.NotStarted };
        if (problem.Kind == ProblemKind.ProbeFailed && isProbeBroken)
        {
            return new(DoubtKind.NoProbe);
        }

        var noticeTime = HeartbeatsMissed * observers.Cluster.Options.HeartbeatInterval;
        if (problem.Kind == ProblemKind.StreamSilent && presence.AbsentFor < noticeTime)
        {
            return new(DoubtKind.SilenceUnnoticed, SpanText.Rough(noticeTime));
        }

        var obstacles = new Obstacles(Framework, observers)
        {
            Since = SteadyAt,
            HasLaunched = Framework.Launches != _launchesWhenSteady,
        };
        return obstacles.Find(problem, tasks, () => FindUnplaced(problem, earlier, known));
    }

    /// <summary>A state that Mesos would never send the framework excuses any problem, even a
    /// crash, until the framework has got over it.</summary>
    /// <returns>Null without such a state.</returns>
    public Doubt? FindMissingCapability()
    {
        if (Framework.RawUpdate is not { } raw
            || (raw.At < SteadyAt && !Framework.Succession.IsOpen(raw.Task)))
        {
            return null;
        }

        var reason = StateCapabilities.Explain([Framework], raw.State, isFollowed: false);
        return reason is null ? null : new(DoubtKind.MissingCapability, reason);
    }

    /// <returns>Null unless the framework may still wait for unreachable tasks.</returns>
    public Doubt? FindWait(Problem problem, FrameworkDesign design, IEnumerable<Agent?> agents)
    {
        if (design.Of(problem.App).UnreachableWait is not { } wait || problem.Damage != Damage.Lost)
        {
            return null;
        }

        var isWaiting = Now - _waitsSince < wait
            && agents.Any(agent => agent?.Status == AgentStatus.Unreachable);
        return isWaiting ? new(DoubtKind.MayWait, $"for {SpanText.Rough(wait)}") : null;
    }

    /// <summary>The most recent task of each missing piece of work, to tell which resources a
    /// replacement needs.</summary>
    private static List<ClusterTask> FindUnplaced(
        Problem problem, IEnumerable<ClusterTask> earlier, KnownWork? known)
    {
        var ended = earlier.Where(task => !Steadiness.IsLive(task)).ToList();
        var names = problem.Tasks.ToHashSet();
        var named = ended.FindAll(IsNamedByProblem);
        return named is [] ? ended : named;

        bool IsNamedByProblem(ClusterTask task) =>
            names.Contains(task.Id.Value) || names.Contains(WorkCensus.PieceOf(task, known));
    }
}
