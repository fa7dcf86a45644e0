namespace MesosMock.Tests.Console;

/// <summary>How the keys move the board's cursor among many agents.</summary>
public sealed class BoardMoveTests
{
    private static readonly string[] Moves = ["Up", "Down", "Left", "Right", "Home", "End"];

    [SampledTheory(1, VerdictCases = 2)]
    [InlineData(5, 1, 100, 30, "Card")]
    [InlineData(12, 3, 80, 24, "Row")]
    [InlineData(24, 2, 120, 35, "Row")]
    [InlineData(50, 1, 80, 24, "Tile")]
    [InlineData(60, 4, 100, 30, "Tile")]
    [InlineData(60, 4, 120, 35, "Tile")]
    public void A_few_keys_lead_from_anywhere_to_any_agent_or_label(
        int agents, int racks, int width, int height, string size)
    {
        var console = new BoardConsole(new(agents, racks, tasksEach: 4), width, height);
        Assert.Equal(size, $"{console.Board.Layout.Size}");
        var goals = console.Board.Layout.Slots.Select(slot => BoardTarget.Of(slot.Agents[0]))
            .Concat(console.Board.Layout.Groups.Select(BoardTarget.Of));

        var presses = CountMostPresses(console, [.. goals]);

        Assert.InRange(presses, 1, size == "Tile" ? 10 : 11);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void A_few_keys_lead_from_any_cell_to_any_label()
    {
        var console = new BoardConsole(new(240, racks: 6));
        Assert.Equal(AgentSize.Cell, console.Board.Layout.Size);
        var goals = console.Board.Layout.Groups.Select(BoardTarget.Of);

        Assert.InRange(CountMostPresses(console, [.. goals]), 1, 5);
    }

    [SampledTheory(2)]
    [InlineData("S16", "Right", "S18")]
    [InlineData("S18", "Left", "S16")]
    [InlineData("S16", "Left", "rack r2")]
    [InlineData("S16", "Left Down", "rack r3")]
    [InlineData("S16", "Enter", "web-16.0")]
    [InlineData("S16", "Enter Right", "web-16.1")]
    [InlineData("S16", "Enter Left Left", "S16")]
    [InlineData("S16", "Enter Right Right", "S18")]
    [InlineData("S16", "Enter Up", "S15")]
    public void Arrows_move_among_tiles_by_agent_and_Enter_leads_to_the_tasks(
        string start, string keys, string end)
    {
        var console = new BoardConsole(new(60, racks: 4), 120, 35)
            .Click(BoardKind.Agent, target => target.Agent!.Name == start);

        var cursor = console.Press(keys).Board.Picture.Cursor;

        var name = cursor.Kind == BoardKind.Agent ? cursor.Agent!.Name : cursor.Name;
        Assert.Equal(end, cursor.Kind == BoardKind.Task ? cursor.Task.Id : name);
    }

    [Theory]
    [InlineData(0.01, "on-S0")]
    [InlineData(5, "on-S1")]
    public void The_first_task_of_the_cursor_does_not_depend_on_a_race_of_launches(
        double secondsBetween, string task)
    {
        var cluster = new BoardCluster(2, tasksEach: 0);
        var offers = cluster.Framework.Offers.OrderByDescending(offer => offer.AgentId.Value);
        foreach (var offer in offers.ToArray())
        {
            cluster.Framework.Launch(offer, $"on-{ShortId.Of(offer.AgentId.Value)}");
            cluster.Mesos.Advance(secondsBetween);
        }

        Assert.Equal(task, new BoardConsole(cluster).Wait(8).Board.SelectedTask?.Id.Value);
    }

    /// <summary>The longest of the shortest ways from any position to any of the goals.</summary>
    private static int CountMostPresses(BoardConsole console, BoardTarget[] goals)
    {
        var board = console.Board;
        var neighbours = board.Picture.Spots.ToDictionary(
            spot => spot.Target, spot => Moves.Select(key => Press(spot, key)).ToArray());
        return neighbours.Keys.Max(start =>
        {
            HashSet<BoardTarget> reached = [start];
            var presses = 0;
            for (; !reached.IsSupersetOf(goals) && presses < neighbours.Count; presses++)
            {
                // A card may scroll to a task that the first picture does not have.
                var next = reached.SelectMany(one => neighbours.GetValueOrDefault(one, []));
                reached.UnionWith([.. next]);
            }

            return presses;
        });

        BoardTarget Press(BoardSpot from, string key)
        {
            Assert.True(board.TryMoveCursorTo(from.X, from.Y));
            console.Terminal.App.Press(key);
            return board.Picture.Cursor;
        }
    }
}
