namespace MesosMock.Console.Panes;

/// <summary>Divides agents into groups: by an attribute or zone, by state, or into ranges of
/// ids.</summary>
internal static class BoardGroups
{
    public const string ByState = "state";

    private const string Others = "others";

    // An attribute with more values than this is used for grouping only on request.
    private const int GroupsMax = 12;

    // The attributes offered for grouping come from a sample of this many agents.
    private const int SampleSize = 200;

    /// <summary>What agents can be grouped by, the most useful first.</summary>
    public static IReadOnlyList<string> KeysOf(IReadOnlyList<BoardAgent> agents)
    {
        var sample = SampleOf(agents);
        var attributes = sample.SelectMany(agent => AgentFacts.PairsOf(agent.View))
            .Select(pair => pair.Key)
            .Distinct()
            .OrderByDescending(key => HasFewValues(key, sample));
        return [.. attributes.Union([ByState])];
    }

    /// <summary>The attribute that groups agents without a request; null for none.</summary>
    public static string? FindUsualKey(IReadOnlyList<BoardAgent> agents)
    {
        var key = KeysOf(agents)[0];
        return key != ByState && HasFewValues(key, SampleOf(agents)) ? key : null;
    }

    /// <summary>The groups in the order of their names.</summary>
    public static BoardGroup[] ByKey(IReadOnlyList<BoardAgent> agents, string key) =>
    [
        .. agents.GroupBy(agent => FindValue(agent, key))
            .OrderBy(group => group.Key is null)
            .ThenBy(group => group.Key ?? "", Comparer<string>.Create(NameOrder.Compare))
            .Select(group => CreateGroup(key, group.Key, [.. group])),
    ];

    /// <summary>At most a number of ranges of a round length.</summary>
    public static BoardGroup[] ByRanges(IReadOnlyList<BoardAgent> agents, int count)
    {
        var shortest = Rounding.DivideUp(agents.Count, count);
        var step = shortest switch
        {
            <= 10 => 1,
            <= 200 => 10,
            _ => 50,
        };
        var length = Rounding.DivideUp(shortest, step) * step;
        return [.. agents.Chunk(length).Select(CreateRange)];
    }

    /// <summary>At most a number of groups; the last one then stands for all further ones.
    /// </summary>
    public static BoardGroup[] Limit(BoardGroup[] groups, int count)
    {
        if (groups.Length <= count)
        {
            return groups;
        }

        var others = groups.Skip(count - 1).SelectMany(group => group.Agents);
        var rest = new BoardGroup(Others, Others, [.. others]) { IsRest = true };
        return [.. groups.Take(count - 1), rest];
    }

    /// <returns>Null if the agent lacks the attribute.</returns>
    public static string? FindValue(BoardAgent agent, string key) => key == ByState
        ? AgentConditions.WordOf(agent.View.Condition)
        : Array.Find(AgentFacts.PairsOf(agent.View), pair => pair.Key == key).Value;

    private static BoardAgent[] SampleOf(IReadOnlyList<BoardAgent> agents)
    {
        // The stride is odd, so that the sample has both values of an attribute that alternates.
        var step = agents.Count / SampleSize;
        if (int.IsEvenInteger(step))
        {
            step++;
        }

        return [.. agents.Where((_, place) => place % step == 0)];
    }

    private static bool HasFewValues(string key, BoardAgent[] sample)
    {
        var values = sample.Select(agent => FindValue(agent, key)).Distinct().Count();
        return values is > 1 and <= GroupsMax && values < sample.Length;
    }

    private static BoardGroup CreateGroup(string key, string? value, BoardAgent[] agents)
    {
        if (value is null)
        {
            return new($"no {key}", "none", agents);
        }

        var name = key == ByState ? value : $"{key} {value}";
        return new(name, value, agents) { Attribute = new(key, value) };
    }

    private static BoardGroup CreateRange(BoardAgent[] agents)
    {
        var first = agents[0].FirstName;
        return new(GroupNames.OfRange(first, agents[^1].FirstName), first, agents);
    }
}

/// <summary>Agents that stand together on the board; never none.</summary>
/// <param name="Name">The name in sentences, such as <c>rack r5</c>.</param>
/// <param name="Label">The name beside the agents, such as <c>r5</c>.</param>
/// <param name="Agents">The agents, in the order of their places.</param>
internal sealed record BoardGroup(string Name, string Label, BoardAgent[] Agents)
{
    /// <summary>The attribute or state that makes an agent a member; null for another group.
    /// </summary>
    public KeyValuePair<string, string>? Attribute { get; init; }

    /// <summary>Whether the group stands for the groups that have no room of their own.</summary>
    public bool IsRest { get; init; }

    /// <summary>The members that an action can hit.</summary>
    public AgentView[] Targets =>
    [
        .. Agents.Select(agent => agent.View).Where(agent => !agent.HasLeft),
    ];

    /// <summary>The condition of all members; null if they are well, or differ.</summary>
    public AgentCondition? SharedTrouble
    {
        get
        {
            var first = Agents[0].View.Condition;
            var isShared = first != AgentCondition.Well
                && Agents.All(agent => agent.View.Condition == first);
            return isShared ? first : null;
        }
    }

    /// <summary>The name with the number of members, such as <c>rack r5 (40 agents)</c>.</summary>
    public string Title => GroupNames.WithCount(Name, Targets.Length, "agent");

    /// <summary>The members among some agents. A new agent with the attribute is one.</summary>
    public BoardAgent[] FindAmong(IEnumerable<BoardAgent> agents)
    {
        if (Attribute is { } attribute)
        {
            return [.. agents.Where(
                agent => BoardGroups.FindValue(agent, attribute.Key) == attribute.Value)];
        }

        return [.. agents.Intersect(Agents)];
    }

    /// <summary>The condition that selects the members and no others, such as <c>rack=r2</c>; null
    /// if there is none.</summary>
    public string? FindCondition(ObservedView view)
    {
        if (Attribute is not { } attribute)
        {
            return null;
        }

        // A selector takes the zone of an agent without a rack for its rack.
        var named = ChaosRequest.Quote($"attr.{attribute.Key}");
        string[] fields = attribute.Key is "rack" or "zone" ? ["rack", named] : [named];
        return fields.Select(name => $"{name}={ChaosRequest.Quote(attribute.Value)}")
            .FirstOrDefault(condition => SelectsMembers(condition, view));
    }

    private bool SelectsMembers(string condition, ObservedView view)
    {
        if (!Selector.TryParse($"agent({condition})", out var selector, out _) || selector is null)
        {
            return false;
        }

        var matches = view.ListedAgents.Where(agent => selector.IsFor(agent, view));
        return matches.ToHashSet().SetEquals(Targets);
    }
}
