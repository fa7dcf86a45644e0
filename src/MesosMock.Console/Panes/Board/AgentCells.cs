using System.Drawing;

namespace MesosMock.Console.Panes;

/// <summary>Draws many agents as cells in groups, agents with problems first. If even cells do not
/// fit, several agents share a cell, which shows the worst of them.</summary>
internal sealed class AgentCells(BoardPicture picture, BoardData data)
{
    private const int LabelWidthMax = 30;
    private const int NamesMax = 12;

    public void Draw(BoardGroups groups, Rectangle area)
    {
        var rows = Math.Max(1, area.Height - 1);
        var shown = groups.Limit(rows);
        var widest = shown.Select(group => LabelOf(group).Span.Length + 2).DefaultIfEmpty().Max();
        var labelWidth = Math.Min(widest, Math.Min(LabelWidthMax, area.Width / 2));
        var cellsPerRow = Math.Max(1, area.Width - labelWidth);
        var perCell = Math.Max(1, data.Agents.Count / (cellsPerRow * rows));
        while (shown.Sum(group => RowsOf(group, perCell * cellsPerRow)) > rows)
        {
            perCell++;
        }

        var agentsPerRow = perCell * cellsPerRow;
        picture.Note = $"by {groups.Key}";
        if (perCell > 1)
        {
            picture.Note += $" · a cell is {perCell} agents";
        }

        var rowsWithGaps = shown.Sum(group => RowsOf(group, agentsPerRow) + 1);
        var gap = rowsWithGaps <= rows ? 1 : 0;
        var y = area.Y;
        AgentView? selected = null;
        foreach (var group in shown)
        {
            var label = new BoardSpot(
                new BoardTarget(BoardKind.Group, group.Name), area.X, y, labelWidth - 1, Row: y);
            picture.Put(label, LabelOf(group));
            foreach (var row in group.Agents.Chunk(agentsPerRow))
            {
                var underCursor = DrawRow(row, perCell, new Point(area.X + labelWidth, y));
                selected = underCursor ?? selected;
                y++;
            }

            y += gap;
        }

        picture.Put(area.X, area.Bottom - 1, area.Width, Describe(selected).Finish());
    }

    private static int RowsOf(BoardGroup group, int perRow) =>
        (group.Agents.Count + perRow - 1) / perRow;

    private static TextLine LabelOf(BoardGroup group)
    {
        var line = new TextLine().Add(Tone.Title, group.Name).Add(' ');
        return group.Away > 0
            ? line.Add(Tone.Failed, $"{group.Away:N0} of {group.Agents.Count:N0} away")
            : line.Add(Tone.Dim, $"{group.Agents.Count:N0}");
    }

    /// <returns>The agent under the cursor; null if the cursor is not in this row.</returns>
    private AgentView? DrawRow(AgentView[] agents, int perCell, Point start)
    {
        AgentView? selected = null;
        var line = new TextLine();
        var cursor = picture.Cursor.Kind == BoardKind.Group ? null : picture.Cursor.Id;
        for (var first = 0; first < agents.Length; first += perCell)
        {
            // The agents are sorted, so the first agent in a board cell is in the worst condition.
            var agent = agents[first];
            var agentsInCell = Math.Min(perCell, agents.Length - first);
            var cursorIndex = Array.FindIndex(
                agents, first, agentsInCell, other => other.Id.Value == cursor);
            var (tone, sign) = CellOf(agent);
            var spot = new BoardSpot(
                new BoardTarget(BoardKind.Agent, agent.Id.Value),
                start.X + (first / perCell), start.Y, Width: 1, Row: start.Y);
            picture.AddSpot(spot, hasCursor: cursorIndex >= 0);
            if (picture.IsSelected(spot))
            {
                selected = agents[cursorIndex];
                line.In(Tone.Text, RowLook.Selected).Add('▸');
                continue;
            }

            var isAlarm = tone is Tone.Failed or Tone.Lost or Tone.Unreachable;
            line.In(tone, isAlarm ? RowLook.Alarm : RowLook.Normal).Add(sign);
        }

        picture.Put(start.X, start.Y, line.Span.Length, line.Finish());
        return selected;
    }

    private (Tone Tone, string Sign) CellOf(AgentView agent)
    {
        if (agent.Condition != AgentCondition.Well)
        {
            return (
                ActiveChangeText.ToneOf(agent.Condition), ActiveChangeText.SignOf(agent.Condition));
        }

        if (data.Ended[agent.Id].Any(BoardData.IsProblem))
        {
            return (Tone.Lost, "!");
        }

        return agent.Tasks.Count > 0 ? (Tone.Running, "■") : (Tone.Dim, "·");
    }

    private TextLine Describe(AgentView? agent)
    {
        var line = new TextLine();
        if (agent is null)
        {
            return line.Add(Tone.Dim, " ■ has tasks  · has none  ! lost a task  ? cut off  ✖ dead");
        }

        var tasks = data.TasksOf(agent);
        line.Add(Tone.Title, " ").Add(ShortId.Of(agent.Id.Value))
            .Add(Tone.Dim, $" {agent.Hostname} ");
        if (agent.Condition != AgentCondition.Well)
        {
            var word = AgentConditions.WordOf(agent.Condition);
            var countdown = ActiveChangeText.Countdown(agent.ReturnsAt, data.View.Now);
            line.Add(ActiveChangeText.ToneOf(agent.Condition), $"{word} {countdown} ");
        }

        line.Add(Tone.Accent, Counts.Of(agent.Offers.Count, "offer")).Add(' ');
        if (agent.UnknownTaskCount > 0)
        {
            var unknown = Counts.Of(agent.UnknownTaskCount, "task");
            return line.Add(Tone.Dim, $" ● {unknown} unknown to the master");
        }

        foreach (var task in tasks.Take(NamesMax))
        {
            var tone = TaskStateText.ToneOf(task.State);
            line.Add(tone, $" {TaskStateText.SignOf(tone)} ")
                .Add(Tone.Text, ShortNames.Of(task.Id.Value));
        }

        return line;
    }
}
