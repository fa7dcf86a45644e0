using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Conventions;

/// <summary>Every type of scheduler call has a handler.</summary>
public sealed class SchedulerCallsTests
{
    private const string Stream = "stream";

    public static IEnumerable<object?[]> HandledTypes => new TheoryData<CallType>(
        Enum.GetValues<CallType>()
            .Where(type => type is not (CallType.Unknown or CallType.Subscribe)));

    [Theory]
    [MemberData(nameof(HandledTypes))]
    internal void Every_scheduler_call_type_is_implemented(CallType type)
    {
        var (cluster, id) = Subscribed();

        var reply = cluster.Apply(new Command.Scheduler(Stream, CallOf(type, id)));

        Assert.True(reply.IsSuccess, $"{type}: {reply.Status} {reply.Body}");
    }

    [Fact]
    public void Only_the_scheduler_call_type_UNKNOWN_gets_501_Not_Implemented()
    {
        var (cluster, id) = Subscribed();

        var reply = cluster.Apply(new Command.Scheduler(Stream, CallOf(CallType.Unknown, id)));

        Assert.Equal(501, reply.Status);
    }

    private static (ObservedCluster Cluster, FrameworkId Id) Subscribed()
    {
        var cluster = new ObservedCluster(new ClusterOptions { Seed = 1 }, Instant.Epoch);
        var id = new FrameworkId("conventions");
        cluster.Apply(new Command.Subscribe(Stream, new()
        {
            Type = CallType.Subscribe,
            FrameworkId = id,
            Subscribe = new() { FrameworkInfo = InfoOf(id) },
        }));
        return (cluster, id);
    }

    private static FrameworkInfo InfoOf(FrameworkId id) =>
        new()
        {
            User = "user",
            Name = "conventions",
            Id = id,
            Roles = ["role"],
            Capabilities = [new() { Type = FrameworkInfoCapabilityType.MultiRole }],
        };

    /// <summary>A scheduler call with the bodies of all call types set, so that it suits any
    /// handler.</summary>
    private static Call CallOf(CallType type, FrameworkId id)
    {
        var agent = new AgentId("agent");
        return new()
        {
            FrameworkId = id,
            Type = type,
            Accept = new(),
            Decline = new(),
            AcceptInverseOffers = new(),
            DeclineInverseOffers = new(),
            Revive = new(),
            Suppress = new(),
            Kill = new() { TaskId = new("task") },
            Shutdown = new() { ExecutorId = new("executor"), AgentId = agent },
            Acknowledge = new() { AgentId = agent, TaskId = new("task"), Uuid = default },
            AcknowledgeOperationStatus = new()
            {
                AgentId = agent,
                Uuid = default,
                OperationId = new("operation"),
            },
            Reconcile = new(),
            ReconcileOperations = new(),
            Message = new() { AgentId = agent, ExecutorId = new("executor"), Data = default },
            Request = new(),
            UpdateFramework = new() { FrameworkInfo = InfoOf(id) },
        };
    }
}
