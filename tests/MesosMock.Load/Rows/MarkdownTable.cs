namespace MesosMock.Load.Rows;

/// <summary>Prints a table row by row, as rows come, and keeps them.</summary>
internal sealed class MarkdownTable
{
    private readonly List<string> _lines = [];

    public MarkdownTable(params string[] heads)
    {
        Console.WriteLine();
        Add(heads);
        Add([.. heads.Select(_ => "---")]);
    }

    public IReadOnlyList<string> Lines => _lines;

    public void Add(params string[] cells)
    {
        _lines.Add($"| {string.Join(" | ", cells)} |");
        Console.WriteLine(_lines[^1]);
    }
}
