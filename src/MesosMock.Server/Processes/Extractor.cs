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

    private enum Packing
    {
        None,
        Gzip,
        Tar,
        Zip,
    }

    public async Task ExtractAsync(string path, CancellationToken cancellationToken)
    {
        var packing = Detect(path);
        if (packing == Packing.None)
        {
            return;
        }

        var staging = sandbox.CreateStagingFolder();
        var unpacking = packing switch
        {
            Packing.Gzip => RunAsync("gzip", GzipOf(path, staging), cancellationToken),
            Packing.Tar => RunAsync("tar", TarOf(path, staging), cancellationToken),
            _ => ZipFiles.ExtractAsync(path, staging, cancellationToken),
        };
        await unpacking.ConfigureAwait(false);
        sandbox.MoveIn(staging);
    }

    private static Packing Detect(string path)
    {
        var extension = Path.GetExtension(path);
        if (!ArchiveEndings.Any(ending => path.EndsWith(ending, StringComparison.Ordinal)))
        {
            return extension == ".gz" ? Packing.Gzip : Packing.None;
        }

        using var file = File.OpenRead(path);
        Span<byte> head = new byte[TarBlockBytes];
        if (file.ReadAtLeast(head, head.Length, throwOnEndOfStream: false) == 0)
        {
            // libarchive takes an empty file for an empty archive.
            return Packing.None;
        }

        if (head[TarMagicOffset..].StartsWith("ustar"u8))
        {
            // GNU tar takes a cut header for the end of the archive.
            var isCut = file.Length % TarBlockBytes != 0;
            return isCut ? throw new IOException("the archive is truncated") : Packing.Tar;
        }

        // The marks of gzip, bzip2 and xz. A zip may begin with anything, such as a script.
        var isCompressed = head is [0x1F, 0x8B, ..] or [0x42, 0x5A, 0x68, ..] or [0xFD, 0x37, ..];
        var isZip = head.StartsWith("PK"u8) || (extension == ".zip" && !isCompressed);
        return isZip ? Packing.Zip : Packing.Tar;
    }

    private static ProgramLaunch GzipOf(string path, string folder)
    {
        const string Script = "exec gzip -dc <\"$1\" >\"$2\"";
        var name = Path.GetFileNameWithoutExtension(path);
        return new("/bin/sh", ["sh", "-c", Script, "sh", path, name], folder, []);
    }

    private static ProgramLaunch TarOf(string path, string folder) =>
        new("tar", ["tar", "--no-same-owner", "--no-same-permissions", "-xf", path], folder, []);

    private async Task RunAsync(
        string name, ProgramLaunch program, CancellationToken cancellationToken)
    {
        var tree = trees.Start(program, output: null, errors.Handle);
        var status =
            await trees.WaitAsync(tree, linger: null, cancellationToken).ConfigureAwait(false);
        if (status != 0)
        {
            throw new IOException($"{name} {WaitStatus.Describe(status)}");
        }
    }
}
