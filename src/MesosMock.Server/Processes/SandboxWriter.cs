namespace MesosMock.Server.Processes;

/// <summary>Writes fetched files into a sandbox. Volumes and archives put links into a sandbox, and
/// nothing is written through a link that leads to the user's files.</summary>
/// <param name="sandbox">The sandbox's path without symbolic links.</param>
/// <param name="volumes">The real paths of the sandbox's volumes that the agent has
/// created.</param>
internal sealed class SandboxWriter(string sandbox, IReadOnlyList<string> volumes)
{
    private const UnixFileMode OwnerAll =
        UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    /// <summary>Prepares the path of a new sandbox file: creates its folder, and removes any file
    /// or link already at the path.</summary>
    /// <returns>The full path.</returns>
    /// <exception cref="IOException">The file would be outside the sandbox.</exception>
    public string PrepareFile(string name)
    {
        var path = Path.GetFullPath(name, sandbox);
        if (!WorkDirectory.IsBelow(sandbox, path))
        {
            throw new IOException("its file would not be in the sandbox");
        }

        var folder = Path.GetDirectoryName(path)!; // it is below the sandbox
        Confine(folder);
        Directory.CreateDirectory(folder);
        File.Delete(path);
        return path;
    }

    /// <summary>Creates a folder that is writable by its owner, whatever mode is
    /// requested.</summary>
    /// <exception cref="IOException">The folder would be outside the sandbox.</exception>
    public void CreateFolder(string name, UnixFileMode? mode)
    {
        var folder = Path.GetFullPath(name, sandbox);
        Confine(folder);
        Directory.CreateDirectory(folder);
        if (mode is { } given)
        {
            Posix.SetMode(folder, given | OwnerAll);
        }
    }

    /// <summary>Creates an empty staging folder to unpack an archive in, so that no existing
    /// symbolic link is followed.</summary>
    public string CreateStagingFolder() =>
        Directory.CreateDirectory($"{sandbox}/.fetch-{Guid.NewGuid():N}").FullName;

    /// <summary>Moves the content of a staging folder to the top of the sandbox.</summary>
    /// <exception cref="IOException">Part of the content would be outside the sandbox.</exception>
    public void MoveIn(string staging) => MoveFolder(new DirectoryInfo(staging), sandbox);

    private void MoveFolder(DirectoryInfo source, string target)
    {
        // Only root can move or empty a folder that is read-only.
        var mode = source.UnixFileMode;
        Posix.SetMode(source.FullName, mode | OwnerAll);
        if (!Directory.Exists(target))
        {
            File.Delete(target);
            Posix.Move(source.FullName, target);
            Posix.SetMode(target, mode);
            return;
        }

        Confine(target);
        foreach (var entry in source.GetFileSystemInfos())
        {
            var path = $"{target}/{entry.Name}";
            if (entry is DirectoryInfo { LinkTarget: null } folder)
            {
                MoveFolder(folder, path);
            }
            else
            {
                Posix.Move(entry.FullName, path);
            }
        }

        source.Delete();
    }

    private void Confine(string folder)
    {
        var existing = folder;
        var real = Posix.RealPath(existing);
        while (real is null)
        {
            // realpath also fails beyond PATH_MAX, where the kernel still follows the links.
            if (Path.Exists(existing))
            {
                var link = Path.GetRelativePath(sandbox, existing);
                throw new IOException($"'{link}' is a link that cannot be resolved");
            }

            existing = Path.GetDirectoryName(existing)!; // "/" exists
            real = Posix.RealPath(existing);
        }

        var isInside = volumes.Prepend(sandbox)
            .Any(root => real == root || WorkDirectory.IsBelow(root, real));
        if (!isInside)
        {
            var name = Path.GetRelativePath(sandbox, existing);
            throw new IOException($"'{name}' leads out of the sandbox, to {real}");
        }
    }
}
