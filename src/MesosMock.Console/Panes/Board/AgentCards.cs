using System.Drawing;

namespace MesosMock.Console.Panes;

/// <summary>Draws an agent as a card with its tasks and its offers.</summary>
internal sealed class AgentCards(BoardPicture picture, ObservedView view)
{
    private const int BarWidthMax = 20;

    // From these sizes on, a card has room for more than the names of its tasks.
    private const int WordsWidth = 24;
    private const int AttributesHeight = 10;
    private const int MemoryHeight = 12;

    private static readonly FrameSigns UsualFrame = new(('╭', '╮'), ('╰', '╯'), '─', '│');
    private static readonly FrameSigns DeadFrame = new(('╔', '╗'), ('╚', '╝'), '═', '║');
    private static readonly FrameSigns CutFrame = new(('┌', '┐'), ('└', '┘'), '╌', '╎');

    public void Draw(BoardAgent agent, Rectangle card)
    {
        var inner = Rectangle.Inflate(card, -1, -1);
        DrawFrame(agent.View.Condition, card);
        DrawTitle(agent.View, new(BoardTarget.Of(agent), inner.X, card.Y, inner.Width, card));
        var top = inner.Y + DrawState(agent.View, inner, card.Height);
        var bottom = agent.MayHaveOffers ? inner.Bottom - 1 : inner.Bottom;
        if (agent.OfferNote?.RefusedTask is { } refused)
        {
            bottom--;
            var text = ToneText.Of(Tone.Failed, $" {ThemeMarks.Failed} refused {refused}");
            picture.Put(inner.X, bottom, inner.Width, text, RowLook.Alarm);
        }

        var choice = new TaskChoice(agent, picture.FindSelectedTask(agent), scrolls: true);
        var area = inner with { Y = top, Height = bottom - top };
        area.Height -= DrawOutlook(agent.View, area, card, choice.Total);
        DrawTasks(agent, choice, area, card);
        if (agent.MayHaveOffers)
        {
            var offers = BoardTarget.Of(agent, BoardKind.Offers);
            var spot = new BoardSpot(offers, inner.X, inner.Bottom - 1, inner.Width, card);
            picture.Put(spot, OffersOf(agent, inner.Width));
        }
    }

    /// <summary>Says when the master will notice an outage, or when the agent returns. The words go
    /// into the frame if their row would hide the last task.</summary>
    /// <returns>The number of rows taken from the area of the tasks.</returns>
    private int DrawOutlook(AgentView agent, Rectangle area, Rectangle card, int tasks)
    {
        if (UnconfirmedTasks.OutlookOf(agent, view) is not [.., var shortest] wordings)
        {
            return 0;
        }

        var words = wordings.FirstOrDefault(text => text.Length <= area.Width, shortest);
        words = words.Length < area.Width ? $" {words}" : words;
        var tone = ActiveChangeText.ToneOf(agent.Condition);
        if (tasks == area.Height)
        {
            words = words.Length < area.Width ? $"{words} " : words;
            picture.Put(area.X, card.Bottom - 1, tone, words);
            return 0;
        }

        var look = tone == Tone.Failed ? RowLook.Alarm : RowLook.Normal;
        picture.Put(area.X, area.Bottom - 1, area.Width, ToneText.Of(tone, words), look);
        return 1;
    }

    private void DrawTasks(BoardAgent agent, TaskChoice choice, Rectangle area, Rectangle card)
    {
        var condition = agent.View.Condition;
        var shown = choice.Take(area.Height);
        var rows = new CardTaskRows(picture, view, shown, area.Width);
        foreach (var (place, task) in shown.Index())
        {
            var target = BoardTarget.Of(agent, task);
            rows.Draw(task, agent, new(target, area.X, area.Y + place, area.Width, card));
        }

        for (var y = area.Y + shown.Length; y < area.Bottom; y++)
        {
            DrawGap(condition, area with { Y = y });
        }

        var hidden = choice.Total - shown.Length;
        if (hidden > 0)
        {
            var tone = choice.ToneOfRest(shown.Length);
            picture.Put(area.X + 1, card.Bottom - 1, tone, $" +{hidden:N0} more ");
        }
        else if (shown.Length == 0 && condition == AgentCondition.Well)
        {
            picture.Put(area.X + 1, area.Y, Tone.Dim, "no task");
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

        picture.Put(spot with { Width = Math.Min(spot.Width, line.Columns + 1) }, line);
    }

    /// <returns>The number of rows drawn.</returns>
    private int DrawState(AgentView agent, Rectangle inner, int height)
    {
        var condition = agent.Condition;
        if (condition != AgentCondition.Well)
        {
            var state = AgentConditions.WordOf(condition).ToUpperInvariant();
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

        List<ToneText> rows = [LoadOf(AgentLoad.OfCpus(agent, view), "cpu", inner.Width)];
        if (height >= MemoryHeight)
        {
            rows.Add(LoadOf(AgentLoad.OfMemory(agent, view), "GB", inner.Width));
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

        // Half of an odd width would look like more.
        barWidth -= barWidth % 2;
        if (load.Taken > 0)
        {
            var free = $" {AgentLoad.TextOf(load.Free)} {unit} free";
            barWidth = Math.Min(barWidth, width - free.Length - 1);
            if (barWidth >= BarWidthMin)
            {
                load.WriteUse(line.Add(' '), barWidth);
            }

            return line.Add(Tone.Lost, free).Finish();
        }

        if (barWidth >= BarWidthMin)
        {
            load.WriteUse(line.Add(' '), barWidth);
        }

        return line.Add(Tone.Dim, $" {load.UseText} {unit}").Finish();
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

    private TextLine OffersOf(BoardAgent agent, int width)
    {
        var line = new TextLine();
        var offers = agent.View.Offers;
        if (offers.Count == 0)
        {
            // The cursor's column takes one character.
            var reasons = agent.OfferNote?.Reasons ?? [];
            var shortest = reasons.Count > 0 ? reasons[^1] : "no offer";
            var reason = reasons.FirstOrDefault(text => TextColumns.Of(text) < width, shortest);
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
            var framework = view.FindFramework(offers[0].FrameworkId);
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
