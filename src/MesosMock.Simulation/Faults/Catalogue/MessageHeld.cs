using MesosMock.Protocol;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

internal sealed class MessageHeld : Fault, IEventFault, ICallFault
{
    private static readonly TypedParameter<IReadOnlyList<MessageType>> Types =
        Parameter.Choices<MessageType>("type", "", "The event and call types to hold.");

    private static readonly TypedParameter<Glob?> Task = Parameter.Pattern(
        "task", "Holds only messages about these task ids, such as web-*.");

    private static readonly Dictionary<EventType, MessageType> Events = TypesOf<EventType>();

    private static readonly Dictionary<CallType, MessageType> Calls = TypesOf<CallType>();

    private static readonly HashSet<string?> TypeNames =
    [
        .. Events.Keys.Select(EnumNames<EventType>.Name),
        .. Calls.Keys.Select(EnumNames<CallType>.Name),
    ];

    private readonly HashSet<Bytes> _lost = [];

    /// <summary>The messages that can be held: events that leave a stream open, and calls on an
    /// open stream.</summary>
    private enum MessageType
    {
        Offers,
        InverseOffers,
        Rescind,
        RescindInverseOffer,
        Update,
        UpdateOperationStatus,
        Failure,
        Message,
        Accept,
        Decline,
        AcceptInverseOffers,
        DeclineInverseOffers,
        Revive,
        Suppress,
        Kill,
        Shutdown,
        Acknowledge,
        AcknowledgeOperationStatus,
        Reconcile,
        ReconcileOperations,
        Request,
        UpdateFramework,
        Teardown,
    }

    public override FaultDefinition Definition => new()
    {
        Id = "message.held",
        Rank = 66,
        Title = "Messages are held on their way",
        Keywords = "delay, latency, intercept",
        Target = FaultTargetKind.Framework,
        Does = "An event or a call is held until you run messages send or messages drop. Other "
            + "messages overtake it. A held call gets its usual answer at once. Retries of a held "
            + "update are dropped. Held messages are lost when the framework's connection ends.",
        Must = "Handle late, reordered and missing events. Do not treat the answer to a call as "
            + "its outcome.",
        Heals = "Held messages are sent in order.",
        Evidence = ["docs/reconciliation.md", "docs/scheduler-http-api.md"],
        Parameters = [Types, Task],
    };

    public override bool MayLinger => true;

    /// <summary>Whether a journal entry stands for a call or event that can be held.</summary>
    public static bool CanHold(in JournalEntry entry) =>
        entry.Kind is JournalKind.Call or JournalKind.Event && TypeNames.Contains(entry.Type);

    /// <summary>The normal HTTP reply, which the scheduler gets at once although its call is
    /// held.</summary>
    public static CallReply AnswerTo(CallType type) =>
        type == CallType.UpdateFramework ? CallReply.Done : CallReply.Accepted;

    public override Blocks BlocksNow(Framework framework) =>
        Simulator.Messages.Has(framework, this) ? Blocks.Events : Blocks.Nothing;

    public override void Heal()
    {
        _lost.Clear();
        Simulator.Messages.SendAll(this);
    }

    /// <summary>Drops an update, however often its agent sends it.</summary>
    public void Lose(Bytes uuid) => _lost.Add(uuid);

    public EventVerdict OnEvent(Framework framework, Event message)
    {
        var sent = new TrafficMessage.ToScheduler(message);
        if (sent.ResentUuid is { } uuid && IsLostOrHeld(framework, uuid))
        {
            return EventVerdict.Drop;
        }

        if (!Events.TryGetValue(message.Type ?? EventType.Unknown, out var type))
        {
            return EventVerdict.Pass(message);
        }

        var isHeld = TryHold(type, sent, framework, FaultSubject.Of(framework, message));
        return isHeld ? EventVerdict.Drop : EventVerdict.Pass(message);
    }

    public CallVerdict OnCall(Framework framework, Call call)
    {
        var callType = call.Type ?? CallType.Unknown;
        if (!Calls.TryGetValue(callType, out var type))
        {
            return CallVerdict.Pass;
        }

        var message = new TrafficMessage.OfScheduler(call);
        if (!TryHold(type, message, framework, FaultSubject.Of(framework, callType)))
        {
            return CallVerdict.Pass;
        }

        return CallVerdict.Answer(AnswerTo(callType));
    }

    private bool IsLostOrHeld(Framework framework, Bytes uuid) =>
        _lost.Contains(uuid) || Simulator.Messages.Has(framework, uuid);

    private bool TryHold(
        MessageType type, TrafficMessage message, Framework framework, in FaultSubject subject)
    {
        if (framework.IsPhantom || !Includes(Types, type))
        {
            return false;
        }

        if (Value(Task) is { } glob && !message.TaskIds.Any(id => glob.Matches(id)))
        {
            return false;
        }

        var numbered = subject with { Text = $"{Simulator.Messages.NextNumber}: {subject.Text}" };
        if (!Simulator.Messages.HasRoom() || !TryFire(numbered))
        {
            return false;
        }

        Simulator.Messages.Hold(message, framework, this);
        return true;
    }

    /// <summary>Maps event or call types to the message types of the same names.</summary>
    private static Dictionary<T, MessageType> TypesOf<T>()
        where T : struct, Enum
    {
        var messageTypes = new Dictionary<T, MessageType>();
        foreach (var type in Enum.GetValues<T>())
        {
            if (Enum.TryParse<MessageType>(type.ToString(), out var messageType))
            {
                messageTypes.Add(type, messageType);
            }
        }

        return messageTypes;
    }
}
