namespace MesosMock.Scenarios.Grading;

/// <summary>One situation that <c>grade</c> tests. <see cref="CheckFile"/> turns it into a
/// scenario.</summary>
/// <param name="Id">The check's name; the first word is its family.</param>
/// <param name="Profile">The smallest profile that includes the check.</param>
/// <param name="Description">What happens, in one sentence.</param>
/// <param name="Steps">The steps between the first <c>steady</c> and the last.</param>
internal sealed record Check(string Id, Profile Profile, string Description, CheckStep[] Steps)
{
    // Roughly how long a correct framework takes to start, and to be found steady at the end.
    private static readonly TimeSpan Overhead = TimeSpan.FromSeconds(12);

    public Needs Needs { get; init; } = Needs.Tasks;

    /// <summary>Whether the check's cluster must have several masters.</summary>
    public bool NeedsFollowers { get; init; }

    /// <summary>Whether the check cannot use the quick heartbeats of <c>grade</c>.</summary>
    public bool NeedsUsualHeartbeats { get; init; }

    /// <summary>Whether the check begins when the framework starts, rather than once it is
    /// steady.</summary>
    public bool IsFromStart => Needs.HasFlag(Needs.Start);

    /// <summary>How long a service stays undisturbed between its start and the first step.
    /// </summary>
    public TimeSpan Delay { get; init; }

    /// <summary>How long the injected failure lasts after the check's last step.</summary>
    public TimeSpan Lasts { get; init; }

    /// <summary>How long a careful framework waits on purpose before it recovers.</summary>
    public TimeSpan Grace { get; init; }

    /// <summary>How long a correct framework may need to recover, even if the timeout is shorter.
    /// Only the profile <c>full</c> waits that long.</summary>
    public TimeSpan TimeoutOfFull { get; init; }

    /// <summary>How long the linter watches between the recovery and the liveness test.</summary>
    public TimeSpan WatchTime { get; init; }

    public Ending Ending { get; init; }

    public KeptJobs KeepsJobs { get; init; }

    /// <summary>Whether the steps are played again after the recovery.</summary>
    public bool IsTwice { get; init; }

    public bool HitsAgents => Steps.SelectMany(step => step.Actions)
        .Any(parsed => parsed.Action.Info.Targets == TargetKind.Agent);

    /// <summary>Whether a correct framework may exit in this check, or take a new id.</summary>
    public bool MayExit { get; init; }

    /// <summary>Whether a batch framework may give up during this check, provided that its exit
    /// code reports the failure.</summary>
    public bool MayGiveUp { get; init; }

    /// <summary>The sentence reported for a pass that needed no steady state at the end, or no
    /// launch; null to report the recovery time.</summary>
    public string? PassSentence { get; init; }

    /// <summary>The checks from which the framework must recover, or this one does not apply.
    /// </summary>
    public IReadOnlyList<string> Requires { get; init; } = [];

    /// <summary>Whether the check combines failures that other checks inject separately.</summary>
    public bool IsDeep => Requires.Count > 0;

    /// <summary>False for the runs without a failure, which have no liveness test.</summary>
    public bool BreaksSomething => Ending != Ending.Open || MayExit;

    /// <summary>Whether the check removes the framework, whatever its failover timeout.</summary>
    public bool RemovesFramework => Steps.Any(step => step.Runs("frameworks expire"));

    /// <summary>Whether the check is a random fault sequence from <c>explore</c>.</summary>
    public bool IsBurst { get; init; }

    /// <summary>A call that the framework must have been seen to make for the check to apply; null
    /// for none.</summary>
    public string? ShownBy { get; init; }

    /// <summary>Whether the check is repeated for each category of task that the framework
    /// runs.</summary>
    public bool HitsEachSort { get; init; }

    /// <summary>Whether the check destroys the data on an agent. A database may then wait for an
    /// operator.</summary>
    public bool LosesVolumes { get; init; }

    /// <summary>Whether the check fails so many tasks that a long backoff afterwards is
    /// justified.</summary>
    public bool CausesBackoff { get; init; }

    /// <summary>Roughly how long the check takes with a correct framework, including startup
    /// and the steps that only some frameworks get.</summary>
    public TimeSpan Estimate => EstimateWith(Steps);

    /// <summary>Roughly how long a correct framework takes to recover after the last step.
    /// </summary>
    public TimeSpan RecoveryEstimate => Durations.Max(Lasts, Grace);

    /// <summary>The <see cref="Estimate"/> with only the steps that a framework gets.</summary>
    public TimeSpan EstimateFor(FrameworkFacts facts) =>
        EstimateWith(Steps.Where(step => step.Fits(facts)));

    private TimeSpan EstimateWith(IEnumerable<CheckStep> steps) => steps.Aggregate(
        Overhead + RecoveryEstimate + WatchTime, (sum, step) => sum + step.Estimate);
}

internal enum Profile
{
    Quick,
    Standard,
    Full,
}

/// <summary>The properties that a framework must have for a check to apply.</summary>
[Flags]
internal enum Needs
{
    Nothing = 0,
    Tasks = 1,

    /// <summary>The check needs a framework that relaunches failed work.</summary>
    Retry = 2 | Tasks,

    /// <summary>The check needs a framework whose tasks run until something ends them.</summary>
    Service = 4 | Tasks,

    /// <summary>The check needs a framework whose process can be killed without ending its
    /// tasks.</summary>
    Restart = 8 | Tasks,

    /// <summary>The check needs a framework whose process can be suspended.</summary>
    Signals = 16 | Tasks,

    /// <summary>The check needs a framework whose process can be restarted by SIGTERM.</summary>
    Sigterm = Restart | Signals,

    /// <summary>The check needs a framework that launches tasks as soon as it starts.</summary>
    Start = 32 | Tasks,

    /// <summary>The check needs a framework that requests status feedback for operations, such as
    /// RESERVE, as it starts.</summary>
    Operations = 64 | Start,

    /// <summary>The check needs a framework with a custom executor.</summary>
    Executor = 128 | Tasks,
}

/// <summary>How long a check keeps the jobs of a queue or a batch framework from finishing.
/// </summary>
internal enum KeptJobs
{
    Never,

    /// <summary>A later step needs a running job.</summary>
    ForTheSteps,

    /// <summary>The jobs must outlast the failure, and the KILL of one that has come back.
    /// </summary>
    ToTheEnd,
}

/// <summary>What must hold at the end of a check.</summary>
internal enum Ending
{
    /// <summary>At the end of the check, the framework must be steady again.</summary>
    Steady,

    /// <summary>At the end of the check the framework must be steady. If it is still waiting for
    /// its work, the verdict is unclear.</summary>
    SteadyOrWaiting,

    /// <summary>At the end of the check only its steps' own conditions must hold. The framework may
    /// leave.</summary>
    Open,
}
