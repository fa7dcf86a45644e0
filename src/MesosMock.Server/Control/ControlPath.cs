using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Control;

/// <summary>The path of a control request. A client appends the API's path to any URL that its user
/// gives, since only a proxy knows its prefixes. So the URL of the scheduler API leads to
/// <c>/api/v1/scheduler/mesosmock/v1/state</c>. No route runs there, since a proxy that passes only
/// Mesos's paths must keep the control API out. The client is told the right place.</summary>
/// <param name="Prefix">What stands before the API's path.</param>
/// <param name="Route">What follows it.</param>
internal sealed record ControlPath(string Prefix, string Route)
{
    private const string Master = "/master";

    private static readonly HashSet<string> OwnPaths =
    [
        "",
        Master,
        .. EndpointTable.OfMaster.Concat(EndpointTable.Own).Select(row => row.Path),
    ];

    /// <summary>The control API, relative to the request's own API path.</summary>
    public string RelativeUrl =>
        string.Concat($"{Prefix}{ControlEndpoint.Path}".Where(c => c == '/').Select(_ => "../"))
        + ControlEndpoint.Path[1..];

    public static ControlPath Of(HttpContext context)
    {
        var path = context.Request.Path.Value ?? "";
        var start = path.LastIndexOf(ControlEndpoint.Path, StringComparison.Ordinal);
        return start < 0
            ? new(Prefix: "", path)
            : new(path[..start], path[(start + ControlEndpoint.Path.Length)..].TrimEnd('/'));
    }

    /// <summary>A prefix that no proxy has removed may be meant for another mock.</summary>
    /// <returns>Null if the prefix is a path of the mock itself.</returns>
    public ControlAnswer? RefusePrefix()
    {
        var prefix = Prefix.TrimEnd('/');
        var isOwn = OwnPaths.Contains(prefix) || OwnPaths.Contains(Master + prefix)
            || prefix.StartsWith(ControlEndpoint.Path, StringComparison.Ordinal);
        return isOwn
            ? null
            : ControlAnswer.Refuse(
                StatusCodes.Status421MisdirectedRequest,
                $"this mock has no path {prefix}; correct the URL, or let the proxy remove that "
                    + "prefix");
    }
}
