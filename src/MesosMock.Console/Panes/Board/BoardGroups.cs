namespace MesosMock.Console.Panes;

/// <summary>The agents of a snapshot, grouped by an attribute, zone or state. Problems come first,
/// both among the groups and within each group.</summary>
internal sealed class BoardGroups
{
    private const string ByState = "state";

    // An attribute with more values than this is used for grouping only on request.
    private const int GroupsMax = 12;

    // The attributes offered for grouping come from a sample of this many agents.
    private const int SampleSize = 200;

    private readonly BoardGroup[] _groups;
    private (int Count, BoardGroup[] Groups) _shown = (0, []);

    /// <param name="data">The cluster.</param>
    /// <param name="key">One of <see cref="KeysOf"/>.</param>
    public BoardGroups(BoardData data, string key)
    {
        Data = data;
        Key = key;
        _groups =
        [
            .. data.Agents.GroupBy(agent => ValueOf(agent, key))
                .Select(CreateGroup)
                .OrderByDescending(group => RankOf(group.Agents[0]))
                .ThenBy(group => group.Name.Length) // r2 before r10
                .ThenBy(group => group.Name, StringComparer.Ordinal),
        ];
    }

    public BoardData Data { get; }

    public string Key { get; }

    /// <summary>The properties, such as attributes, that agents can be grouped by, the most useful
    /// first.</summary>
    public static IReadOnlyList<string> KeysOf(BoardData data)
    {
        // The sampling stride is odd, so that the sample has both values of an attribute that
        // alternates.
        var step = data.Agents.Count / SampleSize;
        if (int.IsEvenInteger(step))
        {
            step++;
        }

        AgentView[] sample = [.. data.Agents.Where((_, place) => place % step == 0)];
        var attributes = sample.SelectMany(AgentFacts.PairsOf).Select(pair => pair.Key).Distinct();
        return [.. attributes.Append(ByState).OrderBy(key => OrderOf(key, sample))];
    }

    /// <summary>Limits the number of agent groups on the board; the last group then stands for all
    /// the remaining ones.</summary>
    public IReadOnlyList<BoardGroup> Limit(int count)
    {
        if (_shown.Count != count)
        {
            _shown = (count, MergeBeyond(count));
        }

        return _shown.Groups;
    }

    /// <summary>A group as it was last shown; null if there is none of that name.</summary>
    public BoardGroup? Find(string name) => Array.Find(_shown.Groups, group => group.Name == name);

    /// <summary>The condition that selects a group's agents and no others, such as <c>rack=r2</c>;
    /// null if there is none, as for agents without the attribute.</summary>
    public string? FindCondition(IReadOnlyList<AgentView> agents)
    {
        if (Key == ByState || agents is not [var first, ..])
        {
            return null;
        }

        var name = Key == "rack" ? Key : ChaosRequest.Quote($"attr.{Key}");
        var condition = $"{name}={ChaosRequest.Quote(ValueOf(first, Key))}";
        if (!Selector.TryParse($"agent({condition})", out var selector, out _) || selector is null)
        {
            return null;
        }

        var matches = Data.Agents.Where(agent => selector.IsFor(agent, Data.View)).ToHashSet();
        return matches.SetEquals(agents) ? condition : null;
    }

    /// <summary>Orders the ways to group agents: attributes with few distinct values first, then
    /// the agent's state, then the rest.</summary>
    private static int OrderOf(string key, AgentView[] sample)
    {
        if (key == ByState)
        {
            return 1;
        }

        var values = sample.Select(agent => ValueOf(agent, key)).Distinct().Count();
        var hasFewValues = values is > 1 and <= GroupsMax;
        return hasFewValues ? 0 : 2;
    }

    private static string ValueOf(AgentView agent, string key)
    {
        if (key == ByState)
        {
            return AgentConditions.WordOf(agent.Condition);
        }

        var attribute = Array.Find(AgentFacts.PairsOf(agent), pair => pair.Key == key);
        return attribute.Value ?? "none";
    }

    private BoardGroup CreateGroup(IGrouping<string, AgentView> agents)
    {
        var name = Key == ByState ? agents.Key : $"{Key}:{agents.Key}";
        return new BoardGroup(name, Sort(agents));
    }

    private BoardGroup[] MergeBeyond(int count)
    {
        if (_groups.Length <= count)
        {
            return _groups;
        }

        var others = _groups.Skip(count - 1).SelectMany(group => group.Agents);
        return [.. _groups.Take(count - 1), new BoardGroup("others", Sort(others))];
    }

    private AgentView[] Sort(IEnumerable<AgentView> agents)
    {
        // There are few severity ranks, so sorting the ranks is cheaper than sorting all agents.
        var worstFirst = agents.GroupBy(RankOf).OrderByDescending(sameRank => sameRank.Key);
        return [.. worstFirst.SelectMany(sameRank => sameRank)];
    }

    private int RankOf(AgentView agent)
    {
        // An agent's condition counts most for its rank, and a lost task breaks a tie.
        var rank = 2 * (int)agent.Condition;
        var hasLostTask = Data.Ended.Count > 0 && Data.Ended[agent.Id].Any(BoardData.IsProblem);
        return hasLostTask ? rank + 1 : rank;
    }
}

/// <summary>A group of agents on the board that share a property; never empty.</summary>
internal sealed record BoardGroup(string Name, IReadOnlyList<AgentView> Agents)
{
    public int Away { get; } = Agents.Count(agent => agent.Condition >= AgentCondition.Awaited);
}
