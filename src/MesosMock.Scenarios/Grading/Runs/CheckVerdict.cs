namespace MesosMock.Scenarios.Grading;

/// <summary>Turns the result of a check's scenario into the check's verdict.</summary>
/// <param name="check">The check.</param>
/// <param name="file">The check's steps and limits.</param>
/// <param name="facts">The framework.</param>
/// <param name="result">The results of the steps.</param>
internal sealed class CheckVerdict(
    Check check, CheckFile file, FrameworkFacts facts, ScenarioResult result)
{
    /// <summary>The lint rule for a framework that resubscribes without its framework id.</summary>
    public const string NewIdRule = "SUB-NEW-ID";

    private CheckSentences Sentences => new(check, file, facts, result);

    private bool IsJob => facts.Kind == FrameworkKind.Batch;

    private bool IsQueue => facts.Kind == FrameworkKind.Queue;

    private SeenFramework Framework => result.Framework;

    /// <summary>The result of the wait for the recovery from the check's own failure.</summary>
    private StepResult Closing => result.Steps[file.ClosingIndex];

    private bool HasDied =>
        Framework is { HasExited: true, Problem: not null } && !HasExitedAsUsual;

    private bool HasExitedAsUsual => IsJob && Framework.ExitCode == facts.Seen.ExitCode;

    /// <summary>The lint findings about the framework under test that are not ignored.</summary>
    public static IEnumerable<ProvenFinding> FindingsOf(ScenarioResult result)
    {
        var name = result.Framework.Name;
        return result.Findings
            .Where(proven => !proven.Finding.IsIgnored)
            .Where(proven => name is null || proven.Finding.Framework == name);
    }

    /// <summary>Why a scenario did not get to its end.</summary>
    public static string WhyStopped(ScenarioResult result)
    {
        var step = result.Steps.FirstOrDefault(HasEndedScenario);
        if (step is null)
        {
            return result.AbortReason ?? "";
        }

        var judged = step.Doubt?.Text ?? step.Problem?.Text;
        var exit = CheckSentences.ExitOf(result.Framework);
        var details = $"{step.Text}: {string.Join("; ", step.Details)}";
        return judged ?? exit ?? step.Because ?? details;
    }

    /// <summary>The verdict on the baseline, in which no fault was injected.</summary>
    public static CheckResult JudgeBaseline(FrameworkFacts facts, ScenarioResult result)
    {
        ProvenFinding[] findings = [.. FindingsOf(result)];
        var calm = CreateResult(CheckCatalogue.Baseline, result, findings);
        if (facts.AbortReason is not { } abortReason)
        {
            return JudgeFindings(calm, findings, Severity.Error)
                ?? JudgeFindings(calm, findings, Severity.Warning)
                ?? JudgeFlaps(calm, facts.Flaps)
                ?? calm with { Sentence = "no error and no warning" };
        }

        if (result.Framework.HasExited)
        {
            return Failed(calm, Damage.Dead, abortReason);
        }

        return JudgeFindings(calm, findings, Severity.Error) ?? Unclear(calm, abortReason);
    }

    /// <summary>The verdict on a check whose framework did not get steady before it.</summary>
    public static CheckResult JudgeFailedStart(Check check, ScenarioResult start)
    {
        var advice = StaleState.IsShownBy(start.Framework) ? $"; {StaleState.Advice}" : "";
        var doubt = Doubt.OfFailedStart(WhyStopped(start) + advice);
        var plain = CreateResult(check, start, findings: []);
        return Unclear(plain, doubt) with { HasFailedToStart = true };
    }

    public CheckResult Judge()
    {
        var judged = JudgeSteps();

        // If the mock has stalled, a weak verdict becomes unclear, since a lint warning may be
        // about the framework's reaction to the stall.
        var isExcusable = judged.Verdict is Verdict.Weak or Verdict.Unclear;
        if (isExcusable && result.Standstill is { } doubt)
        {
            return Unclear(CreateResult(check, result, findings: []), doubt);
        }

        return judged;
    }

    private CheckResult JudgeSteps()
    {
        ProvenFinding[] findings = [.. FindingsOf(result).Where(IsWorseThanBaseline)];
        var plain = CreateResult(check, result, findings) with
        {
            HasRecovered = Closing is { Verdict: Verdict.Pass or Verdict.Weak, Problem: null },
        };
        var openingSteps = result.Steps.Take(file.Opening.Count);
        if (result.HasNoFramework || openingSteps.Any(step => step.Verdict != Verdict.Pass))
        {
            return JudgeFailedStart(check, result);
        }

        if (IsJob && plain.HasRecovered && result.Timeline.FirstFailure is null)
        {
            return JudgeEarlyEnd(plain);
        }

        var candidates = new List<CheckResult?>();
        if (HasDied)
        {
            candidates.Add(JudgeExit(plain));
        }
        else
        {
            foreach (var (step, source) in result.Steps.Zip(file.OwnSteps))
            {
                candidates.Add(JudgeStep(plain, step, source));
            }

            if (plain.HasRecovered)
            {
                candidates.Add(JudgeLiveness(plain));
            }
        }

        candidates.Add(MentionRecovery(JudgeFindings(plain, findings, Severity.Error, IsJob)));
        candidates.Add(MentionRecovery(JudgeFindings(plain, findings, Severity.Warning)));

        var worst = candidates.OfType<CheckResult>().MaxBy(RankOf);
        var judged = worst ?? plain with { Sentence = Sentences.DescribeRecovery() };
        if (judged.Verdict is not (Verdict.Pass or Verdict.Weak))
        {
            return judged;
        }

        var unverified = Framework.HasExited && !IsJob ? [] : FindUnverified();
        return judged with
        {
            Unverified = unverified,
            Outcome = judged.Sentence,
            Sentence = judged.Sentence + JudgementText.NotVerified(unverified),
        };
    }

    private List<string> FindUnverified()
    {
        List<string> unverified = file.HoldsJobs ? [JudgementText.AllJobs] : [];
        unverified.AddRange(result.Unverified);
        if (HasReplacedLastFailure())
        {
            var retriesJobs = IsQueue && file.Design.RetriesJobs is not false;
            string[] ofQueue = retriesJobs ? [JudgementText.AllJobs] : [];
            string[] tried =
                [JudgementText.CanLaunch, JudgementText.Answers, JudgementText.Noticed, .. ofQueue];
            unverified.RemoveAll(tried.Contains);
        }

        return unverified;
    }

    /// <summary>Whether the framework has launched a task after the liveness test failed one.
    /// </summary>
    private bool HasReplacedLastFailure()
    {
        var failed = result.Steps.Skip(file.OwnSteps.Count)
            .SelectMany(step => step.Facts)
            .SelectMany(action => action.Tasks)
            .Select(task => result.Timeline.Lanes.LastOrDefault(lane => lane.Name == task.Id));
        var end = failed.FirstOrDefault()?.Stretches.FindLast(one => one.Phase == Phase.Ended);
        return result.Timeline.Launches.Any(lane => lane.Stretches[0].From >= end?.From);
    }

    /// <returns>Null for a single flap, which may be an update of its FrameworkInfo.</returns>
    private static CheckResult? JudgeFlaps(CheckResult calm, int flaps)
    {
        var sentence = $"it did not stay steady: {flaps} times it subscribed again, or launched "
            + "and killed a second copy of a task";
        return flaps > 1 ? Weak(calm, WeakReason.Other, sentence) : null;
    }

    private static bool HasEndedScenario(StepResult step) =>
        step.Verdict is Verdict.Unclear or Verdict.NotApplicable;

    private static (int Verdict, Damage? Damage) RankOf(CheckResult judged) =>
        (Verdicts.RankOf(judged.Verdict), judged.Damage);

    private bool IsWorseThanBaseline(ProvenFinding proven)
    {
        if (facts.BaselineRules.TryGetValue(proven.Finding.Rule, out var baselineSeverity))
        {
            return proven.Finding.Severity > baselineSeverity;
        }

        return true;
    }

    /// <summary>Adds to a verdict based on a lint finding that the framework did recover.</summary>
    private CheckResult? MentionRecovery(CheckResult? judged) =>
        judged is { HasRecovered: true, Check.Ending: not Ending.Open }
            ? judged with { Sentence = $"{Sentences.DescribeRecovery()}, but {judged.Sentence}" }
            : judged;

    /// <returns>Null if the framework has passed the last steps, or had none.</returns>
    private CheckResult? JudgeLiveness(CheckResult plain)
    {
        StepResult[] steps =
        [
            .. result.Steps.Skip(file.OwnSteps.Count)
                .Where(step => step is { Step.Verb: Verb.Expect }),
        ];
        var doubtful = Array.Find(steps, probe => probe.Doubt is not null);
        if (doubtful?.Doubt is { } doubt)
        {
            return Unclear(plain, doubt);
        }

        var step = Array.Find(steps, probe => probe.Verdict is Verdict.Weak or Verdict.Fail);
        if (step?.Problem is not { } problem)
        {
            return null;
        }

        // The first liveness test fails a task, and the second one restarts the framework's
        // process.
        var fault = step == steps[0] ? "a task failed" : "its process was restarted";
        var sentence =
            $"it seemed to have recovered, but then {fault}: {Sentences.Describe(problem)}";
        plain = plain with
        {
            Problem = problem,
            HasRecovered = false,
            HasFailedLiveness = true,
            HasReplacedHealthyTask = problem.IsOfHealthyTask,
            IsAboutWork = true,
        };
        return step.Verdict == Verdict.Fail
            ? Failed(plain, problem.Damage, sentence)
            : Weak(plain, WeakReason.Other, $"{sentence}; that may be its policy");
    }

    private static CheckResult CreateResult(
        Check check, ScenarioResult result, IReadOnlyList<ProvenFinding> findings) =>
        new(check, Verdict.Pass, "")
        {
            Duration = result.Duration,
            Evidence = result.Evidence,
            Findings = findings,
            Timeline = result.Timeline,
            Played = result,
            ExitCode = result.Framework.ExitCode,
            Output = result.Framework.HasExited || result.HasNoFramework ? result.Output : [],
        };

    private static CheckResult? JudgeFindings(
        CheckResult plain, ProvenFinding[] findings, Severity severity, bool isJob = false)
    {
        ProvenFinding[] found =
            [.. findings.Where(proven => !proven.IsLate && proven.Finding.Severity == severity)];
        var worst = found.MaxBy(proven => DamageOf(proven.Finding.Rule));
        if (worst is null)
        {
            return null;
        }

        var (finding, evidence) = worst;
        var sentence = $"{finding.Message} ({finding.Rule})";
        if (found.Length > 1)
        {
            sentence += $", and {Counts.Of(found.Length - 1, "more finding")}";
        }

        plain = plain with
        {
            Evidence = AddContext(evidence, plain.Evidence),
            Rule = finding.Rule,
        };

        // A batch job with a new framework id gets the damage "wrong": it leaves tasks behind, but
        // only its outcome tells whether work is lost.
        var isJobWithNewId = isJob && finding.Rule == NewIdRule;
        var damage = isJobWithNewId ? Damage.Wrong : DamageOf(finding.Rule);
        return severity == Severity.Error
            ? Failed(plain, damage, sentence)
            : Weak(plain, WeakReason.Noisy, sentence);
    }

    /// <summary>Adds the scenario's journal entries to a lint finding's evidence, which alone does
    /// not show the failure that led to it.</summary>
    private static Evidence[] AddContext(
        IReadOnlyList<Evidence> ofFinding, IReadOnlyList<Evidence> ofScenario)
    {
        var context = ofScenario.Select(
            entry => IsAfterFinding(entry) ? entry with { IsDecisive = false } : entry);
        var merged = ofFinding.UnionBy(context, entry => entry.Sequence);
        return [.. merged.OrderBy(entry => entry.Sequence)];

        bool IsAfterFinding(Evidence entry) =>
            ofFinding.Count > 0 && entry.Sequence > ofFinding[^1].Sequence;
    }

    private static Damage DamageOf(string rule) => rule switch
    {
        NewIdRule or "VOLUME-ABANDONED" => Damage.Lost,
        "TASK-TWO-COPIES" => Damage.Twice,
        _ => Damage.Wrong,
    };

    private static CheckResult Failed(CheckResult plain, Damage damage, string sentence) =>
        plain with { Verdict = Verdict.Fail, Damage = damage, Sentence = sentence };

    private static CheckResult Weak(CheckResult plain, WeakReason reason, string sentence) =>
        plain with { Verdict = Verdict.Weak, WeakReason = reason, Sentence = sentence };

    private static CheckResult Unclear(CheckResult plain, string sentence) =>
        plain with { Verdict = Verdict.Unclear, Sentence = sentence };

    private static CheckResult Unclear(CheckResult plain, Doubt doubt) =>
        Unclear(plain, doubt.Text) with { Doubt = doubt };

    private CheckResult JudgeExit(CheckResult plain)
    {
        if (IsJob && check.MayGiveUp && Framework.ExitCode != 0)
        {
            var gaveUp = $"the job gave up or crashed, with exit code {Framework.ExitCode}";
            var lastLine = plain.Output is [.., var line] ? $"; it wrote last: {line}" : "";
            return plain with { Sentence = gaveUp + lastLine };
        }

        var sentence = CheckSentences.ExitOf(Framework)!; // it has exited
        return Failed(plain, Damage.Dead, sentence) with
        {
            Problem = Framework.Problem,
            DecidingProblem = ProblemKind.ProcessEnded,
        };
    }

    /// <returns>Null if the step has nothing to report.</returns>
    private CheckResult? JudgeStep(CheckResult plain, StepResult step, CheckStep source)
    {
        if (step.Verdict is Verdict.Skipped or Verdict.Open or Verdict.Pass)
        {
            return null;
        }

        if (step.Verdict == Verdict.Unclear && step.Doubt is { } doubt && !WaitsForVolume(step))
        {
            return Unclear(plain, doubt) with { Problem = step.Problem };
        }

        if (step.Problem is { } problem)
        {
            return JudgeProblem(plain, problem, source);
        }

        // A framework that hangs after the first injected failure never reaches the second one, so
        // it is judged dead.
        var isHung = !check.MayExit && !Framework.HasExited && Framework.DeadFor >= file.Prompt;
        if (HasEndedScenario(step) && isHung && Framework.Problem is { } death)
        {
            plain = plain with { Problem = death, DecidingProblem = death.Kind };
            return Failed(plain, Damage.Dead, death.Text);
        }

        // A short job may end before the fault affects it.
        var hasJobEnded = IsJob && Framework.HasExited && check.Ending != Ending.Open;
        if (hasJobEnded && step.Verdict != Verdict.Weak)
        {
            return JudgeEarlyEnd(plain);
        }

        plain = plain with { DecidingClaim = step.Step.Because };
        return step.Verdict switch
        {
            Verdict.NotApplicable =>
                plain with { Verdict = step.Verdict, Sentence = Sentences.ExplainUnmetNeed(step) },
            Verdict.Unclear => JudgeNotInjected(plain),
            Verdict.Fail => JudgeFailedStep(plain, step, source),
            _ => JudgeWeakStep(plain, step, source),
        };
    }

    private CheckResult JudgeNotInjected(CheckResult plain)
    {
        var sentence = $"the failure could not be injected: {WhyStopped(result)}";
        return Unclear(plain, sentence) with { Doubt = Doubt.NotInjected };
    }

    private CheckResult JudgeFailedStep(CheckResult plain, StepResult step, CheckStep source)
    {
        var sentence =
            CheckSentences.Explain(step, source) + Sentences.DescribeLaunches(source.Damage);
        return Failed(plain, source.Damage, sentence) with
        {
            Problem = Framework.Problem is { EndsByItself: false } lasting ? lasting : null,
        };
    }

    private CheckResult? JudgeWeakStep(CheckResult plain, StepResult step, CheckStep source)
    {
        if (step.Step.Late is null)
        {
            return Weak(plain, WeakReason.Other, CheckSentences.Explain(step, source));
        }

        if (step.Because is not null)
        {
            return Weak(plain, WeakReason.Slow, CheckSentences.Explain(step, source));
        }

        var waits = result.Timeline.Lanes.Where(StayedUnreachable).Select(FindWaitForReplacement);
        var wasKeptWaiting = file.OwnSteps.Any(own => own.AwaitsReplacement);
        if (waits.Any(wait => step.Duration - wait <= step.Step.Within)
            || (wasKeptWaiting && step.Duration <= step.Step.Within))
        {
            // Not judged slow: how long to wait for an unreachable task is the framework's own
            // policy.
            return null;
        }

        var limit = DurationText.Format(file.Prompt);
        var sentence = $"{Sentences.DescribeRecoveryTime(step)}; the limit for a pass is {limit}";
        return Weak(plain, WeakReason.Slow, sentence);
    }

    private TimeSpan FindWaitForReplacement(Lane lost)
    {
        var lostAt = lost.Stretches.First(stretch => stretch.Phase == Phase.Away).From;
        var later = result.Timeline.Launches.Where(lane => lane.Stretches[0].From > lostAt);

        // If tasks cannot be matched by name, any later task of a batch job may be the replacement.
        var replacement = IsJob && Framework.IsByNumber
            ? later.LastOrDefault()
            : later.FirstOrDefault(lane => lane.Work == lost.Work) ?? later.FirstOrDefault();
        var replacedAt = replacement?.Stretches[0].From ?? lostAt;
        return TimeSpan.FromSeconds(replacedAt - lostAt);
    }

    private bool StayedUnreachable(Lane lane)
    {
        // For a batch job, ignore the task's end: the job's TEARDOWN also ends a task that is still
        // unreachable.
        var last = lane.Stretches.FindLast(stretch => !IsJob || stretch.Phase != Phase.Ended);
        return lane.WasLost && last is { Phase: Phase.Away };
    }

    /// <summary>Where a check allows waiting, a database may wait for the agent of its volume.
    /// </summary>
    private bool WaitsForVolume(StepResult step) =>
        step.Doubt is { Kind: DoubtKind.NoRoom } && facts.Seen.HasVolumes && file.MayWait;

    private CheckResult JudgeProblem(CheckResult plain, Problem problem, CheckStep source)
    {
        var sentence = Sentences.Describe(problem);
        var isWorkDamaged = problem.Damage is Damage.Lost or Damage.Twice;
        var isFinalForService = problem.IsFinal && !IsJob;
        plain = plain with
        {
            Problem = problem,
            DecidingProblem = problem.Kind,
            HasReplacedHealthyTask = problem.IsOfHealthyTask,
            IsAboutWork = isWorkDamaged && !isFinalForService,
        };
        var mayStillRelaunch = problem.Damage == Damage.Lost && !problem.IsFinal;
        if (!mayStillRelaunch)
        {
            return Failed(plain, problem.Damage, sentence);
        }

        var isAtEndOfRound = source.AwaitsRecovery || Closing.Problem is not null;

        // A job queue may limit its retries, and so may give up on a task.
        var mayGiveUp = check.MayGiveUp && (IsJob || (IsQueue && check.CausesBackoff));
        var isExcused = file.MayWait || mayGiveUp;
        if (isAtEndOfRound && isExcused)
        {
            var excuse = file.IsTimeoutTooShort
                ? $"--profile full waits for {DurationText.Format(check.TimeoutOfFull)}"
                : "that may be its policy";
            return Weak(plain, WeakReason.Other, $"{sentence}; {excuse}");
        }

        return Failed(plain, Damage.Lost, $"{sentence}; {Sentences.DescribeOffers()}");
    }

    private CheckResult JudgeEarlyEnd(CheckResult plain)
    {
        var problem = Framework.Job.CompareWith(facts.Seen.Job, Framework.Name ?? "");
        if (problem is not null)
        {
            return Failed(plain with { IsAboutWork = true }, problem.Damage, problem.Text);
        }

        return plain with
        {
            Verdict = Verdict.NotApplicable,
            Sentence = "its work was over before the fault could show",
        };
    }
}
