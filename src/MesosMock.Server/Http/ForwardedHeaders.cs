using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Http;

/// <summary>What a proxy says about its client's request. The values only shape the answer to the
/// same request, and give no rights, so it does not matter who has sent them.</summary>
internal static class ForwardedHeaders
{
    /// <summary>Whether a request has any header that proxies add.</summary>
    public static bool IsForwarded(HttpContext context) =>
        context.Request.Headers.Keys.Any(IsAddedByProxy);

    /// <summary>The scheme by which the client has reached the first proxy, or else the mock.
    /// </summary>
    public static string SchemeOf(HttpContext context, bool hasTls)
    {
        // Each proxy of a chain appends the scheme of its own client.
        var schemes = context.Request.Headers.GetCommaSeparatedValues("X-Forwarded-Proto");
        var first = schemes.FirstOrDefault()?.ToLowerInvariant();
        if (first is "http" or "https")
        {
            return first;
        }

        return hasTls ? Uri.UriSchemeHttps : Uri.UriSchemeHttp;
    }

    /// <summary>The path that a proxy has removed from the request; empty if it names none.
    /// </summary>
    public static string PrefixOf(HttpContext context) =>
        context.Request.Headers["X-Forwarded-Prefix"] is [['/', ..] prefix]
            ? new PathString(prefix.TrimEnd('/')).ToUriComponent()
            : "";

    private static bool IsAddedByProxy(string header) =>
        header.StartsWith("X-Forwarded-", StringComparison.OrdinalIgnoreCase)
        || header.ToUpperInvariant() is "FORWARDED" or "VIA" or "X-REAL-IP";
}
