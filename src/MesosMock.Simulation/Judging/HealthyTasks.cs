using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Judging;

/// <summary>
/// The services of a framework when it was last steady. A broken stream, an agent's restart and a
/// repeated update give it no reason to kill one of them, or to launch it again.
/// </summary>
internal sealed class HealthyTasks(Simulator simulator)
{
    private readonly HashSet<ClusterTask> _ended = [];
    private string? _stream;
    private Instant _since;
    private bool _isInterrupted;
    private bool _hasHadAction;
    private bool _isReleased;
    private Problem? _harm;

    private long _launchesAtLastLook;

    // How many of the tasks had ended when the framework last launched a task.
    private int _endedAtLaunch;

    public IReadOnlyList<ClusterTask> Tasks { get; private set; } = [];

    /// <summary>Whether the framework kills tasks without any fault, as after a time limit.
    /// </summary>
    public bool KillsByDesign { get; set; }

    public void OnSteady(TaskSurvey tasks, Presence presence)
    {
        Tasks = tasks.Services;
        _stream = presence.Stream;
        _launchesAtLastLook = presence.Framework.Launches;
        _ended.Clear();
        _endedAtLaunch = 0;
        _since = simulator.Now;
        _isInterrupted = false;
        _hasHadAction = false;
        _isReleased = tasks.Services.Exists(task => task.IsKillAsked);
        _harm = null;
    }

    public void OnAction() => _hasHadAction = true;

    /// <summary>The framework may replace its tasks until it is steady again.</summary>
    public void Release()
    {
        _isReleased = true;
        _harm = null;
    }

    /// <returns>The harm that it has done since it was steady; null for none.</returns>
    public Problem? Look(Presence presence, IReadOnlyList<string> copies)
    {
        if (_harm is not null || _isReleased)
        {
            return _harm;
        }

        var framework = presence.Framework;
        if (presence.Stream != _stream || simulator.Faults.Rules.Any(HasDuplicatedUpdate))
        {
            _isInterrupted = true;
        }

        foreach (var task in Tasks)
        {
            NoteReasons(task);
        }

        var killed = FindKilled(framework);
        if (killed is not [] && !_isInterrupted)
        {
            KillsByDesign |= !_hasHadAction;
            Release();
        }

        if (KillsByDesign || !_isInterrupted || Tasks is [])
        {
            return null;
        }

        // A task that was lost before may come back beside its replacement.
        if (framework.Tasks.Any(task => task.OverAt is not null && Steadiness.IsLive(task)))
        {
            _isReleased = true;
        }

        if (_isReleased)
        {
            return null;
        }

        var name = framework.Info.Name;
        if (killed.Length > 0)
        {
            _harm = new(ProblemKind.HealthyTaskKilled, name) { Tasks = killed, IsFinal = true };
        }
        else if (copies.Count > 0)
        {
            _harm = new(ProblemKind.HealthyTaskCopied, name) { Tasks = copies, IsFinal = true };
        }

        return _harm;
    }

    private bool HasDuplicatedUpdate(FaultRule rule) =>
        rule.Fault is UpdateDuplicate && rule.LastFiredAt is { } firedAt && firedAt >= _since;

    /// <summary>Whether a task has ended, and not by its framework's KILL.</summary>
    private bool HasEnded(ClusterTask task) => _ended.Contains(task);

    /// <summary>
    /// Some frameworks restart all tasks when one of them ends. One that has launched a replacement
    /// without a kill does not. The rest of a pod may always be killed.
    /// </summary>
    private string[] FindKilled(Framework framework)
    {
        var ended = _ended.Count;
        var killed = Tasks.Where(task => task.IsKillAsked && !HasEnded(task))
            .Where(task => task.Group is null || !task.Group.Any(HasEnded))
            .Select(task => task.Id.Value).ToArray();
        if (killed is [] && framework.Launches != _launchesAtLastLook)
        {
            _endedAtLaunch = ended;
        }

        _launchesAtLastLook = framework.Launches;
        var mayKill = ended > _endedAtLaunch || _isReleased;
        return mayKill ? [] : killed;
    }

    private void NoteReasons(ClusterTask task)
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
        if (isAgentAtRisk || isLost || task.Healthy is false)
        {
            _isReleased = true;
        }
    }
}
