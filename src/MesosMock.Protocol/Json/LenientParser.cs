using System.Globalization;
using System.Text;

namespace MesosMock.Protocol.Json;

/// <summary>
/// Parses JSON into a tree as Mesos does, with picojson 1.3.0 under
/// 3rdparty/stout/include/stout/json.hpp (JSON::parse). It accepts the same texts and reports the
/// same errors.
/// </summary>
internal ref struct LenientParser(ReadOnlySpan<byte> input)
{
    /// <summary>The deepest JSON nesting that Mesos accepts (json.hpp:
    /// STOUT_JSON_MAX_DEPTH).</summary>
    public const int DepthMax = 200;

    private TextCursor cursor = new(input);
    private bool isOutOfRange;

    /// <summary>Parses a whole JSON text.</summary>
    /// <returns>Null and the tree, or the error.</returns>
    public static ErrorText? Parse(ReadOnlySpan<byte> text, out JsonNode root)
    {
        if (ItemLimit.IsExceededByJson(text))
        {
            root = JsonNode.Null;
            return ItemLimit.Refusal;
        }

        var parser = new LenientParser(text);
        if (!parser.TryParseValue(DepthMax, out root))
        {
            if (parser.isOutOfRange)
            {
                return "Value out of range";
            }

            var line = parser.cursor.Line;
            var place = PlaceAfter(text[..Math.Max(0, parser.cursor.Position - 1)]);
            return new(
                $"syntax error at line {line} near: {parser.cursor.ReadRestOfLine()}",
                $"syntax error at {place}");
        }

        var textEnd = text.LastIndexOfAnyExcept(" \t\n\r"u8) + 1;
        var position = parser.cursor.Position;
        if (position == textEnd)
        {
            return null;
        }

        // If the text is a number and blanks, the parser has read the first blank to find the end
        // of the number. Mesos reports that as an error, too.
        const string Trailing = "Parsed JSON included non-whitespace trailing characters";
        var rest = position < textEnd ? text[position..textEnd] : text[position..];
        return new(
            $"{Trailing}: {Encoding.UTF8.GetString(rest)}",
            $"{Trailing} at {PlaceAfter(text[..position])}");
    }

    private static string PlaceAfter(ReadOnlySpan<byte> before)
    {
        var line = before.Count((byte)'\n') + 1;
        var ofLine = before[(before.LastIndexOf((byte)'\n') + 1)..];
        return $"line {line}, column {Encoding.UTF8.GetCharCount(ofLine) + 1}";
    }

    private bool TryParseValue(int depthLeft, out JsonNode node)
    {
        node = JsonNode.Null;
        cursor.SkipBlanks();
        var first = cursor.Next();
        switch (first)
        {
            case 'n':
                return cursor.TryReadWord("ull"u8);
            case 'f':
                node = new JsonNode { Kind = JsonNodeKind.Boolean, Integer = 0 };
                return cursor.TryReadWord("alse"u8);
            case 't':
                node = new JsonNode { Kind = JsonNodeKind.Boolean, Integer = 1 };
                return cursor.TryReadWord("rue"u8);
            case '"':
                return TryParseString(out node);
            case '[':
                return depthLeft > 0 && TryParseArray(depthLeft - 1, out node);
            case '{':
                return depthLeft > 0 && TryParseObject(depthLeft - 1, out node);
            case (>= '0' and <= '9') or '-':
                cursor.PushBack();
                return TryParseNumber(out node);
            default:
                cursor.PushBack();
                return false;
        }
    }

    private bool TryParseString(out JsonNode node)
    {
        var text = new List<byte>();
        var isParsed = LenientString.TryParse(ref cursor, text);
        node = new JsonNode { Kind = JsonNodeKind.String, Text = [.. text] };
        return isParsed;
    }

    private bool TryParseArray(int depthLeft, out JsonNode node)
    {
        node = new JsonNode { Kind = JsonNodeKind.Array };
        if (cursor.TryReadToken(']'))
        {
            return true;
        }

        do
        {
            if (!TryParseValue(depthLeft, out var item))
            {
                return false;
            }

            node.Items.Add(item);
        }
        while (cursor.TryReadToken(','));
        return cursor.TryReadToken(']');
    }

    private bool TryParseObject(int depthLeft, out JsonNode node)
    {
        node = new JsonNode
        {
            Kind = JsonNodeKind.Object,
            Members = new SortedDictionary<string, JsonNode>(StringComparer.Ordinal),
        };
        if (cursor.TryReadToken('}'))
        {
            return true;
        }

        do
        {
            var name = new List<byte>();
            if (!cursor.TryReadToken('"')
                || !LenientString.TryParse(ref cursor, name)
                || !cursor.TryReadToken(':')
                || !TryParseValue(depthLeft, out var value))
            {
                return false;
            }

            node.Members[Encoding.UTF8.GetString([.. name])] = value;
        }
        while (cursor.TryReadToken(','));
        return cursor.TryReadToken('}');
    }

    /// <summary>
    /// Reads a number as C's <c>strtoimax</c> and then <c>strtod</c> do: with leading zeros, and
    /// without a digit before or after the point.
    /// </summary>
    private bool TryParseNumber(out JsonNode node)
    {
        var text = new StringBuilder();
        var character = cursor.Next();
        while (character is (>= '0' and <= '9') or '+' or '-' or 'e' or 'E' or '.')
        {
            text.Append((char)character);
            character = cursor.Next();
        }

        cursor.PushBack();
        const NumberStyles Integer = NumberStyles.AllowLeadingSign;
        const NumberStyles Float =
            Integer | NumberStyles.AllowDecimalPoint | NumberStyles.AllowExponent;
        var culture = CultureInfo.InvariantCulture;
        if (long.TryParse(text.ToString(), Integer, culture, out var integer))
        {
            node = new JsonNode { Kind = JsonNodeKind.Integer, Integer = integer };
            return true;
        }

        var isParsed = double.TryParse(text.ToString(), Float, culture, out var number);
        node = new JsonNode { Kind = JsonNodeKind.Float, Float = number };
        isOutOfRange = isParsed && !double.IsFinite(number);
        return isParsed && !isOutOfRange;
    }
}

/// <summary>Strings as picojson reads them: any bytes but control characters.</summary>
internal static class LenientString
{
    /// <summary>Reads up to and including the closing quote.</summary>
    public static bool TryParse(ref TextCursor cursor, List<byte> bytes)
    {
        while (true)
        {
            var character = cursor.Next();
            var isEndOrControl = character < ' ';
            if (isEndOrControl)
            {
                cursor.PushBack();
                return false;
            }

            if (character == '"')
            {
                return true;
            }

            if (character != '\\')
            {
                bytes.Add((byte)character);
            }
            else if (!TryParseEscape(ref cursor, bytes))
            {
                return false;
            }
        }
    }

    private static bool TryParseEscape(ref TextCursor cursor, List<byte> bytes)
    {
        var escape = cursor.Next();
        if (escape == 'u')
        {
            return TryParseCodePoint(ref cursor, bytes);
        }

        int? character = escape switch
        {
            '"' or '\\' or '/' => escape,
            'b' => '\b',
            'f' => '\f',
            'n' => '\n',
            'r' => '\r',
            't' => '\t',
            _ => null,
        };
        if (character is null)
        {
            return false;
        }

        bytes.Add((byte)character.Value);
        return true;
    }

    private static bool TryParseCodePoint(ref TextCursor cursor, List<byte> bytes)
    {
        if (!TryParseHex(ref cursor, out var first))
        {
            return false;
        }

        Rune rune;
        if (!char.IsSurrogate(first))
        {
            rune = new Rune(first);
        }
        else if (!TryParseSecondHalf(ref cursor, first, out rune))
        {
            return false;
        }

        Span<byte> encoded = stackalloc byte[4];
        var length = rune.EncodeToUtf8(encoded);
        bytes.AddRange(encoded[..length]);
        return true;
    }

    private static bool TryParseSecondHalf(ref TextCursor cursor, char first, out Rune rune)
    {
        rune = default;
        if (!char.IsHighSurrogate(first))
        {
            return false;
        }

        if (cursor.Next() != '\\' || cursor.Next() != 'u')
        {
            cursor.PushBack();
            return false;
        }

        return TryParseHex(ref cursor, out var second) && Rune.TryCreate(first, second, out rune);
    }

    private static bool TryParseHex(ref TextCursor cursor, out char value)
    {
        value = '\0';
        for (var i = 0; i < 4; i++)
        {
            var character = cursor.Next();
            if (character == TextCursor.End)
            {
                return false;
            }

            if (!char.IsAsciiHexDigit((char)character))
            {
                cursor.PushBack();
                return false;
            }

            value = (char)((value << 4) | HexValue(character));
        }

        return true;
    }

    private static int HexValue(int character) =>
        character <= '9' ? character - '0' : char.ToLowerInvariant((char)character) - 'a' + 10;
}

/// <summary>
/// Reads a JSON text with one character of push-back, and counts lines. Mesos quotes the text at
/// the position of an error, so the position is that of picojson 1.3.0: a character that was pushed
/// back still counts as read.
/// </summary>
internal ref struct TextCursor(ReadOnlySpan<byte> text)
{
    /// <summary>The value that <see cref="Next"/> returns at the end of the text.</summary>
    public const int End = -1;

    private readonly ReadOnlySpan<byte> text = text;
    private int lastCharacter = End;
    private bool isPushedBack;

    /// <summary>The number of bytes read, including one that was pushed back.</summary>
    public int Position { get; private set; }

    /// <summary>The current line, from 1.</summary>
    public int Line { get; private set; } = 1;

    public int Next()
    {
        if (isPushedBack)
        {
            isPushedBack = false;
            return lastCharacter;
        }

        if (Position == text.Length)
        {
            lastCharacter = End;
            return End;
        }

        if (lastCharacter == '\n')
        {
            Line++;
        }

        lastCharacter = text[Position++];
        return lastCharacter;
    }

    /// <summary>Makes <see cref="Next"/> repeat the last character, unless at the end.</summary>
    public void PushBack()
    {
        if (lastCharacter != End)
        {
            isPushedBack = true;
        }
    }

    public void SkipBlanks()
    {
        int character;
        do
        {
            character = Next();
        }
        while (character is ' ' or '\t' or '\n' or '\r');
        PushBack();
    }

    /// <summary>Skips white space, and then consumes the expected character if it comes
    /// next.</summary>
    public bool TryReadToken(char expected)
    {
        SkipBlanks();
        if (Next() == expected)
        {
            return true;
        }

        PushBack();
        return false;
    }

    /// <summary>Reads the word, up to the first character that differs.</summary>
    public bool TryReadWord(ReadOnlySpan<byte> word)
    {
        foreach (var character in word)
        {
            if (Next() != character)
            {
                PushBack();
                return false;
            }
        }

        return true;
    }

    /// <summary>The rest of the current line, without control characters.</summary>
    public string ReadRestOfLine()
    {
        var rest = new List<byte>();
        for (var character = Next(); character is not (End or '\n'); character = Next())
        {
            if (character >= ' ')
            {
                rest.Add((byte)character);
            }
        }

        return Encoding.UTF8.GetString([.. rest]);
    }
}

/// <summary>One value of a JSON text, as the lenient parser keeps it.</summary>
internal sealed class JsonNode
{
    public required JsonNodeKind Kind { get; init; }

    /// <summary>The value of a JSON boolean (0 or 1) or integer.</summary>
    public long Integer { get; init; }

    /// <summary>A number that is not an integer.</summary>
    public double Float { get; init; }

    /// <summary>The bytes of a JSON string after unescaping; they need not be valid
    /// UTF-8.</summary>
    public byte[] Text { get; init; } = [];

    public List<JsonNode> Items { get; init; } = [];

    /// <summary>
    /// The members of an object by name, in the order in which Mesos (a <c>std::map</c>) visits
    /// them. If a name occurs twice, the last member wins.
    /// </summary>
    public SortedDictionary<string, JsonNode> Members { get; init; } = Empty;

    private static SortedDictionary<string, JsonNode> Empty { get; } =
        new(StringComparer.Ordinal);

    public static JsonNode Null { get; } = new() { Kind = JsonNodeKind.Null };
}

/// <summary>The kinds of JSON values; a number remembers whether it was an integer.</summary>
internal enum JsonNodeKind
{
    Null,
    Boolean,

    /// <summary>A number that fits a signed 64-bit integer.</summary>
    Integer,

    /// <summary>A JSON number that is not a signed 64-bit integer.</summary>
    Float,
    String,
    Array,
    Object,
}
