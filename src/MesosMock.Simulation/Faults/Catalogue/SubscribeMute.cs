using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

internal sealed class SubscribeMute : Fault, IStreamFault
{
    private static readonly TypedParameter<DurationDistribution?> SubscribedAfter =
        Parameter.DurationOrNever("subscribed_after", "never", "Time until SUBSCRIBED.");

    private static readonly TypedParameter<FirstKind> FirstEvent = Parameter.Choice(
        "first_event", FirstKind.None, "The event before SUBSCRIBED.");

    private readonly Dictionary<string, Call> _muted = [];

    // Reported in HubSpot/Singularity#208 and apache/flink#6464.
    public override FaultDefinition Definition => new()
    {
        Id = "subscribe.mute",
        Rank = 48,
        Title = "SUBSCRIBED comes late or never",
        Keywords = "handshake timeout, registration timeout",
        Target = FaultTargetKind.Framework,
        Does = "SUBSCRIBE gets 200 and its headers, but SUBSCRIBED comes late or never. Until then "
            + "the master does not know the subscription.",
        Must = "Time out the subscription, and tolerate a HEARTBEAT before SUBSCRIBED.",
        Heals = "Waiting subscriptions complete at once.",
        Parameters = [SubscribedAfter, FirstEvent],
        Ignored = [.. IgnoredParameters.AfterHealing(SubscribedAfter)],
    };

    public override bool MayLinger => _muted.Count > 0;

    public override Blocks BlocksWhenFiring => Blocks.All;

    private enum FirstKind
    {
        None,
        Heartbeat,
    }

    public override void Heal()
    {
        foreach (var stream in _muted.Keys.Order(StringComparer.Ordinal).ToArray())
        {
            Complete(stream);
        }
    }

    public bool OnSubscribe(string streamId, Call call)
    {
        var subject = CallFault.SubjectOf(call, Simulator);
        if (!TryFire(subject))
        {
            return false;
        }

        _muted.Add(streamId, call);
        if (Value(FirstEvent) == FirstKind.Heartbeat)
        {
            Simulator.SendTo(streamId, new Event { Type = EventType.Heartbeat });
        }

        After(DrawOrNever(SubscribedAfter, subject), () => Complete(streamId));

        return true;
    }

    public void OnStreamClosed(string streamId) => _muted.Remove(streamId);

    private void Complete(string stream)
    {
        if (_muted.Remove(stream, out var call))
        {
            Simulator.Frameworks.SubscribeWithoutFaults(stream, call);
        }
    }
}
