using MesosMock.Protocol.V1.Master;

namespace MesosMock.Simulation.Faults;

/// <summary>The read-only requests of a master or an agent: endpoints by their paths without the
/// process, and the calls of the operator API that change nothing, by their names.</summary>
internal static class ReadEndpoints
{
    private const string Master = "master";
    private const string Examples = "endpoints such as state, metrics/snapshot, GET_STATE";

    // These endpoints are written from a snapshot of the cluster.
    private static readonly string[] ClusterViews =
    [
        "state", "state-summary", WireNames.Agents, "tasks", "frameworks", "roles",
        "metrics/snapshot",
        .. NamesOf(
            CallType.GetState, CallType.GetAgents, CallType.GetFrameworks, CallType.GetExecutors,
            CallType.GetOperations, CallType.GetTasks, CallType.GetRoles, CallType.GetMaster,
            CallType.GetMetrics),
    ];

    private static readonly string[] Others =
    [
        "health", "version", "flags", "redirect", "quota", "weights", "maintenance/schedule",
        "maintenance/status", "system/stats.json",
        .. NamesOf(
            CallType.GetHealth, CallType.GetFlags, CallType.GetVersion, CallType.GetLoggingLevel,
            CallType.GetMaintenanceStatus, CallType.GetMaintenanceSchedule, CallType.GetWeights,
            CallType.GetQuota, CallType.ListFiles, CallType.ReadFile),

        // Only agents have these endpoints.
        "containers", "monitor/statistics", "GET_CONTAINERS",
    ];

    /// <summary>The names of all read-only endpoints, those that show the cluster first.</summary>
    public static IReadOnlyList<string> All { get; } = [.. ClusterViews, .. Others];

    /// <summary>The name of the endpoint at a path.</summary>
    /// <param name="path">Such as <c>/master/state</c>.</param>
    /// <returns>The name; null if the path is not a read-only endpoint.</returns>
    public static string? OfPath(string path)
    {
        return Find(All, path);
    }

    /// <summary>The endpoint name of a read-only operator call.</summary>
    /// <returns>The name; null if the call changes something.</returns>
    public static string? OfCall(CallType call)
    {
        var name = EnumNames<CallType>.Name(call);
        return All.Contains(name) ? name : null;
    }

    /// <summary>Whether an endpoint is written from a snapshot of the cluster.</summary>
    internal static bool ShowsCluster(string endpoint) => ClusterViews.Contains(endpoint);

    /// <summary>A fault parameter that lists read-only endpoints; an empty list means
    /// all.</summary>
    internal static TypedParameter<IReadOnlyList<string>> Parameter(bool ofCluster)
    {
        IReadOnlyList<string> known = ofCluster ? ClusterViews : All;
        var knownText = string.Join(", ", known);
        var nameType = new TextType<string>(knownText, ReadName) { Words = known };
        var allowed = $"\"\" for all, or some of {nameType.Allowed}";
        var listType = TextTypes.List(nameType, allowed, StringSplitOptions.RemoveEmptyEntries) with
        {
            Brief = $"\"\" for all, or {Examples}",
            Nearest = nameType.Nearest,
        };
        var help = ofCluster
            ? "The endpoints to affect, of those that show the cluster."
            : "The endpoints to affect.";
        return new("endpoint", "words", Default: "", listType, help) { ValuesOnPage = Examples };

        string? ReadName(string text, out string value)
        {
            var found = Find(known, text);
            value = found ?? text;
            return found is null ? $"\"{text}\" is unknown" : null;
        }
    }

    /// <summary>Finds a read-only endpoint by name; forms such as <c>/master/state</c> and
    /// <c>state.json</c> are accepted.</summary>
    private static string? Find(IReadOnlyList<string> known, string text)
    {
        var name = text.TrimStart('/');
        var parts = name.Split('/', 2);
        var startsWithProcess = parts[0] is Master or WireNames.AgentProcess;
        if (startsWithProcess && parts.Length == 2)
        {
            name = parts[1];
        }

        var exact = known.FirstOrDefault(
            candidate => candidate.Equals(name, StringComparison.OrdinalIgnoreCase));
        return exact ?? known.FirstOrDefault(candidate => $"{candidate}.json" == name);
    }

    private static IEnumerable<string> NamesOf(params CallType[] calls) =>
        calls.Select(EnumNames<CallType>.Name);
}
