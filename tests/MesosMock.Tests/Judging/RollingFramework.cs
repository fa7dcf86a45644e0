using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;
using WireOffer = MesosMock.Protocol.V1.Offer;

namespace MesosMock.Tests.Judging;

/// <summary>The bugs of a <see cref="RollingFramework"/>.</summary>
public enum RollingBug
{
    None,
    WaitsForKillOfUnreachable,
    StopsLaunchingAtFailure,
    WantsOneLessAtFailure,
    KillsOldestAtFailure,
    KeepsUnhealthy,
    StopsKillingAtFailure,
}

/// <param name="Bug">The framework's bug.</param>
/// <param name="UpgradeAt">The second at which its upgrade begins.</param>
internal sealed record RollingDesign(RollingBug Bug, double UpgradeAt = double.MaxValue)
{
    /// <summary>Marks a task with its version and the number of its launch.</summary>
    public static Dictionary<string, Func<TaskInfo, int, int, TaskInfo>> Markings { get; } = new()
    {
        ["command"] = (task, version, _) => task with { Command = new() { Value = $"v{version}" } },
        ["label"] = (task, version, _) =>
            task with { Labels = new() { Items = [new() { Key = "v", Value = $"{version}" }] } },
        ["command and counter"] = (task, version, launch) =>
            task with { Name = $"shop-{launch}", Command = new() { Value = $"v{version}" } },
        ["command and letter"] = (task, version, launch) => task with
        {
            Name = $"shop-{(char)('a' + launch)}",
            Command = new() { Value = $"v{version}" },
        },
        ["port"] = (task, _, launch) => task with { Command = new() { Value = $"-p {launch}" } },
        ["nothing"] = (task, _, _) => task,
    };

    public string Marking { get; init; } = "command";

    public int Replicas { get; init; } = 3;

    /// <summary>How many tasks it runs beyond its replicas during the upgrade.</summary>
    public int Extra { get; init; } = 1;

    /// <summary>How many more replicas the new version has.</summary>
    public int Growth { get; init; }

    /// <summary>The seconds until a task's first health check.</summary>
    public double CheckDelay { get; init; } = 4;

    public double CheckInterval { get; init; } = 2;

    public uint ConsecutiveFailures { get; init; } = int.MaxValue;

    public FrameworkTraits Traits => new()
    {
        Create = (master, traits, store) => new RollingFramework(master, traits, store, this),
    };

    public HandRun Start(double seconds, string statement = "") =>
        new(Traits, JobAccountTests.OptionsOf("never", statement), seconds);
}

/// <summary>A service with health checks and random ids. Its upgrade kills one old task whenever
/// all new ones are healthy.</summary>
internal sealed class RollingFramework(
    SimulatedRunner master, FrameworkTraits traits, FrameworkStore store, RollingDesign design)
    : FlawedClient(master, traits, store)
{
    private readonly List<Instance> _tasks = [];
    private readonly List<WireOffer> _offers = [];
    private int _replicas = design.Replicas;
    private int _launches;
    private bool _hasStopped;
    private double _launchAt;

    private int Version => Now < design.UpgradeAt ? 1 : 2;

    private List<Instance> Old => _tasks.FindAll(task => task.Version < Version);

    private List<Instance> Live => _tasks.FindAll(task => !task.IsAway && task.KilledAt is null);

    private int Wanted => _replicas + (Old is [] ? 0 : design.Extra)
        + (Version > 1 ? design.Growth : 0);

    private bool IsKilling => _tasks.Exists(task => task.KilledAt is not null);

    protected override void OnTick()
    {
        var isReady = !_hasStopped && !IsKilling && Live.TrueForAll(task => task.IsHealthy);
        if (isReady && Old is not [] && Live.Count >= Wanted)
        {
            Kill(Old.MaxBy(task => task.IsAway)!);
        }
        else if (!IsKilling && Live.Count > Wanted)
        {
            Kill(Live[^1]);
        }

        _tasks.FindAll(task => Now > task.KilledAt + 10).ForEach(Kill);
        _offers.ToList().ForEach(Use);
        _offers.Clear();
    }

    protected override void OnEvent(Event message)
    {
        _offers.AddRange(message.Offers?.Offers ?? []);
        _offers.RemoveAll(offer => offer.Id == message.Rescind?.OfferId);
        if (message.Subscribed is { } subscribed)
        {
            Id = subscribed.FrameworkId;
            var known = _tasks.Select(task => new ReconcileCallTask { TaskId = task.Id });
            var reconcile = new ReconcileCall { Tasks = [.. known] };
            Send(CallType.Reconcile, call => call with { Reconcile = reconcile });
        }
        else if (message.Update?.Status is { } status)
        {
            OnUpdate(status);
            AcknowledgeAtOnce(status);
        }
    }

    protected override void OnDisconnected() => _offers.Clear();

    private void Use(WireOffer offer)
    {
        if (IsKilling || Live.Count >= Wanted || Now < _launchAt)
        {
            Answer(offer, task: null);
            return;
        }

        _launches++;
        var task = new TaskInfo
        {
            Name = "shop",
            TaskId = new($"shop.{JobDesign.UuidOf(_launches)}"),
            AgentId = offer.AgentId,
            Resources = TestFramework.ResourcesOf("cpus:0.1;mem:32"),
            Command = new() { Value = "serve" },
            HealthCheck = new()
            {
                Type = HealthCheckType.Command,
                Command = new() { Value = "true" },
                DelaySeconds = design.CheckDelay,
                IntervalSeconds = design.CheckInterval,
                GracePeriodSeconds = 0,
                ConsecutiveFailures = design.ConsecutiveFailures,
            },
        };
        _tasks.Add(new(task.TaskId, Version));
        Answer(offer, RollingDesign.Markings[design.Marking](task, Version, _launches));
    }

    private void OnUpdate(TaskStatusInfo status)
    {
        var task = _tasks.Find(known => known.Id == status.TaskId);
        if (status.State == TaskState.Running)
        {
            OnRunning(task, status);
        }
        else if (status.State is TaskState.Unreachable or TaskState.Unknown
            && design.Bug == RollingBug.WaitsForKillOfUnreachable)
        {
            task?.IsAway = true;
        }
        else if (task is not null && status.State.IsFailure())
        {
            _tasks.Remove(task);
            _launchAt = Math.Max(_launchAt, Now + 1);
            if (task.KilledAt is null)
            {
                OnFailure();
            }
        }
    }

    private void OnRunning(Instance? task, TaskStatusInfo status)
    {
        if (task is null)
        {
            Kill(new(status.TaskId, 0));
            return;
        }

        task.IsHealthy = status.Healthy ?? task.IsHealthy;
        task.FailedChecks = status.Healthy is false ? task.FailedChecks + 1 : 0;
        if (task.FailedChecks == 3 && design.Bug != RollingBug.KeepsUnhealthy)
        {
            Kill(task);
        }
    }

    private void OnFailure()
    {
        switch (design.Bug)
        {
            case RollingBug.StopsLaunchingAtFailure:
                _launchAt = Never;
                break;
            case RollingBug.StopsKillingAtFailure:
                _hasStopped = true;
                break;
            case RollingBug.WantsOneLessAtFailure:
                _replicas--;
                break;
            case RollingBug.KillsOldestAtFailure:
                _replicas--;
                Kill(_tasks[0]);
                break;
        }
    }

    private void Kill(Instance task)
    {
        task.KilledAt = Now;
        Send(CallType.Kill, call => call with { Kill = new() { TaskId = task.Id } });
    }

    private sealed class Instance(TaskId id, int version)
    {
        public TaskId Id => id;

        public int Version => version;

        public bool IsHealthy { get; set; }

        public bool IsAway { get; set; }

        public int FailedChecks { get; set; }

        public double? KilledAt { get; set; }
    }
}
