using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

internal sealed class OfferDoubleSpend : Fault, ICallFault
{
    private static readonly TypedParameter<DurationDistribution> HoldReply = Parameter.Duration(
        "hold_reply", "2s", "Real time until the ACCEPT is answered.");

    // Reported in axsh/openvdc#111 and mesos/storm#5.
    public override FaultDefinition Definition => new()
    {
        Id = "offer.double-spend",
        Rank = 26,
        Title = "The response to an ACCEPT is delayed",
        Keywords = "race condition, offer reuse, latency",
        Target = FaultTargetKind.Call,
        Does = "An ACCEPT is carried out at once, but answered late. A second ACCEPT of the same "
            + "offer gets TASK_DROPPED (TASK_LOST) with REASON_INVALID_OFFERS.",
        Must = "Remove an offer from your list when you send the ACCEPT, not when the answer "
            + "comes.",
        Heals = "Answers that are already delayed stay delayed.",
        Parameters = [HoldReply],
    };

    public CallVerdict OnCall(Framework framework, Call call)
    {
        var subject = FaultSubject.Of(framework, CallType.Accept);
        if (call.Type != CallType.Accept || !TryFire(subject))
        {
            return CallVerdict.Pass;
        }

        var delay = Draw(HoldReply, subject);
        return CallVerdict.ApplyAndAnswer(FaultReplies.Delayed(delay));
    }
}
