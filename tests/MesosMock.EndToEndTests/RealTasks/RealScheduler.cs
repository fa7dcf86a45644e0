using System.Text.Json;
using System.Text.Json.Nodes;

namespace MesosMock.EndToEndTests.RealTasks;

/// <summary>A framework that launches real tasks on the first agent, and acknowledges their
/// updates.</summary>
internal sealed class RealScheduler(Subscriber framework, RawControl control) : IAsyncDisposable
{
    private const string Resources = """
        [{"name":"cpus","type":"SCALAR","scalar":{"value":0.1}},
        {"name":"mem","type":"SCALAR","scalar":{"value":32}},
        {"name":"disk","type":"SCALAR","scalar":{"value":32}}]
        """;

    private readonly List<JsonElement> _events = [];
    private OwnMaster? _own;

    public Subscriber Framework => framework;

    public RawControl Control => control;

    public OwnMaster Master => _own!; // only tests that start one ask for it

    /// <summary>The offer that the last launch used.</summary>
    public JsonElement Offer { get; private set; }

    public int AgentPort =>
        Offer.GetProperty("url").GetProperty("address").GetProperty("port").GetInt32();

    /// <summary>Starts a mock in this process, with one agent at 127.0.0.1.</summary>
    public static async Task<RealScheduler> StartAsync(
        Func<MasterServerOptions, MasterServerOptions>? configure = null, TestClock? clock = null)
    {
        MasterServerOptions Configure(MasterServerOptions options)
        {
            var real = options with
            {
                Cluster = options.Cluster with
                {
                    RunsTasks = true,
                    AllocationInterval = TimeSpan.FromMilliseconds(20),
                    Agents = [new() { Ip = "127.0.0.1" }],
                },
            };
            return configure?.Invoke(real) ?? real;
        }

        var own = await OwnMaster.StartAsync(clock ?? TimeProvider.System, Configure);
        var scheduler = await SubscribeAsync(own.Port, own.Control);
        scheduler._own = own;
        return scheduler;
    }

    public static async Task<RealScheduler> SubscribeAsync(int port, RawControl control) => new(
        await Subscriber.SubscribeAsync(port, """{"user":"u","name":"real","checkpoint":true}"""),
        control);

    /// <summary>The members of a TaskInfo with a shell command.</summary>
    public static string Shell(string line, string more = "") =>
        $$""" "command":{"value":{{Quote(line)}}{{more}}} """;

    public static string Quote(string text) => JsonValue.Create(text).ToJsonString();

    /// <summary>Launches a task.</summary>
    /// <param name="members">The task's command or executor, and any other members.</param>
    /// <param name="id">The task's id.</param>
    public Task LaunchAsync(string members, string id = "t") => AcceptAsync(() =>
        $$$"""{"type":"LAUNCH","launch":{"task_infos":[{{{TaskOf(id, members)}}}]}}""");

    /// <summary>Launches the tasks <c>t0</c>, <c>t1</c> and so on as a task group.</summary>
    public Task LaunchGroupAsync(params string[] members) => AcceptAsync(() => $$$"""
        {"type":"LAUNCH_GROUP","launch_group":{"executor":{"type":"DEFAULT",
        "framework_id":{"value":"{{{framework.FrameworkId}}}"},
        "executor_id":{"value":"pod"},"resources":{{{Resources}}}},"task_group":{"tasks":[
        {{{string.Join(',', members.Select((each, i) => TaskOf($"t{i}", each)))}}}]} } }
        """);

    public async Task TakeOfferAsync() =>
        Offer = (await NextAsync("OFFERS")).GetProperty("offers").GetProperty("offers")[0];

    public async Task AcceptAsync(Func<string> operations)
    {
        await TakeOfferAsync();
        await CallAsync($$$"""
            "type":"ACCEPT","accept":{"offer_ids":[{"value":"{{{Offer.Id("id")}}}"}],
            "operations":[{{{operations()}}}],"filters":{"refuse_seconds":0}}
            """);
    }

    private string TaskOf(string id, string members) => $$$"""
        {"name":"{{{id}}}","task_id":{"value":"{{{id}}}"},
        "agent_id":{"value":"{{{Offer.Id("agent_id")}}}"},{{{members}}}
        {{{(members.Contains("\"resources\"") ? "" : $",\"resources\":{Resources}")}}} }
        """;

    public async Task CallAsync(string rest) =>
        Assert.Equal(202, (await framework.CallAsync(rest)).Status);

    public Task KillAsync() => CallAsync(""" "type":"KILL","kill":{"task_id":{"value":"t"}} """);

    /// <summary>Takes a task's first update that has the given state and matches the
    /// predicate.</summary>
    public async Task<JsonElement> UpdateAsync(
        string state, string task = "t", Func<JsonElement, bool>? fits = null) =>
        StatusOf(await NextAsync("UPDATE", update => StatusOf(update) is var status
            && status.Id("task_id") == task && status.Text("state") == state
            && fits?.Invoke(status) != false));

    /// <summary>Takes the first matching event of a type; the other events are kept.</summary>
    public async Task<JsonElement> NextAsync(string type, Func<JsonElement, bool>? fits = null)
    {
        int index;
        while ((index = _events.FindIndex(
            known => known.Text("type") == type && fits?.Invoke(known) != false)) < 0)
        {
            _events.Add(await framework.ReadEventAsync());
            if (_events[^1].Text("type") == "UPDATE"
                && StatusOf(_events[^1]) is var status && status.TryGetProperty("uuid", out _))
            {
                await CallAsync($$$"""
                    "type":"ACKNOWLEDGE","acknowledge":{"uuid":"{{{status.Text("uuid")}}}",
                    "agent_id":{{{status.GetProperty("agent_id")}}},
                    "task_id":{{{status.GetProperty("task_id")}}} }
                    """);
            }
        }

        var found = _events[index];
        _events.RemoveAt(index);
        return found;
    }

    /// <summary>Waits until a task has written a whole line to stdout.</summary>
    /// <returns>The members <c>sandbox</c>, <c>stdout</c> and <c>stderr</c>.</returns>
    public async Task<JsonElement> WaitForOutputAsync(string task = "t")
    {
        JsonElement output = default;
        await Patience.UntilAsync(async () =>
        {
            (var status, output) = await control.GetAsync($"output?task={task}");
            return status == 200 && output.Text("stdout").EndsWith('\n') ? null : $"{output}";
        });
        return output;
    }

    /// <summary>The process ids that a task has written in one line.</summary>
    public async Task<int[]> WaitForIdsAsync() =>
        [.. (await WaitForOutputAsync()).Text("stdout").Trim().Split(' ').Select(int.Parse)];

    /// <summary>A process's state letter from /proc; also Z if the process no longer
    /// exists.</summary>
    public static char StateOf(int id)
    {
        try
        {
            return File.ReadAllText($"/proc/{id}/stat").Split(") ")[^1][0];
        }
        catch (IOException)
        {
            return 'Z';
        }
    }

    public static Task WaitForStateAsync(char state, params int[] ids) => Patience.UntilAsync(() =>
        Task.FromResult(ids.All(id => StateOf(id) == state) ? null : $"no state {state}"));

    public ValueTask DisposeAsync()
    {
        framework.Dispose();
        return _own?.DisposeAsync() ?? default;
    }

    private static JsonElement StatusOf(JsonElement update) =>
        update.GetProperty("update").GetProperty("status");
}
