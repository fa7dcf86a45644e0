namespace MesosMock.Simulation.Faults;

internal sealed class ReadStale : ReadFault
{
    private static readonly TypedParameter<IReadOnlyList<string>> OfCluster =
        ReadEndpoints.Parameter(ofCluster: true);

    private static readonly TypedParameter<DurationDistribution?> Renewed =
        Parameter.DurationOrNever(
            "renewed", "60s", "Time until the state that is shown is replaced by that of then.");

    private ReplyContent.Older? _kept;

    public override FaultDefinition Definition => new()
    {
        Id = "read.stale",
        Rank = 69,
        Title = "An older state of the cluster is shown",
        Target = FaultTargetKind.Endpoint,
        Does = "Readers get the state from the time when the rule was armed, and a newer one after "
            + "each period, as from a cache in front of the master.",
        Must = "Not treat a task or an agent as lost or new because of a single answer.",
        Heals = "Later answers show the present.",
        Evidence = ["dcos/dcos#1768", "d2iq-archive/marathon#5792"],
        Parameters = [OfCluster, Renewed],
    };

    protected override TypedParameter<IReadOnlyList<string>> EndpointsParameter => OfCluster;

    public override void OnArmed() => Keep();

    public override void Heal() => _kept = null;

    protected override CallReply Answer(in FaultSubject subject)
    {
        // A rule that fires by hand was never armed.
        _kept ??= Simulator.Snapshot;
        return CallReply.Accepted with { Content = _kept };
    }

    protected override bool AppliesTo(string endpoint) => ReadEndpoints.ShowsCluster(endpoint);

    private void Keep()
    {
        _kept = Simulator.Snapshot;
        After(DrawOrNever(Renewed, FaultSubject.Master), Keep);
    }
}
