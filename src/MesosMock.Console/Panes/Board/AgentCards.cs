using System.Drawing;
using MesosMock.Protocol.V1;

namespace MesosMock.Console.Panes;

/// <summary>Draws each agent as a card with its tasks and its offers.</summary>
/// <param name="picture">Where it draws.</param>
/// <param name="data">The cluster.</param>
/// <param name="kept">The task under the cursor, which stays although it may have ended.</param>
internal sealed class AgentCards(BoardPicture picture, BoardData data, TaskView? kept)
{
    /// <summary>Stands before a task that runs as a process, like a shell's prompt.</summary>
    private const string RealMark = "$ ";

    private const int WidthMin = 15;
    private const int HeightMin = 5;

    // The preferred size of a card.
    private const double GoodWidth = 26;
    private const double GoodHeight = 9;

    // From these sizes on, a card has room for more than the names of its tasks.
    private const int WordsWidth = 24;
    private const int LoadHeight = 7;
    private const int AttributesHeight = 10;

    // Corners, then the horizontal and the vertical line.
    private const string UsualFrame = "╭╮╰╯─│";
    private const string DeadFrame = "╔╗╚╝═║";
    private const string CutFrame = "┌┐└┘╌╎";

    /// <summary>The number of cards in a row; null if they do not all fit. It depends on no task,
    /// so that cards keep their places.</summary>
    public static int? FindColumns(int count, Size room) =>
        Enumerable.Range(1, Math.Max(0, Math.Min(count, room.Width / WidthMin)))
            .Select(columns => (Columns: columns, Size: SizeOf(count, columns, room)))
            .Where(grid => grid.Size.Height >= HeightMin)
            .OrderByDescending(
                grid => Math.Min(grid.Size.Width / GoodWidth, grid.Size.Height / GoodHeight))
            .Select(grid => (int?)grid.Columns).FirstOrDefault();

    public static string LabelOf(TaskView task) =>
        task.Id.Value.StartsWith(task.Info.Name, StringComparison.Ordinal)
        && task.Id.Value.Length <= task.Info.Name.Length + 8 || task.Info.Name.Length == 0
            ? task.Id.Value
            : task.Info.Name;

    public void Draw(int columns, Rectangle area)
    {
        var size = SizeOf(data.Agents.Count, columns, area.Size);
        foreach (var (place, agent) in data.Agents.Index())
        {
            var (row, column) = Math.DivRem(place, columns);
            var (left, right) =
                (area.Width * column / columns, area.Width * (column + 1) / columns);
            var top = area.Y + (row * size.Height);
            Draw(agent, new(area.X + left, top, right - left, size.Height), row + 1);
        }
    }

    private static Size SizeOf(int count, int columns, Size room) =>
        new(room.Width / columns, room.Height / ((count + columns - 1) / columns));

    private void Draw(AgentView agent, Rectangle card, int row)
    {
        var condition = agent.Condition;
        var inner = Rectangle.Inflate(card, -1, -1);
        BoardSpot SpotAt(int y, BoardKind kind, TargetKey task = default) =>
            new(new(kind, agent.Id.Value, task), inner.X, y, inner.Width, row);

        DrawFrame(condition, card);
        DrawTitle(agent, SpotAt(card.Y, BoardKind.Agent));
        var top = inner.Y + DrawState(agent, inner, card.Height);
        var hasOfferRow = condition < AgentCondition.Restarting || agent.Offers.Count > 0;
        var rows = inner.Bottom - top - (hasOfferRow ? 1 : 0);

        var all = WithKept(data.TasksOf(agent), agent);
        var shown = Choose(all, rows);
        foreach (var (place, task) in shown.Index())
        {
            DrawTask(task, agent, SpotAt(top + place, BoardKind.Task, TaskRows.KeyOf(task)));
        }

        for (var y = top + shown.Count; y < top + rows; y++)
        {
            DrawGap(condition, inner with { Y = y });
        }

        if (hasOfferRow)
        {
            picture.Put(SpotAt(inner.Bottom - 1, BoardKind.Offers), OffersOf(agent, inner.Width));
        }

        var hidden = all.Count - shown.Count + Math.Max(0, agent.Tasks.Count - BoardData.TasksMax);
        if (hidden > 0)
        {
            picture.Put(inner.X + 1, inner.Bottom, Tone.Dim, $" +{hidden:N0} more ");
        }
    }

    private void DrawFrame(AgentCondition condition, Rectangle card)
    {
        var tone = condition == AgentCondition.Well ? Tone.Border : InForceText.ToneOf(condition);
        var lines = tone switch
        {
            Tone.Failed => DeadFrame,
            Tone.Unreachable => CutFrame,
            _ => UsualFrame,
        };
        var across = new string(lines[4], card.Width - 2);
        picture.Put(card.X, card.Y, tone, $"{lines[0]}{across}{lines[1]}");
        picture.Put(card.X, card.Bottom - 1, tone, $"{lines[2]}{across}{lines[3]}");
        for (var y = card.Y + 1; y < card.Bottom - 1; y++)
        {
            picture.Put(card.X, y, tone, lines[5..]);
            picture.Put(card.Right - 1, y, tone, lines[5..]);
        }
    }

    private void DrawTitle(AgentView agent, BoardSpot spot)
    {
        var line = new TextLine().Add(Tone.Title, ShortId.Of(agent.Id.Value)).Add(' ');
        _ = spot.Width >= WordsWidth ? line.Add(Tone.Dim, agent.Hostname).Add(' ') : line;
        picture.Put(spot with { Width = Math.Min(spot.Width, line.Span.Length + 1) }, line);
    }

    /// <returns>The number of rows that it took.</returns>
    private int DrawState(AgentView agent, Rectangle inner, int height)
    {
        var condition = agent.Condition;
        if (condition != AgentCondition.Well)
        {
            var words = $"{InForceText.SignOf(condition)} "
                + $"{AgentConditions.WordOf(condition).ToUpperInvariant()} "
                + InForceText.Countdown(agent.ReturnsAt, data.View.Now);
            words = words.TrimEnd().Length > inner.Width ? words[2..].TrimEnd() : words.TrimEnd();
            var centred = words.PadLeft((inner.Width + words.Length) / 2);
            picture.Put(
                inner.X,
                inner.Y,
                inner.Width,
                ToneText.Of(InForceText.ToneOf(condition), centred),
                RowLook.Alarm);
            return 1;
        }

        if (height < LoadHeight)
        {
            return 0;
        }

        var share = agent.Total.Cpus > 0 ? agent.Used.Cpus / agent.Total.Cpus : 0;
        var load = new TextLine().Add(' ')
            .AddHeatBar(Math.Min(20, inner.Width - 9), share).Add(Tone.Dim, $"{share,4:0%} cpu");
        picture.Put(inner.X, inner.Y, inner.Width, load.Finish());
        if (height < AttributesHeight || AgentFacts.AttributesOf(agent) is not [_, ..] attributes)
        {
            return 1;
        }

        picture.Put(inner.X, inner.Y + 1, inner.Width, ToneText.Of(Tone.Dim, $" {attributes}"));
        return 2;
    }

    /// <summary>Fills an empty row, so that a lost agent stands out.</summary>
    private void DrawGap(AgentCondition condition, Rectangle row)
    {
        switch (InForceText.ToneOf(condition))
        {
            case Tone.Failed:
                picture.Put(row.X, row.Y, row.Width, ToneText.Of(Tone.Failed, ""), RowLook.Alarm);
                break;
            case Tone.Unreachable:
                picture.Put(row.X, row.Y, Tone.Unreachable, new string('░', row.Width));
                break;
        }
    }

    private IReadOnlyList<TaskView> WithKept(IReadOnlyList<TaskView> tasks, AgentView agent) =>
        kept is null || kept.AgentId != agent.Id
        || tasks.Any(task => TaskRows.KeyOf(task) == TaskRows.KeyOf(kept))
            ? tasks
            : [.. tasks.Append(kept).OrderBy(task => task.LaunchedAt)
                .ThenBy(task => task.Id.Value, StringComparer.Ordinal)];

    /// <summary>The tasks that fit: those around the cursor, or else those in trouble first.
    /// </summary>
    private List<TaskView> Choose(IReadOnlyList<TaskView> tasks, int rows)
    {
        var place = tasks.TakeWhile(task => TaskRows.KeyOf(task) != picture.Cursor.Task).Count();
        return place < tasks.Count
            ? [.. tasks.Skip(Math.Clamp(place - (rows / 2), 0, Math.Max(0, tasks.Count - rows)))
                .Take(rows)]
            : [.. tasks.Index().OrderBy(task => !BoardData.IsTrouble(task.Item)).Take(rows)
                .OrderBy(task => task.Index).Select(task => task.Item)];
    }

    private void DrawTask(TaskView task, AgentView agent, BoardSpot spot)
    {
        var isOnDead = InForceText.ToneOf(agent.Condition) == Tone.Failed;
        var own = TaskStateText.IsUnhealthy(task) ? Tone.Failed
            : task.Process is { IsPaused: true } ? Tone.Changing
            : TaskStateText.ToneOf(task.State);
        var tone = isOnDead ? Tone.Failed : own;
        var isAlarm = tone is Tone.Failed or Tone.Lost
            || (tone == Tone.Unreachable && spot.Target == picture.Cursor);
        var line = new TextLine().Add(tone, TaskStateText.SignOf(own)).Add(' ')
            .Add(Tone.Accent, task.Process is null ? "" : RealMark)
            .Add(tone == Tone.Running ? Tone.Text : tone, LabelOf(task));

        var word = task.Process is { IsPaused: true } ? "paused"
            : task.State != TaskState.Running ? TaskStateText.WordOf(task.State)
            : own == Tone.Failed ? "unhealthy"
            : data.View.Frameworks.Count > 1 ? data.View.FindFramework(task.FrameworkId)?.Info.Name
            : null;
        if (word is not null && line.Span.Length + word.Length + 3 <= spot.Width)
        {
            _ = line.PadTo(spot.Width - word.Length - 2)
                .Add(tone == Tone.Running ? Tone.Dim : tone, word);
        }

        picture.Put(spot, line, isAlarm);
    }

    private TextLine OffersOf(AgentView agent, int width)
    {
        var (line, offers) = (new TextLine(), agent.Offers);
        if (offers.Count == 0)
        {
            return line.Add(Tone.Dim, "no offer");
        }

        _ = line.Add(Tone.Accent, offers.Count == 1 ? "offer " : $"{offers.Count:N0} offers ");
        _ = offers.Count > 1 && width < WordsWidth ? line
            : line.Add(offers.Sum(offer => offer.Resources.Cpus), "0.#")
                .Add(width < WordsWidth ? "cpu" : " cpu");
        return offers.Count == 1 && width >= WordsWidth
            ? line.Add(Tone.Dim, " to ")
                .Add(data.View.FindFramework(offers[0].FrameworkId)?.Info.Name)
            : line;
    }
}
