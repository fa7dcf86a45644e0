using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Numerics;
using System.Text;
using System.Text.Json;

namespace MesosMock.Protocol.Json;

/// <summary>
/// Reads each kind of field from plain JSON only. It rejects everything else, even what Mesos
/// accepts: the lenient reader decides those cases. The caller has checked that the text is valid
/// UTF-8, so no string makes the reader throw.
/// </summary>
internal static class JsonInput
{
    // A shorter number without an exponent always fits a double.
    private const int NumberLengthMax = 300;

    /// <summary>
    /// Moves to the value of the next property; false at the end of the object. The name is empty
    /// if it contains escapes, since no field name does.
    /// </summary>
    public static bool NextProperty(ref Utf8JsonReader reader, out ReadOnlySpan<byte> name)
    {
        name = default;
        if (!reader.Read() || reader.TokenType == JsonTokenType.EndObject)
        {
            return false;
        }

        name = reader.ValueIsEscaped ? default : reader.ValueSpan;
        return reader.Read();
    }

    public static bool TryRead(ref Utf8JsonReader reader, out string? value)
    {
        value = null;
        if (reader.TokenType == JsonTokenType.String && IsPlainString(in reader))
        {
            value = reader.ValueIsEscaped
                ? reader.GetString()
                : Encoding.UTF8.GetString(reader.ValueSpan);
            return true;
        }

        return reader.TokenType == JsonTokenType.Null;
    }

    public static bool TryRead(ref Utf8JsonReader reader, out Bytes? value)
    {
        value = null;
        if (reader.TokenType == JsonTokenType.String
            && !reader.ValueIsEscaped
            && reader.TryGetBytesFromBase64(out var bytes))
        {
            value = Bytes.Own(bytes);
            return true;
        }

        return reader.TokenType == JsonTokenType.Null;
    }

    public static bool TryRead(ref Utf8JsonReader reader, out bool? value)
    {
        value = reader.TokenType switch
        {
            JsonTokenType.True => true,
            JsonTokenType.False => false,
            _ => null,
        };
        return value is not null || reader.TokenType == JsonTokenType.Null;
    }

    public static bool TryRead(ref Utf8JsonReader reader, out double? value)
    {
        value = null;
        if (reader.TokenType == JsonTokenType.Number
            && TryGetNearest(in reader, out var number)
            && double.IsFinite(number)
            && !IsNegativeZero(number))
        {
            value = number;
            return true;
        }

        return reader.TokenType == JsonTokenType.Null;
    }

    /// <summary>
    /// Reads an integer of any type. Mesos reads numbers above the signed range as doubles, so
    /// they are left to the lenient reader.
    /// </summary>
    public static bool TryRead<T>(ref Utf8JsonReader reader, out T? value)
        where T : struct, IBinaryInteger<T>
    {
        value = null;
        if (reader.TokenType != JsonTokenType.Number || !reader.TryGetInt64(out var number))
        {
            return reader.TokenType == JsonTokenType.Null;
        }

        var clamped = T.CreateSaturating(number);
        var isInRange = long.CreateSaturating(clamped) == number;
        if (isInRange)
        {
            value = clamped;
        }

        return isInRange;
    }

    public static bool TryReadItems(
        ref Utf8JsonReader reader, out RepeatedBuilder<string> items) =>
        TryReadItems(ref reader, TryReadStringItem, out items);

    public static bool TryReadItems(ref Utf8JsonReader reader, out RepeatedBuilder<uint> items) =>
        TryReadItems(ref reader, TryReadNumberItem, out items);

    public static bool TryReadItems<T>(ref Utf8JsonReader reader, out RepeatedBuilder<T> items)
        where T : IWireMessage<T> =>
        TryReadItems(
            ref reader,
            static (ref reader, [MaybeNullWhen(false)] out item) =>
                T.TryReadJson(ref reader, out item),
            out items);

    /// <summary>Reads a list with the method that reads one item, which must not be null.</summary>
    public static bool TryReadItems<T>(
        ref Utf8JsonReader reader, JsonItemReader<T> read, out RepeatedBuilder<T> items)
    {
        items = default;
        if (reader.TokenType != JsonTokenType.StartArray)
        {
            return reader.TokenType == JsonTokenType.Null;
        }

        while (reader.Read() && reader.TokenType != JsonTokenType.EndArray)
        {
            if (!read(ref reader, out var item))
            {
                return false;
            }

            items.Add(item);
        }

        return true;
    }

    /// <summary>Skips the value of an unknown property. Even there Mesos rejects a number that does
    /// not fit a double, so a large number is left to the lenient reader.</summary>
    public static bool TrySkip(ref Utf8JsonReader reader, scoped ReadOnlySpan<byte> name)
    {
        if (name.IsEmpty)
        {
            // Do not skip a JSON property with an empty name: NextProperty returns an escaped name
            // as empty, and it may be that of a known field.
            return false;
        }

        IgnoredNames.PassOver();
        var depth = reader.CurrentDepth;
        while (IsSkippable(in reader))
        {
            if (IsLastTokenOfValue(in reader, depth) || !reader.Read())
            {
                return true;
            }
        }

        return false;
    }

    private static bool TryReadStringItem(
        ref Utf8JsonReader reader, [MaybeNullWhen(false)] out string item) =>
        TryRead(ref reader, out item) && item is not null;

    private static bool TryReadNumberItem(ref Utf8JsonReader reader, out uint item)
    {
        var isRead = TryRead(ref reader, out uint? value);
        item = value.GetValueOrDefault();
        return isRead && value is not null;
    }

    private static bool IsNegativeZero(double number) => number == 0 && double.IsNegative(number);

    private static bool IsLastTokenOfValue(in Utf8JsonReader reader, int depth) =>
        reader.CurrentDepth == depth
        && reader.TokenType is not (JsonTokenType.StartObject or JsonTokenType.StartArray);

    private static bool IsSkippable(in Utf8JsonReader reader) => reader.TokenType switch
    {
        JsonTokenType.Number =>
            reader.ValueSpan.Length < NumberLengthMax && !reader.ValueSpan.ContainsAny("eE"u8),
        JsonTokenType.String or JsonTokenType.PropertyName => IsPlainString(in reader),
        _ => true,
    };

    /// <summary>Whether a string has no <c>\u</c> escape. That could be half a surrogate pair, so
    /// it is left to the lenient reader.</summary>
    private static bool IsPlainString(in Utf8JsonReader reader) =>
        !reader.ValueIsEscaped || reader.ValueSpan.IndexOf("\\u"u8) < 0;

    // Utf8JsonReader.TryGetDouble misses the nearest double by one for some long numbers, such as
    // 4043664617599776000.0.
    private static bool TryGetNearest(in Utf8JsonReader reader, out double number) =>
        double.TryParse(
            reader.ValueSpan, NumberStyles.Float, CultureInfo.InvariantCulture, out number);
}

/// <summary>Reads one item of a JSON array; false if it is null or needs the lenient
/// reader.</summary>
internal delegate bool JsonItemReader<T>(
    ref Utf8JsonReader reader, [MaybeNullWhen(false)] out T item);

/// <summary>A mistake in JSON that a user wrote, and its position.</summary>
/// <param name="Line">The line; 1 is the first.</param>
/// <param name="Column">The character in the line; 1 is the first.</param>
/// <param name="Message">The error message.</param>
internal sealed record JsonProblem(int Line, int Column, string Message)
{
    /// <summary>The unknown name; null for other mistakes.</summary>
    public string? Given { get; init; }

    /// <summary>The names that would be valid in place of the unknown one.</summary>
    public IReadOnlyList<string> Known { get; init; } = [];
}
