using System.Security.Cryptography;
using System.Text;

namespace MesosMock.Server.Security;

/// <summary>The principal and secret in an <c>Authorization: Basic</c> header.</summary>
internal sealed record BasicCredential(string Principal, string Secret)
{
    /// <summary>
    /// Parses a Basic Authorization header as strictly as a master: one space, exactly "Basic", one
    /// colon (3rdparty/libprocess/src/authenticator.cpp, BasicAuthenticatorProcess::authenticate).
    /// </summary>
    /// <returns>The credential; null if the header has another form.</returns>
    public static BasicCredential? Read(string? header)
    {
        if (header?.Split(' ') is not ["Basic", var encoded])
        {
            return null;
        }

        // A master accepts base64 without the padding to a multiple of 4.
        var paddedLength = (encoded.Length + 3) / 4 * 4;
        var padded = encoded.PadRight(paddedLength, '=');
        var bytes = new byte[padded.Length];
        if (!Convert.TryFromBase64String(padded, bytes, out var count))
        {
            return null;
        }

        var parts = Encoding.UTF8.GetString(bytes, 0, count).Split(':');
        return parts is [var principal, var secret] ? new BasicCredential(principal, secret) : null;
    }

    /// <summary>Compares in constant time, so that timing does not reveal the secret.</summary>
    public bool HasSecret(string secret) => CryptographicOperations.FixedTimeEquals(
        Encoding.UTF8.GetBytes(Secret), Encoding.UTF8.GetBytes(secret));
}
