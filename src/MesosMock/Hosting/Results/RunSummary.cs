using System.Globalization;
using MesosMock.Simulation;

namespace MesosMock.Hosting;

/// <summary>The summary line that the mock prints when it ends.</summary>
internal static class RunSummary
{
    /// <summary>The totals of two clusters in which the same frameworks have run.</summary>
    /// <param name="earlier">The totals so far; null for none.</param>
    /// <param name="later">Those of the next cluster.</param>
    public static ClusterSummary Add(ClusterSummary? earlier, ClusterSummary later)
    {
        if (earlier is null)
        {
            return later;
        }

        var ends = earlier.TasksByEnd.Concat(later.TasksByEnd)
            .AggregateBy(end => end.Key, 0L, (sum, end) => sum + end.Value);
        return later with
        {
            FrameworksSeen = Math.Max(earlier.FrameworksSeen, later.FrameworksSeen),
            TasksLaunched = earlier.TasksLaunched + later.TasksLaunched,
            TasksByEnd = [.. ends.OrderBy(end => end.Key)],
            TasksRefused = earlier.TasksRefused + later.TasksRefused,
            FaultsFired = earlier.FaultsFired + later.FaultsFired,
            Actions = earlier.Actions + later.Actions,
        };
    }

    /// <summary>Formats the statistics that the mock prints when it ends.</summary>
    /// <param name="uptime">Duration in real time.</param>
    /// <param name="summary">What happened in the cluster.</param>
    public static string Describe(TimeSpan uptime, ClusterSummary summary)
    {
        var tasks = summary.TasksByEnd
            .Select(end => $"{end.Value} TASK_{TaskStateText.WordOf(end.Key)}")
            .Prepend($"{summary.TasksLaunched} launched");
        if (summary.TasksRefused > 0)
        {
            tasks = tasks.Append($"{summary.TasksRefused} refused with TASK_ERROR");
        }

        return string.Create(
            CultureInfo.InvariantCulture,
            $"ran {uptime.TotalSeconds:F1} s: {Count(summary.FrameworksSeen, "framework")}; "
            + $"tasks: {string.Join(", ", tasks)}; "
            + $"{DescribeChaos(summary)}; seed {summary.Seed}");
    }

    /// <summary>Reports the number of actions besides that of fired faults, since most actions
    /// break something without a fault rule.</summary>
    private static string DescribeChaos(ClusterSummary summary)
    {
        var faults = $"{Count(summary.FaultsFired, "fault")} fired";
        if (summary.Actions == 0)
        {
            return faults;
        }

        var actions = Count(summary.Actions, "action");
        return summary.FaultsFired == 0 ? actions : $"{actions}, {faults}";
    }

    private static string Count(long count, string noun) =>
        count == 1 ? $"1 {noun}" : $"{count} {noun}s";
}
