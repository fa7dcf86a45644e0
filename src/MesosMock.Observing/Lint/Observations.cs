using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Observing.Lint;

/// <summary>Kinds of calls and events. A call may be of several kinds.</summary>
[Flags]
internal enum Traffic
{
    None = 0,

    /// <summary>Any call that was answered with a non-success HTTP status.</summary>
    Refusal = 1 << 0,

    /// <summary>An ACCEPT with operations.</summary>
    Accept = 1 << 1,

    /// <summary>A DECLINE, or an ACCEPT without operations.</summary>
    Decline = 1 << 2,
    Revive = 1 << 3,
    Kill = 1 << 4,
    Reconcile = 1 << 5,
    Acknowledgement = 1 << 6,
    OperationAcknowledgement = 1 << 7,

    /// <summary>An UPDATE event with a task's status.</summary>
    Update = 1 << 8,
    OtherEvent = 1 << 9,

    /// <summary>Any call.</summary>
    Call = 1 << 10,
}

/// <summary>A call that reached the master, with its answer.</summary>
/// <param name="Call">The call.</param>
/// <param name="StreamId">The call's <c>Mesos-Stream-Id</c>; null without one.</param>
/// <param name="Entry">The call's number in the journal.</param>
internal readonly record struct SeenCall(Call Call, string? StreamId, long Entry)
{
    public CallReply Reply { get; init; }

    /// <summary>Whether a fault refused, held or lost the call, or intercepted its
    /// answer.</summary>
    public bool IsIntercepted { get; init; }

    /// <summary>Whether any fault fired while the call was carried out.</summary>
    public bool HasFaultFired { get; init; }

    /// <summary>The tasks that the master found invalid, and why; null for none.</summary>
    public IReadOnlyList<(TaskInfo Task, MasterRefusal Refusal)>? Invalid { get; init; }

    /// <summary>The call's first operation that the master dropped as invalid; null for
    /// none.</summary>
    public DroppedOperation? Dropped { get; init; }

    /// <summary>Whether the master accepted the call, and the framework got the answer.</summary>
    public bool IsAccepted => Reply.IsSuccess && !IsIntercepted;

    /// <summary>An ACCEPT that uses its offers: one without operations declines them.</summary>
    public AcceptCall? Accept => Call is { Type: CallType.Accept, Accept.Operations.IsEmpty: false }
        ? Call.Accept
        : null;

    public Repeated<TaskInfo> Launches =>
        Accept is { } accept ? LaunchedTasks.Of(accept.Operations) : [];

    /// <summary>Whether the call has an operation other than a LAUNCH without tasks.</summary>
    public bool UsesOffers
    {
        get
        {
            foreach (var operation in Accept?.Operations ?? [])
            {
                if (operation.Launch is null || !LaunchedTasks.Of(operation).IsEmpty)
                {
                    return true;
                }
            }

            return false;
        }
    }

    /// <summary>The offers that the call accepts or declines.</summary>
    public Repeated<OfferId> OfferIds => Call.Type switch
    {
        CallType.Accept => Call.Accept?.OfferIds ?? [],
        CallType.Decline => Call.Decline?.OfferIds ?? [],
        _ => [],
    };

    public KillCall? Kill => Call.Type == CallType.Kill ? Call.Kill : null;

    public ReconcileCall? Reconcile => Call.Type == CallType.Reconcile ? Call.Reconcile : null;

    public string TypeName => EnumNames<CallType>.Name(Call.Type ?? CallType.Unknown);

    public Traffic Kinds
    {
        get
        {
            var kinds = Call.Type switch
            {
                CallType.Accept when Accept is not null => Traffic.Accept,
                CallType.Accept or CallType.Decline => Traffic.Decline,
                CallType.Revive => Traffic.Revive,
                CallType.Kill => Traffic.Kill,
                CallType.Reconcile => Traffic.Reconcile,
                _ => Traffic.None,
            };
            if (!Reply.IsSuccess)
            {
                kinds |= Traffic.Refusal;
            }

            if (Call.Acknowledge is not null)
            {
                kinds |= Traffic.Acknowledgement;
            }

            if (Call.AcknowledgeOperationStatus is not null)
            {
                kinds |= Traffic.OperationAcknowledgement;
            }

            return kinds | Traffic.Call;
        }
    }
}

/// <summary>An operation that the master has dropped, with the master's reason.</summary>
internal sealed record DroppedOperation(OfferOperation Operation, string Why)
{
    public const string Remedy = "Correct that operation; the launch needs what it was to make.";

    /// <returns>Null unless the lack of what the operation was to make explains a refused launch.
    /// </returns>
    public string? Explain(MasterRefusal? refusal) =>
        Operation.Type is { } type and (OfferOperationType.Reserve or OfferOperationType.Create)
        && refusal?.Kind is RefusalKind.InsufficientResources or RefusalKind.RoleNotOffered
            ? $"the {EnumNames<OfferOperationType>.Name(type)} before it was dropped: {Why}"
            : null;
}

/// <summary>An event that was sent to a framework.</summary>
/// <param name="Event">The event.</param>
/// <param name="Entry">The event's number in the journal.</param>
/// <param name="IsGenuine">Whether the event is as the master made it, and will arrive. Any other
/// event may excuse the framework, but is never held against it.</param>
/// <param name="Damage">How a fault corrupts the event's bytes; null for not at all.</param>
internal readonly record struct SeenEvent(
    Event Event, long Entry, bool IsGenuine, RecordDamageKind? Damage)
{
    /// <summary>The task of this status update, as the framework knew it before the update; null
    /// for none.</summary>
    public SeenTask? Task { get; init; }

    public TaskStatusInfo? Status => Event.Update?.Status;

    /// <summary>The update of a task, unless a fault has changed or invented it.</summary>
    public TaskStatusInfo? GenuineStatus => IsGenuine ? Status : null;

    public Traffic Kind => Status is null ? Traffic.OtherEvent : Traffic.Update;
}

/// <summary>A SUBSCRIBE and its outcome.</summary>
/// <param name="Info">The FrameworkInfo of the SUBSCRIBE.</param>
/// <param name="At">When the SUBSCRIBE arrived, in real time.</param>
/// <param name="Entry">The SUBSCRIBE's number in the journal; 0 if it has none.</param>
internal sealed record Attempt(FrameworkInfo Info, TimeSpan At, long Entry)
{
    /// <summary>The framework id in the SUBSCRIBE; null without one.</summary>
    public string? Id => string.IsNullOrEmpty(Info.Id?.Value) ? null : Info.Id?.Value;

    /// <summary>The framework that was subscribed; null if the attempt failed.</summary>
    public WatchedFramework? Framework { get; init; }

    /// <summary>The ERROR that the master itself answered with; null without one.</summary>
    public string? Error { get; init; }

    /// <summary>Why the master refused the SUBSCRIBE with <see cref="Error"/>.</summary>
    public RefusalKind RefusalKind { get; init; }

    public bool HasStreamId { get; init; }

    /// <summary>The answer of a master that does not lead; null if the SUBSCRIBE reached the
    /// leader.</summary>
    public SeenRequest.AtFollower? Follower { get; init; }

    /// <summary>The number of the journal entry for the answer to the SUBSCRIBE; 0 if there is no
    /// such entry.</summary>
    public long AnswerEntry { get; init; }
}
