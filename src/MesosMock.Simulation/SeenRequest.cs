using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation;

/// <summary>Details of a request that only the web server knows.</summary>
/// <param name="StreamId">The request's <c>Mesos-Stream-Id</c>; null without one.</param>
internal abstract record SeenRequest(string? StreamId)
{
    /// <summary>A request was refused as malformed.</summary>
    /// <param name="StreamId">The request's <c>Mesos-Stream-Id</c>; null without one.</param>
    /// <param name="Status">The status of the answer.</param>
    /// <param name="Text">The body of the answer.</param>
    public sealed record Malformed(string? StreamId, int Status, string Text)
        : SeenRequest(StreamId)
    {
        /// <summary>Whether an acknowledgement has no UUID where it needs one.</summary>
        internal bool IsAboutUuid { get; init; }
    }

    /// <summary>A valid SUBSCRIBE was refused because it has a stream id.</summary>
    /// <param name="StreamId">The stream id that the SUBSCRIBE had.</param>
    /// <param name="Info">The FrameworkInfo of the SUBSCRIBE.</param>
    public sealed record SubscribeWithStreamId(string? StreamId, FrameworkInfo Info)
        : SeenRequest(StreamId);

    /// <summary>A client still waits for an answer after <see cref="Limit"/>.</summary>
    /// <param name="StreamId">The request's <c>Mesos-Stream-Id</c>; null without one.</param>
    /// <param name="Type">The type of the unanswered call.</param>
    public sealed record Unanswered(string? StreamId, CallType Type) : SeenRequest(StreamId)
    {
        /// <summary>The request timeout of Mesos's own scheduler client.</summary>
        public static TimeSpan Limit { get; } = TimeSpan.FromSeconds(75);
    }

    /// <summary>A master that does not lead has answered a valid SUBSCRIBE.</summary>
    /// <param name="Info">The FrameworkInfo of the SUBSCRIBE.</param>
    /// <param name="Master">The number of the master that answered, from 1.</param>
    /// <param name="Status">307 if the master knows the leader, else 503.</param>
    internal sealed record AtFollower(FrameworkInfo Info, int Master, int Status)
        : SeenRequest(StreamId: null)
    {
        public bool IsRedirect => Status == 307;
    }
}
