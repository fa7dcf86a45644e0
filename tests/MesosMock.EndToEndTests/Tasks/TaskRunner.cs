using System.Text.Json;

namespace MesosMock.EndToEndTests.Tasks;

/// <summary>A well-behaved framework that runs tasks to completion.</summary>
internal sealed class TaskRunner(Subscriber framework) : IDisposable
{
    private const string LittleCpu =
        """
        "resources":[{"name":"cpus","type":"SCALAR","scalar":{"value":0.01}}]
        """;

    private static readonly string[] Ends =
    [
        "TASK_FINISHED", "TASK_FAILED", "TASK_KILLED", "TASK_ERROR", "TASK_LOST",
        "TASK_DROPPED", "TASK_GONE",
    ];

    private readonly Dictionary<string, List<string>> _states = [];
    private readonly HashSet<string> _acknowledged = [];
    private int _ended;

    /// <summary>The states of each task in the order in which they came.</summary>
    public IReadOnlyDictionary<string, List<string>> States => _states;

    public Subscriber Framework => framework;

    /// <summary>The member of each TaskInfo that says what runs.</summary>
    public string Program { get; init; } = """ "command":{"value":"true"} """;

    /// <summary>Whether the framework acknowledges updates.</summary>
    public bool IsAcknowledging { get; set; } = true;

    public static async Task<TaskRunner> SubscribeAsync(int port, string name) =>
        new(await Subscriber.SubscribeAsync(
            port, $$"""{"user":"u","name":"{{name}}","failover_timeout":60}"""));

    /// <returns>The states of each task.</returns>
    public static async Task<IReadOnlyDictionary<string, List<string>>> RunAsync(
        int port, string name, IReadOnlyList<string> taskIds)
    {
        using var runner = await SubscribeAsync(port, name);
        await runner.LaunchAsync(taskIds);
        await runner.ReadToEndsAsync();
        return runner.States;
    }

    /// <summary>Launches tasks on the next offer.</summary>
    /// <param name="taskIds">The tasks' ids.</param>
    /// <param name="details">More members of each TaskInfo: its resources, at least.</param>
    /// <returns>The agent that the tasks run on.</returns>
    public async Task<string> LaunchAsync(
        IReadOnlyList<string> taskIds, string details = LittleCpu)
    {
        var offer = await ReadOfferAsync();
        var agent = offer.Id("agent_id");
        foreach (var id in taskIds)
        {
            _states.Add(id, []);
        }

        var tasks = string.Join(',', taskIds.Select(id =>
            $$$"""
            {"name":"task","task_id":{"value":"{{{id}}}"},"agent_id":{"value":"{{{agent}}}"},
            {{{Program}}},{{{details}}}}
            """));
        var response = await framework.CallAsync(
            $$$"""
            "type":"ACCEPT","accept":{"offer_ids":[{"value":"{{{offer.Id("id")}}}"}],
            "operations":[{"type":"LAUNCH","launch":{"task_infos":[{{{tasks}}}]}}],
            "filters":{"refuse_seconds":0}}
            """);
        Assert.Equal(202, response.Status);
        return agent;
    }

    /// <summary>Reads events until each task that was launched has ended.</summary>
    public async Task ReadToEndsAsync()
    {
        while (_ended < _states.Count)
        {
            await ReadEventAsync();
        }
    }

    /// <summary>Reads events until a task is in a state.</summary>
    public async Task ReadToAsync(string taskId, string state)
    {
        while (!_states[taskId].Contains(state))
        {
            await ReadEventAsync();
        }
    }

    public async Task<JsonElement> ReadEventAsync()
    {
        var @event = await framework.ReadEventAsync();
        if (@event.Text("type") == "UPDATE")
        {
            await TakeAsync(@event.GetProperty("update").GetProperty("status"));
        }

        return @event;
    }

    public void Dispose() => framework.Dispose();

    private async Task<JsonElement> ReadOfferAsync()
    {
        while (true)
        {
            var @event = await ReadEventAsync();
            if (@event.Text("type") == "OFFERS")
            {
                return @event.GetProperty("offers").GetProperty("offers")[0];
            }
        }
    }

    private async Task TakeAsync(JsonElement status)
    {
        // Recognizes duplicates by uuid, since an update is resent when its acknowledgement is
        // slow.
        var uuid = status.TryGetProperty("uuid", out var bytes) ? bytes.GetString() : null;
        if (uuid is null || _acknowledged.Add(uuid))
        {
            _states[status.Id("task_id")].Add(status.Text("state"));
            _ended += Ends.Contains(status.Text("state")) ? 1 : 0;
        }

        if (uuid is not null && IsAcknowledging)
        {
            var response = await framework.CallAsync(
                $$$"""
                "type":"ACKNOWLEDGE","acknowledge":{
                "agent_id":{"value":"{{{status.Id("agent_id")}}}"},
                "task_id":{"value":"{{{status.Id("task_id")}}}"},"uuid":"{{{uuid}}}"}
                """);
            Assert.Equal(202, response.Status);
        }
    }
}
