using System.Globalization;

namespace MesosMock.Simulation.Views;

/// <summary>Says what a ratio does, such as <c>failing 20% of jobs</c>. A state with a share, such
/// as <c>FAILED 20%</c>, would read as a result.</summary>
internal static class RatioCauses
{
    public static string Describe(string name, double share, ClusterView view)
    {
        var percent = string.Create(CultureInfo.InvariantCulture, $"{share * 100:0.##}%");
        var jobs = $"{percent} of jobs";
        var agents = $"{percent} of agents/{TextOf(view.AgentRatios.Interval)}";
        var text = name switch
        {
            "task_failed" => $"failing {jobs}",
            "task_dropped" => $"dropping {percent} of launches",
            "task_lost" => $"losing {jobs}",
            "task_gone" => $"ending {jobs} as GONE",
            "task_gone_by_operator" => $"ending {jobs} as GONE_BY_OPERATOR",
            "task_unreachable" => $"making {jobs} unreachable",
            "task_error" => $"refusing {percent} of launches",
            "task_lost_recovered" => $"bringing back {percent} of lost tasks",
            "agent_killed" => $"killing {agents}",
            "agent_partitioned" => $"cutting off {agents}",
            "agent_restarted" => $"restarting {agents}",
            "agent_new_id" => $"giving new ids to {agents}",
            "agent_gone" => $"marking {agents} as gone",
            "resources_lost" => $"taking {percent} of free resources",
            _ => $"{name} {percent}",
        };
        var every = view.ServiceRatios.FirstOrDefault(ratio => ratio.Name == name)?.Every;
        return every is { } interval
            ? $"{text}, and of services every {DurationText.Format(interval)}"
            : text;
    }

    private static string TextOf(TimeSpan interval) =>
        interval == TimeSpan.FromMinutes(1) ? "min" : DurationText.Format(interval);
}
