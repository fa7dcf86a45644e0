namespace MesosMock.Console.Panes;

/// <summary>The agents of a snapshot by an attribute, their zone or their state. Trouble comes
/// first, among the groups and in each.</summary>
internal sealed class BoardGroups
{
    private const string ByState = "state";

    // An attribute with more values is not chosen without being asked for.
    private const int GroupsMax = 12;

    // The attributes of so many agents are offered for grouping.
    private const int SampleSize = 200;

    private readonly BoardGroup[] _groups;
    private (int Count, BoardGroup[] Groups) _taken = (0, []);

    /// <param name="data">The cluster.</param>
    /// <param name="key">One of <see cref="KeysOf"/>.</param>
    public BoardGroups(BoardData data, string key)
    {
        (Data, Key) = (data, key);
        _groups =
        [
            .. data.Agents.GroupBy(agent => ValueOf(agent, key))
                .Select(agents => new BoardGroup(
                    key == ByState ? agents.Key : $"{key}:{agents.Key}", Sort(agents)))
                .OrderByDescending(group => RankOf(group.Agents[0]))
                .ThenBy(group => group.Name.Length) // r2 before r10
                .ThenBy(group => group.Name, StringComparer.Ordinal),
        ];
    }

    public BoardData Data { get; }

    public string Key { get; }

    /// <summary>What agents can be grouped by, the most useful first.</summary>
    public static IReadOnlyList<string> KeysOf(BoardData data)
    {
        var step = Math.Max(1, data.Agents.Count / SampleSize) | 1;
        AgentView[] sample = [.. data.Agents.Where((_, place) => place % step == 0)];
        return
        [
            .. sample.SelectMany(AgentFacts.PairsOf).Select(pair => pair.Key).Distinct()
                .Append(ByState)
                .OrderBy(key => key == ByState ? 1
                    : sample.Select(agent => ValueOf(agent, key)).Distinct().Count()
                        is > 1 and <= GroupsMax ? 0
                    : 2),
        ];
    }

    /// <summary>At most so many groups; the last one then stands for all others.</summary>
    public IReadOnlyList<BoardGroup> Take(int count)
    {
        if (_taken.Count != count)
        {
            _taken = (count, _groups.Length <= count ? _groups :
            [
                .. _groups.Take(count - 1),
                new("others", Sort(_groups.Skip(count - 1).SelectMany(group => group.Agents))),
            ]);
        }

        return _taken.Groups;
    }

    /// <summary>A group as it was last shown; null if there is none of that name.</summary>
    public BoardGroup? Find(string name) => Array.Find(_taken.Groups, group => group.Name == name);

    private static string ValueOf(AgentView agent, string key) => key == ByState
        ? AgentConditions.WordOf(agent.Condition)
        : Array.Find(AgentFacts.PairsOf(agent), pair => pair.Key == key).Value ?? "none";

    private AgentView[] Sort(IEnumerable<AgentView> agents) =>
        [.. agents.GroupBy(RankOf).OrderByDescending(alike => alike.Key)
            .SelectMany(alike => alike)];

    private int RankOf(AgentView agent) => (2 * (int)agent.Condition)
        + (Data.Ended.Count > 0 && Data.Ended[agent.Id].Any(BoardData.IsTrouble) ? 1 : 0);
}

/// <summary>Agents with something in common; never empty.</summary>
internal sealed record BoardGroup(string Name, IReadOnlyList<AgentView> Agents)
{
    public int Away { get; } = Agents.Count(agent => agent.Condition >= AgentCondition.Awaited);
}
