using System.Text;
using System.Text.RegularExpressions;

namespace MesosMock.Scenarios.Grading;

/// <summary>Writes the framework's output to one file per check.</summary>
/// <param name="folder">The log folder, created on the first write.</param>
/// <param name="errors">Receives one message if a file cannot be written.</param>
internal sealed partial class FrameworkLogs(string folder, TextWriter errors)
{
    /// <summary>The maximum size of a log file.</summary>
    public const int BytesMax = 16 * 1024 * 1024;

    private static readonly byte[] Head = Encoding.UTF8.GetBytes(OutputKind.FrameworkLogHead);

    private readonly Lock _lock = new();
    private readonly Dictionary<string, long> _lengths = [];
    private bool _isBroken;

    public string PathOf(string name) => Path.Combine(folder, $"{name}.log");

    /// <summary>The files that have the name of a log but are none, one line each.</summary>
    public IEnumerable<string> FindProblems() =>
        from path in FindLogs().Except(FindLogsWithoutHead())
        let refusal = UserFile.FindRefusal(path, OutputKind.FrameworkLog)
        where refusal is not null
        select $"{path}: {refusal}";

    /// <summary>Deletes the log that an earlier run left under a name.</summary>
    /// <returns>A callback that appends to the named log file, on any thread.</returns>
    public Action<string> Open(string name)
    {
        var path = PathOf(name);
        ChangeFiles(() =>
        {
            if (_lengths.ContainsKey(path))
            {
                return;
            }

            if (_lengths.Count == 0)
            {
                AddHeads();
            }

            _lengths[path] = 0;
            UserFile.Delete(path, OutputKind.FrameworkLog);
        });

        // Programs find a log by the id in the JSON report, which differs for this check.
        return name == CheckIds.Baseline ? Write + Open(CheckIds.BaselineInFiles) : Write;

        void Write(string text) => ChangeFiles(() => Append(path, text));
    }

    // The names of the logs of explore.
    [GeneratedRegex(@"\Aburst-\d+(\.\d+)?\z")]
    private static partial Regex BurstName();

    private IEnumerable<string> FindLogs()
    {
        var ids = CheckCatalogue.All.Select(check => check.Id).Append(CheckIds.BaselineInFiles);
        var names = ids.ToHashSet();
        var paths = Directory.Exists(folder)
            ? Directory.GetFiles(folder, "*.log", new EnumerationOptions())
            : [];
        return paths.Order(StringComparer.Ordinal).Where(path =>
            Path.GetFileNameWithoutExtension(path) is var name
            && (names.Contains(name) || BurstName().IsMatch(name)));
    }

    /// <summary>Finds stored logs that have only the framework's text. They differ from a user's
    /// files only in that their folder has two equal logs of the check <c>baseline</c>.</summary>
    private string[] FindLogsWithoutHead()
    {
        var baseline = PathOf(CheckIds.Baseline);
        var copy = PathOf(CheckIds.BaselineInFiles);
        var isOwnFolder = UserFile.Holds(baseline, OutputKind.Any)
            && UserFile.Holds(copy, OutputKind.Any)
            && !UserFile.Holds(baseline, OutputKind.FrameworkLog)
            && UserFile.Holds(copy, OutputKind.Unchanged(File.ReadAllBytes(baseline)));
        return isOwnFolder ? [.. FindLogs().Where(LacksHead)] : [];

        static bool LacksHead(string path) =>
            UserFile.FindRefusal(path, OutputKind.FrameworkLog) is not null;
    }

    /// <summary>Marks all stored logs at once, since this run replaces the two that tell them from
    /// a user's files.</summary>
    private void AddHeads()
    {
        foreach (var path in FindLogsWithoutHead())
        {
            var text = File.ReadAllBytes(path);
            UserFile.Write(path, OutputKind.Unchanged(text), [.. Head, .. text]);
        }
    }

    private void Append(string path, string text)
    {
        if (_lengths[path] > BytesMax)
        {
            return;
        }

        _lengths[path] += Encoding.UTF8.GetByteCount(text);
        if (_lengths[path] > BytesMax)
        {
            text += "\nmesosmock: the rest is left out\n";
        }

        Directory.CreateDirectory(folder);
        UserFile.Append(path, OutputKind.FrameworkLog, Head, Encoding.UTF8.GetBytes(text));
    }

    private void ChangeFiles(Action change)
    {
        lock (_lock)
        {
            try
            {
                if (!_isBroken)
                {
                    change();
                }
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                // No verdict depends on the log files, so a write error is not fatal.
                _isBroken = true;
                errors.WriteLine(SafeText.Of($"{folder}: the output is not kept: {error.Message}"));
            }
        }
    }
}
