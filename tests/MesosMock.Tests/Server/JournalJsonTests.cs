using System.Buffers;
using System.Text;
using System.Text.Json;
using MesosMock.Testing;

namespace MesosMock.Tests.Server;

/// <summary>Tests that the simulator's and the client's types for a journal entry agree in
/// JSON.</summary>
public sealed class JournalJsonTests
{
    private static readonly JournalEntry Full = new()
    {
        Sequence = 12,
        Time = default(Instant) + TimeSpan.FromSeconds(1.5),
        Kind = JournalKind.Draw,
        Cause = 11,
        Type = "update.lost",
        Framework = "web",
        Agent = "S1",
        Task = "web-1",
        State = "TASK_LOST",
        Reason = "REASON_AGENT_REMOVED",
        Detail = "a \"detail\"",
        Count = 3,
        Value = 0.25,
    };

    [Fact]
    public void The_control_API_client_reads_every_property_of_a_journal_entry()
    {
        var expected = PropertiesOf(Full);
        expected["Time"] = DateTimeOffset.UnixEpoch.AddSeconds(1.5);
        expected["Kind"] = "draw";
        expected["Draw"] = Full.Value;
        expected.Remove("Value");
        var body = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(body, JournalJson.Options))
        {
            JournalJson.Write(Full, json);
        }

        var read = ControlJson.Read<MockJournalEntry>(Encoding.UTF8.GetString(body.WrittenSpan));

        Assert.All(expected.Values, Assert.NotNull);
        Assert.Equal(expected, PropertiesOf(read));
    }

    private static Dictionary<string, object?> PropertiesOf(object entry) => entry.GetType()
        .GetProperties()
        .ToDictionary(property => property.Name, property => property.GetValue(entry));
}
