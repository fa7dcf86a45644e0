using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;
using WireOffer = MesosMock.Protocol.V1.Offer;

namespace MesosMock.Tests.Console;

/// <summary>The leaks of <see cref="MixedFramework"/>. One failure alone shows none.</summary>
public enum Leak
{
    None,

    /// <summary>An unreachable job keeps its place in the queue.</summary>
    PlaceOfUnreachableJob,

    /// <summary>A dropped database keeps other databases off its agent.</summary>
    AgentOfDroppedTask,
}

/// <summary>A framework with three web tasks, two databases on different agents, and a queue of
/// jobs. Times are seconds.</summary>
internal sealed class MixedFramework(
    SimulatedRunner master, FrameworkTraits traits, FrameworkStore store, Leak leak)
    : FlawedClient(master, traits, store)
{
    private const int JobsMax = 3;
    private const double JobInterval = 4;

    private readonly List<string> _waiting = ["web-0", "web-1", "web-2", "db-0", "db-1"];
    private readonly Dictionary<TaskId, (string Name, AgentId Agent)> _tasks = [];
    private readonly HashSet<AgentId> _databaseAgents = [];
    private int _jobs;
    private int _busyPlaces;
    private int _launches;
    private double _reconcileAt = Never;

    public static HandRun Start(Leak leak, double jobSeconds = 7)
    {
        var runTime = DurationDistribution.Constant(TimeSpan.FromSeconds(jobSeconds));
        var cluster = TestCluster.Options(agents: 4) with
        {
            TaskRules = [new() { Match = "task(job-*)", RunFor = runTime }],
        };
        var options = cluster.KeepingTasksRunning().StartingTasksQuickly();
        return new(TraitsOf(leak), new MasterServerOptions { Cluster = options }, seconds: 40);
    }

    public static FrameworkTraits TraitsOf(Leak leak) => new()
    {
        Create = (master, traits, store) => new MixedFramework(master, traits, store, leak),
    };

    protected override void OnTick()
    {
        if (Now >= _jobs * JobInterval)
        {
            _waiting.Add($"job-{_jobs++}");
        }

        if (Now >= _reconcileAt)
        {
            _reconcileAt = Now + 15;
            var known = _tasks.Keys.Select(id => new ReconcileCallTask { TaskId = id });
            var asked = new ReconcileCall { Tasks = [.. known] };
            Send(CallType.Reconcile, call => call with { Reconcile = asked });
            Send(CallType.Reconcile, call => call with { Reconcile = new() });
        }
    }

    protected override void OnEvent(Event message)
    {
        if (message.Subscribed is { } subscribed)
        {
            Id = subscribed.FrameworkId;
            _reconcileAt = Now;
        }

        foreach (var offer in message.Offers?.Offers ?? [])
        {
            if (_waiting.Find(one => Fits(one, offer.AgentId)) is { } name)
            {
                Answer(offer, Launch(name, offer));
            }
            else
            {
                var decline = new DeclineCall { OfferIds = [offer.Id] };
                Send(CallType.Decline, call => call with { Decline = decline });
            }
        }

        if (message.Update?.Status is { } status)
        {
            OnUpdate(status);
            AcknowledgeAtOnce(status);
        }
    }

    protected override void OnDisconnected()
    {
    }

    private static bool IsJob(string name) => name.StartsWith("job", StringComparison.Ordinal);

    private static bool IsDatabase(string name) => name.StartsWith("db", StringComparison.Ordinal);

    private bool Fits(string name, AgentId agent) => IsJob(name)
        ? _busyPlaces < JobsMax
        : !IsDatabase(name) || !_databaseAgents.Contains(agent);

    private TaskInfo Launch(string name, WireOffer offer)
    {
        var task = TestFramework.TaskOf(offer, $"{name}.{++_launches}") with { Name = name };
        _waiting.Remove(name);
        _tasks[task.TaskId] = (name, offer.AgentId);
        _busyPlaces += IsJob(name) ? 1 : 0;
        _databaseAgents.UnionWith(IsDatabase(name) ? [offer.AgentId] : []);
        return task;
    }

    private void OnUpdate(TaskStatusInfo status)
    {
        var state = status.State;
        var isOver = state.IsTerminal() || state is TaskState.Unreachable or TaskState.Unknown;
        if (!isOver && !_tasks.ContainsKey(status.TaskId))
        {
            Send(CallType.Kill, call => call with { Kill = new() { TaskId = status.TaskId } });
        }

        if (!isOver || !_tasks.Remove(status.TaskId, out var task))
        {
            return;
        }

        if (state != TaskState.Finished)
        {
            _waiting.Insert(0, task.Name);
        }

        var keepsPlace = leak == Leak.PlaceOfUnreachableJob && state == TaskState.Unreachable;
        if (IsJob(task.Name) && !keepsPlace)
        {
            _busyPlaces--;
        }

        if (IsDatabase(task.Name) && (leak, state) != (Leak.AgentOfDroppedTask, TaskState.Dropped))
        {
            _databaseAgents.Remove(task.Agent);
        }
    }
}
