namespace MesosMock.Simulation.Actions;

/// <summary>Names a group of agents as the user has chosen it, in dialogs and in stories.</summary>
internal static class GroupNames
{
    // Fewer agents with consecutive ids are hardly meant as a range.
    private const int RangeMin = 10;

    public static string OfRange(string first, string last) =>
        first == last ? first : $"{first} to {last}";

    /// <summary>Such as <c>rack r5 (40 agents)</c>, or <c>12 offers of rack r5</c>.</summary>
    public static string WithCount(string name, int count, string noun) =>
        noun == SelectorParser.WordOf(TargetKind.Agent)
            ? $"{name} ({Counts.Of(count, noun)})"
            : $"{Counts.Of(count, noun)} of {name}";

    /// <summary>The name of the agents that a selector chooses by one attribute, or as a range of
    /// ids; null for another selector.</summary>
    public static string? Find(Selector selector, IEnumerable<Agent> all)
    {
        if (selector is { Names: [], Fields: [{ Globs: [{ IsOpen: false } value] } condition] })
        {
            return condition.Field switch
            {
                TargetField.Attribute => $"{condition.Key} {value.Text}",
                TargetField.Rack => $"{RackOrZone(condition, all)} {value.Text}",
                _ => null,
            };
        }

        return selector is { Kind: TargetKind.Agent, Fields: [], Names.Length: >= RangeMin }
            ? FindRange([.. all.Where(selector.Matches)])
            : null;
    }

    /// <summary>The field <c>rack</c> matches the zone of an agent that has no rack.</summary>
    private static string RackOrZone(FieldCondition condition, IEnumerable<Agent> all)
    {
        var asAttribute = condition with
        {
            Field = TargetField.Attribute,
            Key = SelectorMatcher.RackAttribute,
        };
        var isRack = all.Any(agent => SelectorMatcher.Matches(agent, asAttribute));
        return isRack ? SelectorMatcher.RackAttribute : "zone";
    }

    private static string? FindRange(Agent[] agents)
    {
        if (agents is not [var first, .., var last] || last.Index - first.Index >= agents.Length)
        {
            return null;
        }

        return OfRange(SelectorMatcher.ShortIdOf(first), SelectorMatcher.ShortIdOf(last));
    }
}
