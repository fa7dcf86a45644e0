using System.Buffers;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Tests.LargeInputs;

namespace MesosMock.Tests.Server;

/// <summary>Counts the bytes from the bodies of a task's calls to its events, with the journal and
/// the linter on. Writing an event allocates nothing.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class TaskLifeBytesTests
{
    // This is 3 % more than before the JIT optimises the code, which saves another 3 %. Lower the
    // limit after a gain.
    private const int BytesMax = 9_400;

    // The first tasks fill the bounded histories and the caches.
    private const int EarlierTasks = 5_000;
    private const int CountedTasks = 2_000;

    private const string Stream = "stream";

    private readonly Queue<Event> _events = [];
    private readonly List<Effect> _effects = [];
    private FrameworkId _framework;
    private int _launched;
    private int _finished;
    private long _bytes;

    [Fact]
    public void The_life_of_a_task_stays_within_its_bytes()
    {
        using var journal = new JournalStore(1_000, path: null, new FakeTimeProvider());
        var options = TestCluster.Options(agents: 100) with
        {
            TaskState = new()
            {
                DelayTaskStaging = DurationDistribution.Constant(TimeSpan.Zero),
                DelayTaskStarting = DurationDistribution.Constant(TimeSpan.Zero),
                DelayTaskNextState = DurationDistribution.Constant(TimeSpan.Zero),
            },
        };
        var cluster = new ObservedCluster(options, new Instant(0), journal);
        cluster.Observers.StartLinter(new());
        cluster.Apply(new Command.Subscribe(Stream, new()
        {
            Type = CallType.Subscribe,
            Subscribe = new() { FrameworkInfo = TestCluster.InfoOf("demo") },
        }));
        RunUntil(cluster, EarlierTasks);
        _bytes = 0;

        RunUntil(cluster, EarlierTasks + CountedTasks);

        Assert.InRange(_bytes / CountedTasks, 1, BytesMax);
    }

    /// <summary>Launches one task on each offer, and acknowledges each update.</summary>
    private void RunUntil(ObservedCluster cluster, int tasks)
    {
        for (var second = 0; second < tasks && _finished < tasks; second++)
        {
            Count(cluster, () => cluster.AdvanceTo(cluster.Now + TimeSpan.FromSeconds(1)));
            while (_events.TryDequeue(out var message))
            {
                Answer(cluster, message);
            }
        }

        Assert.Equal(tasks, _finished);
    }

    private void Answer(ObservedCluster cluster, Event message)
    {
        _framework = message.Subscribed?.FrameworkId ?? _framework;
        foreach (var offer in message.Offers?.Offers ?? [])
        {
            var task = TestFramework.TaskOf(offer, $"task-{_launched++}") with { Name = "task" };
            AcceptCall accept = new()
            {
                OfferIds = [offer.Id],
                Operations = [TestFramework.LaunchOf(task)],
                Filters = new() { RefuseSeconds = 0 },
            };
            Send(cluster, new() { Type = CallType.Accept, Accept = accept });
        }

        if (message.Update?.Status is { AgentId: { } agent, Uuid: { } uuid } status)
        {
            _finished += status.State == TaskState.Finished ? 1 : 0;
            Send(cluster, new()
            {
                Type = CallType.Acknowledge,
                Acknowledge = new() { AgentId = agent, TaskId = status.TaskId, Uuid = uuid },
            });
        }
    }

    private void Send(ObservedCluster cluster, Call call)
    {
        var body = new ArrayBufferWriter<byte>();
        WireCodec.Write(call with { FrameworkId = _framework }, WireFormat.Json, body);
        Count(cluster, () =>
        {
            var (read, _) = CallReader.Parse<Call>(
                body.WrittenSpan, WireFormat.Json, one => CallValidation.Validate(one), "");
            cluster.Apply(new Command.Scheduler(Stream, read!));
            cluster.AdvanceTo(cluster.Now);
        });
    }

    private void Count(ObservedCluster cluster, Action work)
    {
        _bytes += Growth.BytesOf(work);
        cluster.TakeEffects(_effects);
        foreach (var send in _effects.OfType<Effect.Send>())
        {
            _events.Enqueue(send.Event);
        }

        _effects.Clear();
    }
}
