using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Lint;

internal sealed class KillReconnected : FrameworkRule
{
    private const int TasksMin = 2;
    private const double AgeTolerance = 1.1;

    private static readonly TimeSpan Window = Seconds(10);

    private readonly Dictionary<string, (TaskInfo Info, TimeSpan Age, long Entry)> _killed = [];
    private Dictionary<string, int>? _taskCountsByName;
    private int _runningBefore;
    private bool _followsLoss;
    private Suspicion? _suspicion;

    // The age of the youngest task that the framework killed other than after a reconnection; null
    // before the first such kill.
    private TimeSpan? _usualAge;

    public override LintRuleInfo Info => field ??= new()
    {
        Id = "KILL-RECONNECTED",
        Severity = Severity.Warning,
        Fires = "Within 10 s of subscribing again, a framework kills at least two tasks and half "
            + "of its running ones, and then launches the same tasks again. The finding comes "
            + "when a new task has run twice as long as the killed one, plus 10 s.",
        Spares = "The tasks were duplicates or unhealthy; the framework launches nothing, as in a "
            + "shutdown, or another command, container or executor, as in an upgrade; it has "
            + "killed tasks of about that age or younger without a reconnection, as at a time "
            + "limit; another task has just failed or was lost, as when a gang restarts.",
        Remedy = "Tasks keep running while you are disconnected: reconcile and adopt them.",
        Source = HighAvailability,
        DependsOnTime = true,
    };

    public override Traffic Watches => Traffic.Accept | Traffic.Kill;

    private bool HasReconnected => Framework.Streams.Count > 1;

    public override void OnSubscribed(SeenStream stream)
    {
        _killed.Clear();
        _runningBefore = HasReconnected ? CountRunning() : 0;
        _taskCountsByName = null;
    }

    public override void OnCall(in SeenCall seen)
    {
        if (Framework.Stream is not { } stream)
        {
            return;
        }

        if (seen.Kill is { } kill)
        {
            OnKill(kill.TaskId, stream, seen);
        }
        else if (seen.IsAccepted && HasJustKilledHalf(stream))
        {
            if (seen.Launches.FirstOrDefault(IsKilledWork) is not { } relaunch)
            {
                return;
            }

            var (_, age, entry) = _killed[relaunch.Name];
            var message = $"{Name} killed {_killed.Count} of {_runningBefore} healthy tasks "
                + "after it reconnected, and launches them anew";
            var claim = new Claim(NoSubject, message, stream.SubscribedEntry, entry, seen.Entry);
            _suspicion = _followsLoss ? null : new Suspicion(relaunch.TaskId, age, claim);

            // Report a framework for killing its tasks at most once per reconnection.
            _runningBefore = 0;
        }
    }

    public override bool IsWaiting(SeenStream stream) => _suspicion is not null;

    /// <summary>Tasks killed after a reconnection may merely have reached the framework's own time
    /// limit. Only a replacement that runs much longer disproves that.</summary>
    public override void OnTick(SeenStream stream)
    {
        if (_suspicion is not { } suspicion)
        {
            return;
        }

        var task = Framework.Tasks.Find(suspicion.Replacement);
        if (task is null || !task.IsLive || task.IsKillAsked)
        {
            _suspicion = null;
        }
        else if (task.State == TaskState.Running
            && Framework.Since(task.StateSince) > suspicion.ProvenAfter)
        {
            Report(suspicion.Claim with { Waited = suspicion.ProvenAfter });
            _suspicion = null;
        }
    }

    /// <summary>Counts the framework's running tasks, allowing for a new master that does not know
    /// those of agents yet to re-register.</summary>
    private int CountRunning() => Cluster.Masters.IsAwaitingAgents
        ? Framework.Tasks.All.Count(task => task.State == TaskState.Running)
        : Framework.Record.TaskCounts.Tracked(TaskState.Running);

    private bool HasJustKilledHalf(SeenStream stream) =>
        Now - stream.SubscribedAt <= Repeats.Minute
        && _runningBefore >= TasksMin
        && _killed.Count >= TasksMin
        && 2 * _killed.Count >= _runningBefore;

    private void OnKill(TaskId id, SeenStream stream, in SeenCall seen)
    {
        var task = Framework.Tasks.Find(id);
        if (task?.LaunchedAt is not { } launched || !task.IsLive || task.IsKillAsked)
        {
            return;
        }

        var age = Now - launched;
        var hasJustReconnected = HasReconnected && Now - stream.SubscribedAt <= Window;
        if (!hasJustReconnected)
        {
            // Killing a duplicate or a task that does not start says nothing about the framework's
            // time limit for tasks.
            var isYoungest = _usualAge is null || age <= _usualAge;
            if (isYoungest && IsHealthy(task))
            {
                _usualAge = age;
            }
        }
        else if (_runningBefore >= TasksMin && seen.IsAccepted && !IsUsualAge(age))
        {
            NoteKill(task, age, stream, seen.Entry);
        }
    }

    private bool IsHealthy(SeenTask task) =>
        task is { State: TaskState.Running, IsDisturbed: false }
        && Framework.Record.Tasks.Find(task.Id) is { Healthy: true or null, OverAt: null };

    /// <summary>Whether the framework kills tasks of this age even without reconnecting.</summary>
    private bool IsUsualAge(TimeSpan age)
    {
        // Allow a tolerance: a framework checks its tasks' time limits only periodically, so their
        // ages at the kill vary.
        var ageWithTolerance = (AgeTolerance * age) + WatchedFramework.InFlight;
        return _usualAge is { } usualAge && ageWithTolerance >= usualAge;
    }

    private bool IsKilledWork(TaskInfo task) => _killed.TryGetValue(task.Name, out var killed)
        && task.Command == killed.Info.Command
        && task.Container == killed.Info.Container
        && task.Executor?.Command == killed.Info.Executor?.Command;

    private void NoteKill(SeenTask task, TimeSpan age, SeenStream stream, long entry)
    {
        // Count tasks from the master's lists: only they include tasks that came back with an agent
        // while the framework was disconnected.
        _taskCountsByName ??= Framework.Record.Tasks
            .Concat(Framework.Record.UnreachableTasks)
            .CountBy(known => known.Info.Name)
            .ToDictionary();
        if (task.Name is not { } name || task.IsDisturbed)
        {
            return;
        }

        var ranBefore = task.State == TaskState.Running && task.StateSince < stream.SubscribedAt;
        var isOnlyCopy = _taskCountsByName.GetValueOrDefault(name) == 1;
        var record = Framework.Record.Tasks.Find(task.Id);
        if (ranBefore && isOnlyCopy && record is { Healthy: true or null })
        {
            if (_killed.Count == 0)
            {
                _followsLoss = HasUnreplacedLoss();
            }

            _killed[name] = (record.Info, age, entry);
        }
    }

    private bool HasUnreplacedLoss()
    {
        // Allow for recent task losses: the framework may have learned of one only now, or had no
        // time to react before its stream ended.
        var recently = (Framework.Streams[^2].EndedAt ?? Now) - Repeats.Minute;
        var lastLaunch = Framework.Tasks.All.Max(task => task.LaunchedAt);
        return Framework.Tasks.All.Any(task => !task.IsLive && !task.IsKillAsked
            && task.State != TaskState.Finished && task.StateSince > lastLaunch
            && task.StateSince > recently);
    }

    /// <param name="Replacement">The first task that was launched anew.</param>
    /// <param name="Age">The age at which the replaced task was killed.</param>
    /// <param name="Claim">The claim to report once the suspicion is proven.</param>
    private sealed record Suspicion(TaskId Replacement, TimeSpan Age, Claim Claim)
    {
        public TimeSpan ProvenAfter => (2 * Age) + Window;
    }
}
