using System.Net;
using System.Text.RegularExpressions;

namespace MesosMock.Demo.MesosApi;

/// <summary>
/// Finds the leading master. It follows redirects by itself: their Location has no scheme, and an
/// HTTP library would drop the credentials on the way.
/// </summary>
internal sealed partial class MasterFinder(DemoOptions options)
{
    /// <summary>The maximum number of consecutive redirects.</summary>
    public const int RedirectsMax = 5;

    private Uri _leader = RootOf(options.Master);
    private Uri? _preferred;
    private int _searches;

    /// <summary>The configured masters.</summary>
    public IReadOnlyList<Uri> Known { get; } =
        [.. options.OtherMasters.Prepend(options.Master).Select(RootOf).Distinct()];

    /// <summary>The master that last answered as the leader.</summary>
    public Uri Leader => Volatile.Read(ref _leader);

    /// <summary>Lets the next search for the leader begin with a master that is said to
    /// lead.</summary>
    public void Prefer(Uri master) => Volatile.Write(ref _preferred, master);

    /// <summary>Sends a request to one master after the other, to each at most once.</summary>
    /// <param name="send">Sends the request to one master.</param>
    /// <returns>The first answer that is neither a redirect nor 503; else the last 503.</returns>
    /// <exception cref="HttpRequestException">No master gave a usable response; the message lists
    /// all the reasons.</exception>
    public async Task<HttpResponseMessage> SendToLeaderAsync(
        Func<Uri, Task<HttpResponseMessage>> send)
    {
        HashSet<Uri> asked = [];
        List<string> reasons = [];
        HttpResponseMessage? lastUnavailable = null;
        foreach (var master in NextSearchOrder())
        {
            if (asked.Contains(master))
            {
                continue;
            }

            var response = await FollowAsync(master, send, asked, reasons).ConfigureAwait(false);
            if (response is null)
            {
                continue;
            }

            lastUnavailable?.Dispose();
            if (response.StatusCode != HttpStatusCode.ServiceUnavailable)
            {
                return response;
            }

            lastUnavailable = response;
        }

        return lastUnavailable ?? throw new HttpRequestException(string.Join(" | ", reasons));
    }

    /// <summary>The master that a redirect names; null if it names none.</summary>
    public Uri? TargetOf(HttpResponseMessage response)
    {
        if (!IsRedirect(response)
            || !response.Headers.NonValidated.TryGetValues("Location", out var values))
        {
            return null;
        }

        // Mesos redirects to //host:port/path. We always keep our own scheme, so that no redirect
        // can send the credentials over a plain connection.
        var parts = values.ToString().Split("//", 2);
        var isHttpAddress = parts.Length == 2 && parts[0] is ("" or "http:" or "https:");
        if (!isHttpAddress)
        {
            return null;
        }

        if (!Uri.TryCreate($"{options.Master.Scheme}://{parts[1]}", UriKind.Absolute, out var url))
        {
            return null;
        }

        var target = new UriBuilder(url) { Host = options.RedirectHost ?? url.Host };
        return new(target.Uri, "/");
    }

    // Mesos responds with 307. A proxy in front of it may use another redirect status, and the call
    // stays a POST.
    private static bool IsRedirect(HttpResponseMessage response) =>
        (int)response.StatusCode is >= 301 and <= 308;

    // A URL may begin with the prefix of a proxy, and may end with a path of the master.
    private static Uri RootOf(Uri url) =>
        new(url, $"{OwnPath().Replace(url.AbsolutePath.TrimEnd('/'), "")}/");

    [GeneratedRegex("(/master)?(/api/v1(/scheduler)?|/mesosmock/v1|/health|/redirect|/state)?$")]
    private static partial Regex OwnPath();

    // Each search starts at a different master, so that a hanging master does not block every
    // search.
    private List<Uri> NextSearchOrder()
    {
        var earlierSearches = (uint)(Interlocked.Increment(ref _searches) - 1);
        var first = (int)(earlierSearches % Known.Count);
        List<Uri> order = [.. Known.Skip(first), .. Known.Take(first)];
        var preferred = Interlocked.Exchange(ref _preferred, null);
        if (preferred is not null)
        {
            order.Insert(0, preferred);
        }

        return order;
    }

    /// <returns>The answer at the end of the redirects; null if there is none.</returns>
    private async Task<HttpResponseMessage?> FollowAsync(
        Uri master,
        Func<Uri, Task<HttpResponseMessage>> send,
        HashSet<Uri> asked,
        List<string> reasons)
    {
        List<Uri> chain = [];
        while (asked.Add(master))
        {
            chain.Add(master);
            HttpResponseMessage response;
            try
            {
                response = await send(master).ConfigureAwait(false);
            }
            catch (HttpRequestException error)
            {
                // This master is dead or not trusted. Another one may lead.
                reasons.Add(error.Message);
                return null;
            }

            if (!IsRedirect(response))
            {
                Volatile.Write(ref _leader, master);
                return response;
            }

            var target = TargetOf(response);
            response.Dispose();
            var path = string.Join(" -> ", chain.Select(url => url.Authority));
            if (target is null)
            {
                reasons.Add($"{path} redirects to no valid address");
                return null;
            }

            if (chain.Contains(target) || chain.Count > RedirectsMax)
            {
                reasons.Add($"the redirects do not end: {path} -> {target.Authority}");
                return null;
            }

            master = target;
        }

        // The redirects lead to a master that this search has already asked.
        return null;
    }
}
