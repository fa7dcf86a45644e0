using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Judging;

/// <summary>The long-running tasks that a framework had when it was last steady. A broken stream,
/// an agent's restart or a duplicate update is no reason to kill or relaunch one of them. Nor is
/// the return of another app's task.</summary>
internal sealed class HealthyTasks(Simulator simulator)
{
    private readonly HashSet<ClusterTask> _ended = [];
    private string? _stream;
    private Instant _steadyAt;
    private bool _isInterrupted;
    private bool _hasHadAction;
    private bool _mayReplaceTasks;
    private Problem? _harm;

    // Whether a task is lost, at risk or back, so that some kills and copies are right.
    private bool _hasReasonToKill;

    // A task that came back before the framework was steady may still have its copy.
    private bool _mayHaveOldCopy;
    private NeedlessKills _kills = new([]);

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
        _hasReasonToKill = false;
        _mayHaveOldCopy = false;
        _kills = new(Tasks);
        _hasHadAction = false;
        _mayReplaceTasks = tasks.Services.Exists(task => task.IsKillAsked);
        _harm = null;
    }

    public void OnAction() => _hasHadAction = true;

    public void ForgetJobs(Func<ClusterTask, bool> isService)
    {
        Tasks = [.. Tasks.Where(isService)];
        _kills = new(Tasks);
    }

    /// <summary>Allows the framework to replace healthy tasks until it is steady again.</summary>
    public void AllowReplacing()
    {
        _mayReplaceTasks = true;
        _harm = null;
    }

    /// <param name="presence">The framework.</param>
    /// <param name="tasks">Its tasks.</param>
    /// <param name="baseline">Their comparison with its steady work; null for none.</param>
    /// <returns>The harm that the framework has done since it was steady; null for none. Harm that
    /// is not final may be its design, and only makes the verdict weak.</returns>
    public Problem? Poll(Presence presence, TaskSurvey tasks, WorkComparison? baseline)
    {
        if (_harm is { IsFinal: true } || _mayReplaceTasks)
        {
            return _harm;
        }

        var framework = presence.Framework;
        var copies = baseline?.PossibleCopies ?? [];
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

        var needless = _kills.Poll(tasks, framework.Launches);
        _mayHaveOldCopy |= (_isInterrupted || copies is not [])
            && framework.Tasks.Any(NeedlessKills.HasComeBack);
        _hasReasonToKill |= _kills.HasSeenReturn;
        var harm = _hasReasonToKill || _mayHaveOldCopy
            ? DescribeNeedless(presence, needless, FindUnexplained(copies, framework))
            : FindHarmOfInterruption(presence, copies);
        harm = baseline is null ? harm : WeighDesign(harm, tasks, baseline);
        var isAllowed = (Design.ReplacesHealthyTasks ?? KillsByDesign) || Tasks is [];
        _harm = isAllowed ? null : harm ?? _harm;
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

    /// <summary>A new version, or a pool that is scaled, may follow a broken stream by chance. A
    /// framework that has forgotten its tasks kills all of them, or launches the same ones again.
    /// </summary>
    private Problem? WeighDesign(Problem? harm, TaskSurvey tasks, WorkComparison baseline)
    {
        var mayBeDesign = !baseline.IsProven && Design.ReplacesHealthyTasks is null;
        if (_isInterrupted && baseline.Upgrades.FindBegunAfter(_steadyAt) is { } upgraded)
        {
            return new(ProblemKind.UpgradeBegun, upgraded.Framework.Info.Name)
            {
                Detail = AppCounts.TitleOf(WorkLikeness.AppOf(upgraded)),
                IsFinal = !mayBeDesign,
                Guess = Design.ReplacesHealthyTasks is null ? Guess.KeepsHealthyTasks : Guess.None,
            };
        }

        var isScaling = harm is { Kind: ProblemKind.HealthyTaskKilled }
            ? baseline.Fewer.Shrinkage is not null
            : baseline is { MayScale: true, Copies: [] }
                && tasks.Services.Count < 2 * baseline.Replicas;
        return harm is not null && mayBeDesign && isScaling ? harm with { IsFinal = false } : harm;
    }

    /// <summary>A <c>web</c> that came back long ago explains no copy of <c>api</c>.</summary>
    private IReadOnlyList<string> FindUnexplained(IReadOnlyList<string> copies, Framework framework)
    {
        var hasReturned = copies.Any(id => framework.Tasks.Find(new(id))?.OverAt is not null);
        return _hasReasonToKill || hasReturned ? [] : copies;
    }

    /// <summary>Amid other failures a kill may have a reason that the mock does not see, so only
    /// the user's statement makes it fail.</summary>
    private Problem? DescribeNeedless(
        Presence presence, List<ClusterTask> killed, IReadOnlyList<string> copies)
    {
        string[] ids = [.. killed.Select(task => task.Id.Value)];
        var isSuspect = _isInterrupted || _kills.HasSeenReturn;
        return isSuspect && DescribeHarm(presence, ids, copies) is { } harm
            ? harm with { IsFinal = Design.ReplacesHealthyTasks is false }
            : null;
    }

    private Problem? FindHarmOfInterruption(Presence presence, IReadOnlyList<string> copies)
    {
        var killed = FindKilled();
        NoteLaunches(presence.Framework, hasKilled: killed.Length > 0);
        var hasKilledHealthyTask = killed.Length > 0 && !MayKill(killed.Length);
        if (_isInterrupted)
        {
            return DescribeHarm(presence, hasKilledHealthyTask ? killed : [], copies);
        }

        if (hasKilledHealthyTask)
        {
            OnKillWithoutInterruption();
        }

        return null;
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
    private bool MayKill(int count) => Design.GangSize is { } size
        ? count <= _ended.Count * (size - 1)
        : _ended.Count > _endedAtLaunch;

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

        _isInterrupted |= task.Agent.Outage is { Kind: AgentOutageKind.Restarting };
        _hasReasonToKill |= NeedlessKills.IsAtRisk(task);
    }
}
