namespace MesosMock.Configuration.Tables;

/// <summary>Collects the errors in a TOML file.</summary>
/// <param name="fileName">Name of the file for messages; null if there is none.</param>
/// <param name="document">The file; null if there is none.</param>
/// <param name="hasColumns">Whether messages name the column, too.</param>
internal class FileProblems(string? fileName, TomlDocument? document, bool hasColumns = false)
{
    // The most errors shown for one file. A file that is not TOML has an error in every line.
    protected const int ProblemsMax = 100;

    /// <summary>The position given to an error from outside the file, so that it sorts
    /// last.</summary>
    protected static readonly TomlSpan Elsewhere = new(int.MaxValue, int.MaxValue);

    private readonly List<(TomlSpan Span, string Message)> _problems = [];

    public string? FileName => fileName;

    /// <summary>Whether the limit of displayed problems is reached, so that further advice would be
    /// wasted.</summary>
    public bool IsFull => _problems.Count >= ProblemsMax;

    /// <summary>The problems, one line each, in the order of the file.</summary>
    public virtual IReadOnlyList<string> Problems => Describe(others: [], othersCount: 0);

    public void Problem(TomlSpan span, string message)
    {
        var isRepeated = span == Elsewhere && _problems.Contains((span, message));
        if (!isRepeated)
        {
            _problems.Add((span, message));
        }
    }

    /// <summary>Reports the places where the file is not TOML.</summary>
    public void AddSyntaxErrors()
    {
        foreach (var (offset, message) in document?.Mistakes ?? [])
        {
            Problem(new TomlSpan(offset, offset), $"not TOML: {message}");
        }
    }

    /// <summary>Formats a position as file, line and column, such as
    /// <c>config.toml:3:1</c>.</summary>
    public string PlaceOf(TomlSpan span)
    {
        var (line, column) = PositionOf(span);
        return hasColumns ? $"{fileName}:{line}:{column}" : $"{fileName}:{line}";
    }

    public (int Line, int Column) PositionOf(TomlSpan span) =>
        document?.PositionOf(span.Start) ?? (1, 1);

    /// <param name="others">The first few of the additional problems.</param>
    /// <param name="othersCount">The total number of additional problems.</param>
    protected IReadOnlyList<string> Describe(
        IEnumerable<(TomlSpan Span, string Message)> others, int othersCount)
    {
        var lines = LinesOf(_problems.Concat(others)).Take(ProblemsMax);
        var more = _problems.Count + othersCount - ProblemsMax;
        return more <= 0 ? [.. lines] : [.. lines, $"{fileName}: and {more:N0} more"];
    }

    protected IEnumerable<string> LinesOf(IEnumerable<(TomlSpan Span, string Message)> messages) =>
        messages
            .OrderBy(message => message.Span.Start)
            .Select(message => WithPlace(message.Span, message.Message));

    private string WithPlace(TomlSpan span, string message) =>
        span == Elsewhere ? message : $"{PlaceOf(span)}: {message}";
}
