using System.Runtime.InteropServices;
using System.Text;

namespace MesosMock.Client.Files;

/// <summary>Tells the paths of devices and pipes from those of files.</summary>
internal static class StreamPaths
{
    private const int LinksMax = 40;

    // The runtime's FileStatus: its length in ints with room to spare, and the place of its mode.
    private const int StatusLength = 64;
    private const int ModeIndex = 1;

    private const int TypeMask = 0xF000; // S_IFMT
    private const int RegularFile = 0x8000; // S_IFREG
    private const int Folder = 0x4000; // S_IFDIR

    /// <summary>Whether a path leads to a device, a pipe, or a descriptor of a process such as
    /// <c>/dev/stdout</c>. A descriptor counts even if a shell has connected it to a file.
    /// </summary>
    public static bool IsStream(string path)
    {
        if (string.IsNullOrWhiteSpace(path))
        {
            return false;
        }

        var full = Path.GetFullPath(path);
        if (OperatingSystem.IsWindows())
        {
            return full.StartsWith(@"\\.\", StringComparison.Ordinal);
        }

        var status = new int[StatusLength];
        var exists = Stat(Encoding.UTF8.GetBytes($"{full}\0"), status) == 0;
        var type = status[ModeIndex] & TypeMask;
        return exists && (type is not (RegularFile or Folder) || IsDescriptor(full));
    }

    // .NET shows a pipe as an empty file, and opening a pipe to find out would end its reader. The
    // runtime's own wrapper of stat has one layout on all Unix systems, which libc's has not.
    // RuntimeWorkaroundTests checks both.
    [DllImport("libSystem.Native", EntryPoint = "SystemNative_Stat")]
    private static extern int Stat(byte[] path, [Out] int[] status);

    private static bool IsDescriptor(string path)
    {
        for (var links = 0; links < LinksMax; links++)
        {
            var folder = Path.GetDirectoryName(path) ?? "/";
            if (folder.Split('/') is ["", "dev", "fd"] or ["", "proc", _, "fd"])
            {
                return true;
            }

            if (new FileInfo(path).LinkTarget is not { } target)
            {
                return false;
            }

            path = Path.GetFullPath(target, folder);
        }

        return false;
    }
}
