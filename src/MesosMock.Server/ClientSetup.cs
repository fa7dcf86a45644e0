using System.Buffers.Text;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;

namespace MesosMock.Server;

/// <summary>The settings that a client on this computer needs to reach a server of this
/// process.</summary>
/// <param name="options">The options that the server was started with.</param>
/// <param name="server">The server.</param>
internal sealed class ClientSetup(MasterServerOptions options, MasterServer server) : IDisposable
{
    private readonly PrivateFolder _folder = new();

    /// <summary>The URLs of all masters, without a slash at the end.</summary>
    public IReadOnlyList<string> Masters { get; } =
        [.. server.EndPoints.Select(endPoint => UrlOf(server, endPoint))];

    /// <summary>The file of the mock's certificate authority, or of the user's own certificate;
    /// null without TLS.</summary>
    /// <exception cref="IOException">A temporary file is needed and cannot be written.</exception>
    public string? CaFile => field ??= GetOrWriteCaFile();

    /// <summary>The file of a client certificate with its key; null if none is asked for.</summary>
    /// <exception cref="IOException">A temporary file is needed and cannot be written.</exception>
    public string? CertFile => field ??= GetOrWriteCertFile();

    /// <summary>The URL of a listener. Loopback replaces a wildcard address.</summary>
    public static string UrlOf(MasterServer server, IPEndPoint endPoint) =>
        $"{server.Scheme}://{UrlHost.Of(endPoint.Address)}:{endPoint.Port}";

    /// <summary>
    /// The credential of a principal, or else the first one, as <c>principal:secret</c>; null if
    /// there are none.
    /// </summary>
    public string? CredentialOf(string principal)
    {
        var credentials = options.Authentication.Credentials;
        if (credentials.Count == 0)
        {
            return null;
        }

        var isKnown = credentials.Any(credential => credential.Key == principal);
        var name = isKnown ? principal : credentials[0].Key;

        // If a principal is listed twice, its last secret counts.
        var secret = credentials.Last(credential => credential.Key == name).Value;
        return $"{name}:{secret}";
    }

    /// <summary>A token for a scheduler; null unless schedulers must send a token.</summary>
    public string? SchedulerTokenOf(string principal)
    {
        var rules = options.Authentication;
        var needsToken = rules.AuthenticatesFrameworks
            && !rules.FrameworkSchemes.Contains(AuthenticationScheme.Basic);
        if (!needsToken)
        {
            return null;
        }

        var claims = new JsonObject { ["sub"] = principal }.ToJsonString();
        var header = Base64Url.EncodeToString("""{"alg":"HS256","typ":"JWT"}"""u8);
        var payload = Base64Url.EncodeToString(Encoding.UTF8.GetBytes(claims));
        var signed = $"{header}.{payload}";
        var signature =
            HMACSHA256.HashData(rules.JwtSecretKey.Span, Encoding.UTF8.GetBytes(signed));
        return $"{signed}.{Base64Url.EncodeToString(signature)}";
    }

    /// <summary>The settings that a framework's process gets.</summary>
    /// <exception cref="IOException">A temporary file is needed and cannot be written.</exception>
    public FrameworkSettings ForFrameworks() =>
        new(Masters, CaFile, CertFile) { Hostname = options.Cluster.Hostname };

    /// <summary>Removes the temporary files.</summary>
    public void Dispose() => _folder.Dispose();

    private string? GetOrWriteCaFile()
    {
        var tls = options.Tls;
        if (!tls.IsEnabled)
        {
            return null;
        }

        if (server.Authority is not null && tls.AuthorityFile is { } path)
        {
            return Path.GetFullPath(path);
        }

        var pem = server.Authority ?? tls.Certificate?.Chain ?? "";
        return _folder.Write("ca.pem", pem);
    }

    private string? GetOrWriteCertFile()
    {
        if (server.ClientCertificate is not { } certificate)
        {
            return null;
        }

        if (options.Tls.ClientFile is { } path)
        {
            return Path.GetFullPath(path);
        }

        return _folder.Write("client.pem", $"{certificate.Chain}\n{certificate.Key}");
    }
}
