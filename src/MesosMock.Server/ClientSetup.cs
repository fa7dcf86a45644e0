using System.Buffers.Text;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;

namespace MesosMock.Server;

/// <summary>What a client on this computer needs to reach a server of this process.</summary>
/// <param name="options">What the server was started with.</param>
/// <param name="server">The server.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class ClientSetup(MasterServerOptions options, MasterServer server) : IDisposable
{
    private readonly PrivateFolder _folder = new();

    /// <summary>The URLs of all masters, without a slash at the end.</summary>
    public IReadOnlyList<string> Masters { get; } =
        [.. server.EndPoints.Select(endPoint => UrlOf(server, endPoint))];

    /// <summary>
    /// The file of the mock's authority, or of the user's own certificate; null without TLS.
    /// </summary>
    /// <exception cref="IOException">A temporary file is needed and cannot be written.</exception>
    public string? CaFile => field ??= (server.Authority, options.Tls) switch
    {
        (_, { IsEnabled: false }) => null,
        (not null, { AuthorityFile: { } path }) => Path.GetFullPath(path),
        var (authority, tls) => _folder.Write("ca.pem", authority ?? $"{tls.Certificate?.Chain}"),
    };

    /// <summary>The file of a client certificate with its key; null if none is asked for.</summary>
    /// <exception cref="IOException">A temporary file is needed and cannot be written.</exception>
    public string? CertFile => field ??= (server.ClientCertificate, options.Tls.ClientFile) switch
    {
        (null, _) => null,
        (_, { } path) => Path.GetFullPath(path),
        var (own, _) => _folder.Write("client.pem", $"{own.Chain}\n{own.Key}"),
    };

    /// <summary>The URL of a listener. Nobody can connect to the address that means all.</summary>
    public static string UrlOf(MasterServer server, IPEndPoint endPoint)
    {
        var isAny = endPoint.Address.Equals(IPAddress.Any)
            || endPoint.Address.Equals(IPAddress.IPv6Any);
        return $"{server.Scheme}://{(isAny ? new(IPAddress.Loopback, endPoint.Port) : endPoint)}";
    }

    /// <summary>
    /// The credential of a principal, or else the first one, as <c>principal:secret</c>; null if
    /// there are none.
    /// </summary>
    public string? CredentialOf(string principal) => options.Authentication.Credentials
        .GroupBy(setting => setting.Key)
        .OrderByDescending(same => same.Key == principal)
        .Select(same => $"{same.Key}:{same.Last().Value}")
        .FirstOrDefault();

    /// <summary>A token for a scheduler; null unless schedulers get in with nothing else.</summary>
    public string? SchedulerTokenOf(string principal)
    {
        var rules = options.Authentication;
        if (!rules.AuthenticatesFrameworks
            || rules.FrameworkSchemes.Contains(AuthenticationScheme.Basic))
        {
            return null;
        }

        var claims = new JsonObject { ["sub"] = principal }.ToJsonString();
        var signed = Base64Url.EncodeToString("""{"alg":"HS256","typ":"JWT"}"""u8)
            + $".{Base64Url.EncodeToString(Encoding.UTF8.GetBytes(claims))}";
        var signature =
            HMACSHA256.HashData(rules.JwtSecretKey.Span, Encoding.UTF8.GetBytes(signed));
        return $"{signed}.{Base64Url.EncodeToString(signature)}";
    }

    /// <summary>The settings that a framework's process gets.</summary>
    /// <exception cref="IOException">A temporary file is needed and cannot be written.</exception>
    public FrameworkSettings ForFrameworks() => new(Masters, CaFile, CertFile);

    /// <summary>Removes the temporary files.</summary>
    public void Dispose() => _folder.Dispose();
}
