using System.Drawing;
using MesosMock.Protocol.V1;
using MesosMock.Simulation.Judging;

namespace MesosMock.Console.Panes;

/// <summary>Draws the top of the board: frameworks, running tasks over time, jobs and masters.
/// </summary>
internal sealed class BoardHead(ConsoleSources sources)
{
    private const string Separator = "· ";
    private const int Rows = 2;
    private const int GraphWidth = 30;
    private const int GraphRoomMin = 116;

    // Width reserved for the count of frameworks that do not fit.
    private const int OverflowWidth = 5;

    private readonly History _running = new(2 * GraphWidth);
    private long? _lastCountedAt;

    public void Watch(ClusterView view)
    {
        var hasJustCounted =
            _lastCountedAt is { } last && sources.Time.GetElapsedTime(last).TotalSeconds < 1;
        if (!hasJustCounted)
        {
            _lastCountedAt = sources.Time.GetTimestamp();
            _running.Add(CountRunning(view));
        }
    }

    /// <summary>The running tasks, whether or not a master knows them.</summary>
    public static int CountRunning(ClusterView view) =>
        view.Frameworks.Sum(framework => framework.RunningTasks) + view.UnknownTaskCount;

    /// <returns>The number of rows. No failure changes it, so that the agents keep their places.
    /// </returns>
    public int Draw(BoardPicture picture, ClusterView view)
    {
        var entries = ListFrameworks(picture.Cursor, view);
        var end = DrawGraph(picture, view, entries.Sum(entry => entry.Width) + OverflowWidth);
        var x = DrawFrameworks(picture, entries, end);
        var unknown = DescribeUnknown(view);
        if (unknown is not null)
        {
            picture.Put(x + 1, 0, end - x - 1, ToneText.Of(Tone.Dim, unknown));
        }

        var expectation = DescribeExpectation(view);
        var isAlone = view.Frameworks.Count == 1 && unknown is null;
        if (isAlone && expectation is not null && x + Separator.Length + expectation.Length < end)
        {
            picture.Put(x, 0, Tone.Text, Separator + expectation);
            expectation = null;
        }

        DrawSecondRow(picture, view.Tested?.Jobs, expectation);
        if (view.Master.All.Count <= 1)
        {
            return Rows;
        }

        DrawMasters(picture, view, Rows);
        return Rows + 1;
    }

    /// <returns>The column at which the frameworks must end.</returns>
    private int DrawGraph(BoardPicture picture, ClusterView view, int frameworksWidth)
    {
        var hasFramework = view.Frameworks.Count > 0 || view.UnknownFrameworks.Count > 0;
        if (picture.Size.Width < GraphRoomMin || !hasFramework)
        {
            return picture.Size.Width - 1;
        }

        var isBraille = sources.Theme.Symbols == GraphSymbols.Braille;
        var seconds = isBraille ? 2 * GraphWidth : GraphWidth;
        var graph = new TextLine().Add(Tone.Dim, $"0-{_running.Max:N0} running, {seconds} s ");
        graph.AddSparkline(GraphWidth, _running, sources.Theme.Symbols);
        var start = picture.Size.Width - graph.Span.Length - 1;
        if (start < frameworksWidth)
        {
            return picture.Size.Width - 1;
        }

        picture.Put(start, 0, graph.Span.Length, graph.Finish());
        return start;
    }

    /// <summary>Draws the frameworks, the oldest first. If they do not fit, the one under the
    /// cursor and the disconnected ones stay.</summary>
    /// <returns>The first free column.</returns>
    private static int DrawFrameworks(BoardPicture picture, List<FrameworkEntry> entries, int end)
    {
        var mostImportantFirst = entries.OrderByDescending(entry => entry.Target == picture.Cursor)
            .ThenByDescending(entry => entry.IsAlarm);
        HashSet<FrameworkEntry> shown = [];
        var used = 0;
        foreach (var entry in mostImportantFirst)
        {
            used += entry.Width;
            if (shown.Count > 0 && used + OverflowWidth > end)
            {
                break;
            }

            shown.Add(entry);
        }

        var x = 0;
        foreach (var entry in entries.Where(shown.Contains))
        {
            var area = new Rectangle(x, 0, Math.Min(entry.Width, end), 1);
            picture.Put(new BoardSpot(entry.Target, area), entry.Text, entry.IsAlarm);
            x = area.Right;
        }

        if (shown.Count == entries.Count)
        {
            return x;
        }

        // The count leads to the next framework that it stands for; a click also to earlier ones.
        var later = entries.Skip(entries.FindIndex(entry => entry.Target == picture.Cursor) + 1);
        var next = later.FirstOrDefault(entry => !shown.Contains(entry));
        var target = (next ?? entries.First(entry => !shown.Contains(entry))).Target;
        var count = new TextLine().Add(Tone.Dim, $"+{entries.Count - shown.Count}");
        var spot = new BoardSpot(target, new Rectangle(x, 0, OverflowWidth, 1));
        picture.Put(spot with { IsClickOnly = next is null }, count);
        return x + OverflowWidth;
    }

    /// <summary>A framework that the master has removed or forgotten stays while the cursor is on
    /// it.</summary>
    private static List<FrameworkEntry> ListFrameworks(BoardTarget cursor, ClusterView view)
    {
        List<FrameworkEntry> entries =
        [
            .. view.Frameworks.Select(framework => new FrameworkEntry(
                new BoardTarget(BoardKind.Framework, framework.Id.Value),
                Describe(framework, view),
                IsAlarm: !framework.IsConnected)),
        ];
        if (cursor.Kind == BoardKind.Framework
            && !entries.Exists(entry => entry.Target == cursor)
            && view.FindFrameworkName(new FrameworkId(cursor.Name)) is { } name)
        {
            var text = new TextLine().Add(Tone.Away, $"◌ {ShortId.Words(name)}");
            entries.Insert(0, new FrameworkEntry(cursor, text, IsAlarm: false));
        }

        return entries;
    }

    /// <returns>Null while the mock tests no framework.</returns>
    private static string? DescribeExpectation(ClusterView view)
    {
        if (view.Tested?.Framework is not { } id
            || view.FindFramework(id) is not { } tested
            || view.FindExpectation() is not { } expectation)
        {
            return null;
        }

        var whose = view.Frameworks.Count == 1 ? "" : $"{IdText.Of(tested, view.Frameworks)}: ";
        return whose + ExpectationText.Of(expectation);
    }

    /// <summary>Draws the jobs, and the expectation that has no room beside its framework.
    /// </summary>
    private static void DrawSecondRow(BoardPicture picture, JobsView? jobs, string? expectation)
    {
        var x = 1;
        if (jobs is not null)
        {
            x = DrawJobs(picture, jobs, hasRowAlone: expectation is null);
        }

        if (expectation is not null)
        {
            var text = jobs is null ? expectation : Separator + expectation;
            picture.Put(x, 1, picture.Size.Width - x, ToneText.Of(Tone.Text, text));
        }
    }

    /// <returns>Null if the master knows everything that is running, and at least one
    /// framework.</returns>
    private static string? DescribeUnknown(ClusterView view)
    {
        var count = view.UnknownTaskCount;
        if (count == 0)
        {
            return view.Frameworks.Count == 0 ? "no framework" : null;
        }

        var tasks = count == 1 ? "1 task runs" : $"{count:N0} tasks run";
        var names = SafeText.Of(string.Join(", ", view.UnknownFrameworks.Take(3)));
        var owners = names.Length > 0 ? $" ({names})" : "";
        return $"{tasks} on, unknown to the master{owners}";
    }

    /// <returns>The first free column.</returns>
    private static int DrawJobs(BoardPicture picture, JobsView jobs, bool hasRowAlone)
    {
        const string More = " (select for more)";
        const string Advice = $"; {JobsText.Advice}";
        var line = new TextLine();
        foreach (var (text, isWarning) in JobsText.PartsOf(jobs))
        {
            line.Add(isWarning ? Tone.Lost : Tone.Text, text);
        }

        var room = hasRowAlone ? picture.Size.Width - line.Span.Length : 0;
        var hasMore = jobs.AreAlike || jobs.Listed.Count > 0;
        if (jobs.AreAlike && Advice.Length < room)
        {
            line.Add(Tone.Dim, Advice);
        }
        else if (hasMore && More.Length < room)
        {
            line.Add(Tone.Dim, More);
        }

        var row = new Rectangle(0, 1, picture.Size.Width, 1);
        var width = Math.Min(line.Span.Length + 2, row.Width);
        picture.Put(new BoardSpot(new(BoardKind.Jobs), row.X, row.Y, width, row), line);
        return width;
    }

    private static void DrawMasters(BoardPicture picture, ClusterView view, int y)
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

    private static TextLine Describe(FrameworkView framework, ClusterView view)
    {
        var name = IdText.Of(framework, view.Frameworks);
        return framework.IsConnected
            ? new TextLine().Add(Tone.Running, "● ").Add(Tone.Title, name)
                .Add(Tone.Dim, $" {framework.RunningTasks:N0} running")
            : new TextLine().Add(Tone.Failed, $"✖ {name} DISCONNECTED");
    }

    private sealed record FrameworkEntry(BoardTarget Target, TextLine Text, bool IsAlarm)
    {
        // The cursor's column and a space stand around the text.
        public int Width => BoardPicture.ColumnsOf(Text.Span) + 2;
    }
}
