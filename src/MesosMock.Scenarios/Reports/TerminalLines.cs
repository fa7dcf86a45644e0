using Finding = MesosMock.Observing.Lint.Finding;

namespace MesosMock.Scenarios.Reports;

/// <summary>Lines for a terminal: 80 columns, no colour, no control character.</summary>
internal static class TerminalLines
{
    public const string Indent = "         ";
    public const string ConsoleFlag = "--console";

    private const int Columns = 80;
    private const int WrappedLengthMax = 4000;
    private const int FindingsMax = 10;
    private const int RowsPerOutputLineMax = 3;
    private const string Continuation = " \\";

    public static void Print(TextWriter writer, IEnumerable<string> lines)
    {
        foreach (var line in lines)
        {
            writer.WriteLine(line);
        }

        writer.Flush();
    }

    /// <summary>Breaks a text at spaces; later lines begin below its first character.</summary>
    public static IEnumerable<string> Wrap(string start, string text)
    {
        var shown = text.Length > WrappedLengthMax ? $"{text[..WrappedLengthMax]}…" : text;
        var rest = SafeText.Of(shown.Replace('\t', ' '));
        var width = Math.Max(Columns / 4, Columns - start.Length);
        while (rest.Length > width)
        {
            var end = FindBreak(rest, width);
            yield return start + rest[..end];
            start = new string(' ', start.Length);
            rest = rest[end..].TrimStart();
        }

        yield return start + rest;
    }

    public static IEnumerable<string> FormatEvidence(IEnumerable<Evidence> evidence)
    {
        var lines = new List<string>();
        foreach (var entry in evidence)
        {
            if (entry.LeftOut > 0)
            {
                lines.Add($"{Indent}... {entry.LeftOut} more");
            }

            lines.AddRange(Wrap($"{Indent}{entry.Clock}  ", entry.Text));
        }

        return lines;
    }

    public static IEnumerable<string> FormatFindings(IEnumerable<ProvenFinding> findings)
    {
        Finding[] counted =
            [.. findings.Select(item => item.Finding).Where(item => !item.IsIgnored)];
        var lines = new List<string>();
        foreach (var finding in counted.Take(FindingsMax))
        {
            var severity = Severities.NameOf(finding.Severity);
            var times = finding.Count > 1 ? $" ({finding.Count} times)" : "";
            var text = $"{severity} {finding.Rule}: {finding.Message}{times}";
            lines.Add("");
            lines.AddRange(Wrap("lint     ", text));
            lines.AddRange(Wrap($"{Indent}remedy: ", finding.Remedy));
        }

        if (counted.Length > FindingsMax)
        {
            lines.Add($"lint     {counted.Length - FindingsMax} more; --json-file has all");
        }

        return lines;
    }

    public static IEnumerable<string> OutputOf(int? exitCode, IReadOnlyList<string> output)
    {
        if (output.Count == 0)
        {
            return exitCode is null
                ? []
                : ["", $"The framework exited with code {exitCode} and wrote nothing."];
        }

        var heading = exitCode is null
            ? "The framework wrote last:"
            : $"The framework exited with code {exitCode}. It wrote last:";
        return ["", heading, .. QuoteOutput(output)];
    }

    public static IEnumerable<string> QuoteOutput(IEnumerable<string> output) =>
        output.SelectMany(line => Wrap("  | ", line).Take(RowsPerOutputLineMax));

    /// <summary>The commands that repeat a test, and that open it in the console.</summary>
    public static List<string> Again(string indent, PrintedCommand command) =>
    [
        .. FormatCommand(indent, "again", command.Words),
        .. FormatCommand(indent, "console", command.InConsole().Words),
        .. command.Notes.SelectMany(note => Wrap(indent, note)),
    ];

    /// <summary>Wraps a command with trailing backslashes, so that it can be pasted. Windows shells
    /// have no common continuation character, so there it stays on one line.</summary>
    private static List<string> FormatCommand(
        string indent, string label, IEnumerable<string> words)
    {
        var line = $"{indent}{label}:";
        if (Shell.Current != Shell.Posix)
        {
            return [$"{line} {Shell.Current.LineOf(words)}"];
        }

        var lines = new List<string>();
        foreach (var word in words.Select(Shell.Posix.Quote))
        {
            var isTooLong = $"{line} {word}{Continuation}".Length > Columns;
            if (isTooLong)
            {
                lines.Add(line + Continuation);
                line = $"{indent}  ";
            }

            line += $" {word}";
        }

        lines.Add(line);
        return lines;
    }

    /// <summary>Where to wrap a line: at the last space that fits, or else after the last whole
    /// character.</summary>
    private static int FindBreak(string text, int width)
    {
        var space = text.LastIndexOf(' ', width);
        if (space > 0)
        {
            return space;
        }

        return char.IsLowSurrogate(text[width]) ? width - 1 : width;
    }
}
