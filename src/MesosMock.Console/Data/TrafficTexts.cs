using System.Text;

namespace MesosMock.Console.Data;

internal static class TrafficTexts
{
    private const int TasksInLineMax = 3;

    public static void WriteLine(TrafficRow row, TextLine line)
    {
        var record = row.Record;
        line.In(Tone.Dim).Add(record.Time, "HH:mm:ss.fff")
            .Add(record.IsCall ? " → " : " ← ").Add(Tone.Text, row.Type);
        if (row.State.Length > 0)
        {
            line.Add(' ').Add(row.State);
        }

        if (row.Tasks.Count > 0)
        {
            line.Add(' ').Add(TasksOf(row, TasksInLineMax));
        }

        if (row.Framework.Length > 0)
        {
            line.Add(' ').Add(row.Framework);
        }

        if (record.Interference is { } fault)
        {
            line.Add(Tone.Lost, $" ({fault})");
        }

        if (record.Status > 0)
        {
            var tone = record.Status >= 400 ? Tone.Failed : Tone.Dim;
            line.Add(' ').In(tone).Add(record.Status).Add(' ').Add(record.Answer);
        }
    }

    /// <summary>The message's tasks: up to a number one by one, and more by name.</summary>
    public static string TasksOf(TrafficRow row, int countMax)
    {
        var unnamed = row.TaskIds.Count - row.Tasks.Count;
        return TaskLabel.List(row.Tasks, countMax) + (unnamed > 0 ? $" +{unnamed:N0}" : "");
    }

    public static string LineOf(TrafficRow row)
    {
        var line = new TextLine();
        WriteLine(row, line);
        return line.ToString();
    }

    /// <summary>A call's text as it was sent, if it was kept. Otherwise the message in the JSON of
    /// the master.</summary>
    public static string Json(TrafficRecord record) =>
        record is { IsCall: true, Format: WireFormat.Json, Body.IsEmpty: false }
            && record.Body.Length == record.Size
            ? Encoding.UTF8.GetString(record.Body.Span)
            : JsonOfMaster(record);

    /// <summary>The message in the JSON of the master, or the raw text if it could not be
    /// parsed.</summary>
    public static string JsonOfMaster(TrafficRecord record) => Encoding.UTF8.GetString(
        record.Message is { } message
            ? message.Encode(WireFormat.Json)
            : record.Body.Span.ToArray());

    /// <summary>The method and the target of a call, or the path of an event's stream.</summary>
    public static string RequestLine(TrafficRecord record) =>
        record.IsCall ? $"{record.Method ?? "POST"} {record.Target ?? record.Path}" : record.Path;

    /// <summary>Reports missing bytes, because only the start of a refused body is kept. Empty if
    /// nothing is missing.</summary>
    public static string Missing(TrafficRecord record)
    {
        if (record.Message is not null || record.Size <= record.Body.Length)
        {
            return "";
        }

        return record.Body.IsEmpty
            ? $"the body of {record.Size:N0} bytes was not read"
            : $"{record.Size - record.Body.Length:N0} more bytes were not kept";
    }

    /// <summary>The bytes on the wire, if they were kept or can be encoded again.</summary>
    public static byte[] Raw(TrafficRecord record) =>
        record.Message is { } message && record.Body.Length < record.Size
            ? message.Encode(record.Format)
            : record.Body.ToArray();

    /// <summary>Sixteen bytes as a line of a hex dump.</summary>
    public static string Hex(ReadOnlySpan<byte> bytes, int offset)
    {
        var piece = bytes.Slice(offset, Math.Min(16, bytes.Length - offset)).ToArray();
        var numbers = string.Join(' ', piece.Select(value => $"{value:x2}"));
        var characters = piece.Select(ToPrintable);
        return $"{offset:x6}  {numbers,-47}  {string.Concat(characters)}";
    }

    private static char ToPrintable(byte value)
    {
        var character = (char)value;
        return char.IsBetween(character, ' ', '~') ? character : '.';
    }
}
