using System.Text;
using MesosMock.Protocol;
using MesosMock.Protocol.Json;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

/// <summary>Events and calls that are held in transit, the oldest first. They are treated like data
/// in a connection: when the connection ends, they are lost.</summary>
internal sealed class HeldMessages(Simulator simulator)
{
    private readonly PagedList<HeldMessage, HeldMessageView> _held = new(static held => held.View);
    private int _lastNumber;
    private bool _wasFull;

    public ViewList<HeldMessageView> Views => _held.Views;

    public int NextNumber => _lastNumber + 1;

    /// <summary>The oldest message that waits at a breakpoint; null for none.</summary>
    public HeldMessage? NextStopped => _held.FirstOrDefault(held => held.Holder is null);

    /// <summary>Finds a held call or event by its number; null if it is not held.</summary>
    public HeldMessage? Find(int number) =>
        _held.FirstOrDefault(candidate => candidate.View.Number == number);

    /// <summary>Whether one more message can be held; logs a warning once if not.</summary>
    public bool HasRoom()
    {
        var isFull = _held.Count >= HeldMessageView.CountMax;
        if (isFull && !_wasFull)
        {
            simulator.Warn($"{HeldMessageView.CountMax} messages are held, and no more can be: "
                + "others pass");
        }

        _wasFull = isFull;
        return !isFull;
    }

    public HeldMessage Hold(TrafficMessage message, Framework framework, MessageHeld? holder)
    {
        _lastNumber++;
        var entry = simulator.Journal.TaskNames.AddTo(message.Describe(), framework);
        var view = new HeldMessageView(
            _lastNumber,
            framework.Id,
            framework.Info.Name,
            holder?.Rule.Number ?? HeldMessageView.NoRule,
            simulator.Now,
            message)
        {
            TaskName = entry.TaskName,
            TaskHasTwin = entry.TaskHasTwin,
        };
        var held = new HeldMessage(view, framework, holder) { Cause = simulator.Timers.Cause };
        held.PageSlot = _held.Add(held);
        return held;
    }

    /// <summary>Whether an update with that uuid is held already: its agent repeats it.</summary>
    public bool Has(Framework framework, Bytes uuid) => _held.Any(
        held => held.Framework == framework
            && held.View.Message is TrafficMessage.ToScheduler message
            && message.ResentUuid == uuid);

    /// <summary>Whether a fault rule holds back any call or event of a framework.</summary>
    public bool Has(Framework framework, MessageHeld holder) =>
        _held.Any(held => held.Framework == framework && held.Holder == holder);

    /// <summary>Delivers a held call or event.</summary>
    /// <param name="held">The message; it is not held any more.</param>
    /// <param name="changed">The message to send instead; null for the held one.</param>
    /// <returns>A master's reply to a call; 202 for an event.</returns>
    public CallReply Send(HeldMessage held, TrafficMessage? changed = null)
    {
        Remove(held);
        if (held.Holder is not null || changed is not null)
        {
            return Deliver(held, changed ?? held.View.Message);
        }

        // A call or event released from a breakpoint keeps its original cause in the journal.
        var actionEntry = simulator.Timers.Cause;
        simulator.Timers.Cause = held.Cause;
        var reply = Deliver(held, held.View.Message);
        simulator.Timers.Cause = actionEntry;
        return reply;
    }

    /// <summary>Forwards the held messages in order, except those lost meanwhile.</summary>
    /// <param name="holder">The fault that holds the messages; null for all.</param>
    /// <returns>How many messages were sent.</returns>
    public int SendAll(MessageHeld? holder = null)
    {
        var sent = 0;
        foreach (var held in _held.ToArray())
        {
            var isStillHeld = held.PageSlot.IsTaken;
            var isSelected = holder is null || held.Holder == holder;
            if (isStillHeld && isSelected)
            {
                Send(held);
                sent++;
            }
        }

        return sent;
    }

    public void Remove(HeldMessage held)
    {
        _held.Remove(held.PageSlot);
        held.PageSlot = default;
    }

    /// <summary>Drops the held calls and events of a framework whose connection has
    /// ended.</summary>
    public void OnDisconnected(Framework framework)
    {
        if (_held.Count == 0)
        {
            return;
        }

        var lost = _held.Where(candidate => candidate.Framework == framework).ToArray();
        foreach (var held in lost)
        {
            Remove(held);
        }

        if (lost.Length > 0)
        {
            simulator.Note(
                framework,
                $"{Actions.Counts.Of(lost.Length, "held message")} lost with the connection of "
                    + $"framework {framework.Info.Name}");
        }
    }

    private CallReply Deliver(HeldMessage held, TrafficMessage message)
    {
        switch (message)
        {
            case TrafficMessage.ToScheduler { Event: var sent }:
                DeliverEvent(held, sent);
                return CallReply.Accepted;
            case TrafficMessage.OfScheduler { Call: var call }:
                return DeliverCall(held, call);
            default:
                throw new InvalidOperationException("Only schedulers' messages are held.");
        }
    }

    /// <summary>Delivers a held event. Events pass the faults first, and then the
    /// breakpoints.</summary>
    private void DeliverEvent(HeldMessage held, Event message)
    {
        simulator.StatusUpdateManager.OnReleased(held.Framework, message);
        if (held.Holder is null)
        {
            simulator.Deliver(held.Framework, message, held.Damage);
        }
        else
        {
            simulator.SendWithoutFaults(held.Framework, message);
        }
    }

    private CallReply DeliverCall(HeldMessage held, Call call)
    {
        var type = call.Type ?? CallType.Unknown;
        var passedFaults = held.Holder is null ? simulator.Faults.Calls : null;
        var reply =
            FaultInjector.Dispatch(passedFaults ?? [], type, call, held.Framework, simulator);
        if (!reply.IsSuccess)
        {
            simulator.Journal.Refuse(call, reply);
        }

        return reply;
    }
}

/// <summary>A call or event that is held in transit.</summary>
internal sealed class HeldMessage(HeldMessageView view, Framework framework, MessageHeld? holder)
{
    public HeldMessageView View => view;

    public Framework Framework => framework;

    /// <summary>The fault that holds the message; null if the message waits at a
    /// breakpoint.</summary>
    public MessageHeld? Holder => holder;

    /// <summary>The journal entry that caused the message.</summary>
    public long Cause { get; init; }

    public IReadOnlyList<Breakpoint> Hits { get; set; } = [];

    /// <summary>How a fault corrupts the held event's RecordIO record; null for not at
    /// all.</summary>
    public RecordDamage? Damage { get; set; }

    public PageSlot PageSlot { get; set; }
}

/// <summary>Parses the user's edited version of a held call or event.</summary>
internal static class ChangedMessage
{
    /// <summary>The most characters of the JSON that replaces a held call or event.</summary>
    public const int LengthMax = 1_000_000;

    /// <summary>Parses the JSON that replaces a held call or event.</summary>
    /// <param name="held">The held message.</param>
    /// <param name="json">The message to send.</param>
    /// <param name="message">The parsed message; null if it is refused.</param>
    /// <returns>The error and its position; null if there is none.</returns>
    public static ActionRefusal? Read(
        HeldMessageView held, string json, out TrafficMessage? message)
    {
        message = null;
        if (json.Length > LengthMax)
        {
            return ActionRefusal.Bad(
                $"the message has {json.Length} letters; allowed: {LengthMax}");
        }

        if (held.IsCall)
        {
            if (ReadJson<Call>(json, out var call) is { } wrong)
            {
                return wrong;
            }

            message = new TrafficMessage.OfScheduler(call!); // not refused, so read
            return Refuse(call!, held.FrameworkId);
        }

        if (ReadJson<Event>(json, out var changedEvent) is { } refusal)
        {
            return refusal;
        }

        message = new TrafficMessage.ToScheduler(changedEvent!); // not refused, so read
        return Refuse(changedEvent!);
    }

    private static ActionRefusal? ReadJson<T>(string json, out T? message)
        where T : class, IWireMessage<T>
    {
        message = null;
        var bytes = Encoding.UTF8.GetBytes(json);
        if (JsonProof.Find<T>(bytes) is { } problem)
        {
            return ActionRefusal.Unknown(
                $"line {problem.Line}, column {problem.Column}: {problem.Message}",
                problem.Given ?? "",
                problem.Known);
        }

        return WireCodec.TryRead<T>(bytes, WireFormat.Json, out message, out var error)
            ? null
            : ActionRefusal.Bad(error.Detail);
    }

    private static ActionRefusal? Refuse(Call call, FrameworkId sender)
    {
        if (call.Type == CallType.Subscribe)
        {
            return ActionRefusal.Bad("type: a SUBSCRIBE needs a connection of its own");
        }

        if (CallValidation.Validate(call) is { } invalid)
        {
            return ActionRefusal.Bad(invalid);
        }

        if (call.FrameworkId != sender)
        {
            return ActionRefusal.Bad(
                $"framework_id: the call comes from {sender.Value}, and from nobody else");
        }

        return null;
    }

    private static ActionRefusal? Refuse(Event message)
    {
        if (message.Type is not { } type)
        {
            return ActionRefusal.Bad("Expecting 'type' to be present");
        }

        var hasBody = type switch
        {
            EventType.Subscribed => message.Subscribed is not null,
            EventType.Offers => message.Offers is not null,
            EventType.InverseOffers => message.InverseOffers is not null,
            EventType.Rescind => message.Rescind is not null,
            EventType.RescindInverseOffer => message.RescindInverseOffer is not null,
            EventType.Update => message.Update is not null,
            EventType.UpdateOperationStatus => message.UpdateOperationStatus is not null,
            EventType.Message => message.Message is not null,
            EventType.Failure => message.Failure is not null,
            EventType.Error => message.Error is not null,
            _ => true, // The other types need no body.
        };
        if (!hasBody)
        {
            var fieldName = EnumNames<EventType>.Name(type).ToLowerInvariant();
            return ActionRefusal.Bad($"Expecting '{fieldName}' to be present");
        }

        return null;
    }
}
