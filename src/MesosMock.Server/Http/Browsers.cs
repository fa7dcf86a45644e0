using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Http;

/// <summary>Tells the requests of web browsers from those of frameworks and tools.</summary>
internal static class Browsers
{
    /// <summary>The header that says whose page has caused a request. Browsers send it only over
    /// TLS and to loopback, and no page can set it.</summary>
    public const string Site = "Sec-Fetch-Site";

    /// <summary>The header that tells following a link from loading a part of a page.</summary>
    public const string Mode = "Sec-Fetch-Mode";

    public static bool HasSent(HttpContext context)
    {
        var headers = context.Request.Headers;

        // "Mozilla/" alone would also match PowerShell.
        var agent = headers.UserAgent.ToString();
        var namesEngine = agent.Contains("AppleWebKit/", StringComparison.Ordinal)
            || agent.Contains("Gecko/", StringComparison.Ordinal);

        // A page in Firefox can replace User-Agent, but cannot remove the two headers below. Node's
        // fetch sends them, too, but adds a header that no page can set.
        var hasFixedHeaders = headers.AcceptLanguage.Count > 0
            && string.Equals(headers.Connection, "keep-alive", StringComparison.OrdinalIgnoreCase)
            && !headers.ContainsKey(Mode);
        return headers.ContainsKey(Site) || namesEngine || hasFixedHeaders;
    }
}
