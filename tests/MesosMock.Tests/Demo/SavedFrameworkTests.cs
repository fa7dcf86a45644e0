using System.Text.Json;
using System.Text.Json.Nodes;
using MesosMock.Demo.MesosApi;

namespace MesosMock.Tests.Demo;

/// <summary>What the demo's framework knows after a crash.</summary>
public sealed class SavedFrameworkTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory().FullName;
    private readonly List<(JsonObject Call, SavedFramework? Saved)> _calls = [];
    private readonly Outbox _outbox;

    public SavedFrameworkTests() => _outbox = new(
        (call, _) =>
        {
            _calls.Add((call, SavedFramework.Read(_folder)));
            return Task.FromResult(new CallResult(CallOutcome.Accepted, ""));
        },
        action => action(),
        () => TimeSpan.Zero,
        (_, _) => { });

    public void Dispose()
    {
        _outbox.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public void A_restarted_demo_framework_remembers_its_id_its_launches_and_its_kills()
    {
        var (workload, tracker) = Start();
        tracker.Launch(workload.Jobs[0], "S0", TimeSpan.Zero);
        tracker.Restart("web-1", TimeSpan.Zero);
        tracker.Tick(_outbox, TimeSpan.Zero);
        _calls.Clear();

        (workload, tracker) = Start();
        tracker.Tick(_outbox, TimeSpan.Zero);

        Assert.Equal("web-1.1", workload.Jobs[0].Current?.Id);
        Assert.Equal("web-1.2", workload.Jobs[0].NextTaskId());
        Assert.Equal(["KILL", "RECONCILE"], _calls.Select(sent => $"{sent.Call["type"]}"));
    }

    [Fact]
    public void The_demo_framework_saves_a_finished_job_before_it_acknowledges_the_update()
    {
        var (workload, tracker) = Start();
        tracker.Launch(workload.Find("batch-1")!, "S0", TimeSpan.Zero);
        using var status = JsonDocument.Parse(
            """{"task_id":{"value":"batch-1.1"},"state":"TASK_FINISHED","uuid":"AA=="}""");

        tracker.OnUpdate(status.RootElement, _outbox, TimeSpan.Zero);

        Assert.Equal(4, Assert.Single(_calls).Saved?.Batches);
        Assert.Equal(
            ["batch-2", "batch-3", "batch-4"],
            Start().Workload.Jobs.Where(job => !job.IsService).Select(job => job.Name));
    }

    private (Workload Workload, TaskTracker Tracker) Start()
    {
        var options =
            new DemoOptions { Master = new Uri("http://127.0.0.1:1"), StateDirectory = _folder };
        var saved = SavedFramework.Read(_folder);
        var workload = new Workload(options, saved);
        var tracker = new TaskTracker(workload, options, _ => { });
        if (saved is not null)
        {
            tracker.Restore(saved, TimeSpan.Zero);
        }

        tracker.OnSubscribed("framework-1", TimeSpan.Zero);
        return (workload, tracker);
    }
}
