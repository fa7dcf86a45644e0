namespace MesosMock.Console.Panes;

/// <summary>Draws agents as cells, with their use as height. A cell of several agents shows the
/// one with the worst trouble, or else the busiest.</summary>
/// <remarks>One object serves all keys until the next snapshot. Reading 10,000 agents anew for each
/// key took 7 of the 50 ms from the key to the screen.</remarks>
internal sealed class AgentCells(BoardLayout layout, ObservedView view)
{
    public const string Legend =
        $"▃▅▇ CPUs in use  · no task  {ThemeMarks.Lost} task in trouble  "
        + $"{ThemeMarks.Unreachable} partitioned  {ThemeMarks.Failed} killed";

    public const int TotalsWidthMin = 24;

    private const string ColumnMark = "▲";

    // Lower blocks would look like an agent without tasks in ASCII.
    private static readonly string[] Heights = ["▃", "▄", "▅", "▆", "▇"];

    private CellLine[] Lines => field ??=
    [
        .. from band in layout.Bands
           from line in band.Slots.GroupBy(slot => slot.Area.Y)
           select CreateLine(band, [.. line]),
    ];

    private PlacedText[] Totals => field ??= [.. SumUpGroups()];

    public bool IsFor(BoardLayout other, ObservedView otherView) =>
        ReferenceEquals(other, layout) && otherView == view;

    public void Draw(BoardPicture picture)
    {
        foreach (var line in Lines)
        {
            var cursor = FindCell(line, picture.Cursor.Agent);
            picture.AddSpots(line.Spots, cursor);
            var text = cursor is null ? line.Text : TextOf(line.Spots, cursor);
            picture.Put(line.Spots[0].X, line.Spots[0].Y, text.Text.Length, text);
            if (cursor is { Width: 1 })
            {
                MarkRowAndColumn(picture, cursor, line.Band);
            }
        }

        foreach (var total in Totals)
        {
            picture.Put(total.X, total.Y, total.Width, total.Text);
        }
    }

    private (Tone Tone, string Sign) SignOf(BoardAgent agent)
    {
        var condition = agent.View.Condition;
        return agent.Trouble switch
        {
            AgentTrouble.None when AgentLoad.IsShort(agent.View, view) =>
                (Tone.Lost, AgentLoad.TakenSign),
            AgentTrouble.None => SignOfUse(agent),
            AgentTrouble.Task => (Tone.Lost, TaskStateText.SignOf(Tone.Lost)),
            _ => (ActiveChangeText.ToneOf(condition), ActiveChangeText.SignOf(condition)),
        };
    }

    private static (Tone Tone, string Sign) SignOfUse(BoardAgent agent)
    {
        if (agent.View.Tasks.Count == 0)
        {
            return (Tone.Dim, "·");
        }

        var height = (int)Math.Ceiling(agent.Use * Heights.Length);
        return (Tone.Running, Heights[Math.Clamp(height, 1, Heights.Length) - 1]);
    }

    private static BoardAgent ChooseShown(BoardSlot slot)
    {
        var shown = slot.Agents[0];
        foreach (var agent in slot.Agents[1..])
        {
            if (RankOf(agent).CompareTo(RankOf(shown)) > 0)
            {
                shown = agent;
            }
        }

        return shown;

        static (int, bool, double, int) RankOf(BoardAgent agent) =>
            ((int)agent.Trouble, agent.View.Loss is not null, agent.Use, agent.View.Tasks.Count);
    }

    private CellLine CreateLine(BoardBand band, BoardSlot[] slots)
    {
        BoardSpot[] spots =
            [.. slots.Select(slot => new BoardSpot(BoardTarget.Of(ChooseShown(slot)), slot.Area))];
        return new(band, slots, spots, TextOf(spots, cursor: null));
    }

    /// <returns>Null unless the line has the agent.</returns>
    private static BoardSpot? FindCell(CellLine line, BoardAgent? agent)
    {
        if (agent is null)
        {
            return null;
        }

        var place = Array.FindIndex(line.Slots, slot => slot.Agents.AsSpan().Contains(agent));
        return place < 0 ? null : line.Spots[place];
    }

    private ToneText TextOf(BoardSpot[] cells, BoardSpot? cursor)
    {
        var line = new TextLine();
        (Tone, RowLook)? style = null;
        foreach (var cell in cells)
        {
            var hasCursor = ReferenceEquals(cell, cursor);
            var width = cell.Width;
            if (width > 1)
            {
                var mark = hasCursor ? BoardPicture.CursorMark : " ";
                Add(hasCursor ? Tone.Title : Tone.Running, RowLook.Normal, mark);
                width--;
            }

            var agent = cell.Target.Agent!; // Each cell has one.
            var (tone, sign) = SignOf(agent);
            var isWell = agent.Trouble == AgentTrouble.None;
            var isAlarm = !isWell && tone != Tone.Away;
            var text = isWell
                ? new string(sign[0], width)
                : sign.PadLeft((width + 1) / 2).PadRight(width);
            if (hasCursor && tone == Tone.Running)
            {
                // A background of the cursor's colour would look like a bar upside down.
                Add(Tone.Title, RowLook.Normal, text);
            }
            else
            {
                Add(tone, BoardPicture.LookOf(tone, isAlarm, hasCursor), text);
            }
        }

        return line.Finish();

        void Add(Tone tone, RowLook look, string text)
        {
            if (style != (tone, look))
            {
                style = (tone, look);
                line.In(tone, look);
            }

            line.Add(text);
        }
    }

    /// <summary>Cells say little, so spare room to their right sums up each group.</summary>
    private IEnumerable<PlacedText> SumUpGroups()
    {
        var x = Lines.Max(line => line.Slots[^1].Area.Right);
        var width = layout.Area.Right - x - 1;
        var hasOneColumn = layout.Bands.All(band => band.Label.X == layout.Area.X);
        if (!hasOneColumn || width < TotalsWidthMin)
        {
            yield break;
        }

        foreach (var band in layout.Bands)
        {
            var text = new CursorText(view).SumUp([.. band.Slots.SelectMany(slot => slot.Agents)]);
            yield return new PlacedText(x, band.Label.Y, width, text, RowLook.Normal);
        }
    }

    /// <summary>Narrow cells have no room for the cursor's mark, so marks at the edges point to the
    /// cell.</summary>
    private void MarkRowAndColumn(BoardPicture picture, BoardSpot cell, BoardBand band)
    {
        picture.Put(band.Label.Right - 1, cell.Y, Tone.Title, BoardPicture.CursorMark);
        var freeRow = band.Label.Bottom;
        while (layout.Bands.FirstOrDefault(other => other.Label.Y == freeRow) is { } below)
        {
            freeRow = below.Label.Bottom;
        }

        if (freeRow < layout.Area.Bottom)
        {
            picture.Put(cell.X, freeRow, Tone.Title, ColumnMark);
        }
    }

    /// <summary>A line of cells, with its text while the cursor is elsewhere.</summary>
    private sealed record CellLine(
        BoardBand Band, BoardSlot[] Slots, BoardSpot[] Spots, ToneText Text);
}
