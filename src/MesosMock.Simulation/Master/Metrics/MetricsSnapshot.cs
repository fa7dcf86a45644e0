using System.Buffers;
using System.Text;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>All metrics of the cluster for `/metrics/snapshot` and GET_METRICS, unsorted.</summary>
internal static class MetricsSnapshot
{
    public static IReadOnlyList<MetricGroup> Of(Simulator simulator)
    {
        // src/master/metrics.cpp: a framework's metrics are removed when it is forgotten.
        var frameworks = simulator.Options.PublishPerFrameworkMetrics
            ? simulator.FrameworkTable.Known.Concat(simulator.FrameworkTable.Completed)
            : [];
        var all = ConstantMetrics.All
            .Concat(simulator.Metrics.Snapshot())
            .Concat(MasterGauges.Of(simulator))
            .Concat(OperationMetrics.Of(simulator.Metrics))
            .Concat(AllocatorMetrics.Of(simulator))
            .Concat(RoleMetrics.Of(simulator))
            .Concat(Principals(simulator));
        return
        [
            .. all.Select(metric => MetricGroup.Of(metric.Name, metric.Value)),
            .. frameworks.Select(framework => framework.Metrics.Snapshot(framework)),
        ];
    }

    /// <summary>The metrics of a non-leading master, which has counted nothing and knows no agents
    /// or frameworks.</summary>
    public static IReadOnlyList<MetricGroup> OfFollower(Simulator simulator, Instant startedAt)
    {
        var uptime = MetricNames.OfMaster("uptime_secs");
        var empty = new MasterMetrics();
        var metrics = ConstantMetrics.All
            .Concat(empty.Snapshot())
            .Concat(MasterGauges.Of(simulator))
            .Concat(OperationMetrics.Of(empty));
        var groups = new List<MetricGroup>();
        foreach (var metric in metrics)
        {
            var value = metric.Name == uptime ? (simulator.Now - startedAt).TotalSeconds : 0;
            groups.Add(MetricGroup.Of(metric.Name, value));
        }

        return groups;
    }

    /// <summary>The per-principal metrics count only messages of the old scheduler driver, so they
    /// stay at 0.</summary>
    private static IEnumerable<(string Name, double Value)> Principals(Simulator simulator)
    {
        var principals = simulator.FrameworkTable.Known
            .Select(framework => framework.Info.Principal)
            .OfType<string>()
            .Distinct(StringComparer.Ordinal);
        foreach (var principal in principals)
        {
            yield return ($"frameworks/{principal}/messages_received", 0);
            yield return ($"frameworks/{principal}/messages_processed", 0);
        }
    }
}

/// <summary>The names of metrics in `/metrics/snapshot` (src/master/metrics.cpp).</summary>
internal static class MetricNames
{
    private const string Master = "master/";
    private const string ReservedOrUnsafe = "$&+,/:;=?@ \"<>#%{}|\\^~[]`";

    // The characters that need no percent-encoding: all but reserved and unsafe ones (libprocess
    // src/http.cpp, http::encode).
    private static readonly SearchValues<char> Plain = SearchValues.Create(
        [.. Enumerable.Sequence(' ', '\u007f', (char)1).Except(ReservedOrUnsafe)]);

    public static string OfMaster(string name) => Master + name;

    /// <summary>The metric name of a counter: `master/messages_kill_task`. A reason follows after a
    /// slash.</summary>
    public static string OfCounter(MasterCounter counter) =>
        Master + OldName(Snake(counter)).Replace("_reason_", "/reason_", StringComparison.Ordinal);

    /// <summary>The metric name for tasks that reached a terminal state:
    /// `master/tasks_finished`.</summary>
    public static string OfTasks(TaskState state) => $"{Master}tasks_{Snake(state)}";

    /// <summary>A task state as metric names spell it: `task_running`.</summary>
    public static string OfState(TaskState state) => $"task_{Snake(state)}";

    /// <summary>An operation state as metric names spell it: `gone_by_operator`.</summary>
    public static string OfOperationState(OperationState state) =>
        Snake(state).Replace("operation_", "", StringComparison.Ordinal);

    /// <summary>The metric name for tasks that ended, by source and reason; it has Mesos's old word
    /// for agents.</summary>
    public static string OfTaskReason(
        TaskState state, TaskStatusSource source, TaskStatusReason reason) =>
        $"{Master}task_{Snake(state)}/source_{OldName(Snake(source))}"
        + $"/reason_{OldName(Snake(reason))}";

    public static string PrefixOf(string name, FrameworkId id) =>
        $"{Master}frameworks/{Encode(name)}/{id.Value}/";

    /// <summary>Percent-encodes as a master does, which escapes more characters than most encoders,
    /// but not DEL.</summary>
    private static string Encode(string text)
    {
        if (!text.AsSpan().ContainsAnyExcept(Plain))
        {
            return text;
        }

        var encoded = new StringBuilder(text.Length);
        foreach (var unit in Encoding.UTF8.GetBytes(text))
        {
            var character = (char)unit;
            if (Plain.Contains(character))
            {
                encoded.Append(character);
            }
            else
            {
                var escape = $"%{unit:X2}";
                encoded.Append(escape);
            }
        }

        return encoded.ToString();
    }

    private static string OldName(string name) =>
        name.Replace("agent", WireNames.AgentInMetrics, StringComparison.Ordinal);

    /// <summary>The wire name without its prefix in lower case: `gone_by_operator`.</summary>
    public static string Snake<T>(T value)
        where T : struct, Enum => EnumNames<T>.ShortName(value).ToLowerInvariant();
}

/// <summary>Master metrics for which the mock has only constants. Monitoring tools skip a whole
/// group if one name is missing, so all exist from the start.</summary>
internal static class ConstantMetrics
{
    private const string Agent = WireNames.AgentInMetrics;

    private static readonly string[] Zeros =
    [
        "allocator/event_queue_dispatches",
        "allocator/mesos/event_queue_dispatches",
        "master/dropped_messages",
        "master/event_queue_dispatches",
        "master/event_queue_http_requests",
        "master/event_queue_messages",
        "master/http_cache_hits",
        "master/invalid_operation_status_updates",
        "master/messages_authenticate",
        "master/messages_deactivate_framework",
        "master/messages_unregister_framework",
        $"master/messages_update_{Agent}",
        $"master/recovery_{Agent}_removals",
        $"master/{Agent}_shutdowns_canceled",
        $"master/{Agent}_shutdowns_completed",
        $"master/{Agent}_shutdowns_scheduled",
        $"master/{Agent}_unreachable_canceled",
        "registrar/queued_operations",
        "registrar/registry_size_bytes",
        "registrar/state_fetch_ms",
    ];

    private static readonly string[] Timers =
    [
        "allocator/mesos/allocation_run_latency_ms",
        "allocator/mesos/allocation_run_ms",
        "registrar/state_store_ms",
    ];

    // 3rdparty/libprocess/src/metrics/metrics.cpp: the statistics of a timer's window.
    private static readonly string[] Statistics =
    [
        "", "/count", "/max", "/min", "/p50", "/p90", "/p95", "/p99", "/p999", "/p9999",
    ];

    private static readonly string[] Ones =
        ["registrar/log/ensemble_size", "registrar/log/recovered"];

    public static IEnumerable<(string Name, double Value)> All =>
        Zeros.Concat(TimerStatistics).Select(name => (name, 0.0))
            .Concat(Ones.Select(name => (name, 1.0)));

    private static IEnumerable<string> TimerStatistics =>
        from timer in Timers
        from statistic in Statistics
        select timer + statistic;
}
