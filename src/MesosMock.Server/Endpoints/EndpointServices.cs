using System.Collections.Concurrent;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace MesosMock.Server.Endpoints;

internal sealed record EndpointServices
{
    public required ClusterLoop Loop { get; init; }

    public required StreamHub Hub { get; init; }

    public required StreamContext Streams { get; init; }

    /// <summary>The host names that requests to this listener may use.</summary>
    public required HostCheck Hosts { get; init; }

    /// <summary>The host names that requests to masters and agents may use.</summary>
    public HostCheck MesosHosts => field ??= new(
    [
        Options.Cluster.Hostname,
        .. Options.ControlHosts,
        .. ServerCertificates.AgentNamesOf(Options.Cluster),
    ]);

    public PageGuard Pages
    {
        get => field ??= new(MesosHosts, ControlAccess, Options.IsJsonpEnabled);
        private init;
    }

    public Authenticator Authenticator => field ??= new(Options.Authentication, Streams.Time);

    public ControlAccess ControlAccess
    {
        get => field ??= new(Options.ControlToken, Authenticator);
        private init;
    }

    public required RequestBodyReader Bodies { get; init; }

    public required JournalStore Journal { get; init; }

    public TestEvidence Evidence { get; } = new();

    public TrafficLog Traffic => Streams.Traffic;

    public required RequestNotes Notes { get; init; }

    public WriteFailures WriteFailures { get; init; } = new();

    public required PendingWaits Waits { get; init; }

    public required CancellationToken Stopping { get; init; }

    public ClusterEnd End { get; } = new();

    public required MasterServerOptions Options { get; init; }

    /// <summary>See <see cref="SharedCluster"/>.</summary>
    public required string ClusterId { get; init; }

    /// <summary>The id of the cluster that will replace this one.</summary>
    public string NextClusterId { get; } = Guid.NewGuid().ToString("N");

    /// <summary>The numbers of the fault rules that came through the control API.</summary>
    public ConcurrentDictionary<int, bool> RulesOfClients { get; } = new();

    public required ListenerUrls Urls { get; init; }

    public RepeatedRequests Repeats { get; init; } = new();

    /// <summary>False at a listener for the control API alone.</summary>
    public bool IsAtMaster { get; private init; } = true;

    public required ILogger Logger { get; init; }

    /// <summary>The number of the master whose endpoints these are, from 1.</summary>
    public int Master { get; private init; } = 1;

    public MasterStatus OwnStatus => Loop.Masters.All[Master - 1];

    /// <summary>The Mesos version that the master reports.</summary>
    public string Version => Options.Cluster.Version;

    public AdvertisedAddresses Addresses => new(Options.Cluster);

    public VirtualFiles Files => field ??= VirtualFiles.Of(Options);

    /// <summary>Whether a request has reached a master that only thinks it leads.</summary>
    public bool IsAtDeposed(HttpContext context) => Options.Cluster.FollowerPorts.Count > 0
        && context.Features.Get<MasterStatus>()?.State == MasterState.Deposed;

    /// <summary>Posts a request's command to the cluster's loop. If the master that got the request
    /// has ended, the connection breaks instead.</summary>
    public async ValueTask<CallReply> PostAsync(HttpContext context, Command command)
    {
        var reply = await Loop.PostAsync(command, MasterLifetime.Of(context));
        if (ReferenceEquals(reply.Content, MasterLifetime.NoAnswer.Content))
        {
            context.Abort();
        }

        return reply;
    }

    /// <summary>A source that is cancelled when the client is gone, the server stops, or its
    /// cluster is replaced.</summary>
    public CancellationTokenSource CreateStop(HttpContext context) => CancellationTokenSource
        .CreateLinkedTokenSource(context.RequestAborted, Stopping, End.Token);

    /// <summary>A copy of the endpoint services for a listener of the control API, which has its
    /// own token.</summary>
    public EndpointServices OfControlListener(string? token)
    {
        var access = new ControlAccess(token, Authenticator);
        var pages = new PageGuard(Hosts, access, Options.IsJsonpEnabled);
        return this with { ControlAccess = access, Pages = pages, IsAtMaster = false };
    }

    /// <summary>A copy of the endpoint services for another master, which has its own
    /// port.</summary>
    public EndpointServices OfMaster(int number, int port) => this with
    {
        Master = number,
        Options = Options with { Cluster = Options.Cluster with { Port = port } },
    };
}
