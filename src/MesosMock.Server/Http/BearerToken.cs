using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Http;

/// <summary>The token that the control API asks for.</summary>
/// <param name="token">The token; null if none is asked for.</param>
internal sealed class BearerToken(string? token)
{
    private readonly byte[]? _header =
        token is null ? null : Encoding.UTF8.GetBytes($"Bearer {token}");

    public bool IsRequired => _header is not null;

    /// <summary>Compares in a time that tells nothing of the token.</summary>
    public bool IsIn(HttpContext context) =>
        _header is not null
        && CryptographicOperations.FixedTimeEquals(
            Encoding.UTF8.GetBytes(context.Request.Headers.Authorization.ToString()), _header);
}
