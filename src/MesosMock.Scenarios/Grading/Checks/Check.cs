namespace MesosMock.Scenarios.Grading;

/// <summary>One situation of <c>grade</c>. <see cref="CheckFile"/> makes a scenario of it.
/// </summary>
/// <param name="Id">Its name; the first word is its family.</param>
/// <param name="Profile">The smallest profile that has it.</param>
/// <param name="Description">What happens, in one sentence.</param>
/// <param name="Steps">The steps between the first <c>steady</c> and the last.</param>
internal sealed record Check(string Id, Profile Profile, string Description, CheckStep[] Steps)
{
    // Roughly how long a correct framework takes to start, and to be found steady at the end.
    private static readonly TimeSpan Overhead = TimeSpan.FromSeconds(12);

    public Needs Needs { get; init; } = Needs.Tasks;

    /// <summary>Whether its cluster must have several masters.</summary>
    public bool NeedsFollowers { get; init; }

    /// <summary>Whether it begins with the framework's start, and not when that is steady.
    /// </summary>
    public bool IsFromStart => Needs.HasFlag(Needs.Start);

    /// <summary>How long a service stays undisturbed between its start and the first step.
    /// </summary>
    public TimeSpan Delay { get; init; }

    /// <summary>The time from its last step to the end of the failure.</summary>
    public TimeSpan Lasts { get; init; }

    /// <summary>How long a careful framework waits on purpose before it recovers.</summary>
    public TimeSpan Grace { get; init; }

    /// <summary>How long a correct framework may take, whatever the timeout. Only the profile
    /// <c>full</c> waits for it.</summary>
    public TimeSpan TimeoutOfFull { get; init; }

    public Ending Ending { get; init; }

    /// <summary>Whether the framework's process may exit.</summary>
    public bool MayExit => Ending == Ending.Open && !IsFromStart;

    /// <summary>Whether a batch job may give up, if its exit code says so.</summary>
    public bool MayGiveUp { get; init; }

    /// <summary>What is said of a framework that passes with an open ending, or without a launch;
    /// null for the time that it took.</summary>
    public string? PassSentence { get; init; }

    /// <summary>The checks from which the framework must recover, or this one does not apply.
    /// </summary>
    public IReadOnlyList<string> Requires { get; init; } = [];

    /// <summary>Whether it combines failures that other checks have alone.</summary>
    public bool IsDeep => Requires.Count > 0;

    /// <summary>Whether <c>explore</c> has drawn its failures.</summary>
    public bool IsBurst { get; init; }

    /// <summary>A call that the framework must have made before; null for none.</summary>
    public string? ShownBy { get; init; }

    /// <summary>Whether a service must neither kill its tasks nor launch them again.</summary>
    public bool KeepsTasks { get; init; }

    /// <summary>Whether it is played for each sort of task.</summary>
    public bool HitsEachSort { get; init; }

    /// <summary>Whether it destroys the data on an agent. A database may wait for a person then.
    /// </summary>
    public bool LosesVolumes { get; init; }

    /// <summary>Whether it fails so many tasks that a long backoff afterwards is right.</summary>
    public bool CausesBackoff { get; init; }

    /// <summary>Roughly how long it takes with a correct framework, with its start.</summary>
    public TimeSpan Estimate =>
        Steps.Aggregate(Overhead + RecoveryEstimate, (sum, step) => sum + step.Estimate);

    /// <summary>Roughly how long a correct framework takes to recover after the last step.
    /// </summary>
    public TimeSpan RecoveryEstimate => Durations.Max(Lasts, Grace);
}

internal enum Profile
{
    Quick,
    Standard,
    Full,
}

/// <summary>Without these a check does not apply.</summary>
[Flags]
internal enum Needs
{
    Nothing = 0,
    Tasks = 1,

    /// <summary>It launches work again that has failed.</summary>
    Retry = 2 | Tasks,

    /// <summary>Its tasks run until something ends them.</summary>
    Service = 4 | Tasks,

    /// <summary>Its process can be killed, and its tasks outlive that.</summary>
    Restart = 8 | Tasks,

    /// <summary>Its process can be suspended.</summary>
    Signals = 16 | Tasks,

    /// <summary>It launches long-running tasks as soon as it starts.</summary>
    Start = 32 | Service,

    /// <summary>It asks for the status of operations, such as RESERVE, as it starts.</summary>
    Operations = 64 | Start,

    /// <summary>It has a custom executor.</summary>
    Executor = 128 | Tasks,
}

/// <summary>What must hold at the end of a check.</summary>
internal enum Ending
{
    /// <summary>It is steady again.</summary>
    Steady,

    /// <summary>It is steady, or it still waits for its work, which is weak.</summary>
    SteadyOrWaiting,

    /// <summary>Only what the steps say. It may leave.</summary>
    Open,
}
