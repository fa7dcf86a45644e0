using System.Net;
using System.Text;
using MesosMock.EndToEndTests.Production;
using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Server.Monitoring;
using Microsoft.Extensions.Logging;

namespace MesosMock.EndToEndTests.Http;

/// <summary>What the server tells the user about wrong requests, beside Mesos's answers.</summary>
[Trait(Tier.Name, Tier.Races)]
public sealed class RequestNoteTests : IAsyncLifetime, IDisposable
{
    private const string Path = Subscriber.Path;
    private const string Json = Subscriber.Json;
    private const string Charset = $"{Json}; charset=utf-8";
    private const string Browser = "User-Agent: Mozilla/5.0";
    private const string Disk = """{"name":"disk","type":"SCALAR","scalar":{"value":1}}""";
    private const string Refused = "SUBSCRIBE of n refused with";

    private const string Subscribe =
        """{"type":"SUBSCRIBE","subscribe":{"framework_info":{"user":"u","name":"n"}}}""";

    private readonly TlsMaster.WarningLog _log = new();
    private readonly TestClock _clock = new();
    private MasterServer _server = null!; // started before each test

    private int Port => _server.EndPoint.Port;

    public async Task InitializeAsync()
    {
        var options = new MasterServerOptions
        {
            Address = IPAddress.Loopback,
            Port = 0,
            Cluster = new() { Seed = 1 },
            BodyBytesMax = 100_000,
        };
        _server = await MasterServer.StartAsync(options, _log, _clock);
        _server.Traffic.Watch();
    }

    public Task DisposeAsync() => _server.DisposeAsync().AsTask();

    public void Dispose() => _log.Dispose();

    [Theory]
    [Trait(Tier.Name, Tier.Fast)]
    [InlineData(415, """Content-Type has "; charset=utf-8"; send exactly""", Charset)]
    [InlineData(415, """Content-Type is "text/plain"; send""", "Content-Type: text/plain")]
    [InlineData(400, "it has no Content-Type", "Accept: */*")]
    [InlineData(400, "the body is JSON, not protobuf", Subscriber.Protobuf)]
    [InlineData(406, """Accept is "text/html"; send Accept""", Json, "Accept: text/html")]
    [InlineData(400, "it has a Mesos-Stream-Id", Json, "Mesos-Stream-Id: old")]
    public async Task A_SUBSCRIBE_with_a_wrong_header_is_noted_and_logged_once(
        int status, string text, params string[] headers)
    {
        await PostAsync(Path, Subscribe, headers);

        Assert.Equal(status, await PostAsync(Path, Subscribe, headers));
        Assert.StartsWith($"{Refused} {status}: {text}", await ReadNoteAsync());
        Assert.Equal(await ReadNoteAsync(), Assert.Single(_log.Lines, line => !IsOfLinter(line)));
    }

    [Theory]
    [InlineData("\"user\":\"u\",", "", "it lacks subscribe.framework_info.user; add")]
    [InlineData("framework_info", "frameworkInfo", "\"frameworkInfo\"; did you mean \"framework_")]
    [InlineData("\"type", "\"Type", "ignored \"Type\"; did you mean \"type\"?")]
    [InlineData("SUBSCRIBE", "subscribe", "\"type\": \"subscribe\"; did you mean \"SUBSCRIBE\"?")]
    [InlineData("\"SUBSCRIBE\"", "1", "send \"type\" as a name in quotes, such as \"SUBSCRIBE\"")]
    [InlineData("}}}", "}}", "syntax error at line 1")]
    [InlineData("\"u\"", "\"u\",\"id\":{\"value\":\"F\"}", "'framework_id' differs from")]
    public async Task A_SUBSCRIBE_with_a_wrong_body_is_noted(
        string right, string wrong, string text)
    {
        var body = Subscribe.Replace(right, wrong, StringComparison.Ordinal);

        Assert.Equal(400, await PostAsync(Path, body, Json));

        Assert.StartsWith($"{Refused} 400: ", await ReadNoteAsync());
        Assert.Contains(text, await ReadNoteAsync());
    }

    [Fact]
    public async Task A_body_that_is_too_long_is_noted()
    {
        Assert.Equal(413, await PostAsync(Path, Subscribe.PadRight(100_001), Json));

        Assert.Contains("refused with 413: its body is too long", await ReadNoteAsync());
    }

    [Theory]
    [InlineData("GET", Path, 405, "refused with 405: the method is GET; send it with POST")]
    [InlineData("POST", "/", 200, "went to \"/\", not to the scheduler API")]
    [InlineData("POST", "/scheduler?a=%20", 404, "went to \"/scheduler\", not to")]
    [InlineData("PUT", "/api/v1", 405, "went to \"/api/v1\", the operator API")]
    [InlineData("POST", "/api/v1", 200, "went to \"/api/v1\", the operator API")]
    [InlineData("POST", "/api/v1/schedular", 200, "went to \"/api/v1/schedular\", the operator")]
    public async Task A_SUBSCRIBE_with_a_wrong_method_or_path_is_noted_and_listed_as_it_was_sent(
        string method, string target, int status, string text)
    {
        using var connection = new RawConnection(Port);

        connection.Send(method, target, Subscribe, Json);

        Assert.Equal(status, new RawResponse(await connection.ReadToAsync("\r\n\r\n")).Status);
        Assert.StartsWith($"SUBSCRIBE of n {text}", await ReadNoteAsync());
        var call = await AwaitCallAsync();
        Assert.Equal((method, target, status), (call.Method, call.Target, call.Status));
        Assert.Equal(Subscribe, Encoding.UTF8.GetString(call.Body.Span));
    }

    [Theory]
    [Trait(Tier.Name, Tier.Fast)]
    [InlineData("POST", "/api/v1", """{"type":"SUBSCRIBE"}""", 200, Json)]
    [InlineData("POST", "/api/v1", """{"type":"SUBSCRIBE","subscribe":{}}""", 200, Json)]
    [InlineData("POST", "/api/v1", """{"type":"GET_HEALTH"}""", 415, Charset)]
    [InlineData("POST", "/api/v1", """{"type":"TEARDOWN"}""", 400, Json, "Mesos-Stream-Id: s")]
    [InlineData("POST", Path, """{"type":"RECONCILE"}""", 400, Json)]
    [InlineData("POST", "/version", "{}", 200, Json)]
    [InlineData("GET", "/", "", 200, Browser)]
    [InlineData("GET", "/favicon.ico", "", 404, Browser)]
    [InlineData("GET", Path, "", 405, Browser)]
    public async Task Operators_browsers_and_harmless_early_calls_get_no_note(
        string method, string path, string body, int status, params string[] headers)
    {
        using var connection = new RawConnection(Port);

        connection.Send(method, path, body, headers);

        Assert.Equal(status, new RawResponse(await connection.ReadToAsync("\r\n\r\n")).Status);
        Assert.Empty(await ReadNotesAsync());
        Assert.Empty(_log.Lines);
    }

    [Theory]
    [InlineData("\u0016\u0003\u0001\0\u0005hello\n", "use http://, not https://")]
    [InlineData("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", "use HTTP/1.1")]
    [InlineData(
        "POST /master/mesos.scheduler.Call HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n",
        "use the v1 HTTP API at /api/v1/scheduler")]
    public async Task A_client_with_another_protocol_is_noted(string bytes, string remedy)
    {
        using var connection = new RawConnection(Port);

        connection.Send(bytes);
        await connection.ReadToEndAsync();

        Assert.EndsWith(remedy, await ReadNoteAsync());
    }

    [Theory]
    [InlineData(Json, 1)]
    [InlineData(Browser, 0)]
    public async Task Plain_HTTP_at_a_TLS_port_is_noted_unless_a_browser_sent_it(
        string header, int count)
    {
        await using var master = await TlsMaster.StartAsync();
        using var connection = new RawConnection(master.Port);

        connection.Send("POST", Path, Subscribe, header);
        await connection.ReadToEndAsync();

        var notes = (await master.Server.TakeConsoleViewAsync()).RequestNotes;
        Assert.Equal(count, notes.Count(note => note.Remedy.Contains("use https://")));
        Assert.Single(master.Warnings);
    }

    [Fact]
    public async Task A_SUBSCRIBE_without_credentials_is_noted()
    {
        await using var master = await TlsMaster.StartAsync(
            new() { SupportsDowngrade = true },
            options => options with { Authentication = AuthenticationTests.Everywhere });

        await RawConnection.AskAsync(master.Port, "POST", Path, Subscribe, Json);

        var note = Assert.Single((await master.Server.TakeConsoleViewAsync()).RequestNotes);
        Assert.StartsWith($"{Refused} 401: ", note.Cause);
        Assert.Single(master.Warnings);
    }

    [Fact]
    public async Task A_client_that_a_fault_may_have_misled_gets_no_note()
    {
        await _server.ApplyAsync(new Command.Act("fault add master.bad-redirect"));
        await PostAsync("/", Subscribe, Json);
        Assert.Empty(await ReadNotesAsync());

        await _server.ApplyAsync(new Command.Act("fault heal 1"));
        await PostAsync("/", Subscribe, Json);

        Assert.Single(await ReadNotesAsync());
    }

    [Fact]
    public async Task A_refusal_goes_when_its_own_framework_subscribes()
    {
        await PostAsync(Path, Subscribe, Charset);

        using var other = await Subscriber.SubscribeAsync(Port, Subscriber.IdleInfo);
        Assert.Single(await ReadNotesAsync());

        using var own = await Subscriber.SubscribeAsync(Port);
        Assert.Empty(await ReadNotesAsync());
    }

    [Fact]
    public async Task An_old_refusal_goes_only_beside_a_framework()
    {
        await PostAsync(Path, Subscribe, Charset);
        _clock.Advance(RequestNotes.RefusalLifetime);
        Assert.Single(await ReadNotesAsync());

        using var other = await Subscriber.SubscribeAsync(Port, Subscriber.IdleInfo);

        Assert.Empty(await ReadNotesAsync());
    }

    [Theory]
    [Trait(Tier.Name, Tier.Fast)]
    [InlineData("""{"offerIds":[]}""", "ignored \"offerIds\"; did you mean \"offer_ids\"?")]
    [InlineData("""{"offer_ids":[{"value":"\u004f"}],"filters":{"refuseSeconds":"5"}}""", "_sec")]
    [InlineData("""{"offer_ids":[],"offerIds":[]}""", "\"decline\" has no such field")]
    [InlineData("""{"offer_ids":[],"offerIds":null}""", null)]
    [InlineData("""{"offer_ids":[]}""", null)]
    public async Task An_ignored_field_is_noted_and_changes_no_answer_and_no_finding(
        string decline, string? text)
    {
        using var framework = await Subscriber.SubscribeAsync(Port, Subscriber.IdleInfo);
        var findings = (await _server.TakeViewAsync()).Lint.Findings.Count;

        Assert.Equal(202, await CallAsync(framework, "DECLINE", decline));

        var notes = await ReadNotesAsync();
        Assert.Equal(text is null ? 0 : 1, notes.Count);
        Assert.All(notes, note => Assert.Contains(text!, note.FullText));
        Assert.All(notes, note => Assert.Equal(framework.StreamId, note.StreamId));
        Assert.Equal(findings, (await _server.TakeViewAsync()).Lint.Findings.Count);
    }

    [Fact]
    public async Task The_old_name_of_agent_id_is_named_in_a_refused_call()
    {
        using var framework = await Subscriber.SubscribeAsync(Port);
        var shutdown = $$"""{"executor_id":{"value":"e"},"{{WireNames.AgentParameter}}":{} }""";

        Assert.Equal(400, await CallAsync(framework, "SHUTDOWN", shutdown));

        Assert.EndsWith("did you mean \"agent_id\"?", await ReadNoteAsync());
    }

    [Fact]
    public async Task A_field_that_SUBSCRIBE_misspells_is_noted_until_the_next_SUBSCRIBE()
    {
        const string Info = """{"user":"u","name":"n","failoverTimeout":60}""";

        using var first = await Subscriber.SubscribeAsync(Port, Info);
        Assert.EndsWith("did you mean \"failover_timeout\"?", await ReadNoteAsync());

        using var second = await Subscriber.SubscribeAsync(Port);
        Assert.Empty(await ReadNotesAsync());
    }

    [Fact]
    public async Task Traffic_keeps_all_of_a_long_call_with_an_ignored_field()
    {
        using var framework = await Subscriber.SubscribeAsync(Port, Subscriber.IdleInfo);

        await CallAsync(framework, "DECLINE", $$"""{"new":"{{new string('x', 20_000)}}"}""");

        var call = _server.Traffic.Read(0).Last(record => record.IsCall);
        Assert.InRange(call.Body.Length, 20_000, call.Size);
    }

    [Fact]
    public async Task A_flood_of_hostile_requests_leaves_few_short_and_safe_notes_and_log_lines()
    {
        using var connection = new RawConnection(Port);
        var padding = new string('x', 5_000);

        for (var i = 0; i < 200; i++)
        {
            var body = Subscribe.Replace("\"n\"", $"\"\\u001b[2J{i}{padding}\"");
            connection.Send("POST", $"/%1b]0;{i}%07%0a{padding}", body, Json);
            Assert.Equal(404, (await connection.ReadResponseAsync()).Status);
        }

        var notes = await ReadNotesAsync();
        Assert.Equal(RequestNotes.NotesMax, notes.Count);
        var texts = notes.Select(note => note.FullText).Append(Assert.Single(_log.Lines));
        Assert.All(texts, text => Assert.Matches(@"\A\P{Cc}{50,200}\z", text));
    }

    [Theory]
    [InlineData("Content-Length: 80\r\n\r\n{\"ty")]
    [InlineData("Content-Length: 80\r\nExpect: 100-continue\r\n\r\n")]
    [InlineData("Transfer-Encoding: chunked\r\n\r\n2\r\n{}\r\n")]
    public async Task A_refusal_does_not_wait_for_a_body_that_never_ends(string rest)
    {
        using var connection = new RawConnection(Port);

        connection.Send($"POST {Path} HTTP/1.1\r\nHost: h\r\n{Charset}\r\n{rest}");

        Assert.Equal(415, (await connection.ReadResponseAsync()).Status);
    }

    [Fact]
    public async Task A_connection_serves_the_next_request_after_a_long_refused_body()
    {
        using var connection = new RawConnection(Port);

        connection.Send("POST", Path, Subscribe.PadRight(90_000), Charset);
        connection.Send("GET", "/health", "", Json);

        Assert.Equal(415, (await connection.ReadResponseAsync()).Status);
        Assert.Equal(200, (await connection.ReadResponseAsync()).Status);
        var call = await AwaitCallAsync();
        Assert.Equal(90_000, call.Size);
        Assert.StartsWith(Subscribe, Encoding.UTF8.GetString(call.Body.Span));
    }

    [Fact]
    public async Task The_SUBSCRIBE_of_the_old_driver_gets_one_note_and_is_logged_with_its_peer()
    {
        using var connection = new RawConnection(Port);
        var body = ToProtobuf(Subscribe);

        connection.Send("POST", "/master/mesos.scheduler.Call", body, "Libprocess-From: s@h:1");

        Assert.Equal(202, (await connection.ReadResponseAsync()).Status);
        Assert.StartsWith("this framework speaks v0", await ReadNoteAsync());
        Assert.Matches(
            @"\Amesos\.scheduler\.Call from 127\.0\.0\.1:\d+: this framework speaks v0",
            Assert.Single(_log.Lines));
    }

    [Theory]
    [InlineData("/login", "user=u&password=secret")]
    [InlineData("/api/v1/login", """{"password":"secret"}""")]
    [InlineData("/", """{"type":"message","password":"secret"}""")]
    public async Task Traffic_keeps_only_the_method_the_path_and_the_size_of_a_foreign_request(
        string path, string body)
    {
        await PostAsync($"{path}?token=secret", body, Json, "X-Api-Key: secret");

        var call = await AwaitCallAsync();
        Assert.Equal(("POST", path, body.Length), (call.Method, call.Target, call.Size));
        Assert.True(call.Body.IsEmpty);
        Assert.Empty(call.Headers);
    }

    [Theory]
    [InlineData("DECLINE", """{"filters":{"refuseSeconds":5}}""", "None")]
    [InlineData("DECLINE", """{"filters":{"refuseSeconds":5},"offerIds":[]}""", "Unanswered")]
    [InlineData("ACCEPT", """{"operation":[]}""", "Filtered")]
    [InlineData("ACCEPT", """{"operations":[{"Type":"LAUNCH","launch":{}}]}""", "Filtered")]
    [InlineData(
        "ACCEPT", """{"operations":[{"type":"LAUNCH","launch":{"taskInfos":[]}}]}""", "Filtered")]
    public async Task A_misspelt_name_is_noted_with_what_it_does_to_offers(
        string type, string member, string symptom)
    {
        using var framework = await Subscriber.SubscribeAsync(Port, Subscriber.IdleInfo);

        Assert.Equal(202, await CallAsync(framework, type, member));

        Assert.Equal(symptom, $"{Assert.Single(await ReadNotesAsync()).Symptom}");
    }

    [Theory]
    [InlineData(Charset, 80, 415)]
    [InlineData(Json, 100_001, 413)]
    public async Task Traffic_has_the_announced_size_of_a_body_that_awaits_100_Continue(
        string header, int size, int status)
    {
        using var connection = new RawConnection(Port);

        connection.Send($"POST {Path} HTTP/1.1\r\nHost: h\r\n{header}\r\n"
            + $"Content-Length: {size}\r\nExpect: 100-continue\r\n\r\n");

        Assert.Equal(status, (await connection.ReadResponseAsync()).Status);
        Assert.Equal(size, (await AwaitCallAsync()).Size);
    }

    [Theory]
    [InlineData("GET", Path)]
    [InlineData("POST", "/scheduler")]
    public async Task Traffic_has_the_answer_that_was_sent(string method, string path)
    {
        var response = await RawConnection.AskAsync(Port, method, path, Subscribe, Json);

        Assert.StartsWith($"{response.Status} ", response.Body);
        Assert.Equal(response.Body, (await AwaitCallAsync()).Answer);
    }

    [Fact]
    public async Task The_note_on_a_SUBSCRIBE_outlasts_another_SUBSCRIBE_right_after_it()
    {
        const string Info = """{"user":"u","name":"n","failoverTimeout":60}""";
        using var log = new WarningHook();
        var options = new MasterServerOptions { Address = IPAddress.Loopback, Port = 0 };
        await using var server = await MasterServer.StartAsync(options, log, _clock);
        log.OnWarning = () => server.Notes.OnSubscribed(new(IPAddress.Loopback, "other"));

        using var framework = await Subscriber.SubscribeAsync(server.EndPoint.Port, Info);

        Assert.Single((await server.TakeConsoleViewAsync()).RequestNotes);
    }

    [Fact]
    public async Task TLS_at_a_plain_port_is_not_noted_beside_a_framework()
    {
        using var framework = await Subscriber.SubscribeAsync(Port, Subscriber.IdleInfo);
        using var browser = new RawConnection(Port);

        browser.Send("\u0016\u0003\u0001\0\u0005hello\n");

        Assert.Contains("400", await browser.ReadToEndAsync());
        Assert.Empty(await ReadNotesAsync());
    }

    [Fact]
    public async Task A_follower_notes_a_wrong_path()
    {
        var options = new MasterServerOptions
        {
            Address = IPAddress.Loopback,
            Port = 0,
            Cluster = new() { FollowerPorts = [0] },
        };
        await using var server = await MasterServer.StartAsync(options, _log, _clock);
        var port = server.EndPoints[1].Port;

        var response = await RawConnection.AskAsync(port, "POST", "/scheduler", Subscribe, Json);

        Assert.Equal(404, response.Status);
        var note = Assert.Single((await server.TakeConsoleViewAsync()).RequestNotes);
        Assert.StartsWith("SUBSCRIBE of n went to \"/scheduler\"", note.Cause);
    }

    [Theory]
    [InlineData("launch", "{}")]
    [InlineData("launch_group", """{"executor":{"executor_id":{"value":"e"}},"task_group":{}}""")]
    [InlineData("reserve", "{}")]
    [InlineData("unreserve", "{}")]
    [InlineData("create", "{}")]
    [InlineData("destroy", "{}")]
    [InlineData("grow_volume", $$"""{"volume":{{Disk}},"addition":{{Disk}} }""")]
    [InlineData("shrink_volume", $$"""{"volume":{{Disk}},"subtract":{"value":1} }""")]
    [InlineData("create_disk", $$"""{"source":{{Disk}},"target_type":"MOUNT"}""")]
    [InlineData("destroy_disk", $$"""{"source":{{Disk}} }""")]
    public async Task An_operation_without_a_type_is_noted_in_JSON_and_protobuf(
        string member, string value)
    {
        foreach (var format in new[] { Json, Subscriber.Protobuf })
        {
            using var framework = await Subscriber.SubscribeAsync(Port, Subscriber.IdleInfo);
            using var connection = new RawConnection(Port);
            var json = $$"""
                {"type":"ACCEPT","framework_id":{"value":"{{framework.FrameworkId}}"},
                 "accept":{"operations":[{"{{member}}":{{value}} }]} }
                """;
            var body = format == Json ? Encoding.UTF8.GetBytes(json) : ToProtobuf(json);

            connection.Send("POST", Path, body, format, framework.StreamIdHeader);

            Assert.Equal(202, (await connection.ReadResponseAsync()).Status);
            Assert.Equal(
                $"ACCEPT of b: ignored an operation with \"{member}\" but no \"type\"; "
                    + $"set its \"type\" to \"{member.ToUpperInvariant()}\"",
                await ReadNoteAsync());
        }
    }

    private static bool IsOfLinter(string line) =>
        line.StartsWith("lint ", StringComparison.Ordinal);

    private static byte[] ToProtobuf(string json)
    {
        var bytes = Encoding.UTF8.GetBytes(json);
        Assert.True(WireCodec.TryRead<Call>(bytes, WireFormat.Json, out var call, out _));
        return new TrafficMessage.OfScheduler(call).Encode(WireFormat.Protobuf);
    }

    private async Task<int> PostAsync(string path, string body, params string[] headers) =>
        (await RawConnection.AskAsync(Port, "POST", path, body, headers)).Status;

    private Task<int> CallAsync(Subscriber framework, string type, string member) => PostAsync(
        Path,
        $$"""
        {"type":"{{type}}","framework_id":{"value":"{{framework.FrameworkId}}"},
         "{{type.ToLowerInvariant()}}":{{member}} }
        """,
        Json,
        framework.StreamIdHeader);

    private async Task<IReadOnlyList<RequestNote>> ReadNotesAsync() =>
        (await _server.TakeConsoleViewAsync()).RequestNotes;

    private async Task<string> ReadNoteAsync() => Assert.Single(await ReadNotesAsync()).FullText;

    private async Task<TrafficRecord> AwaitCallAsync()
    {
        await Patience.UntilAsync(() => Task.FromResult(
            _server.Traffic.Read(0).Any(record => record.IsCall) ? null : "Traffic has no call"));
        return _server.Traffic.Read(0).First(record => record.IsCall);
    }

    /// <summary>Acts at the moment at which the server logs a warning.</summary>
    private sealed class WarningHook : ILoggerFactory, ILogger
    {
        public Action? OnWarning { get; set; }

        public ILogger CreateLogger(string categoryName) => this;

        public void AddProvider(ILoggerProvider provider) => throw new NotSupportedException();

        public bool IsEnabled(LogLevel logLevel) => logLevel == LogLevel.Warning;

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter) => OnWarning?.Invoke();

        public void Dispose()
        {
        }
    }
}
