using System.Collections;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

/// <summary>All possible targets of one kind, in the order of their tables.</summary>
internal static class FaultTargets
{
    public static IEnumerable<FaultSubject> All(FaultTargetKind kind, Simulator simulator) =>
        kind switch
        {
            FaultTargetKind.Agent => simulator.AgentTable.All.Select(FaultSubject.Of),
            FaultTargetKind.Task => simulator.FrameworkTable.Known
                .SelectMany(framework => framework.Tasks).Select(FaultSubject.Of),
            FaultTargetKind.Offer => simulator.FrameworkTable.Known
                .SelectMany(framework => framework.Offers).Select(FaultSubject.Of),
            FaultTargetKind.Master => [FaultSubject.Master],
            FaultTargetKind.Endpoint => [],
            _ => simulator.FrameworkTable.Known.Select(FaultSubject.Of),
        };
}

/// <summary>What a fault may fire on, such as a task or an agent. Selectors match it, and random
/// draws are keyed by it.</summary>
/// <param name="Key">Stable between runs, whatever else happens.</param>
/// <param name="Text">The subject's name in the journal.</param>
/// <param name="Framework">The framework that the subject belongs to; null without one.</param>
/// <param name="Agent">The agent that the subject belongs to; null without one.</param>
/// <param name="Task">The task; null if the subject concerns no task.</param>
/// <param name="Offer">The offer; null if the subject concerns no offer.</param>
internal readonly record struct FaultSubject(
    ulong Key,
    string Text,
    Framework? Framework = null,
    Agent? Agent = null,
    ClusterTask? Task = null,
    Offer? Offer = null)
{
    /// <summary>Tells the messages of one subject apart by their task, so that the answers to a
    /// RECONCILE do not change the draws for other updates.</summary>
    public ulong Part { get; init; }

    /// <summary>The key that seeds a fault's random draws for a single call or event.</summary>
    public ulong MessageKey => Key ^ Part;

    /// <summary>Whether a selector matches the subject or its owner: an agent selects its tasks, a
    /// framework its calls.</summary>
    public bool Matches(Selector selector) => selector.Kind is null
        || (Task is { } task && selector.Matches(task))
        || (Offer is { } offer && selector.Matches(offer))
        || (Agent is { } agent && selector.Matches(agent))
        || (Framework is { } framework && selector.Matches(framework));

    /// <summary>The leading master as a fault target; only <c>all</c> selects it.</summary>
    public static FaultSubject Master { get; } =
        new(DeterministicRandom.Subject("master"), "the master");

    public static FaultSubject Of(Framework framework) => new(
        DeterministicRandom.Subject("framework", framework.Info.Name), Named(framework), framework);

    public static FaultSubject Of(Agent agent) => new(
        DeterministicRandom.Subject("agent", $"{agent.Index}"),
        $"agent {agent.Id.Value}",
        Agent: agent);

    public static FaultSubject Of(ClusterTask task) =>
        new(task.Subject, $"task {task.Id.Value}", task.Framework, task.Agent, task);

    /// <summary>The fault target for a task, of which the master may know only the id.</summary>
    public static FaultSubject Of(Framework framework, TaskId taskId, ClusterTask? task) => new(
        task is { HasRandomId: true }
            ? task.Subject
            : DeterministicRandom.Subject(framework.Info.Name, taskId.Value),
        $"task {taskId.Value}",
        framework,
        task?.Agent,
        task);

    /// <summary>The fault target for an offer. An offer has no stable name, so its agent and
    /// framework identify it.</summary>
    public static FaultSubject Of(Offer offer) => new(
        DeterministicRandom.Subject(offer.Framework.Info.Name, $"offer of {offer.Agent.Index}"),
        $"offer {offer.Id.Value}",
        offer.Framework,
        offer.Agent,
        Offer: offer);

    public static FaultSubject Of(Framework framework, CallType call) => new(
        DeterministicRandom.Subject(framework.Info.Name, $"call {call}"),
        $"{EnumNames<CallType>.Name(call)} of {Named(framework)}",
        framework);

    public static FaultSubject Of(Framework framework, Event message)
    {
        var type = message.Type ?? EventType.Unknown;
        var status = message.Update?.Status;
        var task = status is null ? "" : $" of task {status.TaskId.Value}";
        return new(
            DeterministicRandom.Subject(framework.Info.Name, $"event {type}"),
            $"{EnumNames<EventType>.Name(type)}{task} to {Named(framework)}",
            framework)
        {
            Part = status is null ? 0 : PartOf(status, framework),
        };
    }

    /// <summary>The fault target for a read-only request, whose sender is unknown.</summary>
    public static FaultSubject OfRead(string endpoint, Agent? agent)
    {
        var text = $"request for {endpoint}";
        if (agent is null)
        {
            return new FaultSubject(DeterministicRandom.Subject("read", endpoint), text);
        }

        var key = DeterministicRandom.Subject($"read at {agent.Index}", endpoint);
        return new FaultSubject(key, $"{text} to agent {agent.Id.Value}", Agent: agent);
    }

    private static ulong PartOf(TaskStatusInfo status, Framework framework)
    {
        var id = status.TaskId;
        var task = framework.Tasks.Find(id) ?? framework.UnreachableTasks.Find(id);
        var key = task?.DrawKey ?? id.Value;
        return DeterministicRandom.Subject($" of task {key}", $"{status.Reason}");
    }

    private static string Named(Framework framework) =>
        $"framework {framework.Id.Value} ({framework.Info.Name})";
}

/// <summary>The kinds of targets that faults have.</summary>
internal enum FaultTargetKind
{
    /// <summary>Agents as targets of a fault.</summary>
    Agent,

    /// <summary>Frameworks as targets of a fault, directly or through their streams.</summary>
    Framework,

    /// <summary>Tasks as targets of a fault.</summary>
    Task,

    /// <summary>Offers as targets of a fault.</summary>
    Offer,

    /// <summary>The fault acts on calls that a scheduler sends.</summary>
    Call,

    /// <summary>Events sent to frameworks, as targets of a fault.</summary>
    Event,

    /// <summary>The leading master as the target of a fault.</summary>
    Master,

    /// <summary>Read-only HTTP endpoints as targets of a fault.</summary>
    Endpoint,
}

/// <summary>A set that prunes its ended items whenever its size has doubled, so that adding takes
/// amortized constant time.</summary>
/// <param name="hasEnded">Whether an item may be removed.</param>
internal sealed class SelfPruningSet<T>(Func<T, bool> hasEnded) : IEnumerable<T>
{
    private const int CountMin = 16;

    private readonly HashSet<T> _items = [];
    private int _countMax = CountMin;

    public void Add(T item)
    {
        if (_items.Count >= _countMax)
        {
            _items.RemoveWhere(candidate => hasEnded(candidate));
            _countMax = Math.Max(CountMin, 2 * _items.Count);
        }

        _items.Add(item);
    }

    public bool Contains(T item) => _items.Contains(item);

    public bool Remove(T item) => _items.Remove(item);

    public void Clear() => _items.Clear();

    public IEnumerator<T> GetEnumerator() => _items.GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
