namespace MesosMock.Scenarios.Reports;

/// <summary>
/// Draws a timeline as SVG: a row for the stream, for each disturbed agent and for each disturbed
/// piece of work, a line for each action, and letters for calls. The same follows as text.
/// </summary>
/// <param name="html">Gets the picture.</param>
/// <param name="timeline">The timeline.</param>
/// <param name="room">Multiplies the limits on rows and marks.</param>
internal sealed class TimelinePicture(HtmlText html, Timeline timeline, int room = 1)
{
    private const int Width = 960;
    private const int Left = 130;
    private const int Right = 930;
    private const int Top = 26;
    private const int RowHeight = 22;
    private const int BarHeight = 16;
    private const int LetterWidth = 7;
    private const int SlotWidth = 10;
    private const int TextPadding = 8;
    private const int GapAfterEndSign = 3;
    private const int GapBeforeDamage = 5;
    private const int CallBarHeightMax = 6;
    private const int TicksMax = 10;
    private const int TickSecondsMax = 1_000_000_000;

    // Beyond these limits the picture is unreadable and only makes the page large.
    private const int AgentsPerRoom = 4;
    private const int BarsPerRoom = 20;
    private const int StretchesPerRoom = 8;
    private const int MarksPerRoom = 20;
    private const int MarkLengthMax = 160;
    private const int NameLengthMax = 30;
    private const int LabelLengthMax = (Left / LetterWidth) - 1;

    private static readonly Dictionary<string, char> Letters = new()
    {
        ["SUBSCRIBE"] = 'S',
        ["ACCEPT"] = 'A',
        ["KILL"] = 'K',
        ["RECONCILE"] = 'R',
        ["REVIVE"] = 'V',
        ["TEARDOWN"] = 'T',
    };

    private static readonly int[] Ticks = [1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1800, 3600];

    private int AgentsMax => AgentsPerRoom * room;

    private int BarsMax => BarsPerRoom * room;

    private int StretchesMax => StretchesPerRoom * room;

    private int MarksMax => MarksPerRoom * room;

    /// <summary>Writes the legend for all timeline pictures of the HTML report, and defines their
    /// fill patterns.</summary>
    public static void WriteLegend(HtmlText html, bool hasCalls)
    {
        html.Add($"""
            <svg class="legend" viewBox="0 0 960 {(hasCalls ? 84 : 54)}" role="img">
            <title>How to read the pictures</title>
            """);
        html.AddMarkup("""
            <defs><pattern id="away" width="6" height="6" patternUnits="userSpaceOnUse"
              patternTransform="rotate(45)"><path class="tint" d="M0 0h6v6H0z"/>
              <path class="stripe" d="M0 0h2v6H0z"/></pattern></defs>
            <rect class="well" x="1" y="4" width="30" height="16"/>
            <text x="38" y="16">running, connected</text>
            <rect class="changing" x="180" y="4" width="30" height="16"/>
            <text x="217" y="16">starting or being killed</text>
            <rect class="away" x="380" y="4" width="30" height="16"/>
            <text x="417" y="16">out of reach or out of service</text>
            <text class="end done" x="615" y="17">✓</text><text x="626" y="16">finished</text>
            <text class="end" x="690" y="17">×</text><text x="700" y="16">other end</text>
            <circle class="mark" cx="780" cy="12" r="8"/>
            <text class="number" x="780" y="16">1</text>
            <text x="794" y="16">what was broken or undone</text>
            <rect class="damage" x="1" y="30" width="30" height="16"/>
            <text x="38" y="42">damage: work that is lost or runs twice, or a framework that is
            gone or in a hot loop</text>
            """);
        if (hasCalls)
        {
            html.AddMarkup("""
                <text x="0" y="68">Calls of the framework: S subscribe, A accept, K kill,
                R reconcile, V revive, T teardown. Small bars count the others, such as acknowledge
                and decline.</text>
                """);
        }

        html.AddMarkup("</svg>");
    }

    public void Write()
    {
        if (timeline.Lanes.Count == 0 || timeline.Seconds <= 0)
        {
            return;
        }

        var (rows, calm, leftOut) = Arrange();

        // Below the lanes comes one row for all undisturbed tasks, if any, and one for the calls.
        var callRows = timeline.HasMessages ? 1 : 0;
        var extraRows = callRows + (calm > 0 ? 1 : 0);
        var bottom = Top + ((rows.Count + extraRows) * RowHeight);
        var marks = GroupMarks();
        html.Add($"""
            <div class="picture" tabindex="0"><svg viewBox="0 0 {Width} {bottom + 22}" role="img">
            <title>The timeline. The same follows as text.</title>
            """);
        DrawAxis(bottom);
        foreach (var (index, row) in rows.Index())
        {
            var y = Top + (index * RowHeight);
            var repeatsLabel = index > 0 && rows[index - 1].Label == row.Label;
            DrawLabel(repeatsLabel ? "" : row.Label, y);
            row.Lanes.ForEach(lane => Draw(lane, y, row));
        }

        if (calm > 0)
        {
            var y = bottom - (extraRows * RowHeight);
            DrawLabel(rows.Exists(IsOfTasks) ? $"{calm} more" : Counts.Of(calm, "task"), y);
            DrawBar("well", (Left, Right), y, "running all the time");
            html.Add($"""<text class="on" x="{Left + 5}" y="{y + 12}">ran on</text>""");
        }

        if (callRows > 0)
        {
            DrawCalls(bottom - RowHeight);
        }

        DrawMarks(marks, bottom);
        html.AddMarkup("</svg></div>");
        WriteText(rows, marks, leftOut);
    }

    private static bool IsOfTasks(Row row) => row.Lanes[0].Kind == LaneKind.Task;

    /// <returns>The rows, the number of undisturbed tasks, and the number of lanes that do not
    /// fit.</returns>
    private (List<Row> Rows, int Calm, int LeftOut) Arrange()
    {
        var lanes = timeline.Lanes.ToLookup(lane => lane.Kind);
        var tasks = lanes[LaneKind.Task].GroupBy(lane => lane.WorkTitle)
            .SelectMany(ShownOf)
            .ToArray();
        List<Row> rows =
        [
            .. lanes[LaneKind.Stream].Select(lane =>
                new Row(timeline.HasSeveralStreams ? lane.Name : "event stream", [lane])),
            .. lanes[LaneKind.Agent].Take(AgentsMax)
                .Select(lane => new Row($"agent {lane.Name}", [lane])),
        ];
        foreach (var lane in ChooseTasks(tasks))
        {
            // Tasks of one piece of work share a row, unless they ran at the same time.
            var free = rows.Find(row => CanAppend(row, lane));
            if (free is null)
            {
                rows.Add(new Row(lane.WorkTitle, [lane]));
            }
            else
            {
                free.Lanes.Add(lane);
            }
        }

        var calm = lanes[LaneKind.Task].Count() - tasks.Length + timeline.QuietTasks;
        var tasksLeftOut = Math.Max(0, tasks.Length - BarsMax);
        var agentsLeftOut = Math.Max(0, lanes[LaneKind.Agent].Count() - AgentsMax);
        return (rows, calm, tasksLeftOut + agentsLeftOut);
    }

    /// <summary>Of too many tasks, the damaged ones and the newest are kept, in their order.
    /// </summary>
    private IEnumerable<Lane> ChooseTasks(Lane[] tasks) => tasks.Index()
        .OrderByDescending(task => task.Item.Damage is not null)
        .ThenByDescending(task => task.Item.Stretches[^1].From)
        .Take(BarsMax)
        .OrderBy(task => task.Index)
        .Select(task => task.Item);

    /// <summary>The tasks of one piece of work that the timeline shows. An undisturbed task appears
    /// only if another task did the same work.</summary>
    private static IEnumerable<Lane> ShownOf(IGrouping<string, Lane> tasksOfWork)
    {
        var disturbed = tasksOfWork.Where(lane => !IsCalm(lane));
        var showsCalmTaskToo = tasksOfWork.Count(IsCalm) == 1 && disturbed.Any();
        return showsCalmTaskToo ? tasksOfWork : disturbed;
    }

    private static bool IsCalm(Lane lane) =>
        lane.Damage is null && lane.Stretches is [{ Phase: Phase.Well, From: 0 }];

    private static bool CanAppend(Row row, Lane task)
    {
        if (!IsOfTasks(row) || row.Label != task.Work)
        {
            return false;
        }

        var last = row.Lanes[^1].Stretches[^1];
        return last.Phase == Phase.Ended && last.From <= task.Stretches[0].From;
    }

    private double X(double seconds) =>
        Left + ((Right - Left) * Math.Min(1, seconds / timeline.Seconds));

    /// <summary>The smallest round tick interval that fits. If none fits, the run's length is
    /// divided instead.</summary>
    private int ChooseSecondsPerTick()
    {
        const int TicksOfLongRun = TicksMax / 2;
        var ofLongRun = (int)Math.Min(timeline.Seconds / TicksOfLongRun, TickSecondsMax);
        return Ticks.FirstOrDefault(step => timeline.Seconds / step <= TicksMax, ofLongRun);
    }

    private void DrawAxis(int bottom)
    {
        var step = ChooseSecondsPerTick();
        for (long second = 0; second <= timeline.Seconds; second += step)
        {
            html.Add($"""
                <path class="grid" d="M{X(second)} {Top - 4}V{bottom}"/>
                <text class="tick" x="{X(second)}" y="{bottom + 14}">{second} s</text>
                """);
        }
    }

    private void DrawLabel(string label, int y)
    {
        var shown = HtmlText.Cut(ShortNames.Of(label), LabelLengthMax);
        html.Add($"""<text x="0" y="{y + 12}">{shown}</text>""");
    }

    private void Draw(Lane lane, int y, Row row)
    {
        foreach (var (stretch, until) in StretchesOf(lane))
        {
            var from = X(stretch.From);
            var to = X(until);
            var state = LaneStates.WordOf(stretch.State);
            var title = stretch.Phase == Phase.Well
                ? $"{NameOf(lane)}: {state}"
                : $"{state} from {TextOf(stretch.From)}";
            var text = lane.Kind == LaneKind.Task && stretch.Phase == Phase.Well
                ? NameOf(lane)
                : state.ToLowerInvariant();
            if (stretch.Phase == Phase.Ended)
            {
                var next = row.Lanes.ElementAtOrDefault(row.Lanes.IndexOf(lane) + 1);
                to = next is null ? Width : X(next.Stretches[0].From);
                var style = stretch.State == LaneStates.Finished ? "end done" : "end";
                var sign = stretch.State == LaneStates.Finished ? "✓" : "×";
                html.Add($"""
                    <text class="{style}" x="{from}" y="{y + 13}">{sign}
                    <title>{title}</title></text>
                    """);
                from += GapAfterEndSign;
            }
            else
            {
                DrawBar(TextTypes.WordOf(stretch.Phase), (from, to), y, title);
                DrawOverlaps(lane, stretch.From, until, y);
            }

            var shownDamage = stretch == lane.Stretches[^1] ? lane.Damage : null;
            if (shownDamage is { } damage)
            {
                // For an ended task, the damage bar covers the time afterwards, in which its work
                // does not run.
                if (stretch.Phase == Phase.Ended)
                {
                    from += GapBeforeDamage;
                }
                else if (damage == Damage.Twice && OverlapsOf(lane) is [.., var overlap])
                {
                    from = Math.Max(from, X(overlap.From));
                }

                text = $"{text}: {TextTypes.WordOf(damage)}";
                DrawBar("damage", (from, Right), y, $"{NameOf(lane)}: {text}");
            }

            var textWidth = (text.Length * LetterWidth) + TextPadding;
            if (to - from > textWidth)
            {
                var style = stretch.Phase == Phase.Well || shownDamage is not null ? "on" : "in";
                html.Add($"""<text class="{style}" x="{from + 5}" y="{y + 12}">{text}</text>""");
            }
        }
    }

    /// <summary>The periods in which a task ran beside another one for the same work.</summary>
    private List<TimeWindow> OverlapsOf(Lane lane) =>
    [
        .. from other in timeline.Lanes
           where other.Kind == LaneKind.Task && other.WorkTitle == lane.WorkTitle && other != lane
           from theirs in StretchesOf(other).Where(part => part.Stretch.Phase == Phase.Well)
           from own in StretchesOf(lane).Where(part => part.Stretch.Phase == Phase.Well)
           let start = Math.Max(own.Stretch.From, theirs.Stretch.From)
           let end = Math.Min(own.Until, theirs.Until)
           where start < end
           orderby start
           select new TimeWindow(start, end),
    ];

    /// <summary>Marks where a service ran twice, also if no verdict blames it for that.</summary>
    private void DrawOverlaps(Lane lane, double from, double until, int y)
    {
        var overlaps = lane.IsService ? OverlapsOf(lane) : [];
        foreach (var overlap in overlaps.Where(one => one.From >= from && one.To <= until))
        {
            DrawBar("damage", (X(overlap.From), X(overlap.To)), y, $"{NameOf(lane)}: twice");
        }
    }

    private void DrawBar(string style, (double From, double To) x, int y, string title) => html.Add(
        $"""
        <rect class="{style}" x="{x.From}" y="{y}" height="{BarHeight}"
         width="{Math.Max(2, x.To - x.From)}"><title>{title}</title></rect>
        """);

    private void DrawCalls(int y)
    {
        DrawLabel("calls", y);
        var slots = timeline.Messages.Where(call => call.Text != Timeline.Offers)
            .GroupBy(call => (int)X(call.At) / SlotWidth);
        var firstFreeX = 0;
        foreach (var slot in slots)
        {
            var x = slot.Key * SlotWidth;
            var types = slot.Select(call => call.Text).Distinct().Where(Letters.ContainsKey);
            var letters = string.Concat(types.Select(type => Letters[type]));
            var others = slot.Count(call => !Letters.ContainsKey(call.Text));
            if (others > 0)
            {
                var height = Math.Min(CallBarHeightMax, others + 1);
                html.Add($"""<path class="many" d="M{x} {y + 20}h8v-{height}h-8z"/>""");
            }

            // The letters that mark calls shift up to two slots to the right, so that they do not
            // cover earlier ones.
            var lettersX = Math.Max(x, firstFreeX);
            var isNearItsSlot = lettersX - x <= 2 * SlotWidth;
            if (letters.Length > 0 && isNearItsSlot)
            {
                firstFreeX = lettersX + (letters.Length * SlotWidth);
                html.Add($"""<text class="call" x="{lettersX}" y="{y + 12}">{letters}</text>""");
            }
        }
    }

    /// <summary>Marks that would overlap in the timeline picture are merged.</summary>
    private List<List<Moment>> GroupMarks()
    {
        var groups = new List<List<Moment>>();
        var shown = timeline.Marks.OrderBy(mark => mark.IsRepeated).Take(MarksMax);
        foreach (var mark in shown.OrderBy(mark => mark.At))
        {
            if (groups.Count == 0 || IsClearOf(groups[^1], mark))
            {
                groups.Add([]);
            }

            groups[^1].Add(mark);
        }

        return groups;

        bool IsClearOf(List<Moment> group, Moment next) => X(next.At) - X(group[0].At) > BarHeight;
    }

    private void DrawMarks(List<List<Moment>> marks, int bottom)
    {
        foreach (var (index, group) in marks.Index())
        {
            var x = X(group[0].At);
            html.Add($"""
                <path class="rule" d="M{x} 16V{bottom}"/>
                <circle class="mark" cx="{x}" cy="10" r="8"/>
                <text class="number" x="{x}" y="14">{index + 1}</text>
                """);
        }
    }

    private void WriteText(List<Row> rows, List<List<Moment>> marks, int leftOut)
    {
        html.AddMarkup("<ol>");
        foreach (var group in marks)
        {
            html.Add($"<li>at {TextOf(group[0].At)}:");
            group.ForEach(mark =>
                html.Add($"<code>{HtmlText.Cut(mark.Text, MarkLengthMax)}</code>"));
        }

        html.AddMarkup("</ol>");
        var lanes = rows.SelectMany(row => row.Lanes).ToList();
        var hasCutLane = lanes.Exists(lane => lane.Stretches.Count > StretchesMax);
        if (leftOut > 0 || timeline.IsIncomplete || timeline.Marks.Count > MarksMax || hasCutLane)
        {
            html.AddMarkup("""<p class="quiet">More happened than the picture has room for.</p>""");
        }

        html.AddMarkup("<details><summary>The timeline as text</summary><ul>");
        foreach (var lane in lanes)
        {
            var states = StretchesOf(lane).Select(part =>
                $"{LaneStates.WordOf(part.Stretch.State)} from {TextOf(part.Stretch.From)}");
            html.Add($"<li>{NameOf(lane)}: {string.Join(", ", states)}");
        }

        var calls = timeline.Messages
            .Where(call => call.Text != Timeline.Offers)
            .CountBy(call => call.Text)
            .Select(type => $"{type.Value} {type.Key}");
        if (timeline.HasMessages)
        {
            html.Add($"<li>calls: {string.Join(", ", calls.DefaultIfEmpty("none"))}");
        }

        html.AddMarkup("</ul></details>");
    }

    private IEnumerable<(Stretch Stretch, double Until)> StretchesOf(Lane lane)
    {
        var ends = lane.Stretches.Skip(1).Select(next => next.From).Append(timeline.Seconds);
        return lane.Stretches.Zip(ends).Take(StretchesMax);
    }

    private static string NameOf(Lane lane)
    {
        var name = HtmlText.Cut(lane.Label.Text, NameLengthMax);
        var agent = HtmlText.Cut(lane.Agent, NameLengthMax);
        return agent.Length > 0 ? $"{name} on {agent}" : name;
    }

    private static string TextOf(double seconds) => Watch.Text(TimeSpan.FromSeconds(seconds));

    private sealed record Row(string Label, List<Lane> Lanes);
}
