using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>
/// A master's gauges, computed on request (src/master/metrics.cpp, the pull gauges).
/// </summary>
internal static class MasterGauges
{
    private const string Agents = WireNames.AgentInMetrics + "s";

    public static IEnumerable<(string Name, double Value)> Of(Simulator simulator)
    {
        var gauges = Counts(simulator).Concat(Tasks(simulator)).Concat(Resources(simulator));
        foreach (var (name, value) in gauges)
        {
            yield return (MetricNames.OfMaster(name), value);
        }

        yield return (
            MetricNames.OfMaster("uptime_secs"), (simulator.Now - simulator.Started).TotalSeconds);
        yield return (MetricNames.OfMaster("elected"), 1);
    }

    private static IEnumerable<(string Name, double Value)> Counts(Simulator simulator)
    {
        var agents = simulator.AgentTable.All;
        yield return ($"{Agents}_connected", agents.Count(agent => agent.IsConnected));
        yield return (
            $"{Agents}_disconnected",
            agents.Count(agent => agent.Status == AgentStatus.Disconnected));
        yield return ($"{Agents}_active", agents.Count(agent => agent.IsOfferable));
        yield return (
            $"{Agents}_inactive",
            agents.Count(agent => agent.IsRegistered && !agent.IsOfferable));
        yield return (
            $"{Agents}_unreachable",
            agents.Count(agent => agent.Status == AgentStatus.Unreachable)
                + simulator.Agents.Former.CountForgotten(AgentStatus.Unreachable));

        // A framework counts as active exactly while it is connected; the mock has no separate
        // deactivation.
        var frameworks = simulator.FrameworkTable.Known.Count;
        var connected = simulator.FrameworkTable.Known.Count(framework => framework.IsConnected);
        yield return ("frameworks_connected", connected);
        yield return ("frameworks_active", connected);
        yield return ("frameworks_disconnected", frameworks - connected);
        yield return ("frameworks_inactive", frameworks - connected);
        yield return ("outstanding_offers", simulator.Offers.Count);
        yield return ("operator_event_stream_subscribers", simulator.OperatorSubscribers.Count);
    }

    private static IEnumerable<(string Name, double Value)> Tasks(Simulator simulator)
    {
        TaskState[] states =
            [TaskState.Staging, TaskState.Starting, TaskState.Running, TaskState.Killing];
        var known = simulator.FrameworkTable.Known;
        foreach (var state in states)
        {
            yield return (
                $"tasks_{MetricNames.Snake(state)}",
                known.Sum(framework => framework.TaskCounts.Tracked(state)));
        }

        yield return (
            "tasks_unreachable", known.Sum(framework => framework.TaskCounts.InUnreachableState));
    }

    private static IEnumerable<(string Name, double Value)> Resources(Simulator simulator)
    {
        var total = TotalOf(simulator);
        var used = simulator.Metrics.Used;
        for (var index = 0; index < ResourceTotals.Names.Length; index++)
        {
            foreach (var isRevocable in (bool[])[false, true])
            {
                var suffix = isRevocable ? "_revocable" : "";
                var name = ResourceTotals.Names[index] + suffix;
                var totalAmount = total.Of(index, isRevocable);
                var usedAmount = used.Of(index, isRevocable);
                yield return (name + "_total", totalAmount);
                yield return (name + "_used", usedAmount);
                yield return (name + "_percent", totalAmount > 0 ? usedAmount / totalAmount : 0);
            }
        }
    }

    public static ResourceTotals TotalOf(Simulator simulator)
    {
        var total = new ResourceTotals();
        foreach (var agent in simulator.AgentTable.All)
        {
            if (agent.IsRegistered)
            {
                total.Add(agent.Total, times: 1);
            }
        }

        return total;
    }
}
