using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Judging;

/// <summary>Tells which of a framework's kills a failure explains. If a lost <c>web</c> comes back,
/// one <c>web</c> must go, but no <c>api</c>.</summary>
/// <param name="steady">The services when the framework was last steady.</param>
internal sealed class NeedlessKills(IReadOnlyList<ClusterTask> steady)
{
    private readonly IReadOnlyList<ClusterTask> _steady = steady;
    private readonly int _replicas = WorkComparison.CountWork(steady);

    // The services that a failure has hit, even if they are well again.
    private readonly HashSet<ClusterTask> _hit = [];

    // The kills that may yet turn out to be the restart of a gang.
    private readonly List<ClusterTask> _suspects = [];

    // The services that the framework had not killed at the last poll.
    private IReadOnlyList<ClusterTask> _wanted = steady;

    // The framework's launches when a failure last hit one of its services.
    private long? _launchesAtHit;
    private bool _isHitUnanswered;

    /// <summary>Whether a lost task has come back since the framework was steady.</summary>
    public bool HasSeenReturn { get; private set; }

    public static bool HasComeBack(ClusterTask task) =>
        task.OverAt is not null && Steadiness.IsLive(task);

    /// <summary>Whether a framework has a reason to replace a task that has not ended.</summary>
    public static bool IsAtRisk(ClusterTask task)
    {
        var agent = task.Agent;
        var isAgentAtRisk = agent.Outage is { Kind: not AgentOutageKind.Restarting }
            || agent.IsPartitioned
            || agent.IsDeactivated
            || agent.Unavailability is not null;
        var isLost = task.State is TaskState.Unreachable or TaskState.Lost or TaskState.Unknown
            or TaskState.GoneByOperator;
        return isAgentAtRisk || isLost || task.Healthy is false || EmulatedCheck.HasFailed(task);
    }

    /// <returns>The healthy tasks that are now known to have been killed needlessly.</returns>
    public List<ClusterTask> Poll(TaskSurvey tasks, long launches)
    {
        var before = _wanted;
        _wanted = tasks.Services.FindAll(task => !task.IsKillAsked);
        var returned = tasks.Services.FindAll(HasComeBack);
        HasSeenReturn |= returned is not [] && returned.Except(before).Any();

        var killed = before.Where(Upgrade.WasKilledWhileWell).Except(_hit).ToList();
        if (killed is not [] && !MayRestartGang(before))
        {
            _suspects.AddRange(FindNeeded(killed, before.Concat(returned)));
        }

        // After a pause, a gang restarts although its lost task is back. It then kills that task,
        // too, before it launches anything.
        if (_isHitUnanswered && _hit.Any(task => task.IsKillAsked))
        {
            _suspects.Clear();
        }

        NoteHits(before, launches);
        List<ClusterTask> needless = _isHitUnanswered ? [] : [.. _suspects];
        _suspects.RemoveRange(0, needless.Count);
        return needless;
    }

    /// <summary>The killed tasks without which their app has too few.</summary>
    private List<ClusterTask> FindNeeded(List<ClusterTask> killed, IEnumerable<ClusterTask> older)
    {
        // A task that was launched since the last poll may already replace a killed one.
        var left = _wanted.Intersect(older).ToList();
        var replicas = left.Select(task => task.Replica).ToHashSet();
        var leftOfApp = left.ToLookup(AppOf);
        var steadyOfApp = _steady.ToLookup(AppOf);
        return killed.FindAll(task => !replicas.Contains(task.Replica)
            && leftOfApp[AppOf(task)].Count() < steadyOfApp[AppOf(task)].Count());
    }

    /// <summary>Where replacements keep their names, web-1 cannot stand in for web-2.</summary>
    private static string AppOf(ClusterTask task) =>
        task.Framework.Succession.LastingSign == WorkSign.Name
            ? task.Info.Name
            : WorkLikeness.AppOf(task);

    /// <summary>A gang or a pod kills its other tasks while one is missing or at risk.</summary>
    private bool MayRestartGang(IReadOnlyList<ClusterTask> before) => before.Count < _replicas
        || before.Any(task => IsAtRisk(task) || !(task.IsKillAsked || Steadiness.IsLive(task)));

    private void NoteHits(IReadOnlyList<ClusterTask> before, long launches)
    {
        _hit.RemoveWhere(task => task.State.IsTerminal());
        foreach (var task in before.Where(IsAtRisk))
        {
            if (_hit.Add(task))
            {
                _launchesAtHit = launches;
            }
        }

        _isHitUnanswered = launches == _launchesAtHit;
    }
}
