using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Emulation;

/// <summary>
/// A background framework that competes for resources. It launches tasks on its offers until it has
/// what it wants, and again when they end.
/// </summary>
/// <param name="name">The framework's name, also used for its stream.</param>
/// <param name="cpus">Wanted CPUs, in thousandths; 0 for as many as there are.</param>
/// <param name="memory">Wanted memory, in thousandths of MB; 0 for all there is.</param>
/// <param name="simulator">The simulator.</param>
internal sealed class BackgroundFramework(string name, long cpus, long memory, Simulator simulator)
{
    /// <summary>The demand that makes a background framework take all that it is offered.</summary>
    public const long Unlimited = 0;

    // The refuse_seconds for unusable offers, as long as a well-behaved framework would set it.
    private const double RefuseSeconds = 60;

    // Without a pause, tasks that fail at launch would be launched again and again while simulated
    // time stands still.
    private static readonly TimeSpan RevivePause = TimeSpan.FromSeconds(1);

    private readonly Queue<Event> _inbox = new();
    private readonly Dictionary<TaskId, (AgentId Agent, long Cpus, long Memory)> _running = [];
    private long _launched;
    private long _cpusUsed;
    private long _memoryUsed;

    private InboxTimer Inbox => field ??= new(this);

    private ReviveTimer Revival => field ??= new(this);

    private string StreamId => $"phantom-{name}";

    /// <summary>Subscribes the background framework, which gets offers at once.</summary>
    public void Subscribe()
    {
        simulator.InternalStreams.Open(StreamId, this);
        simulator.Frameworks.SubscribeWithoutFaults(StreamId, new Call
        {
            Type = CallType.Subscribe,
            Subscribe = new() { FrameworkInfo = new() { User = "phantom", Name = name } },
        });
    }

    public void Leave()
    {
        if (simulator.FrameworkTable.FindByStream(StreamId) is { } framework)
        {
            simulator.Frameworks.Remove(framework);
        }
    }

    /// <summary>Queues an event for the background framework, which must not react before this
    /// method returns.</summary>
    public void Receive(Event message)
    {
        if (message.Offers is not null || message.Update is not null || message.Failure is not null)
        {
            _inbox.Enqueue(message);
            if (!Inbox.IsWaiting)
            {
                simulator.Timers.Set(Inbox, simulator.Now);
            }
        }
    }

    private void ReadInbox()
    {
        while (_inbox.TryDequeue(out var message))
        {
            if (simulator.FrameworkTable.FindByStream(StreamId) is not { } framework)
            {
                return;
            }

            foreach (var offer in message.Offers?.Offers ?? [])
            {
                Answer(framework, offer);
            }

            if (message.Update is { Status: var status })
            {
                OnUpdate(framework, status);
            }

            if (message.Failure is { ExecutorId: null, AgentId: { } lost })
            {
                // Drop the lost agent's tasks here: a new master that marks an agent unreachable
                // does not know them, and sends no updates.
                var lostTasks = _running.Where(entry => entry.Value.Agent == lost).ToArray();
                foreach (var (task, _) in lostTasks)
                {
                    Drop(task);
                }
            }
        }
    }

    private void Answer(Framework framework, WireOffer offer)
    {
        var resources = ResourceSet.FromWire(offer.Resources).Unreserved;
        var moreCpus = AmountToUse(cpus, _cpusUsed, resources.Scalar("cpus") ?? 0);
        var moreMemory = AmountToUse(memory, _memoryUsed, resources.Scalar("mem") ?? 0);
        if (moreCpus == 0 || moreMemory == 0)
        {
            Send(framework, new Call
            {
                Type = CallType.Decline,
                Decline = new()
                {
                    OfferIds = [offer.Id],
                    Filters = new() { RefuseSeconds = RefuseSeconds },
                },
            });
            return;
        }

        var id = new TaskId($"{name}-{_launched}");
        _launched++;
        _running[id] = (offer.AgentId, moreCpus, moreMemory);
        _cpusUsed += moreCpus;
        _memoryUsed += moreMemory;
        Send(framework, Launch(offer, id, moreCpus, moreMemory));
    }

    private static long AmountToUse(long want, long used, long offered)
    {
        if (want == Unlimited)
        {
            return offered;
        }

        var missing = want - used;
        return Math.Max(0, Math.Min(missing, offered));
    }

    private static Call Launch(WireOffer offer, TaskId id, long cpus, long memory)
    {
        var amount = $"cpus:{FixedPoint.Print(cpus)};mem:{FixedPoint.Print(memory)}";
        var format = new ResourceFormat(AllocationRole: null, HasRefinement: false);
        var task = new TaskInfo
        {
            Name = id.Value,
            TaskId = id,
            AgentId = offer.AgentId,
            Resources = ResourceSetText.Parse(amount).Resources.ToWire(format),
            Command = new() { Value = "compete" },
        };
        return new()
        {
            Type = CallType.Accept,
            Accept = new()
            {
                OfferIds = [offer.Id],
                Operations =
                [
                    new()
                    {
                        Type = OfferOperationType.Launch,
                        Launch = new() { TaskInfos = [task] },
                    },
                ],
            },
        };
    }

    private void OnUpdate(Framework framework, TaskStatusInfo status)
    {
        if (status.State.IsTerminal() || status.State == TaskState.Unreachable)
        {
            Drop(status.TaskId);
        }

        if (status is { Uuid: { } uuid, AgentId: { } agentId })
        {
            Send(framework, new Call
            {
                Type = CallType.Acknowledge,
                Acknowledge = new() { AgentId = agentId, TaskId = status.TaskId, Uuid = uuid },
            });
        }
    }

    private void Drop(TaskId task)
    {
        if (_running.Remove(task, out var held))
        {
            _cpusUsed -= held.Cpus;
            _memoryUsed -= held.Memory;
            if (!Revival.IsWaiting)
            {
                simulator.Timers.Set(Revival, simulator.Now + RevivePause);
            }
        }
    }

    /// <summary>Asks for declined offers again, since the framework wants more resources
    /// again.</summary>
    private void Revive()
    {
        if (simulator.FrameworkTable.FindByStream(StreamId) is { } framework)
        {
            Send(framework, new Call { Type = CallType.Revive });
        }
    }

    private void Send(Framework framework, Call call)
    {
        var type = call.Type!.Value; // every call here has one
        var callWithId = call with { FrameworkId = framework.Id };
        SchedulerCalls.Dispatch(type, callWithId, framework, simulator);
    }

    private sealed class InboxTimer(BackgroundFramework owner) : Timer
    {
        public override void Fire(Simulator simulator) => owner.ReadInbox();
    }

    private sealed class ReviveTimer(BackgroundFramework owner) : Timer
    {
        public override void Fire(Simulator simulator) => owner.Revive();
    }
}
