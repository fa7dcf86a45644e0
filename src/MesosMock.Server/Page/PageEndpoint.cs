using System.Globalization;
using System.Net;
using System.Text;
using MesosMock.Protocol.V1;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Page;

/// <summary>
/// <c>/</c>: the web page. It shows the cluster through the control API; without that API it has
/// only some figures. Differs from Mesos, which serves its web interface.
/// </summary>
/// <param name="services">The services that the endpoint needs.</param>
/// <param name="isAtMaster">False at a listener for the control API alone.</param>
internal sealed class PageEndpoint(EndpointServices services, bool isAtMaster)
{
    private readonly MasterServerOptions _options = services.Options;

    public async Task HandleAsync(HttpContext context)
    {
        var own = context.Request.Host.HasValue
            ? context.Request.Host
            : new HostString($"{context.Connection.LocalIpAddress}", context.Connection.LocalPort);

        // The client's Host header gives the correct address even behind a port mapping.
        var masterHost =
            isAtMaster ? own : OtherListener(own, _options.Address, _options.Cluster.Port);
        var master = Url(masterHost);
        var isLive = !isAtMaster || _options.IsControlHere;
        var nonce = Guid.NewGuid().ToString("N");
        var linkRoot = isAtMaster ? "" : master;

        // The web page shows cluster statistics only if the master serves them without
        // authentication.
        var showsFigures = isAtMaster && !_options.Authentication.AuthenticatesReadOnly;
        var page = PageFiles.Fill(new Dictionary<string, string>
        {
            ["nonce"] = nonce,
            ["mode"] = isLive ? "live" : "still",
            ["version"] = WebUtility.HtmlEncode(services.Version),
            ["master"] = master,
            ["notice"] = isLive ? "" : WhyNotLive(own),
            ["figures"] = showsFigures ? await FiguresAsync() : "",
            ["control"] = isLive ? ControlRows() : "",
            ["reading"] = Rows(linkRoot, isForReading: true),
            ["changing"] = Rows(root: "", isForReading: false),
        });
        var headers = context.Response.Headers;
        headers.ContentSecurityPolicy = PageFiles.PolicyWith(nonce);
        headers.XContentTypeOptions = "nosniff";
        headers.CacheControl = "no-store";
        await PlainResponse.SendAsync(
            context,
            StatusCodes.Status200OK,
            "text/html; charset=utf-8",
            Encoding.UTF8.GetBytes(page));
    }

    private string Url(HostString host) =>
        WebUtility.HtmlEncode($"{_options.Tls.Scheme}://{host.Value}");

    /// <summary>The host and port of the mock's other listener (master or control API), as seen by
    /// a client of this listener.</summary>
    private HostString OtherListener(HostString own, IPAddress address, int port)
    {
        var isWildcard = address.Equals(IPAddress.Any) || address.Equals(IPAddress.IPv6Any);
        var sharesAddress = _options.Address.Equals(_options.ControlAddress ?? _options.Address);
        var hasSameName = isWildcard || sharesAddress;
        var host = hasSameName && own.Host.Length > 0 ? own.Host : $"{address}";
        return new HostString(host, port);
    }

    private string WhyNotLive(HostString own)
    {
        if (!_options.IsControlEnabled)
        {
            return "The control API is switched off, so this page is not live and has no buttons. "
                + "Reload it for new figures.";
        }

        const string Moved = "The control API has its own listener, and the live page is there";
        var port = _options.ControlPort ?? _options.Port;
        var picksFreePort = port <= 0;
        if (picksFreePort)
        {
            return $"{Moved}. The mock names its address when it starts.";
        }

        var url = Url(OtherListener(own, _options.ControlAddress ?? _options.Address, port));
        return $"{Moved}: <a href=\"{url}/\">{url}</a>";
    }

    private async Task<string> FiguresAsync()
    {
        var figures = await services.Loop.ReadAsync(cluster => cluster.Figures);
        var agents = figures.Agents.FirstOrDefault(pair => pair.Key == "registered").Value;
        var running = figures.Tasks.FirstOrDefault(pair => pair.Key == TaskState.Running).Value;
        return Figure("agents", agents)
            + Figure("frameworks", figures.FrameworksConnected)
            + Figure("offers", figures.Offers)
            + Figure("tasks running", running)
            + Figure("tasks ended", figures.TaskEnds.Sum(end => end.Value))
            + Figure("faults fired", figures.FaultsFired);
    }

    private static string Figure(string name, long count) =>
        $"<li><b>{count.ToString("N0", CultureInfo.InvariantCulture)}</b>{name}</li>\n";

    private static string ControlRows() =>
        Link("", $"{ControlEndpoint.Path}/openapi.json", "The control API, for programs.")
        + Link("", $"{ControlEndpoint.Path}/actions", "All actions.")
        + Link("", $"{ControlEndpoint.Path}/state", "The state of the mock.")
        + Link("", $"{ControlEndpoint.Path}/journal", "What happened so far.");

    private static string Rows(string root, bool isForReading)
    {
        var endpoints = EndpointTable.OfMaster.Concat(EndpointTable.Own)
            .Where(endpoint => endpoint.Help.Length > 0 && endpoint.IsForReading == isForReading);
        var rows = isForReading
            ? endpoints.Select(endpoint => Link(root, endpoint.Path, endpoint.Help))
            : endpoints.Select(endpoint => Row($"<code>{endpoint.Path}</code>", endpoint.Help));
        return string.Concat(rows);
    }

    private static string Link(string root, string path, string help) =>
        Row($"<a href=\"{root}{path}\"><code>{path}</code></a>", help);

    private static string Row(string name, string help) =>
        $"<dt>{name}</dt><dd>{WebUtility.HtmlEncode(help)}</dd>\n";
}
