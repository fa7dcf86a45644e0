namespace MesosMock.Simulation.Faults;

internal sealed class CallStale : CallFault
{
    // The HTTP server adds the Location header to this redirect.
    private static readonly CallReply Redirect = new(307, "");

    private static readonly TypedParameter<AnswerKind> Kind = Parameter.Choice(
        "answer", AnswerKind.NotSubscribed, "The status: 403, 307, 400 or 404.");

    private static readonly TypedParameter<DurationDistribution?> CloseAfter =
        Parameter.DurationOrNever("close_after", "30s", "Time until the stream is closed.");

    private readonly AbandonedStreams _streams = new();

    // Reported in d2iq-archive/marathon#4266.
    public override FaultDefinition Definition => new()
    {
        Id = "call.stale",
        Rank = 76,
        Title = "Only a call shows that the subscription is lost",
        Keywords = "403, 400, 404, framework cannot be found, not subscribed",
        Target = FaultTargetKind.Call,
        Does = "The subscription ends just before a call, but its stream stays open and silent. "
            + "The call gets 403 'Framework is not subscribed', or the answer of a master that has "
            + "restarted: 404 at first, 307 as a follower, and 400 'Framework cannot be found' as "
            + "the leader. Later calls get 403.",
        Must = "Subscribe again with the same id, and reconcile. The call was not carried out.",
        Heals = "The stream is closed.",
        Evidence = ["src/master/http.cpp"],
        Parameters = [Calls, Kind, CloseAfter],
        Ignored = [.. IgnoredParameters.AfterHealing(CloseAfter)],
    };

    public override bool MayLinger => _streams.HasAny;

    public override Blocks BlocksWhenFiring => base.BlocksWhenFiring | Blocks.Subscriptions;

    private enum AnswerKind
    {
        NotSubscribed,
        Redirect,
        UnknownFramework,
        NotFound,
    }

    public override void Heal() => _streams.CloseAll(Simulator);

    protected override CallReply Answer(in FaultSubject subject)
    {
        if (subject.Framework?.StreamId is { } stream)
        {
            _streams.Abandon(stream, Simulator);
            After(DrawOrNever(CloseAfter, subject), () => _streams.Close(stream, Simulator));
        }

        return Value(Kind) switch
        {
            AnswerKind.Redirect => Redirect,
            AnswerKind.UnknownFramework => CallReply.BadRequest(SchedulerCalls.UnknownFramework),
            AnswerKind.NotFound => CallReply.NotFound("404 Not Found."),
            _ => CallReply.Forbidden("Framework is not subscribed"),
        };
    }
}
