namespace MesosMock.Scenarios.Grading;

/// <summary>The result of a grade, with all the data for its reports.</summary>
/// <param name="Plan">The plan of the run.</param>
/// <param name="Facts">The framework.</param>
/// <param name="Checks">The checks of the plan.</param>
internal sealed record GradeResult(
    GradePlan Plan, FrameworkFacts Facts, IReadOnlyList<CheckResult> Checks)
{
    /// <summary>Checks that ran only as prerequisites of others, and did not pass. The grade's
    /// totals leave them out.</summary>
    public IReadOnlyList<CheckResult> Unplanned { get; init; } = [];

    /// <summary>All checks that ran only because others needed them.</summary>
    public IReadOnlyList<CheckResult> Prerequisites { get; init; } = [];

    /// <summary>Lint errors and warnings that came too late to affect any check's
    /// verdict.</summary>
    public IReadOnlyList<ProvenFinding> LateFindings { get; init; } = [];

    public bool HasNoFramework { get; init; }

    public TimeSpan Duration { get; init; }

    /// <summary>The mildest verdict that makes the exit code 1.</summary>
    public Verdict FailOn { get; init; } = Verdict.Fail;

    public Baseline Baseline { get; init; } = Baseline.None;

    /// <summary>Whether a signal ended the run before its last verdict.</summary>
    public bool IsInterrupted { get; init; }

    /// <summary>The command that reruns a check.</summary>
    public Func<Check, PrintedCommand> Again { get; init; } = _ => PrintedCommand.None;

    public string Name => Facts.Seen.Name switch
    {
        { } name => name,
        null when HasNoFramework => "no framework",
        null => "the framework",
    };

    /// <summary>The checks that failed, ask or were weak, the worst first.</summary>
    public IEnumerable<CheckResult> Remarkable => Checks
        .Where(check => check.Judgement.IsRemarkable)
        .OrderByDescending(check => (Verdicts.RankOf(check.Verdict), check.Damage));

    /// <summary>The checks whose evidence a report shows first. The baseline check is among them if
    /// the framework was never steady.</summary>
    public IEnumerable<CheckResult> Noteworthy =>
        [.. Remarkable, .. Checks.Where(IsUnclearBaseline), .. Unplanned];

    /// <inheritdoc cref="Cause.FindAll"/>
    public IReadOnlyList<Cause> Causes => Cause.FindAll(this);

    /// <summary>The framework's design as the user stated it, plus what <c>grade</c> has
    /// learned.</summary>
    public FrameworkDesign LearnedDesign
    {
        get
        {
            var facts = Checks.Aggregate(Facts, (known, check) => known.LearnDesign(check)) with
            {
                HasTimeLimit = Checks.Any(check => check.Facts is { HasTimeLimit: true }),
            };
            return facts.AddTo(Plan.Design);
        }
    }

    /// <summary>The checks that the baseline file lists as known failures, and that pass
    /// now.</summary>
    public IEnumerable<CheckResult> NowPassing =>
        Checks.Where(check => check.Verdict == Verdict.Pass && Baseline.Has(check.Check));

    /// <summary>Why the run is no success even if no check fails; null if it has tested the
    /// framework.</summary>
    public string? WhyUntested
    {
        get
        {
            if (IsInterrupted || HasNoFramework)
            {
                return null;
            }

            if (Facts is { Kind: FrameworkKind.Idle, AbortReason: null } && Plan.Kind is null)
            {
                return $"its work was not tested: {Facts.FindUnmetNeed(Needs.Tasks)}. If it is "
                    + "meant to run no task, give --kind idle";
            }

            // The check baseline injects no failure, so it only counts if no other was wanted.
            var wanted = Checks.Where(one => Checks is [_] || one.Check != CheckCatalogue.Baseline);
            return wanted.Any(check => check.IsJudged)
                ? null
                : $"{RunOutcome.NothingTested}: no check could judge the framework";
        }
    }

    public RunOutcome Outcome
    {
        get
        {
            const string Noun = "check";
            if (IsInterrupted)
            {
                return RunOutcome.Interrupted;
            }

            if (HasNoFramework)
            {
                return RunOutcome.NoFramework;
            }

            var unexcused = Checks.Where(check => Baseline.Excuse(check) is null).ToList();
            if (unexcused.FindAll(Fails) is [_, ..] failures)
            {
                return RunOutcome.OfFailures(Noun, failures.Select(check => check.Verdict));
            }

            var late = LateFindings.Select(proven => proven.Finding);
            if (late.FirstOrDefault(one => one is { Severity: Severity.Error, IsIgnored: false })
                is { } error)
            {
                return RunOutcome.Failed($"the linter found the error {error.Rule} after a check; "
                    + "only [lint] ignore excuses that");
            }

            if (WhyUntested is { } why)
            {
                return RunOutcome.Unclear(why);
            }

            if (unexcused.Count(check => check.Verdict == Verdict.Unclear) is > 0 and var unclear)
            {
                return RunOutcome.OfUnclear(Noun, unclear);
            }

            var judged = Counts.Of(Checks.Count(check => check.IsJudged), Noun);
            var beside = unexcused.Count < Checks.Count ? ", apart from the known failures" : "";
            return RunOutcome.Passed($"{judged} judged, and none failed{beside}");
        }
    }

    public bool Fails(CheckResult check) =>
        check.Verdict == Verdict.Fail || check.Verdict == FailOn;

    public int Count(Verdict verdict) => Checks.Count(check => check.Verdict == verdict);

    private static bool IsUnclearBaseline(CheckResult result) =>
        result.Check == CheckCatalogue.Baseline && result.IsBroken;
}

/// <summary>The result of a check.</summary>
/// <param name="Check">The check.</param>
/// <param name="Judgement">The check's verdict.</param>
/// <param name="Sentence">The reason for the verdict, with names and times.</param>
internal sealed record CheckResult(Check Check, Judgement Judgement, string Sentence)
{
    public const string Unclear = "unclear";

    public Verdict Verdict => Judgement.Verdict;

    /// <summary>Whether the verdict says how the framework did.</summary>
    public bool IsJudged => Verdict == Verdict.Pass || Judgement.IsRemarkable;

    /// <inheritdoc cref="Judgement.IsAsked"/>
    public bool IsAsked => Judgement.IsAsked;

    /// <summary>Whether the check is unclear since it could not judge the framework.</summary>
    public bool IsBroken => Verdict == Verdict.Unclear && !IsAsked;

    /// <summary>What has decided the verdict; null for a plain pass, and if the check was not
    /// played.</summary>
    public CheckReason? Reason { get; init; }

    /// <summary>The damage that the check found; null unless the check failed.</summary>
    public Damage? Damage { get; init; }

    /// <summary>Why the framework was not steady, or what the check asks about, if that decided the
    /// verdict; otherwise null.</summary>
    public Problem? Problem => IsAsked ? Judgement.Difference : Judgement.Problem;

    /// <summary>Why the result cannot be blamed on the framework; null for no such
    /// reason.</summary>
    public Doubt? Doubt => Judgement.Doubt;

    /// <inheritdoc cref="Judgement.Unverified"/>
    public IReadOnlyList<string> Unverified => Judgement.Unverified;

    /// <summary>The sentence's one reason, without times and evidence.</summary>
    public string Summary => CheckSentences.Summarize(this);

    /// <summary>The verdict's sentence, without the note on what was not verified.</summary>
    public string Outcome
    {
        get => field ?? Sentence;
        init;
    }

    /// <summary>Each difference that a statement decides, with its question and both answers.
    /// </summary>
    public IEnumerable<string> QuestionLines => JudgementText.LinesOf(
        Judgement.Differences.Where(difference => IsAsked && difference.Question is not null));

    /// <summary>The probe's output, and the assumption that a bad verdict is based on; or what an
    /// unclear verdict asks.</summary>
    public IEnumerable<string> Notes => Verdict switch
    {
        _ when IsAsked => QuestionLines,
        Verdict.Fail or Verdict.Weak => JudgementText.NotesOf(Problem),
        Verdict.Unclear when Played?.Framework.Problem is { IsOfStatedHealth: true } unhealthy =>
            JudgementText.NotesOf(unhealthy),
        _ => [],
    };

    public WeakReason WeakReason { get; init; }

    public TimeSpan Duration { get; init; }

    /// <summary>Whether the framework was steady at the end of the check.</summary>
    public bool HasRecovered { get; init; }

    /// <summary>Whether the verdict is unclear because the framework was not steady before the
    /// check.</summary>
    public bool HasFailedToStart { get; init; }

    /// <summary>Whether only the task failure or the restart at the end of the check revealed the
    /// damage.</summary>
    public bool HasFailedLiveness { get; init; }

    /// <summary>Whether the framework killed or relaunched a healthy task.</summary>
    public bool HasReplacedHealthyTask { get; init; }

    /// <summary>The lint rule that has decided the verdict; null for none.</summary>
    public string? Rule { get; init; }

    /// <summary>The kind of the problem that has decided the verdict; null for none.</summary>
    public ProblemKind? DecidingProblem { get; init; }

    /// <summary>The <c>because</c> of the step that decided the verdict; null for none.</summary>
    public string? DecidingClaim { get; init; }

    /// <summary>The result of the check's scenario; null if none was run.</summary>
    public ScenarioResult? Played { get; init; }

    /// <inheritdoc cref="SeenFramework.Jobs"/>
    public JobsView? Jobs => Played?.Framework.Jobs;

    /// <summary>The check's assumptions about the framework; null if the check was not
    /// run.</summary>
    public FrameworkFacts? Facts { get; init; }

    /// <summary>The result of the check's first run, if this result is of a rerun for another
    /// category of task; otherwise null.</summary>
    public CheckResult? FirstSort { get; init; }

    /// <summary>The result of rerunning a failed check; null if it was not rerun.</summary>
    public CheckResult? SecondRun { get; init; }

    public string? Repetition => SecondRun switch
    {
        null => null,
        { Verdict: Verdict.Fail } second when second.Damage == Damage =>
            "It failed in 2 of 2 runs.",
        { Verdict: Verdict.Fail } second =>
            $"It failed in 2 of 2 runs, the second time as {second.Word}: {second.Sentence}.",
        { IsJudged: true } => "It failed in 1 of 2 runs.",
        var second => $"A second run was {second.Word}: {second.Sentence}.",
    };

    /// <summary>Whether the only symptom is missing or duplicated work.</summary>
    public bool IsAboutWork { get; init; }

    public Symptom Symptom => Symptom.From(this);

    public WireLog Wire => Played?.Wire ?? WireLog.Empty;

    /// <summary>The fault that the check tests; may be empty. A fault that a <c>crash</c> step adds
    /// only to time the crash does not count.</summary>
    public string Fault => Check.Steps.Any(step => step.IsCrash) ? "" : Wire.LastFault;

    /// <summary>Whether the check restarted the framework's process.</summary>
    public bool HasRestart =>
        Timeline.Marks.Any(mark => mark.Text is Step.Restart or Step.GentleRestart);

    public IReadOnlyList<Evidence> Evidence { get; init; } = [];

    public IReadOnlyList<ProvenFinding> Findings { get; init; } = [];

    public Timeline Timeline { get; init; } = Timeline.Empty;

    /// <summary>The exit code of a process that exited by itself; otherwise null.</summary>
    public int? ExitCode { get; init; }

    /// <summary>The last output lines of the exited process.</summary>
    public IReadOnlyList<string> Output { get; init; } = [];

    public string VerdictWord =>
        Verdict == Verdict.Unclear ? Unclear : ScenarioResult.WordOf(Verdict);

    /// <summary>The most specific word for a check's result: the kind of damage, the reason for a
    /// weak verdict, or else the verdict.</summary>
    public string Word => this switch
    {
        { Damage: { } damage } => TextTypes.WordOf(damage),
        { Verdict: Verdict.Weak, WeakReason: not WeakReason.Other } => TextTypes.WordOf(WeakReason),
        _ => VerdictWord,
    };

    /// <summary>Adds the check's question and both answers to a sentence that stands alone.
    /// </summary>
    public string WithQuestion(string sentence) => Judgement.Question is { } question
        ? $"{sentence}. {question.Text} If yes, state {question.Yes.Line}; "
            + $"if no, {question.No.Line}"
        : sentence;
}

/// <summary>Why a framework that survived is judged weak.</summary>
internal enum WeakReason
{
    /// <summary>A step of the check warns of a habit, such as a needless SUBSCRIBE.</summary>
    Other,

    /// <summary>The framework was slow to recover.</summary>
    Slow,

    /// <summary>The verdict is weak because the linter reported a warning.</summary>
    Noisy,
}
