using System.Text.Json;

namespace MesosMock.EndToEndTests.Demo;

/// <summary>Tests the demo framework's behaviour, apart from surviving faults.</summary>
public sealed class DemoMannersTests
{
    [Fact]
    public async Task The_demo_moves_tasks_off_an_agent_scheduled_for_maintenance()
    {
        await using var world = await DemoWorld.StartAsync();
        await world.RecoverAsync(world.MissingAsync);
        Assert.NotEqual(0, await TasksOnAsync(world, "-S0"));

        await world.OperateAsync(
            """
            {"type":"UPDATE_MAINTENANCE_SCHEDULE","update_maintenance_schedule":{"schedule":
            {"windows":[{"machine_ids":[{"hostname":"mesos-agent-0","ip":"10.0.0.1"}],
            "unavailability":{"start":{"nanoseconds":1}}}]}}}
            """);

        await world.RecoverAsync(async () =>
            await TasksOnAsync(world, "-S0") is var tasks && tasks > 0
                ? $"{tasks} tasks are still there"
                : await world.MissingAsync());
    }

    [Fact]
    public async Task A_removed_demo_framework_subscribes_again_with_a_new_id()
    {
        await using var world = await DemoWorld.StartAsync();
        await world.RecoverAsync(world.MissingAsync);
        var before = await IdsAsync(world);

        await world.Control.DoAsync("frameworks remove all");

        await world.RecoverAsync(async () => (await IdsAsync(world)).Except(before).Any()
            ? await world.MissingAsync()
            : "there is no new framework");
    }

    [Theory]
    [InlineData(null, false)]
    [InlineData("f-1", true)]
    public void The_demo_gives_up_a_slow_subscription_only_if_that_cannot_register_it_twice(
        string? id, bool givesUp)
    {
        var clock = new TestClock();
        List<string> log = [];
        using var http = new HttpClient(new SilentMaster());
        var options = new DemoOptions { Master = new("http://127.0.0.1:1") };
        using var subscription = new MesosMock.Demo.Subscription(
            options, http, new(clock, () => 1), (_, _, _) => { }, log.Add);
        subscription.FrameworkId = id;
        subscription.Tick();

        clock.Advance(TimeSpan.FromSeconds(30));
        subscription.Tick();

        Assert.Equal(givesUp, log.Contains("disconnected: no SUBSCRIBED came"));
    }

    /// <summary>A tick between the events would launch on the offer that is rescinded.</summary>
    [Theory]
    [InlineData("")]
    [InlineData("3\nbad")]
    [InlineData("no length")]
    public async Task The_demo_handles_all_events_that_have_arrived_before_its_next_tick(string end)
    {
        string[] events =
        [
            """{"type":"SUBSCRIBED","subscribed":{"framework_id":{"value":"f-1"}}}""",
            """{"type":"UPDATE"}""",
            """{"type":"RESCIND"}""",
        ];
        var stream = string.Concat(events.Select(one => $"{one.Length}\n{one}")) + end;
        using var http = new HttpClient(new MasterThatSends(stream));
        using var stop = new CancellationTokenSource(Patience.Max);
        var loop = new MesosMock.Demo.EventLoop(new TestClock(), () => 1);
        List<string> handled = [];
        using var subscription = new MesosMock.Demo.Subscription(
            new() { Master = new("http://127.0.0.1:1") }, http, loop, OnEvent, _ => { });

        await Assert.ThrowsAnyAsync<OperationCanceledException>(
            () => loop.RunAsync(subscription.Tick, stop.Token));

        Assert.Equal(["SUBSCRIBED", "UPDATE", "RESCIND", "tick"], handled);

        void OnEvent(string type, JsonElement message, MesosMock.Demo.MesosApi.Outbox outbox)
        {
            handled.Add(type);
            if (type == "UPDATE")
            {
                loop.Post(() => handled.Add("tick"));
            }
            else if (type == "RESCIND")
            {
                loop.Post(stop.Cancel);
            }
        }
    }

    private static async Task<int> TasksOnAsync(DemoWorld world, string agent) =>
        (await world.StateAsync("agents")).GetProperty("agents").EnumerateArray()
            .Where(one => one.GetProperty("id").GetString()!.EndsWith(
                agent, StringComparison.Ordinal))
            .Sum(one => one.GetProperty("tasks").GetInt32());

    private static async Task<string[]> IdsAsync(DemoWorld world) =>
        [
            .. (await world.StateAsync("frameworks")).GetProperty("frameworks").EnumerateArray()
                .Select(one => one.GetProperty("id").GetString()!),
        ];

    private sealed class MasterThatSends(string stream) : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken) =>
            Task.FromResult(new HttpResponseMessage { Content = new StringContent(stream) });
    }

    private sealed class SilentMaster : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken) =>
            new TaskCompletionSource<HttpResponseMessage>().Task.WaitAsync(cancellationToken);
    }
}
