using System.Drawing;

namespace MesosMock.Console.Panes;

/// <summary>Where each agent stands on the board. A layout depends on the room, on the number of
/// agents and on their groups, but never on tasks or failures.</summary>
/// <param name="Size">The size of all agents.</param>
/// <param name="Bands">The groups, each with its agents; one band if there are no groups.</param>
/// <param name="Area">The room of the agents; the line about the cursor may follow it.</param>
internal sealed record BoardLayout(AgentSize Size, IReadOnlyList<BoardBand> Bands, Rectangle Area)
{
    /// <summary>Beside the name, a row has room for the use, an offer and the names of two tasks.
    /// </summary>
    public const int RowWidthMin = 33;

    private const int LabelWidthMax = 16;

    // A label has the cursor's column before it, and a blank one after it.
    private const int LabelMargins = 2;

    // Beside the name, a tile has room for an offer and three symbols.
    private const int TileWidthMin = 6;

    private static readonly Size CardMin = new(15, 7);
    private static readonly Size CardMax = new(66, 17);
    private static readonly SizeF GoodCard = new(26, 9);

    /// <summary>The attribute that the groups share, or the state; null for none.</summary>
    public string? GroupKey { get; init; }

    /// <summary>The length of the longest name of an agent.</summary>
    public int NameWidth { get; init; }

    /// <summary>The room that the agents leave to the chart; empty for none.</summary>
    public Rectangle Chart { get; init; }

    /// <summary>How many agents share a cell.</summary>
    public int AgentsPerCell { get; init; } = 1;

    public IEnumerable<BoardGroup> Groups => Bands.Select(band => band.Group).OfType<BoardGroup>();

    public IEnumerable<BoardSlot> Slots => Bands.SelectMany(band => band.Slots);

    /// <summary>Takes the most detailed size at which all agents fit. Groups that nobody has asked
    /// for give way to a more detailed size.</summary>
    public static BoardLayout Of(
        BoardAgent[] agents, Grouping grouping, Rectangle room, AgentSize largest = AgentSize.Card)
    {
        // Cards say everything themselves. The other sizes have a line about the cursor.
        var aboveLine = room with { Height = Math.Max(1, room.Height - 1) };
        if (agents.Length == 0)
        {
            return new(AgentSize.Card, [], room);
        }

        var groups = grouping.Key is { } key ? BoardGroups.ByKey(agents, key) : null;
        var nameWidth = agents.Max(agent => agent.Name.Length);
        for (var size = largest; size < AgentSize.Cell; size++)
        {
            var area = size == AgentSize.Card ? room : aboveLine;
            var grid = new Grid(size, nameWidth, area);
            if (groups is not null && grid.Arrange(groups) is { } grouped)
            {
                return new(size, grouped, area) { GroupKey = grouping.Key, NameWidth = nameWidth };
            }

            var mayLoseGroups = groups is null || !grouping.IsRequested;
            if (mayLoseGroups && grid.Arrange(agents) is { } plain)
            {
                return new(size, plain, area) { NameWidth = nameWidth };
            }
        }

        return CellLayout.Of(agents, groups, aboveLine) with
        {
            GroupKey = grouping.Key,
            NameWidth = nameWidth,
        };
    }

    public static int LabelWidthOf(IEnumerable<BoardGroup> groups, Rectangle area)
    {
        var longest = groups.Max(group => TextColumns.Of(group.Label));
        return Math.Min(longest + LabelMargins, Math.Min(LabelWidthMax, area.Width / 4));
    }

    /// <summary>Puts cards, rows or tiles into columns. Each group begins a new line.</summary>
    private sealed class Grid(AgentSize size, int nameWidth, Rectangle area)
    {
        private bool HasCards => size == AgentSize.Card;

        private int WidthMin => size switch
        {
            AgentSize.Card => CardMin.Width,
            AgentSize.Row => nameWidth + RowWidthMin,
            _ => nameWidth + TileWidthMin,
        };

        /// <returns>Null if the agents do not fit.</returns>
        public BoardBand[]? Arrange(BoardAgent[] agents) => Arrange([(null, agents)], 0);

        /// <returns>Null if the groups do not fit.</returns>
        public BoardBand[]? Arrange(BoardGroup[] groups) => Arrange(
            [.. groups.Select(group => (group, group.Agents))], LabelWidthOf(groups, area));

        private BoardBand[]? Arrange(
            (BoardGroup? Group, BoardAgent[] Agents)[] parts, int labelWidth)
        {
            int[] counts = [.. parts.Select(part => part.Agents.Length)];
            var width = area.Width - labelWidth;
            if (FindColumns(counts, width) is not { } columns)
            {
                return null;
            }

            var lines = CountLines(counts, columns);
            var height = HasCards ? Math.Min(CardMax.Height, area.Height / lines) : 1;
            var spare = HasCards ? 0 : area.Height - lines;
            var gap = spare >= Math.Max(1, parts.Length - 1) ? 1 : 0;
            var hasMargin = spare > gap * (parts.Length - 1);

            // Rows and tiles all have the same width, since it decides what they show.
            var blockWidth = HasCards
                ? Math.Min(width, columns * CardMax.Width)
                : width - (width % columns);
            var x = area.X + ((width - blockWidth) / 2);

            List<BoardBand> bands = [];
            var y = hasMargin ? area.Y + 1 : area.Y;
            foreach (var (group, agents) in parts)
            {
                var bandHeight = Rounding.DivideUp(agents.Length, columns) * height;
                var block = new Rectangle(x + labelWidth, y, blockWidth, bandHeight);
                var label = new Rectangle(x, y, labelWidth, bandHeight);
                bands.Add(new BoardBand(group, label, Fill(block, agents, columns, height)));
                y += bandHeight + gap;
            }

            return [.. bands];
        }

        private static int CountLines(int[] counts, int columns) =>
            counts.Sum(count => Rounding.DivideUp(count, columns));

        /// <summary>Cards take the columns that give them the best shape. Rows and tiles take the
        /// fewest, which leaves the most room for tasks.</summary>
        /// <returns>Null if no number of columns fits.</returns>
        private int? FindColumns(int[] counts, int width)
        {
            var linesMax = HasCards ? area.Height / CardMin.Height : area.Height;
            var fitting = Enumerable.Range(1, Math.Min(counts.Max(), width / WidthMin))
                .Where(columns => CountLines(counts, columns) <= linesMax)
                .ToList();
            if (fitting.Count == 0)
            {
                return null;
            }

            return HasCards ? fitting.MaxBy(ScaleOfCard) : fitting[0];

            double ScaleOfCard(int columns) => Math.Min(
                width / columns / GoodCard.Width,
                area.Height / CountLines(counts, columns) / GoodCard.Height);
        }

        /// <summary>Cards are read from left to right, rows and tiles from top to bottom.</summary>
        private BoardSlot[] Fill(Rectangle block, BoardAgent[] agents, int columns, int height)
        {
            var lines = block.Height / height;
            var slots = new BoardSlot[agents.Length];
            for (var place = 0; place < agents.Length; place++)
            {
                var line = HasCards ? place / columns : place % lines;
                var column = HasCards ? place % columns : place / lines;
                var left = block.X + (block.Width * column / columns);
                var right = block.X + (block.Width * (column + 1) / columns);
                var slot = new Rectangle(left, block.Y + (line * height), right - left, height);
                slots[place] = new BoardSlot(slot, new(agents, place, 1));
            }

            return slots;
        }
    }
}

/// <summary>The sizes of an agent, the most detailed first.</summary>
internal enum AgentSize
{
    Card,

    /// <summary>One line with the names of the tasks.</summary>
    Row,

    /// <summary>One line with a symbol for each task.</summary>
    Tile,

    /// <summary>One symbol for the use or the trouble of one or more agents.</summary>
    Cell,
}

/// <param name="Key">The attribute to group agents by, or the state; null for none.</param>
/// <param name="IsRequested">Whether the user has chosen that.</param>
internal sealed record Grouping(string? Key, bool IsRequested);

/// <param name="Group">The group; null if the agents have none.</param>
/// <param name="Label">The room to the left of the agents.</param>
/// <param name="Slots">The agents, in the order of their places.</param>
internal sealed record BoardBand(BoardGroup? Group, Rectangle Label, BoardSlot[] Slots)
{
    /// <summary>The part of the label for a state that all agents share; empty for none.</summary>
    public Rectangle State { get; init; }

    /// <summary>The columns of the label's first line that the group's name may take.</summary>
    public int NameWidth => !State.IsEmpty && State.Y == Label.Y ? State.X - Label.X : Label.Width;

    /// <summary>The condition that the label names; null for none, or if it has no room.</summary>
    public AgentCondition? NamedCondition =>
        Group?.SharedTrouble is { } shared && AgentConditions.WordOf(shared).Length <= State.Width
            ? shared
            : null;
}

/// <summary>The room of one agent, or of the agents that share a cell.</summary>
internal sealed record BoardSlot(Rectangle Area, ArraySegment<BoardAgent> Agents);

internal static class Rounding
{
    public static int DivideUp(int count, int size) => (count + size - 1) / size;
}
