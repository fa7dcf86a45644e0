using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Tests.Grading;
using WireOffer = MesosMock.Protocol.V1.Offer;

namespace MesosMock.Tests.Stories;

public enum Placing
{
    /// <summary>One task for each event, on a random offer.</summary>
    OneAtATime,

    /// <summary>All waiting tasks at once, each on a random offer.</summary>
    AllAtOnce,

    /// <summary>The same with offers that it keeps until it has work.</summary>
    OnHeldOffers,
    OneForEachAgent,
}

public enum PlacingFlaw
{
    None,
    RetriesOneTaskOfAnAgent,
    CrashesAtSecondTaskOfAnAgent,
    RetriesOneJobAndOneServiceOfAnAgent,
    SendsNoReviveAtFailure,
    RetriesTasksOfOneAgent,
}

/// <param name="Placing">How the framework uses offers.</param>
/// <param name="Services">How many services it keeps running.</param>
/// <param name="Stages">The number of jobs in each stage.</param>
internal sealed record PlacingDesign(Placing Placing, int Services, int[] Stages)
{
    public const int Workers = 3;
    public const int Endless = int.MaxValue;

    private static readonly string[] UnlikeNames = ["api", "store", "queue", "mail", "proxy"];

    /// <summary>Whether the tasks of an agent share one custom executor.</summary>
    public bool SharesExecutors { get; init; }

    /// <summary>Whether each service has a name of its own, and not a number.</summary>
    public bool HasUnlikeServices { get; init; }

    /// <summary>The failure of a piece of work at which the framework gives it up.</summary>
    public int TriesMax { get; init; } = int.MaxValue;

    /// <summary>The seconds that the framework takes to acknowledge an update.</summary>
    public double AcknowledgesAfter { get; init; }

    public IEnumerable<string> ServiceNames => HasUnlikeServices
        ? UnlikeNames.Take(Services)
        : Enumerable.Range(0, Services).Select(number => $"web-{number}");

    /// <summary>A cluster with room to spread all tasks.</summary>
    public static MasterServerOptions OptionsOf(string runTime, string tables = "", int agents = 7)
    {
        var file = $$"""
            seed = 1
            step = [{ wait = "steady" }]
            framework = { timeout = "60s", retries_jobs = true }
            [cluster]
            like_mesos = true
            mesos.agent_count = {{agents}}
            [[cluster.task_rule]]
            match = "task(job-*)"
            run_for = "{{runTime}}"
            {{tables}}
            """;
        var loaded = ScenarioReader.Read("a.toml", file, ScenarioOverrides.None);
        Assert.Empty(loaded.Problems);
        return loaded.Scenario!.Server;
    }

    /// <summary>Each start of the framework draws on, so a further attempt places anew.</summary>
    public FrameworkTraits ToTraits(PlacingFlaw flaw, int seed)
    {
        var random = new Random(seed);
        return new()
        {
            Create = (master, traits, store) =>
                new PlacingFramework(master, traits, store, (this, flaw), random),
        };
    }
}

/// <summary>A framework of services and jobs that places them differently in each run. It refuses
/// offers for an hour, and sends REVIVE when it has work.</summary>
internal sealed class PlacingFramework(
    SimulatedRunner master,
    FrameworkTraits traits,
    FrameworkStore store,
    (PlacingDesign Design, PlacingFlaw Flaw) kind,
    Random random) : FlawedClient(master, traits, store)
{
    private static readonly string[] StageNames = ["map", "sort"];
    private static readonly Filters Hour = new() { RefuseSeconds = 3600 };

    private static readonly ExecutorInfo Executor = new()
    {
        ExecutorId = new("worker"),
        Command = new() { Value = "work" },
        Resources = TestFramework.ResourcesOf("cpus:0.1;mem:32"),
    };

    private readonly List<string> _waiting = [.. kind.Design.ServiceNames];

    private readonly List<TaskInfo> _live = [];
    private readonly List<WireOffer> _offers = [];
    private readonly HashSet<(AgentId Agent, bool IsJob)> _losses = [];
    private readonly List<string> _failed = [];
    private readonly Queue<(TaskStatusInfo Status, double Due)> _unacknowledged = [];
    private int _stage;
    private int _jobsOfStage;
    private int _launches;
    private double _reviveAt;

    private Placing Placing => kind.Design.Placing;

    private int OpenJobs => _waiting.Concat(_live.Select(task => task.Name)).Count(IsJob);

    protected override void OnTick()
    {
        Acknowledge();
        AddJobs();
        UseOffers();
        if (_waiting is not [] && Now >= _reviveAt)
        {
            _reviveAt = Now + 1;
            Send(CallType.Revive);
        }
    }

    protected override void OnEvent(Event message)
    {
        Id = message.Subscribed?.FrameworkId ?? Id;
        _offers.AddRange(message.Offers?.Offers ?? []);
        _offers.RemoveAll(offer => offer.Id == message.Rescind?.OfferId);
        if (message.Update?.Status is { } status)
        {
            OnUpdate(status);
        }
    }

    protected override void OnDisconnected() => _offers.Clear();

    private static bool IsJob(string name) => name.StartsWith("job", StringComparison.Ordinal);

    private void AddJobs()
    {
        var stages = kind.Design.Stages;
        if (_stage == stages.Length)
        {
            ExitIf(kind.Design.Services == 0 && Send(CallType.Teardown), code: 0);
            return;
        }

        while (_jobsOfStage < stages[_stage] && OpenJobs < PlacingDesign.Workers)
        {
            _waiting.Add($"job-{StageNames[_stage]}-{_jobsOfStage}");
            _jobsOfStage++;
        }

        if (OpenJobs == 0)
        {
            _stage++;
            _jobsOfStage = 0;
        }
    }

    private void UseOffers()
    {
        var usable = _offers.FindAll(IsUsable);
        var count = Placing is Placing.OneAtATime or Placing.OneForEachAgent ? 1 : _waiting.Count;
        var plan = _waiting.Take(usable is [] ? 0 : count)
            .ToLookup(_ => usable[random.Next(usable.Count)].Id);
        var answered =
            _offers.FindAll(offer => plan.Contains(offer.Id) || Placing != Placing.OnHeldOffers);
        foreach (var offer in answered)
        {
            _offers.Remove(offer);
            var launches = plan[offer.Id].Select(name => TestFramework.LaunchOf(Add(name, offer)));
            Send(CallType.Accept, call => call with
            {
                Accept =
                    new() { OfferIds = [offer.Id], Operations = [.. launches], Filters = Hour },
            });
        }
    }

    private bool IsUsable(WireOffer offer)
    {
        var isTaken = _live.Exists(task => task.AgentId == offer.AgentId);
        return offer.Resources.Any(resource => resource is { Name: "cpus", Scalar.Value: >= 1 })
            && !(isTaken && Placing == Placing.OneForEachAgent);
    }

    private TaskInfo Add(string name, WireOffer offer)
    {
        _launches++;
        _waiting.Remove(name);
        _live.Add(new()
        {
            Name = name,
            TaskId = new($"{name}.{_launches}"),
            AgentId = offer.AgentId,
            Resources = TestFramework.ResourcesOf("cpus:0.1;mem:32"),
            Command = kind.Design.SharesExecutors ? null : new() { Value = $"run {name}" },
            Executor = kind.Design.SharesExecutors ? Executor : null,
        });
        return _live[^1];
    }

    private void OnUpdate(TaskStatusInfo status)
    {
        var hasFailed = status.State.IsFailure();
        if ((hasFailed || status.State == TaskState.Finished)
            && _live.Find(one => one.TaskId == status.TaskId) is { } task)
        {
            _live.Remove(task);
            if (hasFailed)
            {
                Retry(task, isLost: status.State != TaskState.Failed || task.Executor is not null);
            }
        }

        if (status.State == TaskState.Running && !_live.Exists(one => one.TaskId == status.TaskId))
        {
            Send(CallType.Kill, call => call with { Kill = new() { TaskId = status.TaskId } });
        }

        _unacknowledged.Enqueue((status, Now + kind.Design.AcknowledgesAfter));
        Acknowledge();
    }

    private void Acknowledge()
    {
        while (_unacknowledged.TryPeek(out var next) && next.Due <= Now)
        {
            if (_unacknowledged.Dequeue().Status is { Uuid: { } uuid, AgentId: { } agent } status)
            {
                Send(CallType.Acknowledge, call => call with
                {
                    Acknowledge = new() { AgentId = agent, TaskId = status.TaskId, Uuid = uuid },
                });
            }
        }
    }

    private void Retry(TaskInfo task, bool isLost)
    {
        var countsKinds = kind.Flaw == PlacingFlaw.RetriesOneJobAndOneServiceOfAnAgent;
        var isSecond = isLost && !_losses.Add((task.AgentId, countsKinds && IsJob(task.Name)));
        ExitIf(isSecond && kind.Flaw == PlacingFlaw.CrashesAtSecondTaskOfAnAgent);
        var isDropped = kind.Flaw == PlacingFlaw.RetriesTasksOfOneAgent
            ? isLost && _losses.Any(loss => loss.Agent != task.AgentId)
            : isSecond && (countsKinds || kind.Flaw == PlacingFlaw.RetriesOneTaskOfAnAgent);
        _failed.Add(task.Name);
        if (!isDropped && _failed.Count(task.Name.Equals) < kind.Design.TriesMax)
        {
            _waiting.Add(task.Name);
        }

        if (isLost && kind.Flaw == PlacingFlaw.SendsNoReviveAtFailure)
        {
            _reviveAt = Never;
        }
    }
}
