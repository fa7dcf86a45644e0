using System.Runtime.CompilerServices;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Observing.Lint;

/// <summary>Collects what one command or timer does, and passes it to the linter afterwards: first
/// the call, whose answer is known by then, and then the events in their order.</summary>
internal sealed class LintTurn(Linter linter)
{
    private readonly List<(Effect Effect, long Entry, bool IsGenuine)> _effects = [];

    // The events that wait at a breakpoint and that no fault has changed or invented.
    private readonly ConditionalWeakTable<Event, object?> _stopped = [];
    private List<(TaskInfo Task, MasterRefusal Refusal)>? _invalid;
    private DroppedOperation? _dropped;
    private Event? _original;
    private bool _isIntercepted;
    private bool _hasFaultFired;
    private bool _isFaultTimer;

    private long LastEntry => linter.Cluster.Journal.Last;

    /// <summary>Starts collecting a simulator command's calls and events for the linter. The
    /// command is the journal's newest entry.</summary>
    public void Begin(Command command)
    {
        switch (command)
        {
            case Command.Subscribe { StreamId: var id, Call.Subscribe: { } subscribe }:
                linter.OnSubscribe(id, subscribe.FrameworkInfo, LastEntry);
                break;
            case Command.StreamClosed { StreamId: var id }:
                linter.OnEnded(id, LastEntry, isByClient: true);
                break;
            case Command.Observe { Request: var request }:
                linter.OnRequest(request);
                break;
        }
    }

    /// <summary>Tells the linter that the master has created an event; faults may yet change
    /// it.</summary>
    public void OnMade(Event message) => _original = message;

    /// <summary>Notes that an event waits at a breakpoint. That does not make the linter treat it
    /// as altered by a fault.</summary>
    public void OnStopped(Event message)
    {
        if (TakeOriginal(message))
        {
            _stopped.AddOrUpdate(message, null);
        }
    }

    /// <summary>Tells the linter that a fault has intercepted the current call.</summary>
    public void OnIntercepted() => _isIntercepted = true;

    /// <summary>Tells the linter that the master has rejected a task as invalid.</summary>
    public void OnInvalid(TaskInfo task, MasterRefusal refusal)
    {
        _invalid ??= [];
        _invalid.Add((task, refusal));
    }

    /// <summary>The master drops an operation. Later drops may be mere consequences of the
    /// first.</summary>
    public void OnDropped(OfferOperation operation, string why) =>
        _dropped ??= new(operation, why);

    /// <summary>Collects a simulator effect for the linter. The effect is the journal's newest
    /// entry.</summary>
    public void OnEffect(Effect effect)
    {
        switch (effect)
        {
            case Effect.Fault { Moment: FaultMoment.Fired }:
                _hasFaultFired = true;
                break;
            case Effect.Send send:
                RecordEvent(effect, send.Event);
                break;
            case Effect.SendDamaged send:
                RecordEvent(effect, send.Event);
                break;
            case Effect.Shape or Effect.Cut or Effect.EndStream:
                _effects.Add((effect, LastEntry, IsGenuine: false));
                break;
        }
    }

    public void Begin(Timer timer) => _isFaultTimer = timer is FaultTimer;

    public void End(Command command, long entry, CallReply reply)
    {
        if (command is Command.Scheduler { Call: var call, StreamId: var streamId })
        {
            linter.OnCall(new SeenCall(call, streamId, entry)
            {
                Reply = reply,
                IsIntercepted = _isIntercepted,
                HasFaultFired = _hasFaultFired || _isIntercepted,
                Invalid = _invalid,
                Dropped = _dropped,
            });
        }
        else if (command is Command.Knock { Call.Subscribe: { } subscribe }
            && reply.Content is ReplyContent.Spoilt)
        {
            linter.OnSubscribeRefused(subscribe.FrameworkInfo, entry);
        }

        End();
    }

    public void End()
    {
        foreach (var (effect, entry, isGenuine) in _effects)
        {
            PassToLinter(effect, entry, isGenuine);
        }

        _effects.Clear();
        _invalid = null;
        _dropped = null;
        _original = null;
        _isIntercepted = false;
        _hasFaultFired = false;
        _isFaultTimer = false;
    }

    private void RecordEvent(Effect effect, Event message)
    {
        var isGenuine = TakeOriginal(message) || _stopped.Remove(message);
        _effects.Add((effect, LastEntry, isGenuine));
    }

    /// <returns>Whether the master has just made the event, and no fault was involved.</returns>
    private bool TakeOriginal(Event message)
    {
        var isOriginal = ReferenceEquals(message, _original);
        if (isOriginal)
        {
            // Only the first sending counts as genuine: a fault that duplicates the event sends the
            // same object again.
            _original = null;
        }

        return isOriginal && IsTrustworthy(message);
    }

    /// <summary>Whether the linter can trust an event. If a fault fired in this turn, updates may
    /// be invented, but events about agents and offers are still true.</summary>
    private bool IsTrustworthy(Event message)
    {
        if (!_hasFaultFired && !_isFaultTimer)
        {
            return true;
        }

        var isAboutAgentOrOffer = message.Update?.Status.Reason
            is TaskStatusReason.AgentRemoved
            or TaskStatusReason.AgentReregistered
            or TaskStatusReason.AgentDisconnected
            or TaskStatusReason.AgentRemovedByOperator
            or TaskStatusReason.InvalidOffers;
        return message.Type == EventType.Rescind || isAboutAgentOrOffer;
    }

    private void PassToLinter(Effect effect, long entry, bool isGenuine)
    {
        switch (effect)
        {
            case Effect.Send send:
                var intact = new SeenEvent(send.Event, entry, isGenuine, Damage: null);
                linter.OnEvent(send.StreamId, intact);
                break;
            case Effect.SendDamaged send:
                var damaged = new SeenEvent(send.Event, entry, isGenuine, send.Damage.Kind);
                linter.OnEvent(send.StreamId, damaged);
                break;
            case Effect.Shape shape:
                linter.OnShape(shape.StreamId, shape.Form, entry);
                break;
            case Effect.Cut cut:
                linter.OnEnded(cut.StreamId, entry, isByClient: false);
                break;
            case Effect.EndStream end:
                linter.OnEnded(end.StreamId, entry, isByClient: false);
                break;
        }
    }
}
