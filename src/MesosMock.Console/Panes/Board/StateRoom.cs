using System.Drawing;

namespace MesosMock.Console.Panes;

/// <summary>Gives each group's label room for a state that all its agents share, if the agents can
/// spare it. The room is there before any failure, so that no failure moves an agent.</summary>
internal static class StateRoom
{
    // A narrower cell would have no room for the cursor's mark and a centred symbol.
    private const int CellWidthMin = 3;

    // Room for the longest word if that costs the agents no more, or else for "partitioned".
    private static readonly int[] Widths = [13, 11];

    /// <summary>Cards, the labels of groups by state, and the totals beside cells name the state
    /// already.</summary>
    public static BoardLayout AddTo(BoardLayout layout)
    {
        var hasWords = layout.Size == AgentSize.Card || layout.GroupKey == BoardGroups.ByState;
        var hasOneLane = layout.Bands.DistinctBy(band => band.Label.X).Count() == 1;
        if (hasWords || layout.GroupKey is null || !hasOneLane)
        {
            return layout;
        }

        var spare = layout.Area.Right - RightOf(layout);
        if (layout.Size == AgentSize.Cell && spare > AgentCells.TotalsWidthMin)
        {
            return layout;
        }

        var fitting = Widths.Select(width => TryAdd(layout, width)).OfType<BoardLayout>();
        return fitting.MaxBy(one => one.Slots.First().Area.Width) ?? layout;
    }

    private static int RightOf(BoardLayout layout) => layout.Slots.Max(slot => slot.Area.Right);

    private static BoardLayout? TryAdd(BoardLayout layout, int stateWidth)
    {
        var label = layout.Bands[0].Label;
        var usual = layout.Bands[0].Slots[0].Area.Width;
        var columns = (RightOf(layout) - label.Right) / usual;

        // Below the name, the word needs fewer columns.
        var isBelow = layout.Bands.All(band => band.Label.Height > 1);
        var offset = isBelow ? new Size(1, 1) : new Size(label.Width, 0);
        var room = layout.Area.Width - Math.Max(label.Width, offset.Width + stateWidth);
        var width = Math.Min(usual, room / columns);
        if (width < WidthMinOf(layout, usual))
        {
            return null;
        }

        var gap = Math.Min(1, room - (columns * width));
        var left = layout.Area.Right - room + gap;
        return layout with { Bands = [.. layout.Bands.Select(Widen)] };

        BoardBand Widen(BoardBand band) => band with
        {
            Label = band.Label with { X = layout.Area.X, Width = left - layout.Area.X },
            State = new(layout.Area.X + offset.Width, band.Label.Y + offset.Height, stateWidth, 1),
            Slots = [.. band.Slots.Select(Narrow)],
        };

        BoardSlot Narrow(BoardSlot slot)
        {
            var column = (slot.Area.X - label.Right) / usual;
            return slot with { Area = new(left + (column * width), slot.Area.Y, width, 1) };
        }
    }

    /// <summary>Rows keep two names of tasks, and tiles their bars and gaps.</summary>
    private static int WidthMinOf(BoardLayout layout, int usual) => layout.Size switch
    {
        AgentSize.Row => layout.NameWidth + BoardLayout.RowWidthMin,
        AgentSize.Tile when usual - layout.NameWidth >= AgentLine.BarRoom =>
            layout.NameWidth + AgentLine.BarRoom,
        AgentSize.Tile => layout.NameWidth + AgentLine.GapRoom,
        _ => CellWidthMin,
    };
}
