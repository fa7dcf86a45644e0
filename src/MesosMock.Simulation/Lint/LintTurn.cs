using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Lint;

/// <summary>
/// Collects what one command or timer does, and shows it to the linter afterwards: first the call,
/// whose answer is known by then, and then the events in their order.
/// </summary>
internal sealed class LintTurn(Linter linter)
{
    private readonly List<(Effect Effect, long Entry, bool IsGenuine)> _effects = [];
    private List<(TaskInfo Task, string Why)>? _invalid;
    private DroppedOperation? _dropped;
    private Event? _original;
    private bool _isIntercepted;
    private bool _isTouched;
    private bool _isOfFault;

    private long LastEntry => linter.Simulator.Journal.Last;

    /// <summary>A command arrives; its entry is the journal's newest.</summary>
    /// <returns>The number of that entry.</returns>
    public long Begin(Command command)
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

        return LastEntry;
    }

    /// <summary>The master has made an event; faults may yet change it.</summary>
    public void OnMade(Event message) => _original = message;

    /// <summary>A fault decides what happens to the call.</summary>
    public void OnIntercepted() => _isIntercepted = true;

    /// <summary>The master refuses a task for its content.</summary>
    public void OnInvalid(TaskInfo task, string why) => (_invalid ??= []).Add((task, why));

    /// <summary>The master drops an operation. Later ones may only follow from the first.</summary>
    public void OnDropped(OfferOperation operation, string why) =>
        _dropped ??= new(operation, why);

    /// <summary>An effect leaves the simulator; its entry is the journal's newest.</summary>
    public void OnEffect(Effect effect)
    {
        switch (effect)
        {
            case Effect.Fault { Moment: FaultMoment.Fired }:
                _isTouched = true;
                break;
            case Effect.Send send:
                _effects.Add((effect, LastEntry, IsGenuine(send.Event)));
                break;
            case Effect.SendDamaged send:
                _effects.Add((effect, LastEntry, IsGenuine(send.Event)));
                break;
            case Effect.Shape or Effect.Cut or Effect.EndStream:
                _effects.Add((effect, LastEntry, false));
                break;
        }
    }

    public void Begin(Timer timer) => _isOfFault = timer is FaultTimer;

    public void End(Command command, long entry, CallReply reply)
    {
        if (command is Command.Scheduler { Call: var call, StreamId: var streamId })
        {
            linter.OnCall(new(call, streamId, entry)
            {
                Reply = reply,
                IsIntercepted = _isIntercepted,
                IsTouched = _isTouched || _isIntercepted,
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
            Show(effect, entry, isGenuine);
        }

        _effects.Clear();
        (_invalid, _dropped, _original) = (null, null, null);
        _isIntercepted = _isTouched = _isOfFault = false;
    }

    /// <summary>
    /// Faults make updates up in their own timers and when they fire. What they do to agents there
    /// has true effects, which the master's records confirm.
    /// </summary>
    private bool IsGenuine(Event message)
    {
        if (!ReferenceEquals(message, _original))
        {
            return false;
        }

        // A copy that a fault sends is the same object.
        _original = null;
        return (!_isTouched && !_isOfFault) || message.Type == EventType.Rescind
            || message.Update?.Status.Reason is TaskStatusReason.AgentRemoved
                or TaskStatusReason.AgentReregistered or TaskStatusReason.AgentDisconnected
                or TaskStatusReason.AgentRemovedByOperator or TaskStatusReason.InvalidOffers;
    }

    private void Show(Effect effect, long entry, bool isGenuine)
    {
        switch (effect)
        {
            case Effect.Send send:
                linter.OnEvent(send.StreamId, new(send.Event, entry, isGenuine, null));
                break;
            case Effect.SendDamaged send:
                linter.OnEvent(send.StreamId, new(send.Event, entry, isGenuine, send.Damage.Kind));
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
