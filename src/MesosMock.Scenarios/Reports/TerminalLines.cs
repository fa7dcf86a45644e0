using System.Text.RegularExpressions;
using Finding = MesosMock.Simulation.Lint.Finding;

namespace MesosMock.Scenarios.Reports;

/// <summary>Lines for a terminal: 80 columns, no colour, no control character.</summary>
internal static partial class TerminalLines
{
    public const string Indent = "         ";

    private const int Columns = 80;
    private const int WrappedLengthMax = 4000;
    private const int FindingsMax = 10;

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
            var space = rest.LastIndexOf(' ', width);
            var end = space > 0 ? space : char.IsLowSurrogate(rest[width]) ? width - 1 : width;
            yield return start + rest[..end];
            (start, rest) = (new(' ', start.Length), rest[end..].TrimStart());
        }

        yield return start + rest;
    }

    public static IEnumerable<string> Of(IEnumerable<Evidence> evidence) =>
        evidence.SelectMany(entry => (string[])
        [
            .. entry.LeftOut > 0 ? [$"{Indent}... {entry.LeftOut} more"] : (string[])[],
            .. Wrap($"{Indent}{entry.Clock}  ", entry.Text),
        ]);

    public static IEnumerable<string> Of(IEnumerable<ProvenFinding> findings)
    {
        Finding[] counted =
            [.. findings.Select(item => item.Finding).Where(item => !item.IsIgnored)];
        foreach (var finding in counted.Take(FindingsMax))
        {
            string[] lines =
            [
                "",
                .. Wrap(
                    "lint     ",
                    $"{Severities.NameOf(finding.Severity)} {finding.Rule}: {finding.Message}"
                        + (finding.Count > 1 ? $" ({finding.Count} times)" : "")),
                .. Wrap($"{Indent}remedy: ", finding.Remedy),
            ];
            foreach (var line in lines)
            {
                yield return line;
            }
        }

        if (counted.Length > FindingsMax)
        {
            yield return $"lint     {counted.Length - FindingsMax} more; --json has all";
        }
    }

    public static IEnumerable<string> OutputOf(int? exitCode, IReadOnlyList<string> output)
    {
        var exit = exitCode is { } code ? $"exited with code {code}" : null;
        return output.Count == 0
            ? exit is null ? [] : ["", $"The framework {exit} and wrote nothing."]
            :
            [
                "",
                $"The framework {(exit is null ? "" : $"{exit}. It ")}wrote last:",
                .. output.SelectMany(line => Wrap("  | ", line).Take(3)),
            ];
    }

    /// <summary>Words as one line for a POSIX shell, or on Windows for PowerShell.</summary>
    public static string Join(IEnumerable<string> words) => string.Join(' ', words.Select(Quote));

    /// <summary>A backslash ends each line but the last, so that it can be pasted. The shells
    /// of Windows have no such sign in common, so there it is one line.</summary>
    public static List<string> Again(string indent, IEnumerable<string> words)
    {
        List<string> lines = [$"{indent}again:"];
        foreach (var word in words.Select(word => SafeText.Of(Quote(word))))
        {
            if (lines[^1].Length + word.Length + 3 > Columns && !OperatingSystem.IsWindows())
            {
                lines[^1] += " \\";
                lines.Add($"{indent}  ");
            }

            lines[^1] += $" {word}";
        }

        return lines;
    }

    private static string Quote(string word) =>
        PlainWord().IsMatch(word) ? word
        : OperatingSystem.IsWindows() ? QuoteForWindows(word)
        : word.Any(char.IsControl) ? $"$'{string.Concat(word.Select(Escape))}'"
        : $"'{word.Replace("'", "'\\''", StringComparison.Ordinal)}'";

    /// <summary>Double quotes suit cmd.exe too, but PowerShell expands some signs in them.
    /// </summary>
    private static string QuoteForWindows(string word) => word.AsSpan().ContainsAny("$`\"")
        ? $"'{word.Replace("'", "''", StringComparison.Ordinal)}'"
        : $"\"{word}\"";

    private static string Escape(char character) =>
        character is '\'' or '\\' ? $"\\{character}"
        : char.IsControl(character) ? $"\\u{(int)character:x4}"
        : $"{character}";

    // Braces need quotes in PowerShell.
    [GeneratedRegex(@"^[A-Za-z0-9_./:=@%+-]+\z")]
    private static partial Regex PlainWord();
}
