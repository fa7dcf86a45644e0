using System.Buffers.Text;
using System.Text.Json;

namespace MesosMock.Load.Yardstick;

/// <summary>A call as the reference server parses it: token by token, without validation.</summary>
internal sealed class YardstickCall
{
    [ThreadStatic]
    private static YardstickCall? kept;

    /// <summary>The current thread's instance, which is reused for each call.</summary>
    public static YardstickCall OfThread => kept ??= new();

    /// <summary>Whether the call is a SUBSCRIBE.</summary>
    public bool IsSubscribe { get; private set; }

    /// <summary>The number at the end of the framework's id.</summary>
    public int Framework { get; private set; }

    /// <summary>The agents whose offers the call answers, and which can be offered again.</summary>
    public List<int> Agents { get; } = [];

    /// <summary>The positions of each task id and agent id in the call: for the launched tasks, or
    /// for the task whose update is acknowledged.</summary>
    public List<(Range Id, Range AgentId)> Tasks { get; } = [];

    /// <summary>The next state of the task whose update is acknowledged; 0 for a launch.</summary>
    public int NextState { get; private set; }

    public void Read(ReadOnlySpan<byte> json)
    {
        IsSubscribe = false;
        Agents.Clear();
        Tasks.Clear();
        NextState = 0;
        var reader = new Utf8JsonReader(json);
        var field = Field.None;
        Range taskId = default;
        Range agentId = default;
        while (reader.Read())
        {
            if (reader.TokenType == JsonTokenType.PropertyName)
            {
                field = reader.ValueTextEquals("value"u8) ? field : FieldOf(ref reader);
                continue;
            }

            if (reader.TokenType != JsonTokenType.String || field == Field.None)
            {
                continue;
            }

            var start = (int)reader.TokenStartIndex + 1;
            var place = start..(start + reader.ValueSpan.Length);
            switch (field)
            {
                case Field.Type:
                    IsSubscribe |= reader.ValueTextEquals("SUBSCRIBE"u8);
                    break;
                case Field.Framework:
                    Framework = NumberAtEnd(reader.ValueSpan);
                    break;
                case Field.Offer when NumberAtEnd(reader.ValueSpan) is >= 0 and var agent:
                    Agents.Add(agent);
                    break;
                case Field.Task:
                    taskId = place;
                    break;
                case Field.Agent:
                    agentId = place;
                    Tasks.Add((taskId, agentId));
                    break;
                case Field.Uuid:
                    NextState = 1 + YardstickEvents.StateOf(reader.ValueSpan);
                    break;
            }
        }

        if (NextState > 0)
        {
            // Pair the acknowledgement's task id and agent id only now, since they may come in
            // either order.
            Tasks.Clear();
            Tasks.Add((taskId, agentId));
        }
    }

    private static Field FieldOf(ref Utf8JsonReader reader) =>
        reader.ValueTextEquals("task_id"u8) ? Field.Task
        : reader.ValueTextEquals("agent_id"u8) ? Field.Agent
        : reader.ValueTextEquals("offer_ids"u8) ? Field.Offer
        : reader.ValueTextEquals("uuid"u8) ? Field.Uuid
        : reader.ValueTextEquals("framework_id"u8) ? Field.Framework
        : reader.ValueTextEquals("type"u8) && reader.CurrentDepth == 1 ? Field.Type
        : Field.None;

    private static int NumberAtEnd(ReadOnlySpan<byte> id) =>
        Utf8Parser.TryParse(
            id[(id.LastIndexOfAnyExceptInRange((byte)'0', (byte)'9') + 1)..], out int number, out _)
            ? number
            : -1;

    private enum Field
    {
        None,
        Type,
        Framework,
        Offer,
        Task,
        Agent,
        Uuid,
    }
}
