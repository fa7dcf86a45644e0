using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Judging;

/// <summary>The long-running tasks that a framework had when it was last steady. A broken stream,
/// an agent's restart or a duplicate update is no reason to kill or relaunch one of them.</summary>
internal sealed class HealthyTasks(Simulator simulator)
{
    private readonly HashSet<ClusterTask> _ended = [];
    private string? _stream;
    private Instant _steadyAt;
    private bool _isInterrupted;
    private bool _hasHadAction;
    private bool _mayReplaceTasks;
    private Problem? _harm;

    private long _launchesAtLastPoll;
    private long _launchesWhenSteady;
    private bool _wasUnhealthyAfterKill;

    // How many of the framework's healthy tasks had ended at its last launch.
    private int _endedAtLaunch;

    public IReadOnlyList<ClusterTask> Tasks { get; private set; } = [];

    /// <summary>Whether the framework kills tasks without any fault, as after a time limit.
    /// </summary>
    public bool KillsByDesign { get; set; }

    /// <summary>The user's <c>[framework]</c> settings, which override
    /// <see cref="KillsByDesign"/>.</summary>
    public FrameworkDesign Design { get; set; } = new();

    public void OnSteady(TaskSurvey tasks, Presence presence)
    {
        Tasks = tasks.Services;
        _stream = presence.Stream;
        _launchesAtLastPoll = presence.Framework.Launches;
        _launchesWhenSteady = presence.Framework.Launches;
        _wasUnhealthyAfterKill = false;
        _ended.Clear();
        _endedAtLaunch = 0;
        _steadyAt = simulator.Now;
        _isInterrupted = false;
        _hasHadAction = false;
        _mayReplaceTasks = tasks.Services.Exists(task => task.IsKillAsked);
        _harm = null;
    }

    public void OnAction() => _hasHadAction = true;

    public void ForgetJobs(Func<ClusterTask, bool> isService) =>
        Tasks = [.. Tasks.Where(isService)];

    /// <summary>Allows the framework to replace healthy tasks until it is steady again.</summary>
    public void AllowReplacing()
    {
        _mayReplaceTasks = true;
        _harm = null;
    }

    /// <returns>The harm that the framework has done since it was steady; null for none.</returns>
    public Problem? Poll(Presence presence, TaskSurvey tasks, IReadOnlyList<string> copies)
    {
        if (_harm is not null || _mayReplaceTasks)
        {
            return _harm;
        }

        var framework = presence.Framework;
        var hasLostStream = presence.Stream != _stream || !presence.IsListening();
        var hasDuplicate = simulator.Faults.Rules.Any(HasDuplicatedUpdate);
        _isInterrupted |= hasLostStream || hasDuplicate;
        if (hasDuplicate && !hasLostStream)
        {
            // Protect the replacement tasks, too: a duplicated failure update is no reason to kill
            // them.
            Tasks = [.. Tasks.Union(tasks.Services)];
        }

        foreach (var task in Tasks)
        {
            NoteDisturbances(task);
        }

        var killed = FindKilled();
        NoteLaunches(framework, hasKilled: killed.Length > 0);
        var hasKilledHealthyTask = killed.Length > 0 && !MayKill(killed.Length);
        if (!_isInterrupted)
        {
            if (hasKilledHealthyTask)
            {
                OnKillWithoutInterruption();
            }

            // Note a returned task now, since a new master lists it only once its agent is back.
            if (copies is not [] && framework.Tasks.Any(HasComeBack))
            {
                _mayReplaceTasks = true;
            }

            return null;
        }

        if ((Design.ReplacesHealthyTasks ?? KillsByDesign) || Tasks is [])
        {
            return null;
        }

        // Allow kills if a lost task has come back, since it may now run beside its replacement.
        if (framework.Tasks.Any(HasComeBack))
        {
            _mayReplaceTasks = true;
        }

        if (_mayReplaceTasks)
        {
            return null;
        }

        _harm = DescribeHarm(presence, hasKilledHealthyTask ? killed : [], copies);
        return _harm;
    }

    /// <summary>Under a stated condition, kills count as harm only if the framework also launched
    /// tasks and became unhealthy: a scale-down launches nothing, and a careful rollout stays
    /// healthy.</summary>
    public bool HasHurtStatedHealth(Framework framework, Problem? workProblem)
    {
        _wasUnhealthyAfterKill |= workProblem is { IsOfStatedHealth: true };
        return _wasUnhealthyAfterKill && framework.Launches != _launchesWhenSteady;
    }

    private Problem? DescribeHarm(Presence presence, string[] killed, IReadOnlyList<string> copies)
    {
        var harm = new Problem(ProblemKind.HealthyTaskKilled, presence.Framework.Info.Name)
        {
            IsFinal = true,
            Guess = Design.ReplacesHealthyTasks is null ? Guess.KeepsHealthyTasks : Guess.None,
        };
        if (killed is not [])
        {
            return harm.About(presence.LabelsOf(killed));
        }

        return copies is []
            ? null
            : harm.About(presence.LabelsOf(copies)) with { Kind = ProblemKind.HealthyTaskCopied };
    }

    private static bool HasComeBack(ClusterTask task) =>
        task.OverAt is not null && Steadiness.IsLive(task);

    /// <summary>Notes that the framework killed a healthy task although nothing had disturbed it.
    /// The kill then counts as intended.</summary>
    private void OnKillWithoutInterruption()
    {
        if (!_hasHadAction)
        {
            KillsByDesign = true;
        }

        AllowReplacing();
    }

    private bool HasDuplicatedUpdate(FaultRule rule) =>
        rule.Fault is UpdateDuplicate && rule.LastFiredAt is { } firedAt && firedAt >= _steadyAt;

    /// <summary>Whether a task has ended, and not by its framework's KILL.</summary>
    private bool HasEnded(ClusterTask task) => _ended.Contains(task);

    /// <summary>Whether the framework may kill this many healthy tasks. A gang restarts its tasks
    /// when one ends. If its size is unknown, it may kill until its next launch.</summary>
    private bool MayKill(int count)
    {
        var isGangRestart = Design.GangSize is { } size
            ? count <= _ended.Count * (size - 1)
            : _ended.Count > _endedAtLaunch;
        return isGangRestart || _mayReplaceTasks;
    }

    /// <summary>Finds the healthy tasks that the framework killed. Killing the rest of a pod after
    /// one of its tasks ended does not count.</summary>
    private string[] FindKilled() => Tasks
        .Where(task => task.IsKillAsked && !HasEnded(task) && !HasEndedPodMember(task))
        .Select(task => task.Id.Value)
        .ToArray();

    private bool HasEndedPodMember(ClusterTask task) =>
        task.Group is not null && task.Group.Any(HasEnded);

    private void NoteLaunches(Framework framework, bool hasKilled)
    {
        var hasLaunched = framework.Launches != _launchesAtLastPoll;
        if (hasLaunched && !hasKilled)
        {
            _endedAtLaunch = _ended.Count;
        }

        _launchesAtLastPoll = framework.Launches;
    }

    private void NoteDisturbances(ClusterTask task)
    {
        var isKilledByFramework = task.IsKillAsked && task.State == TaskState.Killed;
        if (!Steadiness.IsLive(task) && !isKilledByFramework)
        {
            _ended.Add(task);
        }

        var agent = task.Agent;
        var isRestarting = agent.Outage is { Kind: AgentOutageKind.Restarting };
        if (isRestarting)
        {
            _isInterrupted = true;
        }

        var hasOtherOutage = agent.Outage is not null && !isRestarting;
        var isAgentAtRisk = hasOtherOutage
            || agent.IsPartitioned
            || agent.IsDeactivated
            || agent.Unavailability is not null;
        var isLost = task.State is TaskState.Unreachable or TaskState.Lost or TaskState.Unknown
            or TaskState.GoneByOperator;
        if (isAgentAtRisk || isLost || task.Healthy is false || EmulatedCheck.HasFailed(task))
        {
            _mayReplaceTasks = true;
        }
    }
}
