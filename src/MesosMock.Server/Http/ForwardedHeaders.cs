using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Http;

/// <summary>What a proxy says about the URL that its client has used. The values only shape the
/// answer to the same request, so it does not matter who has sent them.</summary>
internal static class ForwardedHeaders
{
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
}
