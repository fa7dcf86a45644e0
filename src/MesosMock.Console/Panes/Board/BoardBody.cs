using System.Drawing;

namespace MesosMock.Console.Panes;

/// <summary>Draws the groups and the agents of a layout, and the line about the cursor below them.
/// </summary>
internal sealed class BoardBody(BoardPicture picture, ObservedView view, BoardLayout layout)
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
            var named = band.NamedCondition;
            DrawLabel(band);
            DrawState(band, named);
            if (layout.Size != AgentSize.Cell)
            {
                Array.ForEach(band.Slots, slot => DrawAgent(slot, band, named is not null));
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
        var spot = new BoardSpot(BoardTarget.Of(group), area.X, area.Y, band.NameWidth - 1, area);
        var others = layout.Groups.Take(IdText.OthersMax).Select(other => other.Label);
        var label = IdText.FitAmong(group.Label, spot.Width - 1, others);
        var outage = FindSharedOutage(group);
        var tone = outage is { } condition ? ActiveChangeText.ToneOf(condition) : Tone.Accent;
        picture.Put(spot, new TextLine().Add(tone, label), isAlarm: outage is not null);
        for (var y = Math.Max(area.Y + 1, band.State.Bottom); y < area.Bottom; y++)
        {
            picture.Put(area.X + 1, y, tone, y < area.Bottom - 1 ? "│" : "╰");
        }
    }

    /// <summary>Without a shared state, its room has the number of agents.</summary>
    private void DrawState(BoardBand band, AgentCondition? named)
    {
        if (band is not { State: { IsEmpty: false } area, Group: { } group })
        {
            return;
        }

        var text = named is { } condition
            ? ToneText.Of(ActiveChangeText.ToneOf(condition), AgentConditions.WordOf(condition))
            : ToneText.Of(Tone.Dim, Counts.Of(group.Agents.Length, "agent"));
        picture.Put(area.X, area.Y, area.Width, text);
    }

    /// <returns>Null unless all agents of the group are in the same outage.</returns>
    private static AgentCondition? FindSharedOutage(BoardGroup group) =>
        group.SharedTrouble is { } shared && AgentConditions.IsOutage(shared) ? shared : null;

    private void DrawAgent(BoardSlot slot, BoardBand band, bool isStateAtLabel)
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
            CreateLine().DrawTile(name, hasDivider: area.X > band.Label.Right);
            return;
        }

        area.Width--;
        if (slot.Area.Right + slot.Area.Width <= layout.Area.Right)
        {
            picture.Put(area.Right, area.Y, Tone.Border, AgentLine.Divider);
        }

        CreateLine().DrawRow(name);

        AgentLine CreateLine() =>
            new(picture, view, agent, area) { Peers = peers, IsStateAtLabel = isStateAtLabel };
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
