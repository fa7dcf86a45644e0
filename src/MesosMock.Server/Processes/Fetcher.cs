using System.Net;

namespace MesosMock.Server.Processes;

/// <summary>Fetches the URIs in a CommandInfo into the sandbox
/// (src/launcher/fetcher.cpp).</summary>
internal sealed class Fetcher(ProcessTrees trees) : IDisposable
{
    private const UnixFileMode ExecutableMode = (UnixFileMode)0b111_101_101; // rwxr-xr-x
    private const UnixFileMode PermissionBits = (UnixFileMode)0b111_111_111; // rwxrwxrwx

    private readonly HttpClient _http = LocalHttp.Create(isTrusting: false);

    /// <returns>Why the fetch failed; null if it succeeded.</returns>
    public async Task<string?> FetchAsync(
        FileFetch fetch,
        SandboxWriter sandbox,
        OutputFile errors,
        CancellationToken cancellationToken)
    {
        try
        {
            var uri = fetch.Uri.TrimStart();
            Validate(uri);
            var path = sandbox.PrepareFile(fetch.Name ?? Path.GetFileName(uri));
            var copying = ToLocalPath(uri) is { } local
                ? CopyAsync(local, path, cancellationToken)
                : DownloadAsync(new Uri(uri), path, cancellationToken);
            await copying.ConfigureAwait(false);
            if (fetch.IsExecutable)
            {
                Posix.SetMode(path, ExecutableMode);
            }
            else if (fetch.IsExtracted)
            {
                var extractor = new Extractor(trees, sandbox, errors);
                await extractor.ExtractAsync(path, cancellationToken).ConfigureAwait(false);
            }

            return null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException
            or HttpRequestException or InvalidDataException or ArgumentException or FormatException
            or Win32Exception or NotSupportedException)
        {
            // The task fails with this cause.
            return $"Failed to fetch '{fetch.Uri}': {error.Message}";
        }
    }

    public void Dispose() => _http.Dispose();

    /// <summary>Validates a URI to fetch (src/slave/containerizer/fetcher.cpp,
    /// Fetcher::basename).</summary>
    private static void Validate(string uri)
    {
        if (uri.AsSpan().ContainsAny('\\', '\'', '\0'))
        {
            throw new IOException("Illegal characters in URI");
        }

        if (uri.Split("://", 2) is [_, var rest] && rest.Split('/', 2) is [_] or [_, ""])
        {
            throw new IOException("Malformed URI (missing path)");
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

    private static async Task CopyAsync(
        string local, string path, CancellationToken cancellationToken)
    {
        if (!local.StartsWith('/'))
        {
            throw new IOException("the path is not absolute");
        }

        if (Directory.Exists(local))
        {
            throw new IOException("it is a folder");
        }

        using var source = WorkDirectory.OpenRegular(local);
        using var copy = File.Open(path, FileMode.CreateNew);
        await source.CopyToAsync(copy, cancellationToken).ConfigureAwait(false);
        if (OperatingSystem.IsLinux())
        {
            Posix.SetMode(path, File.GetUnixFileMode(local) & PermissionBits);
        }
    }

    private async Task DownloadAsync(Uri url, string path, CancellationToken cancellationToken)
    {
        using var response =
            await LocalHttp.GetAsync(_http, url, cancellationToken).ConfigureAwait(false);
        if (response.StatusCode != HttpStatusCode.OK)
        {
            var code = (int)response.StatusCode;
            throw new IOException($"Error downloading resource, received HTTP return code {code}");
        }

        using var copy = File.Open(path, FileMode.CreateNew);
        await response.Content.CopyToAsync(copy, cancellationToken).ConfigureAwait(false);
    }
}
