using System.Globalization;

namespace MesosMock.Simulation.Configuration;

/// <summary>The text form of shares: <c>0.3</c> or <c>30%</c>.</summary>
internal static class RatioText
{
    /// <summary>Parses a ratio such as <c>0.3</c> or <c>30%</c>.</summary>
    /// <param name="text">A number or a percentage.</param>
    /// <param name="value">The fraction; 0 when there is an error.</param>
    /// <returns>Whether the text is a share from 0 to 1.</returns>
    public static bool TryParse(string text, out double value) =>
        TryParseNumber(text, out value) && value is >= 0 and <= 1;

    /// <summary>Reads any finite number; <c>150%</c> is 1.5.</summary>
    internal static bool TryParseNumber(string text, out double value) =>
        TryParseAnyNumber(text, out value) && double.IsFinite(value);

    /// <summary>Reads any number, even infinity or NaN.</summary>
    internal static bool TryParseAnyNumber(string text, out double value)
    {
        // The limit for a parsed percentage; a much larger one would overflow a C# decimal.
        const double PercentMax = 1e9;
        var isPercent = text.EndsWith('%');
        var digits = isPercent ? text[..^1] : text;
        var isNumber = double.TryParse(
            digits, NumberStyles.Float, CultureInfo.InvariantCulture, out value);
        if (isPercent && Math.Abs(value) < PercentMax)
        {
            // Divided as a decimal, so that 30% equals 0.3 exactly.
            value = (double)((decimal)value / 100);
        }

        return isNumber;
    }
}
