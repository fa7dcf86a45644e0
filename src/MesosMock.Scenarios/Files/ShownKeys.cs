namespace MesosMock.Scenarios.Files;

/// <summary>Reads the keys of a step that only a talk plays.</summary>
internal static class ShownKeys
{
    public const string Say = "say";
    public const string Pane = "pane";
    public const string Bug = "bug";

    public static readonly string[] All = [Say, Pane, Bug];

    /// <summary>A test leaves such a step out, so it can have no pause and no id.</summary>
    public static void RefuseBeside(ScenarioTable table, IEnumerable<string> stepKeys)
    {
        var own = table.Keys.First(All.Contains);
        foreach (var key in table.Keys.Intersect(stepKeys).Except(All))
        {
            table.Report(key, $"{key} does not go with {own}, unless the step has a do");
        }
    }

    /// <param name="table">The step.</param>
    /// <param name="names">The valid values; null in a test, which has no use for them.</param>
    /// <returns>Null if the step has none of these keys.</returns>
    public static TalkStep? Read(ScenarioTable table, TalkNames? names)
    {
        if (!table.Keys.Intersect(All).Any())
        {
            return null;
        }

        var step = new TalkStep { Say = Read(Say), Pane = Read(Pane), Bug = Read(Bug) };
        if (names is not null && step.Pane is { } pane)
        {
            RequireKnown(Pane, TalkStep.NameOfPane(pane).ToLowerInvariant(), names.Panes);
        }

        if (names is { Bugs: [] } && step.Bug is not null)
        {
            table.Report(Bug, "bug needs the demo framework; start it with mesosmock demo");
        }
        else if (names is not null && step.Bug is { } bug)
        {
            RequireKnown(Bug, bug, [.. names.Bugs, TalkStep.NoBug]);
        }

        return step;

        string? Read(string key) => table.TryRead(key, OptionTypes.AnyText, out var text)
            ? text
            : null;

        void RequireKnown(string key, string value, IReadOnlyList<string> known)
        {
            if (!known.Contains(value))
            {
                var nearest = NearestName.Suggest(value, known);
                var hint = nearest is "" ? $"; allowed: {string.Join(", ", known)}" : nearest;
                table.Report(key, $"{key}: \"{value}\" is unknown{hint}");
            }
        }
    }
}
