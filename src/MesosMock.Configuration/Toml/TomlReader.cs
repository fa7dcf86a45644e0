using Tomlyn;
using Tomlyn.Parsing;
using Tomlyn.Syntax;

namespace MesosMock.Configuration.Toml;

/// <summary>
/// Converts Tomlyn's syntax tree to tables and values with positions. Tomlyn checks the syntax,
/// this class checks duplicates: Tomlyn's own validation misses that <c>[a.b]</c> reopens a table
/// that an item of <c>[[a]]</c> has defined.
/// </summary>
internal sealed class TomlReader(string text)
{
    // The limit on syntax errors; a text with more is not TOML at all.
    private const int MistakesMax = 200_000;

    private static readonly TomlSerializerOptions Options = new()
    {
        // Tomlyn counts the document as the first level.
        MaxDepth = TomlDocument.DepthMax + 1,
    };

    private readonly List<TomlMistake> _mistakes = [];
    private readonly TomlTable _root = new(
        TomlTableOrigin.Header,
        span: default,
        new TomlInsertion(TomlInsertionForm.LineBefore, text.Length, Prefix: ""));

    // Offsets of the errors that Tomlyn found, in order.
    private int[] _errorOffsets = [];

    // The current TOML nesting depth, from headers, dotted keys and inline tables.
    private int _depth;

    // A damaged line may have thousands of keys, so its start is searched only once.
    private int _searchedUpTo;
    private int _lineStart;

    /// <summary>Parses TOML text, continuing after syntax errors where possible.</summary>
    public static (TomlTable Root, IReadOnlyList<TomlMistake> Mistakes) Read(string text)
    {
        var reader = new TomlReader(text);
        reader.ReadDocument();
        return (reader._root, [.. reader._mistakes.OrderBy(mistake => mistake.Offset)]);
    }

    private void ReadDocument()
    {
        if (TomlMistakes.FindOtherFormat(text) is { } other)
        {
            _mistakes.Add(other);
            return;
        }

        // The file's own mark is gone by now. Tomlyn would skip a second one, which TOML forbids.
        if (text.StartsWith('\uFEFF'))
        {
            Report(0, "this is a second byte order mark; remove it");
            return;
        }

        DocumentSyntax document;
        try
        {
            document = SyntaxParser.Parse(text, Options, validate: false);
        }
        catch (TomlException)
        {
            // Tomlyn throws this only if the nesting is too deep, and gives no position.
            ReportDepth(TomlMistakes.FirstTooDeep(text));
            return;
        }
        catch (ArgumentOutOfRangeException)
        {
            // Tomlyn 2.11.1 fails to describe an error at the end of the text.
            Report(text.Length, "the text ends within an escape");
            return;
        }

        var syntaxErrors = TomlMistakes.FromDiagnostics(document.Diagnostics, text);
        _mistakes.AddRange(syntaxErrors.Take(MistakesMax));
        _errorOffsets = [.. _mistakes.Select(mistake => mistake.Offset).Order()];
        foreach (var pair in document.KeyValues)
        {
            ReadLine(_root, pair);
        }

        foreach (var header in document.Tables)
        {
            KeepRootInsertionAbove(header);
            if (header.Name?.Key is null || header.CloseBracket is null)
            {
                continue;
            }

            if (Open(header) is { } table)
            {
                _depth = 1 + header.Name.DotKeys.ChildrenCount;
                foreach (var pair in header.Items)
                {
                    ReadLine(table, pair);
                }
            }
        }
    }

    /// <summary>The first key that is added to the root must stand above all headers.</summary>
    private void KeepRootInsertionAbove(TableSyntaxBase header)
    {
        var headerStart = StartOf(header.OpenBracket!); // never null in a header
        var insertion = _root.Insertion;
        if (insertion.Form == TomlInsertionForm.LineBefore && headerStart < insertion.Offset)
        {
            _root.Insertion = insertion with { Offset = headerStart };
        }
    }

    /// <summary>Opens the TOML table that a header names; null if that is not allowed.</summary>
    private TomlTable? Open(TableSyntaxBase header)
    {
        var parts = PartsOf(header.Name!);
        if (parts.Length > TomlDocument.DepthMax)
        {
            ReportDepth(StartOf(header.Name!));
            return null;
        }

        var parent = _root;
        foreach (var part in parts[..^1])
        {
            parent = OpenParent(parent, part);
            if (parent is null)
            {
                return null;
            }
        }

        var (key, keySpan) = parts[^1];
        var span = new TomlSpan(StartOf(header.OpenBracket!), EndOf(header.CloseBracket!));
        var insertion = new TomlInsertion(
            TomlInsertionForm.LineAfter, span.End, IndentationOf(span.Start));
        var opened = new TomlTable(TomlTableOrigin.Header, span, insertion);
        var existing = parent.Find(key);
        if (header is TableArraySyntax)
        {
            if (existing is null)
            {
                existing = new TomlEntry(key, keySpan, new TomlArray(isOfHeaders: true, span));
                parent.Add(existing);
            }

            if (existing.Value is not TomlArray { IsOfHeaders: true } array)
            {
                return Refuse(existing, keySpan);
            }

            array.Items.Add(opened);
            return opened;
        }

        if (existing is null)
        {
            parent.Add(new TomlEntry(key, keySpan, opened));
            return opened;
        }

        if (existing.Value is not TomlTable { Origin: TomlTableOrigin.Implicit } table)
        {
            return Refuse(existing, keySpan);
        }

        table.Define(TomlTableOrigin.Header, span, insertion);
        return table;
    }

    private TomlTable? OpenParent(TomlTable parent, (string Key, TomlSpan Span) part)
    {
        if (parent.Find(part.Key) is not { } entry)
        {
            var insertion = new TomlInsertion(TomlInsertionForm.NewHeader, Offset: 0, Prefix: "");
            var table = new TomlTable(TomlTableOrigin.Implicit, part.Span, insertion);
            parent.Add(new TomlEntry(part.Key, part.Span, table));
            return table;
        }

        return entry.Value switch
        {
            TomlTable table when table.Origin != TomlTableOrigin.Inline => table,
            TomlArray { IsOfHeaders: true } array => (TomlTable)array.Items[^1],
            _ => Refuse(entry, part.Span),
        };
    }

    private TomlTable? OpenDotted(TomlTable parent, (string Key, TomlSpan Span) part)
    {
        if (parent.Find(part.Key) is not { } entry)
        {
            var table = new TomlTable(TomlTableOrigin.DottedKey, part.Span, parent.Insertion);
            parent.Add(new TomlEntry(part.Key, part.Span, table));
            return table;
        }

        if (entry.Value is TomlTable existing
            && existing.Origin is TomlTableOrigin.Implicit or TomlTableOrigin.DottedKey)
        {
            existing.Define(TomlTableOrigin.DottedKey, part.Span, parent.Insertion);
            return existing;
        }

        return Refuse(entry, part.Span);
    }

    private void ReadLine(TomlTable table, KeyValueSyntax pair)
    {
        // Text without =, or after an error on the same line, only looks like a key.
        if (pair.Key?.Key is not { } key || pair.EqualToken is null)
        {
            return;
        }

        var start = StartOf(key);
        var followsErrorInLine = HasErrorBetween(StartOfLine(start), start - 1);
        if (!followsErrorInLine)
        {
            ReadPair(table, pair, TomlInsertionForm.LineAfter, IndentationOf(start));
        }
    }

    private bool HasErrorBetween(int start, int end)
    {
        var found = Array.BinarySearch(_errorOffsets, start);
        var nextError = found < 0 ? ~found : found;
        return nextError < _errorOffsets.Length && _errorOffsets[nextError] <= end;
    }

    private void ReadPair(
        TomlTable table, KeyValueSyntax pair, TomlInsertionForm form, string prefix)
    {
        var parts = PartsOf(pair.Key!);
        if (_depth + parts.Length > TomlDocument.DepthMax)
        {
            ReportDepth(StartOf(pair.Key!));
            return;
        }

        var parent = table;
        List<(TomlTable Table, int KeyEnd)> dottedTables = [];
        foreach (var part in parts[..^1])
        {
            if (OpenDotted(parent, part) is not { } opened)
            {
                return;
            }

            dottedTables.Add((opened, part.Span.End));
            parent = opened;
        }

        var (key, span) = parts[^1];
        _depth += parts.Length;
        var value = pair.Value is null ? new TomlUnreadable(span) : Convert(pair.Value);
        _depth -= parts.Length;
        if (!parent.TryAdd(new TomlEntry(key, span, value)))
        {
            Report(span.Start, $"the key \"{key}\" is set twice");
            return;
        }

        // Record that new keys of each table in this dotted key are inserted after this key-value
        // pair. After a.b.c = 1, a new key of the table a.b is written with the prefix "a.b.".
        table.Insertion = new TomlInsertion(form, value.Span.End, prefix);
        var keyStart = parts[0].Span.Start;
        foreach (var (child, keyEnd) in dottedTables)
        {
            var dottedKeys = text[keyStart..keyEnd];
            child.Insertion = new TomlInsertion(form, value.Span.End, $"{prefix}{dottedKeys}.");
        }
    }

    private TomlValue Convert(ValueSyntax? value)
    {
        if (value is null)
        {
            return new TomlUnreadable(default);
        }

        var span = new TomlSpan(StartOf(value), EndOf(value));
        if (HasErrorBetween(span.Start, span.End))
        {
            return new TomlUnreadable(span);
        }

        switch (value)
        {
            case StringValueSyntax scalar:
                return ConvertString(scalar, span);
            case IntegerValueSyntax scalar:
                // Tomlyn turns 0x8000000000000000 and above into negative numbers.
                if (scalar.Value < 0 && text[span.Start] != '-')
                {
                    Report(span.Start, TomlMistakes.TooLarge);
                    return new TomlUnreadable(span);
                }

                return new TomlInteger(scalar.Value, span);
            case FloatValueSyntax scalar:
                return new TomlFloat(scalar.Value, span);
            case BooleanValueSyntax scalar:
                return new TomlBoolean(scalar.Value, span);
            case DateTimeValueSyntax scalar:
                return new TomlDateTime(KindOf(scalar), scalar.Value.ToString(), span);
            case ArraySyntax list:
                var array = new TomlArray(isOfHeaders: false, span);
                array.Items.AddRange(list.Items.Select(item => Convert(item.Value)));
                return array;
            default:
                return ConvertInlineTable((InlineTableSyntax)value, span);
        }
    }

    private TomlString ConvertString(StringValueSyntax syntax, TomlSpan span)
    {
        var value = syntax.Value!; // a string without an error has a value
        var source = text.AsSpan(span.Start..span.End);
        if (source.Contains("\r\n", StringComparison.Ordinal))
        {
            // Use \n for Windows line ends, too.
            value = value.Replace("\r\n", "\n", StringComparison.Ordinal);
        }

        return new TomlString(value, span);
    }

    private TomlTable ConvertInlineTable(InlineTableSyntax syntax, TomlSpan span)
    {
        var afterBrace = EndOf(syntax.OpenBrace!); // an inline table begins with its brace
        var insertion = new TomlInsertion(TomlInsertionForm.FirstInBraces, afterBrace, Prefix: "");

        // Freeze marks the table as inline later, once all its keys are added.
        var table = new TomlTable(TomlTableOrigin.Header, span, insertion);
        foreach (var item in syntax.Items)
        {
            if (item.KeyValue?.Key?.Key is not null)
            {
                ReadPair(table, item.KeyValue, TomlInsertionForm.NextInBraces, prefix: "");
            }
        }

        table.Freeze();
        return table;
    }

    private static string KindOf(DateTimeValueSyntax value) => value.Kind switch
    {
        SyntaxKind.LocalDate => "date-local",
        SyntaxKind.LocalTime => "time-local",
        SyntaxKind.LocalDateTime => "datetime-local",
        _ => "datetime",
    };

    private (string Key, TomlSpan Span)[] PartsOf(KeySyntax key)
    {
        var first = key.Key!; // the callers have checked it
        var others = key.DotKeys.Select(item => item.Key).OfType<BareKeyOrStringValueSyntax>();
        return [PartOf(first), .. others.Select(PartOf)];
    }

    private (string Key, TomlSpan Span) PartOf(BareKeyOrStringValueSyntax part)
    {
        var span = new TomlSpan(StartOf(part), EndOf(part));
        return part is StringValueSyntax quoted
            ? (quoted.Value!, span)
            : (text[span.Start..span.End], span);
    }

    private string IndentationOf(int start) =>
        text[(text.AsSpan(0, start).LastIndexOfAnyExcept(' ', '\t') + 1)..start];

    /// <param name="offset">Must not be less than in the previous call.</param>
    private int StartOfLine(int offset)
    {
        var newline = text.AsSpan(_searchedUpTo..offset).LastIndexOf('\n');
        if (newline >= 0)
        {
            _lineStart = _searchedUpTo + newline + 1;
        }

        _searchedUpTo = offset;
        return _lineStart;
    }

    private static int StartOf(SyntaxNode node) => node.Span.Start.Offset;

    /// <summary>Tomlyn's spans end at the last character, ours after it.</summary>
    private static int EndOf(SyntaxNode node) => node.Span.End.Offset + 1;

    private TomlTable? Refuse(TomlEntry entry, TomlSpan place)
    {
        Report(
            place.Start,
            $"\"{entry.Key}\" is already {entry.Value.TypeName} and cannot be opened again");
        return null;
    }

    private void ReportDepth(int offset) => Report(
        offset, $"values and tables are nested more than {TomlDocument.DepthMax} deep");

    private void Report(int offset, string message) => _mistakes.Add(new(offset, message));
}
