using System.Drawing;

namespace MesosMock.Console.Panes;

/// <summary>Finds the board's spare room. The chart gets only what the agents do not need for their
/// size, so like their places it depends on no task and no failure.</summary>
internal static class ChartRoom
{
    private const int GoodChartHeight = 10;

    // A chart that takes room which the agents could use has at most this height.
    private const int LowChartHeight = 6;

    // Narrow cards beside the chart name more tasks than wide ones above it.
    private const int NarrowCardWidth = 31;

    // A card of this size names four tasks, with their ages.
    private static readonly Size GoodCard = new(40, 9);

    /// <summary>The layout of the agents, with a chart beside or below them if that fits.</summary>
    public static BoardLayout Arrange(BoardAgent[] agents, Grouping grouping, Rectangle room) =>
        Arrange(agents, grouping, room, AgentSize.Card, LowChartHeight);

    /// <summary>The same, but the chart goes before the bars of tiles, and rows become tiles if
    /// only those leave room for it.</summary>
    public static BoardLayout KeepChart(BoardAgent[] agents, Grouping grouping, Rectangle room)
    {
        var usual = Arrange(agents, grouping, room, AgentSize.Card, GoodChartHeight);
        if (usual is not { Size: AgentSize.Row, Chart.IsEmpty: true })
        {
            return usual;
        }

        var ofTiles = Arrange(agents, grouping, room, AgentSize.Tile, GoodChartHeight);
        return ofTiles.Chart.IsEmpty ? usual : ofTiles;
    }

    private static BoardLayout Arrange(
        BoardAgent[] agents, Grouping grouping, Rectangle room, AgentSize largest, int tightRowsMax)
    {
        var whole = BoardLayout.Of(agents, grouping, room, largest);
        var hasCards = whole.Size == AgentSize.Card;
        var beside = ListBeside(whole, room);

        // Thousands of agents leave no room, which the lowest chart shows at the least cost.
        var below = ListBelow(whole, room).ToList();
        if (below is [.., var lowest] && TryArrange(lowest) is null)
        {
            below.Clear();
        }

        // Time needs width, but a low chart below the cards would cost them rows for little.
        var wide = below.Where(chart => !hasCards || chart.Height >= GoodChartHeight).ToList();
        var charts = wide.Concat(beside).Concat(below.Except(wide));
        var roomy = charts.Select(TryArrange).OfType<BoardLayout>()
            .Where(layout => IsRoomy(layout, whole));
        var tight = below.Where(chart => chart.Height <= tightRowsMax)
            .Select(TryArrange).OfType<BoardLayout>();
        return roomy.Concat(tight).FirstOrDefault(whole);

        BoardLayout? TryArrange(Rectangle chart)
        {
            var rest = chart.X > room.X
                ? room with { Width = room.Width - chart.Width }
                : room with { Height = room.Height - chart.Height };
            var smaller = BoardLayout.Of(agents, grouping, rest, largest);
            return ShowsAsMuch(smaller, whole) ? smaller with { Chart = chart } : null;
        }
    }

    /// <summary>The rectangles below the agents, the highest first.</summary>
    private static IEnumerable<Rectangle> ListBelow(BoardLayout whole, Rectangle room)
    {
        // The line about the cursor follows the agents.
        var bottom = whole.Slots.Select(slot => slot.Area.Bottom).DefaultIfEmpty(room.Y).Max();
        var blank = Math.Min(room.Bottom - bottom - 2, room.Height - 1);
        var highest = Math.Max(blank, room.Height / 2);
        for (var height = highest; height >= TrendChart.SizeMin.Height; height--)
        {
            if (room.Width >= TrendChart.SizeMin.Width)
            {
                yield return room with { Y = room.Bottom - height, Height = height };
            }
        }
    }

    /// <summary>The rectangles to the right of cards or cells. Rows and tiles need their width for
    /// tasks.</summary>
    private static IEnumerable<Rectangle> ListBeside(BoardLayout whole, Rectangle room)
    {
        var columns = whole.Slots.Select(slot => slot.Area.X).Distinct().Count();
        int[] widths = whole.Size switch
        {
            AgentSize.Card =>
            [
                room.Width - Math.Max(columns * GoodCard.Width, room.Width / 3),
                room.Width - (columns * NarrowCardWidth),
            ],
            AgentSize.Cell => [room.Width * 2 / 5, TrendChart.SizeMin.Width],
            _ => [],
        };

        // The line about the cursor keeps the whole width.
        var area = whole.Area;
        return widths
            .Where(width => width >= TrendChart.SizeMin.Width && width < room.Width)
            .Where(_ => area.Height >= TrendChart.SizeMin.Height)
            .Select(width => area with { X = area.Right - width, Width = width });
    }

    private static bool ShowsAsMuch(BoardLayout smaller, BoardLayout whole)
    {
        var hasTightTiles = whole.Size == AgentSize.Tile
            && RoomBesideName(smaller) < Math.Min(RoomBesideName(whole), AgentLine.GapRoom);
        return smaller.Size == whole.Size
            && !hasTightTiles
            && smaller.AgentsPerCell == whole.AgentsPerCell
            && smaller.GroupKey == whole.GroupKey
            && (whole.GroupKey is null || smaller.Bands.Count == whole.Bands.Count)
            && CountLanes(smaller) <= CountLanes(whole);

        static int CountLanes(BoardLayout layout) =>
            layout.Bands.Select(band => band.Label.X).Distinct().Count();
    }

    /// <summary>Whether cards keep a good height, and tiles their bars.</summary>
    private static bool IsRoomy(BoardLayout smaller, BoardLayout whole) => whole.Size switch
    {
        AgentSize.Card =>
            SizeOfSlot(smaller).Height >= Math.Min(SizeOfSlot(whole).Height, GoodCard.Height),
        AgentSize.Tile =>
            RoomBesideName(smaller) >= Math.Min(RoomBesideName(whole), AgentLine.BarRoom),
        _ => true,
    };

    private static int RoomBesideName(BoardLayout layout) =>
        SizeOfSlot(layout).Width - layout.NameWidth;

    private static Size SizeOfSlot(BoardLayout layout) =>
        layout.Slots.FirstOrDefault()?.Area.Size ?? Size.Empty;
}
