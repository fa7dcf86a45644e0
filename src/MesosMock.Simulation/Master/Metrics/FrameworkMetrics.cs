using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Master;

/// <summary>A framework's own counters (src/master/metrics.hpp, FrameworkMetrics).</summary>
internal sealed class FrameworkMetrics
{
    private readonly long[] _calls = new long[Enum.GetValues<CallType>().Length + 1];
    private readonly long[] _ends = new long[Enum.GetValues<TaskState>().Length];
    private readonly long[] _operations =
        new long[(int)Enum.GetValues<OfferOperationType>().Max() + 1];

    private readonly long[] _events = new long[Enum.GetValues<EventType>().Length + 1];

    public long OffersSent { get; set; }

    public long OffersAccepted { get; set; }

    public long OffersDeclined { get; set; }

    public long OffersRescinded { get; set; }

    public long AllCalls => _calls.Sum();

    public long Calls(CallType type) => _calls[(int)type];

    public long Events(EventType type) => _events[(int)type];

    /// <summary>All counters, by their names in `/metrics/snapshot`.</summary>
    public MetricGroup Snapshot(Framework framework)
    {
        var (name, id) = (framework.Info.Name, framework.Id);
        return new(
            () => MetricNames.PrefixOf(name, id),
            [
                ("subscribed", framework.IsConnected ? 1 : 0),
                ("calls", _calls.Sum()),
                ("events", _events.Sum()),
                ("offers/sent", OffersSent),
                ("offers/accepted", OffersAccepted),
                ("offers/declined", OffersDeclined),
                ("offers/rescinded", OffersRescinded),
                .. TaskStates.Active.Select(state => (
                    $"tasks/active/{MetricNames.OfState(state)}",
                    (double)framework.TaskCounts.Tracked(state))),
                ("tasks/active/task_unreachable", framework.TaskCounts.InUnreachableState),
                .. TaskStates.Terminal.Select(state => (
                    $"tasks/terminal/{MetricNames.OfState(state)}", (double)_ends[(int)state])),
                ("operations", _operations.Sum()),
                .. ByType<OfferOperationType>("operations", type => _operations[(int)type]),
                .. framework.Roles.Select(
                    role => ($"roles/{role.Role}/suppressed", role.IsSuppressed ? 1.0 : 0)),
                .. ByType<CallType>("calls", Calls),
                .. ByType<EventType>("events", Events),
            ]);
    }

    public void CountOperation(OfferOperationType type) => _operations[(int)type]++;

    /// <summary>A launched task ended; refused launches do not count.</summary>
    public void CountEnd(TaskState state) => _ends[(int)state]++;

    public void CountCall(CallType type) => _calls[(int)type]++;

    public void CountEvent(EventType type) => _events[(int)type]++;

    /// <summary>A counter for each value but the first, which is the unknown one.</summary>
    private static IEnumerable<(string Name, double Value)> ByType<T>(
        string kind, Func<T, long> count)
        where T : struct, Enum => Enum.GetValues<T>().Skip(1)
            .Select(type => ($"{kind}/{MetricNames.Snake(type)}", (double)count(type)));
}
