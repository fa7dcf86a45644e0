using System.Text;

namespace MesosMock.Scenarios.Grading;

/// <summary>Writes the framework's output to one file per check.</summary>
/// <param name="folder">The log folder, created on the first write.</param>
/// <param name="errors">Receives one message if a file cannot be written.</param>
internal sealed class FrameworkLogs(string folder, TextWriter errors)
{
    /// <summary>The maximum size of a log file.</summary>
    public const int BytesMax = 16 * 1024 * 1024;

    private readonly Lock _lock = new();
    private readonly Dictionary<string, long> _lengths = [];
    private bool _isBroken;

    public string PathOf(string name) => Path.Combine(folder, $"{name}.log");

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

            _lengths[path] = 0;
            if (File.Exists(path))
            {
                File.Delete(path);
            }
        });

        // Programs find a log by the check id in the JSON report, which keeps the id of earlier
        // releases.
        return name == CheckIds.Baseline ? Write + Open(CheckIds.ReleasedBaseline) : Write;

        void Write(string text) => ChangeFiles(() => Append(path, text));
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
        File.AppendAllText(path, text);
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
