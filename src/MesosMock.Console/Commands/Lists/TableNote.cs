namespace MesosMock.Console.Commands;

/// <summary>Text in the frame of a list: number of rows, marks, filter, and whether it follows new
/// rows.</summary>
internal static class TableNote
{
    /// <summary>Why the oldest rows are missing.</summary>
    public const string OlderDropped = "older ones were dropped";

    // Minimum room to mention missing rows.
    private const int NoteRoomMin = 60;
    private const int FilterMin = 6;

    /// <summary>Writes the text. If the room is too small, the state is left out first and then the
    /// filter is shortened; some of the filter always stays visible.</summary>
    public static void Write<TRow>(
        TextLine line,
        TableModel<TRow> model,
        string absent,
        bool isPaused,
        bool isFollowing,
        long newer)
    {
        var count = model.Count - (model.IsKeeping ? 1 : 0);
        _ = count == model.Total
            ? line.AddCount(model.Total)
            : line.AddCount(count).Add(" of ").AddCount(model.Total);
        _ = model.IsKeeping ? line.Add(" · the selected row is no longer listed") : line;
        _ = absent.Length > 0 && line.Room >= NoteRoomMin ? line.Add(", ").Add(absent) : line;
        _ = model.Marks > 0 ? line.Add(" · marks ").AddCount(model.Marks) : line;

        var state = isPaused
            ? " · ‖ view paused" + (newer > 0 ? $", {newer:N0} newer ▼" : "")
            : isFollowing ? " · following ▼" : "";
        state = (model.IsWorking ? " · …" : "") + state;
        var filter = model.Query.Filter;
        var least = filter.Length > 0 ? " · /".Length + Math.Min(filter.Length, FilterMin) : 0;
        state = line.Span.Length + least + state.Length > line.Room ? "" : state;
        if (filter.Length > 0)
        {
            var left = line.Room - line.Span.Length - state.Length - " · /".Length;
            _ = line.Add(" · /").Add(filter.Length <= left
                ? filter
                : $"{filter[..Math.Max(0, left - 1)]}…");
        }

        _ = line.Add(state);
    }
}
