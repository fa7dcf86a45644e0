namespace MesosMock.Console.Commands;

/// <summary>Text in the frame of a list: number of rows, marks, filter, and whether it follows new
/// rows.</summary>
internal static class TableNote
{
    /// <summary>Why the oldest rows are missing.</summary>
    public const string OlderGone = "older ones are not kept";

    // The minimum width at which a list's note mentions missing rows.
    private const int NoteRoomMin = 60;
    private const int FilterMin = 6;
    private const string FilterPrefix = " · /";

    /// <summary>Writes the text in a list's frame. If space is short, the list's state is left out
    /// first and then the search text is shortened; some of it always stays visible.</summary>
    public static void Write<TRow>(
        TextLine line,
        TableModel<TRow> model,
        string absent,
        bool isPaused,
        bool isFollowing,
        long newer,
        string total)
    {
        var count = model.IsKeeping ? model.Count - 1 : model.Count;
        if (count != model.Total)
        {
            line.AddCount(count).Add(" of ");
        }

        line.Add(total);

        if (model.IsKeeping)
        {
            line.Add(" · the selected row is no longer listed");
        }

        if (absent.Length > 0 && line.Room >= NoteRoomMin)
        {
            line.Add(", ").Add(absent);
        }

        if (model.Marks > 0)
        {
            line.Add(" · ").AddCount(model.Marks).Add(" marked");
        }

        var state = DescribeState(isPaused, isFollowing, newer);
        if (model.IsWorking)
        {
            state = " · …" + state;
        }

        var filter = model.Query.Filter;
        var needed = line.Columns + state.Length;
        if (filter.Length > 0)
        {
            needed += FilterPrefix.Length + Math.Min(TextColumns.Of(filter), FilterMin);
        }

        if (needed > line.Room)
        {
            state = "";
        }

        if (filter.Length > 0)
        {
            var room = line.Room - line.Columns - state.Length - FilterPrefix.Length;
            if (TextColumns.Of(filter) > room)
            {
                filter = $"{TextColumns.Head(filter, room - 1)}…";
            }

            line.Add(FilterPrefix).Add(filter);
        }

        line.Add(state);
    }

    private static string DescribeState(bool isPaused, bool isFollowing, long newer)
    {
        if (isPaused)
        {
            return newer > 0 ? $" · ‖ view paused, {newer:N0} newer ▼" : " · ‖ view paused";
        }

        return isFollowing ? " · following ▼" : "";
    }
}
