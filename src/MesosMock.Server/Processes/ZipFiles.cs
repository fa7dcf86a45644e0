using System.IO.Compression;
using System.IO.Hashing;

namespace MesosMock.Server.Processes;

/// <summary>Adds symbolic links and checksum verification to .NET's zip reader, since many
/// container images have no <c>unzip</c>.</summary>
internal static class ZipFiles
{
    // The upper half of an entry's attributes is st_mode, which begins with the file's type.
    private const int TypeShift = 28;
    private const int ModeShift = 16;
    private const int FolderPermissions = 0b111_101_101; // rwxr-xr-x
    private const int LinkType = 0xA;
    private const int LinkBytesMax = 4096; // PATH_MAX

    /// <summary>Unpacks an archive into an empty folder.</summary>
    public static async Task ExtractAsync(
        string archive, string folder, CancellationToken cancellationToken)
    {
        using var zip = ZipFile.OpenRead(archive);
        var writer = new SandboxWriter(folder, volumes: []);
        foreach (var entry in zip.Entries)
        {
            var name = NameOf(entry);
            if (name.Length == 0 || name.EndsWith('/'))
            {
                var mode = (entry.ExternalAttributes >>> ModeShift) & FolderPermissions;
                writer.CreateFolder($"./{name}", mode == 0 ? null : (UnixFileMode)mode);
                continue;
            }

            var path = writer.PrepareFile(name);
            await VerifyAsync(entry, cancellationToken).ConfigureAwait(false);
            await entry.ExtractToFileAsync(path, overwrite: false, cancellationToken)
                .ConfigureAwait(false);
            if (entry.ExternalAttributes >>> TypeShift == LinkType && entry.Length < LinkBytesMax)
            {
                var target = File.ReadAllText(path);
                File.Delete(path);
                File.CreateSymbolicLink(path, target);
            }
        }
    }

    private static string NameOf(ZipArchiveEntry entry)
    {
        // Some Windows programs write backslashes as separators, which libarchive accepts.
        var written = entry.FullName;
        var name = written.Contains('/') ? written : written.Replace('\\', '/');
        if (name.Split('/').Contains(".."))
        {
            throw new IOException($"the path of its entry '{entry.FullName}' contains '..'");
        }

        return name.TrimStart('/');
    }

    private static async Task VerifyAsync(
        ZipArchiveEntry entry, CancellationToken cancellationToken)
    {
        using var content = await entry.OpenAsync(cancellationToken).ConfigureAwait(false);
        var checksum = new Crc32();
        await checksum.AppendAsync(content, cancellationToken).ConfigureAwait(false);
        if (checksum.GetCurrentHashAsUInt32() != entry.Crc32)
        {
            throw new IOException($"its entry '{entry.FullName}' has a wrong checksum");
        }
    }
}
