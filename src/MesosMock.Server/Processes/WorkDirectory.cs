namespace MesosMock.Server.Processes;

/// <summary>The directory with the sandboxes and the volumes of real tasks.</summary>
/// <param name="root">The directory's path without symbolic links.</param>
/// <param name="endedMax">How many sandboxes of ended processes are kept.</param>
internal sealed class WorkDirectory(string root, int endedMax = 1000)
{
    private const UnixFileMode OwnerOnly =
        UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    private readonly Queue<string> _ended = new();

    // This lock keeps a folder from being deleted as empty while a sandbox is created in it.
    private readonly Lock _changing = new();

    /// <summary>Makes a new directory that only this user can enter.</summary>
    /// <param name="parent">Where to create the directory; null for the temporary folder.</param>
    /// <returns>The directory's path without symbolic links.</returns>
    /// <exception cref="IOException">The directory cannot be created.</exception>
    public static string Create(string? parent)
    {
        parent ??= Path.GetTempPath();
        try
        {
            var parentFolder = Directory.CreateDirectory(parent);
            var randomSuffix = Guid.NewGuid().ToString("N")[..12];
            var path = Path.Combine(parentFolder.FullName, $"mesosmock-tasks-{randomSuffix}");
            if (OperatingSystem.IsLinux())
            {
                Directory.CreateDirectory(path, OwnerOnly);
            }

            return Posix.RealPath(path) ?? path;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new IOException(
                $"no sandboxes can be made in {parent}; name another folder with --sandboxes",
                error);
        }
    }

    /// <param name="directory">A full path.</param>
    /// <param name="path">A full path without <c>..</c>.</param>
    public static bool IsBelow(string directory, string path) =>
        path.StartsWith($"{directory}/", StringComparison.Ordinal);

    /// <summary>
    /// Opens a file to read it. A named pipe would block the reader, and a device may never end.
    /// Both have the length 0, and are read as empty.
    /// </summary>
    public static Stream OpenRegular(string path)
    {
        var file = new FileInfo(Posix.RealPath(path) ?? path);
        if (file.Length == 0)
        {
            return new MemoryStream();
        }

        return new FileStream(
            path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
    }

    /// <summary>Follows the symbolic links of a path, which a task may have made.</summary>
    /// <returns>The real path; null if there is none, or if it is outside this directory.</returns>
    public string? Resolve(string path)
    {
        var real = Posix.RealPath(path);
        var isInside = real is not null && IsBelow(root, real);
        return isInside ? real : null;
    }

    /// <exception cref="IOException">The sandbox cannot be created, or would be outside the work
    /// directory.</exception>
    public void CreateSandbox(string path)
    {
        lock (_changing)
        {
            Directory.CreateDirectory(Confine(path));
        }
    }

    /// <summary>Notes that a sandbox is no longer in use, and deletes the oldest such sandbox if
    /// there are too many.</summary>
    /// <returns>Why the oldest sandbox could not be deleted; null if no deletion failed.</returns>
    public string? OnEnded(string sandbox)
    {
        lock (_changing)
        {
            _ended.Enqueue(sandbox);
            if (_ended.Count <= endedMax)
            {
                return null;
            }

            var oldest = _ended.Dequeue();
            if (Delete(oldest) is { } why)
            {
                var isGoneAlready = !Directory.Exists(oldest);
                return isGoneAlready ? null : why;
            }

            // An error is expected here: it ends the deletion at the first parent that is in use.
            CatchFileError(() => DeleteParents(oldest));
            return null;
        }
    }

    /// <returns>Why creating the link failed; null if it succeeded.</returns>
    public string? Link(string path, string target) => CatchFileError(() =>
    {
        var link = new FileInfo(Confine(path));
        if (!StaysInside(link.DirectoryName!)) // it is below the root
        {
            throw new IOException($"{path} would be in a folder of the host");
        }

        if (link.LinkTarget is not null)
        {
            link.Delete();
        }

        if (!Path.Exists(target) && StaysInside(Path.GetFullPath(target)))
        {
            Directory.CreateDirectory(target);
        }

        link.Directory?.Create();
        link.CreateAsSymbolicLink(target);
    });

    /// <returns>Why the deletion failed; null if it succeeded.</returns>
    public string? Delete(string path) => CatchFileError(() =>
    {
        var folder = Confine(path);
        var parent = Path.GetDirectoryName(folder)!; // it is below the root
        if (Posix.RealPath(parent) is { } real && real != parent)
        {
            throw new IOException($"{folder} is kept, because a link above it leads to {real}");
        }

        FolderRemoval.Delete(folder, root);
    });

    /// <summary>Deletes the folders above a sandbox that hold nothing else, such as its executor's.
    /// </summary>
    private void DeleteParents(string sandbox)
    {
        var folder = Directory.GetParent(sandbox);
        if (folder is { Name: "containers", Parent: { } pod })
        {
            // A pod's "tasks" folder holds symbolic links to its tasks' sandboxes.
            var links = new DirectoryInfo($"{pod.FullName}/tasks");
            foreach (var link in links.GetFileSystemInfos())
            {
                if (link.LinkTarget == sandbox)
                {
                    link.Delete();
                }
            }

            links.Delete();
        }

        // Delete throws at the first folder that is not empty. The folders of frameworks stay.
        while (folder is { Name: not "executors" } && IsBelow(root, folder.FullName))
        {
            folder.Delete();
            folder = folder.Parent;
        }
    }

    private static string? CatchFileError(Action change)
    {
        try
        {
            change();
            return null;
        }
        catch (Exception error) when (
            error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            // A task may have changed or protected its files. The caller decides where to report
            // the error.
            return error.Message;
        }
    }

    /// <summary>Whether a folder stays inside the root when links, such as host volumes, are
    /// followed.</summary>
    /// <param name="folder">A full path, which need not exist yet.</param>
    private bool StaysInside(string folder)
    {
        if (Posix.RealPath(folder) is { } real)
        {
            return real == root || IsBelow(root, real);
        }

        // A path that exists and cannot be resolved may lead anywhere. "/" is always resolved.
        return !Path.Exists(folder) && StaysInside(Path.GetDirectoryName(folder)!);
    }

    /// <summary>Refuses a path outside the root, since frameworks choose parts of paths.</summary>
    private string Confine(string path)
    {
        if (path.Split('/').Contains("..") || !IsBelow(root, path))
        {
            throw new IOException($"{path} leads out of its sandbox");
        }

        return Path.GetFullPath(path).TrimEnd('/');
    }
}
