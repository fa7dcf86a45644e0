using System.Drawing;

namespace MesosMock.Console.Panes;

/// <summary>Which agents the board shows, and how they are grouped: all agents, or those of the
/// group that the user has opened. Keeps their layout until its input changes.</summary>
internal sealed class BoardScope(BoardAgents all)
{
    private readonly List<Level> _levels = [new(Opened: null)];
    private (IReadOnlyList<BoardAgent> Agents, Rectangle Room, Level Level)? _arrangedFor;
    private HashSet<BoardAgent> _shown = [];

    /// <summary>The layout that <see cref="Arrange"/> has returned last.</summary>
    public BoardLayout Layout { get; private set; } = new(AgentSize.Card, [], Rectangle.Empty);

    /// <summary>Whether the usual groups and the chart stay even if the agents must then be
    /// smaller.</summary>
    public bool IsForAudience
    {
        get;
        set
        {
            if (value != field)
            {
                field = value;
                _arrangedFor = null;
            }
        }
    }

    public IReadOnlyList<BoardAgent> AllAgents => all.All;

    /// <summary>The user's choice of groups for all agents; null for the usual ones.</summary>
    public Grouping? RequestForAll => _levels[0].Request;

    public bool IsInGroup => _levels.Count > 1;

    /// <summary>The group that fills the layout; null if that has all agents.</summary>
    public BoardGroup? Opened { get; private set; }

    public bool Shows(BoardAgent agent) => Opened is null || _shown.Contains(agent);

    public BoardLayout Arrange(Rectangle room)
    {
        if (_arrangedFor == (all.All, room, _levels[^1]))
        {
            return Layout;
        }

        var agents = FindAgents();
        var level = _levels[^1];
        _arrangedFor = (all.All, room, level);
        _shown = [.. agents];
        Opened = level.Opened is { } group ? group with { Agents = agents } : null;
        var grouping = level.Request ?? FindUsualGrouping(agents);
        var arranged = IsForAudience && !IsInGroup
            ? ChartRoom.KeepChart(agents, grouping, room)
            : ChartRoom.Arrange(agents, grouping, room);
        Layout = StateRoom.AddTo(arranged);
        return Layout;
    }

    public Grouping FindUsualGrouping(BoardAgent[] agents) =>
        new(BoardGroups.FindUsualKey(agents), IsRequested: IsForAudience);

    /// <summary>Notes a new snapshot, in which agents may be in other states.</summary>
    public void OnNewStates()
    {
        var isInState =
            _levels.Exists(level => level.Opened?.Attribute?.Key == BoardGroups.ByState);
        if (isInState || Layout.GroupKey == BoardGroups.ByState)
        {
            _arrangedFor = null;
        }
    }

    /// <summary>Groups by the next attribute, then by state, and then not at all.</summary>
    public void GroupByNext()
    {
        string?[] keys = [.. BoardGroups.KeysOf(FindAgents()), null];
        var next = keys[(Array.IndexOf(keys, Layout.GroupKey) + 1) % keys.Length];
        Request(next);
    }

    /// <summary>Keeps the present groups, also where they cost a size.</summary>
    public void KeepGroups()
    {
        if (Layout.GroupKey is { } key)
        {
            Request(key);
        }
    }

    /// <param name="group">The group.</param>
    /// <param name="isByLabel">Whether the cursor is on the group's label.</param>
    public void Open(BoardGroup group, bool isByLabel) => _levels.Add(new Level(group)
    {
        Request = group.IsRest ? new Grouping(Layout.GroupKey, IsRequested: true) : null,
        Label = isByLabel ? BoardTarget.Of(group) : null,
    });

    /// <summary>Goes back to the agents that were shown before the last group was opened.</summary>
    /// <returns>The label by which the group was opened; null if it was opened by a cell.</returns>
    public BoardTarget? Close()
    {
        var label = _levels[^1].Label;
        _levels.RemoveAt(_levels.Count - 1);
        return label;
    }

    public void CloseAll() => _levels.RemoveRange(1, _levels.Count - 1);

    private void Request(string? key) =>
        _levels[^1] = _levels[^1] with { Request = new(key, IsRequested: true) };

    /// <summary>Finds the agents to show, and closes a group that has lost them all.</summary>
    private BoardAgent[] FindAgents()
    {
        BoardAgent[] agents = [.. all.All];
        for (var depth = 1; depth < _levels.Count; depth++)
        {
            var members = _levels[depth].Opened?.FindAmong(agents) ?? [];
            if (members.Length == 0)
            {
                _levels.RemoveRange(depth, _levels.Count - depth);
                break;
            }

            agents = members;
        }

        return agents;
    }

    /// <param name="Opened">The group; null for all agents.</param>
    private sealed record Level(BoardGroup? Opened)
    {
        /// <summary>The user's choice of groups; null for the usual ones.</summary>
        public Grouping? Request { get; init; }

        /// <summary>Where the cursor returns to; null to leave it on its subject.</summary>
        public BoardTarget? Label { get; init; }
    }
}
