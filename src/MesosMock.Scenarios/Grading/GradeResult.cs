namespace MesosMock.Scenarios.Grading;

/// <summary>What came of a grade: all that its reports are made of.</summary>
/// <param name="Plan">What was to be done.</param>
/// <param name="Facts">The framework.</param>
/// <param name="Checks">The checks of the plan.</param>
internal sealed record GradeResult(
    GradePlan Plan, FrameworkFacts Facts, IReadOnlyList<CheckResult> Checks)
{
    /// <summary>Checks that others needed, and that did not pass. They are not counted.</summary>
    public IReadOnlyList<CheckResult> Unplanned { get; init; } = [];

    /// <summary>Errors and warnings that came too late to count for a check.</summary>
    public IReadOnlyList<ProvenFinding> LateFindings { get; init; } = [];

    /// <summary>Whether no framework subscribed.</summary>
    public bool HasNoFramework { get; init; }

    public TimeSpan Duration { get; init; }

    /// <summary>The mildest verdict that makes the exit code 1.</summary>
    public Verdict FailOn { get; init; } = Verdict.Fail;

    public Baseline Baseline { get; init; } = Baseline.None;

    /// <summary>Whether a signal ended the run before its last verdict.</summary>
    public bool IsInterrupted { get; init; }

    /// <summary>The words of the command that repeats a check.</summary>
    public Func<Check, IReadOnlyList<string>> Again { get; init; } = _ => [];

    public string Name => Facts.Seen.Name ?? (HasNoFramework ? "no framework" : "the framework");

    /// <summary>The checks that failed or were weak, the worst first.</summary>
    public IEnumerable<CheckResult> FailedOrWeak => Checks
        .Where(check => check.Verdict is Verdict.Fail or Verdict.Weak)
        .OrderByDescending(check => (check.Verdict, check.Damage));

    /// <summary>The checks whose evidence a report shows first. If the framework was never steady,
    /// that is among them.</summary>
    public IEnumerable<CheckResult> Noteworthy => FailedOrWeak.Concat(Checks
        .Where(check => check.Check == CheckCatalogue.Peace && check.Verdict == Verdict.Broken))
        .Concat(Unplanned);

    /// <summary>The checks of the baseline that pass now.</summary>
    public IEnumerable<CheckResult> NowPassing =>
        Checks.Where(check => check.Verdict == Verdict.Pass && Baseline.Has(check.Check));

    public int ExitCode =>
        IsInterrupted ? ExitCodes.Interrupted
        : HasNoFramework ? ExitCodes.NotReachable
        : Checks.Any(check => Fails(check) && Baseline.Excuse(check) is null) ? ExitCodes.Refused
        : Checks.Any(check => check.Verdict == Verdict.Broken && Baseline.Excuse(check) is null)
            ? ExitCodes.Broken
        : ExitCodes.Good;

    public bool Fails(CheckResult check) =>
        check.Verdict == Verdict.Fail || check.Verdict == FailOn;

    public int Count(Verdict verdict) => Checks.Count(check => check.Verdict == verdict);
}

/// <summary>What came of a check.</summary>
/// <param name="Check">The check.</param>
/// <param name="Verdict">Its verdict; reports call <see cref="Verdict.Broken"/> unclear.</param>
/// <param name="Sentence">Why, with names and times.</param>
internal sealed record CheckResult(Check Check, Verdict Verdict, string Sentence)
{
    public const string Unclear = "unclear";

    /// <summary>Null unless it failed.</summary>
    public Damage? Damage { get; init; }

    /// <summary>Why it is weak, if it is.</summary>
    public WeakReason WeakReason { get; init; }

    public TimeSpan Duration { get; init; }

    /// <summary>Whether the framework was steady at its end.</summary>
    public bool HasRecovered { get; init; }

    /// <summary>Whether a long pause before a launch would explain its verdict.</summary>
    public bool MayBeBackoff { get; init; }

    /// <summary>Whether it was the first trouble that mock and framework had.</summary>
    public bool IsOnFreshStart { get; init; }

    /// <summary>Why they were started anew before it; null if they were not.</summary>
    public string? Restart { get; init; }

    public IReadOnlyList<Evidence> Evidence { get; init; } = [];

    public IReadOnlyList<ProvenFinding> Findings { get; init; } = [];

    public Timeline Timeline { get; init; } = Timeline.Empty;

    /// <summary>The code of a process that exited by itself; else null.</summary>
    public int? ExitCode { get; init; }

    /// <summary>The last lines of that process.</summary>
    public IReadOnlyList<string> Output { get; init; } = [];

    public string VerdictWord =>
        Verdict == Verdict.Broken ? Unclear : ScenarioResult.WordOf(Verdict);

    /// <summary>The most telling word: the damage, the price, or else the verdict.</summary>
    public string Word =>
        Damage is { } damage ? TextTypes.WordOf(damage)
        : Verdict == Verdict.Weak && WeakReason != WeakReason.Other ? TextTypes.WordOf(WeakReason)
        : VerdictWord;
}

/// <summary>What it has cost a framework to survive.</summary>
internal enum WeakReason
{
    Other,

    /// <summary>It was not prompt.</summary>
    Slow,

    /// <summary>The linter has a warning.</summary>
    Noisy,
}
