using System.Drawing;

namespace MesosMock.Console.Panes;

/// <summary>Draws the groups and the agents of a layout, and the line about the cursor below them.
/// </summary>
internal sealed class BoardBody(BoardPicture picture, ClusterView view, BoardLayout layout)
{
    private ILookup<AgentCondition, BoardAgent> ByCondition => field ??=
        layout.Slots.Select(slot => slot.Agents[0]).ToLookup(agent => agent.View.Condition);

    /// <summary>Draws the labels and the agents; cells come from <see cref="AgentCells"/>.
    /// </summary>
    /// <param name="hint">Stands at the end of the line about the cursor; null for none.</param>
    public void Draw(ToneText? hint)
    {
        foreach (var band in layout.Bands)
        {
            DrawLabel(band);
            if (layout.Size != AgentSize.Cell)
            {
                Array.ForEach(band.Slots, slot => DrawAgent(slot, band));
            }
        }

        if (layout.Size != AgentSize.Card && layout.Area.Bottom < picture.Size.Height)
        {
            DrawCursorLine(hint);
        }
    }

    private void DrawLabel(BoardBand band)
    {
        if (band.Group is not { } group)
        {
            return;
        }

        var area = band.Label;
        var spot = new BoardSpot(BoardTarget.Of(group), area.X, area.Y, area.Width - 1, area);
        var others = layout.Groups.Take(IdText.OthersMax).Select(other => other.Label);
        var label = IdText.FitAmong(group.Label, spot.Width - 1, others);
        var outage = FindSharedOutage(group);
        var tone = outage is { } condition ? ActiveChangeText.ToneOf(condition) : Tone.Accent;
        picture.Put(spot, new TextLine().Add(tone, label), isAlarm: outage is not null);
        for (var y = area.Y + 1; y < area.Bottom; y++)
        {
            picture.Put(area.X + 1, y, tone, y < area.Bottom - 1 ? "│" : "╰");
        }
    }

    /// <returns>Null unless all agents of the group are in the same outage.</returns>
    private static AgentCondition? FindSharedOutage(BoardGroup group)
    {
        var first = group.Agents[0].View.Condition;
        var isShared = AgentConditions.IsOutage(first)
            && group.Agents.All(agent => agent.View.Condition == first);
        return isShared ? first : null;
    }

    private void DrawAgent(BoardSlot slot, BoardBand band)
    {
        var agent = slot.Agents[0];
        var area = slot.Area;
        if (layout.Size == AgentSize.Card)
        {
            new AgentCards(picture, view).Draw(agent, area);
            return;
        }

        var name = agent.Name.PadRight(layout.NameWidth);
        var condition = agent.View.Condition;
        BoardAgent[] peers = condition == AgentCondition.Well ? [] : [.. ByCondition[condition]];
        if (layout.Size == AgentSize.Tile)
        {
            var hasDivider = area.X > band.Label.Right;
            new AgentLine(picture, view, agent, area) { Peers = peers }.DrawTile(name, hasDivider);
            return;
        }

        area.Width--;
        if (slot.Area.Right + slot.Area.Width <= layout.Area.Right)
        {
            picture.Put(area.Right, area.Y, Tone.Border, AgentLine.Divider);
        }

        new AgentLine(picture, view, agent, area) { Peers = peers }.DrawRow(name);
    }

    private void DrawCursorLine(ToneText? hint)
    {
        var area = new Rectangle(0, layout.Area.Bottom, picture.Size.Width - 1, 1);
        if (hint is not null && hint.Columns <= area.Width / 3)
        {
            area.Width -= hint.Columns + 1;
            picture.Put(area.Right + 1, area.Y, hint.Columns, hint);
        }

        // A cell has no room for tasks and offers, so the agent under the cursor gets a row.
        var hasCells = layout.Size == AgentSize.Cell;
        if (hasCells && picture.Cursor.Agent is { } agent)
        {
            var row = new AgentLine(picture, view, agent, area) { IsClickOnly = true };
            var withHost = $"{agent.Name} {agent.View.Hostname}";
            row.DrawRow(TextColumns.Of(withHost) <= area.Width / 3 ? withHost : agent.Name);
            return;
        }

        var text = new CursorText(view).Describe(picture, layout);
        if (text is null && hasCells)
        {
            text = ToneText.Of(Tone.Dim, AgentCells.Legend);
        }

        if (text is not null)
        {
            picture.Put(1, area.Y, area.Width - 1, text);
        }
    }
}
