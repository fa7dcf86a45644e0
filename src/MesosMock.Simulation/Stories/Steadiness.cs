using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Stories;

/// <summary>The limits of a steady framework. Scenarios and stories share them.</summary>
internal static class Steadiness
{
    /// <summary>How long its tasks must stay the same, in real time.</summary>
    public static readonly TimeSpan CalmTime = TimeSpan.FromSeconds(5);

    /// <summary>The same while their number is not known yet. A framework that starts one task for
    /// each round of offers pauses for 5 s.</summary>
    public static readonly TimeSpan LearningTime = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan AcknowledgementTime = TimeSpan.FromSeconds(10);

    public static bool IsBusy(ClusterTask task) =>
        task.State is TaskState.Staging or TaskState.Starting or TaskState.Killing;

    /// <summary>Whether a framework makes far more calls a second than it did before.</summary>
    public static bool IsFlood(double rate, double usualRate) => rate > (5 * usualRate) + 5;

    /// <summary>The task or operation whose status waits too long; null for none.</summary>
    public static string? FindLateAcknowledgement(FrameworkId id, Simulator simulator)
    {
        var limit = AcknowledgementTime * simulator.Clock.Speed;
        var late = simulator.PendingStatuses.Views
            .TakeWhile(wait => simulator.Now - wait.Since > limit)
            .FirstOrDefault(wait => wait.FrameworkId == id);
        return late is null ? null : late.TaskId?.Value ?? "an operation";
    }
}
