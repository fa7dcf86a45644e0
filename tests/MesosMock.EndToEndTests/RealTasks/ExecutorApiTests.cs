using System.Buffers;
using System.Text;
using MesosMock.Protocol.V1.Executor;
using static MesosMock.EndToEndTests.RealTasks.RealScheduler;

namespace MesosMock.EndToEndTests.RealTasks;

/// <summary>The v1 executor API on the wire. The test makes the calls on behalf of an executor that
/// only sleeps. The responses are those that a real agent of Mesos 1.12 gave.</summary>
public sealed class ExecutorApiTests
{
    private const string Route = "/api/v1/executor";
    private const string Invalid = "Failed to validate Executor::Call: ";
    private const string Subscribe = """ "type":"SUBSCRIBE","subscribe":{} """;
    private const string Uuid = "\"uuid\":\"qL8oBx1hShGLYhvWT8aVaQ==\"";
    private const string Source = "\"source\":\"SOURCE_EXECUTOR\"";
    private const string Running = $"\"state\":\"TASK_RUNNING\",{Source}";

    [LinuxFact(Linux.Processes)]
    public async Task Invalid_executor_calls_get_the_responses_of_a_real_agent()
    {
        await using var scheduler = await LaunchAsync();
        var sender = $"executor x of framework {scheduler.Framework.FrameworkId}";
        (string Body, string Answer)[] cases =
        [
            (CallOf(scheduler, Update($"{Running},{Uuid}")), "403 Executor is not subscribed"),
            (CallOf(scheduler, "\"type\":\"HEARTBEAT\""), "202 "),
            ("{", "400 Failed to parse body into JSON: syntax error at line 1 near: "),
            (CallOf(scheduler, "\"type\":\"SUBSCRIBE\""),
                $"400 {Invalid}Expecting 'subscribe' to be present"),
            (CallOf(scheduler, Subscribe).Replace(scheduler.Framework.FrameworkId, "nobody"),
                "400 Framework cannot be found"),
            (CallOf(scheduler, Subscribe).Replace("\"x\"", "\"y\""),
                "400 Executor cannot be found"),
            (CallOf(scheduler, Update(Running)), $"400 {Invalid}Expecting 'uuid' to be present"),
            (CallOf(scheduler, Update($"{Running},\"uuid\":\"YWJj\"")),
                $"400 {Invalid}Not a valid UUID"),
            (CallOf(scheduler, Update($"{Running},\"uuid\":\"AAAAAAAAAAAAAAAAAAAAAA==\"")),
                $"400 {Invalid}Not a valid UUID"),
            (CallOf(scheduler, Update($"\"state\":\"TASK_RUNNING\",{Uuid}")),
                $"400 {Invalid}Received Call from {sender} with invalid source, expecting "
                    + "'SOURCE_EXECUTOR'"),
            (CallOf(scheduler, Update($"\"state\":\"TASK_STAGING\",{Source},{Uuid}")),
                $"400 {Invalid}Received TASK_STAGING from {sender} which is not allowed"),
            (CallOf(scheduler, Update($$"""{{Running}},{{Uuid}},"executor_id":{"value":"y"}""")),
                $"400 {Invalid}ExecutorID in Call: x does not match ExecutorID in TaskStatus: y"),
        ];

        foreach (var (body, answer) in cases)
        {
            var response = await PostAsync(scheduler, body);
            Assert.Equal(answer, $"{response.Status} {response.Body}");
        }

        var subscribe = CallOf(scheduler, Subscribe);
        Assert.Equal(406, (await PostAsync(scheduler, subscribe, "Accept: text/html")).Status);
        Assert.Equal(405, (await RawConnection.AskAsync(scheduler.AgentPort, "GET", Route)).Status);
    }

    [LinuxTheory(Linux.Processes)]
    [InlineData(WireFormat.Json)]
    [InlineData(WireFormat.Protobuf)]
    internal async Task An_executor_gets_its_task_and_exchanges_messages_with_its_scheduler(
        WireFormat format)
    {
        await using var scheduler = await LaunchAsync();
        using var stream = await SendAsync(scheduler, Subscribe, format, 200);
        var agent = scheduler.Offer.GetProperty("agent_id");
        var ids = $$""" "agent_id":{{agent}},"executor_id":{"value":"x"} """;

        var subscribed = (await ReadAsync(stream, format)).Subscribed;
        Assert.Equal(scheduler.Framework.FrameworkId, subscribed?.FrameworkInfo.Id?.Value);
        Assert.Equal("t", (await ReadAsync(stream, format)).Launch?.Task.TaskId.Value);

        var update = Update($"{Running},{Uuid},\"data\":\"ZA==\"");
        (await SendAsync(scheduler, update, format, 202)).Dispose();
        Assert.Equal(EventType.Acknowledged, (await ReadAsync(stream, format)).Type);
        Assert.Equal("ZA==", (await scheduler.UpdateAsync("TASK_RUNNING")).Text("data"));

        var message = """ "type":"MESSAGE","message":{"data":"dXA="} """;
        (await SendAsync(scheduler, message, format, 202)).Dispose();
        Assert.Equal("dXA=", (await scheduler.NextAsync("MESSAGE")).Text("message", "data"));
        await scheduler.CallAsync($$""" "type":"MESSAGE","message":{ {{ids}},"data":"ZA=="} """);
        Assert.Equal(EventType.Message, (await ReadAsync(stream, format)).Type);

        await scheduler.KillAsync();
        Assert.Equal("t", (await ReadAsync(stream, format)).Kill?.TaskId.Value);
        await scheduler.CallAsync($$""" "type":"SHUTDOWN","shutdown":{ {{ids}} } """);
        Assert.Equal(EventType.Shutdown, (await ReadAsync(stream, format)).Type);
    }

    [LinuxFact(Linux.Processes)]
    public async Task An_executor_stream_has_a_heartbeat_every_half_hour_and_can_end_with_ERROR()
    {
        var clock = new TestClock();
        await using var scheduler = await LaunchAsync(clock);
        using var stream = await SendAsync(scheduler, Subscribe, WireFormat.Json, 200);
        await ReadAsync(stream, WireFormat.Json);
        await ReadAsync(stream, WireFormat.Json);

        clock.Advance(TimeSpan.FromMinutes(30));
        var heartbeat = await ReadAsync(stream, WireFormat.Json);
        await scheduler.Control.DoAsync("tasks disconnect all --error broken");

        Assert.Equal(EventType.Heartbeat, heartbeat.Type);
        Assert.Equal("broken", (await ReadAsync(stream, WireFormat.Json)).Error?.Message);
        Assert.Empty(await stream.ReadChunkBytesAsync());
    }

    private static async Task<RealScheduler> LaunchAsync(TestClock? clock = null)
    {
        var scheduler = await StartAsync(clock: clock);
        await scheduler.LaunchAsync($$"""
            "executor":{"executor_id":{"value":"x"},{{Shell("echo up; exec sleep 9999")}} }
            """);
        await scheduler.WaitForOutputAsync();
        return scheduler;
    }

    private static string Update(string status) =>
        $$$""" "type":"UPDATE","update":{"status":{"task_id":{"value":"t"},{{{status}}} }} """;

    private static string CallOf(RealScheduler scheduler, string rest) => $$"""
        {"framework_id":{"value":"{{scheduler.Framework.FrameworkId}}"},
        "executor_id":{"value":"x"},{{rest}} }
        """;

    private static Task<RawResponse> PostAsync(
        RealScheduler scheduler, string body, params string[] headers) =>
        RawConnection.AskAsync(
            scheduler.AgentPort, "POST", Route, body, [Subscriber.Json, .. headers]);

    private static async Task<RawConnection> SendAsync(
        RealScheduler scheduler, string rest, WireFormat format, int status)
    {
        var json = Encoding.UTF8.GetBytes(CallOf(scheduler, rest));
        Assert.True(WireCodec.TryRead<Call>(json, WireFormat.Json, out var call, out _));
        var body = new ArrayBufferWriter<byte>();
        WireCodec.Write(call, format, body);
        var connection = new RawConnection(scheduler.AgentPort);
        connection.Send("POST", Route, body.WrittenSpan.ToArray(), format == WireFormat.Json
            ? [Subscriber.Json]
            : [Subscriber.Protobuf, Subscriber.AcceptsProtobuf]);
        Assert.StartsWith($"HTTP/1.1 {status} ", await connection.ReadToAsync("\r\n\r\n"));
        return connection;
    }

    private static async Task<Event> ReadAsync(RawConnection stream, WireFormat format)
    {
        var chunk = await stream.ReadChunkBytesAsync();
        var record = chunk[(Array.IndexOf(chunk, (byte)'\n') + 1)..];
        Assert.True(WireCodec.TryRead<Event>(record, format, out var read, out _));
        return read;
    }
}
