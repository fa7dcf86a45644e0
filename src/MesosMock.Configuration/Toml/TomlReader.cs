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
    // A text with more errors is not TOML at all.
    private const int MistakesMax = 200_000;

    private static readonly TomlSerializerOptions Options = new()
    {
        // Tomlyn counts the document as the first level.
        MaxDepth = TomlDocument.DepthMax + 1,
    };

    private readonly List<TomlMistake> _mistakes = [];
    private readonly TomlTable _root =
        new(TomlTableOrigin.Header, default, new(TomlInsertionForm.LineBefore, text.Length, ""));

    // Tomlyn's offsets start after a byte order mark.
    private readonly int _mark = text.StartsWith('\uFEFF') ? 1 : 0;

    // Offsets of the errors that Tomlyn found, in order.
    private int[] _broken = [];

    // Current nesting by headers, dots and braces.
    private int _depth;

    /// <summary>Parses a text as far as possible.</summary>
    public static (TomlTable Root, IReadOnlyList<TomlMistake> Mistakes) Read(string text)
    {
        var reader = new TomlReader(text);
        reader.ReadDocument();
        return (reader._root, [.. reader._mistakes.OrderBy(mistake => mistake.Offset)]);
    }

    private void ReadDocument()
    {
        if (TomlMistakes.FindOther(text) is { } other)
        {
            _mistakes.Add(other);
            return;
        }

        DocumentSyntax document;
        try
        {
            document = SyntaxParser.Parse(text, Options, validate: false);
        }
        catch (TomlException)
        {
            // Only thrown for too much nesting, without a position.
            ReportDepth(TomlMistakes.FirstTooDeep(text));
            return;
        }
        catch (ArgumentOutOfRangeException)
        {
            // Tomlyn 2.11.1 fails to describe an error at the end of the text.
            Report(text.Length, "the text ends within an escape");
            return;
        }

        _mistakes.AddRange(
            TomlMistakes.Of(document.Diagnostics, text, _mark).Take(MistakesMax));
        _broken = [.. _mistakes.Select(mistake => mistake.Offset).Order()];
        foreach (var pair in document.KeyValues)
        {
            ReadLine(_root, pair);
        }

        foreach (var header in document.Tables)
        {
            var start = StartOf(header.OpenBracket!); // never null in a header
            if (_root.Insertion.Form == TomlInsertionForm.LineBefore)
            {
                _root.Insertion = _root.Insertion with
                {
                    Offset = Math.Min(_root.Insertion.Offset, start),
                };
            }

            if (header.Name?.Key is not null && header.CloseBracket is not null
                && Open(header) is { } table)
            {
                _depth = 1 + header.Name.DotKeys.ChildrenCount;
                foreach (var pair in header.Items)
                {
                    ReadLine(table, pair);
                }
            }
        }
    }

    /// <summary>Opens the table of a header; null if that is not allowed.</summary>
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
            parent = parent is null ? null : OpenParent(parent, part);
        }

        if (parent is null)
        {
            return null;
        }

        var (key, keySpan) = parts[^1];
        var span = new TomlSpan(StartOf(header.OpenBracket!), EndOf(header.CloseBracket!));
        var insertion = new TomlInsertion(
            TomlInsertionForm.LineAfter, span.End, IndentationOf(span.Start));
        var opened = new TomlTable(TomlTableOrigin.Header, span, insertion);
        _ = parent.TryGet(key, out var known);
        if (header is TableArraySyntax)
        {
            if (known is null)
            {
                known = new(key, keySpan, new TomlArray(isOfHeaders: true, span));
                _ = parent.TryAdd(known);
            }

            if (known.Value is not TomlArray { IsOfHeaders: true } array)
            {
                return Refuse(known, keySpan);
            }

            array.Items.Add(opened);
            return opened;
        }

        if (known is null)
        {
            _ = parent.TryAdd(new(key, keySpan, opened));
            return opened;
        }

        if (known.Value is not TomlTable { Origin: TomlTableOrigin.Implicit } table)
        {
            return Refuse(known, keySpan);
        }

        table.Define(TomlTableOrigin.Header, span, insertion);
        return table;
    }

    private TomlTable? OpenParent(TomlTable parent, (string Key, TomlSpan Span) part)
    {
        if (!parent.TryGet(part.Key, out var entry))
        {
            var table = new TomlTable(
                TomlTableOrigin.Implicit, part.Span, new(TomlInsertionForm.NewHeader, 0, ""));
            _ = parent.TryAdd(new(part.Key, part.Span, table));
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
        if (!parent.TryGet(part.Key, out var entry))
        {
            var table = new TomlTable(TomlTableOrigin.DottedKey, part.Span, parent.Insertion);
            _ = parent.TryAdd(new(part.Key, part.Span, table));
            return table;
        }

        if (entry.Value is TomlTable known
            && known.Origin is TomlTableOrigin.Implicit or TomlTableOrigin.DottedKey)
        {
            known.Define(TomlTableOrigin.DottedKey, part.Span, parent.Insertion);
            return known;
        }

        return Refuse(entry, part.Span);
    }

    private void ReadLine(TomlTable table, KeyValueSyntax pair)
    {
        // Text without =, or after an error on the same line, only looks like a key.
        if (pair.Key?.Key is { } key && pair.EqualToken is not null && StartOf(key) is var start
            && !IsBroken(StartOfLine(start), start - 1))
        {
            ReadPair(table, pair, TomlInsertionForm.LineAfter, IndentationOf(start));
        }
    }

    private bool IsBroken(int start, int end)
    {
        var found = Array.BinarySearch(_broken, start);
        found = found < 0 ? ~found : found;
        return found < _broken.Length && _broken[found] <= end;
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

        List<TomlTable> path = [table];
        foreach (var part in parts[..^1])
        {
            if (OpenDotted(path[^1], part) is not { } next)
            {
                return;
            }

            path.Add(next);
        }

        var (key, span) = parts[^1];
        _depth += parts.Length;
        var value = pair.Value is null ? new TomlUnreadable(span) : Convert(pair.Value);
        _depth -= parts.Length;
        if (!path[^1].TryAdd(new(key, span, value)))
        {
            Report(span.Start, $"the key \"{key}\" is set twice");
            return;
        }

        for (var i = 0; i < path.Count; i++)
        {
            var dotted = i == 0 ? "" : text[parts[0].Span.Start..parts[i - 1].Span.End] + ".";
            path[i].Insertion = new(form, value.Span.End, prefix + dotted);
        }
    }

    private TomlValue Convert(ValueSyntax? value)
    {
        if (value is null)
        {
            return new TomlUnreadable(default);
        }

        var span = new TomlSpan(StartOf(value), EndOf(value));
        if (IsBroken(span.Start, span.End))
        {
            return new TomlUnreadable(span);
        }

        switch (value)
        {
            case StringValueSyntax scalar:
                // Use \n for Windows line ends, too.
                return new TomlString(
                    text.AsSpan(span.Start, span.End - span.Start).Contains("\r\n", default)
                        ? scalar.Value!.Replace("\r\n", "\n", StringComparison.Ordinal)
                        : scalar.Value!, span);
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
                var braces = (InlineTableSyntax)value;
                var table = new TomlTable(TomlTableOrigin.Header, span, new(
                    TomlInsertionForm.FirstInBraces, EndOf(braces.OpenBrace!), ""));
                foreach (var item in braces.Items)
                {
                    if (item.KeyValue?.Key?.Key is not null)
                    {
                        ReadPair(table, item.KeyValue, TomlInsertionForm.NextInBraces, "");
                    }
                }

                table.Freeze();
                return table;
        }
    }

    private static string KindOf(DateTimeValueSyntax value) => value.Kind switch
    {
        SyntaxKind.LocalDate => "date-local",
        SyntaxKind.LocalTime => "time-local",
        SyntaxKind.LocalDateTime => "datetime-local",
        _ => "datetime",
    };

    private (string Key, TomlSpan Span)[] PartsOf(KeySyntax key) =>
        [PartOf(key.Key!), .. key.DotKeys.Where(item => item.Key is not null)
            .Select(item => PartOf(item.Key!))];

    private (string Key, TomlSpan Span) PartOf(BareKeyOrStringValueSyntax part)
    {
        var span = new TomlSpan(StartOf(part), EndOf(part));
        return part is StringValueSyntax quoted
            ? (quoted.Value!, span)
            : (text[span.Start..span.End], span);
    }

    private string IndentationOf(int start) =>
        text[StartOfLine(start)..start].TrimStart('\uFEFF');

    private int StartOfLine(int offset) => text.AsSpan(0, offset).LastIndexOf('\n') + 1;

    private int StartOf(SyntaxNode node) => node.Span.Start.Offset + _mark;

    /// <summary>Tomlyn's spans end at the last character, ours after it.</summary>
    private int EndOf(SyntaxNode node) => node.Span.End.Offset + _mark + 1;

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
