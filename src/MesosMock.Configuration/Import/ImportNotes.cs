namespace MesosMock.Configuration.Import;

/// <summary>What a saved state has and the mock does not: a line for each kind.</summary>
internal sealed class ImportNotes
{
    // Names that no Mesos has may be many.
    private const int LinesMax = 50;

    private readonly Dictionary<(string Text, string? Noun), int> _counts = [];

    /// <summary>The lines, in the order in which each was first needed.</summary>
    public IReadOnlyList<string> Lines
    {
        get
        {
            var lines = _counts.Select(pair => pair.Key.Noun is { } noun
                ? $"{Counts.Of(pair.Value, noun)}: {pair.Key.Text}"
                : pair.Key.Text);
            return _counts.Count <= LinesMax
                ? [.. lines]
                : [.. lines.Take(LinesMax), $"and {_counts.Count - LinesMax} more"];
        }
    }

    /// <summary>Notes something about the whole state.</summary>
    public void Add(string text) => _counts.TryAdd((text, null), 1);

    /// <summary>Notes something about some of many, which are counted.</summary>
    /// <param name="noun">Such as <c>agent</c>.</param>
    /// <param name="text">What is otherwise than in the file.</param>
    /// <param name="count">How many more.</param>
    public void Add(string noun, string text, int count = 1)
    {
        if (count > 0)
        {
            _counts[(text, noun)] = _counts.GetValueOrDefault((text, noun)) + count;
        }
    }

    /// <summary>Notes a field that is left out.</summary>
    public void LeaveOut(string noun, string field) => Add(noun, $"{field} left out");

    /// <summary>Notes how many are left out as a whole.</summary>
    public void LeaveOut(string noun, int count) => Add(noun, "left out", count);
}
