namespace MesosMock.Simulation.Faults;

internal sealed class ReadSlow : ReadFault
{
    private static readonly TypedParameter<DurationDistribution?> Delay =
        Parameter.DurationOrNever("delay", "10s", "Real time until the answer begins, or never.");

    public override FaultDefinition Definition => new()
    {
        Id = "read.slow",
        Rank = 67,
        Title = "The state of the cluster comes late",
        Target = FaultTargetKind.Endpoint,
        Does = "The answer comes late, as from a master with many readers. This affects /state, "
            + "/metrics/snapshot, other read-only endpoints, and the GET_ calls of the operator "
            + "API.",
        Must = "Have a timeout and go on with what is known; ask less often, not more.",
        Heals = "Later requests are answered at once; those that wait still do.",
        Evidence = ["d2iq-archive/mesos-dns#341", "Capgemini/mesos-ui#43"],
        Parameters = [Endpoints, Delay],
    };

    protected override CallReply Answer(in FaultSubject subject) =>
        DrawOrNever(Delay, subject) is { } delay
            ? CallReply.Accepted with { Content = new ReplyContent.Spoilt(ReplySpoil.None, delay) }
            : new(500, "", new ReplyContent.Spoilt(ReplySpoil.Hang, TimeSpan.FromHours(1)));
}
