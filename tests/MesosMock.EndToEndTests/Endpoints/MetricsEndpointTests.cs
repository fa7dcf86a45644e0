using System.Text.Json;

namespace MesosMock.EndToEndTests.Endpoints;

/// <summary>Tests A master's metrics, and the mock's own.</summary>
public sealed class MetricsEndpointTests(RunningMaster master) : IClassFixture<RunningMaster>
{
    [Fact]
    [Trait("Fact", "E-075, E-078, E-080, E-081, E-084")]
    public async Task The_metrics_snapshot_is_sorted_and_complete_from_the_first_request()
    {
        using var client = await Subscriber.SubscribeAsync(master.Port);

        var metrics = await SnapshotAsync("/metrics/snapshot?timeout=5secs");

        Assert.Equal(metrics.Keys.Order(StringComparer.Ordinal), metrics.Keys);
        Assert.Equal(1, metrics["master/elected"]);
        Assert.Equal(2, metrics["master/slaves_active"]);
        Assert.Equal(128, metrics["master/cpus_total"]);
        Assert.Equal(0, metrics["master/cpus_percent"]);
        Assert.Equal(0, metrics["master/slave_shutdowns_scheduled"]);
        Assert.Equal(0, metrics["master/operations/reserve/total"]);
        Assert.True(metrics["master/messages_register_framework"] >= 1);
        Assert.True(metrics["system/cpus_total"] >= 1);
        Assert.Equal(0, metrics["registrar/state_store_ms/p9999"]);
    }

    [Fact]
    [Trait("Fact", "E-076")]
    public async Task A_metrics_snapshot_request_with_an_invalid_timeout_gets_400()
    {
        var response = await RawConnection.AskAsync(
            master.Port, "GET", "/metrics/snapshot?timeout=foo");

        Assert.Equal(400, response.Status);
        Assert.StartsWith("Invalid timeout 'foo': ", response.Body, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_metrics_of_the_mock_itself_are_served_for_Prometheus()
    {
        using var client = await Subscriber.SubscribeAsync(master.Port);
        var response = await RawConnection.AskAsync(master.Port, "GET", "/metrics");

        Assert.Equal(
            "text/plain; version=0.0.4; charset=utf-8", response.Header("Content-Type"));
        var lines = response.Body.Split('\n');
        Assert.Contains(
            lines, line => Value(line, "mesosmock_calls_total{type=\"SUBSCRIBE\"}") > 0);
        Assert.Contains(
            lines, line => Value(line, "mesosmock_events_total{type=\"OFFERS\"}") > 0);
        Assert.Contains("mesosmock_agents{status=\"registered\"} 2", lines);
        Assert.Contains("mesosmock_fault_fired_total{fault=\"conn.reset\"} 0", lines);
        Assert.Contains("mesosmock_acknowledgement_seconds_bucket{le=\"+Inf\"} 0", lines);
        Assert.Contains(lines, line => Value(line, "mesosmock_streams") >= 1);
        Assert.Contains(lines, line => Value(line, "mesosmock_loop_commands_total") >= 1);
        Assert.Contains(lines, line => Value(line, "process_cpu_seconds_total") > 0);
    }

    private static double? Value(string line, string name) =>
        line.StartsWith(name + " ", StringComparison.Ordinal)
            ? double.Parse(line[(name.Length + 1)..])
            : null;

    private async Task<Dictionary<string, double>> SnapshotAsync(string path)
    {
        var response = await RawConnection.AskAsync(master.Port, "GET", path);
        Assert.Equal(200, response.Status);
        return JsonSerializer.Deserialize<Dictionary<string, double>>(response.Body)!;
    }
}
