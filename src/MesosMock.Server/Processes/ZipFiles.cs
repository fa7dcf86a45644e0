using System.IO.Compression;
using System.IO.Hashing;

namespace MesosMock.Server.Processes;

/// <summary>
/// Adds links and checksums to the zip reader of .NET. Many images have no <c>unzip</c>.
/// </summary>
internal static class ZipFiles
{
    // The upper half of an entry's attributes is st_mode, which begins with the file's type.
    private const int TypeShift = 28;
    private const int LinkType = 0xA;
    private const int LinkBytesMax = 4096; // PATH_MAX

    /// <summary>Unpacks an archive into an empty folder.</summary>
    public static async Task ExtractAsync(
        string archive, string folder, CancellationToken cancellationToken)
    {
        using var zip = ZipFile.OpenRead(archive);
        var links = new Dictionary<string, string>();
        foreach (var entry in zip.Entries)
        {
            if (entry.FullName.Split('/').Contains(".."))
            {
                throw new IOException($"the path of its entry '{entry.FullName}' contains '..'");
            }

            var path = Path.GetFullPath($"{folder}/{entry.FullName}");
            Directory.CreateDirectory(Path.GetDirectoryName(path)!); // it is below the folder
            if (Path.EndsInDirectorySeparator(path))
            {
                continue;
            }

            await VerifyAsync(entry, cancellationToken).ConfigureAwait(false);
            await entry.ExtractToFileAsync(path, overwrite: true, cancellationToken)
                .ConfigureAwait(false);
            if (entry.ExternalAttributes >>> TypeShift == LinkType && entry.Length < LinkBytesMax)
            {
                links[path] = File.ReadAllText(path);
            }
        }

        // Links come last, so that no entry is written through one.
        foreach (var (path, target) in links)
        {
            File.Delete(path);
            File.CreateSymbolicLink(path, target);
        }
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
