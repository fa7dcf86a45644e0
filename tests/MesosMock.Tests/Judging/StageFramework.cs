using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Tests.Grading;
using WireOffer = MesosMock.Protocol.V1.Offer;

namespace MesosMock.Tests.Judging;

/// <summary>What a <see cref="StageFramework"/> does after jobs have failed twice.</summary>
public enum StageHabit
{
    /// <summary>It computes the lost results again, and then those jobs. That is correct.</summary>
    TriesStageAgain,
    ExitsWithError,
    ForgetsOneJob,
    OnlyRecomputes,
    BeginsNextStage,
    BeginsNextStageOfRun,
    BeginsNextIteration,
}

/// <summary>A batch framework of two stages, whose ids are STAGE.TRY_PARTITION.TRY.</summary>
internal sealed class StageFramework(
    SimulatedRunner master, FrameworkTraits traits, FrameworkStore store, StageHabit habit)
    : FlawedClient(master, traits, store)
{
    private static readonly int[] All = [0, 1, 2, 3];

    private readonly Queue<Part> _waiting = new();
    private readonly Dictionary<TaskId, Part> _live = [];
    private readonly Dictionary<int, AgentId?> _results = [];
    private readonly HashSet<AgentId?> _lostAgents = [];
    private readonly List<int> _givenUp = [];
    private readonly List<WireOffer> _offers = [];
    private int _round;

    protected override void OnTick()
    {
        while (_live.Count + _waiting.Count == 0 && _round <= 4)
        {
            var (stage, partitions) = PlanRound();
            partitions.ToList().ForEach(partition => _waiting.Enqueue(new(stage, partition, 1)));
            var code = habit == StageHabit.ExitsWithError ? 1 : 0;
            _round++;
            ExitIf(_round > 4 && Send(CallType.Teardown), code);
        }

        _offers.ToList().ForEach(Use);
        _offers.Clear();
    }

    protected override void OnEvent(Event message)
    {
        Id = message.Subscribed?.FrameworkId ?? Id;
        _offers.AddRange(message.Offers?.Offers ?? []);
        _offers.RemoveAll(offer => offer.Id == message.Rescind?.OfferId);
        if (message.Failure is { ExecutorId: null } failure)
        {
            _lostAgents.Add(failure.AgentId);
        }
        else if (message.Update?.Status is { } status)
        {
            OnUpdate(status);
        }
    }

    protected override void OnDisconnected() => _offers.Clear();

    private (string Stage, IEnumerable<int> Partitions) PlanRound() => (_round, habit) switch
    {
        (0, _) => ("1.1", All),
        (1, _) => ("2.1", All),
        (2, StageHabit.BeginsNextIteration) => ("1.2", All),
        (2, not StageHabit.BeginsNextStageOfRun) =>
            ("1.2", All.Where(partition => _lostAgents.Contains(_results[partition]))),
        (3, StageHabit.BeginsNextStage) => ("3.1", All),
        (3, StageHabit.BeginsNextStageOfRun or StageHabit.BeginsNextIteration) =>
            ("2.2", _givenUp.Union(All)),
        (3, StageHabit.ForgetsOneJob) => ("2.2", _givenUp.Skip(1)),
        (3, not StageHabit.OnlyRecomputes) => ("2.2", _givenUp),
        _ => ("", []),
    };

    private void Use(WireOffer offer)
    {
        if (!_waiting.TryDequeue(out var part))
        {
            Answer(offer, task: null);
            return;
        }

        var id = $"{part.Stage}_{part.Partition}.{part.Try}";
        _live[new(id)] = part;
        Answer(offer, new TaskInfo
        {
            Name = $"task {id}",
            TaskId = new(id),
            AgentId = offer.AgentId,
            Resources = TestFramework.ResourcesOf("cpus:0.1;mem:32"),
            Command = new() { Value = "work" },
        });
    }

    private void OnUpdate(TaskStatusInfo status)
    {
        var hasFinished = status.State == TaskState.Finished;
        if ((hasFinished || status.State.IsFailure()) && _live.Remove(status.TaskId, out var part))
        {
            if (hasFinished)
            {
                _results.TryAdd(part.Partition, status.AgentId);
            }
            else if (part.Try == 1)
            {
                _waiting.Enqueue(part with { Try = 2 });
            }
            else
            {
                _givenUp.Add(part.Partition);
            }
        }

        AcknowledgeAtOnce(status);
    }

    private sealed record Part(string Stage, int Partition, int Try);
}
