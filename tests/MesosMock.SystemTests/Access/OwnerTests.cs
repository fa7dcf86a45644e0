using System.Text.Json;
using System.Text.RegularExpressions;
using MesosMock.Server.Control;

namespace MesosMock.SystemTests.Access;

/// <summary>What other users, other hosts and the clients of a proxy get from a mock that has no
/// token, beside what the user gets who has started it.</summary>
[Trait(Tier.Name, Tier.System)]
[LongTests]
public sealed class OwnerTests : IAsyncLifetime
{
    private const string Url = $"http://{TwoHosts.Address}:5050";
    private const string Loopback = "http://127.0.0.1:5050";
    private const string Control = $"{Url}/mesosmock/v1";
    private const string OnlyOwner = "only the user who started the mock may";
    private const string ThreeRun = "count(task(state=RUNNING)) == 3";

    // Each text is in one private part, and no name tells that it is a secret.
    private const string Argument = "zebra-argument";
    private const string Output = "zebra-output";
    private const string Crash = "zebra-crash";
    private const string Probe = "zebra-probe";
    private const string Flag = "zebra-flag";
    private const string Variable = "zebra-variable";
    private const string Secret = "zebra-secret";
    private const string Data = "zebra-data";
    private const string Option = "zebra-option";

    private static readonly string[] Private =
        [Argument, Output, Crash, Probe, Flag, Variable, Secret, Data, Option];

    // The namespace maps no user, so Linux shows all of them there as the overflow id.
    private static readonly string[] InUserNamespace = ["unshare", "--user"];

    private TwoHosts _hosts = null!; // set before each test

    private Client Owner => new(_hosts.Owner);

    private Client[] Others =>
    [
        new(_hosts.OtherUser),
        new(_hosts.OtherHost),
        new(_hosts.Owner, "X-Forwarded-For: 192.0.2.2"),
    ];

    public async Task InitializeAsync() => _hosts = await TwoHosts.CreateAsync();

    public async Task DisposeAsync() => await _hosts.DisposeAsync();

    [TwoHostsFact]
    public async Task No_route_gives_others_the_command_the_output_or_the_secrets_of_tasks()
    {
        await StartWithSecretsAsync();
        await AskAsync(Owner, "console");
        File.Delete(_hosts.Folder.PathOf("healthy"));
        await UntilOwnerSeesAsync(() => WaitBrieflyAsync(Owner), Probe);
        await ActAsync(Owner, "tasks force task(web-2) KILLED");
        await UntilOwnerSeesAsync(() => AskAsync(Owner, "stories"), Probe);
        var whileUnhealthy = await ReadAllAsync();
        await ActAsync(Owner, "messages hold all --type accept");
        await ActAsync(Owner, "tasks force task(web-0) KILLED");
        await UntilOwnerSeesAsync(() => AskAsync(Owner, "state?only=messages"), Variable);
        await AskAsync(Owner, "actions", BodyOf($$"""messages send 1 {"edited":"{{Variable}}"}"""));
        var whileHeld = await ReadAllAsync();
        var whileRunning = whileUnhealthy.Zip(whileHeld, (one, other) => one + other);
        await ActAsync(Owner, "tasks force task(web-1) FAILED");
        await UntilOwnerSeesAsync(() => AskAsync(Owner, "stories"), Crash);

        var seen = whileRunning.Zip(await ReadAllAsync(), (one, other) => one + other).ToArray();

        Assert.Equal(Private, Private.Where(text => Has(seen[0], text)));
        Assert.All(seen[1..], answers =>
        {
            Assert.DoesNotContain(Private, text => Has(answers, text));
            Assert.Contains("\"name\":\"DATABASE\"", answers);
            Assert.Contains("the process has exited with code 1", answers);
        });
    }

    [TwoHostsFact]
    public async Task Others_inject_failures_but_reach_neither_the_process_nor_files()
    {
        await StartWithSecretsAsync();
        await ActAsync(Owner, "scheduler pause");
        string[] lines =
        [
            "scheduler kill", "scheduler restart", "scheduler resume", "scheduler replay",
            "cluster reset", "record start journal.jsonl",
        ];
        const string Check = """{"check":"scheduler-restart","framework":"sample-python"}""";

        foreach (var other in Others)
        {
            foreach (var line in lines)
            {
                await IsRefusedAsync(other, "actions", BodyOf(line));
            }
        }

        await IsRefusedAsync(Others[0], "actions", BodyOf("undo"));
        await ActAsync(Owner, "scheduler resume");
        await WaitAsync("steady");
        await IsRefusedAsync(Others[0], "checks", Check);
        await IsRefusedAsync(Others[1], "recovery", BodyOf("scheduler restart"));
        await ActAsync(Others[0], "agents add");
        var (status, verdict) = await AskAsync(Others[1], "recovery", BodyOf("master failover"));

        Assert.True(status == 200, verdict);
        Assert.False(File.Exists(_hosts.Folder.PathOf("journal.jsonl")));
        Assert.Equal(200, (await AskAsync(Owner, "checks", Check)).Status);
    }

    [TwoHostsFact]
    public async Task The_token_gives_another_host_all_that_the_owner_has()
    {
        await StartWithSecretsAsync("MESOSMOCK_TOKEN=sesame");
        var client = new Client(_hosts.OtherHost, "Authorization: Bearer sesame");

        var (_, tasks) = await AskAsync(client, "tasks");
        var (_, snapshot) = await AskAsync(client, "console");

        Assert.Contains(Variable, tasks);
        Assert.Contains(Output, snapshot);
        await ActAsync(client, "scheduler kill");
    }

    [TwoHostsFact]
    public async Task Another_host_resets_a_mock_that_runs_no_framework()
    {
        await StartAsync([], "--ip", "0.0.0.0");

        await ActAsync(new(_hosts.OtherHost), "cluster reset");
    }

    [TwoHostsFact]
    public async Task Only_the_owner_launches_real_tasks_and_reads_their_sandboxes()
    {
        var mock = await StartAsync([], "--run-tasks", "--sandboxes", ".");
        var source = Recipe.TextOf("samples/python/framework.py")
            .ReplaceOnce("sleep 1000000", "id -u; sleep 1000000")
            .ReplaceOnce("raise ConnectionError(f\"{kind}:", "sys.exit(f\"{kind}:");

        var foreign = _hosts.Start([.. _hosts.OtherUser, "python3", "-c", source, Loopback]);
        await foreign.LineWithAsync($"ACCEPT: 403 {OnlyOwner} launch real tasks");
        await mock.LineWithAsync("may launch real tasks");
        var (_, tasks) = await AskAsync(_hosts.Owner, "/mesosmock/v1/tasks");

        Assert.Equal("""{"tasks":[]}""", tasks.Trim());
        _hosts.Start([.. _hosts.Owner, "python3", "-c", source, Loopback]);
        await Patience.UntilAsync(async () =>
        {
            var (_, body) = await AskAsync(_hosts.Owner, "/mesosmock/v1/output?task=web-0.1");
            return body.Contains("\"stdout\":\"0\\n\"") ? null : body;
        });
        var (_, state) = await AskAsync(_hosts.Owner, "/state");
        var agent = $"http://{Regex.Match(state, @"\(1\)@([\d.:]+)").Groups[1]}";
        const string Executor = """
            {"type":"SUBSCRIBE","framework_id":{"value":"f"},"executor_id":{"value":"e"},
            "subscribe":{}}
            """;
        (string Url, string? Body)[] requests =
        [
            ($"{Loopback}/mesosmock/v1/output?task=web-0.1", null),
            ($"{Loopback}/mesosmock/v1/actions", BodyOf("messages send 1 {}")),
            ($"{agent}/files/debug", null),
            ($"{agent}/api/v1", """{"type":"LIST_FILES","list_files":{"path":"/"}}"""),
            ($"{agent}/api/v1/executor", Executor),
        ];
        foreach (var (url, body) in requests)
        {
            Assert.Equal(403, (await _hosts.AskAsync(_hosts.OtherUser, url, body)).Status);
            Assert.Equal(403, (await _hosts.AskAsync(_hosts.Owner, url, body, "Via: x")).Status);
            Assert.NotEqual(403, (await _hosts.AskAsync(_hosts.Owner, url, body)).Status);
        }

        Assert.Equal(200, (await _hosts.AskAsync(_hosts.OtherUser, $"{agent}/state")).Status);

        Task<(int, string)> AskAsync(string[] client, string path) =>
            _hosts.AskAsync(client, Loopback + path);
    }

    [TwoHostsFact]
    public async Task The_owner_is_known_at_any_loopback_address_of_a_listener_for_both_versions()
    {
        await StartAsync([], "--ip", "::", "--", "sh", "-c", "sleep 600", Argument);

        var (_, answer) = await _hosts.RunAsync(
        [
            .. _hosts.Owner, "curl", "-sS", "--noproxy", "*", "--interface", "127.0.0.2",
            $"{Loopback}/mesosmock/v1/console", "-o", "-",
        ]);

        Assert.Contains(Argument, answer);
    }

    [TwoHostsFact]
    public async Task In_a_user_namespace_the_children_are_the_owner_and_other_users_are_not()
    {
        var source = Recipe.TextOf("samples/python/framework.py");
        await StartAsync(
            InUserNamespace,
            "--run-tasks", "--sandboxes", ".", "--", "python3", "-c", source, Loopback);

        var request = JsonSerializer.Serialize(new { expr = ThreeRun, timeout = "1m" });
        var running = await _hosts.AskAsync(_hosts.Owner, $"{Loopback}/mesosmock/v1/wait", request);
        var restart = await _hosts.AskAsync(
            _hosts.OtherUser, $"{Loopback}/mesosmock/v1/actions", BodyOf("scheduler restart"));

        Assert.True(running.Status == 200, running.Body);
        Assert.Equal(403, restart.Status);
    }

    [TwoHostsFact]
    public async Task A_binding_outside_the_user_namespace_of_its_mock_gets_a_token()
    {
        var mock = _hosts.Start(
        [
            .. _hosts.Owner, .. InUserNamespace, MockProgram.Path,
            "--json", "--exit-with", $"{Environment.ProcessId}",
        ]);
        using var started = JsonDocument.Parse(await mock.LineWithAsync("control_url"));
        var calls = $"{started.RootElement.GetProperty("control_url")}/calls";
        var header = $"Authorization: Bearer {started.RootElement.GetProperty("control_token")}";

        Assert.Equal(401, (await _hosts.AskAsync(_hosts.OtherUser, calls)).Status);
        Assert.Equal(200, (await _hosts.AskAsync(_hosts.Owner, calls, body: null, header)).Status);
    }

    /// <summary>JSON has bytes in base64, and a snapshot has them as they are.</summary>
    private static bool Has(string answers, string text) =>
        answers.Contains(text, StringComparison.Ordinal)
        || answers.Contains(Base64Of(text), StringComparison.Ordinal);

    private static string Base64Of(string text) =>
        Convert.ToBase64String(System.Text.Encoding.ASCII.GetBytes(text));

    private static Task UntilOwnerSeesAsync(Func<Task<(int, string Body)>> ask, string text) =>
        Patience.UntilAsync(async () =>
            await ask() is var (_, body) && body.Contains(text) ? null : $"no {text} in {body}");

    private static string BodyOf(string action) => JsonSerializer.Serialize(new { action });

    private async Task<BackgroundProgram> StartAsync(string[] wrapper, params string[] arguments)
    {
        var mock = _hosts.Start(
        [
            .. _hosts.Owner, "env", .. wrapper, MockProgram.Path, "--headless", "--like-mesos",
            .. arguments,
        ]);
        await mock.LineWithAsync("listening on ");
        return mock;
    }

    /// <summary>Starts a mock with a framework that crashes when a task fails.</summary>
    private async Task StartWithSecretsAsync(params string[] variables)
    {
        var work = $$$"""
            print("{{{Output}}}", flush=True)
                    return {"data": "{{{Base64Of(Data)}}}", "command": {
                        "value": "serve --password {{{Option}}}", "environment": {"variables": [
                        {"name": "DATABASE", "value": "{{{Variable}}}"},
                        {"name": "OTHER", "type": "SECRET", "secret":
                         {"type": "VALUE", "value": {"data": "{{{Base64Of(Secret)}}}"} } }]} } }
            """;
        const string Logs = "if not slot or slot.state != state:";
        var source = Recipe.TextOf("samples/python/framework.py")
            .ReplaceOnce("""return {"command": {"value": "sleep 1000000"}}""", work)
            .ReplaceOnce(Logs, $"assert state != 'TASK_FAILED', '{Crash}'\n        {Logs}");
        await File.WriteAllTextAsync(_hosts.Folder.PathOf("framework.py"), source);
        await File.WriteAllTextAsync(_hosts.Folder.PathOf("healthy"), "");
        await File.WriteAllTextAsync(
            _hosts.Folder.PathOf("probe"), $"echo {Probe}; test -e healthy");
        await StartAsync(
            variables,
            "--ip", "0.0.0.0", "--probe", $"sh probe {Flag}",
            "--", "python3", "framework.py", "{url}", Argument);
        var (exitCode, output) = await _hosts.RunAsync(
        [
            .. _hosts.Owner, "env", .. variables, MockProgram.Path, "ctl", "--url", Loopback,
            "wait", $"steady and {ThreeRun}", "--timeout", "2m",
        ]);
        Assert.True(exitCode == 0, output);
    }

    /// <returns>All that the owner reads, and then all that each of the others reads.</returns>
    private async Task<string[]> ReadAllAsync()
    {
        var routes = ControlEndpoint.Routes
            .Where(route => route is { Method: "GET", Path: not "/journal/stream" })
            .Select(route => route.Path[1..])
            .Append("state?only=overview");
        return await Task.WhenAll(Others.Prepend(Owner).Select(async client =>
        {
            var answers = (await WaitBrieflyAsync(client)).Body;
            answers += (await AskAsync(client, "wait/exit", """{"timeout":"1ms"}""")).Body;
            answers += (await AskAsync(client, "actions", BodyOf("messages list"))).Body;
            foreach (var route in routes)
            {
                answers += (await AskAsync(client, route)).Body;
            }

            return answers;
        }));
    }

    private Task<(int Status, string Body)> WaitBrieflyAsync(Client client) =>
        AskAsync(client, "wait", """{"expr":"steady","timeout":"1s"}""");

    private async Task WaitAsync(string expr)
    {
        var request = JsonSerializer.Serialize(new { expr, timeout = Patience.Max.TotalSeconds });
        var (status, body) = await AskAsync(Owner, "wait", request);
        Assert.True(status == 200, body);
    }

    private async Task ActAsync(Client client, string line)
    {
        var (status, body) = await AskAsync(client, "actions", BodyOf(line));
        Assert.True(status == 200, $"{line}: {body}");
    }

    private async Task IsRefusedAsync(Client client, string route, string request)
    {
        var (status, body) = await AskAsync(client, route, request);
        Assert.True(status == 403 && body.Contains(OnlyOwner), $"{request}: {status} {body}");
    }

    private Task<(int Status, string Body)> AskAsync(
        Client client, string route, string? body = null) =>
        _hosts.AskAsync(client.Prefix, $"{Control}/{route}", body, client.Headers);

    private sealed record Client(string[] Prefix, params string[] Headers);
}
