using System.Drawing;
using MesosMock.Observing.Judging;

namespace MesosMock.Console.Panes;

/// <summary>Draws the top of the board: a line for each framework, and the masters.</summary>
internal sealed class BoardHead(ConsoleSources sources)
{
    private const int RowsMin = 2;
    private const string TrendLabel = "history ";

    // The lines of the frameworks take at most this part of the board.
    private const int BoardPart = 3;

    // The rows follow the most frameworks so far, so that no agent moves when one leaves.
    private int _frameworksMax;

    public void Update(ObservedView view) => _frameworksMax = Math.Max(
        _frameworksMax, view.Health is [] ? view.Frameworks.Count : view.Health.Count);

    /// <summary>No failure changes the number of rows, so that the agents keep their places.
    /// </summary>
    public int CountRows(Size board, ObservedView view) =>
        CountFrameworkRows(board) + (view.Master.All.Count > 1 ? 1 : 0);

    /// <param name="picture">The board.</param>
    /// <param name="view">The cluster.</param>
    /// <param name="trendOf">The history that ends a framework's line; null for none.</param>
    /// <param name="limitsKey">The key that turns the time limits off; null for none.</param>
    public void Draw(
        BoardPicture picture,
        ObservedView view,
        Func<FrameworkHealth, Trend?> trendOf,
        string? limitsKey)
    {
        var rows = CountFrameworkRows(picture.Size);

        // A check or a replay has limits of its own, which the panel counts down.
        var isTesting = sources.CheckRunner?.Runs.Any(run => !run.IsOver) is true;
        var lines = FrameworkLine.ListAll(view, picture.Cursor, hasCountdown: !isTesting);
        var shown = Choose(lines, picture.Cursor, lines.Count > rows ? rows - 1 : rows);
        var nameWidth = shown.Select(line => line.NameWidth).DefaultIfEmpty().Max();
        var spareRows = lines.Count > rows ? 0 : rows - lines.Count;
        var withJobsRow = shown.Where(line => line.HasJobs)
            .OrderByDescending(line => line.Health?.HasServices)
            .Take(spareRows)
            .ToHashSet();
        var y = 0;
        foreach (var line in shown)
        {
            var hasJobsRow = withJobsRow.Contains(line);
            var room = line.Draw(picture, y, nameWidth, hasJobsRow, limitsKey);
            if (!room.IsEmpty && line.Health is { } health && trendOf(health) is { } trend)
            {
                DrawSparkline(picture, trend, room);
            }

            y += hasJobsRow ? 2 : 1;
        }

        if (shown.Count < lines.Count)
        {
            DrawOthers(picture, lines, shown, y);
        }
        else if (y < rows && DescribeUnknown(view) is { } unknown)
        {
            picture.Put(1, y, Tone.Dim, unknown);
        }

        if (view.Master.All.Count > 1)
        {
            DrawMasters(picture, view, rows);
        }
    }

    /// <summary>The label stands right before the first sample.</summary>
    private void DrawSparkline(BoardPicture picture, Trend trend, Rectangle room)
    {
        var width = room.Width - TrendLabel.Length;
        var sparkline = TrendChart.Sparkline(trend, width, sources.Theme.Symbols);
        var blanks = sparkline.Text.Length - sparkline.Text.TrimStart().Length;
        if (blanks < width)
        {
            var line = new TextLine().Add(Tone.Dim, new string(' ', blanks)).Add(TrendLabel)
                .Add(sparkline.Change(text => text.TrimStart(' ')));
            picture.Put(room.X, room.Y, room.Width, line.Finish());
        }
    }

    /// <summary>If the lines do not all fit, the one under the cursor and the troubled ones stay.
    /// </summary>
    private static List<FrameworkLine> Choose(
        List<FrameworkLine> lines, BoardTarget cursor, int count)
    {
        var mostImportant = lines.OrderByDescending(line => line.Has(cursor))
            .ThenByDescending(line => line.State)
            .Take(count)
            .ToHashSet();
        return lines.FindAll(mostImportant.Contains);
    }

    /// <summary>The count leads to the next framework that it stands for; a click also to earlier
    /// ones.</summary>
    private static void DrawOthers(
        BoardPicture picture, List<FrameworkLine> all, List<FrameworkLine> shown, int y)
    {
        var hidden = all.Except(shown).ToList();
        var later = all.Skip(all.FindIndex(line => line.Has(picture.Cursor)) + 1);
        var next = later.Except(shown).FirstOrDefault();
        var text = new TextLine().Add(Tone.Dim, $"+{Counts.Of(hidden.Count, "framework")}");
        var states = hidden.Where(line => line.Health is not null).CountBy(line => line.State);
        foreach (var (state, count) in states.OrderByDescending(pair => pair.Key))
        {
            text.Add(HealthLook.ToneOf(state), $"  {HealthLook.SignOf(state)} {count:N0} ")
                .Add(TextTypes.WordOf(state));
        }

        var row = new Rectangle(0, y, picture.Size.Width, 1);
        var spot = new BoardSpot((next ?? hidden[0]).Target, 0, y, text.Columns + 1, row);
        picture.Put(spot with { IsClickOnly = next is null }, text);
    }

    /// <returns>Null if the master knows everything that is running, and at least one
    /// framework.</returns>
    private static string? DescribeUnknown(ObservedView view)
    {
        var count = view.UnknownTaskCount;
        if (count == 0)
        {
            return view.Frameworks.Count == 0 && view.Health is [] ? "no framework" : null;
        }

        var tasks = count == 1 ? "1 task runs" : $"{count:N0} tasks run";
        var names = SafeText.Of(string.Join(", ", view.UnknownFrameworks.Take(3)));
        var owners = names.Length > 0 ? $" ({names})" : "";
        return $"{tasks}, unknown to the master{owners}";
    }

    private static void DrawMasters(BoardPicture picture, ObservedView view, int y)
    {
        var line = new TextLine();
        foreach (var master in view.Master.All)
        {
            line.Add(Tone.Dim, $" master {master.Number} ");
            MasterText.WriteState(master, line);
            line.Add(' ');
        }

        picture.Put(0, y, picture.Size.Width, line.Finish());
    }

    /// <summary>The further row is for jobs that have no room beside services.</summary>
    private int CountFrameworkRows(Size board) =>
        Math.Clamp(_frameworksMax + 1, RowsMin, Math.Max(RowsMin, board.Height / BoardPart));
}
