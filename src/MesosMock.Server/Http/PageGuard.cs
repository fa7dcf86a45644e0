using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;

namespace MesosMock.Server.Http;

/// <summary>
/// Keeps web pages of other sites from reading and changing the cluster: a browser sends their
/// simple requests without a CORS preflight. Differs from Mesos, which answers them. Clients other
/// than browsers are never refused.
/// </summary>
/// <param name="hosts">The names under which the user reaches the listener.</param>
/// <param name="access">Knows the token and the credentials.</param>
/// <param name="isJsonpEnabled">Whether other sites may load answers into their pages.</param>
internal sealed class PageGuard(HostCheck hosts, ControlAccess access, bool isJsonpEnabled)
{
    private const string OtherSites = "other sites";

    /// <summary>Why a request that may change something is refused; null if it is not.</summary>
    public string? RefuseChange(HttpContext context)
    {
        var headers = context.Request.Headers;
        var site = headers[Browsers.Site];
        var origin = headers.Origin;
        if (site.Count == 0 && origin.Count == 0)
        {
            // Any page may have caused a browser's GET that has neither header.
            var isUnproven =
                !HttpMethods.IsPost(context.Request.Method) && Browsers.HasSent(context);
            return isUnproven ? DescribeChange(OtherSites) : null;
        }

        var isOtherSite = site.Count > 0 && !IsOwnSite(site);
        var isOtherOrigin = origin.Count > 0 && !IsOwn(origin, context.Request.Host);
        if (isOtherSite || isOtherOrigin)
        {
            var refusal = DescribeChange(origin.Count > 0 ? $"{origin}" : OtherSites);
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
        if (!Browsers.HasSent(context))
        {
            return null;
        }

        if (hosts.MayBeRebound(context) && !access.IsGrantedTo(context))
        {
            return $"browsers read nothing under the name \"{context.Request.Host.Host}\", which "
                + $"may be that of another site; {HostCheck.HowToAllow(context)}";
        }

        var headers = context.Request.Headers;
        var site = headers[Browsers.Site];
        if (isJsonpEnabled || IsOwnSite(site))
        {
            return null;
        }

        var isLoadedIntoPage = (site.Count > 0 && headers[Browsers.Mode] != "navigate")
            || RequestQuery.Of(context)[JsonResponse.Callback] is not null;
        return isLoadedIntoPage
            ? $"web pages of {OtherSites} read nothing here; [master] jsonp = true allows it"
            : null;
    }

    private static string DescribeChange(string page) => $"web pages of {page} change nothing here";

    private static bool IsOwnSite(StringValues site) => site == "same-origin" || site == "none";

    private static bool IsOwn(StringValues origin, HostString host) =>
        Uri.TryCreate(origin, UriKind.Absolute, out var page)
        && Uri.TryCreate($"{page.Scheme}://{host}", UriKind.Absolute, out var own)
        && page.Authority.Equals(own.Authority, StringComparison.OrdinalIgnoreCase);
}
