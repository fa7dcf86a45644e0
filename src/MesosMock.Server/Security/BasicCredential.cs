using System.Security.Cryptography;
using System.Text;

namespace MesosMock.Server.Security;

/// <summary>What a header <c>Authorization: Basic</c> says.</summary>
internal sealed record BasicCredential(string Principal, string Secret)
{
    /// <summary>
    /// Reads a header as strictly as a master: one blank, this spelling, one colon
    /// (3rdparty/libprocess/src/authenticator.cpp, BasicAuthenticatorProcess::authenticate).
    /// </summary>
    /// <returns>The credential; null if the header has another form.</returns>
    public static BasicCredential? Read(string? header)
    {
        if (header?.Split(' ') is not ["Basic", var encoded])
        {
            return null;
        }

        // A master does not miss the padding.
        var padded = encoded.PadRight((encoded.Length + 3) / 4 * 4, '=');
        var bytes = new byte[padded.Length];
        return Convert.TryFromBase64String(padded, bytes, out var count)
            && Encoding.UTF8.GetString(bytes, 0, count).Split(':') is [var principal, var secret]
            ? new(principal, secret)
            : null;
    }

    /// <summary>Compares in constant time, so that timing does not reveal the secret.</summary>
    public bool Has(string secret) => CryptographicOperations.FixedTimeEquals(
        Encoding.UTF8.GetBytes(Secret), Encoding.UTF8.GetBytes(secret));
}
