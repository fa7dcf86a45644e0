namespace MesosMock.Server.Loop;

/// <summary>
/// Who leads and what is broken, for requests on any thread: most are answered without the loop.
/// </summary>
internal sealed class MasterWatch(Cluster cluster)
{
    private volatile MasterView _master = cluster.Master;
    private volatile HttpFaults _faults = cluster.HttpFaults;

    /// <summary>Raised within a turn of the loop, so handlers must be quick.</summary>
    public event Action? Changed;

    public IReadOnlyList<MasterStatus> All => _master.All;

    public HttpFaults Faults => _faults;

    /// <summary>Looks at the cluster. Called before the effects of a turn leave the loop.</summary>
    public void Update()
    {
        if (!ReferenceEquals(_master, cluster.Master)
            || !ReferenceEquals(_faults, cluster.HttpFaults))
        {
            (_master, _faults) = (cluster.Master, cluster.HttpFaults);
            Changed?.Invoke();
        }
    }
}
