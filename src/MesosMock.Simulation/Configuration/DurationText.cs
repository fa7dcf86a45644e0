using System.Globalization;
using System.Text.RegularExpressions;

namespace MesosMock.Simulation.Configuration;

/// <summary>
/// The text form of durations and distributions: <c>500ms</c>, <c>15s</c>, <c>2m</c>,
/// <c>1h</c>, <c>7d</c>, <c>5s +- 2s</c>, <c>uniform(1s,9s)</c>, <c>exp(mean=10s)</c>,
/// <c>lognormal(p50=2s,p99=30s)</c>.
/// </summary>
internal static partial class DurationText
{
    /// <summary>The longest duration that the parser accepts.</summary>
    public static readonly TimeSpan Max = TimeSpan.FromDays(3650);

    /// <summary>The allowed plain durations, for error messages.</summary>
    public const string DurationAllowed =
        "seconds as a number, or a string with a unit such as \"500ms\", \"15s\", \"2m\", "
        + "\"1h\", \"7d\"";

    /// <summary>The allowed distributions, for error messages.</summary>
    public const string DistributionAllowed =
        DurationAllowed + ", or \"5s +- 2s\", \"uniform(1s,9s)\", \"exp(mean=10s)\", "
        + "\"lognormal(p50=2s,p99=30s)\"";

    // The placeholder name for a distribution's positional argument.
    private const string Unnamed = "";

    private static readonly (string Suffix, double Seconds)[] Units =
        [("ms", 0.001), ("s", 1), ("m", 60), ("h", 3600), ("d", 86400)];

    // Duration units as in the flags of masters and agents (3rdparty/stout, Duration::parse), and
    // longer forms that users write.
    private static readonly (string Suffix, double Seconds)[] OtherUnits =
    [
        ("secs", 1), ("mins", 60), ("hrs", 3600), ("days", 86400), ("weeks", 604800),
        ("us", 0.000001), ("ns", 0.000000001),
        ("sec", 1), ("second", 1), ("seconds", 1), ("min", 60), ("minute", 60), ("minutes", 60),
        ("hr", 3600), ("hour", 3600), ("hours", 3600), ("day", 86400), ("week", 604800),
        ("w", 604800),
    ];

    private static readonly (string Suffix, long Ticks)[] WrittenUnitsLargestFirst =
    [
        ("d", TimeSpan.TicksPerDay),
        ("h", TimeSpan.TicksPerHour),
        ("m", TimeSpan.TicksPerMinute),
        ("s", TimeSpan.TicksPerSecond),
    ];

    /// <summary>Whether a text means no duration: <c>off</c> or <c>never</c>.</summary>
    /// <param name="text">Any text.</param>
    public static bool IsNone(string text) => text is "off" or "never";

    /// <summary>Reads a plain duration.</summary>
    /// <param name="text">For example <c>1.5s</c>; a bare number is in seconds.</param>
    /// <param name="value">The duration, or 0 s when there is an error.</param>
    /// <param name="error">What is wrong, or empty.</param>
    /// <returns>Whether the text is a duration from 0 s to <see cref="Max"/>.</returns>
    public static bool TryParse(string text, out TimeSpan value, out string error)
    {
        var trimmed = text.AsSpan().Trim();
        foreach (var (suffix, seconds) in Units.Concat(OtherUnits))
        {
            if (trimmed.EndsWith(suffix, StringComparison.Ordinal)
                && TryParseNumber(trimmed[..^suffix.Length], out var number))
            {
                return TryFromSeconds(number * seconds, out value, out error);
            }
        }

        if (TryParseNumber(trimmed, out var bare))
        {
            return TryFromSeconds(bare, out value, out error);
        }

        if (SeveralUnits().Match(text) is { Success: true } parts)
        {
            var sum = 0.0;
            foreach (Capture part in parts.Groups["part"].Captures)
            {
                if (!TryParse(part.Value, out TimeSpan duration, out error))
                {
                    value = TimeSpan.Zero;
                    return false;
                }

                sum += duration.TotalSeconds;
            }

            return TryFromSeconds(sum, out value, out error);
        }

        value = TimeSpan.Zero;
        error = $"\"{text}\" is not a duration";
        return false;
    }

    /// <summary>Reads a number of seconds.</summary>
    /// <param name="seconds">The number.</param>
    /// <param name="value">The duration, or 0 s when there is an error.</param>
    /// <param name="error">What is wrong, or empty.</param>
    /// <returns>Whether the duration is from 0 s to <see cref="Max"/>.</returns>
    public static bool TryFromSeconds(double seconds, out TimeSpan value, out string error)
    {
        error = seconds switch
        {
            double.NaN => "is not a number",
            < 0 => "is negative",
            _ when seconds > Max.TotalSeconds => $"is longer than {Format(Max)}",
            _ => "",
        };
        if (error.Length > 0)
        {
            value = TimeSpan.Zero;
            return false;
        }

        value = TimeSpan.FromTicks((long)Math.Round(seconds * TimeSpan.TicksPerSecond));
        return true;
    }

    /// <summary>Reads a duration or a distribution.</summary>
    /// <param name="text">For example <c>uniform(1s,9s)</c>.</param>
    /// <param name="value">The distribution, or null when there is an error.</param>
    /// <param name="error">What is wrong, or empty.</param>
    /// <returns>Whether the text is a distribution.</returns>
    public static bool TryParse(string text, out DurationDistribution? value, out string error)
    {
        value = null;
        var open = text.IndexOf('(', StringComparison.Ordinal);
        if (open >= 0)
        {
            return TryParseFunction(text, open, out value, out error);
        }

        foreach (var sign in (string[])["+-", "±"])
        {
            var at = text.IndexOf(sign, StringComparison.Ordinal);
            if (at >= 0)
            {
                return TryParseSpread(text[..at], text[(at + sign.Length)..], out value, out error);
            }
        }

        if (!TryParse(text, out TimeSpan constant, out error))
        {
            return false;
        }

        value = DurationDistribution.Constant(constant);
        return true;
    }

    /// <summary>Writes a duration in the largest unit that needs no fraction.</summary>
    /// <param name="value">0 s and above.</param>
    /// <returns>For example <c>90s</c>.</returns>
    public static string Format(TimeSpan value)
    {
        if (value == TimeSpan.Zero)
        {
            return "0s";
        }

        foreach (var (suffix, ticks) in WrittenUnitsLargestFirst)
        {
            if (value.Ticks % ticks == 0)
            {
                return $"{value.Ticks / ticks}{suffix}";
            }
        }

        return value.TotalMilliseconds.ToString("R", CultureInfo.InvariantCulture) + "ms";
    }

    /// <summary>Matches a duration with several units, such as <c>1h30m</c>.</summary>
    [GeneratedRegex(@"^\s*(?:(?<part>[0-9.]+\s*[a-z]+)\s*){2,}$")]
    private static partial Regex SeveralUnits();

    private static bool TryParseNumber(ReadOnlySpan<char> text, out double number)
    {
        const NumberStyles Styles =
            NumberStyles.AllowDecimalPoint | NumberStyles.AllowExponent
            | NumberStyles.AllowLeadingSign | NumberStyles.AllowTrailingWhite;
        return double.TryParse(text, Styles, CultureInfo.InvariantCulture, out number)
            && double.IsFinite(number);
    }

    private static bool TryParseSpread(
        string centreText, string spreadText, out DurationDistribution? value, out string error)
    {
        value = null;
        if (!TryParse(centreText, out TimeSpan centre, out error)
            || !TryParse(spreadText, out TimeSpan spread, out error))
        {
            return false;
        }

        if (spread > centre)
        {
            error = "the spread is larger than the centre, which gives negative durations";
            return false;
        }

        value = DurationDistribution.Uniform(centre - spread, centre + spread);
        return true;
    }

    private static bool TryParseFunction(
        string text, int open, out DurationDistribution? value, out string error)
    {
        value = null;
        var malformed = $"\"{text}\" is not a distribution";
        var trimmed = text.TrimEnd();
        if (!trimmed.EndsWith(')'))
        {
            error = malformed;
            return false;
        }

        var function = text[..open].Trim();
        string[] names = function switch
        {
            "uniform" => [Unnamed, Unnamed],
            "exp" => ["mean"],
            "lognormal" => ["p50", "p99"],
            _ => [],
        };
        var arguments = trimmed[(open + 1)..^1].Split(',');
        var isKnownFunction = names.Length > 0;
        if (!isKnownFunction || arguments.Length != names.Length)
        {
            error = malformed;
            return false;
        }

        var values = new TimeSpan[names.Length];
        for (var i = 0; i < names.Length; i++)
        {
            if (!TryParseArgument(arguments[i], names[i], out values[i], out error))
            {
                return false;
            }
        }

        error = CheckArguments(function, values);
        if (error.Length > 0)
        {
            return false;
        }

        value = function switch
        {
            "uniform" => DurationDistribution.Uniform(values[0], values[1]),
            "exp" => DurationDistribution.Exponential(values[0]),
            _ => DurationDistribution.LogNormal(values[0], values[1]),
        };
        return true;
    }

    /// <returns>What is wrong, or empty.</returns>
    private static string CheckArguments(string function, TimeSpan[] values) => function switch
    {
        "uniform" or "lognormal" when values[1] < values[0] =>
            "the second bound is below the first",
        "exp" when values[0] == TimeSpan.Zero => "the mean is 0",
        "lognormal" when values[0] == TimeSpan.Zero => "the median is 0",
        _ => "",
    };

    private static bool TryParseArgument(
        string argument, string name, out TimeSpan value, out string error)
    {
        value = TimeSpan.Zero;
        var text = argument;
        if (name != Unnamed)
        {
            var equals = argument.IndexOf('=', StringComparison.Ordinal);
            if (equals < 0 || argument[..equals].Trim() != name)
            {
                error = $"\"{argument.Trim()}\" is not \"{name}=DURATION\"";
                return false;
            }

            text = argument[(equals + 1)..];
        }

        return TryParse(text, out value, out error);
    }
}
