using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

internal sealed class SubscribeMute : Fault, IStreamFault
{
    private static readonly TypedParameter<DurationDistribution?> SubscribedAfter =
        Parameter.DurationOrNever("subscribed_after", "never", "When SUBSCRIBED comes.");

    private static readonly TypedParameter<FirstKind> FirstEvent = Parameter.Choice(
        "first_event", FirstKind.None, "What comes before it.");

    private readonly Dictionary<string, Call> _muted = [];

    public override FaultDefinition Definition => new()
    {
        Id = "subscribe.mute",
        Rank = 48,
        Title = "A subscription that says nothing",
        Target = FaultTargetKind.Framework,
        Does = "The stream opens with 200 and its headers, and SUBSCRIBED comes after a while or "
            + "never; a HEARTBEAT may come before it. The master has not heard of the framework "
            + "until then.",
        Must = "Have a timeout for the subscription, and cope with a heartbeat that comes first.",
        Heals = "Subscriptions that wait are carried out at once.",
        Evidence = ["HubSpot/Singularity#208", "apache/flink#6464"],
        Parameters = [SubscribedAfter, FirstEvent],
    };

    private enum FirstKind
    {
        None,
        Heartbeat,
    }

    public override void Heal()
    {
        foreach (var stream in _muted.Keys.Order(StringComparer.Ordinal).ToArray())
        {
            LetIn(stream);
        }
    }

    public bool OnSubscribe(string streamId, Call call)
    {
        var subject = CallFault.SubjectOf(call, Simulator);
        if (!Fires(subject))
        {
            return false;
        }

        _muted.Add(streamId, call);
        if (Value(FirstEvent) == FirstKind.Heartbeat)
        {
            Simulator.SendTo(streamId, new() { Type = EventType.Heartbeat });
        }

        After(DrawOrNever(SubscribedAfter, subject), () => LetIn(streamId));

        return true;
    }

    public void OnStreamClosed(string streamId) => _muted.Remove(streamId);

    private void LetIn(string stream)
    {
        if (_muted.Remove(stream, out var call))
        {
            Simulator.Frameworks.SubscribeWithoutFaults(stream, call);
        }
    }
}
