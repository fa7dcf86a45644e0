namespace MesosMock.Scenarios.Running;

/// <summary>What a scenario needs from outside the cluster's turn. No call blocks.</summary>
internal interface IScenarioHost
{
    /// <summary>Whether the framework's process was started.</summary>
    bool IsStarted { get; }

    /// <summary>Whether that process is killed or paused, or waits for its restart.</summary>
    bool IsStopped { get; }

    /// <summary>The exit code of that process; null while it runs, and without one.</summary>
    int? ExitCode { get; }

    /// <summary>How long a framework may take to subscribe; null for no limit of its own.</summary>
    TimeSpan? SubscribeTimeout { get; }

    /// <summary>Whether a person watches, who may stop the cluster to look around.</summary>
    bool IsWatched => false;

    /// <summary>The cluster is ready for the framework. Called once.</summary>
    void StartFramework();

    /// <summary>Runs a line of the action language, or <c>work</c>.</summary>
    Task<LineOutcome> DoAsync(string line);

    /// <summary>Kills or pauses the process before the reply of this turn can reach it.</summary>
    /// <returns>Why that is not possible; null if it is done.</returns>
    string? Stop(bool isPause);

    /// <summary>Starts the killed process again, or resumes the paused one.</summary>
    Task ContinueAsync();

    /// <summary>A step has a verdict.</summary>
    void Report(StepResult result);
}

/// <summary>What came of a line.</summary>
/// <param name="Sequence">The number of its entry in the journal; null without one.</param>
/// <param name="Refusal">Why it was not done; null if it was.</param>
internal sealed record LineOutcome(long? Sequence, string? Refusal)
{
    /// <summary>The line was done, and has no entry in the journal.</summary>
    public static LineOutcome Done { get; } = new(Sequence: null, Refusal: null);

    public static LineOutcome Refused(string reason) => new(Sequence: null, reason);
}
