using System.Text.RegularExpressions;

namespace MesosMock.Configuration.Toml;

/// <summary>Changes single values in a TOML text.</summary>
internal static partial class TomlEditor
{
    /// <summary>Finds a value by its path.</summary>
    /// <returns>The value; null if there is none.</returns>
    public static TomlValue? Find(this TomlDocument document, params IReadOnlyList<string> path)
    {
        TomlValue? value = document.Root;
        foreach (var key in path)
        {
            value = Child(value, key);
        }

        return value;
    }

    /// <summary>
    /// Sets one value without other changes to the text. A missing key is added at the end of its
    /// table, a missing table at the end of the document.
    /// </summary>
    /// <param name="document">The document, which does not change.</param>
    /// <param name="path">Keys from the root, at least one.</param>
    /// <param name="valueText">The value in TOML, such as <c>0.05</c>.</param>
    /// <exception cref="TomlSyntaxException">The value is not one TOML value.</exception>
    /// <exception cref="InvalidOperationException">The key cannot be added.</exception>
    public static TomlDocument WithValue(
        this TomlDocument document, IReadOnlyList<string> path, string valueText)
    {
        CheckIsOneValue(valueText);
        if (InsertAtComment(document, path, valueText) is { } text)
        {
            var candidate = TomlDocument.Read(text);
            if (candidate.Mistakes.Count == 0 && candidate.Find(path) is not null)
            {
                return candidate;
            }
        }

        var edited = TomlDocument.Read(Edit(document, path, valueText));

        // Check that the key clashes with nothing, and did not land in another table.
        var hasValue = edited.Mistakes.Count == 0
            && edited.Find(path) is { } value
            && edited.Text[value.Span.Start..value.Span.End] == valueText;
        if (!hasValue)
        {
            throw new InvalidOperationException(
                $"There is no place for {TomlText.FormatKey(path)} in the document.");
        }

        return edited;
    }

    /// <summary>Removes a table of plain values from the root, and keeps all comments.</summary>
    public static TomlDocument WithoutTable(this TomlDocument document, string key)
    {
        if (document.Root.Find(key) is not { Value: TomlTable table } entry)
        {
            return document;
        }

        IEnumerable<TomlEntry> pairs = table.Origin == TomlTableOrigin.Inline
            ? [entry]
            : table.Entries;
        var spans = pairs.Select(pair => new TomlSpan(pair.KeySpan.Start, pair.Value.Span.End));
        if (table.Origin == TomlTableOrigin.Header)
        {
            spans = spans.Prepend(table.Span);
        }

        return TomlDocument.Read(spans.Reverse().Aggregate(document.Text, RemoveUpToComment));
    }

    /// <summary>Sets a key of a table that no path names, as in an array.</summary>
    public static string SetIn(string text, TomlTable table, string key, string valueText) =>
        table.Find(key) is { } present
            ? Replace(text, present.Value, valueText)
            : Insert(text, table.Insertion, [key], valueText);

    /// <summary>Adds lines above a header and its comment, or at the end of the text.</summary>
    public static string InsertBefore(string text, int offset, string line, string newline)
    {
        if (offset == text.Length)
        {
            var separator = text.Length == 0 || text.EndsWith('\n') ? "" : newline;
            return $"{text}{separator}{line}{newline}";
        }

        var start = StartOfLine(text, offset);
        while (start > 0 && IsComment(text, StartOfPreviousLine(text, start)))
        {
            start = StartOfPreviousLine(text, start);
        }

        return text.Insert(start, line + newline + newline);
    }

    public static string NewlineOf(string text) =>
        text.Contains("\r\n", StringComparison.Ordinal) ? "\r\n" : "\n";

    /// <summary>Removes the lines of a span, except for a comment at their end.</summary>
    private static string RemoveUpToComment(string text, TomlSpan span)
    {
        var start = StartOfLine(text, span.Start);
        var rest = text.AsSpan(span.End).TrimStart(" \t\r");
        return string.Concat(text.AsSpan(0, start), rest is ['\n', .. var next] ? next : rest);
    }

    private static TomlValue? Child(TomlValue? value, string key) =>
        (value as TomlTable)?.Find(key)?.Value;

    private static void CheckIsOneValue(string valueText)
    {
        const string Before = "x = ";
        var probe = TomlDocument.Parse(Before + valueText);
        var span = probe.Root.Entries[0].Value.Span;
        var wholeValueText = new TomlSpan(Before.Length, probe.Text.Length);
        if (probe.Root.Entries.Count != 1 || span != wholeValueText)
        {
            throw new TomlSyntaxException("more than one value", (Line: 1, Column: span.End));
        }
    }

    private static string Edit(
        TomlDocument document, IReadOnlyList<string> path, string valueText)
    {
        if (document.Find(path) is { } present)
        {
            return Replace(document.Text, present, valueText);
        }

        var (table, keysBelow) = FindDeepestTable(document, path);
        if (table.Origin == TomlTableOrigin.Inline)
        {
            return Insert(document.Text, table.Insertion, keysBelow, valueText);
        }

        var isParentMissing = keysBelow.Length > 1;
        if (isParentMissing || table.Insertion.Form == TomlInsertionForm.NewHeader)
        {
            return AppendTable(document.Text, path, valueText);
        }

        return Insert(document.Text, table.Insertion, keysBelow, valueText);
    }

    /// <summary>Follows the path of a key as far as the document has tables for it.</summary>
    private static (TomlTable Table, string[] KeysBelow) FindDeepestTable(
        TomlDocument document, IReadOnlyList<string> path)
    {
        var table = document.Root;
        var keysBelow = path.ToArray();
        while (keysBelow.Length > 1 && Child(table, keysBelow[0]) is TomlTable child)
        {
            table = child;
            keysBelow = keysBelow[1..];
        }

        return (table, keysBelow);
    }

    /// <summary>Inserts a key below its commented-out line, in TOML files that list all keys as
    /// comments.</summary>
    /// <returns>The text; null if there is no such comment, or the key exists.</returns>
    private static string? InsertAtComment(
        TomlDocument document, IReadOnlyList<string> path, string valueText)
    {
        var keyExists = document.Find(path) is not null;
        if (keyExists)
        {
            return null;
        }

        var parent = document.Find([.. path.SkipLast(1)]);
        if (parent is not TomlTable table)
        {
            return null;
        }

        var hasOwnLines = table.Origin == TomlTableOrigin.Header
            && table.Insertion.Form != TomlInsertionForm.NewHeader;
        if (!hasOwnLines)
        {
            return null;
        }

        var key = TomlText.FormatKey(path[^1]);
        var start = EndOfLine(document.Text, table.Span.End);
        var nextHeader = document.Text.IndexOf("\n[", start, StringComparison.Ordinal);
        var end = nextHeader < 0 ? document.Text.Length : nextHeader;

        var comment = CommentedKey().Matches(document.Text[..end], start)
            .FirstOrDefault(match => match.Groups["key"].Value == key);
        if (comment is null)
        {
            return null;
        }

        // The match begins with the newline before the comment.
        var commentEnd = EndOfLine(document.Text, comment.Index + 1);
        return document.Text.Insert(commentEnd, $"{NewlineOf(document.Text)}{key} = {valueText}");
    }

    private static string Replace(string text, TomlValue present, string valueText)
    {
        var isWrittenAsValue = present switch
        {
            TomlTable table =>
                table.Origin == TomlTableOrigin.Inline && text[table.Span.Start] == '{',
            TomlArray array => !array.IsOfHeaders,
            _ => true,
        };
        if (!isWrittenAsValue)
        {
            throw new InvalidOperationException("A table of several lines is not one value.");
        }

        return text[..present.Span.Start] + valueText + text[present.Span.End..];
    }

    private static string Insert(
        string text, TomlInsertion insertion, IEnumerable<string> keys, string valueText)
    {
        var line = $"{insertion.Prefix}{TomlText.FormatKey(keys)} = {valueText}";
        var newline = NewlineOf(text);
        return insertion.Form switch
        {
            TomlInsertionForm.LineAfter =>
                text.Insert(EndOfLine(text, insertion.Offset), newline + line),
            TomlInsertionForm.LineBefore => InsertBefore(text, insertion.Offset, line, newline),
            TomlInsertionForm.FirstInBraces => text.Insert(insertion.Offset, $" {line} "),
            _ => text.Insert(insertion.Offset, $", {line}"),
        };
    }

    private static bool IsComment(string text, int lineStart)
    {
        return text.AsSpan(lineStart).TrimStart(" \t").StartsWith("#");
    }

    private static string AppendTable(string text, IReadOnlyList<string> path, string valueText)
    {
        var newline = NewlineOf(text);
        var header = TomlText.FormatKey(path.SkipLast(1));
        var before = text switch
        {
            "" => "",
            [.., '\n'] => newline,
            _ => newline + newline,
        };
        return $"{text}{before}[{header}]{newline}"
            + $"{TomlText.FormatKey([path[^1]])} = {valueText}{newline}";
    }

    private static int StartOfLine(string text, int offset) =>
        text.AsSpan(0, offset).LastIndexOf('\n') + 1;

    private static int StartOfPreviousLine(string text, int lineStart) =>
        StartOfLine(text, lineStart - 1);

    private static int EndOfLine(string text, int offset)
    {
        var newline = text.IndexOf('\n', offset);
        if (newline < 0)
        {
            return text.Length;
        }

        var restOfLine = text[offset..newline];
        return restOfLine.EndsWith('\r') ? newline - 1 : newline;
    }

    // Matches the start of a line such as "# port = 5050".
    [GeneratedRegex(@"\n[ \t]*#[ \t]*(?<key>[^\s=]+)[ \t]*=")]
    private static partial Regex CommentedKey();
}
