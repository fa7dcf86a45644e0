using System.Buffers;
using System.Runtime.InteropServices;
using MesosMock.Client.Files;

namespace MesosMock.Server.Common;

/// <summary>
/// A file of lines. If it cannot be written any more, as on a full disk, that is reported once and
/// the run continues. Only whole lines are written, so that a killed process leaves no half line.
/// </summary>
internal sealed class LineFile : IDisposable
{
    /// <summary>Bytes that are buffered before a write; one line may be longer.</summary>
    private const int BytesWaitingMax = 64 * 1024;

    // The errno and fcntl constants of Linux.
    private const int Locked = 11; // EAGAIN
    private const int SetFlags = 4; // F_SETFL
    private const int AppendFlag = 0x400; // O_APPEND

    private readonly ArrayBufferWriter<byte> _waiting = new();
    private readonly Stream _file;
    private readonly Action<Exception> _report;
    private bool _isClosed;
    private bool _keepsOldContent;

    /// <summary>Opens a record with <see cref="FileMode.Create"/>, and otherwise a journal. A
    /// record's lines are buffered, and its old content stays until <see cref="Replace"/>.
    /// </summary>
    /// <param name="path">The file.</param>
    /// <param name="mode">How the file is opened.</param>
    /// <param name="report">Gets the failure that ends the file.</param>
    /// <exception cref="IOException">The file is of another kind, or cannot be opened.</exception>
    /// <exception cref="UnauthorizedAccessException">Access to the file is denied.</exception>
    public LineFile(string path, FileMode mode, Action<WriteFailure> report)
        : this(Open(path, mode), error => report(Describe(path, mode, error)))
    {
        _keepsOldContent = mode == FileMode.Create && !StreamPaths.IsStream(path)
            && _file is { CanSeek: true, Length: > 0 };
    }

    /// <summary>Writes to a stream, and takes ownership of it.</summary>
    public LineFile(Stream file, Action<Exception> report)
    {
        _file = file;
        _report = report;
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

    /// <summary>Replaces the old content with the lines so far. From now on only the user may read
    /// the file, since a record file has the environments and secrets of tasks.</summary>
    public void Replace()
    {
        if (_keepsOldContent)
        {
            Truncate(0);
        }

        _keepsOldContent = false;
        Flush();

        // Pipes, devices and the file behind a redirected output must keep their mode.
        if (_file is FileStream file && !StreamPaths.IsStream(file.Name) && file.Length > 0)
        {
            MakePrivate(file);
        }
    }

    /// <summary>Writes the buffered lines. A timer may call this after the file is
    /// closed.</summary>
    public void Flush()
    {
        if (IsBroken || _isClosed || _keepsOldContent || _waiting.WrittenCount == 0)
        {
            return;
        }

        // Another mock may have appended to the same file.
        var oldLength = _file.CanSeek ? _file.Seek(0, SeekOrigin.End) : 0;
        try
        {
            _file.Write(_waiting.WrittenSpan);
            _file.Flush();
        }
        catch (Exception error) when (error is IOException or ArgumentOutOfRangeException)
        {
            // .NET throws ArgumentOutOfRangeException for a file above its size limit.
            IsBroken = true;
            Truncate(oldLength);
            _report(error);
        }

        _waiting.ResetWrittenCount();
    }

    public void Dispose()
    {
        Flush();
        _isClosed = true;
        _file.Dispose();
    }

    [DllImport("libc", EntryPoint = "fcntl")]
    private static extern int Fcntl(int file, int command, int argument);

    private static void MakePrivate(FileStream file)
    {
        try
        {
            if (!OperatingSystem.IsWindows())
            {
                File.SetUnixFileMode(file.SafeFileHandle, OutputKind.Private);
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The permissions cannot be changed: the file belongs to another user, who has chosen
            // them.
        }
    }

    /// <summary>Removes the half line that a full disk may leave.</summary>
    private void Truncate(long length)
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
            // A failed truncation is harmless: a reader skips half a line at the end.
        }
    }

    /// <summary>Opens the file unbuffered, since a stream's buffer might flush half a
    /// line.</summary>
    private static FileStream Open(string path, FileMode mode)
    {
        // A killed process or an editor may have left the last line without its end.
        var lacksLineEnd = mode == FileMode.Append && UserFile.Holds(path, OutputKind.Journal)
            && !EndsWithLine(path);
        var options = new FileStreamOptions
        {
            Mode = mode == FileMode.CreateNew ? mode : FileMode.OpenOrCreate,
            Access = FileAccess.Write,
            Share = FileShare.Read,
            BufferSize = 0,
        };
        if (mode == FileMode.Create && !OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = OutputKind.Private;
        }

        var kind = mode == FileMode.Create ? OutputKind.Record : OutputKind.Journal;
        var file = UserFile.Open(path, kind, options);
        if (mode == FileMode.Append && OperatingSystem.IsLinux())
        {
            // Without O_APPEND, .NET would overwrite what another process has just appended.
            var descriptor = (int)file.SafeFileHandle.DangerousGetHandle();
            _ = Fcntl(descriptor, SetFlags, AppendFlag);
        }

        if (mode == FileMode.Create)
        {
            LockExclusively(file, path);
        }

        if (lacksLineEnd)
        {
            file.Seek(0, SeekOrigin.End);
            file.Write("\n"u8);
        }

        return file;
    }

    /// <summary>Keeps other mocks from writing the same record file. Windows does that by
    /// itself.</summary>
    private static void LockExclusively(FileStream file, string path)
    {
        try
        {
            if (OperatingSystem.IsLinux() && !StreamPaths.IsStream(path))
            {
                file.Lock(position: 0, length: 1);
            }
        }
        catch (IOException error) when (error.HResult == Locked)
        {
            file.Dispose();
            throw new IOException("another mock is writing it", error);
        }
        catch (IOException)
        {
            // The file system does not support locks, so go on without one.
        }
    }

    private static bool EndsWithLine(string path)
    {
        using var file = File.Open(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
        file.Position = Math.Max(0, file.Length - 1);
        return file.ReadByte() == '\n';
    }

    private static WriteFailure Describe(string path, FileMode mode, Exception error)
    {
        var file = mode == FileMode.Create ? RunFile.Record : RunFile.Journal;
        return new(file, path, UserFile.CauseOf(error));
    }
}
