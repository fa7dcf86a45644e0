using MesosMock.Simulation.Judging;

namespace MesosMock.Console.Panes;

/// <summary>Draws the top of the board: frameworks, ratios, running tasks over time, jobs and
/// masters.</summary>
internal sealed class BoardHead(ConsoleSources sources)
{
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
            _running.Add(BoardData.CountRunning(view));
        }
    }

    /// <returns>The number of rows drawn.</returns>
    public int Draw(BoardPicture picture, ClusterView view)
    {
        var right = new TextLine();
        foreach (var ratio in ActiveChangeText.RatiosOnBoard(view))
        {
            right.In(Tone.Failed, RowLook.Alarm)
                .Add($" {ActiveChangeText.LineOf(ratio, view.Now)} ").Add(Tone.Text, " ");
        }

        var hasFramework = view.Frameworks.Count > 0 || view.UnknownFrameworks.Count > 0;
        if (picture.Size.Width >= GraphRoomMin && hasFramework)
        {
            var isBraille = sources.Theme.Symbols == GraphSymbols.Braille;
            var seconds = isBraille ? 2 * GraphWidth : GraphWidth;
            right.Add(Tone.Dim, $"0-{_running.Max:N0} running, {seconds} s ");
            right.AddSparkline(GraphWidth, _running, sources.Theme.Symbols);
        }

        // The framework names end where the right-aligned figures of the board's top row begin, and
        // keep at least a third of the row.
        var end = Math.Max(picture.Size.Width / 3, picture.Size.Width - right.Span.Length - 1);
        picture.Put(end, 0, right.Span.Length, right.Finish());

        var x = 0;
        var disconnectedFirst = view.Frameworks.OrderBy(framework => framework.IsConnected);
        foreach (var (place, framework) in disconnectedFirst.Index())
        {
            var line = Describe(framework, view);
            var width = Math.Min(line.Span.Length + 2, end);
            if (place > 0 && x + width + OverflowWidth > end)
            {
                picture.Put(x, 0, Tone.Dim, $" +{view.Frameworks.Count - place}");
                x += OverflowWidth;
                break;
            }

            var target = new BoardTarget(BoardKind.Framework, framework.Id.Value);
            var spot = new BoardSpot(target, x, Y: 0, width, Row: 0);
            picture.Put(spot, line, isAlarm: !framework.IsConnected);
            x += width;
        }

        if (x + 1 < end && DescribeUnknown(view) is { } note)
        {
            picture.Put(x + 1, 0, end - x - 1, ToneText.Of(Tone.Dim, note));
        }

        var rows = 1 + DrawExpectation(picture, view, x, end);
        if (view.Tested?.Jobs is { } jobs)
        {
            DrawJobs(picture, jobs, rows);
            rows++;
        }

        if (view.Master.All.Count > 1)
        {
            DrawMasters(picture, view, rows);
            rows++;
        }

        return rows;
    }

    /// <summary>Says what the mock expects: beside the framework, or else in a row below it.
    /// </summary>
    /// <returns>The number of further rows.</returns>
    private static int DrawExpectation(BoardPicture picture, ClusterView view, int x, int end)
    {
        if (view.Tested?.Framework is not { } id
            || view.FindFramework(id) is not { } tested
            || view.FindExpectation() is not { } expectation)
        {
            return 0;
        }

        var text = ExpectationText.Of(expectation);
        var isAlone = view.Frameworks.Count == 1;
        var beside = $"· {text}";
        if (isAlone && view.UnknownTaskCount == 0 && x + beside.Length < end)
        {
            picture.Put(x, 0, beside.Length, ToneText.Of(Tone.Text, beside));
            return 0;
        }

        var whose = isAlone ? "" : $"{IdText.Of(tested, view.Frameworks)}: ";
        picture.Put(1, 1, picture.Size.Width - 1, ToneText.Of(Tone.Text, whose + text));
        return 1;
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

    private static void DrawJobs(BoardPicture picture, JobsView jobs, int y)
    {
        const string More = " (select for more)";
        const string Advice = $"; {JobsText.Advice}";
        var line = new TextLine();
        foreach (var (text, isWarning) in JobsText.PartsOf(jobs))
        {
            line.Add(isWarning ? Tone.Lost : Tone.Text, text);
        }

        var room = picture.Size.Width - line.Span.Length;
        var hasMore = jobs.AreAlike || jobs.Listed.Count > 0;
        if (jobs.AreAlike && Advice.Length < room)
        {
            line.Add(Tone.Dim, Advice);
        }
        else if (hasMore && More.Length < room)
        {
            line.Add(Tone.Dim, More);
        }

        var target = new BoardTarget(BoardKind.Jobs, Id: "");
        picture.Put(new BoardSpot(target, X: 0, y, picture.Size.Width, Row: 0), line);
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
}
