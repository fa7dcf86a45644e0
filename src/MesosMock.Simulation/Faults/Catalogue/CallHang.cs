namespace MesosMock.Simulation.Faults;

internal sealed class CallHang : CallFault, ISubscribeFault
{
    private static readonly TypedParameter<DurationDistribution> For = Parameter.Duration(
        "for", "120s", "Real time until the connection is reset.");

    private static readonly TypedParameter<bool> Applied = Parameter.Flag(
        "applied", byDefault: false, "Whether the call is still carried out; SUBSCRIBE never is.");

    // Reported in Yelp/task_processing#69.
    public override FaultDefinition Definition => new()
    {
        Id = "call.hang",
        Rank = 43,
        Title = "A call is never answered",
        Keywords = "request timeout, latency, unresponsive master",
        Target = FaultTargetKind.Call,
        Does = "The master reads a call and never answers it. Much later the connection is reset.",
        Must = "Time out calls, then reconcile the affected tasks.",
        Heals = "Calls that already hang keep hanging.",
        Evidence = ["docs/scheduler-http-api.md"],
        Parameters = [Calls, For, Applied],
    };

    protected override bool IsApplied => Value(Applied);

    protected override CallReply Answer(in FaultSubject subject) =>
        FaultReplies.Hang(Draw(For, subject));
}
