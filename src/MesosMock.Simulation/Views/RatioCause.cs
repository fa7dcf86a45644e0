using System.Globalization;

namespace MesosMock.Simulation.Views;

/// <summary>Says what a ratio does, such as <c>failing 20% of jobs</c>. A state with a share, such
/// as <c>FAILED 20%</c>, would read as a result.</summary>
/// <param name="Part">Such as <c>failing 20%</c>.</param>
/// <param name="Whole">Such as <c>of jobs</c>; ratios that have the same can share it.</param>
internal sealed record RatioCause(string Part, string Whole)
{
    public string Text => $"{Part} {Whole}".TrimEnd();

    public static RatioCause Of(string name, double share, ClusterView view)
    {
        var every = view.ServiceRatios.FirstOrDefault(ratio => ratio.Name == name)?.Every;
        var tasks = every is { } time ? $"of tasks every {DurationText.Format(time)}" : null;
        var jobs = tasks ?? "of jobs";
        var launches = tasks ?? "of launches";
        var agents = $"of agents/{TextOf(view.AgentRatios.Interval)}";
        var (verb, whole) = name switch
        {
            "task_failed" => ("failing", jobs),
            "task_dropped" => ("dropping", launches),
            "task_lost" => ("losing", jobs),
            "task_gone" => ("ending", $"{jobs} as GONE"),
            "task_gone_by_operator" => ("ending", $"{jobs} as GONE_BY_OPERATOR"),
            "task_unreachable" => ("making", $"{jobs} unreachable"),
            "task_error" => ("refusing", launches),
            "task_lost_recovered" => ("bringing back", "of lost tasks"),
            "agent_killed" => ("killing", agents),
            "agent_partitioned" => ("partitioning", agents),
            "agent_restarted" => ("restarting", agents),
            "agent_new_id" => ("giving new ids to", agents),
            "agent_gone" => ("marking", $"{agents} as gone"),
            "resources_lost" => ("taking", "of free resources"),
            _ => (name, ""),
        };
        var part = string.Create(CultureInfo.InvariantCulture, $"{verb} {share * 100:0.##}%");
        return new(part, whole);
    }

    private static string TextOf(TimeSpan interval) =>
        interval == TimeSpan.FromMinutes(1) ? "min" : DurationText.Format(interval);
}
