using MesosMock.Client.Files;

namespace MesosMock.Console.Data;

/// <summary>
/// Writes files that belong to the user. The old content stays intact until the new content is on
/// disk, so a full disk or a killed process loses nothing. A file is written in place only if it
/// cannot be replaced by a new file, as with a single mounted file.
/// </summary>
internal static class UserFile
{
    /// <summary>Creates a file, or replaces an existing one.</summary>
    /// <param name="path">The file; a link stays a link.</param>
    /// <param name="content">The file's entire content.</param>
    /// <exception cref="IOException">The file cannot be written; its old content is
    /// intact.</exception>
    /// <exception cref="UnauthorizedAccessException">Permission is denied; the file's old content
    /// is intact.</exception>
    public static void Write(string path, ReadOnlySpan<byte> content)
    {
        // /dev/stdout is a link to a pipe, which has no path.
        var target = path;
        if (Path.Exists(path) && !IsDevice(path))
        {
            target = File.ResolveLinkTarget(path, returnFinalTarget: true)?.FullName ?? path;
        }

        if (IsDevice(target))
        {
            WriteInPlace(target, content);
            return;
        }

        var wasWritten = TryWriteBeside(target, content, replaces: true);
        if (!wasWritten)
        {
            WriteInPlace(target, content);
        }
    }

    /// <returns>Why the file could not be written; null if it was written.</returns>
    public static string? WriteReport(string path, Action<Stream> write)
    {
        try
        {
            using var content = new MemoryStream();
            write(content);
            Write(path, content.ToArray());
            return null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // An unwritable report file is not fatal: the terminal shows the report, and the other
            // files may still be written.
            return SafeText.Of($"{path}: cannot be written: {error.Message}");
        }
    }

    /// <summary>Creates a new file; fails if it already exists.</summary>
    /// <exception cref="IOException">The file exists, or cannot be written; no new file is left
    /// behind.</exception>
    /// <exception cref="UnauthorizedAccessException">Permission is denied; no new file is left
    /// behind.</exception>
    public static void Create(string path, ReadOnlySpan<byte> content)
    {
        // Ignore the result of TryWriteBeside: when it replaces no file, every failure throws.
        TryWriteBeside(path, content, replaces: false);
    }

    /// <summary>Whether a path stands for a stream, not for a file.</summary>
    public static bool IsDevice(string path)
    {
        if (path.StartsWith("/dev/shm/", StringComparison.Ordinal))
        {
            return false;
        }

        return path.StartsWith("/dev/", StringComparison.Ordinal)
            || path.StartsWith("/proc/", StringComparison.Ordinal);
    }

    /// <returns>Whether the file was written; false if no new file can be created in the folder, or
    /// the file is itself a mount point, as in containers.</returns>
    private static bool TryWriteBeside(string path, ReadOnlySpan<byte> content, bool replaces)
    {
        var isReplacing = replaces && File.Exists(path);
        var beside = $"{path}.{Environment.ProcessId}.new";
        var file = Open(beside, replaced: isReplacing ? path : null);
        if (file is null)
        {
            return false;
        }

        try
        {
            using (file)
            {
                file.Write(content);
                file.Flush(flushToDisk: true);
            }
        }
        catch (Exception error) when (error is IOException or ArgumentOutOfRangeException)
        {
            File.Delete(beside);

            // Report the user's path, not the temporary one.
            // .NET throws ArgumentOutOfRangeException if the file exceeds a size limit.
            throw new IOException(
                error.Message.Replace(beside, path, StringComparison.Ordinal), error);
        }

        try
        {
            NewFile.Rename(beside, path, replaces);
            return true;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // A shared folder may let users write to another user's file, but not replace it.
            File.Delete(beside);
            if (isReplacing)
            {
                return false;
            }

            throw;
        }
    }

    /// <summary>Creates a file that has the permissions of the replaced file from the
    /// start.</summary>
    /// <returns>Null if the file cannot be created and the replaced file can be written in
    /// place.</returns>
    private static FileStream? Open(string path, string? replaced)
    {
        var options = new FileStreamOptions { Mode = FileMode.Create, Access = FileAccess.Write };
        if (replaced is not null && !OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = File.GetUnixFileMode(replaced);
        }

        try
        {
            return new(path, options);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            if (replaced is null)
            {
                throw;
            }

            // No temporary file could be created, so the caller writes the file in place.
            return null;
        }
    }

    private static void WriteInPlace(string path, ReadOnlySpan<byte> content)
    {
        var before = IsDevice(path) ? [] : File.ReadAllBytes(path);
        using var file = new FileStream(
            path, FileMode.Open, FileAccess.Write, FileShare.Read, bufferSize: 0);
        try
        {
            Fill(file, content);
        }
        catch (Exception error) when (error is IOException or ArgumentOutOfRangeException)
        {
            if (!IsDevice(path))
            {
                file.Position = 0;
                Fill(file, before);
            }

            throw new IOException(error.Message, error);
        }
    }

    private static void Fill(FileStream file, ReadOnlySpan<byte> content)
    {
        file.Write(content);
        if (!IsDevice(file.Name))
        {
            file.SetLength(content.Length);
        }
    }
}
