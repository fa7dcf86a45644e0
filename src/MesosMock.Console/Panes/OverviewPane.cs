using MesosMock.Protocol.V1;

namespace MesosMock.Console.Panes;

/// <summary>An overview of the cluster and of overdue frameworks. Enter opens the pane behind a
/// figure.</summary>
internal sealed class OverviewPane : TablePane<OverviewRow>
{
    private readonly ConsoleSources _sources;
    private readonly TrafficMeter _meter;
    private readonly TaskCounts _counts = new();
    private readonly History _running = new(TrafficMeter.SecondsMax);
    private readonly History _offers = new(TrafficMeter.SecondsMax);
    private readonly OverviewRow[] _states;
    private readonly OverviewRow _lint;

    // New states are added at the end, so that rows do not move under the cursor.
    private List<OverviewRow> _rows;
    private bool _hasMasters;

    public OverviewPane(ConsoleSources sources)
        : base('1', "Overview", null, sources.Time)
    {
        _sources = sources;
        _meter = new TrafficMeter(sources);
        _states = Array.ConvertAll(Enum.GetValues<TaskState>(), state => new OverviewRow(
            TaskStateText.WordOf(state),
            $"tasks /state:{TaskStateText.WordOf(state)}",
            _ => _counts[state])
        {
            Tone = TaskStateText.ToneOf(state),
            WriteGraph = (row, line) => line.AddBar(
                line.Room, row.Value / Math.Max(1, _counts.Total), row.Tone),
        });
        _lint = new("lint", "lint", view => view.Lint.Findings.Count)
        {
            WriteGraph = (_, line) => WriteLint(1, line),
        };
        _rows =
        [
            new("running tasks", "tasks /state:RUNNING", _ => _counts[TaskState.Running])
            {
                WriteGraph = GraphOf(_running),
            },
            new("offers", "offers", OffersOf) { WriteGraph = GraphOf(_offers) },
            new("calls/s", "traffic /dir:in", _ => _meter.Calls.Back(0))
            {
                WriteGraph = GraphOf(_meter.Calls),
            },
            new("events/s", "traffic /dir:out", _ => _meter.Events.Back(0))
            {
                WriteGraph = GraphOf(_meter.Events),
            },
            new("acks/s", "traffic /type:ACKNOWLEDGE", _ => _meter.Acknowledgements.Back(0))
            {
                WriteGraph = GraphOf(_meter.Acknowledgements),
            },
            new("ack delay", "traffic /latency:>100ms type:UPDATE",
                _ => _meter.Median?.TotalMilliseconds ?? 0)
            {
                Format = "0 ms",
                WriteGraph = WriteDelays,
            },
            ShareOf("cpu used", view => view.UsedCpus, agent => agent.Total.Cpus),
            ShareOf("memory used", view => view.UsedMem, agent => agent.Total.Mem),
            new("frameworks", "frameworks", view => view.Frameworks.Count),
            new("agents", "agents", view => view.Agents.Count),
            new("unreachable", "agents /state:unreachable", view => view.UnreachableAgents.Count)
            {
                Tone = Tone.Unreachable,
            },
        ];
        Columns =
        [
            new("FIGURE", 16, (row, line) => line.Add(Tone.Dim, row.Name)),
            new("NOW", 8, WriteValue) { IsRight = true },
            new("LAST MINUTES", 10, (row, line) => row.WriteGraph?.Invoke(row, line))
            {
                IsWide = true,
            },
        ];
    }

    public override IReadOnlyList<Hint> Hints { get; } =
    [
        new("Enter", "show", "shows what is behind the figure; Esc comes back"),
        new("↑↓", "choose", "chooses a figure"),
        new("2-9", "panes", "frameworks, agents, tasks, offers and so on"),
    ];

    public override int SideRows => 10;

    public override int SideWeight => 3;

    protected override bool IsPlain => true;

    protected override IReadOnlyList<TableColumn<OverviewRow>> Columns { get; }

    protected override string NothingThere => NothingYet;

    /// <summary>Whether there is no framework, and nothing else to tell.</summary>
    private bool IsUnused => View is { Frameworks.Count: 0 } view
        && !view.Faults.Any(fault => fault.State is FaultState.Armed or FaultState.Spent);

    public override void Watch(ClusterView view)
    {
        var seconds = _meter.Seconds;
        _meter.Update();
        _counts.Update(view);

        // One value per second, like in the other graphs.
        if (_meter.Seconds != seconds || _running.Count == 0)
        {
            _running.Add(_counts[TaskState.Running]);
            _offers.Add(OffersOf(view));
        }
    }

    public override void Update(ClusterView view)
    {
        var first = _rows[0];
        base.Update(view);

        // The list would keep its other rows in place, and so hide a new first one.
        Model.Top = _rows[0] == first ? Model.Top : 0;
    }

    public override void WriteNote(TextLine line)
    {
    }

    protected override IReadOnlyList<OverviewRow> RowsOf(ClusterView view)
    {
        if (view.Master.All.Count > 1 && !_hasMasters)
        {
            _hasMasters = true;
            _rows = [.. view.Master.All.Select(master => RowOf(master.Number)), .. _rows];
        }

        foreach (var row in _rows.Union(_states))
        {
            row.Update(view);
        }

        OverviewRow[] news = [.. _states.Where(row => row.Value > 0 && !_rows.Contains(row))];
        _rows = news.Length > 0 ? [.. _rows, .. news] : _rows;

        // Findings stand first: a small terminal does not show the end of the list.
        var hasFindings = view.Lint.Findings.Count > 0;
        if (hasFindings != (_rows[0] == _lint))
        {
            _rows = hasFindings ? [_lint, .. _rows] : _rows[1..];
        }

        return _rows;
    }

    protected override string IdOf(OverviewRow row) => row.Name;

    protected override void Open(OverviewRow row, ConsoleContext context) =>
        context.Goto(row.Line);

    protected override void WriteTitle(OverviewRow row, TextLine line) =>
        line.Add(IsUnused ? "what to do next" : "what waits, and what is broken");

    protected override bool WriteDetail(OverviewRow row, int index, TextLine line) =>
        IsUnused ? WriteFirstSteps(index, line)
        : View is { } view && WriteTrouble(view, index, line);

    private bool WriteFirstSteps(int index, TextLine line)
    {
        _ = index switch
        {
            0 => line.Add("Point your framework at ").Add(Tone.Accent, _sources.Url),
            1 => line.Add(Tone.Dim, "  it subscribes at ")
                .Add(Tone.Dim, $"{_sources.Url}/api/v1/scheduler"),
            2 when _sources.StartDemo is not null =>
                line.Add("or press ").Add(Tone.Accent, "D")
                    .Add(Tone.Text, " to start the demo framework"),
            _ => line,
        };
        return index < 3;
    }

    /// <summary>Writes one line, the most important first.</summary>
    private static bool WriteTrouble(ClusterView view, int index, TextLine line)
    {
        var place = index;
        foreach (var wait in view.Waits)
        {
            if (place-- == 0)
            {
                _ = line.Add(Tone.Changing, WaitWords.Tell(wait, view.Now));
                return true;
            }

            // The advice about the longest wait usually helps most.
            if (wait == view.Waits[0] && place-- == 0)
            {
                _ = line.Add(Tone.Dim, "  ").Add(WaitWords.Advise(wait, view.Now));
                return true;
            }
        }

        foreach (var fault in view.Faults)
        {
            if (fault.State is FaultState.Armed or FaultState.Spent && place-- == 0)
            {
                _ = line.Add(Tone.Failed, $"fault #{fault.Number} {fault.FaultId}")
                    .Add(Tone.Text, fault.Target is null ? "" : " on ")
                    .Add(ShortId.Shorten(fault.Target ?? ""))
                    .Add(Tone.Dim, $", fired {fault.Fired:N0}; F heals it");
                return true;
            }
        }

        if (index == 0)
        {
            _ = line.Add(Tone.Dim, "nothing waits for a framework, and no fault is armed");
        }

        return index == 0;
    }

    private static double OffersOf(ClusterView view) =>
        view.Frameworks.Sum(framework => framework.Offers.Count);

    private static OverviewRow ShareOf(
        string name, Func<ClusterView, double> used, Func<AgentView, double> total) =>
        new(name, "agents", view => used(view) / Math.Max(1e-9, view.Agents.Sum(total)))
        {
            Format = "0.0%",
            WriteGraph = (row, line) => line.AddBar(line.Room, row.Value, row.Tone),
        };

    /// <summary>A console in another process may meet a new mock with fewer masters.</summary>
    private OverviewRow RowOf(int master) => new(
        $"master {master}",
        "timeline /Master",
        view => view.Master.All.ElementAtOrDefault(master - 1)?.Info.Port ?? 0)
    {
        Format = ":0",
        WriteGraph = (_, line) =>
        {
            if (View?.Master.All.ElementAtOrDefault(master - 1) is { } status)
            {
                MasterText.WriteState(status, line);
            }
        },
    };

    private Action<OverviewRow, TextLine> GraphOf(History history) => (_, line) =>
        line.AddSparkline(
            Math.Min(line.Room, TrafficMeter.SecondsMax / 2), history, _sources.Theme.Symbols);

    private void WriteValue(OverviewRow row, TextLine line) => _ = row == _lint
        ? WriteLint(0, line)
        : line.In(row is { Tone: Tone.Unreachable, Value: 0 } ? Tone.Title : row.Tone)
            .Add(row.Value, row.Format);

    /// <summary>The summary runs over two cells: its first number, and the rest.</summary>
    private TextLine WriteLint(int cell, TextLine line) =>
        View?.Lint is { Findings: [var worst, ..] } lint
            ? line.Add(FindingText.ToneOf(worst), lint.Summarize().Split(' ', 2)[cell])
            : line;

    private void WriteDelays(OverviewRow row, TextLine line)
    {
        _ = line.Add(Tone.Dim, "99% within ").In(Tone.Title);
        WriteDelay(line, _meter.Slowest);
        TimeSpan? oldest = View is { Unacknowledged: { Count: > 0 } waits } view
            ? view.Now - waits[0].Since
            : null;
        _ = line.Add(Tone.Dim, ", oldest waits ")
            .In(oldest > TimeSpan.FromSeconds(10) ? Tone.Failed : Tone.Title);
        WriteDelay(line, oldest);
    }

    private static void WriteDelay(TextLine line, TimeSpan? time) => _ = time switch
    {
        null => line.Add('—'),
        { TotalSeconds: >= 1 and var seconds } => line.Add(seconds, "0.0").Add('s'),
        { TotalMilliseconds: var milliseconds } => line.Add(milliseconds, "0.#").Add("ms"),
    };
}

internal sealed class OverviewRow(string name, string line, Func<ClusterView, double> read)
{
    private readonly Tone? _tone;

    public string Name => name;

    public string Line => line;

    public string Format { get; init; } = "N0";

    public double Value { get; private set; }

    /// <summary>Tone of the figure; percentages up to 90% are healthy.</summary>
    public Tone Tone
    {
        get => _tone ?? (!Format.EndsWith('%') ? Tone.Title
            : Value > 0.9 ? Tone.Changing : Tone.Running);
        init => _tone = value;
    }

    /// <summary>Draws the history or a bar; null for neither.</summary>
    public Action<OverviewRow, TextLine>? WriteGraph { get; init; }

    public void Update(ClusterView view) => Value = read(view);
}
