using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>How a framework does at present, as its judge sees it. A verdict is about a failure;
/// this is about now. The board, the web page and the control API all show this record.</summary>
/// <param name="Id">The framework's newest id.</param>
/// <param name="Name">Its name.</param>
/// <param name="State">Gives the sign and the colour.</param>
internal sealed record FrameworkHealth(FrameworkId Id, string Name, HealthState State)
{
    /// <summary>How many of its services run.</summary>
    public int Running { get; init; }

    /// <summary>How many of these are on a dead or cut-off agent that the master has not yet
    /// marked unreachable.</summary>
    public int Unconfirmed { get; init; }

    /// <summary>How many services the judge expects.</summary>
    public int Expected { get; init; }

    /// <summary>Why the framework is not steady, or how it has gone; null for neither.</summary>
    public Problem? Problem { get; init; }

    /// <summary>How it still differs from before the newest story's failure, perhaps by design;
    /// null for not at all, and while it has a problem.</summary>
    public Problem? Difference { get; init; }

    /// <summary>Why it is not to blame for the problem; null if it is.</summary>
    public Doubt? Doubt { get; init; }

    /// <summary>When the master will mark the agent of <see cref="Doubt"/> unreachable; null if
    /// that is not known, or if the agent returns first.</summary>
    public Instant? DetectedAt { get; init; }

    /// <summary>When the problem began; of several missing tasks, when the first one stopped.
    /// </summary>
    public Instant Since { get; init; }

    /// <summary>The real time until the problem decides a story; null if no limit runs.</summary>
    public TimeSpan? TimeLeft { get; init; }

    /// <summary>How long its last recovery took; null unless that was recent.</summary>
    public TimeSpan? RecoveredIn { get; init; }

    /// <summary>The tasks that do the same work as another.</summary>
    public IReadOnlyList<TaskCopy> Copies { get; init; } = [];

    /// <summary>Its jobs; null if it has had none.</summary>
    public JobsView? Jobs { get; init; }

    /// <summary>How its new jobs come; null unless they have had a flow, and once it has gone.
    /// </summary>
    public PaceView? Pace { get; init; }

    /// <summary>How many of its tasks have ever failed or were lost.</summary>
    public long Failures { get; init; }

    /// <summary>Whether a condition or a probe says when it is healthy.</summary>
    public bool IsHealthStated { get; init; }

    /// <summary>For how many whole seconds of real time it has owed an answer and made no call;
    /// null unless that is unusually long.</summary>
    public TimeSpan? SilentFor { get; init; }

    /// <inheritdoc cref="SchedulerView.IsSuspended"/>
    public bool IsProcessStopped { get; init; }

    /// <summary>Whether it may be in a debugger, and <c>timeout = "never"</c> would help.</summary>
    public bool MayTurnLimitsOff { get; init; }

    /// <summary>Whether a ratio or a fault keeps failing things, and it is too early to say where
    /// the problem leads.</summary>
    public bool IsRoutine { get; init; }

    /// <summary>Its calls or launches that the master refuses; null for none.</summary>
    public FrameworkRefusal? Refusal { get; init; }

    /// <summary>Whether the time of <see cref="SilentFor"/> has no call before it.</summary>
    public bool HasNeverCalled { get; init; }

    public bool HasServices => Running > 0 || Expected > 0;

    /// <summary>Whether it has a difference that the user has not answered for.</summary>
    public bool IsUnclear => Difference is { IsFinal: false };
}

/// <summary>The states of a framework's health, the worst last. The control API shows the names.
/// </summary>
internal enum HealthState
{
    /// <summary>The framework has left or exited, and nothing is wrong with that.</summary>
    Gone,
    Steady,

    /// <summary>The framework has a problem or a difference, and may still pass, or is not to
    /// blame.</summary>
    Recovering,

    /// <summary>The framework's problem is permanent, or has lasted too long for a pass, or the
    /// master refuses its calls or launches.</summary>
    Failing,
}
