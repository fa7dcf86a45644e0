using System.Text;

namespace MesosMock.Scenarios.Grading;

/// <summary>Writes what the framework prints into one file for each check.</summary>
/// <param name="folder">Is made when there is something to write.</param>
/// <param name="errors">Is told once if a file cannot be written.</param>
internal sealed class FrameworkLogs(string folder, TextWriter errors) : IDisposable
{
    /// <summary>A file gets no more than this.</summary>
    public const int BytesMax = 16 << 20;

    private readonly Lock _lock = new();
    private readonly HashSet<string> _begun = [];
    private FileStream? _file;
    private string? _path;
    private bool _isBroken;

    /// <summary>All that follows is for this check. What an earlier run left of it goes.</summary>
    public void Begin(Check check)
    {
        lock (_lock)
        {
            Dispose();
            _path = Path.Combine(folder, $"{check.Id}.log");
            if (_begun.Add(check.Id) && File.Exists(_path))
            {
                Guard(() => File.Delete(_path));
            }
        }
    }

    public void Write(string text)
    {
        lock (_lock)
        {
            if (_path is { } path && !(_file?.Position > BytesMax))
            {
                Guard(() => Append(path, text));
            }
        }
    }

    public void Dispose()
    {
        lock (_lock)
        {
            _file?.Dispose();
            (_file, _path) = (null, null);
        }
    }

    private void Append(string path, string text)
    {
        if (_file is null)
        {
            Directory.CreateDirectory(folder);
            _file = new(path, FileMode.Append, FileAccess.Write, FileShare.Read, bufferSize: 0);
        }

        _file.Write(Encoding.UTF8.GetBytes(text));
        if (_file.Position > BytesMax)
        {
            _file.Write("\nmesosmock: the rest is left out\n"u8);
        }
    }

    private void Guard(Action change)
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
            // No verdict depends on these files.
            _isBroken = true;
            errors.WriteLine(SafeText.Of($"{folder}: the output is not kept: {error.Message}"));
        }
    }
}
