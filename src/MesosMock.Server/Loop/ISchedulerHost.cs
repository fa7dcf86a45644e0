namespace MesosMock.Server.Loop;

/// <summary>Runs the framework's process. The loop calls the host during a turn, so nothing may
/// block.</summary>
internal interface ISchedulerHost
{
    FrameworkFlags Flags { get; }

    /// <summary>The newest result of probing the framework; null if there is none.</summary>
    ProbeResult? NewestProbe { get; }

    /// <inheritdoc cref="SchedulerWatch.Played"/>
    PlayedScenario? Played { get; }

    /// <summary>Restarts a supervised process that has exited.</summary>
    /// <returns>The process as the observers are to see it; null for none.</returns>
    SchedulerView? BeginTurn(SchedulerWatch watch);

    /// <summary>How long the framework's process has waited for a CPU since this method was last
    /// called.</summary>
    TimeSpan TakeStarvedTime();

    /// <summary>The framework's process and its descendants; null if they are unknown.</summary>
    IReadOnlySet<string>? ListProcesses();

    /// <returns>Why the change is not possible now; null if it has begun.</returns>
    string? Change(SchedulerChange change);

    /// <param name="view">The cluster now.</param>
    /// <param name="story">The story to replay; null for the story that failed.</param>
    /// <returns>Why a replay is not possible; null if a fresh cluster is about to start.</returns>
    string? Replay(ObservedView view, long? story);

    /// <param name="keeps">Whether the expectation and the breakpoints stay.</param>
    /// <returns>Why a reset is not possible; null if a fresh cluster is about to start.</returns>
    string? Reset(bool keeps);

    /// <summary>Waits until an action on the framework's process is done. Call this outside the
    /// loop's turn.</summary>
    /// <returns>Why the action failed; null if it succeeded.</returns>
    Task<string?> SettleAsync(ActionFacts action, CancellationToken cancellationToken);
}
