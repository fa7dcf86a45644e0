using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;

namespace MesosMock.Server.Http;

/// <summary>
/// Keeps web pages of other origins from changing the cluster: a browser sends their simple
/// requests without a CORS preflight. Differs from Mesos, which accepts them. Clients other than
/// browsers send neither of the headers that are checked.
/// </summary>
internal sealed class PageGuard(HostCheck hosts, ControlAccess access, bool isJsonpEnabled)
{
    private const string Site = "Sec-Fetch-Site";

    /// <summary>Why a request that may change something is refused; null if it is not.</summary>
    public string? RefuseChange(HttpContext context)
    {
        var headers = context.Request.Headers;
        var site = headers[Site];
        var origin = headers.Origin;
        if (site.Count == 0 && origin.Count == 0)
        {
            return null;
        }

        var isOtherSite = site.Count > 0 && site != "same-origin" && site != "none";
        var isOtherOrigin = origin.Count > 0 && !IsOwn(origin, context.Request.Host);
        if (isOtherSite || isOtherOrigin)
        {
            var page = origin.Count > 0 ? $"{origin}" : "other sites";
            var refusal = $"web pages of {page} change nothing here";
            return isOtherSite
                ? refusal
                : $"{refusal}, since the Host header is {context.Request.Host}; a proxy must pass "
                    + "that header on, in nginx by proxy_set_header Host $http_host";
        }

        // With DNS rebinding a web page can make its host name resolve to this computer, but it
        // does not know the control token.
        return hosts.IsOwnHost(context) || access.IsGrantedTo(context)
            ? null
            : HostCheck.Refusal(context);
    }

    /// <summary>Why a request that only reads is refused; null if it is not.</summary>
    public string? RefuseRead(HttpContext context)
    {
        if (isJsonpEnabled)
        {
            return null;
        }

        var asksForJsonp = RequestQuery.Of(context)[JsonResponse.Callback] is not null;
        return asksForJsonp ? "jsonp is switched off: [master] jsonp" : null;
    }

    private static bool IsOwn(StringValues origin, HostString host) =>
        Uri.TryCreate(origin, UriKind.Absolute, out var page)
        && Uri.TryCreate($"{page.Scheme}://{host}", UriKind.Absolute, out var own)
        && page.Authority.Equals(own.Authority, StringComparison.OrdinalIgnoreCase);
}
