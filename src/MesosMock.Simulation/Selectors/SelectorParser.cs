using System.Buffers;
using System.Collections.Immutable;
using System.Text;

namespace MesosMock.Simulation.Selectors;

internal static class SelectorParser
{
    public const string AllWord = "all";

    private const string Form =
        "allowed: all, agent(…), task(…), offer(…), framework(…), stream(…), or with a colon as "
        + "agent:S2";

    private static readonly string[] KindWords = ["agent", "task", "offer", "framework", "stream"];

    public static string WordOf(TargetKind kind) => KindWords[(int)kind];

    /// <summary>Whether a word looks like a selector, valid or not.</summary>
    public static bool IsMeant(string text)
    {
        var end = text.AsSpan().IndexOfAny("(:\"= ");
        if (end <= 0)
        {
            return text == AllWord;
        }

        return text[end] switch
        {
            '(' => text[..end].All(char.IsAsciiLetter),
            ':' => TryReadKind(text[..end], out _),
            _ => false,
        };
    }

    /// <summary>Parses a selector; returns the problem, or null.</summary>
    public static ActionRefusal? Parse(string text, out Selector? selector)
    {
        selector = null;
        text = text.Trim();
        if (text == AllWord)
        {
            selector = Selector.All;
            return null;
        }

        var end = text.AsSpan().IndexOfAny("(:");
        var hasParenthesis = end >= 0 && text[end] == '(';
        var isUnclosed = hasParenthesis && !text.EndsWith(')');
        if (end < 0 || isUnclosed)
        {
            return ActionRefusal.Bad($"\"{text}\" is not a selector; {Form}");
        }

        var word = text[..end];
        if (!TryReadKind(word, out var kind))
        {
            return ActionRefusal.Unknown(
                $"\"{word}\" is no kind of target; {Form}", word, KindWords);
        }

        var list = hasParenthesis ? text[(end + 1)..^1] : text[(end + 1)..];
        return ParseMatches(text, kind, list, out selector);
    }

    /// <summary>
    /// Suggests a selector for <c>host:a1</c>, <c>host=a1</c> or <c>agnt:a1</c>, where a field
    /// stands in place of a kind or the kind is misspelt; null for other words.
    /// </summary>
    public static string? Guess(TargetKind kind, string word)
    {
        var end = word.AsSpan().IndexOfAny("(:=");
        if (end < 0)
        {
            return null;
        }

        var first = word[..end];
        var rest = word[(end + 1)..].TrimEnd(')');
        if (TargetFields.TryParse(first, out var field, out _) && TargetFields.Has(kind, field))
        {
            return $"{WordOf(kind)}:{first}={rest}";
        }

        var nearestKind = NearestName.Find(first, KindWords);
        return nearestKind is null ? null : $"{nearestKind}:{rest}";
    }

    private static bool TryReadKind(string word, out TargetKind kind)
    {
        var singular = word.EndsWith('s') ? word[..^1] : word;
        var index = Array.IndexOf(KindWords, singular);
        kind = index < 0 ? default : (TargetKind)index;
        return index >= 0;
    }

    private static ActionRefusal? ParseMatches(
        string text, TargetKind kind, string list, out Selector? selector)
    {
        selector = null;
        var names = ImmutableArray.CreateBuilder<Glob>();
        var fields = new List<(TargetField Field, string? Key, Glob Glob)>();
        foreach (var (name, value) in Split(list))
        {
            if (value.Length == 0)
            {
                return ActionRefusal.Bad(
                    $"\"{text}\" has an empty match or an open quote; {Form}");
            }

            if (Glob.FindProblem(value) is { } tooLong)
            {
                return ActionRefusal.Bad(tooLong);
            }

            if (name is null)
            {
                names.Add(new Glob(value));
                continue;
            }

            if (ReadField(kind, name, out var field, out var key) is { } unknown)
            {
                return unknown;
            }

            if (TargetFields.Check(kind, field, value) is { } invalid)
            {
                return invalid;
            }

            fields.Add((field, key, new Glob(value)));
        }

        selector = new(kind, names.ToImmutable(), Group(fields));
        return null;
    }

    private static ImmutableArray<FieldCondition> Group(
        List<(TargetField Field, string? Key, Glob Glob)> fields)
    {
        var globsByField = fields.GroupBy(term => (term.Field, term.Key), term => term.Glob);
        var conditions = globsByField.Select(
            globs => new FieldCondition(globs.Key.Field, globs.Key.Key, [.. globs]));
        return [.. conditions];
    }

    private static ActionRefusal? ReadField(
        TargetKind kind, string name, out TargetField field, out string? key)
    {
        if (TargetFields.TryParse(name, out field, out key) && TargetFields.Has(kind, field))
        {
            return null;
        }

        var known = TargetFields.NamesOf(kind);
        return ActionRefusal.Unknown(
            $"\"{name}\" is not a field of {WordOf(kind)}(…); allowed: {string.Join(", ", known)}",
            name,
            known);
    }

    /// <summary>
    /// Splits a selector's list at commas, and each term at its first equals sign. Quotes protect
    /// both; two quotes within quotes stand for one. An unclosed quote gives an empty term.
    /// </summary>
    public static List<(string? Name, string Value)> Split(string list)
    {
        var matches = new List<(string? Name, string Value)>();
        var part = new TrimmedText();
        string? name = null;
        var isQuoted = false;
        for (var i = 0; i < list.Length; i++)
        {
            var character = list[i];
            var isDoubledQuote = list.AsSpan(i).StartsWith("\"\"", StringComparison.Ordinal);
            if (isQuoted && isDoubledQuote)
            {
                part.Append('"');
                i++;
            }
            else if (character == '"')
            {
                isQuoted = !isQuoted;
            }
            else if (isQuoted)
            {
                part.Append(character);
            }
            else if (character == ',')
            {
                matches.Add((name, part.ToString()));
                name = null;
                part.Clear();
            }
            else if (character == '=' && name is null)
            {
                name = part.ToString();
                part.Clear();
            }
            else if (char.IsWhiteSpace(character))
            {
                part.AppendUnquotedSpace(character);
            }
            else
            {
                part.Append(character);
            }
        }

        if (isQuoted)
        {
            // An unclosed quote gives an empty selector term, which the caller reports as an error.
            part.Clear();
        }

        matches.Add((name, part.ToString()));
        return matches;
    }

    /// <summary>Builds a text without the unquoted spaces at its start and its end.</summary>
    private sealed class TrimmedText
    {
        private readonly StringBuilder _text = new();
        private int _trailingSpaces;

        public void Append(char character)
        {
            _text.Append(character);
            _trailingSpaces = 0;
        }

        public void AppendUnquotedSpace(char space)
        {
            if (_text.Length > 0)
            {
                _text.Append(space);
                _trailingSpaces++;
            }
        }

        public void Clear()
        {
            _text.Clear();
            _trailingSpaces = 0;
        }

        public override string ToString() => _text.ToString(0, _text.Length - _trailingSpaces);
    }
}

/// <summary>Formats selectors so that they can be parsed again.</summary>
internal static class SelectorWriter
{
    private static readonly SearchValues<char> Special = SearchValues.Create(",()\"=");

    public static string Write(Selector selector) =>
        selector.Kind is { } kind ? Join(kind, PartsOf(selector)) : SelectorParser.AllWord;

    public static string WriteWithParentheses(Selector selector) => selector.Kind is { } kind
        ? $"{SelectorParser.WordOf(kind)}({ListOf(PartsOf(selector))})"
        : SelectorParser.AllWord;

    /// <summary>Formats a selector that lists its targets by name.</summary>
    public static string Write(TargetKind kind, IEnumerable<string> names) =>
        Join(kind, names.Select(Quote));

    /// <summary>Quotes a word if it contains a special character.</summary>
    public static string Quote(string text) =>
        QuotedText.IsWord(text, Special) ? text : QuotedText.Of(text);

    private static string Join(TargetKind kind, IEnumerable<string> parts) =>
        $"{SelectorParser.WordOf(kind)}:{ListOf(parts)}";

    private static string ListOf(IEnumerable<string> parts) =>
        string.Join(',', parts.DefaultIfEmpty("*"));

    private static List<string> PartsOf(Selector selector)
    {
        var parts = selector.Names.Select(name => Quote(name.Text)).ToList();
        foreach (var field in selector.Fields)
        {
            var fieldName = Quote(TargetFields.NameOf(field.Field, field.Key));
            parts.AddRange(field.Globs.Select(glob => $"{fieldName}={Quote(glob.Text)}"));
        }

        return parts;
    }
}
