namespace MesosMock.Simulation.Lint;

internal sealed class CallStreamId : FrameworkRule
{
    private static readonly LintRuleInfo Definition = new()
    {
        Id = "CALL-STREAM-ID",
        Severity = Severity.Error,
        Fires = "A call has no Mesos-Stream-Id, or that of an older subscription 2 s after the "
            + "new one.",
        Spares = "A call in flight; a call of a scheduler whose id another one has taken.",
        Remedy = "Take Mesos-Stream-Id from the answer to the newest SUBSCRIBE, and send it with "
            + "every other call.",
        Source = HttpApi,
    };

    public override LintRuleInfo Info => Definition;

    public override Traffic Watches => Traffic.Refusal;

    public override void OnCall(in SeenCall seen)
    {
        var sent = seen.StreamId;
        if (seen.Reply.Status != 400 || Framework.Stream is not { } stream || sent == stream.Id)
        {
            return;
        }

        if (sent is null)
        {
            Report(
                seen.TypeName,
                $"{seen.TypeName} of {Name} was refused, since it has no Mesos-Stream-Id",
                seen.Entry);
        }
        else if (Framework.Knows(stream.SubscribedAt)
            && Framework.Streams.Any(old => old.Id == sent && old.Error is null))
        {
            Report(
                seen.TypeName,
                $"{seen.TypeName} of {Name} was refused, since its Mesos-Stream-Id is that of a "
                    + "former subscription",
                stream.SubscribedEntry,
                seen.Entry);
        }
    }
}
