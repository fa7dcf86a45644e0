using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using System.Text.Json;

namespace MesosMock.Load.Yardstick;

/// <summary>How much of a master's work the reference server does.</summary>
internal enum YardstickWork
{
    /// <summary>The reference server sends the same events as the mock; an update waits until the
    /// previous one is acknowledged.</summary>
    Equal,

    /// <summary>The reference server sends the same events as the mock, but all of a task's updates
    /// at once.</summary>
    Relaxed,

    /// <summary>The reference server sends three short updates at once, and short offers.</summary>
    Plain,
}

/// <summary>Writes the reference server's events with a reused Utf8JsonWriter. The bytes of an
/// event are valid until the next one.</summary>
[SuppressMessage("Design", "CA1001", Justification = "Lives as long as its thread.")]
internal abstract class YardstickEvents
{
    [ThreadStatic]
    private static YardstickEvents? plain;

    [ThreadStatic]
    private static YardstickEvents? equal;

    private readonly ArrayBufferWriter<byte> _buffer = new();

    protected YardstickEvents() =>
        Json = new(_buffer, new JsonWriterOptions { SkipValidation = true });

    /// <summary>The states that every task goes through.</summary>
    public abstract byte[][] States { get; }

    /// <summary>The index of the first task state that needs an acknowledgement and is reported to
    /// operators.</summary>
    public abstract int FirstOfAgent { get; }

    // One fixed update uuid per task state, so that an acknowledgement tells the reference server
    // which state it is for.
    protected static byte[][] Uuids { get; } =
    [
        "AAAAAAAAAAAAAAAAAAAAAA=="u8.ToArray(),
        "BAAAAAAAAAAAAAAAAAAAAA=="u8.ToArray(),
        "CAAAAAAAAAAAAAAAAAAAAA=="u8.ToArray(),
        "DAAAAAAAAAAAAAAAAAAAAA=="u8.ToArray(),
    ];

    protected Utf8JsonWriter Json { get; }

    /// <summary>The current thread's instance.</summary>
    public static YardstickEvents OfThread(YardstickWork work) => work == YardstickWork.Plain
        ? plain ??= new PlainEvents()
        : equal ??= new EqualEvents();

    /// <summary>The state that an update with this uuid reported.</summary>
    public static int StateOf(ReadOnlySpan<byte> uuid) => uuid[0] - 'A';

    /// <summary>The id of a framework; it ends with its number.</summary>
    public abstract string FrameworkId(int number);

    public ReadOnlySpan<byte> Subscribed(ReadOnlySpan<byte> frameworkId)
    {
        Begin("SUBSCRIBED"u8, "subscribed"u8);
        WriteId("framework_id"u8, frameworkId);
        return Finish();
    }

    public ReadOnlySpan<byte> Offers(ReadOnlySpan<byte> frameworkId, List<int> agents)
    {
        Begin("OFFERS"u8, "offers"u8);
        Json.WriteStartArray("offers"u8);
        foreach (var agent in agents)
        {
            Json.WriteStartObject();
            WriteOffer(frameworkId, agent);
            Json.WriteEndObject();
        }

        Json.WriteEndArray();
        return Finish();
    }

    public ReadOnlySpan<byte> Update(
        ReadOnlySpan<byte> taskId, ReadOnlySpan<byte> agentId, int state)
    {
        Begin("UPDATE"u8, "update"u8);
        Json.WriteStartObject("status"u8);
        WriteStatus(taskId, agentId, state);
        Json.WriteEndObject();
        return Finish();
    }

    public ReadOnlySpan<byte> TaskAdded(
        ReadOnlySpan<byte> frameworkId, ReadOnlySpan<byte> taskId, ReadOnlySpan<byte> agentId)
    {
        Begin("TASK_ADDED"u8, "task_added"u8);
        Json.WriteStartObject("task"u8);
        Json.WriteString("name"u8, taskId);
        WriteId("task_id"u8, taskId);
        WriteId("framework_id"u8, frameworkId);
        WriteId("agent_id"u8, agentId);
        Json.WriteString("state"u8, "TASK_STAGING"u8);
        Json.WriteStartArray("resources"u8);
        WriteUsed("cpus"u8, 0.01);
        WriteUsed("mem"u8, 1);
        Json.WriteEndArray();
        Json.WriteEndObject();
        return Finish();
    }

    public ReadOnlySpan<byte> TaskUpdated(
        ReadOnlySpan<byte> frameworkId,
        ReadOnlySpan<byte> taskId,
        ReadOnlySpan<byte> agentId,
        int state)
    {
        Begin("TASK_UPDATED"u8, "task_updated"u8);
        WriteId("framework_id"u8, frameworkId);
        Json.WriteStartObject("status"u8);
        WriteStatus(taskId, agentId, state);
        Json.WriteEndObject();
        Json.WriteString("state"u8, States[state]);
        return Finish();
    }

    /// <summary>Writes the members of an offer. Its id ends with the agent's number.</summary>
    protected abstract void WriteOffer(ReadOnlySpan<byte> frameworkId, int agent);

    /// <summary>Writes the JSON members of a task status.</summary>
    protected abstract void WriteStatus(
        ReadOnlySpan<byte> taskId, ReadOnlySpan<byte> agentId, int state);

    /// <summary>Writes a resource of a task.</summary>
    protected abstract void WriteUsed(ReadOnlySpan<byte> name, double value);

    protected void WriteId(ReadOnlySpan<byte> name, ReadOnlySpan<byte> value)
    {
        Json.WriteStartObject(name);
        Json.WriteString("value"u8, value);
        Json.WriteEndObject();
    }

    /// <summary>Puts a number after a text.</summary>
    protected static ReadOnlySpan<byte> Numbered(
        ReadOnlySpan<byte> text, int number, Span<byte> room)
    {
        text.CopyTo(room);
        _ = number.TryFormat(room[text.Length..], out var digits);
        return room[..(text.Length + digits)];
    }

    /// <summary>Writes a scalar resource, and leaves its object open.</summary>
    protected void StartScalar(ReadOnlySpan<byte> name, double value)
    {
        Json.WriteStartObject();
        Json.WriteString("name"u8, name);
        Json.WriteString("type"u8, "SCALAR"u8);
        Json.WriteStartObject("scalar"u8);
        Json.WriteNumber("value"u8, value);
        Json.WriteEndObject();
    }

    private void Begin(ReadOnlySpan<byte> type, ReadOnlySpan<byte> member)
    {
        _buffer.ResetWrittenCount();
        Json.Reset(_buffer);
        Json.WriteStartObject();
        Json.WriteString("type"u8, type);
        Json.WriteStartObject(member);
    }

    private ReadOnlySpan<byte> Finish()
    {
        Json.WriteEndObject();
        Json.WriteEndObject();
        Json.Flush();
        return _buffer.WrittenSpan;
    }
}
