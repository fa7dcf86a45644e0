using System.Buffers;

namespace MesosMock.Server;

/// <summary>
/// A file of lines. If it cannot be written any more, as on a full disk, that is reported once and
/// the run continues. Only whole lines are written, so that a killed process leaves no half line.
/// </summary>
internal sealed class LineFile : IDisposable
{
    /// <summary>Bytes that are buffered before a write; one line may be longer.</summary>
    private const int BytesWaitingMax = 64 * 1024;

    private readonly ArrayBufferWriter<byte> _waiting = new();
    private readonly Stream _file;
    private readonly Action<string> _warn;
    private bool _isClosed;

    /// <summary>Opens a file.</summary>
    /// <exception cref="IOException">The file cannot be opened.</exception>
    /// <exception cref="UnauthorizedAccessException">Access to it is denied.</exception>
    public LineFile(string path, FileMode mode, Action<string> warn)
        : this(Open(path, mode), reason => warn(WithoutPath(reason, path)))
    {
    }

    /// <summary>Writes to a stream, which it owns.</summary>
    public LineFile(Stream file, Action<string> warn)
    {
        _file = file;
        _warn = warn;
    }

    /// <summary>Whether a write failed; nothing more is written then.</summary>
    public bool IsBroken { get; private set; }

    /// <summary>Adds a line, unless the file is broken or closed.</summary>
    public void WriteLine(ReadOnlySpan<byte> line)
    {
        if (IsBroken || _isClosed)
        {
            return;
        }

        _waiting.Write(line);
        _waiting.Write("\n"u8);
        if (_waiting.WrittenCount >= BytesWaitingMax)
        {
            Flush();
        }
    }

    /// <summary>Writes the buffered lines. A timer may call it after the file is closed.</summary>
    public void Flush()
    {
        if (IsBroken || _isClosed || _waiting.WrittenCount == 0)
        {
            return;
        }

        var before = _file.CanSeek ? _file.Position : 0;
        try
        {
            _file.Write(_waiting.WrittenSpan);
            _file.Flush();
        }
        catch (Exception error) when (error is IOException or ArgumentOutOfRangeException)
        {
            // The second is .NET's word for a file above its size limit.
            IsBroken = true;
            CutBackTo(before);
            _warn(error.Message);
        }

        _waiting.ResetWrittenCount();
    }

    public void Dispose()
    {
        Flush();
        _isClosed = true;
        _file.Dispose();
    }

    /// <summary>Removes the half line that a full disk may leave.</summary>
    private void CutBackTo(long length)
    {
        try
        {
            if (_file.CanSeek)
            {
                _file.SetLength(length);
            }
        }
        catch (IOException)
        {
            // No harm done: a reader skips half a line at the end.
        }
    }

    /// <summary>Opens the file without a buffer, which might write half a line.</summary>
    private static FileStream Open(string path, FileMode mode)
    {
        // A killed process or an editor may have left the last line without its end.
        var isCut = mode == FileMode.Append && File.Exists(path) && !EndsWithLine(path);
        var options = new FileStreamOptions
        {
            Mode = mode,
            Access = FileAccess.Write,
            Share = FileShare.Read,
            BufferSize = 0,
        };
        if (mode == FileMode.Create && !OperatingSystem.IsWindows())
        {
            // A record has the environments and secrets of tasks.
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        var file = new FileStream(path, options);
        if (isCut)
        {
            file.Write("\n"u8);
        }

        return file;
    }

    private static bool EndsWithLine(string path)
    {
        // Pipes and terminals have no length, and nothing to read from.
        if (new FileInfo(path) is not { Length: > 0 })
        {
            return true;
        }

        try
        {
            using var file = new FileStream(
                path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite, bufferSize: 0);
            file.Position = file.Length - 1;
            return file.ReadByte() == '\n';
        }
        catch (UnauthorizedAccessException)
        {
            // It may be written and not read.
            return true;
        }
    }

    private static string WithoutPath(string reason, string path) =>
        $"{path}: "
        + reason.Replace($" : '{Path.GetFullPath(path)}'", "", StringComparison.Ordinal)
            .TrimEnd('.');
}
