using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Endpoints;

/// <summary>
/// Finds the endpoint of a path by libprocess's rules (3rdparty/libprocess/src/process.cpp,
/// ProcessManager::handle and ProcessBase::consume): a first segment that names no process means
/// the master's or the agent's, and the longest parent path that has an endpoint gets the request.
/// </summary>
internal sealed class EndpointMap
{
    private static readonly HashSet<string> WithOldName =
    [
        "/master/state", "/master/tasks", "/master/roles", "/files/browse", "/files/debug",
        "/files/download", "/files/read", $"/{WireNames.AgentProcess}/state",
        $"/{WireNames.AgentProcess}/monitor/statistics",
    ];

    private readonly string _main;
    private readonly Dictionary<string, ServedEndpoint> _endpoints = [];
    private readonly Dictionary<string, ServedEndpoint>.AlternateLookup<ReadOnlySpan<char>> _lookup;
    private readonly ServedEndpoint _unknown;
    private readonly HashSet<string> _processes = [];
    private readonly HashSet<string>.AlternateLookup<ReadOnlySpan<char>> _processLookup;

    /// <summary>Creates the endpoints of a listener.</summary>
    /// <param name="rows">The endpoints.</param>
    /// <param name="services">The services that the endpoints need.</param>
    /// <param name="main">The default process for paths that name no process.</param>
    public EndpointMap(
        IEnumerable<EndpointRow> rows, EndpointServices services, string main = "master")
    {
        _main = main;
        _processes.Add(main);
        _unknown = new(EndpointTable.Unknown, EndpointTable.Unknown.Create(services));
        _lookup = _endpoints.GetAlternateLookup<ReadOnlySpan<char>>();
        _processLookup = _processes.GetAlternateLookup<ReadOnlySpan<char>>();
        var reads = new ReadGuard(services);
        foreach (var row in rows)
        {
            var handler = reads.Guard(row, row.Create(services));
            _endpoints.Add(row.Path, new ServedEndpoint(row, handler));
            _processes.Add(FirstSegment(row.Path).ToString());
            if (MesosVersions.HasOldNames(services.Version) && WithOldName.Contains(row.Path))
            {
                _endpoints.Add($"{row.Path}.json", _endpoints[row.Path]);
            }
        }

        // Nearly all calls come to these paths, which name no process.
        foreach (var path in ApiPaths.All)
        {
            _endpoints[path] = Find(path);
        }
    }

    /// <summary>Finds the endpoint for a raw request path, which still has its percent
    /// escapes.</summary>
    public ServedEndpoint Find(string path)
    {
        if (_endpoints.TryGetValue(path, out var exact))
        {
            return exact;
        }

        if (path.Contains("/..", StringComparison.Ordinal))
        {
            return _unknown;
        }

        // See ControlPath.
        if (path.Contains($"{ControlEndpoint.Path}/", StringComparison.Ordinal)
            && !path.StartsWith("//", StringComparison.Ordinal)
            && _endpoints.TryGetValue(ControlEndpoint.Path, out var control))
        {
            return control;
        }

        // A master skips slashes before an endpoint's name, but not before a libprocess process
        // name. It percent-decodes only the process name.
        var first = FirstSegment(path);
        var process = first.Contains('%') ? Uri.UnescapeDataString(first) : first;
        if (!_processLookup.Contains(process))
        {
            return FindLongestPrefix($"/{_main}/{path.AsSpan().TrimStart('/')}");
        }

        if (path.StartsWith("//", StringComparison.Ordinal))
        {
            return _unknown;
        }

        var processEnd = "/".Length + first.Length;
        var name = path.AsSpan(processEnd);

        return FindLongestPrefix($"/{process}/{name.TrimStart('/')}");
    }

    /// <summary>Finds the endpoint that serves a path, or else the path's nearest parent.</summary>
    private ServedEndpoint FindLongestPrefix(ReadOnlySpan<char> path)
    {
        while (path.Length > 0)
        {
            if (_lookup.TryGetValue(path, out var endpoint))
            {
                return endpoint;
            }

            path = path[..path.LastIndexOf('/')];
        }

        return _unknown;
    }

    private static ReadOnlySpan<char> FirstSegment(ReadOnlySpan<char> path)
    {
        var segment = path.TrimStart('/');
        var end = segment.IndexOf('/');
        return end < 0 ? segment : segment[..end];
    }
}

internal sealed class ServedEndpoint(EndpointRow row, RequestDelegate handle)
{
    public EndpointRow Row => row;

    /// <summary>The endpoint's realm at a master; null if it never asks for credentials.</summary>
    public Realm? Realm { get; } = RealmOf(row.Path);

    /// <summary>Answers a request: with 405 if the endpoint does not allow its method.</summary>
    public Task HandleAsync(HttpContext context) => row.Allows(context.Request.Method)
        ? handle(context)
        : PlainResponse.SendMethodNotAllowed(context, row.Methods);

    private static Realm? RealmOf(string path) => path switch
    {
        "/master/api/v1/scheduler" => Realm.Scheduler,
        "" or "/" or "/help" or "/master/health" or "/master/redirect" or "/system/stats.json"
            or "/version" or ControlEndpoint.Path or StandInLink.Path => null,
        "/files/browse" or "/files/debug" or "/files/download" or "/files/read" or "/master/flags"
            or "/master/frameworks" or "/master/maintenance/status" or "/master/roles"
            or WireNames.AgentsPath or "/master/state" or "/master/state-summary" or "/master/tasks"
            or "/metrics/snapshot" or PrometheusEndpoint.Path => Realm.ReadOnly,
        _ => Realm.ReadWrite,
    };
}
