using System.Net;
using System.Text.Json;

namespace MesosMock.EndToEndTests.Control;

/// <summary>Tests the control API over sockets, and its protection against requests from other web
/// sites.</summary>
public sealed class ControlApiTests
{
    [Fact]
    public async Task The_control_API_answers_an_action_with_its_effect_and_how_to_undo_it()
    {
        await using var master = await OwnMaster.StartAsync();

        var (status, body) = await master.Control.PostAsync(
            "actions",
            """
            {"action":"agents partition","targets":"agent(S1)","parameters":{"return_after":"90s"}}
            """);

        Assert.Equal(200, status);
        Assert.True(body.GetProperty("seq").GetInt64() > 0);
        Assert.StartsWith("agent S1 partitioned, back in 90s", Text(body, "effect"));
        Assert.Equal("healing", Text(body, "undo"));
        Assert.Equal("agents heal agent:S1", Text(body, "undo_action"));
        var touched = Assert.Single(body.GetProperty("touched").EnumerateArray());
        Assert.Equal("agent", Text(touched, "kind"));
        Assert.EndsWith("-S1", Text(touched, "id"));
        var (_, state) = await master.Control.GetAsync("state?only=agents&offset=1&limit=1");
        var agent = Assert.Single(state.GetProperty("agents").EnumerateArray());
        Assert.True(agent.GetProperty("partitioned").GetBoolean());
        Assert.False(state.TryGetProperty("tasks", out _));
    }

    [Theory]
    [InlineData("agents kil agent(S0)", 400, "agents kill")]
    [InlineData("agents kill agent(S7)", 404, "agent:S0")]
    [InlineData("agents heal agent(S0)", 409, null)]
    [InlineData("agents kill selected", 400, null)]
    public async Task The_control_API_refuses_a_bad_action_and_suggests_the_nearest_valid_name(
        string line, int expected, string? nearest)
    {
        await using var master = await OwnMaster.StartAsync();

        var (status, body) = await master.Control.ActAsync(line);

        Assert.Equal(expected, status);
        Assert.NotEmpty(Text(body, "error"));
        var names = body.GetProperty("nearest").EnumerateArray().Select(name => name.GetString());
        Assert.True(nearest is null || names.Contains(nearest), body.ToString());
    }

    [Theory]
    [InlineData("{\"action\":\"heal\"}", "text/plain", null, 415)]
    [InlineData("action=heal", "application/x-www-form-urlencoded", null, 415)]
    [InlineData("{\"action\":\"heal\"}", "application/json", "evil.example:5050", 403)]
    [InlineData("{\"action\":\"heal\"}", "application/json", "10.9.8.7", 403)]
    [InlineData("{\"action\":\"heal\"}", "application/json; charset=utf-8", "localhost", 200)]
    [InlineData("{\"acton\":\"heal\"}", "application/json", null, 400)]
    [InlineData("{\"action\":\"heal \\ud800\"}", "application/json", null, 400)]
    [InlineData("[]", "application/json", null, 400)]
    [InlineData("{", "application/json", null, 400)]
    [InlineData("{\"action\":7}", "application/json", null, 400)]
    public async Task A_cross_origin_web_page_cannot_run_a_control_API_action(
        string body, string contentType, string? host, int expected)
    {
        await using var master = await OwnMaster.StartAsync();

        var (status, answer) = await master.Control.PostAsync("actions", body, contentType, host);

        Assert.Equal(expected, status);
        Assert.True(status == 200 || Text(answer, "error").Length > 0);
    }

    [Fact]
    public async Task The_control_API_suggests_a_name_for_a_misspelt_state_section_or_JSON_key()
    {
        await using var master = await OwnMaster.StartAsync();

        var (part, state) = await master.Control.GetAsync("state?only=agnts");
        var (key, act) = await master.Control.PostAsync("actions", """{"acton":"heal"}""");

        Assert.Equal((400, 400), (part, key));
        Assert.Equal("agents", state.GetProperty("nearest")[0].GetString());
        Assert.Equal("action", act.GetProperty("nearest")[0].GetString());
    }

    [Fact]
    public async Task A_CORS_preflight_allows_nothing()
    {
        await using var master = await OwnMaster.StartAsync();
        using var raw = new RawConnection(master.Port);

        raw.Send(
            "OPTIONS /mesosmock/v1/actions HTTP/1.1\r\nHost: localhost\r\n"
            + "Origin: http://evil.example\r\nAccess-Control-Request-Method: POST\r\n\r\n");
        var response = await raw.ReadResponseAsync();

        Assert.Equal(405, response.Status);
        Assert.DoesNotContain(
            response.Head.Split("\r\n"),
            line => line.StartsWith("Access-Control", StringComparison.OrdinalIgnoreCase));
    }

    [Fact]
    public async Task The_journal_links_entries_to_their_causes()
    {
        await using var master = await OwnMaster.StartAsync();
        using var framework = await Subscriber.SubscribeAsync(master.Port, Subscriber.IdleInfo);
        var (_, answer) = await master.Control.ActAsync("frameworks error all It is enough");

        var (type, text) = await master.Control.ReadAsync("journal?kind=action,event&limit=100");

        Assert.Equal("application/x-ndjson", type);
        var entries = text.TrimEnd().Split('\n')
            .Select(line => JsonDocument.Parse(line).RootElement).ToArray();
        var action = Assert.Single(entries, entry => Text(entry, "kind") == "action");
        Assert.Equal(
            answer.GetProperty("seq").GetInt64(), action.GetProperty("seq").GetInt64());
        Assert.Equal("frameworks error all \"It is enough\"", Text(action, "text"));
        var error = Assert.Single(entries, entry => Text(entry, "type") == "ERROR");
        Assert.Equal(
            action.GetProperty("seq").GetInt64(), error.GetProperty("cause").GetInt64());
        var (_, rest) = await master.Control.ReadAsync(
            $"journal?kind=action&after={action.GetProperty("seq")}");
        Assert.Empty(rest);
    }

    [Fact]
    public async Task The_journal_streams_new_entries()
    {
        await using var master = await OwnMaster.StartAsync();
        using var reader = new StreamReader(
            await master.Control.StreamAsync("journal/stream?kind=action"));

        await master.Control.DoAsync("time pause");

        using var patience = new CancellationTokenSource(Patience.Max);
        Assert.StartsWith("id: ", await reader.ReadLineAsync(patience.Token));
        Assert.Contains("time pause", await reader.ReadLineAsync(patience.Token));
    }

    [Fact]
    public async Task A_control_API_wait_ends_when_its_expression_holds_or_says_what_is_missing()
    {
        await using var master = await OwnMaster.StartInRealTimeAsync();

        var waiting = master.Control.PostAsync(
            "wait",
            """{"expr":"count(agent(*)) == 3 and not event(ERROR)","timeout":"2m"}""");
        await master.Control.DoAsync("agents add");
        var (status, body) = await waiting;
        var (late, misses) = await master.Control.PostAsync(
            "wait", """{"expr":"count(agent(*)) > 7 or call(KILL)","timeout":"10ms"}""");
        var (bad, _) = await master.Control.PostAsync("wait", """{"expr":"cont(all) == 7"}""");
        var (endless, _) = await master.Control.PostAsync(
            "wait", """{"expr":"call(KILL)","timeout":"50d"}""");

        Assert.Equal(200, status);
        Assert.True(body.GetProperty("seq").GetInt64() > 0);
        Assert.Equal(408, late);
        Assert.Equal(
            ["count(agent:*) is 3, not > 7", "call(KILL) came 0 times, not >= 1"],
            misses.GetProperty("nearest").EnumerateArray().Select(miss => miss.GetString()));
        Assert.Equal(400, bad);
        Assert.Equal(400, endless);
    }

    [Fact]
    public async Task A_browser_that_resumes_the_journal_stream_misses_nothing()
    {
        await using var master = await OwnMaster.StartAsync();
        var (_, first) = await master.Control.ActAsync("time pause");
        await master.Control.DoAsync("time resume");

        using var reader = new StreamReader(await master.Control.StreamAsync(
            "journal/stream?kind=action&after=0", $"{first.GetProperty("seq")}"));

        using var patience = new CancellationTokenSource(Patience.Max);
        Assert.StartsWith("id: ", await reader.ReadLineAsync(patience.Token));
        Assert.Contains("time resume", await reader.ReadLineAsync(patience.Token));
    }

    [Fact]
    public async Task The_control_API_can_pause_step_and_resume_simulated_time()
    {
        await using var master = await OwnMaster.StartAsync();

        await master.Control.DoAsync("time pause");
        var first = await NowAsync(master.Control);
        master.Clock.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal(first, await NowAsync(master.Control));
        await master.Control.DoAsync("time step 15s");

        Assert.Equal(first.AddSeconds(15), await NowAsync(master.Control));
        var (_, state) = await master.Control.GetAsync("state?only=clock");
        Assert.True(state.GetProperty("clock").GetProperty("paused").GetBoolean());
        await master.Control.DoAsync("time speed 10x");
        await master.Control.DoAsync("time resume");
        master.Clock.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal(first.AddSeconds(25), await NowAsync(master.Control));
    }

    [Fact]
    public async Task The_action_catalogue_and_the_OpenAPI_document_are_served()
    {
        await using var master =
            await OwnMaster.StartAsync(options => options with { IsDrivenByTest = true });

        var (_, actions) = await master.Control.GetAsync("actions");
        var (_, description) = await master.Control.GetAsync("openapi.json");
        var (unknown, _) = await master.Control.GetAsync("stat");
        var (_, faults) = await master.Control.GetAsync("faults");

        var kill = actions.GetProperty("actions").EnumerateArray()
            .First(action => Text(action, "name") == "agents kill");
        Assert.Equal("agent", Text(kill, "targets"));
        Assert.Equal("final", Text(kill, "danger"));
        foreach (var path in description.GetProperty("paths").EnumerateObject())
        {
            foreach (var method in path.Value.EnumerateObject())
            {
                var (status, _) = method.Name == "post"
                    ? await master.Control.PostAsync(path.Name.TrimStart('/'), "[]")
                    : path.Name is "/journal/stream" or "/journal" ? (200, default)
                    : await master.Control.GetAsync(path.Name.TrimStart('/'));

                // Routes that need an argument answer 400. The body is not "{}", since the recovery
                // route would then block.
                Assert.True(status is 200 or 400, $"{method.Name} {path.Name}: {status}");
            }
        }

        Assert.Equal(404, unknown);
        Assert.Empty(faults.GetProperty("faults").EnumerateArray());
    }

    [LinuxFact(Linux.Addresses)]
    public async Task The_control_API_can_listen_on_a_different_address_than_the_master()
    {
        await using var master = await OwnMaster.StartAsync(
            options => options with { ControlAddress = IPAddress.Parse("127.0.0.2") });
        using var raw = new RawConnection(master.Port);
        using var http = new HttpClient();

        raw.Send("GET /mesosmock/v1/state HTTP/1.1\r\nHost: localhost\r\n\r\n");
        using var there = await http.GetAsync(
            new Uri($"http://{master.ControlEndPoint}/mesosmock/v1/state"));
        using var other = await http.GetAsync(
            new Uri($"http://{master.ControlEndPoint}/version"));

        var referral = await raw.ReadResponseAsync();
        Assert.Equal(421, referral.Status);
        Assert.Contains($"the control API is at http://{master.ControlEndPoint}/", referral.Body);
        Assert.Equal(HttpStatusCode.OK, there.StatusCode);
        Assert.Equal(HttpStatusCode.NotFound, other.StatusCode);
    }

    [Fact]
    public async Task A_master_shuts_down_cleanly_if_its_control_port_is_in_use()
    {
        await using var first = await OwnMaster.StartAsync();
        using var record = new TemporaryFile();

        var error = await Assert.ThrowsAsync<IOException>(() => OwnMaster.StartAsync(
            options => options with { RecordFile = record.Path, ControlPort = first.Port }));

        Assert.Contains("see [control]", error.Message, StringComparison.Ordinal);
        Assert.Contains(
            "\"end\":true", await File.ReadAllTextAsync(record.Path), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_control_API_can_be_switched_off()
    {
        await using var master = await OwnMaster.StartAsync(
            options => options with { IsControlEnabled = false });
        using var raw = new RawConnection(master.Port);

        raw.Send("GET /mesosmock/v1/state HTTP/1.1\r\nHost: localhost\r\n\r\n");

        Assert.Equal(404, (await raw.ReadResponseAsync()).Status);
    }

    private static async Task<DateTimeOffset> NowAsync(RawControl control)
    {
        var (_, state) = await control.GetAsync("state?only=clock");
        return state.GetProperty("clock").GetProperty("now").GetDateTimeOffset();
    }

    private static string Text(JsonElement element, string name) =>
        element.GetProperty(name).GetString() ?? "";
}
