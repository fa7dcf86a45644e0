namespace MesosMock.EndToEndTests.Control;

/// <summary>Tests the control API with the setting <c>[control] read_only</c>.</summary>
public sealed class ReadOnlyTests
{
    private const string Actions = "/mesosmock/v1/actions";

    [Theory]
    [InlineData("POST", Actions, """{"action":"agents kill all"}""", 403)]
    [InlineData("POST", Actions, """{"action":"time","targets":"pause"}""", 403)]
    [InlineData("POST", "/api/v1", """{"type":"REMOVE_QUOTA","remove_quota":{"role":"r"}}""", 403)]
    [InlineData("POST", "/teardown", "frameworkId=1", 403)]
    [InlineData("PUT", "/weights", """[{"role":"r","weight":2}]""", 403)]
    [InlineData("DELETE", "/quota/r", "", 403)]
    [InlineData("POST", "/maintenance/schedule", "{}", 403)]
    [InlineData("GET", "/logging/toggle?level=1&duration=1secs", "", 403)]
    [InlineData("POST", Actions, """{"action":"fault list"}""", 200)]
    [InlineData("POST", "/mesosmock/v1/wait", """{"expr":"count(agent(*)) == 2"}""", 200)]
    [InlineData("POST", "/api/v1", """{"type":"GET_WEIGHTS"}""", 200)]
    [InlineData("GET", "/weights", "", 200)]
    [InlineData("GET", "/logging/toggle", "", 200)]
    public async Task A_read_only_control_API_refuses_changes_and_answers_reads(
        string method, string path, string body, int expected)
    {
        await using var master = await StartAsync();

        var answer = await RawConnection.AskAsync(master.Port, method, path, body, Subscriber.Json);

        Assert.Equal(expected, answer.Status);
        Assert.Equal(expected == 403, answer.Body.Contains("[control] read_only"));
    }

    [Fact]
    public async Task Validating_an_action_reports_that_a_read_only_mock_would_refuse_it()
    {
        await using var master = await StartAsync();

        var (_, answer) = await master.Control.PostAsync("check", """{"lines":["time pause"]}""");

        Assert.Contains("read-only", answer.GetProperty("reasons")[0].GetString());
    }

    [LinuxFact(Linux.Processes)]
    [Trait(Tier.Name, Tier.Native)]
    public async Task A_framework_works_normally_on_a_read_only_mock()
    {
        using var file = new TemporaryFile("control.read_only = true");
        await using var mock = await MockProcess.StartAsync("-c", file.Path);

        using var framework = await Subscriber.SubscribeAsync(mock.Port);
        var (refused, _) = await mock.Control.ActAsync("frameworks remove all");
        var teardown = await framework.CallAsync("\"type\":\"TEARDOWN\"");

        Assert.Equal((403, 202), (refused, teardown.Status));
    }

    private static Task<OwnMaster> StartAsync() =>
        OwnMaster.StartAsync(options => options with { IsControlReadOnly = true });
}
