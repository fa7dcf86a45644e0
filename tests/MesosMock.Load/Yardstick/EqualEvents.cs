namespace MesosMock.Load.Yardstick;

/// <summary>The reference server's events with the same fields and id lengths as the
/// mock's.</summary>
internal sealed class EqualEvents : YardstickEvents
{
    private const int Finished = 3;

    public override byte[][] States { get; } =
    [
        "TASK_STAGING"u8.ToArray(),
        "TASK_STARTING"u8.ToArray(),
        "TASK_RUNNING"u8.ToArray(),
        "TASK_FINISHED"u8.ToArray(),
    ];

    public override int FirstOfAgent => 1;

    public override string FrameworkId(int number) =>
        $"00000000-0000-4000-8000-000000000000-{number:0000}";

    protected override void WriteOffer(ReadOnlySpan<byte> frameworkId, int agent)
    {
        Span<byte> room = stackalloc byte[64];
        WriteId("id"u8, Numbered("00000000-0000-4000-8000-000000000000-O"u8, agent, room));
        WriteId("framework_id"u8, frameworkId);
        WriteId("agent_id"u8, Numbered("00000000-0000-4000-8000-000000000000-S"u8, agent, room));
        var hostname = Numbered("mesos-agent-"u8, agent, room);
        Json.WriteString("hostname"u8, hostname);
        WriteUrl(hostname);
        Json.WriteStartArray("resources"u8);
        WritePorts();
        WriteOffered("cpus"u8, 64);
        WriteOffered("mem"u8, 65536);
        WriteOffered("disk"u8, 100_000);
        Json.WriteEndArray();
    }

    protected override void WriteStatus(
        ReadOnlySpan<byte> taskId, ReadOnlySpan<byte> agentId, int state)
    {
        var isOfAgent = state >= FirstOfAgent;
        WriteId("task_id"u8, taskId);
        Json.WriteString("state"u8, States[state]);
        if (state == Finished)
        {
            Json.WriteString("message"u8, "Command exited with status 0"u8);
        }

        Json.WriteString("source"u8, isOfAgent ? "SOURCE_EXECUTOR"u8 : "SOURCE_MASTER"u8);
        WriteId("agent_id"u8, agentId);
        if (isOfAgent)
        {
            WriteId("executor_id"u8, taskId);
        }

        var microseconds = (DateTime.UtcNow - DateTime.UnixEpoch).Ticks / 10;
        Json.WriteNumber("timestamp"u8, microseconds / 1e6);
        if (isOfAgent)
        {
            Json.WriteString("uuid"u8, Uuids[state]);
            WriteContainer();
        }
    }

    protected override void WriteUsed(ReadOnlySpan<byte> name, double value)
    {
        StartScalar(name, value);
        Json.WriteStartObject("allocation_info"u8);
        Json.WriteString("role"u8, "*"u8);
        Json.WriteEndObject();
        Json.WriteEndObject();
    }

    private void WriteOffered(ReadOnlySpan<byte> name, double value)
    {
        StartScalar(name, value);
        Json.WriteString("role"u8, "*"u8);
        Json.WriteEndObject();
    }

    private void WriteUrl(ReadOnlySpan<byte> hostname)
    {
        Json.WriteStartObject("url"u8);
        Json.WriteString("scheme"u8, "http"u8);
        Json.WriteStartObject("address"u8);
        Json.WriteString("hostname"u8, hostname);
        Json.WriteString("ip"u8, "10.0.0.1"u8);
        Json.WriteNumber("port"u8, 5051);
        Json.WriteEndObject();
        Json.WriteString("path"u8, "/agent(1)"u8);
        Json.WriteEndObject();
    }

    private void WritePorts()
    {
        Json.WriteStartObject();
        Json.WriteString("name"u8, "ports"u8);
        Json.WriteString("type"u8, "RANGES"u8);
        Json.WriteStartObject("ranges"u8);
        Json.WriteStartArray("range"u8);
        Json.WriteStartObject();
        Json.WriteNumber("begin"u8, 31000);
        Json.WriteNumber("end"u8, 32000);
        Json.WriteEndObject();
        Json.WriteEndArray();
        Json.WriteEndObject();
        Json.WriteString("role"u8, "*"u8);
        Json.WriteEndObject();
    }

    private void WriteContainer()
    {
        Json.WriteStartObject("container_status"u8);
        WriteId("container_id"u8, "00000000-0000-4000-8000-000000000000"u8);
        Json.WriteStartArray("network_infos"u8);
        Json.WriteStartObject();
        Json.WriteStartArray("ip_addresses"u8);
        Json.WriteStartObject();
        Json.WriteString("protocol"u8, "IPv4"u8);
        Json.WriteString("ip_address"u8, "10.0.0.1"u8);
        Json.WriteEndObject();
        Json.WriteEndArray();
        Json.WriteEndObject();
        Json.WriteEndArray();
        Json.WriteNumber("executor_pid"u8, 10_000);
        Json.WriteEndObject();
    }
}
