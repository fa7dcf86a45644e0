using System.Drawing;

namespace MesosMock.Console.Commands;

/// <summary>
/// The positions of the parts of the screen; an empty rectangle is not shown. A large terminal
/// shows the board and a list together. A smaller terminal shows one at a time in the same area.
/// </summary>
internal readonly record struct ScreenLayout(
    Rectangle Board, Rectangle List, Rectangle Stories, Rectangle ActiveChanges)
{
    // From this size on, the board and a list are shown together.
    private const int LargeWidth = 160;
    private const int LargeHeight = 36;

    // From this width on, the active outages, faults and ratios get a panel.
    private const int PanelsWidth = 110;
    private const int ActiveChangesWidth = 36;
    private const int ActiveChangesHeight = 8;

    // Below this height, the pane takes all rows and no story is shown.
    private const int StoriesHeightMin = 14;

    // Below this height, the newest story gets only its summary while a list is shown.
    private const int ListHeightMin = 28;

    private const int FrameRows = 2;

    // The height of the panels below a pane, as a percentage.
    private const int PanelPercent = 36;
    private const int PanelRowsMin = 5;
    private const int PanelRowsMax = 14;

    /// <param name="body">The area between the tabs and the last action.</param>
    /// <param name="isOnBoard">Whether the board has the focus, and not a list.</param>
    /// <param name="isZoomed">Whether the focused pane fills the whole area.</param>
    /// <param name="summaryRows">The rows that a short panel needs; 0 without a story.</param>
    public static ScreenLayout Of(Rectangle body, bool isOnBoard, bool isZoomed, int summaryRows)
    {
        if (!isZoomed && body is { Width: >= LargeWidth, Height: >= LargeHeight })
        {
            var (board, below) = SplitRows(body, bottom: body.Height * 3 / 5);
            var (list, right) = SplitColumns(below, right: body.Width * 2 / 5);
            var (stories, active) = SplitRows(right, ActiveChangesHeight);
            return new(board, list, stories, active);
        }

        var rows = isZoomed ? 0 : PanelRowsOf(body.Height, isOnBoard, summaryRows);
        var (pane, panels) = SplitRows(body, rows);
        var hasSidePanel = body.Width >= PanelsWidth && rows >= PanelRowsMin;
        var (left, side) = SplitColumns(panels, hasSidePanel ? ActiveChangesWidth : 0);
        return isOnBoard
            ? new(Board: pane, List: Rectangle.Empty, left, side)
            : new(Board: Rectangle.Empty, List: pane, left, side);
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
        if (right == 0)
        {
            return (area, Rectangle.Empty);
        }

        var left = area with { Width = area.Width - right };
        return (left, area with { X = left.Right, Width = right });
    }
}
