using System.Text.Json;

namespace MesosMock.SystemTests.Clients;

[Trait(Tier.Name, Tier.System)]
public sealed class NodeClientTests
{
    [FactWith("node")]
    public async Task A_scheduler_on_a_stock_Node_client_sees_its_tasks_run_and_finish()
    {
        using var file = new TemporaryFile(Lives.ShortLives);
        await using var mock = await MockProcess.StartAsync($"-config={file.Path}");

        var said = await NodeClient.RunAsync(mock.Port, tasks: 5);

        Assert.Equal(5, said.GetProperty("ended").GetInt32());
        Assert.Empty(said.GetProperty("problems").EnumerateArray());
        Assert.All(said.GetProperty("states").EnumerateObject(), task => Assert.Equal(
            Lives.Good,
            task.Value.EnumerateArray().Select(state => state.GetString())));
    }

    [FactWith("node")]
    public async Task Tasks_of_a_stock_Node_client_fail_until_the_failure_ratio_is_undone()
    {
        await using var mock = await MockProcess.StartAsync("--speed", "3");

        var well = await NodeClient.RunAsync(mock.Port, tasks: 5);
        await ActAsync(mock.Control, "ratio set task_failed=1");
        var failed = await NodeClient.RunAsync(mock.Port, tasks: 5);
        await ActAsync(mock.Control, "undo");
        var wellAgain = await NodeClient.RunAsync(mock.Port, tasks: 5);

        Assert.Equal(Five("TASK_FINISHED"), EndsOf(well));
        Assert.Equal(Five("TASK_FAILED"), EndsOf(failed));
        Assert.Equal(Five("TASK_FINISHED"), EndsOf(wellAgain));
    }

    private static IEnumerable<string> Five(string state) => Enumerable.Repeat(state, 5);

    private static IEnumerable<string?> EndsOf(JsonElement said) =>
        said.GetProperty("states").EnumerateObject()
            .Select(task => task.Value.EnumerateArray().Last().GetString());

    private static async Task ActAsync(RawControl control, string line) =>
        Assert.Equal(200, (await control.ActAsync(line)).Status);
}
