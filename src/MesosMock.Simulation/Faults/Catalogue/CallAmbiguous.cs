namespace MesosMock.Simulation.Faults;

internal sealed class CallAmbiguous : CallFault
{
    private static readonly TypedParameter<bool> Applied = Parameter.Flag(
        "applied", byDefault: true, "Whether the call is carried out.");

    private static readonly TypedParameter<ReplyKind> Reply = Parameter.Choice(
        "reply", ReplyKind.Rst, "A connection reset, a 500, or no answer.");

    // Reported in Yelp/task_processing#69.
    public override FaultDefinition Definition => new()
    {
        Id = "call.ambiguous",
        Rank = 44,
        Title = "A call fails, but may have been carried out",
        Keywords = "lost response, gateway timeout, retry, idempotency",
        Target = FaultTargetKind.Call,
        Does = "A call gets a connection reset, a 500 or no answer instead of its 202. The "
            + "framework cannot tell whether the call was carried out.",
        Must = "Reconcile before you launch again.",
        Heals = FaultCatalogue.OnlyStops,
        Evidence = ["docs/reconciliation.md"],
        Parameters = [Calls, Applied, Reply],
    };

    private enum ReplyKind
    {
        Rst,
        Status500,
        None,
    }

    protected override bool IsApplied => Value(Applied);

    protected override CallReply Answer(in FaultSubject subject) => Value(Reply) switch
    {
        ReplyKind.Rst => FaultReplies.Reset,
        ReplyKind.Status500 => new CallReply(500, "500 Internal Server Error."),
        _ => FaultReplies.NoAnswer,
    };
}
