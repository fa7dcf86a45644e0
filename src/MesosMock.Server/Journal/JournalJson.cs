using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;

namespace MesosMock.Server.Journal;

internal static class JournalJson
{
    /// <summary>JSON options for the journal: one line per entry, and no escapes for characters
    /// outside ASCII.</summary>
    public static readonly JsonWriterOptions Options = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>The name of an enum value in the journal's JSON and in journal queries.</summary>
    public static string NameOf<T>(T value)
        where T : struct, Enum => value.ToString().ToLowerInvariant();

    public static string TimeOf(Instant moment)
    {
        // The limit keeps a time in the far future within the range of DateTime.
        var ticks = Math.Min(moment.Ticks, DateTime.MaxValue.Ticks / 2);
        return DateTime.UnixEpoch.AddTicks(ticks)
            .ToString("yyyy-MM-ddTHH:mm:ss.ffffffZ", CultureInfo.InvariantCulture);
    }

    public static void Write(in JournalEntry entry, Utf8JsonWriter json)
    {
        json.WriteStartObject();
        json.WriteNumber("seq"u8, entry.Sequence);
        json.WriteString("time"u8, TimeOf(entry.Time));
        json.WriteString("kind"u8, NameOf(entry.Kind));
        json.WriteString("subject"u8, entry.Subject);
        json.WriteNumber("cause"u8, entry.Cause);
        json.WriteString("text"u8, entry.Text);
        json.WriteString("type"u8, entry.Type);
        WriteOptional("framework"u8, entry.Framework, json);
        WriteOptional("agent"u8, entry.Agent, json);
        WriteOptional("task"u8, entry.Task, json);
        WriteOptional("state"u8, entry.State, json);
        WriteOptional("reason"u8, entry.Reason, json);
        WriteOptional("detail"u8, entry.Detail, json);
        if (entry.Count > 0)
        {
            json.WriteNumber("count"u8, entry.Count);
        }

        if (entry.Kind == JournalKind.Draw)
        {
            json.WriteNumber("draw"u8, entry.Value);
        }

        json.WriteEndObject();
    }

    private static void WriteOptional(ReadOnlySpan<byte> name, string? value, Utf8JsonWriter json)
    {
        if (value is not null)
        {
            json.WriteString(name, value);
        }
    }
}
