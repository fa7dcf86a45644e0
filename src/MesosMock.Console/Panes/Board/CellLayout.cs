using System.Drawing;

namespace MesosMock.Console.Panes;

/// <summary>The layout of cells, which always fits: cells get narrower, and then stand for several
/// agents.</summary>
internal sealed class CellLayout
{
    // The widest cell, with the column before it.
    private const int PitchMax = 6;

    // Groups stand side by side as long as each has room for this many cells.
    private const int CellsMin = 3;

    private readonly Rectangle _area;
    private readonly int _height;
    private readonly int _labelWidth;

    // The groups from top to bottom, in one or more columns of the board.
    private readonly BoardGroup[][] _lanes;

    private CellLayout(BoardGroup[] groups, Rectangle area)
    {
        _area = area;
        var shown = groups;
        _labelWidth = BoardLayout.LabelWidthOf(shown, area);
        while (shown.Length > CountGroupsMax())
        {
            // The label of the merged groups may be wider than all others.
            shown = BoardGroups.Limit(groups, CountGroupsMax());
            _labelWidth = Math.Max(_labelWidth, BoardLayout.LabelWidthOf(shown, area));
        }

        var lanes = Rounding.DivideUp(shown.Length, area.Height);
        _lanes = [.. shown.Chunk(Rounding.DivideUp(shown.Length, lanes))];
        _height = Math.Max(_lanes[0].Length, HeightAboveMark(area));
    }

    private int LaneWidth => _area.Width / _lanes.Length;

    private int CellsWidth => Math.Max(1, LaneWidth - _labelWidth - 1);

    /// <param name="agents">All agents.</param>
    /// <param name="groups">Their groups; null to make each line a group.</param>
    /// <param name="area">The room.</param>
    public static BoardLayout Of(BoardAgent[] agents, BoardGroup[]? groups, Rectangle area)
    {
        // With two ranges or more, each step into one comes closer to a single agent.
        groups ??= BoardGroups.ByRanges(agents, Math.Max(2, HeightAboveMark(area)));
        return new CellLayout(groups, area).Arrange();
    }

    /// <summary>The last row stays free for the mark of the cursor's column.</summary>
    private static int HeightAboveMark(Rectangle area) => Math.Max(1, area.Height - 1);

    private int CountGroupsMax() =>
        Math.Max(2, _area.Width / (_labelWidth + CellsMin)) * _area.Height;

    private BoardLayout Arrange()
    {
        var shape = ChooseShape();
        var gap = CountRows(shape, gap: 1) <= _height ? 1 : 0;
        var top = CountRows(shape, gap) < _height ? _area.Y + 1 : _area.Y;
        List<BoardBand> bands = [];
        foreach (var (place, lane) in _lanes.Index())
        {
            var x = _area.X + (place * LaneWidth);
            var y = top;
            foreach (var group in lane)
            {
                var label = new Rectangle(x, y, _labelWidth, CountLines(group, shape));
                bands.Add(new BoardBand(group, label, Fill(group, shape, label)));
                y = label.Bottom + gap;
            }
        }

        return new(AgentSize.Cell, bands, _area) { AgentsPerCell = shape.AgentsPerCell };
    }

    private Shape ChooseShape()
    {
        for (var pitch = Math.Min(PitchMax, CellsWidth); pitch > 1; pitch--)
        {
            // Groups of several lines need blank rows between them, or they merge to the eye.
            var wide = new Shape(pitch, AgentsPerCell: 1);
            var hasSingleLines = CountRows(wide, gap: 0) == _lanes[0].Length;
            if (hasSingleLines || CountRows(wide, gap: 1) <= _height)
            {
                return wide;
            }
        }

        var shape = new Shape(Pitch: 1, AgentsPerCell: 1);
        while (CountRows(shape, gap: 0) > _height)
        {
            shape = shape with { AgentsPerCell = shape.AgentsPerCell + 1 };
        }

        return shape;
    }

    private int CountRows(Shape shape, int gap) =>
        _lanes.Max(lane => lane.Sum(group => CountLines(group, shape) + gap) - gap);

    private int CountLines(BoardGroup group, Shape shape) =>
        Rounding.DivideUp(group.Agents.Length, shape.AgentsPerCell * (CellsWidth / shape.Pitch));

    private static BoardSlot[] Fill(BoardGroup group, Shape shape, Rectangle label)
    {
        var slots = new BoardSlot[Rounding.DivideUp(group.Agents.Length, shape.AgentsPerCell)];
        var perLine = Rounding.DivideUp(slots.Length, label.Height);
        for (var cell = 0; cell < slots.Length; cell++)
        {
            var (line, column) = Math.DivRem(cell, perLine);
            var first = cell * shape.AgentsPerCell;
            var count = Math.Min(shape.AgentsPerCell, group.Agents.Length - first);
            var x = label.Right + (column * shape.Pitch);
            var area = new Rectangle(x, label.Y + line, shape.Pitch, 1);
            slots[cell] = new BoardSlot(area, new(group.Agents, first, count));
        }

        return slots;
    }

    /// <param name="Pitch">The width of a cell; above 1, its first column stays free.</param>
    /// <param name="AgentsPerCell">How many agents share a cell.</param>
    private readonly record struct Shape(int Pitch, int AgentsPerCell);
}
