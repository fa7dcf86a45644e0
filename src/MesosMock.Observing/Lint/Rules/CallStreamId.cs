namespace MesosMock.Observing.Lint;

internal sealed class CallStreamId : FrameworkRule
{
    public override LintRuleInfo Info => field ??= new()
    {
        Id = "CALL-STREAM-ID",
        Severity = Severity.Error,
        Fires = "A call has no Mesos-Stream-Id, or has the id of an old stream. An old id counts "
            + "from 2 s after the new SUBSCRIBED, or at once if the call answers an offer of the "
            + "new stream.",
        Spares = "A call in flight; a call of a scheduler that another one has replaced.",
        Remedy = "Take Mesos-Stream-Id from the response to the newest SUBSCRIBE, and send it with "
            + "all other calls.",
        Source = HttpApi,
    };

    public override Traffic Watches => Traffic.Refusal;

    public override void OnCall(in SeenCall seen)
    {
        var sentId = seen.StreamId;
        if (seen.Reply.Status != 400 || Framework.Stream is not { } stream || sentId == stream.Id)
        {
            return;
        }

        if (sentId is null)
        {
            Report(
                seen.TypeName,
                $"{seen.TypeName} of {Name} was refused, since it has no Mesos-Stream-Id",
                seen.Entry);
        }
        else if (KnowsOf(stream, seen) && IsOwnFormerStream(sentId))
        {
            Report(
                seen.TypeName,
                $"{seen.TypeName} of {Name} was refused, since its Mesos-Stream-Id is that of a "
                    + "former subscription",
                stream.SubscribedEntry,
                seen.Entry);
        }
    }

    /// <summary>Whether the framework provably knows a stream: if it answers an offer, it has read
    /// the stream that delivered it.</summary>
    private bool KnowsOf(SeenStream stream, in SeenCall seen)
    {
        var offers = seen.Call.Accept?.OfferIds ?? seen.Call.Decline?.OfferIds ?? [];
        return Framework.HasReceived(stream.SubscribedAt)
            || offers.Any(id => Framework.Offers.Find(id)?.Entry > stream.SubscribedEntry);
    }

    /// <summary>Whether a stream id is from this scheduler's earlier stream. One that ended with
    /// ERROR does not count, since it may belong to a replaced scheduler.</summary>
    private bool IsOwnFormerStream(string id) =>
        Framework.Streams.Any(old => old.Id == id && old.Error is null);
}
