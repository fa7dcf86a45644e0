using System.Net;
using System.Text.Json;
using MesosMock.Testing;
using WireState = MesosMock.Protocol.V1.TaskState;

namespace MesosMock.Tests.Testing;

/// <summary>The typed client covers the whole control API.</summary>
public sealed class ControlClientTests
{
    private static readonly string[] OnlyForBindings =
    [
        "GET /tasks", "GET /calls", "POST /wait/exit", "POST /checks/run", "POST /scenario",
        "POST /evidence", "POST /stop",
    ];

    [Fact]
    public async Task The_control_client_has_a_method_for_every_operation_of_the_control_API()
    {
        using var spy = new SpyHandler();
        using var control = new ControlClient(new("http://mock"), spy);

        await control.ActAsync("heal");
        await control.CheckAsync(["heal"]);
        await control.GetChecksAsync(null, 0, CancellationToken.None);
        await control.PlayCheckAsync("peace", "demo", CancellationToken.None);
        await control.CancelCheckAsync(1, CancellationToken.None);
        await control.GetActionsAsync();
        await control.GetStateAsync();
        await control.GetFaultsAsync();
        await control.GetLintAsync();
        await control.GetLintRulesAsync();
        await control.GetJournalAsync();
        await control.GetStoriesAsync();
        await control.GetOutputAsync("web-1");
        await control.WaitAsync("count(agent(*)) == 2");
        await control.JudgeRecoveryAsync(null, null, 0, CancellationToken.None);
        await control.GetOpenApiAsync();
        await control.ConnectAsync(CancellationToken.None);
        await foreach (var entry in control.StreamJournalAsync())
        {
            Assert.Equal(1, entry.Sequence);
        }

        Assert.Equal(
            Operations().Except(OnlyForBindings).Order(StringComparer.Ordinal),
            spy.Requests.Select(request => $"{request.Method} {request.Path}")
                .Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task A_control_client_exception_has_the_error_and_the_suggested_names()
    {
        using var spy = new SpyHandler
        {
            Answer = (HttpStatusCode.NotFound, """{"error":"no agent S9","nearest":["S1"]}"""),
        };
        using var control = new ControlClient(new("http://mock"), spy);

        var error = await Assert.ThrowsAsync<ControlException>(
            () => control.ActAsync("agents kill agent(S9)"));

        Assert.Equal((404, "no agent S9"), (error.Status, error.Message));
        Assert.Equal(["S1"], error.Nearest);
    }

    [Theory]
    [InlineData("<html></html>")]
    [InlineData("{}")]
    public async Task The_control_client_reports_a_server_that_is_not_a_MesosMock(string body)
    {
        using var spy = new SpyHandler { Answer = (HttpStatusCode.NotFound, body) };
        using var control = new ControlClient(new("http://mock"), spy);

        var error = await Assert.ThrowsAsync<ControlException>(() => control.GetStateAsync());

        Assert.Equal(
            "HTTP 404 from http://mock/mesosmock/v1/ is not an answer of mesosmock; a proxy is the "
                + "likely cause: check its path and its time limits",
            error.Message);
    }

    [Fact]
    public void The_task_states_of_the_test_library_match_those_of_the_protocol() => Assert.Equal(
        Enum.GetValues<WireState>().Select(state => Enum.GetName(state))
            .Order(StringComparer.Ordinal),
        Enum.GetNames<TaskState>().Order(StringComparer.Ordinal));

    [Fact]
    public void The_test_library_spells_task_states_alike_in_JSON_and_in_action_commands() =>
        Assert.All(
            Enum.GetValues<TaskState>(),
            state => Assert.Equal(
                JsonSerializer.Serialize(state), $"\"{Spelling(state)}\""));

    private static string Spelling(TaskState state) =>
        "TASK_" + JsonNamingPolicy.SnakeCaseUpper.ConvertName($"{state}");

    private static IEnumerable<string> Operations()
    {
        using var file = typeof(MasterServer).Assembly.GetManifestResourceStream(
            "MesosMock.Server.Control.openapi.json")!; // embedded in the project
        using var document = JsonDocument.Parse(file);
        return
        [
            .. document.RootElement.GetProperty("paths").EnumerateObject()
                .SelectMany(path => path.Value.EnumerateObject()
                    .Select(method => $"{method.Name.ToUpperInvariant()} {path.Name}")),
        ];
    }
}
