namespace MesosMock.Simulation.Faults;

internal sealed class ReadSlow : ReadFault
{
    private static readonly TypedParameter<DurationDistribution?> Delay = Parameter.DurationOrNever(
        "delay", "10s", "Real time until the response begins.");

    // Reported in d2iq-archive/mesos-dns#341 and Capgemini/mesos-ui#43.
    public override FaultDefinition Definition => new()
    {
        Id = "read.slow",
        Rank = 67,
        Title = "State endpoints respond slowly",
        Keywords = "latency, slow API, slow endpoint",
        Target = FaultTargetKind.Endpoint,
        Does = "The response is late, as from a master with many readers. This affects /state, "
            + "/metrics/snapshot, the other read-only endpoints, and the operator API's GET_ "
            + "calls.",
        Must = "Time out, continue with the last known state, and poll less often.",
        Heals = "Requests that already wait keep waiting.",
        Parameters = [Endpoints, Delay, Agents],
    };

    protected override CallReply Answer(in FaultSubject subject) =>
        DrawOrNever(Delay, subject) is { } delay
            ? FaultReplies.Delayed(delay)
            : FaultReplies.NoAnswer;
}
