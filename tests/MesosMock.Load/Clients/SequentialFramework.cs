using System.Diagnostics;
using System.Text;
using System.Text.Json;

namespace MesosMock.Load.Clients;

/// <summary>A scheduler that awaits one event at a time, and acknowledges updates.</summary>
internal sealed class SequentialFramework(Uri master, CancellationToken ending) : IDisposable
{
    private const string Route = "/api/v1/scheduler";

    private readonly HttpClient _http =
        new(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = master };

    private readonly Queue<JsonElement> _offers = new();
    private readonly List<string> _tasks = [];
    private Stream _events = Stream.Null;
    private string _id = "";
    private int _launched;

    public async Task SubscribeAsync()
    {
        var response = await PostAsync("""
            {"type":"SUBSCRIBE","subscribe":{"framework_info":{"user":"u","name":"real"}}}
            """);
        _http.DefaultRequestHeaders.Add(
            "Mesos-Stream-Id", response.Headers.GetValues("Mesos-Stream-Id"));
        _events = new BufferedStream(await response.Content.ReadAsStreamAsync(ending));
        _id = $"{(await ReadAsync()).GetProperty("subscribed").GetProperty("framework_id")}";
    }

    /// <returns>Milliseconds until all tasks are running.</returns>
    public async Task<double> LaunchAsync(int count)
    {
        while (_offers.Count == 0)
        {
            await ReadAsync();
        }

        var offer = _offers.Dequeue();
        _tasks.AddRange(Enumerable.Range(_launched, count).Select(number => $"t{number}"));
        _launched += count;
        var tasks = _tasks.Select(id => $$$"""
            {"name":"t","task_id":{"value":"{{{id}}}"},"command":{"value":"sleep 600"},
            "agent_id":{{{offer.GetProperty("agent_id")}}},
            "resources":[{"name":"cpus","type":"SCALAR","scalar":{"value":0.01}}]}
            """);
        var start = Stopwatch.GetTimestamp();
        await CallAsync("ACCEPT", $$$"""
            {"offer_ids":[{{{offer.GetProperty("id")}}}],"filters":{"refuse_seconds":0},
            "operations":[{"type":"LAUNCH",
            "launch":{"task_infos":[{{{string.Join(',', tasks)}}}]}}]}
            """);
        return await WaitAsync("TASK_RUNNING", start);
    }

    /// <returns>Milliseconds until all tasks have ended.</returns>
    public async Task<double> KillAsync()
    {
        var start = Stopwatch.GetTimestamp();
        foreach (var id in _tasks)
        {
            await CallAsync("KILL", $$$"""{"task_id":{"value":"{{{id}}}"}}""");
        }

        var time = await WaitAsync("TASK_KILLED", start);
        _tasks.Clear();
        return time;
    }

    /// <summary>Sends a KILL without a task, which the linter reports as an error.</summary>
    public async Task SendMalformedCallAsync()
    {
        using var body = new StringContent(
            $$"""{"framework_id":{{_id}},"type":"KILL"}""", Encoding.UTF8, "application/json");
        body.Headers.ContentType = new("application/json");
        using var refusal = await _http.PostAsync(new Uri(Route, UriKind.Relative), body, ending);
    }

    public void Dispose()
    {
        _events.Dispose();
        _http.Dispose();
    }

    private async Task<double> WaitAsync(string wanted, long start)
    {
        for (var missing = _tasks.ToHashSet(); missing.Count > 0;)
        {
            if (!(await ReadAsync()).TryGetProperty("update", out var update))
            {
                continue;
            }

            var status = update.GetProperty("status");
            var (task, state) = (status.GetProperty("task_id"), status.GetProperty("state"));
            if (state.ValueEquals(wanted))
            {
                missing.Remove($"{task.GetProperty("value")}");
            }
            else if (!state.ValueEquals("TASK_STARTING"))
            {
                throw new IOException($"a task went wrong: {status}");
            }

            await CallAsync("ACKNOWLEDGE", $$"""
                {"task_id":{{task}},"agent_id":{{status.GetProperty("agent_id")}},
                "uuid":"{{status.GetProperty("uuid")}}"}
                """);
        }

        return Stopwatch.GetElapsedTime(start).TotalMilliseconds;
    }

    private async Task<JsonElement> ReadAsync()
    {
        var (length, digit) = (0, new byte[1]);
        await _events.ReadExactlyAsync(digit, ending);
        while (digit[0] != '\n')
        {
            length = (length * 10) + (digit[0] - '0');
            await _events.ReadExactlyAsync(digit, ending);
        }

        var record = new byte[length];
        await _events.ReadExactlyAsync(record, ending);
        var read = JsonElement.Parse(record);
        if (read.TryGetProperty("offers", out var offers))
        {
            offers.GetProperty("offers").EnumerateArray().ToList().ForEach(_offers.Enqueue);
        }

        return read;
    }

    private async Task CallAsync(string type, string body) => (await PostAsync($$"""
        {"framework_id":{{_id}},"type":"{{type}}","{{type.ToLowerInvariant()}}":{{body}} }
        """)).Dispose();

    private async Task<HttpResponseMessage> PostAsync(string json)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, Route)
        {
            Content = new ByteArrayContent(Encoding.UTF8.GetBytes(json))
            {
                Headers = { ContentType = new("application/json") },
            },
        };
        var response =
            await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, ending);
        return response.IsSuccessStatusCode
            ? response
            : throw new IOException($"a call was refused with {response.StatusCode}");
    }
}
