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
internal sealed class PageEndpoint(EndpointServices services)
{
    // A relative link keeps the prefix of a proxy.
    private const string Here = ".";

    private readonly MasterServerOptions _options = services.Options;

    public async Task HandleAsync(HttpContext context)
    {
        var isAtMaster = services.IsAtMaster;
        var urls = services.Urls;
        var master =
            WebUtility.HtmlEncode(isAtMaster ? urls.OfRequest(context) : urls.OfMaster(context));
        var isLive = !isAtMaster || _options.IsControlHere;
        var nonce = Guid.NewGuid().ToString("N");
        var linkRoot = isAtMaster ? Here : master;

        // The web page shows cluster statistics only if the master would serve them, too.
        var showsFigures = isAtMaster
            && !_options.Authentication.AuthenticatesReadOnly
            && services.Pages.RefuseRead(context) is null;
        var page = PageFiles.Fill(new Dictionary<string, string>
        {
            ["nonce"] = nonce,
            ["mode"] = isLive ? "live" : "still",
            ["version"] = WebUtility.HtmlEncode(services.Version),
            ["master"] = master,
            ["notice"] = isLive ? "" : WhyNotLive(context),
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

    private string WhyNotLive(HttpContext context)
    {
        if (!_options.IsControlEnabled)
        {
            return "The control API is switched off, so this page is not live and has no buttons. "
                + "Reload it for new figures.";
        }

        const string Moved = "The control API has its own listener, and the live page is there";
        var url = WebUtility.HtmlEncode(services.Urls.OfControl(context));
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
        Link(Here, $"{ControlEndpoint.Path}/openapi.json", "The control API, for programs.")
        + Link(Here, $"{ControlEndpoint.Path}/actions", "All actions.")
        + Link(Here, $"{ControlEndpoint.Path}/state", "The state of the mock.")
        + Link(Here, $"{ControlEndpoint.Path}/journal", "What happened so far.");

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
