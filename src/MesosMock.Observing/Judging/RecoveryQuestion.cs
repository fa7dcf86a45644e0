namespace MesosMock.Observing.Judging;

/// <summary>All in which the callers of <see cref="Recovery.Decide"/> differ.</summary>
/// <param name="Since">When the time limits begin, on the scale of <see cref="Poll.At"/>.</param>
/// <param name="Limits">The time limits.</param>
/// <param name="Policy">Which part of the failure is judged.</param>
internal sealed record RecoveryQuestion(TimeSpan Since, Limits Limits, VerdictPolicy Policy)
{
    /// <summary>The longest time that a verdict waits for an injected failure to end.</summary>
    public static readonly TimeSpan HorizonMax = TimeSpan.FromMinutes(10);

    /// <summary>How long after <see cref="Since"/> a failure's planned step may come, and still be
    /// waited for.</summary>
    public TimeSpan Horizon { get; init; } = HorizonMax;

    /// <summary>The journal entry after which the failures under test were injected; null if the
    /// caller itself knows whether they have hit.</summary>
    public long? FailuresAfter { get; init; }

    /// <summary>The journal entry after which an error of the linter fails the framework; null if
    /// the caller reports the linter's findings itself.</summary>
    public long? LintAfter { get; init; }

    /// <summary>How long the framework must be watched, since the caller may just have disturbed it
    /// without a visible effect yet.</summary>
    public TimeSpan WatchTime { get; init; }

    /// <summary>Whether a pass waits for the end of the jobs that ran during the failure, although
    /// the policy awaits no end.</summary>
    public bool AwaitsJobs { get; init; }

    /// <summary>How long a caller with a timeout of its own waits for a retry that need not come;
    /// null for the time limit.</summary>
    public TimeSpan? Patience { get; init; }

    /// <summary>How long the framework must stay steady.</summary>
    public TimeSpan Hold { get; init; }

    /// <summary>What the caller may still do about a problem that the framework cannot mend.
    /// </summary>
    public Revival Revival { get; init; }
}

/// <summary>The table of the rules that must differ between callers.</summary>
/// <param name="AwaitsEnd">Whether a pass waits for the failure's planned steps. Only then may the
/// framework itself wait for the return of an unreachable task.</param>
/// <param name="AwaitsDefaultReturn">Whether it also waits for the end of a partition for which the
/// user gave no duration.</param>
/// <param name="NeedsHit">Whether a failure that has hit nothing makes the verdict unclear.
/// Otherwise the pass says what it has not verified.</param>
/// <param name="IsPrecondition">Whether an unmet health condition means that nothing can be tested,
/// and so is no failure.</param>
internal sealed record VerdictPolicy(
    bool AwaitsEnd, bool AwaitsDefaultReturn, bool NeedsHit, bool IsPrecondition)
{
    /// <summary>The caller has injected the failure, and asks about all of it: a story,
    /// <c>expect_recovery</c>, and a scenario's last <c>expect</c>.</summary>
    public static VerdictPolicy WholeFailure { get; } =
        new(AwaitsEnd: true, AwaitsDefaultReturn: true, NeedsHit: true, IsPrecondition: false);

    /// <summary>A wait for <c>steady</c> does not know the test's next line, which may heal the
    /// partition, or trigger the fault that it has just added.</summary>
    public static VerdictPolicy Wait { get; } =
        new(AwaitsEnd: true, AwaitsDefaultReturn: false, NeedsHit: false, IsPrecondition: false);

    /// <summary>The caller asks about this moment: a step amid a scenario, <c>steady</c> beside
    /// other conditions, and a check, whose own steps wait for the end of its failure.</summary>
    public static VerdictPolicy Moment { get; } =
        new(AwaitsEnd: false, AwaitsDefaultReturn: false, NeedsHit: true, IsPrecondition: false);

    /// <summary>The caller is about to inject a failure.</summary>
    public static VerdictPolicy BeforeFailure { get; } =
        new(AwaitsEnd: false, AwaitsDefaultReturn: false, NeedsHit: true, IsPrecondition: true);
}

/// <summary>Which permanent problems of a framework its caller may still end.</summary>
internal enum Revival
{
    None,

    /// <summary>The test may restart a framework that has left, or start the next one.</summary>
    AfterExit,

    /// <summary>A step in the background may end any problem.</summary>
    Any,
}

/// <summary>The real-time limits within which a framework must be steady.</summary>
/// <param name="Prompt">After this time the verdict is weak.</param>
/// <param name="Timeout">After this time the verdict is a failure.</param>
internal readonly record struct Limits(TimeSpan Prompt, TimeSpan Timeout)
{
    /// <summary>A time that is longer than any wait.</summary>
    public static readonly TimeSpan None = TimeSpan.FromDays(365);

    /// <summary>The limits of a framework that may stop in a debugger.</summary>
    public static Limits Off => new(None, None) { AreOff = true };

    public bool AreOff { get; private init; }

    /// <summary>The further time of a framework that is healthy at the timeout, but not yet
    /// steady.</summary>
    public TimeSpan Grace { get; init; }

    /// <summary>The longest time for which a problem may last in a pass.</summary>
    public static TimeSpan TimeForPass(FrameworkDesign design) =>
        Of(design).TimeForPass(design.CalmTime);

    /// <summary>The same under these limits, for a framework that must then stay calm.</summary>
    public TimeSpan TimeForPass(TimeSpan calm) => Prompt - calm;

    /// <summary>The time limits of a framework's recovery, extended by the time for which it must
    /// then stay healthy.</summary>
    public static Limits Of(FrameworkDesign design)
    {
        var timeout = design.Timeout ?? Steadiness.RecoveryTimeout;
        return new(Prompt: (timeout / 4) + design.CalmTime, Timeout: timeout + design.CalmTime)
        {
            Grace = 2 * design.CalmTime,
        };
    }
}

/// <summary>The answer to a <see cref="RecoveryQuestion"/>.</summary>
/// <param name="Judgement">The verdict and its reasons.</param>
/// <param name="IsFinal">Whether the caller should stop asking.</param>
internal sealed record Decision(Judgement Judgement, bool IsFinal)
{
    public static Decision Open { get; } = new(Verdicts.Open, IsFinal: false);

    /// <summary>The judgement on the failure so far, whatever is yet to come; null unless the
    /// framework is steady.</summary>
    public Judgement? SoFar { get; init; }

    /// <summary>The error of the linter that has decided the verdict; null for none.</summary>
    public LintError? LintError { get; init; }

    /// <summary>Why the framework is not to blame if a wall-clock timeout, which also counts
    /// excused time, ends the wait now; null if it is to blame.</summary>
    public Doubt? Excuse { get; init; }

    /// <summary>Whether only the calm time is missing, and will end too late for a pass.</summary>
    public bool IsLate { get; init; }

    /// <summary>How long after the question the framework became steady.</summary>
    public TimeSpan SteadyAfter { get; init; }
}
