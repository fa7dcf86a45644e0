using System.Net;

namespace MesosMock.Configuration.Tables;

/// <summary>The types of configuration values: text types, and how TOML writes them.</summary>
internal static class OptionTypes
{
    private const string Off = "off";

    public static OptionType<bool> Boolean { get; } = new(
        TextTypes.Boolean, value => value is TomlBoolean, value => value ? "true" : "false");

    public static OptionType<double> Ratio { get; } = new(
        TextTypes.Ratio, IsNumberOrText, TomlText.Format);

    public static OptionType<TimeSpan> Duration { get; } = Of(TextTypes.Duration);

    /// <summary>A duration of at least 1 ms, so that timers make progress.</summary>
    public static OptionType<TimeSpan> Interval { get; } =
        Of(TextTypes.DurationFrom(TimeSpan.FromMilliseconds(1)));

    public static OptionType<TimeSpan?> IntervalOrOff { get; } =
        OrWord(Interval, Off, value => (TimeSpan?)value);

    public static OptionType<TimeSpan?> DurationOrOff { get; } =
        OrWord(Duration, Off, value => (TimeSpan?)value);

    /// <summary>A duration, or a distribution to draw it from.</summary>
    public static OptionType<DurationDistribution> Distribution { get; } = new(
        TextTypes.Distribution, IsNumberOrText, value => TomlText.Quote(value.ToString()));

    public static OptionType<DurationDistribution?> DistributionOrOff { get; } =
        OrWord(Distribution, Off, value => value);

    /// <summary>A path of a file; empty text means none.</summary>
    public static OptionType<string?> File { get; } = OptionalText(
        "a path, or \"\" for none",
        text => text.Any(char.IsControl)
            ? "contains a control character; write a path with \\ in "
                + "single quotes, as in 'C:\\logs'"
            : null);

    public static OptionType<IPAddress> IpAddress { get; } = new(
        TextTypes.Text(
            "an IPv4 or IPv6 address such as \"127.0.0.1\"",
            text => IsIpAddress(text) ? null : $"\"{text}\" is not an IP address")
            .To(IPAddress.Parse),
        value => value is TomlString,
        value => TomlText.Quote($"{value}"));

    public static OptionType<string> AnyText { get; } = Text("a text", _ => null);

    public static OptionType<int> Port { get; } = Integer(0, 65535);

    public static OptionType<long> Long(long least, long most) =>
        new(TextTypes.Long(least, most), value => value is TomlInteger, value => $"{value}");

    public static OptionType<int> Integer(int least, int most) =>
        new(TextTypes.Integer(least, most), value => value is TomlInteger, value => $"{value}");

    /// <summary>A duration from one bound to another.</summary>
    public static OptionType<TimeSpan> Between(TimeSpan least, TimeSpan most)
    {
        var type = TextTypes.DurationFrom(least);
        return Of(new(
            $"{type.Allowed}, at most {DurationText.Format(most)}",
            (string text, out TimeSpan value) => type.Read(text, out value)
                ?? (value > most ? $"is longer than {DurationText.Format(most)}" : null)));
    }

    /// <summary>A number, with or without a decimal point.</summary>
    public static OptionType<double> Number(double least, double most) => new(
        TextTypes.Number(least, most),
        value => value is TomlInteger or TomlFloat,
        TomlText.Format);

    /// <summary>Text with a check, which returns an error or null.</summary>
    public static OptionType<string> Text(string allowed, Func<string, string?> check) =>
        Text(TextTypes.Text(allowed, check));

    public static OptionType<string> Text(TextType<string> type) =>
        new(type, value => value is TomlString, TomlText.Quote);

    /// <summary>Text with a check; empty text means none.</summary>
    public static OptionType<string?> OptionalText(
        string allowed, Func<string, string?>? check = null) => new(
            TextTypes.Text(allowed, check ?? (_ => null))
                .To(text => text.Length > 0 ? text : null),
            value => value is TomlString,
            value => TomlText.Quote(value ?? ""));

    /// <summary>One of a few words.</summary>
    public static OptionType<T> Choice<T>(params (string Word, T Meaning)[] choices) => new(
        TextTypes.Choice(choices),
        value => value is TomlString,
        value => TomlText.Quote(
            Array.FindLast(choices, choice => Equals(choice.Meaning, value)).Word));

    /// <summary>An array of texts, or one text with commas between them.</summary>
    public static OptionType<IReadOnlyList<T>> List<T>(OptionType<T> item, string allowed) =>
        new(
            TextTypes.List(item.Text, allowed, StringSplitOptions.RemoveEmptyEntries),
            value => value is TomlString
                || (value is TomlArray array && array.Items.All(item.Takes)),
            values => $"[{string.Join(", ", values.Select(item.Format))}]");

    /// <summary>A value, or a word for null.</summary>
    public static OptionType<TOther?> OrWord<T, TOther>(
        OptionType<T> type, string word, Func<T, TOther?> convert) =>
        new(
            type.Text.Or(word, convert),
            value => type.Takes(value)
                || (value is TomlString text && TextTypes.IsWord(word, text.Value)),
            value => value is T known ? type.Format(known) : TomlText.Quote(word));

    /// <summary>The type of a setting that actions can change as well.</summary>
    /// <param name="like">An example: a ratio, a delay or a switch.</param>
    public static OptionType<RatioValue> Emulated(RatioValue like) => like switch
    {
        RatioValue.Share => Wrap(
            Ratio,
            share => new RatioValue.Share(share),
            value => ((RatioValue.Share)value).Value),
        RatioValue.Delay => Wrap(
            Distribution,
            delay => new RatioValue.Delay(delay),
            value => ((RatioValue.Delay)value).Value),
        _ => Wrap(
            Boolean,
            isOn => new RatioValue.Switch(isOn),
            value => ((RatioValue.Switch)value).IsOn),
    };

    private static OptionType<RatioValue> Wrap<T>(
        OptionType<T> type, Func<T, RatioValue> wrap, Func<RatioValue, T> unwrap) =>
        new(type.Text.To(wrap), type.Takes, value => type.Format(unwrap(value)));

    private static OptionType<TimeSpan> Of(TextType<TimeSpan> type) =>
        new(type, IsNumberOrText, value => TomlText.Quote(DurationText.Format(value)));

    private static bool IsNumberOrText(TomlValue value) =>
        value is TomlInteger or TomlFloat or TomlString;

    private static bool IsIpAddress(string text)
    {
        // .NET also accepts "1" and "127.1", which are probably errors.
        return IPAddress.TryParse(text, out var address)
            && (text.Contains(':', StringComparison.Ordinal) || address.ToString() == text);
    }
}

/// <summary>The type of a configuration value.</summary>
/// <param name="Text">The type of its text without quotes.</param>
/// <param name="Takes">Whether a value of the file has the right form.</param>
/// <param name="Format">Formats a value as TOML.</param>
internal sealed record OptionType<T>(
    TextType<T> Text, Func<TomlValue, bool> Takes, Func<T, string> Format)
{
    /// <summary>Converts a value of the file.</summary>
    /// <returns>The error and what is allowed; null if the value is valid.</returns>
    public string? Convert(TomlValue value, out T result)
    {
        if (!Takes(value))
        {
            result = default!; // nobody reads it after an error
            return $"is {value.TypeName}; allowed: {Text.Allowed}";
        }

        var text = value is TomlArray array
            ? string.Join(',', array.Items.Select(TomlText.TextOf))
            : TomlText.TextOf(value)!; // no type takes a table
        return Text.Read(text, out result) is { } error ? Text.Explain(error, text) : null;
    }
}
