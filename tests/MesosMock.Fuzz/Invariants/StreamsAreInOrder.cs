using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Fuzz.Invariants;

/// <summary>Nothing is sent to a stream that never existed or is closed. A stream gets SUBSCRIBED
/// first and only once, or gets one ERROR and ends.</summary>
internal sealed class StreamsAreInOrder(World world) : Rule(world)
{
    private readonly Dictionary<string, EventType?> _last = [];

    public override void OnCommand(Command command)
    {
        switch (command)
        {
            case Command.Subscribe { StreamId: var opened }:
                _last.Add(opened, null);
                break;
            case Command.Watch { StreamId: var watched }:
                _last.Add(watched, EventType.Subscribed);
                break;
            case Command.StreamClosed { StreamId: var closed }:
                _last.Remove(closed);
                break;
        }
    }

    public override void OnEffect(Effect effect)
    {
        switch (effect)
        {
            case Effect.EndStream { StreamId: var ended }:
                World.Require(_last.Remove(ended), $"{ended} is ended, but it is not open");
                break;
            case Effect.Send { StreamId: var stream, Event: var message }:
                World.Require(
                    _last.TryGetValue(stream, out var last), $"{message.Type} for dead {stream}");
                World.Require(
                    last is not null || message.Type is EventType.Subscribed or EventType.Error,
                    $"{stream} begins with {message.Type}");
                World.Require(
                    last is null || message.Type != EventType.Subscribed,
                    $"{stream} gets a second SUBSCRIBED");
                World.Require(last != EventType.Error, $"{stream} gets {message.Type} after ERROR");
                _last[stream] = message.Type;
                break;
        }
    }

    public override void AfterStep()
    {
        foreach (var (stream, last) in _last)
        {
            World.Require(last != EventType.Error, $"{stream} got an ERROR and did not end");
        }
    }
}
