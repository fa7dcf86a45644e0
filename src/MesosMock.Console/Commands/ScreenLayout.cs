using System.Drawing;

namespace MesosMock.Console.Commands;

/// <summary>
/// The positions of the parts of the screen; an empty rectangle is not shown. A large terminal
/// shows the board and a list together. A smaller terminal shows one at a time in the same area.
/// </summary>
internal readonly record struct ScreenLayout(Rectangle Board, Rectangle List, Rectangle Stories)
{
    // From this size on, the board and a list are shown together.
    private const int LargeWidth = 160;
    private const int LargeHeight = 36;
    private const int ListRowsMin = 15;

    // Below this height, the pane takes all rows and no story is shown.
    private const int StoriesHeightMin = 14;

    // Below this height, the newest story gets only its summary while a list is shown.
    private const int ListHeightMin = 28;

    private const int FrameRows = 2;

    // The height of the panels below a pane, as a percentage.
    private const int PanelPercent = 36;
    private const int PanelRowsMin = 5;
    private const int PanelRowsMax = 14;

    /// <summary>The size of the board before <see cref="Above"/> has cut it.</summary>
    public Size BoardSize { get; private init; } = Board.Size;

    /// <param name="body">The area between the tabs and the last action.</param>
    /// <param name="deck">The panes.</param>
    /// <param name="summaryRows">The rows that a short panel needs; 0 without a story.</param>
    public static ScreenLayout Of(Rectangle body, PaneDeck deck, int summaryRows)
    {
        if (!deck.IsZoomed && body is { Width: >= LargeWidth, Height: >= LargeHeight })
        {
            var listRows = deck.Board.NeedsManyRows
                ? Math.Max(body.Height / 3, ListRowsMin)
                : body.Height * 3 / 5;
            var (board, below) = SplitRows(body, listRows);
            var (list, stories) = SplitColumns(below, right: body.Width * 2 / 5);
            return new(board, list, stories);
        }

        var isOnBoard = deck.Focused == deck.Board;
        var rows = deck.IsZoomed ? 0 : PanelRowsOf(body.Height, isOnBoard, summaryRows);
        var (pane, panel) = SplitRows(body, rows);
        return isOnBoard
            ? new(Board: pane, List: Rectangle.Empty, panel)
            : new(Board: Rectangle.Empty, List: pane, panel);
    }

    /// <summary>Cuts the parts that reach beyond a row, and moves none.</summary>
    public ScreenLayout Above(int bottom)
    {
        return this with { Board = Cut(Board), List = Cut(List), Stories = Cut(Stories) };

        Rectangle Cut(Rectangle area) =>
            area.Bottom > bottom ? area with { Height = bottom - area.Y } : area;
    }

    private static int PanelRowsOf(int height, bool isOnBoard, int summaryRows)
    {
        if (height < StoriesHeightMin)
        {
            return 0;
        }

        if (isOnBoard || height >= ListHeightMin)
        {
            return Math.Clamp(height * PanelPercent / 100, PanelRowsMin, PanelRowsMax);
        }

        return summaryRows > 0 ? summaryRows + FrameRows : 0;
    }

    private static (Rectangle Top, Rectangle Bottom) SplitRows(Rectangle area, int bottom)
    {
        if (bottom == 0)
        {
            return (area, Rectangle.Empty);
        }

        var top = area with { Height = area.Height - bottom };
        return (top, area with { Y = top.Bottom, Height = bottom });
    }

    private static (Rectangle Left, Rectangle Right) SplitColumns(Rectangle area, int right)
    {
        var left = area with { Width = area.Width - right };
        return (left, area with { X = left.Right, Width = right });
    }
}
