using System.Globalization;
using System.Text;
using Microsoft.AspNetCore.Http;

namespace MesosMock.Server.Endpoints;

/// <summary>
/// <c>/metrics/snapshot</c> (3rdparty/libprocess/src/metrics/metrics.cpp): names and numbers,
/// sorted. They are ready at once, so a timeout is only validated.
/// </summary>
internal sealed class MetricsSnapshotEndpoint(EndpointServices services)
{
    private readonly AccessGuard _access = new(services);

    public async Task HandleAsync(HttpContext context)
    {
        if (!_access.Allows(context, AclAction.GetEndpoints, "/metrics/snapshot"))
        {
            await AccessGuard.ForbidAsync(context);
            return;
        }

        if (FindProblem(context) is { } problem)
        {
            await PlainResponse.SendText(context, StatusCodes.Status400BadRequest, problem);
            return;
        }

        var current = await services.Loop.ReadAsync(cluster => cluster.Metrics);
        var groups = ReadGuard.MetricsFor(context, current);
        var all = groups.Concat(HostMetrics.Read());
        await JsonStream.SendObjectAsync(context, async (_, stream) =>
        {
            foreach (var (prefix, name, value) in MetricGroup.Sort(all))
            {
                stream.Write((ref json) =>
                {
                    json.Key(prefix, name);
                    json.Number(value);
                });
                await stream.FlushAsync();
            }
        });
    }

    /// <summary>The error in the request's <c>timeout</c> parameter; null if there is
    /// none.</summary>
    public static string? FindProblem(HttpContext context)
    {
        if (RequestQuery.Of(context)["timeout"] is not { } timeout)
        {
            return null;
        }

        var problem = DurationWord.Read(timeout, out _);
        return problem is null ? null : $"Invalid timeout '{timeout}': {problem}.\n";
    }
}

/// <summary>
/// <c>/metrics</c>: the mock's own metrics for Prometheus. A master has no such endpoint; its
/// metrics are at <c>/metrics/snapshot</c>.
/// </summary>
internal sealed class PrometheusEndpoint(EndpointServices services)
{
    /// <summary>The path of the Prometheus endpoint. Paths below it are Mesos endpoints or
    /// unknown.</summary>
    public const string Path = "/metrics";

    public async Task HandleAsync(HttpContext context)
    {
        if (RequestPath.Of(context) is not (Path or $"{Path}/"))
        {
            await PlainResponse.SendNotFound(context);
            return;
        }

        var figures = await services.Loop.ReadAsync(cluster => cluster.Figures);
        var text = new PrometheusText();
        text.Metric("mesosmock_build_info", "Always 1; the label says which version it claims.");
        text.Sample("version", services.Version, 1);
        text.Metric(
            "mesosmock_speed_ratio",
            "Simulated seconds per real second.",
            figures.Speed);
        ClusterMetrics.Write(figures, text);
        ServerMetrics.Write(services.Loop.Figures, services.Hub, text);
        ProcessMetrics.Write(text);
        var body = Encoding.UTF8.GetBytes(text.ToString());
        await PlainResponse.SendAsync(
            context, StatusCodes.Status200OK, PrometheusText.ContentType, body);
    }
}

/// <summary>
/// Metrics of the computer in `/metrics/snapshot` (3rdparty/libprocess/include/process/system.hpp).
/// </summary>
internal static class HostMetrics
{
    /// <summary>Reads those system metrics of this computer that are currently available.</summary>
    public static IEnumerable<MetricGroup> Read()
    {
        var host = HostProbe.Read();
        yield return MetricGroup.Of("system/cpus_total", host.Processors);
        if (host.Load is { } load)
        {
            yield return MetricGroup.Of("system/load_1min", load.Minute1);
            yield return MetricGroup.Of("system/load_5min", load.Minute5);
            yield return MetricGroup.Of("system/load_15min", load.Minute15);
        }

        if (host is { MemoryTotal: { } total, MemoryFree: { } free })
        {
            yield return MetricGroup.Of("system/mem_total_bytes", total);
            yield return MetricGroup.Of("system/mem_free_bytes", free);
        }
    }
}

/// <summary>
/// The computer that the mock runs on (3rdparty/stout/include/stout/os.hpp: loadavg, cpus, memory).
/// Values that are not available are null, as on a computer without <c>/proc</c>.
/// </summary>
/// <param name="Load">Load averages over 1, 5 and 15 minutes.</param>
/// <param name="Processors">Number of processors.</param>
/// <param name="MemoryTotal">Bytes.</param>
/// <param name="MemoryFree">Bytes.</param>
internal sealed record HostProbe(
    (double Minute1, double Minute5, double Minute15)? Load,
    int Processors,
    long? MemoryTotal,
    long? MemoryFree)
{
    private const string LoadFile = "/proc/loadavg";
    private const string MemoryFile = "/proc/meminfo";

    public static HostProbe Read()
    {
        var memory = File.Exists(MemoryFile) ? File.ReadAllLines(MemoryFile) : null;
        return new(
            ReadLoad(),
            Environment.ProcessorCount,
            BytesOf("MemTotal:", memory),
            BytesOf("MemFree:", memory));
    }

    private static (double Minute1, double Minute5, double Minute15)? ReadLoad()
    {
        if (!File.Exists(LoadFile))
        {
            return null;
        }

        var fields = File.ReadAllText(LoadFile).Split(' ');
        return (Number(fields[0]), Number(fields[1]), Number(fields[2]));
    }

    private static long? BytesOf(string name, string[]? lines)
    {
        if (lines is null)
        {
            return null;
        }

        // A line looks like "MemTotal:  16384 kB".
        var kilobytes = lines
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .Where(fields => fields[0] == name)
            .Sum(fields => (long)Number(fields[1]));
        return kilobytes * 1024;
    }

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);
}
