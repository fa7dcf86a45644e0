using System.Net;
using System.Text.Json;
using Microsoft.Extensions.Logging.Abstractions;

namespace MesosMock.EndToEndTests.Demo;

/// <summary>
/// The demo's cluster and its framework, over real sockets and on one clock. During recovery, the
/// clock advances only when the framework is idle, so a slow machine costs the framework no time.
/// </summary>
internal sealed class DemoWorld : IAsyncDisposable
{
    private const int Accepted = (int)HttpStatusCode.Accepted;
    private const int NotesMax = 30;

    // The step by which the test clock advances. It equals the heartbeat interval, so each step
    // produces one heartbeat.
    private static readonly TimeSpan Step = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan Recovery = TimeSpan.FromSeconds(60);

    private readonly MasterServer _server;
    private readonly TestClock _clock;
    private readonly FrameworkTap _tap = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly Queue<string> _notes = [];
    private readonly Task _running;

    private DemoWorld(MasterServer server, TestClock clock)
    {
        (_server, _clock) = (server, clock);
        server.Traffic.Watch();
        Control = new(server.EndPoint.Port);
        Framework = new(new() { Master = new($"http://{server.EndPoint}") }, Note, _tap, clock);
        _running = Framework.RunAsync(_stop.Token);
    }

    public RawControl Control { get; }

    public DemoFramework Framework { get; }

    public IReadOnlyCollection<string> Launched => _tap.Launched;

    public DateTimeOffset Now => _clock.GetUtcNow();

    public string Notes
    {
        get
        {
            lock (_notes)
            {
                return string.Join('\n', _notes);
            }
        }
    }

    public static async Task<DemoWorld> StartAsync()
    {
        var settings = DemoCluster.Prepare(new() { Cluster = new() { Seed = 1 } });
        var clock = new TestClock();
        var server = await MasterServer.StartAsync(
            new()
            {
                Address = IPAddress.Loopback,
                Port = 0,
                Cluster = settings.Cluster with { HeartbeatInterval = Step },
            },
            NullLoggerFactory.Instance,
            clock);
        return new(server, clock);
    }

    /// <summary>Lets a second pass, also where a fault keeps events from the framework.</summary>
    public async Task StepAsync()
    {
        _clock.Advance(Step);
        await SettleAsync();
    }

    /// <summary>Advances the clock until the demo framework has recovered, for a minute at most. No
    /// fault may be active.</summary>
    public async Task RecoverAsync(Func<Task<string?>> missing)
    {
        var deadline = Now + Recovery;
        while (await missing() is { } what)
        {
            Assert.True(Now < deadline, $"{what} after {Recovery}\n{Notes}");

            // Once this clock step's heartbeat arrives, the framework has received all earlier
            // events.
            var heard = _tap.ExpectHeartbeatAsync();
            _clock.Advance(Step);
            await heard.WaitAsync(Patience.Max);
            await SettleAsync();
        }
    }

    public async Task OperateAsync(string json)
    {
        var response = await RawConnection.AskAsync(
            _server.EndPoint.Port, "POST", "/api/v1", json, Subscriber.Json);
        Assert.True(response.Status is >= 200 and < 300, response.Body);
    }

    public async Task<JsonElement> StateAsync(string parts) =>
        (await Control.GetAsync($"state?only={parts}")).Body;

    /// <summary>
    /// What is missing until every service runs once, no job has two copies, some job of the queue
    /// runs, and nothing waits for an acknowledgement; null if nothing is.
    /// </summary>
    public async Task<string?> MissingAsync()
    {
        Assert.False(_running.IsCompleted, $"the framework has ended: {_running.Exception}");
        var live = (await StateAsync("tasks")).GetProperty("tasks").EnumerateArray()
            .Select(task => (
                Job: task.GetProperty("name").GetString()!,
                State: task.GetProperty("state").GetString()!))
            .Where(task => task.State is "TASK_STAGING" or "TASK_STARTING" or "TASK_RUNNING"
                or "TASK_KILLING")
            .ToLookup(task => task.Job, task => task.State);
        foreach (var service in DemoOptions.ServicesDefault)
        {
            if (!live[service].SequenceEqual(["TASK_RUNNING"]))
            {
                return $"{service} is [{string.Join(", ", live[service])}]";
            }
        }

        if (live.FirstOrDefault(job => job.Count() > 1) is { } twice)
        {
            return $"{twice.Key} is [{string.Join(", ", twice)}]";
        }

        return live.Any(job => job.Key.StartsWith("batch-", StringComparison.Ordinal))
            ? Unacknowledged()
            : "no job of the queue runs";
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _running;
        Control.Dispose();
        await _server.DisposeAsync();
        _tap.Dispose();
        _stop.Dispose();
    }

    /// <summary>Waits until the framework has no call open and nothing in its queue.</summary>
    private async Task SettleAsync()
    {
        Task[] calls = [];
        do
        {
            // Ignores failed calls: the framework has to handle them, not the test.
            await Task.WhenAny(Task.WhenAll(calls)).WaitAsync(Patience.Max);
            await Framework.WhenIdleAsync().WaitAsync(Patience.Max);
            calls = _tap.OpenCalls;
        }
        while (calls.Length > 0);
    }

    /// <summary>The updates of the newest stream that nobody acknowledged.</summary>
    private string? Unacknowledged()
    {
        var records = _server.Traffic.Read(0)
            .Where(record => record.Message?.UpdateUuid is not null)
            .ToArray();
        var acknowledged = records
            .Where(record => record.IsCall && record.Status == Accepted)
            .Select(record => record.Message!.UpdateUuid)
            .ToHashSet();
        var waiting = records.Where(record => !record.IsCall)
            .Where(record => record.StreamId == records.Last(one => !one.IsCall).StreamId)
            .FirstOrDefault(record => !acknowledged.Contains(record.Message!.UpdateUuid));
        return waiting is null
            ? null
            : $"nobody acknowledged {string.Join(", ", waiting.Message!.TaskIds)}";
    }

    private void Note(string text)
    {
        lock (_notes)
        {
            _notes.Enqueue(text);
            if (_notes.Count > NotesMax)
            {
                _notes.Dequeue();
            }
        }
    }
}
