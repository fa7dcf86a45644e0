using System.Diagnostics;
using System.Globalization;
using System.Text;

namespace MesosMock.Server.Monitoring;

internal static class ClusterMetrics
{
    public static void Write(ClusterFigures figures, PrometheusText text)
    {
        text.Metric("mesosmock_calls_total", "Calls of schedulers, by type.");
        text.Samples("type", figures.Calls);

        text.Metric("mesosmock_events_total", "Events sent to schedulers, by type.");
        text.Samples("type", figures.Events);

        var latency = figures.AcknowledgementLatency;
        text.Histogram(
            "mesosmock_acknowledgement_seconds",
            "From the first sending of a status update to its acknowledgement, in simulated time.",
            latency.Bounds,
            latency.Counts,
            latency.SumSeconds);

        text.Metric("mesosmock_tasks", "Tasks that live or are unreachable, by state.");
        text.Samples("state", figures.Tasks);

        text.Metric("mesosmock_task_ends_total", "Tasks that ended, by terminal state.");
        text.Samples("state", figures.TaskEnds);

        text.Metric(
            "mesosmock_tasks_launched_total", "Tasks that were launched.", figures.TasksLaunched);

        text.Metric("mesosmock_agents", "Agents, by what the master takes them for.");
        text.Samples("status", figures.Agents);

        text.Metric("mesosmock_frameworks", "Frameworks, by whether they have a stream.");
        text.Sample("status", "connected", figures.FrameworksConnected);
        text.Sample("status", "disconnected", figures.FrameworksDisconnected);
        text.Metric(
            "mesosmock_frameworks_subscribed_total",
            "Frameworks that ever subscribed, each counted once.",
            figures.FrameworksSeen);
        text.Metric("mesosmock_offers", "Outstanding offers.", figures.Offers);
        text.Metric(
            "mesosmock_faults_fired_total",
            "How often faults fired; dry runs do not count.",
            figures.FaultsFired);
        text.Metric(
            "mesosmock_fault_fired_total",
            "How often each fault fired; dry runs do not count.");
        text.Samples("fault", figures.FaultsFiredById);

        text.Metric(
            "mesosmock_timers", "What waits for its moment in simulated time.", figures.Timers);
        text.Metric(
            "mesosmock_simulated_timestamp_seconds",
            "Simulated time, in seconds since 1970.",
            figures.UnixSeconds);
    }
}

internal static class ProcessMetrics
{
    public static void Write(PrometheusText text)
    {
        using var process = Process.GetCurrentProcess();
        text.Metric(
            "process_cpu_seconds_total",
            "Processor time that the process used.",
            process.TotalProcessorTime.TotalSeconds);
        text.Metric(
            "process_resident_memory_bytes", "Memory of the process.", process.WorkingSet64);
        text.Metric(
            "process_start_time_seconds",
            "When the process began, in seconds since 1970.",
            new DateTimeOffset(process.StartTime).ToUnixTimeMilliseconds() / 1000.0);
        text.Metric("process_threads", "Threads of the process.", process.Threads.Count);
        text.Metric(
            "dotnet_heap_bytes",
            "Managed memory in use.",
            GC.GetTotalMemory(forceFullCollection: false));
        text.Metric(
            "dotnet_allocated_bytes_total",
            "Managed memory that was ever handed out.",
            GC.GetTotalAllocatedBytes());
        text.Metric("dotnet_collections_total", "Garbage collections, by generation.");
        for (var generation = 0; generation <= GC.MaxGeneration; generation++)
        {
            text.Sample("generation", $"{generation}", GC.CollectionCount(generation));
        }
    }
}

internal static class ServerMetrics
{
    public static void Write(LoopFigures loop, StreamHub hub, PrometheusText text)
    {
        text.Metric(
            "mesosmock_loop_commands_total",
            "Commands and reads that the simulator carried out.",
            loop.Commands);
        text.Metric(
            "mesosmock_loop_ticks_total", "Wake-ups of the simulator by the clock.", loop.Ticks);
        text.Metric(
            "mesosmock_loop_mailbox_commands",
            "Commands and wake-ups that wait for the simulator, the present one included.",
            loop.Waiting);
        text.Metric(
            "mesosmock_loop_lag_seconds",
            "How late the simulator's last wake-up was, in simulated time.",
            loop.LagSeconds);
        text.Metric(
            "mesosmock_loop_lag_seconds_total",
            "How late all wake-ups of the simulator were together, in simulated time.",
            loop.LagSecondsTotal);
        text.Metric("mesosmock_streams", "Open event streams.", hub.Count);
        text.Metric(
            "mesosmock_stream_events_waiting",
            "Events that wait for their encoding, on all streams.",
            hub.EventsWaiting);
    }
}

/// <summary>Writes metrics in Prometheus's text format 0.0.4. All samples of a metric follow its
/// header.</summary>
internal sealed class PrometheusText
{
    public const string ContentType = "text/plain; version=0.0.4; charset=utf-8";

    private readonly StringBuilder _text = new();
    private string _name = "";

    /// <summary>Writes the header of a Prometheus metric: a counter if the name ends in
    /// <c>_total</c>, else a gauge.</summary>
    public void Metric(string name, string help)
    {
        var type = name.EndsWith("_total", StringComparison.Ordinal) ? "counter" : "gauge";
        Begin(name, type, help);
    }

    public void Metric(string name, string help, double value)
    {
        Metric(name, help);
        Write(name, "", value);
    }

    /// <summary>Writes a value of the current metric with a label.</summary>
    public void Sample(string label, string labelValue, double value) =>
        Write(_name, FormatLabel(label, labelValue), value);

    /// <summary>Writes values of the current metric, labelled with an enum's names.</summary>
    public void Samples<T>(string label, IReadOnlyList<KeyValuePair<T, long>> values)
        where T : struct, Enum
    {
        foreach (var (labelValue, value) in values)
        {
            Sample(label, EnumNames<T>.Name(labelValue), value);
        }
    }

    /// <summary>Writes values of the current metric with labels.</summary>
    public void Samples(string label, IReadOnlyList<KeyValuePair<string, long>> values)
    {
        foreach (var (labelValue, value) in values)
        {
            Sample(label, labelValue, value);
        }
    }

    /// <summary>Writes a whole histogram.</summary>
    /// <param name="name">The histogram's name.</param>
    /// <param name="help">The histogram's help text.</param>
    /// <param name="bounds">The upper bounds of the buckets.</param>
    /// <param name="counts">The number of values in each bucket, and above the last.</param>
    /// <param name="sum">The sum of all values.</param>
    public void Histogram(
        string name,
        string help,
        IReadOnlyList<double> bounds,
        IReadOnlyList<long> counts,
        double sum)
    {
        Begin(name, "histogram", help);
        var count = 0L;
        for (var i = 0; i < bounds.Count; i++)
        {
            count += counts[i];
            Write(name + "_bucket", FormatLabel("le", Number(bounds[i])), count);
        }

        count += counts[^1];
        Write(name + "_bucket", FormatLabel("le", "+Inf"), count);
        Write(name + "_sum", "", sum);
        Write(name + "_count", "", count);
    }

    public override string ToString() => _text.ToString();

    private void Begin(string name, string type, string help)
    {
        _name = name;
        _text.Append("# HELP ").Append(name).Append(' ').Append(Escape(help)).Append('\n');
        _text.Append("# TYPE ").Append(name).Append(' ').Append(type).Append('\n');
    }

    private void Write(string name, string labels, double value) =>
        _text.Append(name).Append(labels).Append(' ').Append(Number(value)).Append('\n');

    private static string FormatLabel(string name, string value)
    {
        var pair = $"{name}=\"{Escape(value)}\"";
        return "{" + pair + "}";
    }

    private static string Number(double value) =>
        value.ToString("R", CultureInfo.InvariantCulture);

    private static string Escape(string text) =>
        text.Replace("\\", "\\\\", StringComparison.Ordinal)
            .Replace("\"", "\\\"", StringComparison.Ordinal)
            .Replace("\n", "\\n", StringComparison.Ordinal);
}
