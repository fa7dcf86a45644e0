namespace MesosMock.Simulation.Faults;

internal sealed class ReadStale : ReadFault
{
    private static readonly TypedParameter<IReadOnlyList<string>> ClusterEndpoints =
        ReadEndpoints.Parameter(ofCluster: true);

    private static readonly TypedParameter<DurationDistribution?> RefreshInterval =
        Parameter.DurationOrNever("renewed", "60s", "Time between two refreshes.");

    private ReplyContent.Older? _snapshot;

    // Reported in dcos/dcos#1768 and d2iq-archive/marathon#5792.
    public override FaultDefinition Definition => new()
    {
        Id = "read.stale",
        Rank = 69,
        Title = "State endpoints return stale data",
        Keywords = "stale read, stale cache, eventual consistency",
        Target = FaultTargetKind.Endpoint,
        Does = "Reads return the state from the time when the rule was armed, refreshed "
            + "periodically, as from a cache in front of the master.",
        Must = "Do not treat a task or an agent as lost or new because of a single response.",
        Heals = FaultCatalogue.OnlyStops,
        Parameters = [ClusterEndpoints, RefreshInterval],
        Ignored = [.. IgnoredParameters.AfterHealing(RefreshInterval)],
    };

    public override bool MayLinger => true;

    protected override TypedParameter<IReadOnlyList<string>> EndpointsParameter => ClusterEndpoints;

    public override void OnArmed() => Refresh();

    public override void Heal() => _snapshot = null;

    protected override CallReply Answer(in FaultSubject subject)
    {
        // Take the stale snapshot now if there is none: a fault rule that "fault fire" triggers may
        // never have been armed.
        _snapshot ??= Simulator.Snapshot;
        return CallReply.Accepted with { Content = _snapshot };
    }

    protected override bool AppliesTo(string endpoint, Agent? agent) =>
        agent is null && ReadEndpoints.ShowsCluster(endpoint);

    private void Refresh()
    {
        _snapshot = Simulator.Snapshot;
        After(DrawOrNever(RefreshInterval, FaultSubject.Master), Refresh);
    }
}
