using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Master;

/// <summary>A master that keeps acting as leader after another was elected, because ZooKeeper has
/// not notified it. Its agents have left, so requests to it have no effect.</summary>
internal sealed class DeposedMaster
{
    private readonly Simulator _simulator;
    private readonly MasterInfo _info;
    private readonly IdGenerator _ids;
    private readonly SortedSet<string> _streams = new(StringComparer.Ordinal);

    /// <summary>Creates the deposed master of a split brain, which keeps the event streams of the
    /// outgoing leader.</summary>
    public DeposedMaster(Simulator simulator)
    {
        _simulator = simulator;
        _info = simulator.Master.Info;
        _ids = simulator.Ids;
        Snapshot = simulator.Snapshot;
        foreach (var framework in simulator.FrameworkTable.Known.ToArray())
        {
            if (framework.StreamId is { } stream && !simulator.InternalStreams.Contains(stream))
            {
                _streams.Add(stream);
                simulator.Observers.OnStreamDeposed(stream);
                simulator.Frameworks.OnStreamClosed(stream);
            }
        }
    }

    /// <summary>What read-only requests to a deposed master see: the cluster when it was
    /// deposed.</summary>
    public ReplyContent.Older Snapshot { get; }

    public CallReply Handle(Call call, string? streamId)
    {
        if (streamId is not null && call is { Type: CallType.Subscribe, Subscribe: { } subscribe })
        {
            Subscribe(streamId, subscribe);
            return CallReply.Accepted;
        }

        return streamId is not null && _streams.Contains(streamId)
            ? CallReply.Accepted
            : CallReply.Forbidden("Framework is not subscribed");
    }

    public void OnStreamClosed(string streamId) => _streams.Remove(streamId);

    /// <summary>
    /// The master notices that it is deposed, and ends its process (src/master/master.cpp,
    /// Master::lostCandidacy).
    /// </summary>
    public void End()
    {
        foreach (var stream in _streams)
        {
            _simulator.Emit(new Effect.Cut(stream, StreamCut.Fin));
        }

        _streams.Clear();
    }

    private void Subscribe(string streamId, SubscribeCall call)
    {
        var info = call.FrameworkInfo;
        var refusal =
            SubscriptionRules.Refuse(_simulator, info, call.SuppressedRoles, call.OfferConstraints)
            ?? Caller.Of(info.Principal, _simulator).RefuseRegistration(info);
        if (refusal is not null)
        {
            _simulator.Frameworks.Refuse(streamId, info, refusal);
            return;
        }

        _streams.Add(streamId);
        _simulator.Note($"Framework '{info.Name}' subscribes at the deposed master");
        _simulator.Emit(new Effect.Send(streamId, new()
        {
            Type = EventType.Subscribed,
            Subscribed = new()
            {
                FrameworkId = info.Id is { Value.Length: > 0 } id ? id : _ids.NewFrameworkId(),
                HeartbeatIntervalSeconds = _simulator.Options.HeartbeatInterval.TotalSeconds,
                MasterInfo = _info,
            },
        }));
    }
}
