using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Judging;

/// <summary>
/// The services of a framework when it was last steady. A broken stream, an agent's restart and a
/// repeated update give it no reason to kill one of them, or to launch it again.
/// </summary>
internal sealed class HealthyTasks(Simulator simulator)
{
    private string? _stream;
    private Instant _since;
    private bool _isInterrupted;
    private bool _hasHadAction;
    private bool _mayKill;
    private bool _mayCopy;
    private Problem? _harm;

    public IReadOnlyList<ClusterTask> Tasks { get; private set; } = [];

    /// <summary>Whether the framework kills tasks without any trouble, as after a time limit.
    /// </summary>
    public bool KillsByDesign { get; set; }

    public void OnSteady(TaskSurvey tasks, string? stream)
    {
        Tasks = tasks.Services;
        _stream = stream;
        _since = simulator.Now;
        _isInterrupted = false;
        _hasHadAction = false;
        _mayKill = tasks.Services.Exists(task => task.IsKillAsked);
        _mayCopy = _mayKill;
        _harm = null;
    }

    public void OnAction() => _hasHadAction = true;

    /// <summary>The framework may replace its tasks until it is steady again.</summary>
    public void Release()
    {
        _mayKill = true;
        _mayCopy = true;
        _harm = null;
    }

    /// <returns>The harm that it has done since it was steady; null for none.</returns>
    public Problem? Look(Presence presence, IReadOnlyList<string> copies)
    {
        if (_harm is not null || (_mayKill && _mayCopy))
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

        string[] killed = _mayKill
            ? []
            : [.. Tasks.Where(task => task.IsKillAsked).Select(task => task.Id.Value)];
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
        _mayCopy |= framework.Tasks.Any(task => task.OverAt is not null && Steadiness.IsLive(task));
        if (!_mayCopy && (killed is not [] || copies is not []))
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

    private void NoteReasons(ClusterTask task)
    {
        var agent = task.Agent;
        _isInterrupted |= agent.Trouble is { Kind: AgentOutageKind.Restarting };
        var isInDanger = task.Healthy == false
            || agent is { IsPartitioned: true } or { IsDeactivated: true }
                or { Unavailability: not null } or { Trouble.Kind: not AgentOutageKind.Restarting };
        _mayCopy |= isInDanger || task.State
            is TaskState.Unreachable or TaskState.Lost or TaskState.Unknown
            or TaskState.GoneByOperator;

        // Some frameworks restart all tasks when one of them ends.
        _mayKill |= _mayCopy || (task.State != TaskState.Running && !task.IsKillAsked);
    }
}
