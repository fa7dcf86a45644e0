using System.Drawing;

namespace MesosMock.Console.Panes;

/// <summary>The board at one size: positioned texts, and the possible cursor positions.</summary>
internal sealed class BoardPicture(Size size, BoardTarget cursor)
{
    private readonly List<PlacedText> _texts = [];
    private readonly List<BoardSpot> _spots = [];

    public Size Size => size;

    public BoardTarget Cursor => cursor;

    public IReadOnlyList<PlacedText> Texts => _texts;

    /// <summary>The possible cursor positions, in reading order within each row.</summary>
    public IReadOnlyList<BoardSpot> Spots => _spots;

    /// <summary>A short note in the board's border, such as what a cell stands for.</summary>
    public string Note { get; set; } = "";

    public BoardSpot? Selected { get; private set; }

    public void Put(int x, int y, int width, ToneText text, RowLook look = RowLook.Normal)
    {
        if (y < size.Height && x < size.Width)
        {
            _texts.Add(new(x, y, Math.Min(width, size.Width - x), text, look));
        }
    }

    public void Put(int x, int y, Tone tone, string text) =>
        Put(x, y, text.Length, ToneText.Of(tone, text));

    /// <summary>Adds a possible cursor position, and selects it if the cursor is there.</summary>
    public void AddSpot(BoardSpot spot, bool hasCursor = false)
    {
        _spots.Add(spot);
        var isSelected = Selected is null && (hasCursor || spot.Target == cursor);
        if (isSelected)
        {
            Selected = spot;
        }
    }

    public bool IsSelected(BoardSpot spot) => ReferenceEquals(spot, Selected);

    /// <summary>Adds a selectable line to the board. Its first character is reserved for the cursor
    /// mark.</summary>
    public void Put(BoardSpot spot, TextLine text, bool isAlarm = false)
    {
        AddSpot(spot);
        var isSelected = IsSelected(spot);
        var finished = text.Finish();
        var line = new TextLine().Add(finished.Runs[0].Tone, isSelected ? "▸" : " ").Add(finished);
        var look = isSelected ? RowLook.Selected : RowLook.Normal;
        if (isAlarm)
        {
            look = isSelected ? RowLook.SelectedAlarm : RowLook.Alarm;
        }

        Put(spot.X, spot.Y, spot.Width, line.Finish(), look);
    }

    /// <summary>The next cursor position to the left or right; at the end of a row, a position in
    /// the next row.</summary>
    public BoardSpot? FindBeside(BoardSpot from, int step)
    {
        var inSameRow = _spots
            .Where(spot => spot.Row == from.Row && IsAhead(spot.X, from.X, step))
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
    public BoardSpot? FindBelow(BoardSpot from, int step) => _spots
        .Where(spot => IsAhead(spot.Y, from.Y, step))
        .OrderBy(spot => HorizontalDistance(from, spot))
        .ThenBy(spot => VerticalDistance(from, spot))
        .FirstOrDefault();

    public BoardSpot? FindAt(int x, int y) =>
        _spots.Find(spot => spot.Y == y && x >= spot.X && x < spot.X + spot.Width);

    private BoardSpot? FindStartOfNextRow(BoardSpot from) => _spots
        .Where(spot => spot.Row > from.Row)
        .MinBy(spot => (spot.Row, spot.X, spot.Y));

    private BoardSpot? FindEndOfPreviousRow(BoardSpot from) => _spots
        .Where(spot => spot.Row < from.Row)
        .OrderByDescending(spot => (spot.Row, spot.X))
        .ThenBy(spot => spot.Y)
        .FirstOrDefault();

    private static bool IsAhead(int position, int origin, int step) =>
        step > 0 ? position > origin : position < origin;

    private static int VerticalDistance(BoardSpot first, BoardSpot second) =>
        Math.Abs(second.Y - first.Y);

    /// <summary>The horizontal gap between two cursor positions; 0 if they share a
    /// column.</summary>
    private static int HorizontalDistance(BoardSpot first, BoardSpot second)
    {
        var laterStart = Math.Max(first.X, second.X);
        var earlierEnd = Math.Min(first.X + first.Width, second.X + second.Width) - 1;
        return Math.Max(0, laterStart - earlierEnd);
    }
}

/// <summary>A text that is truncated or padded to its width.</summary>
internal sealed record PlacedText(int X, int Y, int Width, ToneText Text, RowLook RowLook);

/// <summary>A possible cursor position. Left and right stay within one row of cards or
/// cells.</summary>
internal sealed record BoardSpot(BoardTarget Target, int X, int Y, int Width, int Row);

/// <summary>Identifies the object under the cursor across snapshots.</summary>
/// <param name="Kind">The kind of target.</param>
/// <param name="Id">The agent's ID (also for a task or an offer), the framework's ID, or the
/// group's name.</param>
/// <param name="Task">The task; set only if the target is a task.</param>
internal readonly record struct BoardTarget(BoardKind Kind, string Id, TargetKey Task = default);

internal enum BoardKind
{
    Nothing,
    Framework,

    /// <summary>The cursor is on the line that counts the jobs.</summary>
    Jobs,
    Group,
    Agent,
    Task,

    /// <summary>The cursor is on all offers of an agent, since offers change too fast to follow a
    /// single one.</summary>
    Offers,
}
