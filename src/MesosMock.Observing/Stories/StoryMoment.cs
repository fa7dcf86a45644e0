using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Stories;

/// <summary>Where a framework stood just before an action. A test of the story waits for the same
/// moment.</summary>
/// <param name="Staging">The number of its tasks in TASK_STAGING.</param>
/// <param name="Starting">The number in TASK_STARTING.</param>
/// <param name="Running">The number in TASK_RUNNING.</param>
/// <param name="IsAcknowledged">Whether all status updates were acknowledged.</param>
internal sealed record StoryMoment(int Staging, int Starting, int Running, bool IsAcknowledged)
{
    /// <summary>Whether the framework was away, and no action had caused that.</summary>
    public bool WasAway { get; init; }

    /// <summary>The framework's name.</summary>
    public required string Framework { get; init; }

    public bool HasStartingTasks => Staging + Starting > 0;

    public static StoryMoment Of(Framework framework, IClusterFacts cluster) => new(
        framework.TaskCounts.Tracked(TaskState.Staging),
        framework.TaskCounts.Tracked(TaskState.Starting),
        framework.TaskCounts.Tracked(TaskState.Running),
        IsAcknowledged: cluster.PendingStatuses.Count == 0)
    {
        Framework = framework.Info.Name,
    };
}
