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

    // The framework's launches at the last look, and how many of the tasks had ended by the last.
    private long _launches;
    private int _endedAtLaunch;

    public IReadOnlyList<ClusterTask> Tasks { get; private set; } = [];

    /// <summary>Whether the framework kills tasks without any trouble, as after a time limit.
    /// </summary>
    public bool KillsByDesign { get; set; }

    public void OnSteady(TaskSurvey tasks, Presence presence)
    {
        Tasks = tasks.Services;
        _stream = presence.Stream;
        _launches = presence.Framework.Launches;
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
        _isInterrupted |= presence.Stream != _stream
            || simulator.Faults.Rules.Any(
                rule => rule.Fault is UpdateDuplicate && rule.LastFiredAt >= _since);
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
        _isReleased |=
            framework.Tasks.Any(task => task.OverAt is not null && Steadiness.IsLive(task));
        if (!_isReleased && (killed is not [] || copies is not []))
        {
            var kind = killed is [] ? ProblemKind.HealthyTaskCopied : ProblemKind.HealthyTaskKilled;
            _harm = new(kind, framework.Info.Name)
            {
                Tasks = killed is [] ? copies : killed,
                IsFinal = true,
            };
        }

        return _harm;
    }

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
            .Where(task => task.Group?.Any(HasEnded) != true)
            .Select(task => task.Id.Value).ToArray();
        if (killed is [] && framework.Launches != _launches)
        {
            _endedAtLaunch = ended;
        }

        _launches = framework.Launches;
        return ended > _endedAtLaunch || _isReleased ? [] : killed;
    }

    private void NoteReasons(ClusterTask task)
    {
        if (!Steadiness.IsLive(task) && (!task.IsKillAsked || task.State != TaskState.Killed))
        {
            _ended.Add(task);
        }

        var agent = task.Agent;
        _isInterrupted |= agent.Trouble is { Kind: AgentOutageKind.Restarting };
        var isInDanger = task.Healthy == false
            || agent is { IsPartitioned: true } or { IsDeactivated: true }
                or { Unavailability: not null } or { Trouble.Kind: not AgentOutageKind.Restarting };
        _isReleased |= isInDanger || task.State
            is TaskState.Unreachable or TaskState.Lost or TaskState.Unknown
            or TaskState.GoneByOperator;
    }
}
