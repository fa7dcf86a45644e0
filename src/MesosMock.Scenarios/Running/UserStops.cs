namespace MesosMock.Scenarios.Running;

/// <summary>Measures how long the user has paused the cluster. A pause by the scenario itself does
/// not halt the scenario, since a later step must end it.</summary>
internal sealed class UserStops
{
    private readonly HashSet<string> _ownBreakpoints = [];
    private bool _hasAskedForStop;
    private bool _isInOwnStop;
    private TimeSpan _polledAt;

    public bool IsStopped { get; private set; }

    public TimeSpan Total { get; private set; }

    /// <summary>Notes that the scenario itself, and not the user, runs an action line.</summary>
    public void OnLine(string line)
    {
        _hasAskedForStop = ActionLines.Parse(line)?.Action.Info.Name == BreakActions.StopTime;
        if (ActionLines.FindBreakpoint(line) is { } expression)
        {
            _ownBreakpoints.Add(expression);
        }
    }

    /// <returns>How long the cluster was stopped since the last poll.</returns>
    public TimeSpan Poll(ObservedCluster cluster)
    {
        var now = cluster.Observers.RealTime.Now;
        var stoppedFor = IsStopped ? now - _polledAt : TimeSpan.Zero;
        Total += stoppedFor;
        _polledAt = now;

        var breakpoints = cluster.Simulator.Breakpoints;
        _isInOwnStop = breakpoints.IsStopped && (_isInOwnStop || _hasAskedForStop);
        _hasAskedForStop &= !_isInOwnStop;
        var isOwn = breakpoints.Current is { } hit
            ? _ownBreakpoints.Contains(hit.Text)
            : _isInOwnStop;
        IsStopped = breakpoints.IsStopped && !isOwn;
        return stoppedFor;
    }
}
