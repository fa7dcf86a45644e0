namespace MesosMock.Console.Panes;

/// <summary>Draws the top of the board: frameworks, ratios, running tasks over time, and masters.
/// </summary>
internal sealed class BoardHead(ConsoleSources sources)
{
    private const int GraphWidth = 30;
    private const int GraphRoomMin = 100;
    private const int NameMax = 24;

    private readonly History _running = new(2 * GraphWidth);
    private long? _counted;

    public void Watch(ClusterView view)
    {
        if (_counted is not { } last || sources.Time.GetElapsedTime(last).TotalSeconds >= 1)
        {
            _counted = sources.Time.GetTimestamp();
            _running.Add(view.Frameworks.Sum(framework => framework.RunningTasks));
        }
    }

    /// <returns>The number of rows that it took.</returns>
    public int Draw(BoardPicture picture, ClusterView view)
    {
        var right = new TextLine();
        foreach (var ratio in view.InForce.Where(item => item.Kind == InForceKind.Ratio).Take(3))
        {
            _ = right.In(Tone.Failed, RowLook.Alarm)
                .Add($" {InForceText.LineOf(ratio, view.Now)} ").Add(Tone.Text, " ");
        }

        _ = picture.Size.Width < GraphRoomMin || view.Frameworks.Count == 0 ? right : right
            .Add(Tone.Dim, "running ").AddSparkline(GraphWidth, _running, sources.Theme.Symbols);
        var end = Math.Max(picture.Size.Width / 3, picture.Size.Width - right.Span.Length - 1);
        picture.Put(end, 0, right.Span.Length, right.Finish());

        var x = 0;
        foreach (var (place, framework)
            in view.Frameworks.OrderBy(framework => framework.IsConnected).Index())
        {
            var line = Describe(framework);
            var width = Math.Min(line.Span.Length + 2, end);
            if (place > 0 && x + width + 5 > end)
            {
                picture.Put(x, 0, Tone.Dim, $" +{view.Frameworks.Count - place}");
                break;
            }

            var target = new BoardTarget(BoardKind.Framework, framework.Id.Value);
            picture.Put(new(target, x, 0, width, 0), line, isAlarm: !framework.IsConnected);
            x += width;
        }

        if (view.Frameworks.Count == 0)
        {
            picture.Put(1, 0, Tone.Dim, "no framework");
        }

        return view.Master.All.Count > 1 ? 1 + DrawMasters(picture, view) : 1;
    }

    private static int DrawMasters(BoardPicture picture, ClusterView view)
    {
        var line = new TextLine();
        foreach (var master in view.Master.All)
        {
            MasterText.WriteState(master, line.Add(Tone.Dim, $" master {master.Number} "));
            _ = line.Add(' ');
        }

        picture.Put(0, 1, picture.Size.Width, line.Finish());
        return 1;
    }

    private static TextLine Describe(FrameworkView framework)
    {
        var whole = SafeText.Of(framework.Info.Name);
        var name = whole.Length <= NameMax ? whole : $"{whole[..NameMax]}…";
        return framework.IsConnected
            ? new TextLine().Add(Tone.Running, "● ").Add(Tone.Title, name)
                .Add(Tone.Dim, $" {framework.RunningTasks:N0} running")
            : new TextLine().Add(Tone.Failed, $"✖ {name} DISCONNECTED");
    }
}
