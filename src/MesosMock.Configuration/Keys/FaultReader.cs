namespace MesosMock.Configuration.Keys;

/// <summary>Reads one <c>[[fault]]</c> table.</summary>
internal static class FaultReader
{
    private const string ParameterPrefix = "parameters.";

    private static readonly OptionType<string> Id = OptionTypes.Text(
        "the id of a fault, such as \"update.duplicate\"",
        text => text.Length > 0 && text.All(IsIdCharacter)
            ? null
            : $"\"{text}\" is not the id of a fault");

    private static readonly OptionType<string?> Target = OptionTypes.OptionalText(
        "a selector such as \"agent(S2)\", or \"\" for whatever the fault applies to");

    private static readonly OptionType<string> Mode = OptionTypes.Text(TextTypes.Mode) with
    {
        Takes = value => value is TomlString or TomlInteger,
    };

    private static readonly OptionType<int?> Max = OptionTypes.OrWord(
        OptionTypes.Integer(1, int.MaxValue), "off", value => (int?)value);

    /// <summary>The type of a fault parameter: any single value, which the fault catalogue
    /// validates later.</summary>
    private static readonly OptionType<string> Parameter =
        OptionTypes.Text("a string, a number, true or false") with
        {
            Takes = value => TomlText.TextOf(value) is not null,
        };

    public static FaultOptions Read(SectionReader section, ClusterOptions cluster)
    {
        var id = section.ReadRequired("fault", fallback: "", Id);
        var defaults = new FaultOptions { Fault = id };
        var fault = ReadKeys(section, defaults);
        var parameters = section.Section("parameters");
        fault = fault with { Parameters = parameters.ReadAll(fallback: "", Parameter) };
        if (id.Length > 0 && !parameters.HasProblem)
        {
            Check(fault, section, parameters);
        }

        var time = fault.For is { } life ? DurationText.Format(life) : null;
        fault = FaultDurations.PassOn(fault, time);

        // A fault that heals too early is refused in an action line, but is only a warning here,
        // since a stored configuration must open.
        if (FaultDurations.FindEarlyHealing(fault) is { } problem)
        {
            section.Warning(FaultDurations.For, problem);
        }

        // Report an ignored fault mode only if it is not the default, which the example file and
        // "config show" spell out.
        if (fault.Mode != defaults.Mode && FaultRule.DescribeIgnoredMode(fault) is { } note)
        {
            section.Warning("mode", note);
        }

        if (FaultCatalogue.Check(fault).Count == 0)
        {
            foreach (var ignored in IgnoredParameters.Find(fault, cluster).Select(one => one.Text))
            {
                section.Warning("fault", ignored);
            }
        }

        return fault;
    }

    /// <summary>Reads the keys that all faults have.</summary>
    public static FaultOptions ReadKeys(SectionReader section, FaultOptions fault)
    {
        foreach (var setting in FaultSettings.InFiles)
        {
            fault = ReadSetting(section, fault, setting);
        }

        return fault;
    }

    private static FaultOptions ReadSetting(
        SectionReader section, FaultOptions fault, FaultSetting setting)
    {
        return setting switch
        {
            FaultSetting<bool> typed => Set(typed, OptionTypes.Boolean),
            FaultSetting<double> typed => Set(typed, OptionTypes.Ratio),
            FaultSetting<int> typed => Set(typed, OptionTypes.Integer(0, int.MaxValue)),
            FaultSetting<int?> typed => Set(typed, Max),
            FaultSetting<TimeSpan> typed => Set(typed, OptionTypes.Duration),
            FaultSetting<TimeSpan?> { Key: "for" } typed => Set(typed, OptionTypes.IntervalOrOff),
            FaultSetting<TimeSpan?> typed => Set(typed, OptionTypes.DurationOrOff),
            FaultSetting<DurationDistribution?> typed => Set(typed, OptionTypes.DistributionOrOff),
            FaultSetting<string> { Key: "mode" } typed => Set(typed, Mode),
            FaultSetting<string> typed => Set(typed, Target!), // patterns do not tell string? apart
            _ => throw new InvalidOperationException($"{setting.Key} has no type in files."),
        };

        FaultOptions Set<T>(FaultSetting<T> typed, OptionType<T> type)
        {
            var value = section.Read(typed.Key, fallback: typed.Get(fault), type);
            return typed.Set(fault, value);
        }
    }

    /// <summary>Checks the fault against the catalogue, once its values are known to be
    /// valid.</summary>
    private static void Check(
        FaultOptions fault, SectionReader section, SectionReader parameters)
    {
        foreach (var problem in FaultCatalogue.Check(fault))
        {
            var message = problem.Message;
            if (problem.Given is { } given)
            {
                message += NearestName.Suggest(given, problem.Known ?? []);
            }

            if (problem.Key.StartsWith(ParameterPrefix, StringComparison.Ordinal))
            {
                parameters.Problem(problem.Key[ParameterPrefix.Length..], message);
            }
            else
            {
                section.Problem(problem.Key, message);
            }
        }
    }

    private static bool IsIdCharacter(char character)
    {
        return char.IsAsciiLetterOrDigit(character) || character is '.' or '-' or '_';
    }
}
