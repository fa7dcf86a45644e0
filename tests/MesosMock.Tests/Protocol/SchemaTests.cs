using MesosMock.Protocol.V1.Scheduler;
using AgentCall = MesosMock.Protocol.V1.Agent.Call;
using OperatorCall = MesosMock.Protocol.V1.Master.Call;
using OperatorEvent = MesosMock.Protocol.V1.Master.Event;

namespace MesosMock.Tests.Protocol;

public sealed class SchemaTests
{
    /// <summary>Types of calls and events that need no body.</summary>
    private static readonly string[] Bare =
    [
        "UNKNOWN", "TEARDOWN", "HEARTBEAT", "GET_HEALTH", "GET_FLAGS", "GET_VERSION",
        "GET_LOGGING_LEVEL", "GET_STATE", "GET_AGENTS", "GET_FRAMEWORKS", "GET_EXECUTORS",
        "GET_OPERATIONS", "GET_TASKS", "GET_ROLES", "GET_WEIGHTS", "GET_MASTER", "SUBSCRIBE",
        "GET_MAINTENANCE_STATUS", "GET_MAINTENANCE_SCHEDULE", "GET_QUOTA", "GET_AGENT",
        "GET_RESOURCE_PROVIDERS",
    ];

    public static TheoryData<string> Unions =>
    [
        .. new[]
        {
            Union<Call>(), Union<Event>(), Union<OperatorCall>(), Union<OperatorEvent>(),
            Union<AgentCall>(),
        },
    ];

    [Theory]
    [MemberData(nameof(Unions))]
    public void Each_call_or_event_type_with_a_payload_has_a_field_named_after_the_type(
        string name)
    {
        var union = WireType.All.Single(type => type.Name == name).Descriptor;

        var missing = union.Find("type")!.Enum!().Members
            .Select(member => member.Name)
            .Where(member => union.Find(member.ToLowerInvariant()) is null);

        Assert.Empty(missing.Except(Bare));
    }

    [Fact]
    public void The_scheduler_API_has_seventeen_calls_and_eleven_events()
    {
        Assert.Equal(17, Enum.GetValues<CallType>().Count(type => type != CallType.Unknown));
        Assert.Equal(11, Enum.GetValues<EventType>().Count(type => type != EventType.Unknown));
    }

    [Fact]
    public void No_protocol_message_uses_a_field_name_or_field_number_twice()
    {
        foreach (var message in WireType.All.Select(type => type.Descriptor))
        {
            Assert.Equal(message.Fields.Count, message.Fields.DistinctBy(f => f.Number).Count());
            Assert.Equal(message.Fields.Count, message.Fields.DistinctBy(f => f.Name).Count());
            Assert.All(message.Fields, field => Assert.InRange(field.Number, 1, 18_999));
        }
    }

    [Fact]
    public void No_enum_uses_a_name_or_a_number_twice()
    {
        var enums = WireType.All
            .SelectMany(type => type.Descriptor.Fields)
            .Where(field => field.Kind == FieldKind.Enum)
            .Select(field => field.Enum!())
            .Distinct();
        foreach (var members in enums.Select(item => item.Members))
        {
            Assert.Equal(members.Count, members.DistinctBy(member => member.Name).Count());
            Assert.Equal(members.Count, members.DistinctBy(member => member.Number).Count());
        }
    }

    [Fact]
    public void The_schema_has_all_messages_of_the_v1_API()
    {
        Assert.Equal(341, WireType.All.Count);
    }

    private static string Union<T>()
        where T : MesosMock.Protocol.IWireMessage<T> => WireType.Of<T>().Name;
}
