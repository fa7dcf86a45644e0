namespace MesosMock.Server.Processes;

/// <summary>
/// Unpacks a fetched file. Its name says whether it is an archive, and its content which format it
/// has (src/launcher/fetcher.cpp, extract; stout/archiver.hpp).
/// </summary>
internal sealed class Extractor(ProcessTrees trees, SandboxWriter sandbox, OutputFile errors)
{
    private const int TarBlockBytes = 512;
    private const int TarMagicOffset = 257;

    private static readonly string[] ArchiveEndings =
        [".tar", ".tgz", ".tar.gz", ".tbz2", ".tar.bz2", ".txz", ".tar.xz", ".zip"];

    public async Task ExtractAsync(string path, CancellationToken cancellationToken)
    {
        var isArchive =
            ArchiveEndings.Any(ending => path.EndsWith(ending, StringComparison.Ordinal));
        if (!isArchive && Path.GetExtension(path) != ".gz")
        {
            return;
        }

        var staging = sandbox.CreateStagingFolder();
        if (isArchive)
        {
            await UnpackAsync(path, staging, cancellationToken).ConfigureAwait(false);
        }
        else
        {
            var target = $"{staging}/{Path.GetFileNameWithoutExtension(path)}";
            var gzip = DecompressionOf("gzip", path, target);
            ThrowIfFailed("gzip", await RunAsync(gzip, cancellationToken).ConfigureAwait(false));
        }

        sandbox.MoveIn(staging);
    }

    private async Task UnpackAsync(string path, string folder, CancellationToken cancellationToken)
    {
        var head = ReadHead(path);
        var isTar = head.AsSpan(TarMagicOffset).StartsWith("ustar"u8);
        var decompressor = isTar ? null : DecompressorOf(head);
        if (decompressor is not null)
        {
            // tar could decompress the file, but only the uncompressed archive shows whether it is
            // truncated.
            var plain = $"{folder}.tar";
            var program = DecompressionOf(decompressor, path, plain);
            var status = await RunAsync(program, cancellationToken).ConfigureAwait(false);
            var hasOnlyTrailingBytes = decompressor == "gzip" && WaitStatus.ExitCodeOf(status) == 2;
            ThrowIfFailed(decompressor, hasOnlyTrailingBytes ? 0 : status);
            await UnpackTarAsync(plain, folder, cancellationToken).ConfigureAwait(false);
            File.Delete(plain);
        }
        else if (!isTar && IsZip(path, head))
        {
            await ZipFiles.ExtractAsync(path, folder, cancellationToken).ConfigureAwait(false);
        }
        else
        {
            await UnpackTarAsync(path, folder, cancellationToken).ConfigureAwait(false);
        }
    }

    private async Task UnpackTarAsync(
        string path, string folder, CancellationToken cancellationToken)
    {
        var length = new FileInfo(path).Length;
        if (length == 0)
        {
            // libarchive treats an empty file as an empty archive.
            return;
        }

        // GNU tar treats a truncated header as the end of the archive.
        if (length % TarBlockBytes != 0)
        {
            throw new IOException("it is truncated, or no archive");
        }

        string[] arguments = ["tar", "--no-same-owner", "--no-same-permissions", "-xf", path];
        var tar = new ProgramLaunch("tar", arguments, folder, []);
        ThrowIfFailed("tar", await RunAsync(tar, cancellationToken).ConfigureAwait(false));
    }

    /// <returns>The first block, padded with zeros if the file is short.</returns>
    private static byte[] ReadHead(string path)
    {
        using var file = File.OpenRead(path);
        var head = new byte[TarBlockBytes];
        file.ReadAtLeast(head, head.Length, throwOnEndOfStream: false);
        return head;
    }

    /// <summary>Whether a file is a zip archive, which may have any prefix, such as a
    /// script.</summary>
    private static bool IsZip(string path, ReadOnlySpan<byte> head) => head.StartsWith("PK"u8)
        || (Path.GetExtension(path) == ".zip" && new FileInfo(path).Length > 0);

    private static string? DecompressorOf(byte[] head) => head switch
    {
        [0x1F, 0x8B, ..] => "gzip",
        [0x42, 0x5A, 0x68, ..] => "bzip2",
        [0xFD, 0x37, ..] => "xz",
        [0x28, 0xB5, 0x2F, 0xFD, ..] => "zstd",
        _ => null,
    };

    private static ProgramLaunch DecompressionOf(string program, string path, string target)
    {
        const string Script = "exec \"$1\" -dc <\"$2\" >\"$3\"";
        return new("/bin/sh", ["sh", "-c", Script, "sh", program, path, target], "/", []);
    }

    private static void ThrowIfFailed(string program, int status)
    {
        if (status != 0)
        {
            throw new IOException($"{program} {WaitStatus.Describe(status)}");
        }
    }

    private Task<int> RunAsync(ProgramLaunch program, CancellationToken cancellationToken)
    {
        var tree = trees.Start(program, output: null, errors.Handle);
        return trees.WaitAsync(tree, linger: null, cancellationToken);
    }
}
