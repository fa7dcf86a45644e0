namespace MesosMock.Observing.Lint;

/// <summary>The processes of a framework whose id a fault's scheduler has taken. To list them takes
/// milliseconds, so the host does that only when <see cref="NeedsProcesses"/> asks for it.
/// </summary>
internal sealed class Takeover(Observers observers)
{
    private string? _framework;
    private bool _awaitsFirstList;
    private IReadOnlySet<string>? _first;
    private IReadOnlySet<string>? _newest;

    private IClusterFacts Cluster => observers.Cluster;

    public void Begin(string framework)
    {
        if (framework == (observers.Scheduler.Name ?? framework))
        {
            _framework = framework;
            _awaitsFirstList = true;
            _first = null;
        }
    }

    /// <param name="next">The command that is about to be applied; null for none.</param>
    public bool NeedsProcesses(Command? next) => _awaitsFirstList
        || (_first is not null && next is Command.Subscribe { Call.FrameworkId: { } id }
            && Cluster.FrameworkTable.Known.Find(id) is { IsConnected: true, IsPhantom: true });

    /// <param name="processes">Those that run now; null if they are unknown.</param>
    public void OnProcesses(IReadOnlySet<string>? processes)
    {
        _first = _awaitsFirstList ? processes : _first;
        _newest = processes;
        _awaitsFirstList = false;
    }

    /// <summary>Whether no process has ended since the takeover; null if that is unknown.</summary>
    public bool? HasKeptProcesses(string framework) => framework == _framework && _first is not null
        ? _newest is not null && _first.IsSubsetOf(_newest)
        : null;
}
