using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace MesosMock.Simulation.Master;

/// <summary>Reads a pattern in the syntax of RE2 2020-07-06, which Mesos bundles. The errors have
/// RE2's words.</summary>
internal sealed partial class Re2Parser(string pattern)
{
    private const int CountMax = 1000;

    // The nesting limit for a regular expression; a deeper one could overflow the stack.
    private const int DepthMax = 200;

    private const string BadEscape = "invalid escape sequence";
    private const string BadRange = "invalid character class range";

    private readonly int _lastPosixEnd = pattern.LastIndexOf(":]", StringComparison.Ordinal);
    private int _position;
    private Modes _modes;

    [Flags]
    private enum Modes
    {
        None = 0,
        IgnoreCase = 1,
        Multiline = 2,
        DotMatchesNewline = 4,
    }

    private ReadOnlySpan<char> Rest => pattern.AsSpan(_position);

    /// <exception cref="FormatException">The pattern is invalid.</exception>
    public Re2Node Parse()
    {
        var node = ReadAlternatives(depth: 0);
        CheckDepth(node.Depth);
        return Rest.IsEmpty
            ? Re2Rewrites.Simplify(node)
            : throw new FormatException($"unexpected ): {pattern}");
    }

    /// <exception cref="FormatException">The pattern is nested too deeply.</exception>
    public static void CheckDepth(int depth)
    {
        if (depth > DepthMax)
        {
            throw new FormatException($"it is too complex: the mock allows {DepthMax} levels");
        }
    }

    private Re2Node ReadAlternatives(int depth)
    {
        CheckDepth(depth);
        List<List<Re2Node>> alternatives = [[]];
        while (Rest is not ([] or [')', ..]))
        {
            var sequence = alternatives[^1];
            if (TrySkip("|"))
            {
                alternatives.Add([]);
            }
            else if (TrySkip("("))
            {
                AddGroup(sequence, depth);
            }
            else if (TrySkip(@"\Q"))
            {
                AddQuoted(sequence);
            }
            else if (!TryRepeatLast(sequence))
            {
                sequence.Add(TryReadAnchor() ?? (Re2Node)ReadCharacterSet());
            }
        }

        return alternatives is [var only]
            ? Re2Sequence.Of(only)
            : Re2Rewrites.Choose(alternatives.Select(Re2Sequence.Of));
    }

    private void AddQuoted(List<Re2Node> sequence)
    {
        while (!Rest.IsEmpty && !TrySkip(@"\E"))
        {
            var character = ReadPlain();
            sequence.Add(RangeOf(character, character));
        }
    }

    private void AddGroup(List<Re2Node> sequence, int depth)
    {
        var start = _position - 1;
        var outerModes = _modes;
        var captures = true;
        if (TrySkip("?P<"))
        {
            var name = ReadUpTo(">");
            if (name is null or "" || !name.All(Re2Classes.IsWord))
            {
                throw ErrorFrom(start, "invalid named capture group");
            }
        }
        else if (TrySkip("?"))
        {
            captures = false;
            if (ReadModes(start) == ')')
            {
                // These regex flags last to the end of the enclosing group.
                return;
            }
        }

        var group = ReadAlternatives(depth + 1);
        if (!TrySkip(")"))
        {
            throw new FormatException($"missing ): {pattern}");
        }

        _modes = outerModes;
        sequence.Add(captures ? new Re2Capture(group) : group);
    }

    /// <returns>The colon or the parenthesis that ends the mode flags.</returns>
    private int ReadModes(int start)
    {
        var clears = false;
        while (true)
        {
            var followsMinus = pattern[_position - 1] == '-';
            var letter = Rest.IsEmpty ? 0 : ReadPlain();
            if (letter is ':' or ')' && !followsMinus)
            {
                return letter;
            }

            // The regex flag U changes which match is preferred, and not whether there is one.
            var mode = letter switch
            {
                'i' => Modes.IgnoreCase,
                'm' => Modes.Multiline,
                's' => Modes.DotMatchesNewline,
                'U' => Modes.None,
                '-' when !clears => Modes.None,
                _ => throw ErrorFrom(start, "invalid perl operator"),
            };
            clears |= letter == '-';
            _modes = clears ? _modes & ~mode : _modes | mode;
        }
    }

    private bool TryRepeatLast(List<Re2Node> sequence)
    {
        var start = _position;
        if (TryReadCounts() is not var (min, max))
        {
            return false;
        }

        var repeated = sequence is [.., var last] ? new Re2Repetition(last, min, max) : null;
        if (max < min || (max ?? min) > CountMax || repeated?.Copies > CountMax)
        {
            throw ErrorFrom(start, "invalid repetition size");
        }

        if (repeated is null)
        {
            throw ErrorFrom(start, "no argument for repetition operator");
        }

        sequence[^1] = repeated;
        if (TryReadCounts() is not null)
        {
            throw ErrorFrom(start, "bad repetition operator");
        }

        return true;
    }

    private (int Min, int? Max)? TryReadCounts()
    {
        if (TryMatch(Repetition()) is not { } match)
        {
            return null;
        }

        var min = NumberOf(match.Groups["min"]) ?? 0;
        return match.ValueSpan[0] switch
        {
            '*' => (0, null),
            '+' => (1, null),
            '?' => (0, 1),
            _ when match.ValueSpan.Contains(',') => (min, NumberOf(match.Groups["max"])),
            _ => (min, min),
        };

        static int? NumberOf(Group digits) =>
            digits.Success ? int.Parse(digits.ValueSpan, CultureInfo.InvariantCulture) : null;
    }

    private Re2Anchor? TryReadAnchor()
    {
        var isMultiline = _modes.HasFlag(Modes.Multiline);
        Re2AnchorKind? kind = Rest switch
        {
            ['^', ..] when isMultiline => Re2AnchorKind.LineStart,
            ['$', ..] when isMultiline => Re2AnchorKind.LineEnd,
            ['^', ..] or ['\\', 'A', ..] => Re2AnchorKind.TextStart,
            ['$', ..] or ['\\', 'z', ..] => Re2AnchorKind.TextEnd,
            ['\\', 'b', ..] => Re2AnchorKind.WordBoundary,
            ['\\', 'B', ..] => Re2AnchorKind.NoWordBoundary,
            _ => null,
        };
        if (kind is null)
        {
            return null;
        }

        TrySkip(@"\");
        _position++;
        return new Re2Anchor(kind.Value);
    }

    private Re2Characters ReadCharacterSet()
    {
        if (TrySkip("."))
        {
            var matchesAll = _modes.HasFlag(Modes.DotMatchesNewline);
            return matchesAll ? Re2Characters.Any : Re2Characters.AnyButNewline;
        }

        if (TrySkip("["))
        {
            return ReadBrackets();
        }

        if (TrySkip(@"\C"))
        {
            throw new FormatException(@"the mock does not match single bytes: \C");
        }

        if (TryReadEscapedClass() is { } named)
        {
            return named;
        }

        var literal = ReadLiteral();
        return RangeOf(literal, literal);
    }

    private Re2Characters ReadBrackets()
    {
        var start = _position - 1;
        var isNegated = TrySkip("^");
        List<Re2Characters> members = [];

        // The first character of a character class is a member even if it is a closing bracket.
        do
        {
            if (Rest.IsEmpty)
            {
                throw ErrorFrom(start, "missing ]");
            }

            members.Add(TryReadPosixClass() ?? TryReadEscapedClass() ?? ReadRange());
        }
        while (!TrySkip("]"));

        var union = Re2Characters.Union(members);
        return isNegated ? union.Negate() : union;
    }

    private Re2Characters ReadRange()
    {
        var start = _position;
        var first = ReadLiteral();
        if (Rest is not ['-', not ']', ..])
        {
            return RangeOf(first, first);
        }

        _position++;
        var last = ReadLiteral();
        return first <= last ? RangeOf(first, last) : throw ErrorFrom(start, BadRange);
    }

    private Re2Characters? TryReadPosixClass()
    {
        const string Opening = "[:";
        var start = _position;
        if (_lastPosixEnd < start + Opening.Length || !TrySkip(Opening))
        {
            return null;
        }

        var isNegated = TrySkip("^");
        var members = Re2Classes.FindPosix(ReadUpTo(":]") ?? "");
        return ClassOf(members ?? throw ErrorFrom(start, BadRange), isNegated);
    }

    private Re2Characters? TryReadEscapedClass()
    {
        var start = _position;
        if (Rest is not ['\\', var letter, ..])
        {
            return null;
        }

        var isNegated = char.IsUpper(letter);
        if (Re2Classes.FindPerl(letter) is { } perl)
        {
            _position += 2;
            return ClassOf(perl, isNegated);
        }

        if (!TrySkip(@"\p") && !TrySkip(@"\P"))
        {
            return null;
        }

        string? name = null;
        if (TrySkip("{"))
        {
            isNegated ^= TrySkip("^");
            name = ReadUpTo("}");
        }
        else if (!Rest.IsEmpty)
        {
            name = char.ConvertFromUtf32(ReadPlain());
        }

        var members = Re2Classes.FindUnicode(name ?? "")
            ?? throw ErrorFrom(start, $"{BadRange} (the mock knows no Unicode scripts)");
        return ClassOf(members, isNegated);
    }

    /// <returns>The code point of a plain or an escaped character.</returns>
    private int ReadLiteral()
    {
        var start = _position;
        if (!TrySkip(@"\"))
        {
            return ReadPlain();
        }

        if (Rest.IsEmpty)
        {
            throw new FormatException(@"trailing \");
        }

        if (TryMatch(NumericEscape()) is { } number)
        {
            return number.Groups["hex"] is { Success: true } hex
                ? Convert.ToInt32(hex.Value, fromBase: 16)
                : Convert.ToInt32(number.Value, fromBase: 8);
        }

        var escaped = new Rune(ReadPlain());
        return escaped.Value switch
        {
            'a' => '\a',
            'f' => '\f',
            'n' => '\n',
            'r' => '\r',
            't' => '\t',
            'v' => '\v',
            _ when escaped.IsAscii && !Rune.IsLetterOrDigit(escaped) => escaped.Value,
            _ => throw ErrorFrom(start, BadEscape),
        };
    }

    private Re2Characters RangeOf(int first, int last) =>
        ClassOf(Re2Characters.OfRange(first, last), isNegated: false);

    private Re2Characters ClassOf(Re2Characters written, bool isNegated)
    {
        var members = _modes.HasFlag(Modes.IgnoreCase) ? written.IgnoreCase() : written;
        return isNegated ? members.Negate() : members;
    }

    private int ReadPlain()
    {
        Rune.DecodeFromUtf16(Rest, out var character, out var length);
        _position += length;
        return character.Value;
    }

    /// <returns>The text before the end mark; null if the pattern ends without one.</returns>
    private string? ReadUpTo(string mark)
    {
        var start = _position;
        var end = pattern.IndexOf(mark, start, StringComparison.Ordinal);
        _position = end < 0 ? pattern.Length : end + mark.Length;
        return end < 0 ? null : pattern[start..end];
    }

    private bool TrySkip(string text)
    {
        var isNext = Rest.StartsWith(text);
        _position += isNext ? text.Length : 0;
        return isNext;
    }

    private Match? TryMatch(Regex token)
    {
        var match = token.Match(pattern, _position);
        _position += match.Length;
        return match.Success ? match : null;
    }

    private FormatException ErrorFrom(int start, string kind) =>
        new($"{kind}: {pattern[start.._position]}");

    // Braces that hold no valid repetition count are literal characters.
    [GeneratedRegex(@"\G([*+?]|\{(?<min>0|[1-9][0-9]{0,8})(,(?<max>0|[1-9][0-9]{0,8})?)?\})\??")]
    private static partial Regex Repetition();

    // A single digit other than 0 would be a backreference.
    [GeneratedRegex(@"\G([0-7]{2,3}|0|x(?<hex>[0-9a-fA-F]{2})"
        + @"|x\{0*(?<hex>10[0-9a-fA-F]{4}|[0-9a-fA-F]{1,5})\})")]
    private static partial Regex NumericEscape();
}
