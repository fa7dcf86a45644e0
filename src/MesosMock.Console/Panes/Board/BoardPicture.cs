using System.Drawing;

namespace MesosMock.Console.Panes;

/// <summary>The board at one size: positioned texts, and the possible cursor positions.</summary>
/// <param name="size">The room inside the frame.</param>
/// <param name="cursor">What the cursor is on.</param>
/// <param name="selectedTask">The task under the cursor; null for none.</param>
internal sealed class BoardPicture(Size size, BoardTarget cursor, TaskView? selectedTask)
{
    public const string CursorMark = "▸";

    private readonly List<PlacedText> _texts = [];
    private readonly List<BoardSpot> _spots = [];
    private readonly List<BoardSpot> _clickOnly = [];

    public Size Size => size;

    public BoardTarget Cursor => cursor;

    public IReadOnlyList<PlacedText> Texts => _texts;

    /// <summary>The positions that the keys can move the cursor to.</summary>
    public IReadOnlyList<BoardSpot> Spots => _spots;

    public BoardSpot? Selected { get; private set; }

    /// <summary>The positions without those inside tiles, so that the keys move by agent.</summary>
    public IEnumerable<BoardSpot> Stops => _spots.Where(spot => !spot.IsInsideTile);

    /// <summary>The look of a state, with or without the cursor. The cursor's own colour replaces
    /// only that of something well.</summary>
    public static RowLook LookOf(Tone tone, bool isAlarm, bool hasCursor)
    {
        if (!hasCursor)
        {
            return isAlarm ? RowLook.Alarm : RowLook.Normal;
        }

        var keepsColor = isAlarm || tone is Tone.Changing or Tone.Unreachable or Tone.Failed;
        return keepsColor ? RowLook.SelectedAlarm : RowLook.Selected;
    }

    /// <returns>The agent's task under the cursor; null for none.</returns>
    public TaskView? FindSelectedTask(BoardAgent agent) =>
        cursor.Agent == agent ? selectedTask : null;

    public void Put(int x, int y, int width, ToneText text, RowLook look = RowLook.Normal)
    {
        if (y < size.Height && x < size.Width && width > 0)
        {
            _texts.Add(new(x, y, Math.Min(width, size.Width - x), text, look));
        }
    }

    public void Put(int x, int y, Tone tone, string text) =>
        Put(x, y, TextColumns.Of(text), ToneText.Of(tone, text));

    /// <summary>Adds positions that each stand for more than their own target.</summary>
    /// <param name="spots">The positions.</param>
    /// <param name="selected">The one that stands for the cursor's subject; null for none.</param>
    public void AddSpots(BoardSpot[] spots, BoardSpot? selected)
    {
        _spots.AddRange(spots);
        Selected ??= selected;
    }

    /// <summary>Adds a selectable text. Its first column is reserved for the cursor's mark.
    /// </summary>
    public void Put(BoardSpot spot, TextLine text, bool isAlarm = false)
    {
        var finished = text.Finish();
        var mark = spot.Target == cursor ? CursorMark : " ";
        var marked = new TextLine().Add(finished.Runs[0].Tone, mark).Add(finished);
        PutWithoutMark(spot, marked, isAlarm);
    }

    /// <summary>Adds a selectable text that shows the cursor only by its look.</summary>
    public void PutWithoutMark(BoardSpot spot, TextLine text, bool isAlarm = false)
    {
        var spots = spot.IsClickOnly ? _clickOnly : _spots;
        spots.Add(spot);
        if (spot.Target == cursor && !spot.IsClickOnly)
        {
            Selected = spot;
        }

        var finished = text.Finish();
        var look = LookOf(finished.Runs[0].Tone, isAlarm, hasCursor: spot.Target == cursor);
        Put(spot.X, spot.Y, spot.Width, finished, look);
    }

    /// <summary>The next cursor position to the left or right; at the end of a row, a position in
    /// the next row. From inside a tile, its other parts come first.</summary>
    public BoardSpot? FindBeside(BoardSpot from, int step)
    {
        var inSameRow = _spots
            .Where(spot => !spot.IsInsideTile || (from.IsInsideTile && spot.Area == from.Area))
            .Where(spot => spot.IsInRow(from.Row) && IsAhead(spot.X, from.X, step))
            .OrderBy(spot => Math.Abs(spot.X - from.X))
            .ThenBy(spot => VerticalDistance(from, spot))
            .FirstOrDefault();
        if (inSameRow is not null)
        {
            return inSameRow;
        }

        return step > 0 ? FindStartOfNextRow(from) : FindEndOfPreviousRow(from);
    }

    /// <summary>The next cursor position above or below, in the same column if there is
    /// one.</summary>
    public BoardSpot? FindBelow(BoardSpot from, int step) => Stops
        .Where(spot => IsAhead(spot.Y, from.Y, step))
        .OrderBy(spot => HorizontalDistance(from.Area, spot.Area))
        .ThenBy(spot => VerticalDistance(from, spot))
        .ThenBy(spot => HorizontalDistance(from.Bounds, spot.Bounds))
        .FirstOrDefault();

    /// <summary>The first task in the tile under the cursor, or else its offers; null unless the
    /// cursor is on the name of a tile that has either.</summary>
    public BoardSpot? FindInsideTile() => cursor.Kind == BoardKind.Agent
        ? _spots.Where(spot => spot.IsInsideTile && spot.Target.Agent == cursor.Agent)
            .MinBy(spot => spot.Target.Kind == BoardKind.Offers)
        : null;

    /// <summary>What a click on a point selects; beside tasks and offers, that is their agent.
    /// </summary>
    public BoardSpot? FindAt(int x, int y)
    {
        List<BoardSpot> all = [.. _spots, .. _clickOnly];
        return all.Find(spot => spot.Bounds.Contains(x, y))
            ?? all.Find(spot => spot.Area.Contains(x, y));
    }

    private BoardSpot? FindStartOfNextRow(BoardSpot from) => Stops
        .Where(spot => spot.Row > from.Row)
        .MinBy(spot => (spot.Row, spot.X, spot.Y));

    private BoardSpot? FindEndOfPreviousRow(BoardSpot from) => Stops
        .Where(spot => spot.Row < from.Row)
        .OrderByDescending(spot => (spot.Row, spot.X))
        .ThenBy(spot => spot.Y)
        .FirstOrDefault();

    private static bool IsAhead(int position, int origin, int step) =>
        step > 0 ? position > origin : position < origin;

    private static int VerticalDistance(BoardSpot first, BoardSpot second) =>
        Math.Abs(second.Y - first.Y);

    /// <summary>The horizontal gap between two areas; 0 if they share a column.</summary>
    private static int HorizontalDistance(Rectangle first, Rectangle second)
    {
        var laterStart = Math.Max(first.X, second.X);
        var earlierEnd = Math.Min(first.Right, second.Right) - 1;
        return Math.Max(0, laterStart - earlierEnd);
    }
}

/// <summary>A text that is truncated or padded to its width.</summary>
internal sealed record PlacedText(int X, int Y, int Width, ToneText Text, RowLook RowLook);

/// <summary>A possible cursor position.</summary>
/// <param name="Target">What the cursor is on there.</param>
/// <param name="X">The first column.</param>
/// <param name="Y">The line.</param>
/// <param name="Width">The number of columns.</param>
/// <param name="Area">The card, row, tile or cell that the position is part of.</param>
internal sealed record BoardSpot(BoardTarget Target, int X, int Y, int Width, Rectangle Area)
{
    public BoardSpot(BoardTarget target, Rectangle area)
        : this(target, area.X, area.Y, area.Width, area)
    {
    }

    /// <summary>Whether only the mouse reaches the position, since it depends on the cursor.
    /// </summary>
    public bool IsClickOnly { get; init; }

    /// <summary>Whether the position is that of a tile's offers or tasks.</summary>
    public bool IsInsideTile { get; init; }

    public Rectangle Bounds => new(X, Y, Width, 1);

    /// <summary>Left and right stay within one row of cards, or within one line.</summary>
    public int Row => Area.Y;

    /// <summary>A label is in all rows of its group.</summary>
    public bool IsInRow(int row) => row >= Area.Y && row < Area.Bottom;
}
