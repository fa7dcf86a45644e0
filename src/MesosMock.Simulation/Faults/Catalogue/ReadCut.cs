namespace MesosMock.Simulation.Faults;

internal sealed class ReadCut : ReadFault
{
    private static readonly TypedParameter<double> Share = Parameter.Ratio(
        "share", 0.5, "Share of the response's first MiB that is sent.");

    private static readonly TypedParameter<AnswerEnd> How = Parameter.Choice(
        "how", AnswerEnd.Fin, "With short, the response ends as if it were complete.");

    public override FaultDefinition Definition => new()
    {
        Id = "read.cut",
        Rank = 68,
        Title = "State endpoints send truncated responses",
        Keywords = "truncated response, partial response",
        Target = FaultTargetKind.Endpoint,
        Does = "The response to a read breaks off, as when a master loses its leadership and "
            + "exits.",
        Must = "Detect the incomplete JSON, keep the last known state, and retry.",
        Heals = FaultCatalogue.OnlyStops,
        Evidence = ["src/master/master.cpp"],
        Parameters = [Endpoints, Share, How, Agents],
    };

    protected override CallReply Answer(in FaultSubject subject) =>
        CallReply.Accepted with { Content = new ReplyContent.CutShort(Value(Share), Value(How)) };
}
