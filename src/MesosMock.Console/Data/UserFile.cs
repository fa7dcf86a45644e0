namespace MesosMock.Console.Data;

/// <summary>
/// Writes files that belong to the user. What was there stays whole until the new content is on
/// the disk: a full disk or a killed process loses nothing. A file is written in place only if it
/// cannot be replaced by a new one, as with a single mounted file.
/// </summary>
internal static class UserFile
{
    /// <summary>Writes a file, or replaces it.</summary>
    /// <param name="path">The file; a link stays a link.</param>
    /// <param name="content">All of its content.</param>
    /// <exception cref="IOException">It cannot be written; what was there is still there.
    /// </exception>
    /// <exception cref="UnauthorizedAccessException">The same, without permission.</exception>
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

    /// <summary>Writes a file that must not exist.</summary>
    /// <exception cref="IOException">It exists, or cannot be written; then there is none.
    /// </exception>
    /// <exception cref="UnauthorizedAccessException">The same, without permission.</exception>
    public static void Create(string path, ReadOnlySpan<byte> content)
    {
        // With nothing to replace, every failure throws, so the result is always true.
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

    /// <returns>Whether it is done; false where the folder takes no new file, or the file is a
    /// mount of its own, as in containers.</returns>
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
            File.Move(beside, path, replaces);
            return true;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // A shared folder may let users write a file of others, but not replace it.
            File.Delete(beside);
            if (isReplacing)
            {
                return false;
            }

            throw;
        }
    }

    /// <summary>Creates a file with the rights of the one that it replaces, from the start.
    /// </summary>
    /// <returns>Null where that is not possible and the other can be written in place.</returns>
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

            // The caller then writes the file in place.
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
