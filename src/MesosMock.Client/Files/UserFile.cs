namespace MesosMock.Client.Files;

/// <summary>
/// Writes, replaces and deletes all files outside the mock's own temporary folders. It changes only
/// a file that is empty or of the given kind, and looks at the file again right before each change.
/// </summary>
/// <remarks>A link stays a link, and stands for its target. A device or a pipe takes any output.
/// </remarks>
internal static class UserFile
{
    // A file system may keep a file of less than a block beside its name, even when it is full.
    private const int BlockBytes = 4096;

    /// <summary>Why a write has failed, without the path that .NET adds to the system's words, as
    /// in <c>No space left on device : '/tmp/record'</c>.</summary>
    public static string CauseOf(Exception error) => error switch
    {
        ArgumentOutOfRangeException or { InnerException: ArgumentOutOfRangeException } =>
            "File too large",
        UnauthorizedAccessException => "permission denied",
        _ => error.Message.Split(" : '")[0].TrimEnd('.'),
    };

    /// <summary>Why a path cannot take an output; null if it can. Leaves no file behind.</summary>
    public static string? FindProblem(string path, OutputKind kind)
    {
        if (FindRefusal(path, kind) is { } refusal)
        {
            return refusal;
        }

        if (StreamPaths.IsStream(path))
        {
            return null;
        }

        var folder = Path.GetDirectoryName(TargetOf(path));
        if (!Directory.Exists(folder))
        {
            return "the folder does not exist";
        }

        var problem = FindFolderProblem(folder);
        return problem is null || CanWriteInPlace(path) ? null : problem;
    }

    /// <summary>Why what is at a path must stay as it is; null if nothing must.</summary>
    public static string? FindRefusal(string path, OutputKind kind)
    {
        if (Directory.Exists(path))
        {
            return "this is a folder, not a file";
        }

        try
        {
            if (StreamPaths.IsStream(path) || !HasContent(path))
            {
                return null;
            }

            using var file = OpenToRead(path);
            return FindRefusal(file, kind);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // A file that cannot be read may be anything.
            return error is IOException ? error.Message : "permission denied";
        }
    }

    /// <summary>Why an open file must stay as it is; null if it need not.</summary>
    public static string? FindRefusal(Stream file, OutputKind kind)
    {
        try
        {
            return file.Length == 0 || kind.Recognizes(file)
                ? null
                : $"the file is not {kind.Name}, and stays as it is";
        }
        catch (IOException error)
        {
            // A file that cannot be read to its end may be anything.
            return error.Message;
        }
    }

    /// <summary>Why no file can be made in a folder, which may be new; null if one can.</summary>
    public static string? FindFolderProblem(string folder)
    {
        var present = Path.GetFullPath(folder);
        while (!Path.Exists(present) && Path.GetDirectoryName(present) is { } parent)
        {
            present = parent;
        }

        try
        {
            CreateProbe(present).Dispose();
            return null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // A later write would fail in the same way.
            return error is IOException ? "no file can be created there" : "permission denied";
        }
    }

    /// <summary>Tests that a new file beside a path can take data, since a full disk still takes an
    /// empty file. Leaves no file behind.</summary>
    /// <exception cref="IOException">The folder takes no file, or no data.</exception>
    public static void ThrowIfFull(string path)
    {
        var folder = Path.GetDirectoryName(Path.GetFullPath(path)) ?? ".";
        try
        {
            using var probe = CreateProbe(folder);
            probe.Write(new byte[BlockBytes]);
            probe.Flush(flushToDisk: true);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException
            or ArgumentOutOfRangeException)
        {
            throw new IOException(CauseOf(error), error);
        }
    }

    /// <summary>The full path that a path leads to through links; it need not exist.</summary>
    /// <exception cref="IOException">The links form a loop.</exception>
    public static string TargetOf(string path)
    {
        var file = new FileInfo(path);
        var target = file.LinkTarget is null ? null : file.ResolveLinkTarget(true);
        return (target ?? file).FullName;
    }

    /// <summary>Writes a whole file. The old content stays until the new content is on disk, so a
    /// full disk or a killed process loses nothing.</summary>
    /// <exception cref="IOException">The file is of another kind, or cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">Permission is denied.</exception>
    public static void Write(string path, OutputKind kind, ReadOnlySpan<byte> content)
    {
        if (StreamPaths.IsStream(path))
        {
            Append(path, kind, head: [], content);
        }
        else if (!TryWriteBeside(TargetOf(path), kind, content))
        {
            WriteInPlace(path, kind, content);
        }
    }

    /// <summary>Writes a file whose loss must not end the run.</summary>
    /// <returns>Why the file could not be written; null if it was written.</returns>
    public static string? WriteReport(string path, OutputKind kind, Action<Stream> write) =>
        TryWrite(path, kind, write, out var cause) ? null : $"{path}: cannot be written: {cause}";

    /// <summary>Does what <see cref="WriteReport"/> does, and gives only the cause.</summary>
    public static bool TryWrite(
        string path, OutputKind kind, Action<Stream> write, out string cause)
    {
        cause = "";
        try
        {
            using var content = new MemoryStream();
            write(content);
            Write(path, kind, content.ToArray());
            return true;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The terminal shows the report, and the other files may still be written.
            cause = CauseOf(error);
            return false;
        }
    }

    /// <summary>Adds to a file, which begins with <paramref name="head"/> if it is new.</summary>
    /// <inheritdoc cref="Write" path="/exception"/>
    public static void Append(
        string path, OutputKind kind, ReadOnlySpan<byte> head, ReadOnlySpan<byte> content)
    {
        var options = OptionsOf(FileMode.OpenOrCreate, kind.Mode);
        options.Share = FileShare.ReadWrite;
        using var file = Open(path, kind, options);
        try
        {
            if (file.CanSeek && file.Seek(0, SeekOrigin.End) == 0)
            {
                file.Write(head);
            }

            file.Write(content);
        }
        catch (ArgumentOutOfRangeException error)
        {
            // .NET throws this if the file exceeds a size limit.
            throw new IOException(error.Message, error);
        }
    }

    /// <summary>Opens a file that the caller goes on writing.</summary>
    /// <inheritdoc cref="Write" path="/exception"/>
    public static FileStream Open(string path, OutputKind kind, FileStreamOptions options)
    {
        ThrowIfRefused(path, kind);
        return new(path, options);
    }

    /// <summary>Deletes a file if it is of the kind. An empty file is of no kind.</summary>
    /// <inheritdoc cref="Write" path="/exception"/>
    public static void Delete(string path, OutputKind kind)
    {
        if (Holds(path, kind))
        {
            File.Delete(TargetOf(path));
        }
    }

    /// <summary>Deletes a link, and neither its target nor a file in its place.</summary>
    /// <inheritdoc cref="Write" path="/exception"/>
    public static void DeleteLink(string path)
    {
        if (new FileInfo(path).LinkTarget is not null)
        {
            File.Delete(path);
        }
    }

    /// <summary>Whether a path leads to a file that can be read, and is of the kind.</summary>
    public static bool Holds(string path, OutputKind kind) =>
        !StreamPaths.IsStream(path) && FindRefusal(path, kind) is null && HasContent(path);

    private static bool HasContent(string path) =>
        new FileInfo(TargetOf(path)) is { Exists: true, Length: > 0 };

    private static FileStream OpenToRead(string path) =>
        new(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);

    private static void ThrowIfRefused(string path, OutputKind kind)
    {
        if (FindRefusal(path, kind) is { } refusal)
        {
            throw new IOException(refusal);
        }
    }

    private static FileStreamOptions OptionsOf(FileMode mode, UnixFileMode? permissions)
    {
        FileStreamOptions options =
            new() { Mode = mode, Access = FileAccess.Write, BufferSize = 0 };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = permissions;
        }

        return options;
    }

    private static FileStream CreateProbe(string folder)
    {
        var options = OptionsOf(FileMode.CreateNew, permissions: null);
        options.Options = FileOptions.DeleteOnClose;
        return new(Path.Combine(folder, Path.GetRandomFileName()), options);
    }

    private static bool CanWriteInPlace(string path)
    {
        try
        {
            File.Open(path, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite).Dispose();
            return true;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The caller reports why no new file can be made.
            return false;
        }
    }

    /// <returns>Whether the file was written; false if it exists, and no new file can be created in
    /// the folder, or the file is itself a mount point, as in containers.</returns>
    private static bool TryWriteBeside(string path, OutputKind kind, ReadOnlySpan<byte> content)
    {
        var draft = $"{path}.{Path.GetRandomFileName()}";
        if (CreateDraft(draft, path, kind) is not { } file)
        {
            return false;
        }

        try
        {
            using (file)
            {
                file.Write(content);
                Mark(file, kind);
                file.Flush(flushToDisk: true);
            }

            // A file that appears after this look makes the rename fail.
            var exists = File.Exists(path);
            ThrowIfRefused(path, kind);
            return TryRename(draft, path, replaces: exists);
        }
        catch (Exception error) when (error is IOException or ArgumentOutOfRangeException)
        {
            // .NET throws ArgumentOutOfRangeException if the file exceeds a size limit.
            throw new IOException(
                error.Message.Replace(draft, path, StringComparison.Ordinal), error);
        }
        finally
        {
            File.Delete(draft);
        }
    }

    /// <summary>Creates a file that has its final permissions from the start.</summary>
    /// <returns>Null if that fails, and there is a file to write in place.</returns>
    private static FileStream? CreateDraft(string draft, string path, OutputKind kind)
    {
        var permissions = kind.Mode;
        if (File.Exists(path) && !OperatingSystem.IsWindows())
        {
            permissions ??= File.GetUnixFileMode(path);
        }

        try
        {
            return new(draft, OptionsOf(FileMode.CreateNew, permissions));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The error names the draft, which the user does not know.
            return File.Exists(path)
                ? null
                : throw new IOException(FindProblem(path, kind) ?? error.Message, error);
        }
    }

    private static bool TryRename(string draft, string path, bool replaces)
    {
        try
        {
            NewFile.Rename(draft, path, replaces);
            return true;
        }
        catch (Exception error) when (
            error is (IOException or UnauthorizedAccessException) && File.Exists(path))
        {
            // A shared folder may let users write to another user's file, but not replace it.
            return false;
        }
    }

    private static void WriteInPlace(string path, OutputKind kind, ReadOnlySpan<byte> content)
    {
        using var file = Open(path, kind, OptionsOf(FileMode.Open, permissions: null));
        if (kind.Mode is { } permissions && !OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(file.SafeFileHandle, permissions);
        }

        var before = ReadShared(path);
        try
        {
            Fill(file, content);
            Mark(file, kind);
        }
        catch (Exception error) when (error is IOException or ArgumentOutOfRangeException)
        {
            Fill(file, before);
            throw new IOException(error.Message, error);
        }
    }

    private static void Mark(FileStream file, OutputKind kind)
    {
        if (kind.IsMarked)
        {
            FileMark.Put(file);
        }
    }

    private static byte[] ReadShared(string path)
    {
        using var file = OpenToRead(path);
        var content = new byte[file.Length];
        file.ReadExactly(content);
        return content;
    }

    private static void Fill(FileStream file, ReadOnlySpan<byte> content)
    {
        file.Position = 0;
        file.Write(content);
        file.SetLength(content.Length);
    }
}
