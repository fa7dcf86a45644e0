using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Security;

/// <summary>Authentication for the control API: its token, or any credential that the master
/// accepts.</summary>
/// <param name="token">The token; null if there is none.</param>
/// <param name="authenticator">Knows the master's credentials.</param>
internal sealed class ControlAccess(string? token, Authenticator authenticator)
{
    private const string HowToSendToken = "ctl --token, or MESOSMOCK_TOKEN; "
        + "other clients send the header Authorization: Bearer TOKEN";

    private const string Scheme = "Bearer ";

    private readonly byte[]? _token = token is null ? null : Encoding.UTF8.GetBytes(token);

    public bool IsRequired => _token is not null || authenticator.HasSecrets;

    /// <summary>Advice on which credentials a refused client should send.</summary>
    public string Advice
    {
        get
        {
            if (authenticator.HasCredentials)
            {
                var orToken = _token is null ? "" : ", or its token";
                return $"this control API needs a credential of [master] credentials{orToken}"
                    + ": ctl --credential, or MESOSMOCK_CREDENTIAL; other clients use HTTP Basic";
            }

            if (_token is null)
            {
                return "this control API needs a token that [master] jwt_secret_key "
                    + $"has signed: {HowToSendToken}";
            }

            return $"this control API needs its token: {HowToSendToken}";
        }
    }

    public bool IsGrantedTo(HttpContext context) =>
        HasToken(context) || (authenticator.HasSecrets && authenticator.Knows(context));

    /// <summary>The header <c>WWW-Authenticate</c> for a refused client.</summary>
    public string ChallengeFor(HttpContext context)
    {
        if (!authenticator.HasCredentials)
        {
            return "Bearer";
        }

        // The web page has its own login form. "Basic" would make the browser open a dialog, too.
        var isFromWebPage = context.Request.Headers.XRequestedWith.Count > 0;
        return isFromWebPage ? "xBasic" : "Basic realm=\"mesosmock\"";
    }

    /// <summary>Compares in constant time, so that timing does not reveal the token.</summary>
    private bool HasToken(HttpContext context)
    {
        var header = context.Request.Headers.Authorization.ToString();
        if (_token is null || !header.StartsWith(Scheme, StringComparison.OrdinalIgnoreCase))
        {
            return false;
        }

        var given = Encoding.UTF8.GetBytes(header[Scheme.Length..]);
        return CryptographicOperations.FixedTimeEquals(given, _token);
    }
}
