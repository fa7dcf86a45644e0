using System.Drawing;

namespace MesosMock.Console.Panes;

/// <summary>Draws many agents as cells in groups, those in trouble first. If even cells do not fit,
/// several agents share one, which shows the worst of them.</summary>
internal sealed class AgentCells(BoardPicture picture, BoardData data)
{
    private const int LabelWidthMax = 30;
    private const int NamesMax = 12;

    public void Draw(BoardGroups groups, Rectangle area)
    {
        var rows = Math.Max(1, area.Height - 1);
        var shown = groups.Take(rows);
        var labelWidth = Math.Min(
            Math.Min(LabelWidthMax, area.Width / 2),
            shown.Select(group => LabelOf(group).Span.Length + 2).DefaultIfEmpty().Max());
        var width = Math.Max(1, area.Width - labelWidth);
        var share = Math.Max(1, data.Agents.Count / (width * rows));
        while (shown.Sum(group => RowsOf(group, share * width)) > rows)
        {
            share++;
        }

        picture.Note = $"by {groups.Key}" + (share > 1 ? $" · a cell is {share} agents" : "");
        var gap = shown.Sum(group => RowsOf(group, share * width) + 1) <= rows ? 1 : 0;
        var y = area.Y;
        AgentView? selected = null;
        foreach (var group in shown)
        {
            var label = new BoardSpot(
                new(BoardKind.Group, group.Name), area.X, y, labelWidth - 1, y);
            picture.Put(label, LabelOf(group));
            foreach (var row in group.Agents.Chunk(share * width))
            {
                selected = DrawRow(row, share, new(area.X + labelWidth, y++)) ?? selected;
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

    /// <returns>The agent under the cursor; null if that is not in this row.</returns>
    private AgentView? DrawRow(AgentView[] agents, int share, Point start)
    {
        AgentView? selected = null;
        var line = new TextLine();
        var cursor = picture.Cursor.Kind == BoardKind.Group ? null : picture.Cursor.Id;
        for (var first = 0; first < agents.Length; first += share)
        {
            var agent = agents[first];
            var own = Array.FindIndex(
                agents, first, Math.Min(share, agents.Length - first),
                other => other.Id.Value == cursor);
            var (tone, sign) = CellOf(agent);
            var spot = new BoardSpot(
                new(BoardKind.Agent, agent.Id.Value),
                start.X + (first / share), start.Y, 1, start.Y);
            if (picture.AddSpot(spot, hasCursor: own >= 0))
            {
                selected = agents[own];
                _ = line.In(Tone.Text, RowLook.Selected).Add('▸');
                continue;
            }

            var isAlarm = tone is Tone.Failed or Tone.Lost or Tone.Unreachable;
            _ = line.In(tone, isAlarm ? RowLook.Alarm : RowLook.Normal).Add(sign);
        }

        picture.Put(start.X, start.Y, line.Span.Length, line.Finish());
        return selected;
    }

    private (Tone Tone, string Sign) CellOf(AgentView agent) =>
        agent.Condition is not AgentCondition.Well and var condition
            ? (InForceText.ToneOf(condition), InForceText.SignOf(condition))
        : data.Ended[agent.Id].Any(BoardData.IsTrouble) ? (Tone.Lost, "!")
        : agent.Tasks.Count > 0 ? (Tone.Running, "■")
        : (Tone.Dim, "·");

    private TextLine Describe(AgentView? agent)
    {
        var line = new TextLine();
        if (agent is null)
        {
            return line.Add(Tone.Dim, " ■ has tasks  · has none  ! lost a task  ? cut off  ✖ dead");
        }

        var tasks = data.TasksOf(agent);
        _ = line.Add(Tone.Title, " ").Add(ShortId.Of(agent.Id.Value))
            .Add(Tone.Dim, $" {agent.Hostname} ");
        _ = agent.Condition == AgentCondition.Well ? line : line.Add(
            InForceText.ToneOf(agent.Condition),
            $"{AgentConditions.WordOf(agent.Condition)} "
                + $"{InForceText.Countdown(agent.ReturnsAt, data.View.Now)} ");
        _ = line.Add(Tone.Accent, Counts.Of(agent.Offers.Count, "offer")).Add(' ');
        foreach (var task in tasks.Take(NamesMax))
        {
            var tone = TaskStateText.ToneOf(task.State);
            _ = line.Add(tone, $" {TaskStateText.SignOf(tone)} ")
                .Add(Tone.Text, AgentCards.LabelOf(task));
        }

        return line;
    }
}
