using MesosMock.Protocol.V1;

namespace MesosMock.Simulation;

/// <summary>The cluster's totals, for the summary line that the mock prints at exit.</summary>
/// <param name="Seed">The seed of all ids, UUIDs and random draws.</param>
/// <param name="Started">The start of simulated time.</param>
/// <param name="Now">The current simulated time.</param>
/// <param name="FrameworksSeen">Frameworks that ever subscribed, each counted once.</param>
/// <param name="TasksLaunched">Launched tasks; refused launches do not count.</param>
/// <param name="TasksByEnd">
/// Launched tasks that ended or are unreachable, by state, in the order of the states' numbers.
/// States without tasks are missing. A task that is unreachable when its framework is removed keeps
/// that state here, so that the numbers can be compared with the ratios.
/// </param>
/// <param name="TasksRefused">Launches that were answered with TASK_ERROR.</param>
/// <param name="FaultsFired">How often faults fired; dry runs do not count.</param>
internal sealed record ClusterSummary(
    ulong Seed,
    Instant Started,
    Instant Now,
    long FrameworksSeen,
    long TasksLaunched,
    IReadOnlyList<KeyValuePair<TaskState, long>> TasksByEnd,
    long TasksRefused,
    long FaultsFired)
{
    /// <summary>The number of actions that were carried out; those that only query do not
    /// count.</summary>
    internal long Actions { get; init; }
}
