using MesosMock.Observing.Lint;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using WireOffer = MesosMock.Protocol.V1.Offer;

namespace MesosMock.Benchmarks.Simulator;

/// <summary>Whether the heap stays level while ratios keep failing tasks and agents. The journal,
/// the linter and the stories are on, as in a server.</summary>
internal sealed class LossMemory
{
    private const string Stream = "stream";
    private const int Agents = 100;
    private const int Tasks = 4_000_000;
    private const int LostAgents = 200_000;
    private const int TasksPerSecond = 200;
    private const int TasksPerOffer = 5;
    private const int JournalEntries = 100_000;
    private const int Speed = 10;
    private const int Parts = 8;

    private readonly Dictionary<OfferId, WireOffer> _offers = [];
    private readonly List<Effect> _effects = [];
    private readonly ObservedCluster _cluster;
    private readonly Linter _linter;
    private FrameworkId _framework;
    private long _launched;

    private LossMemory(IJournal journal)
    {
        _cluster = new(CreateOptions(), new Instant(0), journal);
        _linter = _cluster.Observers.StartLinter(new());
        var info = new FrameworkInfo
        {
            User = "root",
            Name = "bench",
            Checkpoint = true,
            Capabilities = [new() { Type = FrameworkInfoCapabilityType.PartitionAware }],
        };
        Call call = new() { Type = CallType.Subscribe, Subscribe = new() { FrameworkInfo = info } };
        _cluster.Apply(new Command.Subscribe(Stream, call));
    }

    // Each agent beyond the first ones has taken the place of a lost one.
    private int Lost => _cluster.Simulator.AgentTable.CountEver - Agents;

    public static void Run(TextWriter output)
    {
        using var journal = new JournalStore(JournalEntries, null, TimeProvider.System);
        var run = new LossMemory(journal);
        output.WriteLine("| tasks | lost agents | bytes in use |");
        output.WriteLine("| --- | --- | --- |");
        for (var part = 1; part <= Parts; part++)
        {
            while (run._launched < Tasks / Parts * part || run.Lost < LostAgents / Parts * part)
            {
                run.PassSecond();
            }

            var bytes = GC.GetTotalMemory(forceFullCollection: true);
            output.WriteLine($"| {run._launched:N0} | {run.Lost:N0} | {bytes:N0} |");
        }

        GC.KeepAlive(run);
    }

    /// <summary>Agents are lost for good in each way: they are gone, or get a new id before or
    /// after the master has marked them unreachable.</summary>
    private static ClusterOptions CreateOptions() => new()
    {
        Seed = 1,
        Speed = Speed,
        Agents = [new() { Count = Agents }],
        AgentReregisterTimeout = TimeSpan.FromSeconds(2),
        TaskState = new()
        {
            DelayTaskStarting = DurationDistribution.Constant(TimeSpan.Zero),
            DelayTaskNextState = DurationDistribution.Exponential(TimeSpan.FromSeconds(3)),
            RatioTaskFailed = 0.1,
            RatioTaskLost = 0.02,
            RatioTaskUnreachable = 0.02,
        },
        Agent = new()
        {
            Interval = TimeSpan.FromSeconds(1),
            RatioAgentNewId = 0.1,
            RatioAgentGone = 0.04,
            RatioAgentPartitioned = 0.02,
            RatioAgentRestarted = 0.02,
            DelayAgentDetected = DurationDistribution.Constant(TimeSpan.FromSeconds(2)),
            DelayAgentReturn = DurationDistribution.Uniform(TimeSpan.Zero, TimeSpan.FromSeconds(4)),
        },
    };

    private static Resource Scalar(string name, double value) =>
        new() { Name = name, Type = ValueKind.Scalar, Scalar = new() { Value = value } };

    private void PassSecond()
    {
        var second = TimeSpan.FromSeconds(1);
        _cluster.Observers.RealTime.Now += second / Speed;
        _linter.Now += second / Speed;
        _cluster.AdvanceTo(_cluster.Now + second);
        Drain();
        foreach (var offer in _offers.Values.Take(TasksPerSecond / TasksPerOffer).ToArray())
        {
            Launch(offer);
        }

        Drain();
        _linter.Tick(isStalled: _ => false);
        _linter.TakeNews();

        // The view stands for a console, which makes each agent keep a snapshot.
        _ = _cluster.View;
        var agents = _cluster.Simulator.AgentTable.All;
        var missing = Agents - agents.Count(agent => agent.IsPresent && !agent.IsReplaced);
        if (missing > 0)
        {
            _cluster.Apply(new Command.Act($"agents add {missing}"));
        }
    }

    private void Launch(WireOffer offer)
    {
        _offers.Remove(offer.Id);
        var tasks = Enumerable.Range(0, TasksPerOffer).Select(_ => new TaskInfo
        {
            Name = "bench",
            TaskId = new($"task-{_launched++}"),
            AgentId = offer.AgentId,
            Command = new() { Value = "true" },
            Resources = [Scalar("cpus", 0.01), Scalar("mem", 1)],
        });
        var launch = new OfferOperation
        {
            Type = OfferOperationType.Launch,
            Launch = new() { TaskInfos = [.. tasks] },
        };
        Call(new()
        {
            Type = CallType.Accept,
            Accept = new()
            {
                OfferIds = [offer.Id],
                Operations = [launch],
                Filters = new() { RefuseSeconds = 0 },
            },
        });
    }

    private void Call(Call call) =>
        _cluster.Apply(new Command.Scheduler(Stream, call with { FrameworkId = _framework }));

    private void Drain()
    {
        do
        {
            _effects.Clear();
            _cluster.AdvanceTo(_cluster.Now);
            _cluster.TakeEffects(_effects);
            foreach (var send in _effects.OfType<Effect.Send>())
            {
                Receive(send.Event);
            }
        }
        while (_effects.Count > 0);
    }

    private void Receive(Event message)
    {
        switch (message)
        {
            case { Subscribed: { } subscribed }:
                _framework = subscribed.FrameworkId;
                break;
            case { Offers: { } offers }:
                foreach (var offer in offers.Offers)
                {
                    _offers.Add(offer.Id, offer);
                }

                break;
            case { Rescind: { } rescind }:
                _offers.Remove(rescind.OfferId);
                break;
            case { Update.Status: { Uuid: { } uuid, AgentId: { } agent } status }:
                Call(new()
                {
                    Type = CallType.Acknowledge,
                    Acknowledge = new() { AgentId = agent, TaskId = status.TaskId, Uuid = uuid },
                });
                break;
        }
    }
}
