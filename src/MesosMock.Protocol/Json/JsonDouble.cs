using System.Buffers.Text;

namespace MesosMock.Protocol.Json;

/// <summary>
/// Lays out doubles as rapidjson's <c>internal/dtoa.h</c> does: the shortest digits that read
/// back to the same value, always with a fraction or an exponent.
/// </summary>
internal static class JsonDouble
{
    /// <summary>Integers below this are exact and are formatted as integers.</summary>
    private const double ExactIntegerMax = 1e15;

    /// <summary>The most digits before the point that are written without an exponent.</summary>
    private const int PlainDigitsMax = 21;

    /// <summary>Values down to this power of ten are written without an exponent.</summary>
    private const int PlainExponentMin = -6;

    private const int DigitsMax = 24;

    private const int Million = 1_000_000;

    /// <summary>Below this magnitude, adjacent doubles are less than a millionth apart.</summary>
    private const double MillionthsMax = 4e9;

    /// <summary>Writes the value; the span must hold 40 bytes.</summary>
    public static int Format(double value, Span<byte> output)
    {
        if (double.IsNaN(value))
        {
            return Copy("NaN"u8, output);
        }

        if (double.IsInfinity(value))
        {
            var text = value > 0 ? "\"Infinity\""u8 : "\"-Infinity\""u8;
            return Copy(text, output);
        }

        var used = 0;
        if (double.IsNegative(value))
        {
            output[used++] = (byte)'-';
            value = -value;
        }

        if (value < ExactIntegerMax && value == Math.Floor(value))
        {
            Utf8Formatter.TryFormat((long)value, output[used..], out var written);
            used += written;
            return used + Copy(".0"u8, output[used..]);
        }

        var millionths = (long)((value * Million) + 0.5); // rounds to the nearest
        var rounded = millionths / (double)Million;
        var hasSixDecimalsAtMost = value < MillionthsMax && rounded == value;
        if (hasSixDecimalsAtMost)
        {
            return used + FormatMillionths(millionths, output[used..]);
        }

        return used + FormatDigits(value, output[used..]);
    }

    /// <summary>
    /// Fast path for numbers with at most six decimals, such as timestamps and amounts; their
    /// digits are already the shortest. The general search took 13 % of the time of a large
    /// GET_STATE.
    /// </summary>
    private static int FormatMillionths(long millionths, Span<byte> output)
    {
        var (whole, fraction) = Math.DivRem(millionths, Million);
        Utf8Formatter.TryFormat(whole, output, out var point);

        // Adding a million pads the fraction to six digits. The point overwrites the leading 1.
        Utf8Formatter.TryFormat(Million + fraction, output[point..], out var length);
        output[point] = (byte)'.';
        return output[..(point + length)].TrimEnd((byte)'0').Length;
    }

    private static int FormatDigits(double value, Span<byte> output)
    {
        Span<byte> digits = stackalloc byte[DigitsMax];
        var (count, point) = WriteDigits(value, digits);
        digits = digits[..count];

        var needsExponent = point is > PlainDigitsMax or <= PlainExponentMin;
        if (needsExponent)
        {
            return Scientific(digits, exponent: point - 1, output); // 1.2e30
        }

        if (point >= digits.Length)
        {
            return Integer(digits, point, output); // 1200.0
        }

        if (point > 0)
        {
            return Decimal(digits, point, output); // 1.2
        }

        return Fraction(digits, point, output); // 0.0012
    }

    /// <summary>Writes the significant digits, and finds the position of the point.</summary>
    /// <remarks>For the digits 12, the position is 4 in 1200, and -2 in 0.0012.</remarks>
    private static (int Count, int Point) WriteDigits(double value, Span<byte> digits)
    {
        Span<byte> text = stackalloc byte[40];
        value.TryFormat(text, out var length, "R");
        var mantissa = text[..length];
        var exponent = 0;
        var exponentMark = mantissa.IndexOf((byte)'E');
        if (exponentMark >= 0)
        {
            mantissa = text[..exponentMark];
            exponent = ParseExponent(text[(exponentMark + 1)..length]);
        }

        var dot = mantissa.IndexOf((byte)'.');
        var digitsBeforeDot = dot >= 0 ? dot : mantissa.Length;
        var leadingZeros = 0;
        var count = 0;
        foreach (var character in mantissa)
        {
            if (character == '0' && count == 0)
            {
                leadingZeros++;
            }
            else if (character != '.')
            {
                digits[count++] = character;
            }
        }

        while (count > 1 && digits[count - 1] == '0')
        {
            count--;
        }

        var point = digitsBeforeDot - leadingZeros + exponent;
        return (count, point);
    }

    private static int ParseExponent(ReadOnlySpan<byte> text)
    {
        var withoutPlus = text[0] == '+' ? text[1..] : text;
        return Utf8Parser.TryParse(withoutPlus, out int exponent, out _) ? exponent : 0;
    }

    private static int Integer(ReadOnlySpan<byte> digits, int point, Span<byte> output)
    {
        digits.CopyTo(output);
        output[digits.Length..point].Fill((byte)'0');
        return point + Copy(".0"u8, output[point..]);
    }

    private static int Decimal(ReadOnlySpan<byte> digits, int point, Span<byte> output)
    {
        digits[..point].CopyTo(output);
        output[point] = (byte)'.';
        digits[point..].CopyTo(output[(point + 1)..]);
        return digits.Length + 1;
    }

    private static int Fraction(ReadOnlySpan<byte> digits, int point, Span<byte> output)
    {
        var zeros = -point;
        var used = Copy("0."u8, output);
        output.Slice(used, zeros).Fill((byte)'0');
        used += zeros;
        return used + Copy(digits, output[used..]);
    }

    private static int Scientific(ReadOnlySpan<byte> digits, int exponent, Span<byte> output)
    {
        var used = 0;
        output[used++] = digits[0];
        if (digits.Length > 1)
        {
            output[used++] = (byte)'.';
            used += Copy(digits[1..], output[used..]);
        }

        output[used++] = (byte)'e';
        Utf8Formatter.TryFormat(exponent, output[used..], out var written);
        return used + written;
    }

    private static int Copy(ReadOnlySpan<byte> text, Span<byte> output)
    {
        text.CopyTo(output);
        return text.Length;
    }
}
