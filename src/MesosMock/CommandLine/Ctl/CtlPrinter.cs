using System.Net;
using System.Text.Json;

namespace MesosMock.CommandLine;

internal sealed record CtlPrinter(
    CommandContext Context, bool IsJson, Func<ControlResponse, string> DescribeForeign)
{
    /// <summary>The number of journal entries that the control API sends if no limit is
    /// given.</summary>
    private const int EntriesShown = 1000;

    /// <summary>The prefix of ctl's error messages: the program's name, or the script's file name
    /// and line number.</summary>
    public string Place { get; init; } = CommandLineProgram.Name;

    /// <returns>The exit code.</returns>
    public int Print(CtlRequest request, ControlResponse answer)
    {
        if (request.IsAction)
        {
            return PrintAction(answer);
        }

        return request.QueryName switch
        {
            CtlQuery.Wait => PrintWait(answer),
            CtlLint.Name => PrintLint(request, answer),
            CtlStories.Name => PrintLines(answer, CtlStories.LinesOf),
            CtlQuery.Output => PrintOutput(answer),
            _ => PrintAnswer(answer),
        };
    }

    private int PrintLines(ControlResponse answer, Func<JsonElement, IEnumerable<string>> format) =>
        PrintWith(answer, root => format(root).ToList().ForEach(WriteLine));

    /// <summary>Prints a task's stdout and stderr to the same streams of ctl, as <c>docker logs</c>
    /// does.</summary>
    private int PrintOutput(ControlResponse answer) => PrintWith(answer, root =>
    {
        foreach (var line in TaskOutput.LinesOf(root.GetProperty("stdout").ToString()))
        {
            WriteLine(line);
        }

        foreach (var line in TaskOutput.LinesOf(root.GetProperty("stderr").ToString()))
        {
            Context.Error.WriteLine(line);
        }
    });

    private int PrintLint(CtlRequest request, ControlResponse answer)
    {
        var code = PrintLines(answer, CtlLint.LinesOf);
        if (code != ExitCodes.Good)
        {
            return code;
        }

        if (request.FailOn is { } least && CtlLint.Fails(answer.Text, least))
        {
            Context.Error.WriteLine($"{Place}: failed for --fail-on {Severities.NameOf(least)}");
            return ExitCodes.Refused;
        }

        return ExitCodes.Good;
    }

    private int PrintAction(ControlResponse answer) => PrintWith(answer, root =>
    {
        var rule = root.TryGetProperty("fault", out var number) ? $" (fault {number})" : "";
        WriteLine($"{root.GetProperty("seq")}: {root.GetProperty("effect")}{rule}");
        if (root.TryGetProperty("warning", out var warning))
        {
            WriteLine($"warning: {warning}");
        }

        if (root.GetProperty("undo_action").GetString() is { } undo)
        {
            WriteLine($"to undo: {undo}");
        }
    });

    private int PrintWait(ControlResponse answer)
    {
        var code = PrintWith(answer, PrintHeld);
        var hasTimedOut = answer.Status == (int)HttpStatusCode.RequestTimeout;
        return hasTimedOut && IsUnclear(answer) ? ExitCodes.Broken : code;
    }

    private void PrintHeld(JsonElement root)
    {
        WriteLine($"the condition is met at journal entry {root.GetProperty("seq")}");

        // The notes go to standard error, since scripts expect only one line, with the number, on
        // standard output.
        if (root.TryGetProperty("weakness", out var weakness))
        {
            Context.Error.WriteLine(SafeText.Of($"weak: {weakness}"));
        }

        if (!root.TryGetProperty("unverified", out var unverified))
        {
            return;
        }

        foreach (var clause in unverified.EnumerateArray())
        {
            Context.Error.WriteLine(SafeText.Of($"not verified: {clause}"));
        }
    }

    private static bool IsUnclear(ControlResponse answer)
    {
        try
        {
            return JsonElement.Parse(answer.Text) is { ValueKind: JsonValueKind.Object } root
                && root.TryGetProperty("unclear", out var reason)
                && reason.ValueKind == JsonValueKind.String;
        }
        catch (JsonException)
        {
            // The response came from a proxy instead of the mock, and its text has already been
            // printed.
            return false;
        }
    }

    /// <summary>Prints lists as tables, and journal entries as lines.</summary>
    private int PrintAnswer(ControlResponse answer)
    {
        if (answer.IsGood && !IsJson && IsJournal(answer.Text))
        {
            var lines = answer.Text.Split('\n', StringSplitOptions.RemoveEmptyEntries);
            var lastSequence = 0L;
            foreach (var line in lines)
            {
                using var entry = JsonDocument.Parse(line);
                PrintEntry(entry.RootElement);
                lastSequence = entry.RootElement.GetProperty("seq").GetInt64();
            }

            if (lines.Length == EntriesShown)
            {
                Context.Error.WriteLine(
                    $"these are the oldest {EntriesShown}; later ones: --after {lastSequence}");
            }

            return ExitCodes.Good;
        }

        return PrintWith(answer, PrintParts);
    }

    /// <summary>Prints a line with control characters made harmless, since names from frameworks
    /// may contain escape sequences or line breaks.</summary>
    private void WriteLine(string line) => Context.Output.WriteLine(SafeText.Of(line));

    // Whether a response is a journal: it is empty, or begins with an entry's sequence number.
    private static bool IsJournal(string text) =>
        text.Length == 0 || text.StartsWith("{\"seq\"", StringComparison.Ordinal);

    private int PrintWith(ControlResponse answer, Action<JsonElement> print)
    {
        var isOurs = answer.IsObject || answer is { IsGood: true, Text: "" };
        var isOfProxy = answer is { Status: >= 500, Refusal: null };
        if (isOfProxy || (!isOurs && answer.Denial is null))
        {
            return PrintForeign(answer);
        }

        if (IsJson && isOurs)
        {
            Context.Output.WriteLine(answer.Text.TrimEnd('\n'));
            var isLineOfScript = Place != CommandLineProgram.Name;
            if (!answer.IsGood && isLineOfScript)
            {
                Context.Error.WriteLine($"{Place}: this line failed");
            }

            return CodeOf(answer);
        }

        if (answer.Denial is { } denial)
        {
            Context.Error.WriteLine($"{Place}: {denial}");
            return CodeOf(answer);
        }

        try
        {
            using var document = JsonDocument.Parse(answer.Text);
            if (answer.IsGood)
            {
                print(document.RootElement);
                return ExitCodes.Good;
            }

            PrintRefusal(document.RootElement);
            return CodeOf(answer);
        }
        catch (Exception error)
            when (error is JsonException or KeyNotFoundException or InvalidOperationException)
        {
            return PrintForeign(answer);
        }
    }

    // Another server, or a mock without a control API, listens at this address.
    private int PrintForeign(ControlResponse answer)
    {
        Context.Error.WriteLine($"{Place}: {DescribeForeign(answer)}");
        return ExitCodes.Refused;
    }

    // An invalid request is a usage error; other refusals depend on the cluster.
    private static int CodeOf(ControlResponse answer) => answer.Status switch
    {
        200 => ExitCodes.Good,
        400 => ExitCodes.Usage,
        >= 500 => ExitCodes.Internal,
        _ => ExitCodes.Refused,
    };

    private void PrintRefusal(JsonElement root)
    {
        var error = $"{root.GetProperty("error")}";
        Context.Error.WriteLine($"{Place}: {SafeText.Of(error)}");
        foreach (var near in root.GetProperty("nearest").EnumerateArray())
        {
            var isPrintedAlready = error.Contains($"\"{near}\"", StringComparison.Ordinal);
            if (!isPrintedAlready)
            {
                Context.Error.WriteLine($"  {SafeText.Of(near.ToString())}");
            }
        }

        if (root.TryGetProperty("no_offers", out var reasons))
        {
            foreach (var reason in reasons.EnumerateArray())
            {
                Context.Error.WriteLine($"  offers: {SafeText.Of(reason.ToString())}");
            }
        }
    }

    private void PrintEntry(JsonElement entry)
    {
        var cause = entry.GetProperty("cause").GetInt64();
        var causeSuffix = cause > 0 ? $"  (caused by {cause})" : "";
        var text = ShortId.Shorten($"{entry.GetProperty("text")}");
        WriteLine(
            $"{entry.GetProperty("seq"),7}  {entry.GetProperty("time")}  "
            + $"{entry.GetProperty("kind"),-8}  {text}{causeSuffix}");
    }

    private void PrintParts(JsonElement root)
    {
        foreach (var part in root.EnumerateObject())
        {
            if (part.Name == "jobs")
            {
                PrintJobs(part.Value);
            }
            else if (part.Value.ValueKind == JsonValueKind.Array)
            {
                PrintTable(part.Name, [.. part.Value.EnumerateArray()]);
            }
            else if (part.Value.ValueKind == JsonValueKind.Object)
            {
                var pairs = part.Value.EnumerateObject().Select(pair =>
                    $"{pair.Name}={CtlTableWords.OfValue(part.Name, pair.Name, pair.Value)}");
                WriteLine($"{part.Name}: {string.Join(' ', pairs)}");
            }
            else
            {
                WriteLine($"{part.Name}: {part.Value}");
            }
        }
    }

    private void PrintJobs(JsonElement jobs)
    {
        if (jobs.ValueKind != JsonValueKind.Object)
        {
            WriteLine("jobs: none");
            return;
        }

        WriteLine($"{jobs.GetProperty("text")}");
        foreach (var job in jobs.GetProperty("listed").EnumerateArray())
        {
            WriteLine($"  {job.GetProperty("text")}");
            foreach (var launch in job.GetProperty("launches").EnumerateArray())
            {
                WriteLine($"    {launch.GetProperty("launched_at")}  {launch.GetProperty("text")}");
            }
        }
    }

    private void PrintTable(string name, JsonElement[] rows)
    {
        WriteLine($"{CtlTableWords.OfPart(name)}: {rows.Length}");
        if (rows.Length == 0)
        {
            return;
        }

        // The table omits nested values; only the JSON output has them.
        var columns = rows[0].EnumerateObject()
            .Where(column => column.Value.ValueKind != JsonValueKind.Array
                && column.Value.ValueKind != JsonValueKind.Object)
            .Where(column => !CtlTableWords.IsRedundant(name, column.Name))
            .Select(column => FormatColumn(name, rows, column.Name))
            .ToArray();
        var lineCount = 1 + rows.Length;
        for (var line = 0; line < lineCount; line++)
        {
            var cells = string.Join("  ", columns.Select(column => column[line]));
            WriteLine($"  {cells}".TrimEnd());
        }
    }

    /// <summary>The heading and the cells of a column, padded to the same width.</summary>
    private static string[] FormatColumn(string part, JsonElement[] rows, string column)
    {
        string[] cells = [CtlTableWords.OfColumn(column), .. CellsOf(part, rows, column)];
        var width = cells.Max(cell => TextColumns.Of(cell));
        return Array.ConvertAll(cells, cell => TextColumns.Pad(cell, width));
    }

    /// <summary>Each master numbers its ids from 0, so a column's ids are not shortened if two
    /// would look the same.</summary>
    private static string[] CellsOf(string part, JsonElement[] rows, string column)
    {
        var whole = Array.ConvertAll(rows, row => Cell(part, row, column));
        var shortened = Array.ConvertAll(whole, ShortId.Shorten);
        var stayDistinct = shortened.Distinct().Count() == whole.Distinct().Count();
        return stayDistinct ? shortened : whole;
    }

    private static string Cell(string part, JsonElement row, string column) =>
        row.TryGetProperty(column, out var value)
            ? CtlTableWords.OfValue(part, column, value)
            : "-";
}
