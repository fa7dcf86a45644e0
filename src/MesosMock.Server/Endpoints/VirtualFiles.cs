using System.Diagnostics.CodeAnalysis;
using System.Text.RegularExpressions;

namespace MesosMock.Server.Endpoints;

/// <summary>
/// Files and directories under virtual paths (src/files/files.cpp). Only attached paths and paths
/// below them exist; the parents of an attached path do not.
/// </summary>
internal sealed partial class VirtualFiles : IFiles
{
    public const string MasterLog = "/master/log";

    private readonly SortedDictionary<string, string> _attached = new(StringComparer.Ordinal);
    private readonly Dictionary<string, FoundFile> _inMemory = [];

    /// <summary>The attached virtual paths, with their real paths.</summary>
    public IReadOnlyDictionary<string, string> Attached => _attached;

    /// <summary>
    /// The directory that symbolic links must not lead out of; null if only logs are attached.
    /// </summary>
    public WorkDirectory? WorkDirectory { get; init; }

    public static VirtualFiles Of(MasterServerOptions options)
    {
        var files = new VirtualFiles();
        if (options.LogFile is { } log)
        {
            files.AttachLog(MasterLog, log, options.ServedLog);
        }

        return files;
    }

    /// <summary>Lists a path and its parents: <c>/a/b/c</c>, <c>/a/b</c> and <c>/a</c>.</summary>
    public static IEnumerable<string> SelfAndParents(string path)
    {
        var current = path;
        while (current.Length > 0)
        {
            yield return current;
            var lastSlash = current.LastIndexOf('/');
            current = lastSlash < 0 ? "" : current[..lastSlash];
        }
    }

    public void Attach(string virtualPath, string path) =>
        _attached[virtualPath.TrimEnd('/')] = Path.GetFullPath(path);

    /// <summary>Attaches a log. With <paramref name="served"/>, the file is never read.</summary>
    public void AttachLog(string virtualPath, string path, ServedLog? served)
    {
        Attach(virtualPath, path);
        if (served is not null)
        {
            _inMemory[virtualPath] = new LogInMemory(Path.GetFileName(path), served);
        }
    }

    /// <summary>Resolves a virtual path to a path on disk. A log that is served from memory has
    /// none.</summary>
    public bool TryResolve(string virtualPath, [NotNullWhen(true)] out string? path)
    {
        var name = virtualPath.TrimEnd('/');
        foreach (var prefix in SelfAndParents(name))
        {
            if (_attached.TryGetValue(prefix, out var root) && !_inMemory.ContainsKey(prefix))
            {
                var rest = name[prefix.Length..].TrimStart('/');
                path = ResolveBelow(root, rest);
                return path is not null;
            }
        }

        path = null;
        return false;
    }

    public FoundFile? Find(string path) => TryResolve(path, out var real)
        ? new RealFile(real)
        : _inMemory.GetValueOrDefault(path.TrimEnd('/'));

    public IReadOnlyList<FileEntry>? Browse(string virtualPath)
    {
        if (!TryResolve(virtualPath, out var path))
        {
            return _inMemory.ContainsKey(virtualPath.TrimEnd('/')) ? [] : null;
        }

        if (!Directory.Exists(path))
        {
            return [];
        }

        // Exists filters out entries that were deleted meanwhile, and caches everything that
        // Describe reads.
        var children = new DirectoryInfo(path).EnumerateFileSystemInfos()
            .Where(info => info.Exists)
            .OrderBy(info => info.Name, StringComparer.Ordinal);
        var parent = virtualPath.TrimEnd('/');
        return [.. children.Select(info => Describe(parent, info))];
    }

    private string? ResolveBelow(string root, string rest)
    {
        if (rest.Contains('\0'))
        {
            return null;
        }

        if (Directory.Exists(root))
        {
            // A path must not lead out of the attached directory.
            var path = Path.GetFullPath(Path.Combine(root, rest));
            var isInside = path == root || path.StartsWith(root + '/', StringComparison.Ordinal);
            if (!isInside || !Path.Exists(path))
            {
                return null;
            }

            var linksOutside = WorkDirectory is not null && WorkDirectory.Resolve(path) is null;
            return linksOutside ? null : path;
        }

        // The root is a log file, which has no paths below it.
        return rest.Length == 0 ? NewestPart(root) : null;
    }

    /// <summary>Finds the newest file of a rolling log, whose file names have a date and a number
    /// added.</summary>
    private static string? NewestPart(string path)
    {
        if (File.Exists(path))
        {
            return path;
        }

        var directory = Path.GetDirectoryName(path)!; // attached paths are full paths to files
        if (!Directory.Exists(directory))
        {
            return null;
        }

        var stem = Path.GetFileNameWithoutExtension(path);
        var extension = Path.GetExtension(path);
        return Directory.EnumerateFiles(directory)
            .Where(file => IsDated(Path.GetFileName(file)))
            .Max(StringComparer.Ordinal);

        bool IsDated(ReadOnlySpan<char> name) => name.StartsWith(stem)
            && name[stem.Length..].EndsWith(extension)
            && DateAndNumber().IsMatch(name[stem.Length..^extension.Length]);
    }

    private static FileEntry Describe(string parent, FileSystemInfo info)
    {
        var mode = OperatingSystem.IsWindows()
            ? UnixFileMode.UserRead | UnixFileMode.UserWrite
            : info.UnixFileMode;
        var size = info is FileInfo file ? file.Length : 0;
        var kind = info is DirectoryInfo ? "d" : "-";
        return new FileEntry(
            $"{parent}/{info.Name}", size, info.LastWriteTimeUtc, kind + Permissions(mode));
    }

    private static string Permissions(UnixFileMode mode)
    {
        // The letters stand for the bits of the mode, from UserRead down.
        var letters = "rwxrwxrwx".ToCharArray();
        for (var i = 0; i < letters.Length; i++)
        {
            var permission = (UnixFileMode)((int)UnixFileMode.UserRead >> i);
            if (!mode.HasFlag(permission))
            {
                letters[i] = '-';
            }
        }

        return new string(letters);
    }

    // Matches the middle of a name such as mock20260131_001.log.
    [GeneratedRegex(@"\A\d{8}(_\d+)?\z")]
    private static partial Regex DateAndNumber();
}

/// <summary>The files that the <c>/files</c> endpoints serve under virtual paths.</summary>
internal interface IFiles
{
    /// <summary>The attached virtual paths, with their real paths.</summary>
    IReadOnlyDictionary<string, string> Attached { get; }

    /// <summary>Lists a directory by path; a file has no entries.</summary>
    /// <returns>The entries; null if there is no such path.</returns>
    IReadOnlyList<FileEntry>? Browse(string virtualPath);

    /// <summary>Finds a file or a directory; null if there is none.</summary>
    FoundFile? Find(string path);
}

/// <summary>A file or a directory that a path leads to.</summary>
/// <param name="Name">The file name without its directory.</param>
/// <param name="IsDirectory">Whether the entry is a directory, which cannot be read.</param>
internal abstract record FoundFile(string Name, bool IsDirectory)
{
    // One read returns at most 16 memory pages (src/files/files.cpp, FilesProcess::_read).
    private const long PartMax = 16 * 4096;

    public abstract Stream Open();

    /// <summary>Reads a part of the file.</summary>
    /// <param name="offset">The first byte to read.</param>
    /// <param name="length">The number of bytes; null for all. At most 16 pages.</param>
    public FilePart Read(long offset, long? length)
    {
        using var file = Open();
        var size = file.Length;
        var wanted = Math.Min(length ?? PartMax, PartMax);
        var available = Math.Max(size - offset, 0);
        var data = new byte[Math.Min(wanted, available)];
        file.Position = Math.Min(offset, size);
        file.ReadAtLeast(data, data.Length, throwOnEndOfStream: false);
        return new(size, data);
    }
}

/// <summary>A file that is served from this computer's disk.</summary>
internal sealed record RealFile(string RealPath)
    : FoundFile(Path.GetFileName(RealPath), Directory.Exists(RealPath))
{
    public override Stream Open() => WorkDirectory.OpenRegular(RealPath);
}

internal sealed record LogInMemory(string Name, ServedLog Log) : FoundFile(Name, IsDirectory: false)
{
    public override Stream Open() => Log.Open();
}

/// <summary>A file or a directory as a listing shows it (src/common/http.cpp, model).</summary>
/// <param name="Path">The entry's virtual path.</param>
/// <param name="Size">Bytes.</param>
/// <param name="Modified">When the entry was last written.</param>
/// <param name="Mode">Kind and permissions as <c>ls</c> prints them.</param>
internal sealed record FileEntry(string Path, long Size, DateTimeOffset Modified, string Mode)
{
    /// <summary>The number of hard links in a file listing; always 1, as the mock cannot read
    /// it.</summary>
    public const int Links = 1;

    /// <summary>The owner and group in a file listing: always the user who runs the mock.</summary>
    public static string Owner => Environment.UserName;
}

/// <summary>A part of a file.</summary>
/// <param name="Size">Bytes of the whole file.</param>
/// <param name="Data">The part; empty beyond the end.</param>
internal sealed record FilePart(long Size, byte[] Data);
