using System.Buffers;
using System.Collections.Concurrent;
using System.Text;
using System.Text.Json.Nodes;
using MesosMock.EndToEndTests.RealTasks;
using MesosMock.Snapshots.Transfer;
using Microsoft.Extensions.Logging;
using ExecutorCall = MesosMock.Protocol.V1.Executor.Call;
using OperatorCall = MesosMock.Protocol.V1.Master.Call;
using SchedulerCall = MesosMock.Protocol.V1.Scheduler.Call;

namespace MesosMock.EndToEndTests.Lint;

/// <summary>No copy that the mock keeps quotes a call's values. Each place of the schema gets a
/// marker, in valid, refused and malformed calls of both formats.</summary>
[Trait(Tier.Name, Tier.Races)]
public sealed class QuotedValueTests : IAsyncLifetime, IDisposable
{
    private const string Header = "a header";
    private const string Query = "the query";
    private const string Docker = """{"type":"DOCKER","docker":{"image":"x"}}""";

    // Any text may have these: ids, names, roles, resources and offer constraints.
    private static readonly string[] Names =
    [
        "*ID.*", "*.name", "*.role", "*roles", "*.principal", "*.user", "*Entry.key",
        "Resource.*", "Value.*", "Label.*", "Volume.*_path", "scheduler.AttributeConstraint.*",
    ];

    // Copies of whole messages also have what a master's own endpoints show, and commands.
    private static readonly string[] Descriptions =
    [
        "*uuid", "UUID.value", "FrameworkInfo.*", "ExecutorInfo.source", "TaskStatus.message",
        "CommandInfo.*", "HealthCheck.*", "CheckInfo.*", "DiscoveryInfo.*", "Port.*",
        "ContainerInfo.*", "Parameter.*", "Image.*", "NetworkInfo.*", "Volume.*", "SeccompInfo.*",
        "Secret.Reference.*", "*.target_profile", "master.Call.*.path",
    ];

    private readonly MarkedCalls _calls = new();
    private readonly WholeLog _log = new();
    private readonly SortedSet<string> _quoted = [];
    private readonly HashSet<string> _copied = [];
    private readonly HashSet<int> _statuses = [];
    private readonly StringBuilder _answers = new();
    private OwnMaster _master = null!; // set before each test
    private RealScheduler _scheduler = null!; // the same
    private RawConnection _other = null!; // the same
    private string? _part;
    private int _number;

    public async Task InitializeAsync()
    {
        _master = await OwnMaster.StartAsync(TimeProvider.System, Configure, _log);
        _other = new(_master.Port);
        await ReadConsoleAsync();
        _scheduler = await RealScheduler.SubscribeAsync(_master.Port, _master.Control);

        static MasterServerOptions Configure(MasterServerOptions options) => options with
        {
            Cluster = options.Cluster.KeepingTasksRunning() with
            {
                RunsTasks = OperatingSystem.IsLinux(),
                RealTasks = new() { Match = "task(name=t)" },
                AllocationInterval = TimeSpan.FromMilliseconds(5),
                Agents = [new() { Ip = "127.0.0.1" }],
            },
        };
    }

    public async Task DisposeAsync()
    {
        await _scheduler.DisposeAsync();
        await _master.DisposeAsync();
    }

    public void Dispose()
    {
        _other.Dispose();
        _log.Dispose();
    }

    [Fact]
    public async Task The_values_of_a_scheduler_come_back_only_in_the_answers_of_Mesos()
    {
        var calls = _calls.Of<SchedulerCall>().ToLookup(one => one.Call["accept"] is JsonObject);
        foreach (var (_, call) in calls[true])
        {
            await AcceptAsync(call);
        }

        var data = _calls.MarkerOf("ExecutorInfo.data");
        var refusal = await _scheduler.NextAsync("UPDATE", update =>
            _calls.FindIn(update.GetRawText()).Contains("ExecutorInfo.data"));
        foreach (var (_, call) in calls[false])
        {
            NameFramework(call);
            await SendAsync<SchedulerCall>(_master.Port, Subscriber.Path, call);
        }

        await AssertNothingIsQuotedAsync();
        Assert.Contains("Existing ExecutorInfo", refusal.GetRawText());
        Assert.DoesNotContain(_log.Lines, line => line.Text.Contains(data));
        Assert.Contains(_log.Lines, line => line.Text.Contains("LAUNCH-INVALID"));
        Assert.Contains(_log.Lines, line => line.Text.Contains("CALL-MALFORMED"));
        Assert.Superset(
            new HashSet<string> { "TaskInfo.name", "CommandInfo.value", "FrameworkInfo.webui_url" },
            _copied);
    }

    [Fact]
    public async Task The_values_of_an_operator_come_back_only_in_the_answers_of_Mesos()
    {
        await _scheduler.AcceptAsync(() => "");

        foreach (var (_, call) in _calls.Of<OperatorCall>())
        {
            await SendAsync<OperatorCall>(_master.Port, "/api/v1", call);
        }

        await AssertNothingIsQuotedAsync();
        Assert.Contains("Resource.name", _copied);
    }

    [LinuxFact(Linux.Processes)]
    public async Task The_values_of_an_executor_come_back_only_in_the_answers_of_Mesos()
    {
        const string Route = "/api/v1/executor";
        await _scheduler.LaunchAsync($$"""
            "executor":{"executor_id":{"value":"x"},
            {{RealScheduler.Shell("echo up; exec sleep 9999")}} }
            """);
        await _scheduler.WaitForOutputAsync();
        using var stream = new RawConnection(_scheduler.AgentPort);
        var subscribe = Fill("""
            {"type":"SUBSCRIBE","subscribe":{},"framework_id":{"value":"$framework"},
            "executor_id":{"value":"x"}}
            """);
        stream.Send("POST", Route, subscribe, Subscriber.Json);
        await stream.ReadToAsync("\"LAUNCH\"");

        // Each SUBSCRIBE ends the executor's earlier stream, so they come last.
        var calls = _calls.Of<ExecutorCall>().OrderBy(one => one.Call["subscribe"] is not null);
        foreach (var (_, call) in calls)
        {
            if (call["update"] is JsonObject update && update["status"] is JsonObject status)
            {
                status.TryAdd("uuid", Convert.ToBase64String(Guid.NewGuid().ToByteArray(true)));
            }

            await SendAsync<ExecutorCall>(_scheduler.AgentPort, Route, call);
            if (_calls.FindIn(call.ToJsonString()).Contains("TaskStatus.data")
                && call["update"] is not null)
            {
                await _scheduler.NextAsync("UPDATE", sent => $"{sent}".Contains("\"data\""));
            }
        }

        await AssertNothingIsQuotedAsync();
        Assert.Contains("TaskStatus.message", _copied);
    }

    /// <summary>A second task differs in its executor, so that the master refuses it, or else runs
    /// in Docker, whose updates describe its container.</summary>
    private static void AddTwin(JsonArray tasks, JsonObject first)
    {
        var twin = first.DeepClone().AsObject();
        twin["task_id"] = new JsonObject { ["value"] = "twin$number" };
        if (twin.ContainsKey("executor"))
        {
            twin["executor"] = JsonNode.Parse(MarkedCalls.PlainExecutor);
        }
        else
        {
            twin.TryAdd("container", JsonNode.Parse(Docker));
        }

        tasks.Add(twin);
    }

    /// <summary>A SUBSCRIBE is of a new framework, and an UPDATE_FRAMEWORK of the test's.</summary>
    private static void NameFramework(JsonObject call)
    {
        if (call["subscribe"] is not null)
        {
            call.Remove("framework_id");
        }

        if (call["update_framework"] is JsonObject update
            && update["framework_info"] is JsonObject info)
        {
            info.TryAdd("id", call["framework_id"]?.DeepClone());
        }
    }

    private static bool IsAmong(string[] patterns, string field) =>
        patterns.Any(pattern => new Glob(pattern).Matches(field, ignoreCase: false));

    private async Task AcceptAsync(JsonObject call)
    {
        if (call["accept"]!["operations"] is JsonArray and [JsonObject operation]
            && operation["launch"] is JsonObject launch
            && launch["task_infos"] is JsonArray and [JsonObject task] tasks)
        {
            AddTwin(tasks, task);
        }

        await _scheduler.TakeOfferAsync();
        await SendAsync<SchedulerCall>(_master.Port, Subscriber.Path, call);

        // A refused call has left the offer open.
        await _scheduler.CallAsync(Fill("""
            "type":"DECLINE",
            "decline":{"offer_ids":[{"value":"$offer"}],"filters":{"refuse_seconds":0}}
            """));
    }

    private string Fill(string json) => json
        .Replace("$framework", _scheduler.Framework.FrameworkId)
        .Replace("$agent", _scheduler.Offer.Id("agent_id"))
        .Replace("$offer", _scheduler.Offer.Id("id"))
        .Replace("$number", $"{_number}");

    /// <summary>Sends a call malformed, and then as it is. Flaws and formats take turns.
    /// </summary>
    private async Task SendAsync<T>(int port, string path, JsonObject call)
        where T : IWireMessage<T>
    {
        _number++;
        var text = Fill(call.ToJsonString());
        var json = Encoding.UTF8.GetBytes(text);
        var protobuf = new ArrayBufferWriter<byte>();
        if (WireCodec.TryRead<T>(json, WireFormat.Json, out var read, out _))
        {
            WireCodec.Write(read, WireFormat.Protobuf, protobuf);
        }

        (byte[] Body, string Type)[] malformed =
        [
            ([.. "{,"u8, .. json[1..]], Subscriber.Json),
            ([.. "{}"u8, .. json], Subscriber.Json),
            ([.. protobuf.WrittenSpan, 0xFF], Subscriber.Protobuf),
            (json, Subscriber.Protobuf),
            (json, "Content-Type: text/plain"),
        ];
        await PostAsync(malformed[_number % malformed.Length]);
        await PostAsync(int.IsEvenInteger(_number) && protobuf.WrittenCount > 0
            ? (protobuf.WrittenSpan.ToArray(), Subscriber.Protobuf)
            : (json, Subscriber.Json));
        await LookAsync();

        async Task PostAsync((byte[] Body, string Type) request)
        {
            var streamId = _scheduler.Framework.StreamIdHeader;
            string[] stream = call["subscribe"] is null ? [streamId] : [];
            using var connection = new RawConnection(port);
            connection.Send(
                "POST",
                $"{path}?key={_calls.MarkerOf(Query)}",
                request.Body,
                [request.Type, $"X-Key: {_calls.MarkerOf(Header)}", .. stream]);
            var head = new RawResponse(await connection.ReadToAsync("\r\n\r\n"));
            var length = int.Parse(head.Header("Content-Length") ?? "0");
            var answer = await connection.ReadBytesAsync(length);
            _statuses.Add(head.Status);
            _answers.Append(Encoding.Latin1.GetString(answer));
        }
    }

    /// <summary>Reads what later calls may replace. The mock makes a console pause between its
    /// snapshots, so that is read only as often as Traffic needs it.</summary>
    private async Task LookAsync()
    {
        const int CallsInOverview = 10;
        const int CallsInTraffic = 150;
        if (_number % CallsInOverview == 0)
        {
            var (_, overview) = await _master.Control.ReadAsync("state?only=overview");
            Search("the overview", overview, isCopy: false);
        }

        if (_number % CallsInTraffic == 0)
        {
            await ReadConsoleAsync();
        }
    }

    /// <summary>Reads up to a request that only Traffic shows.</summary>
    private Task ReadConsoleAsync()
    {
        var last = $"{Guid.NewGuid()}";
        return Patience.UntilAsync(async () =>
        {
            await RawConnection.AskAsync(
                _master.Port, "POST", "/api/v1", "{}", Subscriber.Json, $"User-Agent: {last}");
            var console = await AskAsOtherAsync($"console?after={_part}");
            _part = console.Header(SnapshotHeaders.Part);
            Search("another user's console", console.Body, isCopy: true);
            return console.Body.Contains(last) ? null : "the console is behind";
        });
    }

    private async Task<RawResponse> AskAsOtherAsync(string route)
    {
        _other.Send("GET", $"/mesosmock/v1/{route}", "", "X-Forwarded-For: 192.0.2.2");
        var response = await _other.ReadResponseAsync();
        Assert.Equal(200, response.Status);
        return response;
    }

    private void Search(string place, string text, bool isCopy)
    {
        foreach (var field in _calls.FindIn(text).Distinct())
        {
            if (IsAmong(Names, field) || (isCopy && IsAmong(Descriptions, field)))
            {
                _copied.Add(field);
            }
            else
            {
                _quoted.Add($"{place} has {field}");
            }
        }
    }

    private async Task AssertNothingIsQuotedAsync()
    {
        foreach (var route in (string[])["journal?limit=100000", "lint", "stories", "state"])
        {
            var (_, text) = await _master.Control.ReadAsync(route);
            Assert.DoesNotContain("\"error\":\"", text[..Math.Min(text.Length, 20)]);
            Search(route, text, isCopy: false);
        }

        await ReadConsoleAsync();
        Search("another user's tasks", (await AskAsOtherAsync("tasks")).Body, isCopy: true);
        foreach (var (level, text) in _log.Lines)
        {
            Search($"the log at {level}", text, isCopy: level == LogLevel.Trace);
        }

        Assert.True(_quoted.Count == 0, string.Join('\n', _quoted));
        Assert.Superset(new HashSet<int> { 400, 415 }, _statuses);
        Assert.Contains(_statuses, status => status is 200 or 202);
        Assert.Contains(MarkedCalls.WrongValue, _calls.FindIn($"{_answers}"));
        Assert.Contains("syntax error at line 1 near: ,\"", $"{_answers}");
    }

    private sealed class WholeLog : ILoggerFactory, ILogger
    {
        public ConcurrentQueue<(LogLevel Level, string Text)> Lines { get; } = new();

        public ILogger CreateLogger(string categoryName) =>
            categoryName.StartsWith("MesosMock", StringComparison.Ordinal)
                ? this
                : Microsoft.Extensions.Logging.Abstractions.NullLogger.Instance;

        public void AddProvider(ILoggerProvider provider) => throw new NotSupportedException();

        public bool IsEnabled(LogLevel logLevel) => true;

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter) =>
            Lines.Enqueue((logLevel, formatter(state, exception)));

        public void Dispose()
        {
        }
    }
}
