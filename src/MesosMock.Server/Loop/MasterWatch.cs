namespace MesosMock.Server.Loop;

/// <summary>The masters' states and the HTTP faults, for requests on any thread: most requests are
/// answered without the loop.</summary>
internal sealed class MasterWatch(ObservedCluster cluster)
{
    private readonly Lock _gate = new();
    private readonly MasterLifetime[] _lifetimes =
        [.. cluster.Master.All.Select(_ => new MasterLifetime())];

    private volatile MasterView _master = cluster.Master;
    private volatile HttpFaults _faults = cluster.HttpFaults;
    private Action<IReadOnlyList<MasterStatus>, HttpFaults>? _listener;

    public IReadOnlyList<MasterStatus> All => _master.All;

    public HttpFaults Faults => _faults;

    /// <summary>A master's current lifetime, from one start to its exit. Read it before the
    /// master's state, so that the state is at least as new.</summary>
    public MasterLifetime LifetimeOf(int number) => Volatile.Read(ref _lifetimes[number - 1]);

    /// <summary>Notifies one callback of the masters' current state, and then of each
    /// change.</summary>
    /// <param name="listener">Called within a turn of the loop, so it must be quick.</param>
    public void Subscribe(Action<IReadOnlyList<MasterStatus>, HttpFaults> listener)
    {
        lock (_gate)
        {
            _listener = listener;
            listener(All, Faults);
        }
    }

    /// <summary>Reads the cluster's current state. Called before the effects of a turn leave the
    /// loop.</summary>
    public void Update()
    {
        if (ReferenceEquals(_master, cluster.Master)
            && ReferenceEquals(_faults, cluster.HttpFaults))
        {
            return;
        }

        lock (_gate)
        {
            var earlier = All;
            _master = cluster.Master;
            _faults = cluster.HttpFaults;
            foreach (var (before, now) in earlier.Zip(All))
            {
                var hasLostLead = now.State != before.State
                    && now.State is MasterState.Down or MasterState.Deposed;
                if (hasLostLead || now.Info.Id != before.Info.Id)
                {
                    Interlocked.Exchange(ref _lifetimes[now.Number - 1], new()).End();
                }
            }

            _listener?.Invoke(All, Faults);
        }
    }
}
