namespace MesosMock.Simulation.Faults;

internal sealed class ConnOneWay : Fault, IActiveFault
{
    private static readonly TypedParameter<DurationDistribution?> For = Parameter.DurationOrNever(
        "for", "60s", "Time until the stream is closed.");

    private static readonly TypedParameter<bool> StartTimer = Parameter.Flag(
        "start_failover_timer", byDefault: true, "Whether the failover timeout starts.");

    private readonly AbandonedStreams _streams = new();

    // Reported in d2iq-archive/marathon#4266.
    public override FaultDefinition Definition => new()
    {
        Id = "conn.one-way",
        Rank = 20,
        Title = "A one-way partition disconnects the framework",
        Keywords = "asymmetric network partition, netsplit",
        Target = FaultTargetKind.Framework,
        Does = "The master marks the framework disconnected and starts its failover timeout, but "
            + "the stream stays open and silent. Calls get 403 'Framework is not subscribed'.",
        Must = "Subscribe again at once after that 403; it is not fatal.",
        Heals = "The stream is closed.",
        Evidence = ["src/tests/partition_tests.cpp"],
        Parameters = [For, StartTimer],
        Ignored = [.. IgnoredParameters.AfterHealing(For)],
    };

    public override bool MayLinger => _streams.HasAny;

    public override bool HasStepsLeft =>
        Simulator.FrameworkTable.Known.Any(framework => !framework.IsConnected);

    public override void Heal() => _streams.CloseAll(Simulator);

    public bool CanAct(in FaultSubject target) => target.Framework is { IsConnected: true };

    public void Act(in FaultSubject target)
    {
        var framework = target.Framework!; // CanAct checked it
        var stream = framework.StreamId!; // connected, as checked
        _streams.Abandon(stream, Simulator);
        if (!Value(StartTimer))
        {
            Simulator.Frameworks.StopWaitingFor(framework);
        }

        After(DrawOrNever(For, target), () => _streams.Close(stream, Simulator));
    }
}
