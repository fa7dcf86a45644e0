namespace MesosMock.Simulation.Actions;

/// <summary>Words an action that is still to come, whose targets may not exist yet.</summary>
internal static class PlanText
{
    /// <summary>Such as <c>partition rack r2 for 1m</c>.</summary>
    public static string TitleOf(ParsedAction line) => DeedOf(line)
        + FieldText.DescribeGiven(line.Action is SetRatios ? line with { Pairs = [] } : line);

    /// <summary>The title without the options, such as <c>kill the agent of db-1</c>.</summary>
    public static string DeedOf(ParsedAction line)
    {
        if (line.Action is SetRatios)
        {
            return ActionText.List([.. line.Pairs.Select(DescribeSetting)]);
        }

        var name = line.Mode == TargetMode.All ? FindName(line) : null;
        var targets = name is null ? TargetNames.OfLine(line) : new(name, name, Count: 0);
        return ActionText.DescribeDeed(line, new() { Targets = targets });
    }

    private static string DescribeSetting(KeyValuePair<string, string> pair)
    {
        if (EmulationSettings.Find(pair.Key) is not { } key
            || key.Parse(pair.Value) is not { } value)
        {
            return $"{pair.Key} {pair.Value}";
        }

        return value is RatioValue.Share
            ? $"{SettingText.TextOf(value)} of {SettingText.LabelOf(key.Name)}"
            : SettingText.Describe(key, value);
    }

    /// <returns>Null if the selectors say it best themselves.</returns>
    private static string? FindName(ParsedAction line)
    {
        var isOnAgents = line.Action.Info.Targets == TargetKind.Agent;
        switch (line.Selectors)
        {
            case [{ Kind: TargetKind.Task, Names: [{ IsOpen: false } task] }]:
                var name = ShortNames.Of(task.Text);
                return isOnAgents ? $"the agent of {name}" : $"task {name}";
            case [{ Kind: TargetKind.Agent, Names: [], Fields: [var field] }]
                when isOnAgents && field.Globs is [{ IsOpen: false } value]
                    && field.Field is TargetField.Rack or TargetField.Attribute:
                return $"{field.Key ?? SelectorMatcher.RackAttribute} {value.Text}";
            default:
                return null;
        }
    }
}
