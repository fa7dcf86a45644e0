using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Endpoints;

/// <summary>Applies the master's ACLs to requests that are answered outside the simulator. These
/// ACLs do not apply to agents, which have their own in Mesos.</summary>
internal sealed class AccessGuard(EndpointServices services)
{
    private readonly Authorizer? _authorizer = Authorizer.Of(services.Options.Cluster);

    public bool HasAcls => _authorizer is not null;

    /// <summary>Responds with 403 and the same text as a real master.</summary>
    public static Task ForbidAsync(HttpContext context) =>
        PlainResponse.SendReply(context, Authorizer.Forbidden);

    /// <summary>Authorizes a request. A refusal is logged, since the caller gets no
    /// reason.</summary>
    public bool Allows(HttpContext context, AclAction action, string? value = null)
    {
        var isAtAgent = context.Features.Get<AgentConnection>() is not null;
        if (_authorizer is null || isAtAgent)
        {
            return true;
        }

        var refusal = _authorizer.Refuse(Principal.Of(context), action, value);
        if (refusal is null)
        {
            return true;
        }

        services.Logger.MasterWarns(refusal);
        return false;
    }

    /// <summary>Authorizes a request for a file (src/files/files.cpp,
    /// FilesProcess::authorize).</summary>
    public bool AllowsFile(HttpContext context, string path)
    {
        if (!HasAcls || !services.Files.Attached.ContainsKey(VirtualFiles.MasterLog))
        {
            return true;
        }

        var isLog = path == VirtualFiles.MasterLog
            || path.StartsWith($"{VirtualFiles.MasterLog}/", StringComparison.Ordinal);
        return !isLog || Allows(context, AclAction.AccessMesosLogs);
    }

    public ViewRights RightsOf(HttpContext context) =>
        _authorizer is null ? ViewRights.All : ViewRights.Of(_authorizer, Principal.Of(context));

    /// <summary>The part of a snapshot that the sender of a request may see.</summary>
    public ClusterView ViewFor(HttpContext context, ClusterView current)
    {
        var view = services.Addresses.Adapt(context, ReadGuard.ViewFor(context, current));
        return HasAcls ? view with { Rights = RightsOf(context) } : view;
    }
}
