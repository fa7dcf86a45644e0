using System.Text;

namespace MesosMock.Console.Data;

internal static class TrafficTexts
{
    private const int TasksInLineMax = 3;

    private const string Watch = """{"type":"SUBSCRIBE"}""";

    private const string Subscribe = """
        {"type":"SUBSCRIBE","subscribe":{"framework_info":{"user":"root","name":"curl"}}}
        """;

    // Hop-by-hop headers, and headers that curl sets itself.
    private static readonly string[] OwnHeaders =
        ["Host", "Content-Length", "Expect", "Connection", "Transfer-Encoding", "User-Agent",
         "Content-Encoding", "Accept-Encoding", "Content-Type"];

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

    /// <summary>The message in the JSON of the master, or the raw text if it could not be
    /// parsed.</summary>
    public static string Json(TrafficRecord record) => Encoding.UTF8.GetString(
        record.Message is { } message
            ? message.Encode(WireFormat.Json)
            : record.Body.Span.ToArray());

    /// <summary>Reports missing bytes, because only the start of a refused body is kept. Empty if
    /// nothing is missing.</summary>
    public static string Missing(TrafficRecord record) =>
        record.Message is null && record.Size > record.Body.Length
            ? $"{record.Size - record.Body.Length:N0} more bytes were not kept"
            : "";

    /// <summary>The bytes on the wire, if they were kept or can be encoded again.</summary>
    public static byte[] Raw(TrafficRecord record) =>
        record.Message is { } message && record.Body.Length < record.Size
            ? message.Encode(record.Format)
            : record.Body.ToArray();

    /// <summary>The curl command that repeats a call. For an event: the command that opens such a
    /// stream.</summary>
    public static string Curl(TrafficRecord record, string url)
    {
        var start = $"curl -sS -N {url}{record.Path} \\\n  -H 'Content-Type: application/json'";
        if (!record.IsCall)
        {
            var body = record.Path.EndsWith("/scheduler", StringComparison.Ordinal)
                ? Subscribe
                : Watch;
            var eventAsComment = "# " + Json(record).ReplaceLineEndings("\n# ");
            return $"{eventAsComment}\n{start} \\\n  --data-raw {Quote(body)}";
        }

        var text = new StringBuilder(start);
        foreach (var (name, value) in record.Headers)
        {
            if (!OwnHeaders.Contains(name, StringComparer.OrdinalIgnoreCase))
            {
                text.Append(" \\\n  -H ").Append(Quote($"{name}: {value}"));
            }
        }

        text.Append(" \\\n  --data-raw ").Append(Quote(Json(record)));
        var missing = Missing(record);
        if (missing.Length > 0)
        {
            text.Append("\n# ").Append(missing);
        }

        return text.ToString();
    }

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

    /// <summary>Quotes for a shell: <c>it's</c> becomes <c>'it'\''s'</c>.</summary>
    private static string Quote(string text)
    {
        var escaped = text.Replace("'", @"'\''");
        return $"'{escaped}'";
    }
}
