using System.Drawing;

namespace MesosMock.Console.Panes;

/// <summary>The board at one size: texts at their places, and the places of the cursor.</summary>
internal sealed class BoardPicture(Size size, BoardTarget cursor)
{
    private readonly List<PlacedText> _texts = [];
    private readonly List<BoardSpot> _spots = [];

    public Size Size => size;

    public BoardTarget Cursor => cursor;

    public IReadOnlyList<PlacedText> Texts => _texts;

    /// <summary>In reading order within each row of spots.</summary>
    public IReadOnlyList<BoardSpot> Spots => _spots;

    /// <summary>A few words for the frame, such as what a cell stands for.</summary>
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

    /// <summary>Adds a place for the cursor; returns whether the cursor is there.</summary>
    public bool AddSpot(BoardSpot spot, bool hasCursor = false)
    {
        _spots.Add(spot);
        var isSelected = Selected is null && (hasCursor || spot.Target == cursor);
        Selected = isSelected ? spot : Selected;
        return isSelected;
    }

    /// <summary>Adds a line that the cursor can be on; it begins with the cursor's column.
    /// </summary>
    public void Put(BoardSpot spot, TextLine text, bool isAlarm = false)
    {
        var isSelected = AddSpot(spot);
        var finished = text.Finish();
        var line = new TextLine().Add(finished.Runs[0].Tone, isSelected ? "▸" : " ").Add(finished);
        var look = isAlarm ? isSelected ? RowLook.SelectedAlarm : RowLook.Alarm
            : isSelected ? RowLook.Selected
            : RowLook.Normal;
        Put(spot.X, spot.Y, spot.Width, line.Finish(), look);
    }

    /// <summary>The next spot to the left or right; at the end of a row, one of the next.</summary>
    public BoardSpot? FindBeside(BoardSpot from, int step) =>
        _spots.Where(spot => spot.Row == from.Row && (spot.X - from.X) * step > 0)
            .MinBy(spot => (Math.Abs(spot.X - from.X), Math.Abs(spot.Y - from.Y)))
        ?? _spots.Where(spot => (spot.Row - from.Row) * step > 0)
            .MinBy(spot => (spot.Row * step, spot.X * step, spot.Y));

    /// <summary>The next spot above or below, in the same column if there is one.</summary>
    public BoardSpot? FindBelow(BoardSpot from, int step) =>
        _spots.Where(spot => (spot.Y - from.Y) * step > 0).MinBy(spot => (
            Math.Max(
                0, Math.Max(spot.X - from.X - from.Width + 1, from.X - spot.X - spot.Width + 1)),
            Math.Abs(spot.Y - from.Y)));

    public BoardSpot? FindAt(int x, int y) =>
        _spots.Find(spot => spot.Y == y && x >= spot.X && x < spot.X + spot.Width);
}

/// <summary>A text that is cut or filled to its width.</summary>
internal sealed record PlacedText(int X, int Y, int Width, ToneText Text, RowLook RowLook);

/// <summary>A place of the cursor. Left and right stay within one row of cards or cells.</summary>
internal sealed record BoardSpot(BoardTarget Target, int X, int Y, int Width, int Row);

/// <summary>What the cursor is on, across snapshots.</summary>
/// <param name="Kind">Its kind.</param>
/// <param name="Id">The agent, also of a task or an offer; the framework; or the group's name.
/// </param>
/// <param name="Task">The task; only for that kind.</param>
internal readonly record struct BoardTarget(BoardKind Kind, string Id, TargetKey Task = default);

internal enum BoardKind
{
    Nothing,
    Framework,
    Group,
    Agent,
    Task,

    /// <summary>The offers of an agent. They change too fast to follow a single one.</summary>
    Offers,
}
