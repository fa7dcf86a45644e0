namespace MesosMock.Simulation.Faults;

/// <summary>The options that every rule has, whatever its fault.</summary>
internal static class FaultSettings
{
    private static readonly FaultSetting[] Targets =
    [
        new FaultSetting<string?>(
            new("target", ParameterType.Text, "a selector; whatever it applies to without one"),
            rule => rule.Target,
            (rule, value) => rule with { Target = value }),
        new FaultSetting<string>(
            new("mode", ParameterType.Mode, "how many of the selected targets")
            {
                Default = "one",
            },
            rule => rule.Mode,
            (rule, value) => rule with { Mode = value }),
        new FaultSetting<double>(
            new("probability", ParameterType.Number, "that an opportunity fires")
            {
                Default = "1",
                Range = "0..1",
            },
            rule => rule.Probability,
            (rule, value) => rule with { Probability = value }),
    ];

    private static readonly FaultSetting[] Times =
    [
        new FaultSetting<TimeSpan?>(
            new("at", ParameterType.Duration, "until it fires by itself") { TakesNever = true },
            rule => rule.At,
            (rule, value) => rule with { At = value }),
        new FaultSetting<DurationDistribution?>(
            new("every", ParameterType.Distribution, "time from one firing to the next")
            {
                TakesNever = true,
            },
            rule => rule.Every,
            (rule, value) => rule with { Every = value }),
    ];

    private static readonly FaultSetting[] Limits =
    [
        new FaultSetting<int>(
            new("skip", ParameterType.Integer, "opportunities that pass first") { Default = "0" },
            rule => rule.Skip,
            (rule, value) => rule with { Skip = value }),
        new FaultSetting<int?>(
            new("max", ParameterType.Integer, "firings after which it is spent")
            {
                TakesNever = true,
            },
            rule => rule.Max,
            (rule, value) => rule with { Max = value }),
        new FaultSetting<TimeSpan>(
            new("cooldown", ParameterType.Duration, "rest after a firing") { Default = "0s" },
            rule => rule.Cooldown,
            (rule, value) => rule with { Cooldown = value }),
    ];

    private static readonly FaultSetting[] States =
    [
        new FaultSetting<TimeSpan?>(
            new("for", ParameterType.Duration, "until it ends by itself") { TakesNever = true },
            rule => rule.For,
            (rule, value) => rule with { For = value }),
        new FaultSetting<bool>(
            new("dry-run", ParameterType.Flag, "firings are only journaled"),
            rule => rule.DryRun,
            (rule, value) => rule with { DryRun = value }),
        new FaultSetting<bool>(
            new("armed", ParameterType.Flag, "armed at once") { Default = "true" },
            rule => rule.IsArmed,
            (rule, value) => rule with { IsArmed = value }),
    ];

    /// <summary>The options common to all fault rules, in the order of a <c>[[fault]]</c>
    /// table.</summary>
    public static IReadOnlyList<FaultSetting> InFiles { get; } =
        [.. Targets, .. Times, .. Limits, .. States];

    /// <summary>The options common to all fault rules, in the order of the action <c>fault
    /// add</c>.</summary>
    public static IReadOnlyList<FaultSetting> InLines { get; } =
        [.. Targets, .. Limits, .. Times, .. States];
}

/// <summary>An option that every fault rule has.</summary>
/// <param name="Parameter">The option's parameter in action lines.</param>
internal abstract record FaultSetting(ActionParameter Parameter)
{
    /// <summary>The setting's key in files, such as <c>dry_run</c>.</summary>
    public string Key { get; } = Parameter.Name.Replace('-', '_');

    /// <summary>Reads the option's value as action lines write it.</summary>
    /// <returns>The rule with the new value; null if the value is not allowed.</returns>
    public FaultOptions? Read(FaultOptions rule, string text)
    {
        if (Parameter.TakesNever && DurationText.IsNone(text))
        {
            return rule;
        }

        return Parse(text) is { } value ? Write(rule, value) : null;
    }

    protected abstract FaultOptions Write(FaultOptions rule, object value);

    private object? Parse(string text) => Parameter.Type switch
    {
        ParameterType.Number => ReadOrNull(TextTypes.Ratio, text),

        // A limit is switched off with "never", not with 0.
        ParameterType.Integer when Parameter.TakesNever =>
            ReadOrNull(TextTypes.Integer(1, int.MaxValue), text),
        ParameterType.Integer => ReadOrNull(TextTypes.Integer(0, int.MaxValue), text),
        ParameterType.Duration => ReadOrNull(TextTypes.Duration, text),
        ParameterType.Distribution => ReadOrNull(TextTypes.Distribution, text),
        ParameterType.Flag => ReadOrNull(TextTypes.Boolean, text),

        // Pass other values on as text: the fault catalogue validates selectors and target modes.
        _ => text,
    };

    private static object? ReadOrNull<T>(TextType<T> type, string text)
    {
        var error = type.Read(text, out var value);
        return error is null ? value : null;
    }
}

/// <summary>A fault rule option with a typed value.</summary>
/// <param name="Parameter">The option's parameter in action lines.</param>
/// <param name="Get">Returns the option's value in a rule.</param>
/// <param name="Set">Returns the rule with another value.</param>
internal sealed record FaultSetting<T>(
    ActionParameter Parameter,
    Func<FaultOptions, T> Get,
    Func<FaultOptions, T, FaultOptions> Set) : FaultSetting(Parameter)
{
    protected override FaultOptions Write(FaultOptions rule, object value) =>
        Set(rule, (T)value);
}
