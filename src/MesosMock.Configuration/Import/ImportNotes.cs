namespace MesosMock.Configuration.Import;

/// <summary>Notes on the parts of a saved state that the mock lacks, one line for each
/// kind.</summary>
internal sealed class ImportNotes
{
    // A saved state may have any number of unknown fields, and each gets a line in the import
    // notes.
    private const int LinesMax = 50;

    private readonly Dictionary<(string Text, string? Noun), int> _counts = [];

    /// <summary>The import notes, one line each, in the order in which each was first
    /// needed.</summary>
    public IReadOnlyList<string> Lines
    {
        get
        {
            var lines = _counts.Select(note => Format(note.Key.Text, note.Key.Noun, note.Value));
            return _counts.Count <= LinesMax
                ? [.. lines]
                : [.. lines.Take(LinesMax), $"and {_counts.Count - LinesMax} more"];
        }
    }

    /// <summary>Turns the name of a list, such as <c>orphan_tasks</c>, into "orphan task".
    /// </summary>
    public static string NounOfList(string name) => name[..^1].Replace('_', ' ');

    /// <summary>Adds an import note about the saved state as a whole.</summary>
    public void Add(string text) => _counts.TryAdd((text, null), 1);

    /// <summary>Adds a note about individual items, such as agents, and counts them.</summary>
    /// <param name="noun">Such as <c>agent</c>.</param>
    /// <param name="text">How the mock differs from the file.</param>
    /// <param name="count">The number of items to add to the count.</param>
    public void Add(string noun, string text, int count = 1)
    {
        if (count > 0)
        {
            _counts[(text, noun)] = _counts.GetValueOrDefault((text, noun)) + count;
        }
    }

    /// <summary>Adds an import note that a field of the saved state is not imported.</summary>
    public void LeaveOut(string noun, string field) => Add(noun, $"{field} left out");

    /// <summary>Adds an import note on how many items are not imported at all.</summary>
    public void LeaveOut(string noun, int count) => Add(noun, "left out", count);

    private static string Format(string text, string? noun, int count) =>
        SafeText.Of(noun is null ? text : $"{Counts.Of(count, noun)}: {text}");
}
