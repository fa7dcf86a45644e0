using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Master;

/// <summary>A framework's own counters (src/master/metrics.hpp, FrameworkMetrics).</summary>
internal sealed class FrameworkMetrics
{
    // The index of a counter is the number of its enum value.
    private readonly long[] _calls = new long[(int)Enum.GetValues<CallType>().Max() + 1];
    private readonly long[] _ends = new long[(int)Enum.GetValues<TaskState>().Max() + 1];
    private readonly long[] _operations =
        new long[(int)Enum.GetValues<OfferOperationType>().Max() + 1];

    private readonly long[] _events = new long[(int)Enum.GetValues<EventType>().Max() + 1];

    private long _offersAtLastCall;
    private long _updatesAtLastCall;

    public long OffersSent { get; set; }

    public long OffersAccepted { get; set; }

    public long OffersDeclined { get; set; }

    public long OffersRescinded { get; set; }

    public long AllCalls => _calls.Sum();

    /// <summary>The calls that show that the framework reacts to its stream.</summary>
    public long CallsButSubscribe { get; private set; }

    public bool HasCalledSinceSubscribe { get; private set; }

    public bool HasOffersSinceLastCall => OffersSent > _offersAtLastCall;

    public bool HasUpdatesSinceLastCall => Events(EventType.Update) > _updatesAtLastCall;

    public long Calls(CallType type) => _calls[(int)type];

    public long Events(EventType type) => _events[(int)type];

    /// <summary>All counters, by their names in `/metrics/snapshot`.</summary>
    public MetricGroup Snapshot(Framework framework)
    {
        var name = framework.Info.Name;
        var id = framework.Id;
        List<(string Name, double Value)> metrics =
        [
            ("subscribed", framework.IsConnected ? 1 : 0),
            ("calls", _calls.Sum()),
            ("events", _events.Sum()),
            ("offers/sent", OffersSent),
            ("offers/accepted", OffersAccepted),
            ("offers/declined", OffersDeclined),
            ("offers/rescinded", OffersRescinded),
        ];
        var tasks = framework.TaskCounts;
        foreach (var state in TaskStates.Active)
        {
            metrics.Add(($"tasks/active/{MetricNames.OfState(state)}", tasks.Tracked(state)));
        }

        metrics.Add(("tasks/active/task_unreachable", tasks.InUnreachableState));
        foreach (var state in TaskStates.Terminal)
        {
            metrics.Add(($"tasks/terminal/{MetricNames.OfState(state)}", _ends[(int)state]));
        }

        metrics.Add(("operations", _operations.Sum()));
        metrics.AddRange(ByType<OfferOperationType>("operations", type => _operations[(int)type]));
        foreach (var role in framework.Roles)
        {
            var suppressed = role.IsSuppressed ? 1 : 0;
            metrics.Add(($"roles/{role.Role}/suppressed", suppressed));
        }

        metrics.AddRange(ByType<CallType>("calls", Calls));
        metrics.AddRange(ByType<EventType>("events", Events));
        return new MetricGroup(() => MetricNames.PrefixOf(name, id), metrics);
    }

    public long OperationsOf(OfferOperationType type) => _operations[(int)type];

    public void CountOperation(OfferOperationType type) => _operations[(int)type]++;

    /// <summary>Counts a launched task's terminal state; refused launches do not count.</summary>
    public void CountEnd(TaskState state) => _ends[(int)state]++;

    public void CountCall(CallType type)
    {
        _calls[(int)type]++;
        HasCalledSinceSubscribe = type != CallType.Subscribe;
        if (HasCalledSinceSubscribe)
        {
            CallsButSubscribe++;
            _offersAtLastCall = OffersSent;
            _updatesAtLastCall = Events(EventType.Update);
        }
    }

    public void CountEvent(EventType type) => _events[(int)type]++;

    /// <summary>A counter for each enum value but the first, which is the unknown one.</summary>
    private static IEnumerable<(string Name, double Value)> ByType<T>(
        string kind, Func<T, long> count)
        where T : struct, Enum
    {
        var typesAfterUnknown = Enum.GetValues<T>().Skip(1);
        foreach (var type in typesAfterUnknown)
        {
            yield return ($"{kind}/{MetricNames.Snake(type)}", count(type));
        }
    }
}
