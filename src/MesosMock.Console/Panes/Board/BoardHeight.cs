using System.Drawing;

namespace MesosMock.Console.Panes;

/// <summary>Chooses the rows that the board needs on a screen that it shares. Like the places of
/// the agents, they depend on no task and no failure.</summary>
internal sealed class BoardHeight(BoardHead head)
{
    private const int FrameSize = 2;

    private const int RowsMin = 10;

    // One line of cards with four tasks each, below the line of one framework and its jobs.
    private const int RowsOfStart = 12;

    // From these sizes on, more rows for the board would tell little more about an agent.
    private const int GoodRowWidth = 38;
    private const int GoodCardWidth = 19;
    private const int GoodCardHeight = 8;

    // Few agents share the tasks, so their cards together have rows for at least this many.
    private const int TaskRowsMin = 12;
    private const int CardRowsBesideTasks = 4;

    private (int Agents, Grouping? Request, BoardRoom Room)? _chosenFor;
    private int _headRows;
    private BoardNeed _need;

    /// <summary>The rows stay until the terminal, the number of agents or the user's groups
    /// change. A further framework's line gets a row only if the agents would otherwise be drawn
    /// smaller.</summary>
    public BoardNeed Choose(BoardRoom room, BoardScope scope, ObservedView? view)
    {
        if (view is null || scope.AllAgents is [])
        {
            return new(RowsOfStart, HasChart: false);
        }

        var input = (scope.AllAgents.Count, scope.RequestForAll, room);
        var headRows = head.CountRows(InsideOf(room.RowsAlone), view);
        if (_chosenFor == input && _headRows == headRows)
        {
            return _need;
        }

        BoardAgent[] agents = [.. scope.AllAgents];
        var grouping = scope.RequestForAll ?? scope.FindUsualGrouping(agents);
        var rows = FindRows(room, Arrange);
        var getsChartRows = room.RowsShared - rows >= ScreenLayout.SpareRowsForChart;
        if (!getsChartRows && !HasChart(rows))
        {
            rows = Arrange(rows).Size switch
            {
                AgentSize.Row when scope.IsForAudience => FindRows(room, ArrangeTiles),
                AgentSize.Card => GrowCards(rows),
                _ => rows,
            };
        }

        if (_chosenFor != input || Arrange(rows).Size < Arrange(_need.Rows).Size)
        {
            _need = new(rows, HasChart(rows));
        }

        _chosenFor = input;
        _headRows = headRows;
        return _need;

        Size InsideOf(int height) => new(room.Width - FrameSize, height - FrameSize);

        BoardLayout Arrange(int height) => BoardLayout.Of(agents, grouping, RoomOfAgents(height));

        BoardLayout ArrangeTiles(int height) =>
            BoardLayout.Of(agents, grouping, RoomOfAgents(height), AgentSize.Tile);

        bool HasChart(int height) =>
            !ChartRoom.Arrange(agents, grouping, RoomOfAgents(height)).Chart.IsEmpty;

        // Further tasks say more than further ended offers. A low chart would take their rows.
        int GrowCards(int height) =>
            height < room.RowsShared - 1 && !HasChart(height + 1) ? GrowCards(height + 1) : height;

        Rectangle RoomOfAgents(int height)
        {
            var inside = InsideOf(height);
            var top = head.CountRows(inside, view);
            return new(0, top, inside.Width, inside.Height - top);
        }
    }

    private static int FindRows(BoardRoom room, Func<int, BoardLayout> arrange)
    {
        var shared = arrange(room.RowsShared);
        if (!NamesTasks(shared) && NamesTasks(arrange(room.RowsAlone)))
        {
            return room.RowsAlone;
        }

        if (shared.Size == AgentSize.Cell)
        {
            return room.RowsShared;
        }

        for (var rows = RowsMin; rows < room.RowsShared; rows++)
        {
            var layout = arrange(rows);
            if (layout.Size == shared.Size && layout.GroupKey == shared.GroupKey && IsRoomy(layout))
            {
                return rows;
            }
        }

        return room.RowsShared;
    }

    private static bool NamesTasks(BoardLayout layout) =>
        layout.Size is AgentSize.Card or AgentSize.Row;

    private static bool IsRoomy(BoardLayout layout)
    {
        var slot = layout.Slots.First().Area;
        var taskRows = layout.Slots.Count() * (slot.Height - CardRowsBesideTasks);
        return layout.Size switch
        {
            AgentSize.Card => slot.Width >= GoodCardWidth && slot.Height >= GoodCardHeight
                && taskRows >= TaskRowsMin,
            AgentSize.Row => slot.Width >= GoodRowWidth,
            _ => slot.Width - layout.NameWidth >= AgentLine.GapRoom,
        };
    }
}
