using System.Drawing;

namespace MesosMock.Console.Commands;

/// <summary>
/// The positions of the parts of the screen; an empty rectangle is not shown. From 120x30 on, the
/// board, Offers and Ratios stand above the stories. Another list takes the place of those three,
/// or in a large terminal that of Offers and Ratios. A small terminal shows one pane at a time.
/// </summary>
internal readonly record struct ScreenLayout(Rectangle Board, Rectangle List, Rectangle Stories)
{
    /// <summary>The board gets rows for a chart if its agents leave this many of
    /// <see cref="BoardRoom.RowsShared"/>.</summary>
    public const int SpareRowsForChart = ChartRowsMin + PairRowsBeforeChart - PairRowsMin;

    // The sizes of the body from which panes share it. The terminal has four more rows.
    private const int SharedWidth = 120;
    private const int SharedHeight = 26;
    private const int LargeWidth = 160;
    private const int LargeHeight = 36;

    // The least height of Offers and Ratios, which shows three rows of each.
    private const int PairRowsMin = 6;

    // Offers and Ratios get this height before the board gets rows for its chart.
    private const int PairRowsBeforeChart = 7;

    // This height shows all ratios of tasks and agents, and the explanation of one.
    private const int PairRowsMax = 19;

    // The spare rows that the board gets for its chart, unless Offers and Ratios leave more.
    private const int ChartRowsMin = 6;
    private const int ChartRowsMax = 8;

    // The height of another list below the board.
    private const int ListRowsMin = 15;

    // Below this height, the pane takes all rows and no story is shown.
    private const int StoriesHeightMin = 14;

    // Below this height, the newest story gets only its summary while a list is shown.
    private const int ListHeightMin = 28;

    private const int FrameRows = 2;

    // The height of the stories as a percentage: below one pane, and below the shared screen.
    private const int PanelPercent = 36;
    private const int SharedPanelPercent = 28;
    private const int PanelRowsMin = 5;
    private const int PanelRowsMax = 14;

    /// <summary>The size of the board before <see cref="Above"/> has cut it.</summary>
    public Size BoardSize { get; private init; } = Board.Size;

    public Rectangle Offers { get; private init; }

    public Rectangle Ratios { get; private init; }

    /// <summary>Whether Offers and Ratios stand side by side.</summary>
    public bool HasPair => !Ratios.IsEmpty;

    /// <summary>Whether a list has the screen for itself, but for a summary of the stories.
    /// </summary>
    public bool HasOnlyList => Board.IsEmpty && Stories.Height <= PanelRowsMin;

    /// <param name="body">The area between the tabs and the last action.</param>
    /// <param name="deck">The panes.</param>
    /// <param name="summaryRows">The rows that a short panel needs; 0 without a story.</param>
    public static ScreenLayout Of(Rectangle body, PaneDeck deck, int summaryRows)
    {
        var withoutTalk = body.Size with { Height = body.Height + deck.TalkRows };
        if (!deck.IsZoomed && withoutTalk is { Width: >= SharedWidth, Height: >= SharedHeight })
        {
            return Share(body, withoutTalk, deck);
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

    /// <summary>A talk takes its rows from the stories, so that its audience keeps the chart.
    /// </summary>
    private static ScreenLayout Share(Rectangle body, Size withoutTalk, PaneDeck deck)
    {
        var panelRows = Math.Min(withoutTalk.Height * SharedPanelPercent / 100, PanelRowsMax);
        var (panes, panel) = SplitRows(body, Math.Max(panelRows - deck.TalkRows, PanelRowsMin));
        var isOnBoard = deck.Focused == deck.Board;
        var isLarge = withoutTalk is { Width: >= LargeWidth, Height: >= LargeHeight };
        if (deck.HasOtherList && !isLarge && !isOnBoard)
        {
            return new(Board: Rectangle.Empty, List: panes, panel);
        }

        var rowsAbovePair = panes.Height - PairRowsMin;
        var need = deck.Board.FindNeed(new(body.Width, rowsAbovePair, panes.Height));
        var chartRows = need.HasChart ? 0 : CountChartRows(spare: panes.Height - need.Rows);
        var boardRows = Math.Max(need.Rows + chartRows, panes.Height - PairRowsMax);
        if (deck.HasOtherList && isLarge)
        {
            var (top, below) = SplitRows(body, Math.Max(body.Height - boardRows, ListRowsMin));
            var (list, stories) = SplitColumns(below, right: body.Width * 2 / 5);
            return new(top, list, stories);
        }

        if (boardRows > rowsAbovePair && isOnBoard)
        {
            return new(Board: panes, List: Rectangle.Empty, panel);
        }

        var (board, pair) = SplitRows(panes, Math.Max(panes.Height - boardRows, PairRowsMin));
        var (offers, ratios) = SplitColumns(pair, right: body.Width * 2 / 5);
        return new(board, List: Rectangle.Empty, panel) { Offers = offers, Ratios = ratios };
    }

    private static int CountChartRows(int spare)
    {
        var rows = Math.Min(spare - PairRowsBeforeChart, ChartRowsMax);
        return rows < ChartRowsMin ? 0 : rows;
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

/// <summary>What the board may take of a screen that it shares, with its frame.</summary>
/// <param name="Width">The columns.</param>
/// <param name="RowsShared">The most rows that leave room for Offers and Ratios.</param>
/// <param name="RowsAlone">The rows if those give way.</param>
internal readonly record struct BoardRoom(int Width, int RowsShared, int RowsAlone);

/// <param name="Rows">The rows that the board's agents need, with the frame.</param>
/// <param name="HasChart">Whether the chart fits into those rows, too.</param>
internal readonly record struct BoardNeed(int Rows, bool HasChart);
