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
}
