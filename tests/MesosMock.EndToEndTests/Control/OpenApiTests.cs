using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using MesosMock.Simulation.Journal;
using MesosMock.Simulation.Master;
using MesosMock.Simulation.Selectors;

namespace MesosMock.EndToEndTests.Control;

/// <summary><c>openapi.json</c> says what the control API does: no more and no less.</summary>
[LongTests]
public sealed class OpenApiTests : IDisposable
{
    private const string Output = "GET output";
    private const string Play = "POST checks";
    private const string Cancel = "POST checks/cancel";
    private const string Recovery = "POST recovery";
    private const string Calls = "GET calls";
    private const string Exit = "POST wait/exit";
    private const string RunCheck = "POST checks/run";
    private const string RunScenario = "POST scenario";
    private const string Evidence = "POST evidence";
    private const string Stop = "POST stop";
    private const string Json = "application/json";

    private readonly HttpClient _http = new();

    [Fact]
    public async Task The_response_of_each_control_API_operation_fits_its_OpenAPI_schema()
    {
        await using var master = await BusyMaster.StartAsync();
        var api = await DescribeAsync(master.Port);

        var state = JsonNode.Parse(await AskAsync(api, "GET state", 200))!.AsObject();
        string[] testedBelow =
            [Output, Play, Cancel, Recovery, Calls, Exit, RunCheck, RunScenario, Evidence, Stop];
        foreach (var (name, operation) in api.Operations.ExceptBy(testedBelow, one => one.Key))
        {
            var example = operation["requestBody"]?["content"]?[Json]?["example"];
            await AskAsync(api, name, 200, example?.ToJsonString());
        }

        Assert.Equal(
            api.Root["components"]!["schemas"]!["ClusterState"]!["properties"]!.AsObject()
                .Select(part => part.Key),
            state.Where(part => part.Value is not JsonArray { Count: 0 }).Select(part => part.Key));
    }

    [Fact]
    public async Task Control_API_responses_about_grading_checks_fit_their_OpenAPI_schemas()
    {
        await using var mock = await CheckingMaster.StartAsync();
        var api = await DescribeAsync(mock.Url.Port);
        var name = mock.Framework.Info.Name;
        string Body(string check) => JsonSerializer.Serialize(new { check, framework = name });

        await AskAsync(api, Play, 404, Body("peaec"));
        await AskAsync(api, Play, 409, Body("task-failed"));
        await AskAsync(api, Play, 200, Body("peace"));
        await AskAsync(api, Cancel, 404, """{"number":2}""");
        await AskAsync(api, Cancel, 200, """{"number":1}""");
        await AskAsync(api, $"GET checks?framework={name}", 200);
        await AskAsync(api, "GET checks?framework=nobody", 404);
        await AskAsync(api, "GET checks?after=x", 400);
    }

    [Fact]
    public async Task The_verdicts_of_the_recovery_endpoint_fit_their_OpenAPI_schemas()
    {
        await using var cluster = await RecoveryTests.StartAsync();
        var api = await DescribeAsync(cluster.Url.Port);

        await AskAsync(api, Recovery, 200, """{"action":null,"timeout":120,"after":null}""");
        await AskAsync(api, Recovery, 404, """{"action":"agents kill agent(S99)"}""");
        await cluster.AddAgentsAsync();
        await AskAsync(api, Recovery, 408, """{"action":"agents kill agent(S2)"}""");
    }

    [LinuxFact(Linux.Processes)]
    public async Task The_response_with_the_output_of_a_real_task_fits_its_OpenAPI_schema()
    {
        await using var scheduler = await RealTasks.RealScheduler.StartAsync();
        await scheduler.LaunchAsync(RealTasks.RealScheduler.Shell("echo hello"));
        await scheduler.WaitForOutputAsync();

        await AskAsync(await DescribeAsync(scheduler.Master.Port), $"{Output}?task=t", 200);
    }

    [LinuxFact(Linux.Processes)]
    [Trait(Tier.Name, Tier.Native)]
    public async Task Responses_of_the_control_routes_for_test_drivers_fit_their_OpenAPI_schemas()
    {
        using var file = new TemporaryFile(TestRouteTests.Stated + """
            cluster.like_mesos = true
            step = [{ do = "work" }, { wait = "steady", within = "2m" }]
            """);
        await using var mock =
            await DrivenMock.StartAsync("", ["--scenario", file.Path, .. DrivenMock.Demo]);
        await using var job = await DrivenMock.StartAsync("", "--", "true");
        var api = await DescribeAsync(mock.ControlUrl.Port);

        await AskAsync(api, RunScenario, 200, "{}");
        await AskAsync(api, RunCheck, 404, """{"check":"task-faild"}""");
        await AskAsync(api, RunCheck, 409, """{"check":"master-redirects"}""");
        await AskAsync(api, RunCheck, 200, """{"check":"stream-closed","timeout":120}""");
        await AskAsync(api, Calls, 200);
        await AskAsync(api, Exit, 408, """{"timeout":0}""");
        await AskAsync(api, Evidence, 200, "{}");
        await AskAsync(api, Stop, 200, "{}");
        await AskAsync(await DescribeAsync(job.ControlUrl.Port), Exit, 200, "{}");
    }

    [Theory]
    [InlineData("GET tasks?match=offer(*)", 400, null)]
    [InlineData($"{Calls}?type=ACEPT", 400, null)]
    [InlineData(RunCheck, 400, """{"check":"task-failed","timeout":0}""")]
    [InlineData(Calls, 409, null)]
    [InlineData(Exit, 409, "{}")]
    [InlineData(RunScenario, 409, "{}")]
    [InlineData(Evidence, 409, "{}")]
    [InlineData(Stop, 409, "{}")]
    [InlineData(Output, 400, null)]
    [InlineData($"{Output}?task=none", 404, null)]
    [InlineData("GET state?only=agnts", 400, null)]
    [InlineData("GET journal?kind=none", 400, null)]
    [InlineData("GET stories?seq=x", 400, null)]
    [InlineData("GET stories?seq=7", 404, null)]
    [InlineData("GET journal/stream?kind=none", 400, null)]
    [InlineData("POST actions", 400, """{"action":"agents kil"}""")]
    [InlineData("POST actions", 404, """{"action":"agents kill agent(S99)"}""")]
    [InlineData("POST actions", 409, """{"action":"undo"}""")]
    [InlineData("POST actions", 200, """{"action":"heal","targets":null,"parameters":null}""")]
    [InlineData("POST wait", 408, """{"expr":"event(ERROR)","timeout":0.001,"after":0}""")]
    [InlineData("POST wait", 200, """{"expr":"event(ERROR)","timeout":0,"never":true}""")]
    [InlineData("POST wait", 408, """{"expr":"not event(ERROR)","never":true}""")]
    [InlineData("POST wait", 200, """{"expr":"not event(ERROR)","timeout":null,"after":null}""")]
    [InlineData("POST wait", 200, """{"expr":"","fail_on_exit":true}""")]
    [InlineData("POST wait", 400, """{"expr":"","fail_on_exit":false}""")]
    public async Task Responses_to_assorted_control_API_requests_fit_their_OpenAPI_schemas(
        string request, int status, string? body)
    {
        await using var master = await OwnMaster.StartInRealTimeAsync();
        var api = await DescribeAsync(master.Port);

        await AskAsync(api, request, status, body);
    }

    [Fact]
    public async Task Each_OpenAPI_operation_documents_the_common_error_responses()
    {
        await using var master = await OwnMaster.StartAsync(
            options => options with { ControlToken = "secret", BodyBytesMax = 1000 });
        await using var open = await OwnMaster.StartAsync();
        var withoutToken = await DescribeAsync(open.Port);
        _http.DefaultRequestHeaders.Authorization = new("Bearer", "secret");
        var api = await DescribeAsync(master.Port);

        foreach (var name in api.Operations.Keys)
        {
            await AskAsync(api, name, 401, change: one => one.Headers.Authorization = new("No"));
            await AskAsync(api, name, 405, change: one => one.Method = HttpMethod.Delete);
            await AskAsync(withoutToken, name, 403, change: one => one.Headers.Host = "other.test");
            if (name.StartsWith("POST", StringComparison.Ordinal))
            {
                await AskAsync(api, name, 400, change: Send("[]", Json));
                await AskAsync(api, name, 413, change: Send(new(' ', 2000), Json));
                await AskAsync(api, name, 415, change: Send("{}", "text/plain"));
                await AskAsync(
                    api, name, 403, change: one => one.Headers.Add("Origin", "http://other.test"));
            }
        }
    }

    [Fact]
    public async Task The_OpenAPI_document_describes_the_403_of_a_read_only_control_API()
    {
        await using var master = await OwnMaster.StartAsync(
            options => options with { IsControlReadOnly = true });

        var api = await DescribeAsync(master.Port);

        await AskAsync(api, "POST actions", 403, """{"action":"heal"}""");
        await AskAsync(api, Recovery, 403, """{"action":"master failover"}""");
        await AskAsync(api, Play, 403, """{"check":"peace","framework":"demo"}""");
        await AskAsync(api, RunCheck, 403, """{"check":"peace"}""");
        await AskAsync(api, RunScenario, 403, "{}");
        await AskAsync(api, Stop, 403, "{}");
        await AskAsync(api, Cancel, 403, """{"number":1}""");
    }

    [Fact]
    public async Task Each_body_in_the_OpenAPI_document_has_an_example_that_fits_its_schema()
    {
        await using var master = await OwnMaster.StartAsync();
        var api = await DescribeAsync(master.Port);

        var contents = api.Operations.Values
            .SelectMany(operation => operation["responses"]!.AsObject().Select(one => one.Value)
                .Append(operation["requestBody"]))
            .OfType<JsonNode>()
            .Select(body => api.Resolve(body)["content"]!)
            .Distinct();

        Assert.All(contents, content => Assert.All(
            content.AsObject(), type => api.Check(content, type.Key, $"{type.Value!["example"]}")));
        Assert.Distinct(api.Operations.Values.Select(one => one["operationId"]!.ToString()));
    }

    [Theory]
    [InlineData("AgentState", typeof(AgentStatus))]
    [InlineData("Danger", typeof(Danger))]
    [InlineData("FaultState", typeof(FaultState))]
    [InlineData("GradeCheckState", typeof(CheckState))]
    [InlineData("JournalKind", typeof(JournalKind))]
    [InlineData("ParameterType", typeof(ParameterType))]
    [InlineData("Severity", typeof(Severity))]
    [InlineData("TargetKind", typeof(TargetKind))]
    [InlineData("TaskState", typeof(Protocol.V1.TaskState))]
    [InlineData("UndoKind", typeof(UndoKind))]
    [InlineData("WaitKind", typeof(WaitKind))]
    public async Task An_OpenAPI_enum_lists_all_values_of_its_C_sharp_enum(string schema, Type type)
    {
        await using var master = await OwnMaster.StartAsync();
        var api = await DescribeAsync(master.Port);

        var described = api.Root["components"]!["schemas"]![schema]!["enum"]!.AsArray();

        Assert.Equal(
            Enum.GetNames(type).Select(name => schema == "TaskState"
                ? "TASK_" + JsonNamingPolicy.SnakeCaseUpper.ConvertName(name)
                : JsonNamingPolicy.SnakeCaseLower.ConvertName(name)).Order(StringComparer.Ordinal),
            described.Select(value => $"{value}").Order(StringComparer.Ordinal));
    }

    public void Dispose() => _http.Dispose();

    private static Action<HttpRequestMessage> Send(string body, string type) =>
        request => request.Content = new StringContent(body, Encoding.UTF8, type);

    private async Task<ApiDescription> DescribeAsync(int port) => new(
        await _http.GetStringAsync(new Uri($"http://127.0.0.1:{port}/mesosmock/v1/openapi.json")));

    /// <summary>Sends a request to the document's server, and validates the request and the
    /// response.</summary>
    private async Task<string> AskAsync(
        ApiDescription api,
        string line,
        int status,
        string? body = null,
        Action<HttpRequestMessage>? change = null)
    {
        var operation = api.Operations[line.Split('?')[0]];
        var words = line.Split(' ');
        using var request = new HttpRequestMessage(
            new(words[0]), $"{api.Root["servers"]![0]!["url"]}/{words[1]}");
        request.Headers.Add("Last-Event-ID", "0"); // a stream begins with what there is
        if (body is not null)
        {
            api.Check(operation["requestBody"]!["content"]!, Json, body);
            Send(body, Json)(request);
        }

        change?.Invoke(request);
        using var answer = await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        var type = answer.Content.Headers.ContentType?.MediaType ?? "";
        using var reader = new StreamReader(await answer.Content.ReadAsStreamAsync());
        var text = type == "text/event-stream"
            ? $"{await reader.ReadLineAsync()}\n{await reader.ReadLineAsync()}"
            : await reader.ReadToEndAsync();

        Assert.True(status == (int)answer.StatusCode, $"{line}: {answer.StatusCode} {text}");
        var described = operation["responses"]![$"{status}"];
        Assert.True(described is not null, $"{line}: {status} is not described");
        api.Check(api.Resolve(described)["content"]!, type, text);
        return text;
    }
}
