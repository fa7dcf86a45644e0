using MesosMock.Observing.Waits;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using WireOffer = MesosMock.Protocol.V1.Offer;

namespace MesosMock.Benchmarks.Simulator;

/// <summary>A cluster with one framework, which keeps its offers and acknowledges all
/// updates.</summary>
internal sealed class BenchCluster
{
    private const string Stream = "stream";
    private const int TasksPerOffer = 100;

    private readonly Queue<Effect.Send> _events = [];
    private readonly List<Effect> _effects = [];
    private readonly ObservedCluster _cluster;
    private FrameworkId _framework;

    /// <summary>Builds the benchmark cluster and subscribes its framework.</summary>
    /// <param name="agents">The number of agents.</param>
    /// <param name="journal">The journal to write to; none by default.</param>
    /// <param name="running">How long tasks run; not at all by default.</param>
    /// <param name="hasLinter">Whether a linter watches, as in a server.</param>
    public BenchCluster(
        int agents, IJournal? journal = null, TimeSpan running = default, bool hasLinter = false)
    {
        var options = new ClusterOptions
        {
            Seed = 1,
            Agents = [new() { Count = agents }],
            TaskState = new()
            {
                SendTaskStaging = false,
                DelayTaskStarting = DurationDistribution.Constant(TimeSpan.Zero),
                DelayTaskNextState = DurationDistribution.Constant(running),
            },
        };
        _cluster = new(options, new Instant(0), journal);
        if (hasLinter)
        {
            _cluster.Observers.StartLinter(new());
        }

        Apply(new Command.Subscribe(Stream, new()
        {
            Type = CallType.Subscribe,
            Subscribe = new() { FrameworkInfo = new() { User = "root", Name = "bench" } },
        }));
    }

    public Queue<WireOffer> Offers { get; } = [];

    public long Launched { get; private set; }

    public long Ended { get; private set; }

    public void NextRound() => Advance(TimeSpan.FromSeconds(1));

    /// <summary>Lets time pass, and then evaluates a wait, as the server does after each turn.
    /// </summary>
    public void Turn(TimeSpan time, WaitExpression? wait)
    {
        Advance(time);
        _ = wait?.IsMet(_cluster.Observers);
    }

    public void Act(string line) => Apply(new Command.Act(line));

    public ObservedView TakeView() => _cluster.View;

    public void Decline(WireOffer offer) => Call(new()
    {
        Type = CallType.Decline,
        FrameworkId = _framework,
        Decline = new() { OfferIds = [offer.Id], Filters = new() { RefuseSeconds = 0 } },
    });

    public void Fill(int tasks)
    {
        for (var running = 0; running < tasks; running += TasksPerOffer)
        {
            Launch(TasksPerOffer);
        }
    }

    /// <summary>Launches tasks on the next offer and runs them to completion.</summary>
    public void Launch(int tasks)
    {
        if (Offers.Count == 0)
        {
            NextRound();
        }

        var offer = Offers.Dequeue();
        Call(new()
        {
            Type = CallType.Accept,
            FrameworkId = _framework,
            Accept = new()
            {
                OfferIds = [offer.Id],
                Operations =
                [
                    new()
                    {
                        Type = OfferOperationType.Launch,
                        Launch = new()
                        {
                            TaskInfos =
                                [.. Enumerable.Range(0, tasks).Select(_ => TaskOn(offer.AgentId))],
                        },
                    },
                ],
                Filters = new() { RefuseSeconds = 0 },
            },
        });
    }

    private TaskInfo TaskOn(AgentId agent) => new()
    {
        Name = "bench",
        TaskId = new($"task-{Launched++}"),
        AgentId = agent,
        Command = new() { Value = "true" },
        Resources = [Scalar("cpus", 0.01), Scalar("mem", 1)],
    };

    private static Resource Scalar(string name, double value) => new()
    {
        Name = name,
        Type = ValueKind.Scalar,
        Scalar = new() { Value = value },
    };

    private void Call(Call call) => Apply(new Command.Scheduler(Stream, call));

    private void Advance(TimeSpan time)
    {
        _cluster.AdvanceTo(_cluster.Now + time);
        Drain();
    }

    private void Apply(Command command)
    {
        _cluster.Apply(command);
        _cluster.AdvanceTo(_cluster.Now);
        Drain();
    }

    private void Drain()
    {
        do
        {
            _effects.Clear();
            _cluster.TakeEffects(_effects);
            foreach (var effect in _effects)
            {
                if (effect is Effect.Send send)
                {
                    _events.Enqueue(send);
                }
            }

            if (!_events.TryDequeue(out var next))
            {
                return;
            }

            Receive(next.Event);
        }
        while (true);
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
                    Offers.Enqueue(offer);
                }

                break;
            case { Update: { } update }:
                Acknowledge(update.Status);
                break;
        }
    }

    private void Acknowledge(TaskStatusInfo status)
    {
        if (status.State == TaskState.Finished)
        {
            Ended++;
        }

        // Updates are acknowledged within the loop over the events, not by recursion.
        _cluster.Apply(new Command.Scheduler(Stream, new()
        {
            Type = CallType.Acknowledge,
            FrameworkId = _framework,
            Acknowledge = new()
            {
                AgentId = status.AgentId!.Value,
                TaskId = status.TaskId,
                Uuid = status.Uuid!.Value,
            },
        }));
        _cluster.AdvanceTo(_cluster.Now);
    }
}
