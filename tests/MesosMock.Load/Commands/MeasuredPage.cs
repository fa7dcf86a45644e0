namespace MesosMock.Load.Commands;

/// <summary>A Markdown page with tables that are replaced by measured ones.</summary>
internal sealed class MeasuredPage
{
    private readonly string _path;
    private readonly List<string> _lines;

    private MeasuredPage(string path)
    {
        _path = path;
        _lines = [.. File.ReadAllLines(path)];
    }

    /// <summary>Reads a Markdown page in which a marker comment precedes each benchmark
    /// table.</summary>
    /// <exception cref="UsageException">The page or one of the comments is missing.</exception>
    public static MeasuredPage Read(string path, IEnumerable<string> names)
    {
        var page = File.Exists(path)
            ? new MeasuredPage(path)
            : throw new UsageException($"there is no file {path}; --page names another one");
        string[] missing = [.. names.Select(MarkOf).Except(page._lines)];
        return missing.Length == 0
            ? page
            : throw new UsageException($"{path} lacks {string.Join(", ", missing)}");
    }

    /// <summary>Replaces the Markdown table after a marker comment, or inserts one if there is none
    /// yet.</summary>
    public void Replace(string name, IEnumerable<string> table)
    {
        var start = _lines.IndexOf(MarkOf(name)) + 1;
        var old = _lines.Skip(start).TakeWhile(line => line is "" or ['|', ..]).Count();
        _lines.RemoveRange(start, old);
        _lines.InsertRange(start, ["", .. table, ""]);
    }

    public void Save() => File.WriteAllText(_path, string.Join('\n', _lines).TrimEnd() + "\n");

    private static string MarkOf(string name) => $"<!-- measured: {name} -->";
}
