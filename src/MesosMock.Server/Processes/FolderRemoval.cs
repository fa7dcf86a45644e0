namespace MesosMock.Server.Processes;

/// <summary>
/// Deletes a folder in which other programs have worked, but not the files that they mounted or
/// linked into it. Like an agent, this unmounts first, and keeps the folder if that fails (Mesos
/// 1.12 src/slave/gc.cpp, GarbageCollectorProcess::remove).
/// </summary>
internal static class FolderRemoval
{
    /// <summary>Deletes the folder that the variables from <see cref="VariablesOf"/> name. It is a
    /// shell script, because it must also run after the mock was killed.</summary>
    public const string Script = """
        [ -n "$DELETED" ] || exit 0

        # Finds the outermost mount, since the path of an inner one may lead through it.
        find_mount() {
            outermost=
            while read -r _ _ _ _ point _; do
                case $point/ in "$DELETED_ESCAPED"/*) ;; *) continue ;; esac
                if [ -z "$outermost" ] || [ ${#point} -lt ${#outermost} ]; then
                    outermost=$point
                fi
            done </proc/self/mountinfo || exit 1
            [ -n "$outermost" ]
        }
        while find_mount; do
            # printf decodes the octal escapes, and the x keeps a line feed at the end.
            point=$(printf "$(printf %s "$outermost" | sed s/%/%%/g)x")
            point=${point%x}

            # Unmounting a shared mount would also unmount what is below its source.
            { mount --make-rprivate "$point" && umount -l "$point"; } ||
                fusermount3 -uz "$point" || fusermount -uz "$point" || exit 1
        done

        # Files keep their modes, which they share with their hard links.
        find "$DELETED" -type d ! -perm -700 -exec chmod u+rwx {} \;
        rm -rf "$DELETED"
        """;

    private const int MountPointField = 4;

    /// <summary>The environment variables for <see cref="Script"/>, which deletes a
    /// folder.</summary>
    /// <param name="folder">A full path without symbolic links; empty to delete nothing.</param>
    public static KeyValuePair<string, string>[] VariablesOf(string folder) =>
    [
        new("PATH", ProcessTrees.SearchPath),
        new("DELETED", folder),
        new("DELETED_ESCAPED", Escape(folder)),
    ];

    /// <param name="folder">A full path without symbolic links above the folder.</param>
    /// <param name="root">The folder itself, or an ancestor that the mock has created.</param>
    /// <exception cref="IOException">The folder is still there, or was not there.</exception>
    /// <exception cref="UnauthorizedAccessException">Part of the folder is protected.</exception>
    public static void Delete(string folder, string root)
    {
        var escaped = $"{Escape(folder)}/";
        var mounts = FindMounts(root);
        var liesInMount = mounts.Any(mount => mount != escaped && Encloses(mount, escaped));
        if (liesInMount)
        {
            throw new IOException($"{folder} is kept, because it lies in a mounted folder");
        }

        var containsMount = mounts.Any(mount => Encloses(escaped, mount));
        if (!containsMount)
        {
            Directory.Delete(folder, recursive: true);
            return;
        }

        RunScript(folder);
        if (Directory.Exists(folder))
        {
            throw new IOException(ExplainKept(folder));
        }
    }

    /// <summary>Says why a folder is still there after <see cref="Script"/>.</summary>
    public static string ExplainKept(string folder)
    {
        if (FindMounts(folder) is [var mount, ..])
        {
            return $"{folder} is kept, because {mount} cannot be unmounted; "
                + "unmount it before you delete it";
        }

        return $"{folder} is kept, because some of its files cannot be deleted";
    }

    /// <summary>
    /// The mount points at or below a folder, escaped and with a slash at the end. Only the
    /// kernel's list shows a bind mount: its files may have the folder's own device number.
    /// </summary>
    private static string[] FindMounts(string folder)
    {
        if (!OperatingSystem.IsLinux())
        {
            return [];
        }

        var escaped = $"{Escape(folder)}/";
        var lines = File.ReadAllText("/proc/self/mountinfo")
            .Split('\n', StringSplitOptions.RemoveEmptyEntries);
        var mounts = lines.Select(line => line.Split(' ')[MountPointField] + "/");
        return [.. mounts.Where(mount => Encloses(escaped, mount))];
    }

    private static bool Encloses(string folder, string path) =>
        path.StartsWith(folder, StringComparison.Ordinal);

    /// <summary>Escapes a path as <c>/proc/self/mountinfo</c> does.</summary>
    private static string Escape(string path) => path
        .Replace("\\", @"\134", StringComparison.Ordinal)
        .Replace(" ", @"\040", StringComparison.Ordinal)
        .Replace("\t", @"\011", StringComparison.Ordinal)
        .Replace("\n", @"\012", StringComparison.Ordinal);

    private static void RunScript(string folder)
    {
        try
        {
            var shell =
                new ProgramLaunch("/bin/sh", ["sh", "-c", Script], "/", VariablesOf(folder));
            var id = Posix.Spawn(shell);
            Posix.Reap(id);
        }
        catch (Win32Exception error)
        {
            throw new IOException(ExplainKept(folder), error);
        }
    }
}
