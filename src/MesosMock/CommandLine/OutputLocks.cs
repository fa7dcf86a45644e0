using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace MesosMock.CommandLine;

/// <summary>
/// Keeps other mocks from the outputs of a command while it runs, on Linux. An output may not exist
/// yet, and each write replaces it. So the lock is on a byte of its folder, which its name picks.
/// That leaves no file behind, and ends with the process.
/// </summary>
internal sealed partial class OutputLocks : IDisposable
{
    // The constants of Linux's fcntl.h.
    private const int CloseOnExec = 0x80000; // O_CLOEXEC, with O_RDONLY
    private const int FindLock = 36; // F_OFD_GETLK
    private const int SetLock = 37; // F_OFD_SETLK
    private const short ReadLock = 0; // F_RDLCK
    private const short WriteLock = 1; // F_WRLCK

    private readonly List<SafeFileHandle> _folders = [];

    /// <summary>Checks the outputs as <see cref="OutputPath.FindProblems"/> does, and locks them if
    /// they have no problem.</summary>
    public List<string> Take(IReadOnlyList<OutputPath> outputs)
    {
        List<string> problems = [.. OutputPath.FindProblems(outputs)];
        if (problems.Count > 0 || !OperatingSystem.IsLinux())
        {
            return problems;
        }

        foreach (var (name, path, _) in outputs)
        {
            if (path is not null && !StreamPaths.IsStream(path) && !TryLock(path))
            {
                problems.Add($"{name} {path}: another mock is writing it");
            }
        }

        return problems;
    }

    public void Dispose() => _folders.ForEach(folder => folder.Dispose());

    [LibraryImport("libc", EntryPoint = "open", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Open(string path, int flags);

    [LibraryImport("libc", EntryPoint = "fcntl")]
    private static partial int Fcntl(int file, int command, ref LockRange range);

    /// <summary>The FNV-1a hash of a name. .NET's own differs between processes.</summary>
    private static long PlaceOf(string name)
    {
        const ulong Basis = 0xcbf29ce484222325;
        const ulong Prime = 0x100000001b3;
        var hash = name.Aggregate(Basis, (sum, character) => (sum ^ character) * Prime);
        return (long)(hash >> 2);
    }

    /// <returns>Also true if the folder cannot be read, or its file system has no locks.</returns>
    private bool TryLock(string path)
    {
        var target = UserFile.TargetOf(path);
        var folder = Open(Path.GetDirectoryName(target) ?? "/", CloseOnExec);
        if (folder < 0)
        {
            return true;
        }

        _folders.Add(new(folder, ownsHandle: true));
        var place = PlaceOf(Path.GetFileName(target));

        // A folder takes only shared locks, so each mock sets one and then looks for another's.
        var own = new LockRange { Type = ReadLock, Start = place, Length = 1 };
        var other = own with { Type = WriteLock };
        return Fcntl(folder, SetLock, ref own) != 0
            || Fcntl(folder, FindLock, ref other) != 0
            || other.Type != ReadLock;
    }

    // struct flock
    [StructLayout(LayoutKind.Sequential)]
    private struct LockRange
    {
        public short Type;
        public short Whence;
        public long Start;
        public long Length;
        public int Process;
    }
}
