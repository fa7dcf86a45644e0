using System.Text;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Logging.Abstractions;

namespace MesosMock.Tests.Server;

/// <summary>The endpoints of a server around a test's cluster, without a socket.</summary>
internal sealed class EndpointHarness : IDisposable
{
    private readonly TestCluster _cluster;
    private readonly ClusterLoop _loop;
    private readonly EndpointMap _endpoints;
    private readonly EndpointMap _agentEndpoints;

    public EndpointHarness(TestCluster cluster, string? logFile = null, TimeProvider? time = null)
    {
        _cluster = cluster;
        time ??= new FakeTimeProvider();
        Journal = new JournalStore(1000, null, time);
        var fault = new TaskCompletionSource<Exception>();
        var hub = new StreamHub(NullLogger.Instance);
        var clock = new SimulationClock(time, cluster.Now, 1);
        var waits = new PendingWaits(Journal);
        _loop = new ClusterLoop(cluster.Cluster, clock, hub, fault, null, waits);
        var services = new EndpointServices
        {
            ClusterId = "cluster",
            Urls = new(new()),
            Loop = _loop,
            Hub = hub,
            Streams = new(TimeSpan.FromSeconds(15), 1 << 20, time, fault, NullLogger.Instance)
            {
                Traffic = Traffic,
            },
            Hosts = new("localhost"),
            Bodies = new RequestBodyReader(8 << 20, NullLogger.Instance),
            Journal = Journal,
            Notes = new(hub, NullLogger.Instance, time),
            Waits = waits,
            Stopping = CancellationToken.None,
            Options = new() { Cluster = cluster.Simulator.Options, LogFile = logFile },
            Logger = NullLogger.Instance,
        };
        _endpoints = EndpointTable.Create(services);
        _agentEndpoints = AgentEndpointTable.Create(services);
    }

    /// <summary>The calls and events that are kept once a reader starts watching the
    /// traffic.</summary>
    public TrafficLog Traffic { get; } = new(new FakeTimeProvider());

    public JournalStore Journal { get; }

    /// <summary>The id of the first agent; null if the master has given it its id.</summary>
    public string? AgentId { get; init; }

    public void Dispose()
    {
        _loop.Dispose();
        Journal.Dispose();
    }

    /// <summary>Makes an HTTP request, and replaces the master's id with <c>M</c> in the response
    /// body.</summary>
    public Task<(int Status, string Body)> AskAsync(
        string target, string method = "GET", string body = "") =>
        AskAsync(_endpoints, new DefaultHttpContext(), target, method, body);

    /// <summary>Reads a streaming response until the client disconnects.</summary>
    public Task StreamAsync(string target, CancellationToken leave) =>
        AskAsync(_endpoints, new DefaultHttpContext { RequestAborted = leave }, target, "GET", "");

    /// <summary>Makes an HTTP request as an authenticated principal; with a JSON body it is an API
    /// call.</summary>
    public Task<(int Status, string Body)> AskAsAsync(
        string principal, string target, string body = "", string? method = null)
    {
        var context = new DefaultHttpContext();
        context.Features.Set(new Principal(principal));
        context.Request.ContentType = "application/json";
        return AskAsync(
            _endpoints, context, target, method ?? (body.Length > 0 ? "POST" : "GET"), body);
    }

    /// <summary>Makes an HTTP request to the first agent; with a body it is an agent API
    /// call.</summary>
    public Task<(int Status, string Body)> AskAgentAsync(
        string target, string body = "", params (string Name, string Value)[] headers)
    {
        var context = new DefaultHttpContext();
        context.Features.Set(new AgentConnection(AgentId ?? _cluster.AgentId(0).Value));
        if (body.Length > 0)
        {
            context.Request.ContentType = "application/json";
        }

        foreach (var (name, value) in headers)
        {
            context.Request.Headers[name] = value;
        }

        return AskAsync(_agentEndpoints, context, target, body.Length > 0 ? "POST" : "GET", body);
    }

    private async Task<(int Status, string Body)> AskAsync(
        EndpointMap endpoints,
        DefaultHttpContext context,
        string target,
        string method,
        string body)
    {
        var request = Encoding.UTF8.GetBytes(
            body.Replace("M-", _cluster.Cluster.MasterId + "-", StringComparison.Ordinal));
        context.Request.Method = method;
        context.Request.ContentLength = request.Length;
        context.Request.Body = new MemoryStream(request);
        target = target.Replace("/M-", $"/{_cluster.Cluster.MasterId}-", StringComparison.Ordinal);
        target = target.Replace("=M-", $"={_cluster.Cluster.MasterId}-", StringComparison.Ordinal);
        context.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget = target;
        var query = target.IndexOf('?', StringComparison.Ordinal);
        context.Request.QueryString = new(query < 0 ? "" : target[query..]);
        context.Request.Path = query < 0 ? target : target[..query];
        Assert.True(RequestPath.TryRead(target, out var path));
        using var answer = new MemoryStream();
        context.Response.Body = answer;

        await endpoints.Find(path)!.HandleAsync(context);

        await context.Response.BodyWriter.CompleteAsync();
        var text = Encoding.UTF8.GetString(answer.ToArray());
        return (context.Response.StatusCode, _cluster.Short(text));
    }
}
