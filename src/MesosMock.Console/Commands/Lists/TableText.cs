using System.Globalization;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace MesosMock.Console.Commands;

/// <summary>Rows of a list as text: for the clipboard, or for a file in CSV or with one JSON object
/// per line.</summary>
internal sealed partial class TableText<TRow>(
    IReadOnlyList<TableColumn<TRow>> columns,
    IReadOnlyList<TRow> rows,
    Func<TRow, string> idOf,
    Func<TRow, string?> jsonOf)
{
    private static readonly JsonWriterOptions Relaxed = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    private readonly TableColumn<TRow>[] _valueColumns =
        [.. columns.Where(column => !column.IsId)];

    public Menu CopyMenuOf(string? selector, ConsoleContext context)
    {
        void Copy(string text) => context.Send(new Intent.Copy(text));
        var shownLines = rows.Select(row => Line(row, "  "));
        List<MenuEntry> entries =
        [
            new('i', rows.Count == 1 ? "id" : "ids", () => Copy(Lines(rows.Select(idOf)))),
            new('l', "line, as shown", () => Copy(Lines(shownLines))),
            new('m', "table in Markdown", () => Copy(Markdown())),
        ];
        if (selector is not null)
        {
            entries.Add(new('k', "selector for ctl", () => Copy(selector)));
        }

        var what = rows.Count == 1 ? ShortNames.Of(idOf(rows[0])) : $"{rows.Count} rows";
        return new($"copy {what}", "to the clipboard, if the terminal supports it", entries);
    }

    public Form FileFormOf(string title, ConsoleContext context)
    {
        var what = rows.Count == 1 ? "1 row" : $"{rows.Count:N0} rows";
        var proposal = $"{title.ToLowerInvariant()}.csv";
        const string Help = "a .csv file, or .jsonl for one JSON object per line";
        return new Form(
            $"write {what} into a file",
            [new FormField("file", Help, proposal)],
            texts =>
            {
                var path = texts[0];
                var text = Path.GetExtension(path) switch
                {
                    ".csv" => Csv(),
                    ".jsonl" => JsonLines(),
                    _ => null,
                };
                if (text is null)
                {
                    context.Refuse("unknown file type; use .csv or .jsonl");
                    return;
                }

                context.Send(new Intent.Write(path, text, what, Replaces: false));
            });
    }

    private string Markdown()
    {
        var titles = string.Join(" | ", columns.Select(column => column.Title));
        var dashes = string.Concat(Enumerable.Repeat("---|", columns.Count));
        var body = rows.Select(row => $"| {Line(row, " | ", Escape)} |");
        return Lines([$"| {titles} |", $"|{dashes}", .. body]);
    }

    private string Line(TRow row, string separator, Func<string, string>? escape = null)
    {
        var line = new TextLine();
        return string.Join(separator, columns.Select(column =>
        {
            var shown = column.SearchesShown ? column.WriteShown : null;
            (shown ?? column.Write)(row, line.Clear());
            var text = ThemeMarks.ToPlain(line.ToString());
            return escape is null ? text : escape(text);
        }));
    }

    /// <summary>Escapes Markdown's special characters: <c>a|b</c> becomes <c>a\|b</c>.</summary>
    private static string Escape(string text) => MarkdownSign().Replace(text, @"\$0");

    private static string Lines(IEnumerable<string> lines) => string.Join('\n', lines);

    private string Csv()
    {
        var header = string.Join(',', _valueColumns.Select(NameOf).Prepend("id"));
        return Lines([header, .. rows.Select(CsvLine), ""]);
    }

    private string CsvLine(TRow row)
    {
        var cells = _valueColumns.Select(column => ValueOf(column, row)).Prepend(idOf(row));
        return string.Join(',', cells.Select(Quote));
    }

    private string JsonLines()
    {
        using var stream = new MemoryStream();
        using var json = new Utf8JsonWriter(stream, Relaxed);
        foreach (var row in rows)
        {
            json.Reset();
            json.WriteStartObject();
            json.WriteString("id", idOf(row));
            foreach (var column in _valueColumns)
            {
                Write(json, NameOf(column), ValueOf(column, row), column.IsRight);
            }

            if (jsonOf(row) is { } whole)
            {
                WriteWhole(json, whole);
            }

            json.WriteEndObject();
            json.Flush();
            stream.WriteByte((byte)'\n');
        }

        return Encoding.UTF8.GetString(stream.ToArray());
    }

    private static void Write(Utf8JsonWriter json, string name, string value, bool isNumber)
    {
        if (isNumber && decimal.TryParse(
            value, NumberStyles.Float, CultureInfo.InvariantCulture, out var number))
        {
            json.WriteNumber(name, number);
        }
        else
        {
            json.WriteString(name, value);
        }
    }

    private static void WriteWhole(Utf8JsonWriter json, string whole)
    {
        using var document = JsonDocument.Parse(whole);
        var isText = document.RootElement.ValueKind == JsonValueKind.String;
        json.WritePropertyName(isText ? "body" : "message");
        document.WriteTo(json);
    }

    private static string NameOf(TableColumn<TRow> column) =>
        column.FileTitle ?? column.Title.ToLowerInvariant();

    /// <summary>Text of a cell without symbols.</summary>
    private static string ValueOf(TableColumn<TRow> column, TRow row)
    {
        // Only right-aligned cells are exported as a bare number; left-aligned ones also have words
        // or a bar.
        if (column.IsRight && column.Number?.Invoke(row) is { } number)
        {
            return double.IsNaN(number) ? "" : number.ToString("0.###", null);
        }

        var line = new TextLine();
        column.Write(row, line);
        var text = ThemeMarks.ToPlain(line.Words.ToString());
        return column.IsRight ? text.Replace(",", "", StringComparison.Ordinal) : text;
    }

    /// <summary>A cell of a CSV file. Spreadsheets treat text that begins like a formula as a
    /// formula, unless an apostrophe precedes it.</summary>
    private static string Quote(string text)
    {
        var isFormula = text is ['=' or '+' or '-' or '@' or '\t', ..]
            && !double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out _);
        var cell = isFormula ? $"'{text}" : text;
        var needsQuotes = cell.AsSpan().IndexOfAny("\",\r\n") >= 0;
        if (!needsQuotes)
        {
            return cell;
        }

        var withDoubledQuotes = cell.Replace("\"", "\"\"");
        return $"\"{withDoubledQuotes}\"";
    }

    // The special characters are: | \ < * ` [
    [GeneratedRegex(@"[|\\<*`[]")]
    private static partial Regex MarkdownSign();
}
