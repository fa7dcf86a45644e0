using System.Text.Json;
using System.Text.Json.Nodes;
using MesosMock.Demo.MesosApi;

namespace MesosMock.Tests.Demo;

/// <summary>How the demo's framework tracks its tasks.</summary>
public sealed class TaskTrackerTests : IDisposable
{
    private readonly List<JsonObject> _calls = [];
    private readonly Workload _workload;
    private readonly TaskTracker _tracker;
    private readonly TrackedTask _task;
    private readonly Outbox _outbox;
    private TimeSpan _now;

    public TaskTrackerTests()
    {
        var options = new DemoOptions { Master = new Uri("http://127.0.0.1:1") };
        _workload = new(options);
        _tracker = new(_workload, options, _ => { });
        _tracker.OnSubscribed("framework-1", _now);
        _task = _tracker.Launch(_workload.Jobs[0], "S0", _now);
        _outbox = new(
            (call, _) =>
            {
                _calls.Add(call);
                return Task.FromResult(new CallResult(CallOutcome.Accepted, ""));
            },
            action => action(),
            () => _now,
            (_, _) => { });
    }

    public void Dispose() => _outbox.Dispose();

    [Fact]
    public void The_demo_framework_reconciles_a_task_that_stays_unreachable_with_backoff()
    {
        List<double> asked = [];
        Tell("TASK_UNREACHABLE", null);
        for (; _now < TimeSpan.FromMinutes(1); _now += TimeSpan.FromSeconds(1))
        {
            _calls.Clear();
            _tracker.Tick(_outbox, _now);
            if (_calls.Any(AsksForIt))
            {
                asked.Add(_now.TotalSeconds);
                Tell("TASK_UNREACHABLE", "REASON_RECONCILIATION");
            }
        }

        Assert.Equal([2, 4, 8, 16, 31, 46], asked);
    }

    [Fact]
    public void The_demo_framework_launches_its_tasks_again_if_it_gets_a_new_framework_id()
    {
        _tracker.OnSubscribed("framework-1", _now);
        Assert.DoesNotContain(_task.Job, _workload.Wanted(_now));

        _tracker.OnSubscribed("framework-2", _now);

        Assert.Contains(_task.Job, _workload.Wanted(_now));
    }

    private static bool AsksForIt(JsonObject call) =>
        call["reconcile"]?["tasks"] is JsonArray { Count: > 0 };

    private void Tell(string state, string? reason)
    {
        using var status = JsonDocument.Parse(new JsonObject
        {
            ["task_id"] = new JsonObject { ["value"] = _task.Id },
            ["state"] = state,
            ["reason"] = reason,
        }.ToJsonString());
        _tracker.OnUpdate(status.RootElement, _outbox, _now);
    }
}
