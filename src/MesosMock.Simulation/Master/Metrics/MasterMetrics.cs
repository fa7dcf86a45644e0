using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Master;

/// <summary>
/// A master's counters (src/master/metrics.hpp). Gauges are not stored but computed on request.
/// </summary>
internal sealed class MasterMetrics
{
    private const string Agent = WireNames.AgentInMetrics;

    private static readonly int HighestCallType = (int)Enum.GetValues<CallType>().Max();
    private static readonly int HighestEventType = (int)Enum.GetValues<EventType>().Max();

    // Each array is indexed by the values of an enum.
    private readonly long[] _counters = new long[Enum.GetValues<MasterCounter>().Length];
    private readonly Dictionary<(TaskState, TaskStatusSource, TaskStatusReason), long> _reasons =
        [];

    private readonly SortedDictionary<TaskState, long> _ends = [];
    private readonly Dictionary<(OfferOperationType, OperationState), long> _operations = [];
    private readonly long[] _calls = new long[HighestCallType + 1];
    private readonly long[] _events = new long[HighestEventType + 1];
    private readonly ResourceTotals _offered = new();
    private readonly RoleHoldings _roleHoldings = new();

    // The latest run of offers with equal role and resources, not yet added to the metrics' totals.
    private (string Role, ResourceSet Resources, int Offers) _offerRun = ("", ResourceSet.Empty, 0);

    public long AllocationRuns { get; set; }

    public ResourceTotals Used { get; } = new();

    /// <summary>The sum of the resources in outstanding offers. With infinite capacity, a resource
    /// counts once for each offer that has it.</summary>
    public ResourceTotals Offered
    {
        get
        {
            FlushOffers();
            return _offered;
        }
    }

    public RoleHoldings RoleHoldings
    {
        get
        {
            FlushOffers();
            return _roleHoldings;
        }
    }

    /// <summary>Updates the metrics when a task or an executor starts (1) or stops (-1) using
    /// resources.</summary>
    public void Use(string role, ResourceSet resources, int sign)
    {
        Used.Add(resources, sign);
        RoleHoldings.Use(role, resources, sign);
    }

    /// <summary>Updates the metrics when an offer is made (1) or ends (-1).</summary>
    public void Offer(string role, ResourceSet resources, int sign)
    {
        // Most offers come and go in series with equal resources. A series is added to the totals
        // as a whole, when another one begins or the totals are read.
        if (!ReferenceEquals(resources, _offerRun.Resources) || role != _offerRun.Role)
        {
            FlushOffers();
            _offerRun = (role, resources, 0);
        }

        _offerRun.Offers += sign;
    }

    /// <summary>
    /// Simulated time from the first sending of an update to its acknowledgement.
    /// </summary>
    public LatencyHistogram AcknowledgementLatency { get; } = new();

    public IReadOnlyDictionary<TaskState, long> TaskEnds => _ends;

    /// <summary>The number of calls of a type from all frameworks, including those that the master
    /// has forgotten.</summary>
    public long Calls(CallType type) => _calls[(int)type];

    /// <summary>The number of events of a type sent to all frameworks, including those that the
    /// master has forgotten.</summary>
    public long Events(EventType type) => _events[(int)type];

    public long Operations(OfferOperationType type, OperationState state) =>
        _operations.GetValueOrDefault((type, state));

    public void CountCall(CallType type) => _calls[(int)type]++;

    public void CountEvent(EventType type) => _events[(int)type]++;

    public void CountOperation(OfferOperationType type, OperationState state) =>
        _operations[(type, state)] = Operations(type, state) + 1;

    public long this[MasterCounter counter] => _counters[(int)counter];

    public void Count(MasterCounter counter) => _counters[(int)counter]++;

    /// <summary>
    /// A task ended. As in Mesos, the state in the status is counted, even if the task has a newer
    /// one; a framework's own counters use the task's state (src/master/master.cpp,
    /// Master::updateTask).
    /// </summary>
    public void CountEnd(TaskStatusInfo status)
    {
        if (status.State.IsTerminal())
        {
            _ends[status.State] = _ends.GetValueOrDefault(status.State) + 1;
        }

        if (status is { Source: { } source, Reason: { } reason })
        {
            var key = (status.State, source, reason);
            _reasons[key] = _reasons.GetValueOrDefault(key) + 1;
        }
    }

    /// <summary>All counters of the master, by their names in `/metrics/snapshot`.</summary>
    public IEnumerable<(string Name, double Value)> Snapshot()
    {
        foreach (var counter in Enum.GetValues<MasterCounter>())
        {
            yield return (MetricNames.OfCounter(counter), this[counter]);
        }

        // These metrics reuse other counters: every agent marked unreachable is also an unhealthy
        // removal, and every operation status update is valid.
        var unhealthy = this[MasterCounter.AgentRemovalsReasonUnhealthy];
        yield return (MetricNames.OfMaster($"{Agent}_unreachable_scheduled"), unhealthy);
        yield return (MetricNames.OfMaster($"{Agent}_unreachable_completed"), unhealthy);
        yield return (
            MetricNames.OfMaster("valid_operation_status_updates"),
            this[MasterCounter.MessagesOperationStatusUpdate]);
        foreach (var state in TaskStates.Terminal)
        {
            yield return (MetricNames.OfTasks(state), _ends.GetValueOrDefault(state));
        }

        foreach (var ((state, source, reason), count) in _reasons)
        {
            yield return (MetricNames.OfTaskReason(state, source, reason), count);
        }
    }

    private void FlushOffers()
    {
        if (_offerRun.Offers != 0)
        {
            _offered.Add(_offerRun.Resources, _offerRun.Offers);
            _roleHoldings.Offer(_offerRun.Role, _offerRun.Resources, _offerRun.Offers);
            _offerRun.Offers = 0;
        }
    }
}

/// <summary>
/// The counters of `/metrics/snapshot`. Their names there are derived from these member names.
/// </summary>
internal enum MasterCounter
{
    MessagesRegisterFramework,
    MessagesReregisterFramework,
    MessagesLaunchTasks,
    MessagesDeclineOffers,
    MessagesReviveOffers,
    MessagesSuppressOffers,
    MessagesKillTask,
    MessagesStatusUpdate,
    MessagesStatusUpdateAcknowledgement,
    MessagesOperationStatusUpdateAcknowledgement,
    MessagesReconcileTasks,
    MessagesReconcileOperations,
    MessagesFrameworkToExecutor,
    MessagesExecutorToFramework,
    MessagesResourceRequest,
    MessagesExitedExecutor,
    ValidStatusUpdates,
    InvalidStatusUpdates,
    ValidStatusUpdateAcknowledgements,
    InvalidStatusUpdateAcknowledgements,
    ValidOperationStatusUpdateAcknowledgements,
    InvalidOperationStatusUpdateAcknowledgements,
    MessagesRegisterAgent,
    MessagesReregisterAgent,
    MessagesUnregisterAgent,
    MessagesOperationStatusUpdate,
    AgentRegistrations,
    AgentReregistrations,
    AgentRemovals,
    AgentRemovalsReasonUnregistered,
    AgentRemovalsReasonRegistered,
    AgentRemovalsReasonUnhealthy,
    ValidExecutorToFrameworkMessages,
    InvalidExecutorToFrameworkMessages,
    ValidFrameworkToExecutorMessages,
    InvalidFrameworkToExecutorMessages,
}

/// <summary>The metrics that count operations by type and state; all exist from the start
/// (src/master/metrics.cpp, Metrics::OperationStates).</summary>
internal static class OperationMetrics
{
    private static readonly OfferOperationType[] Types =
    [
        OfferOperationType.Reserve, OfferOperationType.Unreserve,
        OfferOperationType.Create, OfferOperationType.Destroy,
        OfferOperationType.GrowVolume, OfferOperationType.ShrinkVolume,
        OfferOperationType.CreateDisk, OfferOperationType.DestroyDisk,
    ];

    private static readonly OperationState[] States =
    [
        OperationState.Pending, OperationState.Recovering, OperationState.Unreachable,
        OperationState.Finished, OperationState.Failed, OperationState.Error,
        OperationState.Dropped, OperationState.GoneByOperator,
    ];

    public static IEnumerable<(string Name, double Value)> Of(MasterMetrics metrics)
    {
        foreach (var state in States)
        {
            yield return (
                $"master/operations/{MetricNames.OfOperationState(state)}",
                Types.Sum(type => metrics.Operations(type, state)));
        }

        yield return ("master/operations/total", Types.Sum(type => TotalOf(metrics, type)));
        foreach (var type in Types)
        {
            var prefix = $"master/operations/{MetricNames.Snake(type)}/";
            yield return (prefix + "total", TotalOf(metrics, type));
            foreach (var state in States)
            {
                yield return (
                    prefix + MetricNames.OfOperationState(state), metrics.Operations(type, state));
            }
        }
    }

    private static long TotalOf(MasterMetrics metrics, OfferOperationType type) =>
        States.Sum(state => metrics.Operations(type, state));
}

/// <summary>The allocator's metrics (src/master/allocator/mesos/metrics.cpp).</summary>
internal static class AllocatorMetrics
{
    // The allocator's metrics in Mesos have no gpus.
    private static readonly string[] Names = ["cpus", "mem", "disk"];

    public static IEnumerable<(string Name, double Value)> Of(Simulator simulator)
    {
        var total = MasterGauges.TotalOf(simulator);
        var used = simulator.Metrics.Used;
        var offered = simulator.Metrics.Offered;
        foreach (var name in Names)
        {
            var index = Array.IndexOf(ResourceTotals.Names, name);
            var prefix = $"allocator/mesos/resources/{name}/";
            var usedAmount = used.Of(index, isRevocable: false);
            var offeredAmount = offered.Of(index, isRevocable: false);
            yield return (prefix + "total", total.Of(index, isRevocable: false));
            yield return (prefix + "offered_or_allocated", usedAmount + offeredAmount);
        }

        yield return ("allocator/mesos/allocation_runs", simulator.Metrics.AllocationRuns);
        var roles = new SortedDictionary<string, int>(StringComparer.Ordinal);
        var frameworks = simulator.FrameworkTable.Known;
        foreach (var subscription in frameworks.SelectMany(framework => framework.Roles))
        {
            roles[subscription.Role] =
                roles.GetValueOrDefault(subscription.Role) + subscription.Slots.FilterCount;
        }

        foreach (var (role, filters) in roles)
        {
            yield return ($"allocator/mesos/offer_filters/roles/{role}/active", filters);
        }
    }
}
