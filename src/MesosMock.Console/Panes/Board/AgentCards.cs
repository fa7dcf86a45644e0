using System.Drawing;

namespace MesosMock.Console.Panes;

/// <summary>Draws each agent as a card with its tasks and its offers.</summary>
/// <param name="picture">The picture to draw on.</param>
/// <param name="data">The cluster.</param>
/// <param name="kept">The task under the cursor, which stays although it may have ended.</param>
internal sealed class AgentCards(BoardPicture picture, BoardData data, TaskView? kept)
{
    private const int BarWidthMax = 20;
    private const int WidthMin = 15;
    private const int HeightMin = 5;

    // The preferred size of a card.
    private const double GoodWidth = 26;
    private const double GoodHeight = 9;

    // From these sizes on, a card has room for more than the names of its tasks.
    private const int WordsWidth = 24;
    private const int LoadHeight = 7;
    private const int AttributesHeight = 10;
    private const int MemoryHeight = 12;

    private static readonly FrameSigns UsualFrame = new(('╭', '╮'), ('╰', '╯'), '─', '│');
    private static readonly FrameSigns DeadFrame = new(('╔', '╗'), ('╚', '╝'), '═', '║');
    private static readonly FrameSigns CutFrame = new(('┌', '┐'), ('└', '┘'), '╌', '╎');

    /// <summary>The number of cards in a row; null if they do not all fit. The number does not
    /// depend on tasks, so that cards keep their positions.</summary>
    public static int? FindColumns(int count, Size room)
    {
        int? best = null;
        var bestScale = double.MinValue;
        var columnsMax = Math.Min(count, room.Width / WidthMin);
        for (var columns = 1; columns <= columnsMax; columns++)
        {
            var size = SizeOf(count, columns, room);
            var scale = Math.Min(size.Width / GoodWidth, size.Height / GoodHeight);
            if (size.Height >= HeightMin && scale > bestScale)
            {
                best = columns;
                bestScale = scale;
            }
        }

        return best;
    }

    public static bool Fit(int count, int columns, Size room) =>
        SizeOf(count, columns, room).Height >= HeightMin;

    public void Draw(int columns, Rectangle area)
    {
        var size = SizeOf(data.Agents.Count, columns, area.Size);
        foreach (var (place, agent) in data.Agents.Index())
        {
            var (row, column) = Math.DivRem(place, columns);
            var left = area.Width * column / columns;
            var right = area.Width * (column + 1) / columns;
            var top = area.Y + (row * size.Height);
            var card = new Rectangle(area.X + left, top, right - left, size.Height);

            // Row 0 of the board holds the frameworks.
            DrawCard(agent, card, row + 1);
        }
    }

    private static Size SizeOf(int count, int columns, Size room)
    {
        var rows = (count + columns - 1) / columns;
        return new Size(room.Width / columns, room.Height / rows);
    }

    private void DrawCard(AgentView agent, Rectangle card, int row)
    {
        var condition = agent.Condition;
        var inner = Rectangle.Inflate(card, -1, -1);
        BoardSpot SpotAt(int y, BoardKind kind, TargetKey task = default) =>
            new(new BoardTarget(kind, agent.Id.Value, task), inner.X, y, inner.Width, row);

        DrawFrame(condition, card);
        DrawTitle(agent, SpotAt(card.Y, BoardKind.Agent));
        var stateRows = DrawState(agent, inner, card.Height);
        var top = inner.Y + stateRows;
        var hasOutage = condition >= AgentCondition.Restarting;
        var hasOfferRow = !hasOutage || agent.Offers.Count > 0;
        var bottom = hasOfferRow ? inner.Bottom - 1 : inner.Bottom;
        if (bottom - top > 1 && data.FindOfferNote(agent)?.RefusedTask is { } refused)
        {
            bottom--;
            var text = ToneText.Of(Tone.Failed, $" ✖ refused {refused}");
            picture.Put(inner.X, bottom, inner.Width, text, RowLook.Alarm);
        }

        var rows = bottom - top;

        var all = WithKept(data.TasksOf(agent), agent);
        var shown = Choose(all, rows);
        var taskRows = new CardTaskRows(picture, data.View, shown, inner.Width);
        foreach (var (place, task) in shown.Index())
        {
            taskRows.Draw(task, agent, SpotAt(top + place, BoardKind.Task, TaskRows.KeyOf(task)));
        }

        for (var y = top + shown.Count; y < bottom; y++)
        {
            DrawGap(condition, inner with { Y = y });
        }

        if (all.Count == 0 && rows > 0 && condition == AgentCondition.Well)
        {
            picture.Put(inner.X + 1, top, Tone.Dim, "no task");
        }

        if (hasOfferRow)
        {
            picture.Put(SpotAt(inner.Bottom - 1, BoardKind.Offers), OffersOf(agent, inner.Width));
        }

        var beyondLimit = Math.Max(0, agent.Tasks.Count - BoardData.TasksMax);
        var unlisted = agent.UnknownTaskCount - agent.UnknownTasks.Count;
        var hidden = all.Count - shown.Count + beyondLimit + unlisted;
        if (hidden > 0 && inner.Bottom < picture.Size.Height)
        {
            picture.Put(inner.X + 1, inner.Bottom, Tone.Dim, $" +{hidden:N0} more ");
        }
        else if (hidden > 0)
        {
            var count = $" +{hidden:N0} ";
            picture.Put(inner.Right - count.Length, card.Y, Tone.Dim, count);
        }
    }

    private void DrawFrame(AgentCondition condition, Rectangle card)
    {
        var tone =
            condition == AgentCondition.Well ? Tone.Border : ActiveChangeText.ToneOf(condition);
        var signs = tone switch
        {
            Tone.Failed => DeadFrame,
            Tone.Unreachable => CutFrame,
            _ => UsualFrame,
        };
        var horizontal = new string(signs.Horizontal, card.Width - 2);
        var vertical = $"{signs.Vertical}";
        var top = $"{signs.Top.Left}{horizontal}{signs.Top.Right}";
        var bottom = $"{signs.Bottom.Left}{horizontal}{signs.Bottom.Right}";
        picture.Put(card.X, card.Y, tone, top);
        picture.Put(card.X, card.Bottom - 1, tone, bottom);
        for (var y = card.Y + 1; y < card.Bottom - 1; y++)
        {
            picture.Put(card.X, y, tone, vertical);
            picture.Put(card.Right - 1, y, tone, vertical);
        }
    }

    private void DrawTitle(AgentView agent, BoardSpot spot)
    {
        var line = new TextLine().Add(Tone.Title, ShortId.Of(agent.Id.Value)).Add(' ');
        if (spot.Width >= WordsWidth)
        {
            line.Add(Tone.Dim, agent.Hostname).Add(' ');
        }

        picture.Put(spot with { Width = Math.Min(spot.Width, line.Span.Length + 1) }, line);
    }

    /// <returns>The number of rows drawn.</returns>
    private int DrawState(AgentView agent, Rectangle inner, int height)
    {
        var condition = agent.Condition;
        if (condition != AgentCondition.Well)
        {
            var name = AgentConditions.WordOf(condition).ToUpperInvariant();
            var countdown = ActiveChangeText.Countdown(agent.ReturnsAt, data.View.Now);
            var state = $"{name} {countdown}".TrimEnd();
            var withSign = $"{ActiveChangeText.SignOf(condition)} {state}";
            var words = withSign.Length <= inner.Width ? withSign : state;
            var endColumn = (inner.Width + words.Length) / 2;
            var centred = words.PadLeft(endColumn);
            picture.Put(
                inner.X,
                inner.Y,
                inner.Width,
                ToneText.Of(ActiveChangeText.ToneOf(condition), centred),
                RowLook.Alarm);
            return 1;
        }

        if (height < LoadHeight)
        {
            return 0;
        }

        List<ToneText> rows = [LoadOf(AgentLoad.OfCpus(agent, data.View), "cpu", inner.Width)];
        if (height >= MemoryHeight)
        {
            rows.Add(LoadOf(AgentLoad.OfMemory(agent, data.View), "GB", inner.Width));
        }

        var attributes = AgentFacts.AttributesOf(agent);
        if (height >= AttributesHeight && attributes.Length > 0)
        {
            rows.Add(ToneText.Of(Tone.Dim, $" {attributes}"));
        }

        foreach (var (place, row) in rows.Index())
        {
            picture.Put(inner.X, inner.Y + place, inner.Width, row);
        }

        return rows.Count;
    }

    /// <summary>An agent's resource usage as amounts, since a percentage would be near 0 for small
    /// tasks.</summary>
    private static ToneText LoadOf(AgentLoad load, string unit, int width)
    {
        const int BarWidthMin = 4;
        var line = new TextLine();
        var barWidth = Math.Min(BarWidthMax, width - "  10.5/16 cpu".Length);
        if (load.Taken > 0)
        {
            var free = $" {TextOf(load.Free)} {unit} free";
            barWidth = Math.Min(barWidth, width - free.Length - 1);
            if (barWidth >= BarWidthMin)
            {
                load.WriteBar(line.Add(' '), barWidth, usedSymbol: '■');
            }

            return line.Add(Tone.Lost, free).Finish();
        }

        if (barWidth >= BarWidthMin)
        {
            // Any resource usage above 0 fills at least one cell of the bar.
            var share = load.UsedShare > 0 ? Math.Max(load.UsedShare, 1.0 / barWidth) : 0;
            line.Add(' ').AddHeatBar(barWidth, share);
        }

        return line.Add(Tone.Dim, $" {TextOf(load.Used)}/{load.Total:0.#} {unit}").Finish();

        static string TextOf(double amount) => amount < 1 ? $"{amount:0.##}" : $"{amount:0.#}";
    }

    /// <summary>Fills an empty row of a lost agent's card, so that the agent stands out.</summary>
    private void DrawGap(AgentCondition condition, Rectangle row)
    {
        switch (ActiveChangeText.ToneOf(condition))
        {
            case Tone.Failed:
                picture.Put(row.X, row.Y, row.Width, ToneText.Of(Tone.Failed, ""), RowLook.Alarm);
                break;
            case Tone.Unreachable:
                picture.Put(row.X, row.Y, Tone.Unreachable, new string('░', row.Width));
                break;
        }
    }

    private IReadOnlyList<TaskView> WithKept(IReadOnlyList<TaskView> tasks, AgentView agent)
    {
        if (kept is null || kept.AgentId != agent.Id)
        {
            return tasks;
        }

        if (tasks.Any(task => TaskRows.KeyOf(task) == TaskRows.KeyOf(kept)))
        {
            return tasks;
        }

        return tasks.Append(kept)
            .OrderBy(task => task.LaunchedAt)
            .ThenBy(task => task.Id.Value, StringComparer.Ordinal)
            .ToList();
    }

    /// <summary>The tasks that fit on an agent's card: those around the cursor, or else those with
    /// problems first.</summary>
    private List<TaskView> Choose(IReadOnlyList<TaskView> tasks, int rows)
    {
        var place = tasks.IndexOrEnd(task => TaskRows.KeyOf(task) == picture.Cursor.Task);
        var hasCursor = place < tasks.Count;
        if (hasCursor)
        {
            var firstMax = Math.Max(0, tasks.Count - rows);
            var first = Math.Clamp(place - (rows / 2), 0, firstMax);
            return [.. tasks.Skip(first).Take(rows)];
        }

        var problems = tasks.Index().Where(task => BoardData.IsProblem(task.Item));
        var others = tasks.Index().Where(task => !BoardData.IsProblem(task.Item));
        var chosen = problems.Concat(others).Take(rows);
        return [.. chosen.OrderBy(task => task.Index).Select(task => task.Item)];
    }

    private TextLine OffersOf(AgentView agent, int width)
    {
        var line = new TextLine();
        var offers = agent.Offers;
        if (offers.Count == 0)
        {
            // The cursor's column takes one character.
            var reasons = data.FindOfferNote(agent)?.Reasons ?? [];
            var shortest = reasons.Count > 0 ? reasons[^1] : "no offer";
            var reason = reasons.FirstOrDefault(text => text.Length < width, shortest);
            return line.Add(Tone.Dim, reason);
        }

        line.Add(Tone.Accent, offers.Count == 1 ? "offer " : $"{offers.Count:N0} offers ");
        var isWide = width >= WordsWidth;
        if (offers.Count == 1 || isWide)
        {
            line.Add(offers.Sum(offer => offer.Resources.Cpus), "0.#");
            line.Add(isWide ? " cpu" : "cpu");
        }

        if (offers.Count == 1 && isWide)
        {
            var framework = data.View.FindFramework(offers[0].FrameworkId);
            line.Add(Tone.Dim, " to ").Add(framework?.Info.Name);
        }

        return line;
    }

    private sealed record FrameSigns(
        (char Left, char Right) Top,
        (char Left, char Right) Bottom,
        char Horizontal,
        char Vertical);
}
