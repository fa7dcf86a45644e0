using MesosMock.Simulation;

namespace MesosMock.Scenarios.Running;

/// <summary>The services that a scenario needs outside the cluster's loop, such as process control.
/// No method blocks.</summary>
internal interface IScenarioHost
{
    /// <summary>Whether the framework's process was started.</summary>
    bool IsStarted { get; }

    /// <summary>Whether the framework's process is killed or paused, or waits for its
    /// restart.</summary>
    bool IsStopped { get; }

    /// <summary>The exit code of the framework's process; null while it runs, or if there is no
    /// process.</summary>
    int? ExitCode { get; }

    /// <summary>How long a framework may take to subscribe; null for no limit of its own.</summary>
    TimeSpan? SubscribeTimeout { get; }

    /// <summary>Whether a user is watching, who may stop the cluster to inspect it.</summary>
    bool IsWatched => false;

    /// <summary>Starts the framework, now that the cluster is ready for it. Called once.</summary>
    void StartFramework();

    /// <summary>Runs a line of the action language, or <c>work</c>.</summary>
    Task<LineOutcome> DoAsync(string line);

    /// <summary>Changes the cluster without an action, and so without a story.</summary>
    Task ApplyAsync(Command command);

    /// <summary>Kills or pauses the framework's process before the master's pending reply can reach
    /// it. A gentle stop sends SIGTERM, so the process may still make calls.</summary>
    /// <returns>Why the process cannot be stopped; null on success.</returns>
    string? Stop(bool isPause, bool isGentle);

    /// <summary>Starts the killed process again, or resumes the paused one.</summary>
    Task ContinueAsync();

    void Report(StepResult result);
}

/// <summary>The result of running an action line of a scenario.</summary>
/// <param name="Sequence">The number of the line's journal entry; null if it has none.</param>
/// <param name="Refusal">Why the line was not run; null if it was.</param>
internal sealed record LineOutcome(long? Sequence, string? Refusal)
{
    /// <summary>The outcome of an action line that ran without creating a journal entry.</summary>
    public static LineOutcome Done { get; } = new(Sequence: null, Refusal: null);

    public static LineOutcome Refused(string reason) => new(Sequence: null, reason);
}
