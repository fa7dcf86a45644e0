namespace MesosMock.Console.Panes;

/// <summary>Draws agents as cells, with their use as height. A cell of several agents shows the
/// one with the worst trouble, or else the busiest.</summary>
internal sealed class AgentCells(BoardPicture picture, BoardLayout layout)
{
    public const string Legend =
        "▃▅▇ use of CPUs  · no task  ! trouble of a task  ? cut off  ✖ dead";

    private const string ColumnMark = "▲";

    // Lower blocks would look like an agent without tasks in ASCII.
    private static readonly string[] Heights = ["▃", "▄", "▅", "▆", "▇"];

    public static (Tone Tone, string Sign) SignOfUse(BoardAgent agent)
    {
        if (agent.View.Tasks.Count == 0)
        {
            return (Tone.Dim, "·");
        }

        var height = (int)Math.Ceiling(agent.Use * Heights.Length);
        return (Tone.Running, Heights[Math.Clamp(height, 1, Heights.Length) - 1]);
    }

    public void Draw(BoardBand band)
    {
        foreach (var line in band.Slots.GroupBy(slot => slot.Area.Y))
        {
            DrawLine([.. line], band);
        }
    }

    private static (Tone Tone, string Sign) SignOf(BoardAgent agent)
    {
        var condition = agent.View.Condition;
        return agent.Trouble switch
        {
            AgentTrouble.None => SignOfUse(agent),
            AgentTrouble.Task => (Tone.Lost, TaskStateText.SignOf(Tone.Lost)),
            _ => (ActiveChangeText.ToneOf(condition), ActiveChangeText.SignOf(condition)),
        };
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

        static (int, double, int) RankOf(BoardAgent agent) =>
            ((int)agent.Trouble, agent.Use, agent.View.Tasks.Count);
    }

    private void DrawLine(BoardSlot[] slots, BoardBand band)
    {
        var line = new TextLine();
        (Tone, RowLook)? style = null;
        foreach (var slot in slots)
        {
            var agent = ChooseShown(slot);
            var hasCursor = picture.Cursor.Agent is { } selected
                && slot.Agents.AsSpan().Contains(selected);
            picture.AddSpot(new BoardSpot(BoardTarget.Of(agent), slot.Area), hasCursor);

            var width = slot.Area.Width;
            if (width > 1)
            {
                var mark = hasCursor ? BoardPicture.CursorMark : " ";
                Add(hasCursor ? Tone.Title : Tone.Running, RowLook.Normal, mark);
                width--;
            }
            else if (hasCursor)
            {
                MarkRowAndColumn(slot, band);
            }

            var (tone, sign) = SignOf(agent);
            var isWell = agent.Trouble == AgentTrouble.None;
            var isAlarm = !isWell && tone != Tone.Away;
            var text = isWell
                ? new string(sign[0], width)
                : sign.PadLeft((width + 1) / 2).PadRight(width);
            Add(tone, BoardPicture.LookOf(tone, isAlarm, hasCursor), text);
        }

        picture.Put(slots[0].Area.X, slots[0].Area.Y, line.Span.Length, line.Finish());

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

    /// <summary>Narrow cells have no room for the cursor's mark, so marks at the edges point to the
    /// cell.</summary>
    private void MarkRowAndColumn(BoardSlot slot, BoardBand band)
    {
        picture.Put(band.Label.Right - 1, slot.Area.Y, Tone.Title, BoardPicture.CursorMark);
        var freeRow = band.Label.Bottom;
        while (layout.Bands.FirstOrDefault(other => other.Label.Y == freeRow) is { } below)
        {
            freeRow = below.Label.Bottom;
        }

        if (freeRow < layout.Area.Bottom)
        {
            picture.Put(slot.Area.X, freeRow, Tone.Title, ColumnMark);
        }
    }
}
