namespace MesosMock.Simulation.Views;

/// <summary>Runs the framework's process. The loop calls it in a turn, so nothing may block.
/// </summary>
internal interface ISchedulerHost
{
    SchedulerView View { get; }

    /// <returns>Why that is not possible now; null if it has begun.</returns>
    string? Change(SchedulerChange change);

    /// <param name="view">The cluster now.</param>
    /// <param name="journal">What has happened in it.</param>
    /// <param name="story">The story to play; null for the one that failed.</param>
    /// <returns>Why that is not possible; null if a fresh cluster is about to start.</returns>
    string? Replay(ClusterView view, IClusterJournal journal, long? story);
}
