using System.IO.Compression;

namespace MesosMock.Server.Processes;

/// <summary>Puts the URIs of a command into its sandbox (src/launcher/fetcher.cpp).</summary>
internal sealed class Fetcher(ProcessTrees trees) : IDisposable
{
    private const UnixFileMode ExecutableMode = (UnixFileMode)0b111_101_101; // rwxr-xr-x
    private const UnixFileMode PermissionBits = (UnixFileMode)0b111_111_111; // rwxrwxrwx

    private static readonly string[] TarEndings =
        [".tar", ".tgz", ".tar.gz", ".tbz2", ".tar.bz2", ".txz", ".tar.xz"];

    private readonly HttpClient _http = LocalHttp.Create(isTrusting: false);

    /// <returns>Why it failed; null if it worked.</returns>
    public async Task<string?> FetchAsync(
        FileFetch fetch, string sandbox, OutputFile errors, CancellationToken cancellationToken)
    {
        try
        {
            var path = Path.GetFullPath(fetch.Name ?? Path.GetFileName(fetch.Uri), sandbox);
            if (!WorkDirectory.IsBelow(sandbox, path))
            {
                throw new IOException("its file would not be in the sandbox");
            }

            Directory.CreateDirectory(Path.GetDirectoryName(path)!); // it is below the sandbox
            await CopyAsync(fetch.Uri, path, cancellationToken).ConfigureAwait(false);
            if (fetch.IsExecutable)
            {
                SetMode(path, ExecutableMode);
            }
            else if (fetch.IsExtracted)
            {
                await ExtractAsync(path, sandbox, errors, cancellationToken).ConfigureAwait(false);
            }

            return null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException
            or HttpRequestException or InvalidDataException or ArgumentException or FormatException
            or Win32Exception)
        {
            // The task fails with this cause.
            return $"Failed to fetch '{fetch.Uri}': {error.Message}";
        }
    }

    public void Dispose() => _http.Dispose();

    /// <summary>
    /// A volume or an archive may have put a link to a user's file at the path. That file must
    /// keep its bytes and its mode.
    /// </summary>
    private static FileStream RecreateFile(string path)
    {
        File.Delete(path);
        return File.Create(path);
    }

    private static void SetMode(string path, UnixFileMode mode)
    {
        if (OperatingSystem.IsLinux())
        {
            File.SetUnixFileMode(path, mode);
        }
    }

    /// <returns>The path that a URI names; null if it is fetched over HTTP.</returns>
    private static string? ToLocalPath(string uri)
    {
        if (uri.Split("://", 2) is not [var scheme, var rest])
        {
            return uri;
        }

        if (scheme is "http" or "https")
        {
            return null;
        }

        if (scheme != "file")
        {
            throw new IOException("MesosMock fetches paths, and file, http and https URLs");
        }

        const string Host = "localhost";
        return rest.StartsWith($"{Host}/", StringComparison.Ordinal) ? rest[Host.Length..] : rest;
    }

    private async Task CopyAsync(string uri, string path, CancellationToken cancellationToken)
    {
        var local = ToLocalPath(uri);
        if (local is not null && !local.StartsWith('/'))
        {
            throw new IOException("the path is not absolute");
        }

        using var source = local is null
            ? await _http.GetStreamAsync(new Uri(uri), cancellationToken).ConfigureAwait(false)
            : WorkDirectory.OpenRegular(local);
        using var copy = RecreateFile(path);
        await source.CopyToAsync(copy, cancellationToken).ConfigureAwait(false);
        if (local is not null && OperatingSystem.IsLinux())
        {
            SetMode(path, File.GetUnixFileMode(local) & PermissionBits);
        }
    }

    private async Task ExtractAsync(
        string path, string sandbox, OutputFile errors, CancellationToken cancellationToken)
    {
        if (TarEndings.Any(ending => path.EndsWith(ending, StringComparison.Ordinal)))
        {
            var program = new ProgramLaunch("tar", ["tar", "-xf", path], sandbox, []);
            var tar = trees.Start(program, output: null, errors.Handle);
            var status = await trees.WaitAsync(tar, cancellationToken).ConfigureAwait(false);
            if (status != 0)
            {
                throw new IOException($"tar {WaitStatus.Describe(status)}");
            }
        }
        else if (path.EndsWith(".zip", StringComparison.Ordinal))
        {
            await ZipFile
                .ExtractToDirectoryAsync(path, sandbox, overwriteFiles: true, cancellationToken)
                .ConfigureAwait(false);
        }
        else if (path.EndsWith(".gz", StringComparison.Ordinal))
        {
            using var packed = new GZipStream(File.OpenRead(path), CompressionMode.Decompress);
            using var file = RecreateFile(Path.ChangeExtension(path, extension: null));
            await packed.CopyToAsync(file, cancellationToken).ConfigureAwait(false);
        }
    }
}
