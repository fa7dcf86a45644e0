using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace MesosMock.Server.Security;

/// <summary>
/// Checks bearer tokens in the order and with the error messages of
/// 3rdparty/libprocess/src/jwt.cpp, JWT::parse, and jwt_authenticator.cpp. Clients see these
/// messages, so a library cannot be used.
/// </summary>
internal static class JsonWebToken
{
    private const string Invalid = "Invalid JWT: ";
    private const string Algorithm = "HS256";

    /// <summary>Validates the bearer token in an <c>Authorization</c> header.</summary>
    /// <param name="header">The header's value.</param>
    /// <param name="key">The key that signs tokens.</param>
    /// <param name="now">Real time.</param>
    /// <param name="principal">The claim <c>sub</c> or <c>uid</c>; null without them. Differs from
    /// Mesos, whose own authenticator sets no principal name: masters with bearer tokens run a
    /// module that does.</param>
    /// <returns>The description of the error; null if the token is valid.</returns>
    public static string? Check(
        string header, ReadOnlySpan<byte> key, DateTimeOffset now, out string? principal)
    {
        principal = null;
        if (header.Split(' ') is not [var scheme, var token])
        {
            return "Malformed 'Authorization' header";
        }

        if (scheme != "Bearer")
        {
            return $"Scheme '{scheme}' unsupported";
        }

        var parts = token.Split('.');
        if (parts.Length != 3)
        {
            return $"{Invalid}Expected 3 components in token, got {parts.Length}";
        }

        // Each step of validating the token runs only if those before it have found no error.
        JsonElement claims = default;
        var error = Decode(parts[0], "header", out var tokenHeader);
        error ??= CheckHeader(tokenHeader);
        error ??= Decode(parts[1], "payload", out claims);
        error ??= CheckExpiry(claims, now);
        error ??= CheckSignature(header: parts[0], payload: parts[1], signature: parts[2], key);
        if (error is not null)
        {
            return Invalid + error;
        }

        principal = TextOf(claims, "sub") ?? TextOf(claims, "uid");
        return claims.GetPropertyCount() == 0 ? "JWT claims missing" : null;
    }

    private static string? Decode(string part, string name, out JsonElement json)
    {
        json = default;
        var failed = $"Failed to decode token {name}: Failed to";
        if (!Base64Url.IsValid(part))
        {
            return $"{failed} base64url-decode: Invalid character";
        }

        var bytes = Base64Url.DecodeFromChars(part);
        if (LenientParser.Parse(bytes, out _) is { } error)
        {
            return $"{failed} parse into JSON: {error.Sent}";
        }

        try
        {
            json = JsonElement.Parse(bytes);
        }
        catch (JsonException)
        {
            // Refuse invalid JSON such as 01, although a master's parser accepts it: no JWT library
            // writes that into a token.
            return $"{failed} parse into JSON: syntax error";
        }

        return json.ValueKind == JsonValueKind.Object
            ? null
            : $"{failed} parse into JSON: Unexpected JSON type parsed";
    }

    private static string? CheckHeader(JsonElement header)
    {
        var hasType = header.TryGetProperty("typ", out _);
        if (hasType && TextOf(header, "typ") is null)
        {
            return "Token 'typ' is not a string";
        }

        if (!header.TryGetProperty("alg", out _))
        {
            return "Failed to locate 'alg' in token JSON header";
        }

        var algorithm = TextOf(header, "alg");
        if (algorithm is null)
        {
            return "Token 'alg' field is not a string";
        }

        if (algorithm is not (Algorithm or "RS256" or "none"))
        {
            return $"Unsupported token algorithm: {algorithm}";
        }

        if (header.TryGetProperty("crit", out _))
        {
            return "Token 'crit' field is unsupported";
        }

        if (algorithm != Algorithm)
        {
            return $"Token 'alg' value \"{algorithm}\" does not match, expected \"{Algorithm}\"";
        }

        return null;
    }

    private static string? CheckExpiry(JsonElement claims, DateTimeOffset now)
    {
        if (!claims.TryGetProperty("exp", out var claim))
        {
            return null;
        }

        if (claim.ValueKind != JsonValueKind.Number || !claim.TryGetDouble(out var number))
        {
            return "JSON payload 'exp' field is not a number";
        }

        var expiry = (long)number;
        var seconds = now.ToUnixTimeSeconds();
        return expiry < seconds ? $"Token has expired: exp({expiry}) < now({seconds})" : null;
    }

    private static string? CheckSignature(
        string header, string payload, string signature, ReadOnlySpan<byte> key)
    {
        if (!Base64Url.IsValid(signature))
        {
            return "Failed to base64url-decode token signature: Invalid character";
        }

        var signedPart = Encoding.UTF8.GetBytes($"{header}.{payload}");
        var expected = HMACSHA256.HashData(key, signedPart);
        var isSigned = !key.IsEmpty && CryptographicOperations.FixedTimeEquals(
            expected, Base64Url.DecodeFromChars(signature));
        return isSigned ? null : "Token signature does not match";
    }

    private static string? TextOf(JsonElement json, string name)
    {
        try
        {
            return json.TryGetProperty(name, out var value) ? value.GetString() : null;
        }
        catch (InvalidOperationException)
        {
            // The value is not a string, or has half of a surrogate pair.
            return null;
        }
    }
}
