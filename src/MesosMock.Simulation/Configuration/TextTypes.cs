using System.Globalization;
using System.Text.Json;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Configuration;

/// <summary>The types of values that action lines, configuration files and faults take.</summary>
internal static class TextTypes
{
    public static TextType<bool> Boolean { get; } = new(
        "true or false", ReadBoolean)
    {
        Words = ["true", "false"],
    };

    /// <summary>A value type that accepts a fraction from 0 to 1.</summary>
    public static TextType<double> Ratio { get; } = new(
        "a number from 0 to 1, or percent such as \"30%\"", ReadRatio);

    public static TextType<TimeSpan> Duration { get; } = DurationFrom(TimeSpan.Zero);

    public static TextType<DurationDistribution> Distribution { get; } = new(
        DurationText.DistributionAllowed, ReadDistribution)
    {
        Brief = "a duration or a distribution",
    };

    /// <summary>The value type of a mode, which says how many targets to affect. The user's text is
    /// kept.</summary>
    public static TextType<string> Mode { get; } = Text(
        TargetMode.Allowed,
        text => TargetMode.TryParse(text, out _) ? null : $"\"{text}\" is unknown");

    public static TextType<TaskState> State { get; } =
        Name<TaskState>("a state", string.Join(", ", EnumNames<TaskState>.All));

    public static TextType<TaskStatusReason> Reason { get; } =
        Name<TaskStatusReason>(
            "a reason", "a reason such as \"REASON_CONTAINER_LIMITATION_MEMORY\"");

    public static TextType<TimeSpan> DurationFrom(TimeSpan least)
    {
        var allowed = DurationText.DurationAllowed;
        if (least != TimeSpan.Zero)
        {
            allowed += $", at least {DurationText.Format(least)}";
        }

        return new TextType<TimeSpan>(allowed, Read);

        string? Read(string text, out TimeSpan value)
        {
            if (!DurationText.TryParse(text, out value, out var error))
            {
                return error;
            }

            return value < least ? $"is shorter than {DurationText.Format(least)}" : null;
        }
    }

    public static TextType<TimeSpan> DurationBetween(TimeSpan least, TimeSpan most)
    {
        var type = DurationFrom(least);
        var longest = DurationText.Format(most);
        return new TextType<TimeSpan>($"{type.Allowed}, at most {longest}", Read);

        string? Read(string text, out TimeSpan value)
        {
            if (type.Read(text, out value) is { } error)
            {
                return error;
            }

            return value > most ? $"is longer than {longest}" : null;
        }
    }

    public static TextType<long> Long(long least, long most)
    {
        return new TextType<long>($"an integer from {least} to {most}", Read);

        string? Read(string text, out long value)
        {
            var isNumber = long.TryParse(
                text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out value);
            return isNumber ? CheckRange(value, least, most) : $"\"{text}\" is not a number";
        }
    }

    public static TextType<int> Integer(int least, int most) =>
        Long(least, most).To(value => (int)value);

    public static TextType<double> Number(double least, double most)
    {
        return new TextType<double>($"a number from {least} to {most}", Read);

        string? Read(string text, out double value)
        {
            // Infinity and NaN are reported as out of range.
            var isNumber = RatioText.TryParseAnyNumber(text, out value);
            return isNumber ? CheckRange(value, least, most) : $"\"{text}\" is not a number";
        }
    }

    /// <summary>A type of free text with a validator, which returns an error or null.</summary>
    public static TextType<string> Text(string allowed, Func<string, string?> check)
    {
        return new TextType<string>(allowed, Read);

        string? Read(string text, out string value)
        {
            value = text;
            return check(text);
        }
    }

    /// <summary>A value type that accepts one of the given words.</summary>
    public static TextType<T> Choice<T>(params (string Word, T Meaning)[] choices)
    {
        var words = Array.ConvertAll(choices, choice => choice.Word);
        return new TextType<T>(string.Join(", ", words), Read) { Words = words };

        string? Read(string text, out T value)
        {
            var index = Array.IndexOf(words, text);
            if (index < 0)
            {
                value = choices[0].Meaning;
                return $"\"{text}\" is unknown";
            }

            value = choices[index].Meaning;
            return null;
        }
    }

    /// <summary>A value type that accepts the names of an enum's members, ignoring case.</summary>
    public static TextType<T> Choice<T>()
        where T : struct, Enum
    {
        var words = Array.ConvertAll(Enum.GetNames<T>(), WordOfName);
        return new(string.Join(", ", words), ReadWord) { Words = words };
    }

    /// <summary>The keyword for an enum member: <c>BeforeAccept</c> becomes
    /// before-accept.</summary>
    public static string WordOf<T>(T value)
        where T : struct, Enum =>
        WordOfName(value.ToString());

    // This avoids EnumNames, whose tables .NET compiles anew for each enum. For the enums of all
    // faults, that delayed the first action by 0.8 s.
    private static string WordOfName(string name) =>
        JsonNamingPolicy.KebabCaseLower.ConvertName(name);

    /// <summary>A value type that accepts a Mesos enum name, with or without its prefix.</summary>
    private static TextType<T> Name<T>(string what, string allowed)
        where T : struct, Enum
    {
        return new TextType<T>(allowed, Read) { Nearest = EnumNames<T>.NearestTo };

        string? Read(string text, out T value) =>
            EnumNames<T>.TryParse(text, out value) ? null : $"\"{text}\" is not {what}";
    }

    /// <summary>A value type for a comma-separated list.</summary>
    /// <param name="type">The type of each value.</param>
    /// <param name="allowed">The allowed values, for messages.</param>
    /// <param name="options">Whether the list may be empty.</param>
    public static TextType<IReadOnlyList<T>> List<T>(
        TextType<T> type, string allowed, StringSplitOptions options)
    {
        return new TextType<IReadOnlyList<T>>(allowed, Read) { Nearest = type.Nearest };

        string? Read(string text, out IReadOnlyList<T> value)
        {
            var found = new List<T>();
            value = found;
            foreach (var item in text.Split(',', options | StringSplitOptions.TrimEntries))
            {
                if (type.Read(item, out var element) is { } error)
                {
                    return error;
                }

                found.Add(element);
            }

            return null;
        }
    }

    /// <summary>Whether a text equals the given keyword; <c>off</c> and <c>never</c> count as
    /// equal.</summary>
    public static bool IsWord(string word, string text) =>
        text == word || (DurationText.IsNone(word) && DurationText.IsNone(text));

    /// <summary>Reads true, on or yes, and false, off or no, in any case.</summary>
    private static string? ReadBoolean(string text, out bool value)
    {
        var isTrue = Is("on") || Is("true") || Is("yes");
        var isFalse = Is("off") || Is("false") || Is("no");
        value = isTrue;
        return isTrue || isFalse ? null : $"\"{text}\" is neither true nor false";

        bool Is(string word) => word.Equals(text, StringComparison.OrdinalIgnoreCase);
    }

    private static string? ReadDistribution(string text, out DurationDistribution value)
    {
        var isValid = DurationText.TryParse(text, out DurationDistribution? read, out var error);
        value = read ?? DurationDistribution.Constant(TimeSpan.Zero);
        return isValid ? null : error;
    }

    private static string? ReadWord<T>(string text, out T value)
        where T : struct, Enum
    {
        // Some enums are task states, which may be written with their prefix.
        const string TaskPrefix = "task_";
        var name = text.Replace('-', '_');
        var isKnown = EnumNames<T>.TryParse(name, out value);
        if (!isKnown && name.StartsWith(TaskPrefix, StringComparison.OrdinalIgnoreCase))
        {
            isKnown = EnumNames<T>.TryParse(name[TaskPrefix.Length..], out value);
        }

        return isKnown ? null : $"\"{text}\" is unknown";
    }

    private static string? ReadRatio(string text, out double value)
    {
        if (RatioText.TryParse(text, out value))
        {
            return null;
        }

        var isPlainNumber = !text.EndsWith('%') && RatioText.TryParseNumber(text, out value);
        if (!isPlainNumber)
        {
            return $"\"{text}\" is not a ratio";
        }

        var error = CheckRange(value, 0, 1);
        var looksLikePercent = value is > 1 and <= 100;
        return looksLikePercent ? $"{error}; did you mean \"{text}%\"?" : error;
    }

    /// <summary>The error of a value that is out of range. NaN counts as too low.</summary>
    private static string? CheckRange<T>(T value, T least, T most)
        where T : IComparable<T>
    {
        if (value.CompareTo(least) < 0)
        {
            var isLeastZero = least.Equals(default(T));
            return isLeastZero ? $"{value} is negative" : $"{value} is below {least}";
        }

        return value.CompareTo(most) > 0 ? $"{value} is above {most}" : null;
    }
}

/// <summary>A type of values that are written as text.</summary>
/// <param name="Allowed">The allowed values, for messages.</param>
internal abstract record TextType(string Allowed)
{
    /// <summary>The allowed values in a few words, for tables.</summary>
    public string Brief { get; init; } = Allowed;

    /// <summary>The keywords that this value type accepts, for "did you mean" hints.</summary>
    public IReadOnlyList<string> Words
    {
        init
        {
            var words = value;
            Nearest = text => NearestName.FindAll(text, words);
        }
    }

    /// <summary>Finds values that may have been meant, the nearest first.</summary>
    public Func<string, IReadOnlyList<string>> Nearest { get; init; } = _ => [];

    /// <summary>Returns the error of a value; null if it is valid.</summary>
    public abstract string? Check(string text);

    /// <summary>Adds the allowed values and suggestions to an error message.</summary>
    public string Explain(string error, string text)
    {
        var nearest = Nearest(text);
        var suggestion = nearest.Count > 0 ? $"; did you mean \"{nearest[0]}\"?" : "";
        return $"{error}; allowed: {Allowed}{suggestion}";
    }
}

/// <summary>A type of values that are written as text.</summary>
/// <param name="Allowed">The allowed values, for messages.</param>
/// <param name="Read">Reads a value.</param>
internal sealed record TextType<T>(string Allowed, TextType<T>.Reader Read) : TextType(Allowed)
{
    /// <summary>Reads a value; returns the error, or null if it is valid.</summary>
    public delegate string? Reader(string text, out T value);

    public override string? Check(string text) => Read(text, out _);

    /// <summary>Derives a value type that accepts the same texts and converts the parsed
    /// value.</summary>
    public TextType<TOther> To<TOther>(Func<T, TOther> convert)
    {
        return new TextType<TOther>(Allowed, ReadAndConvert) { Brief = Brief, Nearest = Nearest };

        string? ReadAndConvert(string text, out TOther value)
        {
            var error = Read(text, out var read);
            value = error is null ? convert(read) : default!; // nobody reads it after an error
            return error;
        }
    }

    /// <summary>Extends this type by a word that means null.</summary>
    public TextType<TOther?> Or<TOther>(string word, Func<T, TOther?> toNullable)
    {
        var type = To(toNullable);
        var findNearestValues = Nearest;
        return type with
        {
            Allowed = $"{Allowed}, or \"{word}\"",
            Brief = $"{Brief}, or {word}",
            Nearest = text => [.. findNearestValues(text), .. NearestName.FindAll(text, [word])],
            Read = (string text, out TOther? value) =>
            {
                value = default;
                return TextTypes.IsWord(word, text) ? null : type.Read(text, out value);
            },
        };
    }
}
