namespace MesosMock.Observing.Timelines;

/// <summary>Arranges a timeline as the rows of a picture: streams, troubled agents, troubled work,
/// and one row for the rest. Within each kind, what is still wrong comes first, and then what
/// was wrong for longest.</summary>
internal sealed class PictureRows(Timeline timeline, TimeWindow window)
{
    // From this many failures on, their number says more than the last one.
    private const int LoopMin = 3;

    // Streams, and agents, may each take this part of the rows if work needs the others.
    private const int RowsPerKindDivisor = 3;

    private readonly double _end = Math.Min(window.To, timeline.Seconds);

    /// <param name="countMax">The most rows; at least 2.</param>
    public IReadOnlyList<PictureRow> Arrange(int countMax) =>
        countMax > 2 && DrawLostLaunches() is { } lost
            ? [.. ArrangeLanes(countMax - 1), lost]
            : ArrangeLanes(countMax);

    /// <returns>Null if the window has none.</returns>
    private PictureRow? DrawLostLaunches()
    {
        var times = timeline.LostLaunches.Where(window.Contains);
        TaskEnd[] ends = [.. times.Select(at => new TaskEnd(at, "launch lost", IsFailure: true))];
        var note = $"{ends.Length:N0}{(timeline.IncompleteUntil >= window.From ? "+" : "")} lost";
        return ends is [] ? null : new("launches", Bars: [], ends, note);
    }

    private List<PictureRow> ArrangeLanes(int countMax)
    {
        var lanes = timeline.Lanes.Where(lane => lane.Stretches[0].From <= _end)
            .ToLookup(lane => lane.Kind);
        var streams = Sort(lanes[LaneKind.Stream].Select(lane => new[] { lane }));
        var agents = Sort(lanes[LaneKind.Agent].Select(lane => new[] { lane }).Where(IsTroubled));
        var works = lanes[LaneKind.Task].GroupBy(lane => lane.WorkTitle)
            .Select(work => work.OrderBy(lane => lane.LaunchedAt).ToArray())
            .ToLookup(IsTroubled);
        var troubled = Sort(works[true]);
        var quiet = timeline.QuietTasks + works[false].Count(work => At(work, _end) is not null);

        var all = streams.Count + agents.Count + troubled.Count;
        var room = quiet > 0 || all > countMax ? countMax - 1 : countMax;
        var share = Math.Max(1, room / RowsPerKindDivisor);
        var streamRows = Math.Min(streams.Count, Math.Max(share, room - (all - streams.Count)));
        room -= streamRows;
        var agentShare = Math.Min(share, room - Math.Min(1, troubled.Count));
        var agentRows = Math.Clamp(Math.Max(agentShare, room - troubled.Count), 0, agents.Count);
        var workRows = Math.Min(troubled.Count, room - agentRows);

        List<PictureRow> rows =
        [
            .. streams.Take(streamRows)
                .Select(one => Draw(streams.Count == 1 ? "stream" : one[0].Name, one))
                .Select(row => row with { IsStream = true }),
            .. agents.Take(agentRows).Select(one => Draw($"agent {one[0].Name}", one)),
            .. troubled.Take(workRows).Select(work => Draw(work[0].WorkTitle, work)),
        ];
        Lane[][] hidden =
        [
            .. streams.Skip(streamRows).Where(one => LastTroubleOf(one) > 0 && IsTroubled(one)),
            .. agents.Skip(agentRows),
            .. troubled.Skip(workRows),
        ];
        if (quiet > 0 || hidden.Length > 0)
        {
            rows.Add(DrawRest(quiet, hidden, isAlone: agentRows + workRows == 0));
        }

        return rows;
    }

    private static Stretch? StretchAt(Lane lane, double at) =>
        lane.Stretches.FindLast(stretch => stretch.From <= at);

    /// <summary>What the lanes of a row show at a moment; null for nothing.</summary>
    private static Bar? At(Lane[] lanes, double at)
    {
        var copies = lanes.Count(lane => StretchAt(lane, at)?.Phase == Phase.Well);
        if (copies > 0)
        {
            return new(at, at, copies > 1 ? BarKind.Twice : BarKind.Running, copies);
        }

        // An older task may stay unreachable for ever, so only the newest one tells.
        var newest = Array.FindLast(lanes, lane => StretchAt(lane, at) is not null);
        var stretch = newest is null ? null : StretchAt(newest, at);
        return stretch?.Phase switch
        {
            Phase.Changing => new(at, at, BarKind.Changing),
            Phase.Away when LaneStates.IsDeactivated(stretch.State) =>
                new(at, at, BarKind.Deactivated),
            Phase.Away => new(at, at, BarKind.Away),
            Phase.Ended when newest is { IsService: true, WasKilled: false } =>
                new(at, at, BarKind.Missing),
            _ => null,
        };
    }

    private static bool IsUp(Bar bar) => bar.Kind is BarKind.Running or BarKind.Twice;

    private static bool IsDown(Bar bar) =>
        bar.Kind is BarKind.Deactivated or BarKind.Away or BarKind.Missing;

    private static string Text(double seconds) => SpanText.Rough(TimeSpan.FromSeconds(seconds));

    private IEnumerable<double> ChangesOf(Lane[] lanes) => lanes
        .SelectMany(lane => lane.Stretches)
        .Select(stretch => stretch.From)
        .Where(at => at <= _end);

    private bool IsInWindow(Stretch change) => change.From >= window.From && change.From <= _end;

    private bool IsTroubled(Lane[] lanes)
    {
        // The first start of a task that failed much later is no trouble.
        var changes = lanes.SelectMany(lane => lane.Stretches).ToList();
        var firstTrouble = changes.Find(change => change.Phase is Phase.Away or Phase.Ended);
        var isBeforeTrouble = firstTrouble is not null && firstTrouble.From > _end;
        var hasChanged = changes.Exists(IsInWindow);
        var isNewAgent = lanes is [{ Kind: LaneKind.Agent }] && firstTrouble is null;
        var isWrong = At(lanes, _end)?.Kind > BarKind.Changing;
        return isWrong || (hasChanged && !isBeforeTrouble && !isNewAgent);
    }

    private List<Lane[]> Sort(IEnumerable<Lane[]> rows) =>
    [
        .. rows.OrderByDescending(lanes => At(lanes, _end)?.Kind > BarKind.Changing)
            .ThenByDescending(lanes => lanes[0].IsService)
            .ThenByDescending(MeasureTrouble)
            .ThenByDescending(LastTroubleOf),
    ];

    /// <summary>The seconds of the window in which a row did not simply run.</summary>
    private double MeasureTrouble(Lane[] lanes)
    {
        var bars = BarsOf(lanes).SkipWhile(bar => bar.Kind == BarKind.Changing);
        var seconds = bars.Where(bar => bar.Kind != BarKind.Running)
            .Sum(bar => Math.Max(0, bar.To - Math.Max(bar.From, window.From)));

        // Rows that differ by less than a label shows keep the order of their failures.
        return Math.Round(seconds, 1);
    }

    private double LastTroubleOf(Lane[] lanes) => lanes.SelectMany(lane => lane.Stretches)
        .Where(stretch => stretch.Phase is Phase.Away or Phase.Ended && stretch.From <= _end)
        .Max(stretch => (double?)stretch.From) ?? 0;

    private PictureRow Draw(string label, Lane[] lanes)
    {
        var bars = BarsOf(lanes).FindAll(bar => bar.To >= window.From);
        var ends = EndsOf(lanes).ToList();
        var now = At(lanes, _end) is null ? null : bars.LastOrDefault();
        var hasNewId = StretchAt(lanes[^1], _end)?.State == LaneStates.NewId;
        var trouble = hasNewId ? BarKind.Missing : now?.Kind;
        return new(label, bars, ends, Describe(lanes, bars, ends, now))
        {
            Trouble = trouble > BarKind.Running ? trouble : null,
        };
    }

    private List<Bar> BarsOf(Lane[] lanes)
    {
        double[] times = [.. ChangesOf(lanes).Distinct().Order()];
        List<Bar> bars = [];
        foreach (var (from, to) in times.Zip(times.Skip(1).Append(_end)))
        {
            if (At(lanes, from) is not { } bar)
            {
                continue;
            }

            if (bars is [.., var last] && last.To == from
                && (last.Kind, last.Copies) == (bar.Kind, bar.Copies))
            {
                bars[^1] = last with { To = to };
            }
            else
            {
                bars.Add(bar with { To = to });
            }
        }

        return bars;
    }

    private IEnumerable<TaskEnd> EndsOf(Lane[] lanes) =>
        from lane in lanes
        from stretch in lane.Stretches
        where stretch.Phase == Phase.Ended && IsInWindow(stretch)
        let isDone = stretch.State == LaneStates.Finished && !lane.IsService
        let isFailure = !isDone && !lane.WasKilled
        orderby stretch.From
        select new TaskEnd(stretch.From, LaneStates.WordOf(stretch.State), isFailure);

    /// <param name="lanes">The lanes of a row.</param>
    /// <param name="bars">The row's bars.</param>
    /// <param name="ends">The ends of its tasks.</param>
    /// <param name="now">The bar at the window's end; null if there is none.</param>
    private string Describe(Lane[] lanes, List<Bar> bars, List<TaskEnd> ends, Bar? now)
    {
        var last = StretchAt(lanes[^1], _end);
        var state = LaneStates.WordOf(last?.State ?? "");
        var failures = ends.FindAll(end => end.IsFailure);
        var outages = bars.Count(bar => bar.Kind == BarKind.Away);
        var length = now is null ? "" : Text(now.To - now.From);
        var isLongGap = now is { Kind: BarKind.Missing or BarKind.Away }
            && now.To - now.From > window.Length / 4;

        // An older copy of a job may end after the retry has finished.
        var hasFinished = last?.State == LaneStates.Finished && !lanes[^1].IsService;
        return now?.Kind switch
        {
            BarKind.Twice => $"{now.Copies} copies for {length}",
            _ when failures.Count >= LoopMin && !isLongGap =>
                $"{failures[^1].State} {failures.Count} times",
            _ when outages >= LoopMin && !isLongGap => $"{outages} outages",
            BarKind.Missing => $"missing for {length}",
            BarKind.Away or BarKind.Deactivated or BarKind.Changing => $"{state} for {length}",
            BarKind.Running when state == LaneStates.NewId => "back with a new id",
            BarKind.Running => DescribeRunning(lanes[0].Kind, bars),
            _ when lanes[^1].WasKilled => "killed on request",
            _ when hasFinished || ends is [.., { IsFailure: false }] => "finished",
            _ => $"{state}, no retry",
        };
    }

    private static string DescribeRunning(LaneKind kind, List<Bar> bars)
    {
        var before = bars.FindLastIndex(IsDown);
        if (before < 0)
        {
            // A task that is replaced at once leaves no bar of its own for the gap.
            before = bars.FindLastIndex(bar => bar.Kind == BarKind.Changing);
        }

        var lastUp = before < 0 ? -1 : bars.FindLastIndex(before, IsUp);
        var firstUp = before < 0 ? -1 : bars.FindIndex(before, IsUp);
        if (lastUp >= 0 && firstUp >= 0)
        {
            return $"back after {Text(bars[firstUp].From - bars[lastUp].To)}";
        }

        if (bars.FindLast(bar => bar.Kind == BarKind.Twice) is { } twice)
        {
            return $"ran twice for {Text(twice.To - twice.From)}";
        }

        return kind switch
        {
            _ when IsDown(bars[0]) => "back",
            LaneKind.Stream => LaneStates.Connected,
            LaneKind.Agent => LaneStates.Registered,
            _ => bars.Count > 1 ? "newly launched" : "running",
        };
    }

    /// <summary>The row for the quiet tasks, and for the troubled rows that have no room.</summary>
    private PictureRow DrawRest(int quiet, Lane[][] hidden, bool isAlone)
    {
        var count = quiet + hidden.Length;
        var label = isAlone && hidden is [] ? Counts.Of(count, "task") : $"{count:N0} more";
        var start = timeline.Lanes.Where(lane => lane.Kind == LaneKind.Stream)
            .Min(lane => (double?)lane.Stretches[0].From);
        Bar[] bars = quiet > 0 ? [new(Math.Min(start ?? 0, _end), _end, BarKind.Running)] : [];
        TaskEnd[] ends = [.. hidden.SelectMany(EndsOf).OrderBy(end => end.At)];
        var isIncomplete = timeline.IncompleteUntil >= window.From;
        var note = isIncomplete ? "not all are recorded" : "kept running";
        var troubled = isIncomplete ? $"{hidden.Length:N0}+" : $"{hidden.Length:N0}";
        return new(label, bars, ends, hidden is [] ? note : $"{troubled} with trouble");
    }
}
