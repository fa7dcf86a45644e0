namespace MesosMock.Load.Yardstick;

/// <summary>The reference server's minimal events, with little more than what the load client
/// reads.</summary>
internal sealed class PlainEvents : YardstickEvents
{
    public override byte[][] States { get; } =
        ["TASK_STAGING"u8.ToArray(), "TASK_STARTING"u8.ToArray(), "TASK_FINISHED"u8.ToArray()];

    public override int FirstOfAgent => 0;

    public override string FrameworkId(int number) => $"yardstick-{number}";

    protected override void WriteOffer(ReadOnlySpan<byte> frameworkId, int agent)
    {
        Span<byte> room = stackalloc byte[32];
        WriteId("id"u8, Numbered("yardstick-O"u8, agent, room));
        WriteId("framework_id"u8, frameworkId);
        WriteId("agent_id"u8, Numbered("yardstick-S"u8, agent, room));
        Json.WriteString("hostname"u8, "yardstick"u8);
        Json.WriteStartArray("resources"u8);
        WriteUsed("cpus"u8, 64);
        WriteUsed("mem"u8, 65536);
        Json.WriteEndArray();
    }

    protected override void WriteStatus(
        ReadOnlySpan<byte> taskId, ReadOnlySpan<byte> agentId, int state)
    {
        WriteId("task_id"u8, taskId);
        Json.WriteString("state"u8, States[state]);
        Json.WriteString("source"u8, "SOURCE_EXECUTOR"u8);
        WriteId("agent_id"u8, agentId);
        Json.WriteNumber("timestamp"u8, DateTimeOffset.UtcNow.ToUnixTimeMilliseconds() / 1000.0);
        Json.WriteString("uuid"u8, Uuids[state]);
    }

    protected override void WriteUsed(ReadOnlySpan<byte> name, double value)
    {
        StartScalar(name, value);
        Json.WriteEndObject();
    }
}
