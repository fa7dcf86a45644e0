using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace MesosMock.Server.Endpoints;

/// <summary>
/// Sends clients to the leader, without a scheme (src/master/http.cpp, Master::Http::redirect):
/// <c>/redirect</c> on every master, and most other paths on a follower.
/// </summary>
internal sealed class RedirectEndpoint(EndpointServices services)
{
    public const string Path = Process + ShortPath;

    private const string Process = "/master";
    private const string ShortPath = "/redirect";

    // RFC 6761: names that end in .invalid never resolve.
    private const string UnknownHost = "leader.mesos.invalid";

    private static readonly CallReply NoLeader =
        new(StatusCodes.Status503ServiceUnavailable, "No leader elected");

    public Task HandleAsync(HttpContext context) =>
        PlainResponse.SendReply(context, Redirect(context));

    /// <summary>Sets the header <c>Location</c>, if the master knows a leader.</summary>
    /// <returns>The rest of the answer.</returns>
    public CallReply Redirect(HttpContext context)
    {
        var masters = services.Loop.Masters.All;
        var fault = services.Loop.Masters.Faults.Redirects.LastOrDefault();
        var isLastMaster = services.Master == masters.Count;
        var nextMaster = isLastMaster ? 1 : services.Master + 1;
        var self = masters[services.Master - 1];
        var isLoop = fault?.Location == BadLocation.Loop;
        var target = isLoop ? nextMaster : self.Leader;
        if (target is not { } number)
        {
            return NoLeader;
        }

        var path = RequestPath.Of(context);
        var namesProcess =
            path == Process || path.StartsWith($"{Process}/", StringComparison.Ordinal);
        if (!namesProcess)
        {
            path = Process + path;
        }

        if (path.StartsWith($"{Path}/", StringComparison.Ordinal))
        {
            return CallReply.NotFound("404 Not Found.");
        }

        // /redirect leads to the leader's root. Other requests keep their path and query.
        var rest = "";
        var asksForLeader = path == Path;
        if (!asksForLeader)
        {
            rest = new PathString(path).ToUriComponent() + QueryOf(context);
        }

        var leader = AddressOf(masters[number - 1], context);
        var scheme = ForwardedHeaders.SchemeOf(context, services.Options.Tls.IsEnabled);
        context.Response.Headers.Location = LocationOf(scheme, leader, rest, fault?.Location);
        var status = fault?.Status ?? StatusCodes.Status307TemporaryRedirect;
        return new CallReply(status, "");
    }

    /// <summary>The query as it was sent, except for characters that a header cannot
    /// hold.</summary>
    private static string QueryOf(HttpContext context)
    {
        var target = context.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget;
        var query = target.SkipWhile(character => character != '?');
        return string.Concat(query.Select(Escape));
    }

    private static string Escape(char character)
    {
        var isVisibleAscii = character is > ' ' and <= '~';
        return isVisibleAscii ? $"{character}" : $"%{(byte)character:X2}";
    }

    private HostString AddressOf(MasterStatus master, HttpContext context)
    {
        if (services.Addresses.Of(context) is not { } own)
        {
            return new HostString(services.Options.Cluster.Hostname, (int)master.Info.Port);
        }

        // Behind mapped ports a master knows only the port that the client has used.
        var port = master.Number == services.Master ? own.Port : (int)master.Info.Port;
        return new HostString(own.Host, port);
    }

    private static string LocationOf(
        string scheme, HostString leader, string rest, BadLocation? flaw) => flaw switch
        {
            BadLocation.NoScheme => leader.ToUriComponent(),
            BadLocation.WrongScheme when scheme == Uri.UriSchemeHttps => $"http://{leader}{rest}",
            BadLocation.WrongScheme => $"https://{leader}{rest}",
            BadLocation.WrongPort => $"//{new HostString(leader.Host)}:0{rest}",
            BadLocation.UnknownHost => $"//{UnknownHost}:{leader.Port}{rest}",
            BadLocation.Empty => "",
            _ => $"//{leader}{rest}",
        };
}
