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

    public static OptionType<TimeSpan> Duration { get; } = FromDuration(TextTypes.Duration);

    /// <summary>An option whose value is a duration of at least 1 ms, so that timers make
    /// progress.</summary>
    public static OptionType<TimeSpan> Interval { get; } =
        FromDuration(TextTypes.DurationFrom(TimeSpan.FromMilliseconds(1)));

    public static OptionType<TimeSpan?> IntervalOrOff { get; } =
        OrWord(Interval, Off, value => (TimeSpan?)value);

    public static OptionType<TimeSpan?> DurationOrOff { get; } =
        OrWord(Duration, Off, value => (TimeSpan?)value);

    /// <summary>An option whose value is a duration, or a distribution to draw it from.</summary>
    public static OptionType<DurationDistribution> Distribution { get; } = new(
        TextTypes.Distribution, IsNumberOrText, value => TomlText.Quote(value.ToString()));

    public static OptionType<DurationDistribution?> DistributionOrOff { get; } =
        OrWord(Distribution, Off, toNullable: value => value);

    /// <summary>An option whose value is a file path; empty text means none.</summary>
    public static OptionType<string?> File { get; } = OptionalText(
        "a path, or \"\" for none",
        text => text.Any(char.IsControl)
            ? "contains a control character; write a path with \\ in "
                + "single quotes, as in 'C:\\logs'"
            : null);

    public static OptionType<IPAddress> IpAddress { get; } = new(
        Text: IpAddressText().To(IPAddress.Parse),
        Takes: value => value is TomlString,
        Format: value => TomlText.Quote($"{value}"));

    public static OptionType<string> AnyText { get; } = Text("a text");

    public static OptionType<int> Port { get; } = Integer(0, 65535);

    public static OptionType<long> Long(long least, long most) =>
        new(TextTypes.Long(least, most), value => value is TomlInteger, value => $"{value}");

    public static OptionType<int> Integer(int least, int most) =>
        new(TextTypes.Integer(least, most), value => value is TomlInteger, value => $"{value}");

    /// <summary>An option whose value is a duration between two bounds.</summary>
    public static OptionType<TimeSpan> Between(TimeSpan least, TimeSpan most) =>
        FromDuration(TextTypes.DurationBetween(least, most));

    /// <summary>An option whose value is a number, with or without a decimal point.</summary>
    public static OptionType<double> Number(double least, double most) => new(
        TextTypes.Number(least, most),
        value => value is TomlInteger or TomlFloat,
        TomlText.Format);

    /// <summary>A text option without validation.</summary>
    public static OptionType<string> Text(string allowed) => Text(allowed, AcceptAny);

    /// <summary>A text option with a validator, which returns an error or null.</summary>
    public static OptionType<string> Text(string allowed, Func<string, string?> check) =>
        Text(TextTypes.Text(allowed, check));

    public static OptionType<string> Text(TextType<string> type) =>
        new(type, value => value is TomlString, TomlText.Quote);

    /// <summary>A text option with a validator; empty text means no value.</summary>
    public static OptionType<string?> OptionalText(
        string allowed, Func<string, string?>? check = null)
    {
        var type = TextTypes.Text(allowed, check ?? AcceptAny);
        return new(
            Text: type.To(text => text.Length > 0 ? text : null),
            Takes: value => value is TomlString,
            Format: value => TomlText.Quote(value ?? ""));
    }

    /// <summary>An option whose value is one of a fixed list of words.</summary>
    public static OptionType<T> Choice<T>(params (string Word, T Meaning)[] choices)
    {
        return new(TextTypes.Choice(choices), value => value is TomlString, Format);

        string Format(T value)
        {
            var chosen = Array.FindLast(choices, choice => Equals(choice.Meaning, value));
            return TomlText.Quote(chosen.Word);
        }
    }

    /// <summary>An option whose value is a list: a TOML array of texts, or one comma-separated
    /// text.</summary>
    public static OptionType<IReadOnlyList<T>> List<T>(OptionType<T> item, string allowed) =>
        new(
            Text: TextTypes.List(item.Text, allowed, StringSplitOptions.RemoveEmptyEntries),
            Takes: value => value is TomlString || IsArrayOf(item, value),
            Format: values => $"[{string.Join(", ", values.Select(item.Format))}]");

    /// <summary>An option that accepts either a value or a keyword that means null.</summary>
    public static OptionType<TOther?> OrWord<T, TOther>(
        OptionType<T> type, string word, Func<T, TOther?> toNullable) =>
        new(
            Text: type.Text.Or(word, toNullable),
            Takes: value => type.Takes(value) || IsWord(word, value),
            Format: value => value is T known ? type.Format(known) : TomlText.Quote(word));

    /// <summary>The type of a setting that actions can change as well.</summary>
    /// <param name="example">An example: a ratio, a delay, an amount or a switch.</param>
    public static OptionType<RatioValue> Emulated(RatioValue example) => example switch
    {
        RatioValue.Share => Wrap(
            Ratio,
            share => new RatioValue.Share(share),
            value => ((RatioValue.Share)value).Value),
        RatioValue.Delay => Wrap(
            Distribution,
            delay => new RatioValue.Delay(delay),
            value => ((RatioValue.Delay)value).Value),
        RatioValue.Amount { IsWhole: true } => Wrap(
            Integer(0, int.MaxValue),
            count => new RatioValue.Amount(count, IsWhole: true),
            value => (int)((RatioValue.Amount)value).Value),
        RatioValue.Amount => Wrap(
            Number(0, int.MaxValue),
            amount => new RatioValue.Amount(amount, IsWhole: false),
            value => ((RatioValue.Amount)value).Value),
        _ => Wrap(
            Boolean,
            isOn => new RatioValue.Switch(isOn),
            value => ((RatioValue.Switch)value).IsOn),
    };

    private static OptionType<RatioValue> Wrap<T>(
        OptionType<T> type, Func<T, RatioValue> wrap, Func<RatioValue, T> unwrap) =>
        new(type.Text.To(wrap), type.Takes, value => type.Format(unwrap(value)));

    private static OptionType<TimeSpan> FromDuration(TextType<TimeSpan> type) =>
        new(type, IsNumberOrText, value => TomlText.Quote(DurationText.Format(value)));

    private static string? AcceptAny(string text) => null;

    private static bool IsArrayOf<T>(OptionType<T> item, TomlValue value) =>
        value is TomlArray array && array.Items.All(item.Takes);

    private static bool IsWord(string word, TomlValue value) =>
        value is TomlString text && TextTypes.IsWord(word, text.Value);

    private static bool IsNumberOrText(TomlValue value) =>
        value is TomlInteger or TomlFloat or TomlString;

    private static TextType<string> IpAddressText() => TextTypes.Text(
        "an IPv4 or IPv6 address such as \"127.0.0.1\"",
        text => IsIpAddress(text) ? null : $"\"{text}\" is not an IP address");

    private static bool IsIpAddress(string text)
    {
        // .NET also parses "1" and "127.1" as IP addresses, but they are probably typos.
        var isIpv6 = text.Contains(':', StringComparison.Ordinal);
        return IPAddress.TryParse(text, out var address) && (isIpv6 || address.ToString() == text);
    }
}

/// <summary>The type of a configuration value.</summary>
/// <param name="Text">The type of the value's text, without quotes.</param>
/// <param name="Takes">Whether a value of the file has the right form.</param>
/// <param name="Format">Formats a value as TOML.</param>
internal sealed record OptionType<T>(
    TextType<T> Text, Func<TomlValue, bool> Takes, Func<T, string> Format)
{
    /// <summary>Converts a TOML value from the configuration file to the option's type.</summary>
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
        var error = Text.Read(text, out result);
        return error is null ? null : Text.Explain(error, text);
    }
}
