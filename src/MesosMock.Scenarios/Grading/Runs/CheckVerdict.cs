namespace MesosMock.Scenarios.Grading;

/// <summary>Turns the result of a check's scenario into the check's verdict, with a typed
/// reason. <see cref="CheckResults"/> adds the sentence.</summary>
/// <param name="check">The check.</param>
/// <param name="file">The check's steps and limits.</param>
/// <param name="facts">The framework.</param>
/// <param name="result">The results of the steps.</param>
internal sealed class CheckVerdict(
    Check check, CheckFile file, FrameworkFacts facts, ScenarioResult result)
{
    /// <summary>The lint rule for a framework that resubscribes without its framework id.</summary>
    public const string NewIdRule = "SUB-NEW-ID";

    private readonly JobPolicies _policies = new(check, file, facts, result);
    private readonly CheckQuestions _questions = new(check, file, facts, result);

    private bool IsJob => facts.Kind == FrameworkKind.Batch;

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

    /// <summary>The verdict on the baseline, in which no fault was injected.</summary>
    public static CheckResult JudgeBaseline(FrameworkFacts facts, ScenarioResult result)
    {
        ProvenFinding[] findings = [.. FindingsOf(result)];
        var calm = CreateResult(CheckCatalogue.Baseline, result, findings);
        if (facts.ForbiddenRepeat is { } repeat)
        {
            return Failed(calm, Damage.Twice, new CheckReason.Harmed(repeat), repeat);
        }

        if (facts.AbortReason is null)
        {
            return JudgeFindings(calm, findings, Severity.Error)
                ?? JudgeFindings(calm, findings, Severity.Warning)
                ?? JudgeFlaps(calm, facts.Flaps)
                ?? calm;
        }

        if (result.Framework.HasExited)
        {
            return Failed(calm, Damage.Dead, new CheckReason.NeverSteady());
        }

        return JudgeFindings(calm, findings, Severity.Error)
            ?? calm with { Judgement = Verdicts.Broken, Reason = new CheckReason.NeverSteady() };
    }

    /// <summary>The verdict on a check whose framework did not get steady before it.</summary>
    public static CheckResult JudgeFailedStart(Check check, ScenarioResult start, Doubt doubt)
    {
        var plain = CreateResult(check, start, findings: []);
        return Unclear(plain, doubt) with { HasFailedToStart = true };
    }

    /// <summary>Weighs a check that was played in the user's own cluster.</summary>
    /// <param name="judged">The result without outside causes.</param>
    /// <param name="outside">The user's actions, and other disturbances.</param>
    public static Weighed JudgeLive(CheckResult judged, Circumstances outside)
    {
        if (judged.Doubt is { Kind: not DoubtKind.NotInjected })
        {
            return new(judged.Judgement);
        }

        return Verdicts.Weigh(judged.Judgement, outside with
        {
            HasCrashed = judged.Problem is { Damage: Damage.Dead },
            HasLintError = judged is { Verdict: Verdict.Fail, Rule: not null },
        });
    }

    /// <param name="ofFailedStart">The doubt that applies if the opening steps have failed.</param>
    public CheckResult Judge(Doubt ofFailedStart)
    {
        var judged = JudgeSteps(ofFailedStart);
        if (judged.Verdict == Verdict.Fail)
        {
            judged = WeighLongJobs(judged);
        }

        // If the mock has stalled, a weak verdict becomes unclear, since a lint warning may be
        // about the framework's reaction to the stall.
        var isExcusable = judged.Verdict is Verdict.Weak or Verdict.Unclear;
        if (isExcusable && result.Standstill is { } doubt)
        {
            return Unclear(CreateResult(check, result, findings: []), doubt);
        }

        return judged;
    }

    private CheckResult WeighLongJobs(CheckResult failed)
    {
        var unblamed = failed with { Damage = null };
        if (_policies.FindReactionToLongJob() is { } app
            && file.Design.Of(app).ReplacesHealthyTasks is var isAllowed and not false)
        {
            var problem = failed.Problem ?? Framework.Problem
                ?? new(ProblemKind.ConditionUnmet, Framework.Name ?? "");
            var reason = new CheckReason.LongJobs(failed);
            return isAllowed is true
                ? unblamed with { Judgement = new(Verdict.Pass), Reason = reason }
                : Ask(unblamed, reason, problem with { Question = Questions.OfRestart(app) });
        }

        return failed.Damage == Damage.Twice && _policies.MayRunOtherJob
            ? NotApplicable(unblamed, new CheckReason.MayBeOtherJob())
            : failed;
    }

    private CheckResult JudgeSteps(Doubt ofFailedStart)
    {
        ProvenFinding[] findings = [.. FindingsOf(result).Where(IsWorseThanBaseline)];
        var plain = CreateResult(check, result, findings) with
        {
            HasRecovered = Closing.Judgement.HasRecovered,
        };
        var openingSteps = result.Steps.Take(file.Opening.Count).Where(one => !one.Step.IsOptional);
        if (result.HasNoFramework || openingSteps.Any(step => step.Verdict != Verdict.Pass))
        {
            return JudgeFailedStart(check, result, ofFailedStart);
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

        candidates.Add(JudgeFindings(plain, findings, Severity.Error, IsJob));
        candidates.Add(JudgeFindings(plain, findings, Severity.Warning));

        var judged = candidates.OfType<CheckResult>().MaxBy(RankOf) ?? plain;
        if (judged.Verdict is not (Verdict.Pass or Verdict.Weak))
        {
            return judged;
        }

        var unverified = Framework.HasExited && !IsJob ? [] : FindUnverified();
        return judged with { Judgement = judged.Judgement with { Unverified = unverified } };
    }

    private List<string> FindUnverified()
    {
        List<string> unverified = file.HoldsJobs ? [JudgementText.HeldJobs] : [];
        unverified.AddRange(result.Unverified);
        if (HasReplacedLastFailure())
        {
            string[] tried =
                [JudgementText.CanLaunch, JudgementText.Answers, JudgementText.Noticed];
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
    private static CheckResult? JudgeFlaps(CheckResult calm, int flaps) =>
        flaps > 1 ? Weak(calm, WeakReason.Other, new CheckReason.Flapped()) : null;

    /// <summary>A missing retry that is known already must not hide another difference, nor that
    /// the check does not apply.</summary>
    private (int Verdict, Damage? Damage, bool IsNews) RankOf(CheckResult judged)
    {
        var isKnown = facts.MaySkipRetries && judged.Problem is { Damage: Damage.Lost };
        var ranked = isKnown && judged.IsAsked ? Verdicts.Broken : judged.Judgement;
        return (StepVerdict.RankOf(ranked), judged.Damage, !isKnown);
    }

    private bool IsWorseThanBaseline(ProvenFinding proven)
    {
        if (facts.BaselineRules.TryGetValue(proven.Finding.Rule, out var baselineSeverity))
        {
            return proven.Finding.Severity > baselineSeverity;
        }

        return true;
    }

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

        var step = Array.Find(steps, probe => probe.Problem is not null);
        if (step?.Problem is not { } problem)
        {
            var differences = steps.SelectMany(probe => probe.Judgement.Differences);
            return JudgeDifferences(plain with { HasFailedLiveness = true }, [.. differences]);
        }

        // The first liveness test fails a task, and the second one restarts the framework's
        // process.
        var reason = new CheckReason.FailedLiveness(problem, IsAfterRestart: step != steps[0]);
        plain = plain with
        {
            HasRecovered = false,
            HasFailedLiveness = true,
            HasReplacedHealthyTask = problem.IsOfHealthyTask,
            IsAboutWork = true,
        };
        var failed = Failed(plain, problem.Damage, reason, problem);
        return (step.Verdict, problem) switch
        {
            (Verdict.Fail, _) => failed,
            (_, { MayNeedOffer: true }) when check.CausesBackoff =>
                Weak(plain, WeakReason.Slow, reason, problem),
            (_, { MayNeedOffer: true }) => JudgePolicy(failed, reason, problem),
            _ => Ask(plain, reason, problem),
        };
    }

    /// <returns>Null without a difference.</returns>
    private CheckResult? JudgeDifferences(CheckResult plain, IReadOnlyList<Problem> found)
    {
        var differences = Verdicts.Merge(found);
        if (_policies.HasLostOnlyRefusedJobs)
        {
            differences.RemoveAll(
                one => one.Kind is ProblemKind.WorkMissing or ProblemKind.JobGivenUp);
        }

        if (differences is not [var difference, ..])
        {
            return found is [] ? null : AllowRefusedJobs(plain);
        }

        plain = plain with
        {
            DecidingProblem = difference.Kind,
            IsAboutWork = true,
            HasReplacedHealthyTask = difference.IsOfHealthyTask,
        };
        var reason = new CheckReason.Differs(difference);
        var isKnownAsNoGang = facts is { KnownGangSize: 1, IsGangAsked: false }
            && facts.Seen.Sorts.Count <= 1;
        if (isKnownAsNoGang && difference.Question is { Yes.Keys.GangSize: not null })
        {
            // It has replaced a single task in the check task-failed.
            return Failed(plain, difference.Damage, reason, difference with { Question = null });
        }

        return difference.IsOnlySlow
            ? Weak(plain, WeakReason.Slow, reason, difference)
            : Ask(plain, reason, [.. differences]);
    }

    /// <summary>Asks about missing work that the check allows as a policy.</summary>
    /// <param name="failed">The result if the user has ruled that policy out.</param>
    /// <param name="reason">The reason of the question.</param>
    /// <param name="problem">The missing work.</param>
    private CheckResult JudgePolicy(CheckResult failed, CheckReason reason, Problem problem)
    {
        var unblamed = failed with { Damage = null, Judgement = new(Verdict.Pass) };
        if (_policies.HasLostOnlyRefusedJobs)
        {
            return AllowRefusedJobs(unblamed);
        }

        var (question, isAllowed) = _questions.OfMissing(problem);
        return isAllowed switch
        {
            true => unblamed with { Reason = new CheckReason.Stated(problem), HasRecovered = true },
            false => failed,
            null => Ask(unblamed, reason, problem with { Question = question }),
        };
    }

    private static CheckResult AllowRefusedJobs(CheckResult passed) =>
        passed with { Reason = new CheckReason.RefusedJobs(), HasRecovered = true };

    private static CheckResult CreateResult(
        Check check, ScenarioResult result, IReadOnlyList<ProvenFinding> findings) =>
        new(check, new Judgement(Verdict.Pass), Sentence: "")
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
        plain = plain with
        {
            Judgement = Verdicts.Weigh(plain.Judgement, new() { Finding = severity }).Judgement,
            Reason = new CheckReason.Linted(finding, Others: found.Length - 1),
            Evidence = AddContext(evidence, plain.Evidence),
            Rule = finding.Rule,
        };

        // A batch framework with a new framework id gets the damage "wrong": it leaves tasks
        // behind, but only its outcome tells whether work is lost.
        var isJobWithNewId = isJob && finding.Rule == NewIdRule;
        var damage = isJobWithNewId ? Damage.Wrong : DamageOf(finding.Rule);
        return plain.Verdict == Verdict.Fail
            ? plain with { Damage = damage }
            : plain with { WeakReason = WeakReason.Noisy };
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

    private static CheckResult Failed(
        CheckResult plain, Damage damage, CheckReason reason, Problem? problem = null) =>
        plain with { Judgement = new(Verdict.Fail, problem), Damage = damage, Reason = reason };

    private static CheckResult Weak(
        CheckResult plain, WeakReason kind, CheckReason reason, Problem? problem = null) =>
        plain with { Judgement = new(Verdict.Weak, problem), WeakReason = kind, Reason = reason };

    private static CheckResult Ask(
        CheckResult plain, CheckReason reason, params Problem[] differences) =>
        plain with
        {
            Judgement = new(Verdict.Unclear) { Differences = differences },
            Reason = reason,
        };

    private static CheckResult Unclear(CheckResult plain, Doubt doubt, Problem? problem = null) =>
        plain with
        {
            Judgement = new(Verdict.Unclear, problem, doubt),
            Reason = new CheckReason.Excused(doubt),
        };

    private static CheckResult NotApplicable(CheckResult plain, CheckReason reason) =>
        plain with { Judgement = Verdicts.NotApplicable, Reason = reason };

    private CheckResult JudgeExit(CheckResult plain)
    {
        if (IsJob && _policies.AllowsErrorExit && Framework.ExitCode != 0)
        {
            return plain with { Reason = new CheckReason.GaveUp() };
        }

        plain = plain with { DecidingProblem = ProblemKind.ProcessEnded };
        return Failed(plain, Damage.Dead, new CheckReason.Exited(), Framework.Problem);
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
            return Unclear(plain, doubt, step.Problem);
        }

        if ((source.AwaitsRetry ? Framework.Problem : step.Problem) is { } problem)
        {
            return JudgeProblem(plain, problem, source);
        }

        if (JudgeDifferences(plain, step.Judgement.Differences) is { } differing)
        {
            return differing;
        }

        // A framework that hangs after the first injected failure never reaches the second one, so
        // it is judged dead.
        var isHung = !check.MayExit && !Framework.HasExited && Framework.DeadFor >= file.Prompt;
        if (step.HasEndedScenario && isHung && Framework.Problem is { } death)
        {
            plain = plain with { DecidingProblem = death.Kind };
            return Failed(plain, Damage.Dead, new CheckReason.Harmed(death), death);
        }

        // A short job may end before the fault affects it.
        var hasJobEnded = IsJob && Framework.HasExited && check.Ending != Ending.Open;
        if (hasJobEnded && step.Verdict != Verdict.Weak && !source.IsLastForJobs)
        {
            return JudgeEarlyEnd(plain);
        }

        plain = plain with { DecidingClaim = step.Step.Because };
        return step.Verdict switch
        {
            Verdict.NotApplicable => NotApplicable(plain, new CheckReason.UnmetNeed(step)),
            Verdict.Unclear when _policies.SkipsRetries && check.Needs == Needs.Retry =>
                NotApplicable(plain, new CheckReason.NoRetry()),
            Verdict.Unclear => JudgeNotInjected(plain),
            Verdict.Fail => JudgeFailedStep(plain, step, source),
            _ => JudgeWeakStep(plain, step, source),
        };
    }

    private static CheckResult JudgeNotInjected(CheckResult plain) =>
        Unclear(plain, Doubt.NotInjected) with { Reason = new CheckReason.NotInjected() };

    private CheckResult JudgeFailedStep(CheckResult plain, StepResult step, CheckStep source)
    {
        var lasting = Framework.Problem is { EndsByItself: false } problem ? problem : null;
        return Failed(plain, source.Damage, new CheckReason.UnmetClaim(step, source), lasting);
    }

    private CheckResult? JudgeWeakStep(CheckResult plain, StepResult step, CheckStep source)
    {
        if (step.Step.Late is null)
        {
            return Weak(plain, WeakReason.Other, new CheckReason.UnmetClaim(step, source));
        }

        if (step.Because is not null)
        {
            return Weak(plain, WeakReason.Slow, new CheckReason.UnmetClaim(step, source));
        }

        var waits = result.Timeline.Lanes.Where(StayedUnreachable).Select(FindWaitForReplacement);
        var wasKeptWaiting = file.OwnSteps.Any(own => own.AwaitsReplacement);
        var time = step.Duration - step.Watched;
        if (waits.Any(wait => time - wait <= step.Step.Within)
            || (wasKeptWaiting && time <= step.Step.Within))
        {
            // Not judged slow: how long to wait for an unreachable task is the framework's own
            // policy.
            return null;
        }

        return Weak(plain, WeakReason.Slow, new CheckReason.Slow(step));
    }

    private TimeSpan FindWaitForReplacement(Lane lost)
    {
        var lostAt = lost.Stretches.First(stretch => stretch.Phase == Phase.Away).From;
        var later = result.Timeline.Launches.Where(lane => lane.Stretches[0].From > lostAt);

        // If tasks cannot be matched by name, any later task of a batch framework may be the
        // replacement.
        var replacement = IsJob && Framework.IsByNumber
            ? later.LastOrDefault()
            : later.FirstOrDefault(lane => lane.Work == lost.Work) ?? later.FirstOrDefault();
        var replacedAt = replacement?.Stretches[0].From ?? lostAt;
        return TimeSpan.FromSeconds(replacedAt - lostAt);
    }

    private bool StayedUnreachable(Lane lane)
    {
        // For a batch framework, ignore the task's end: its TEARDOWN also ends a task that is
        // still unreachable.
        var last = lane.Stretches.FindLast(stretch => !IsJob || stretch.Phase != Phase.Ended);
        return lane.WasLost && last is { Phase: Phase.Away };
    }

    /// <summary>Where a check allows waiting, a database may wait for the agent of its volume.
    /// </summary>
    private bool WaitsForVolume(StepResult step) =>
        step.Doubt is { Kind: DoubtKind.NoRoom } && facts.Seen.HasVolumes && file.MayWait;

    private CheckResult JudgeProblem(CheckResult plain, Problem problem, CheckStep source)
    {
        var isWorkDamaged = problem.Damage is Damage.Lost or Damage.Twice;
        var isFinalForService = problem.IsFinal && !IsJob;
        plain = plain with
        {
            DecidingProblem = problem.Kind,
            HasReplacedHealthyTask = problem.IsOfHealthyTask,
            IsAboutWork = isWorkDamaged && !isFinalForService,
        };

        var ofPolicy = new CheckReason.MayBePolicy(problem);
        var open = Failed(plain, problem.Damage, new CheckReason.OpenProblem(problem), problem);

        // Without its process, a batch framework that has left cannot show its exit code.
        var mayHaveReported = IsJob && !Framework.HasProcess && _policies.MayBeAtRetryLimit;
        if (mayHaveReported && problem is { Kind: ProblemKind.WorkUnfinished, IsFinal: true })
        {
            return JudgePolicy(open, ofPolicy, problem);
        }

        var mayStillRelaunch = problem.Damage == Damage.Lost && !problem.IsFinal;
        if (!mayStillRelaunch)
        {
            return open;
        }

        var isAtEndOfRound =
            source.AwaitsRecovery || source.AwaitsRetry || Closing.Problem is not null;
        var isExcused = file.MayWait || _policies.AllowsUndoneWork;
        var failed = open with { Reason = new CheckReason.NotRelaunched(problem) };
        return isAtEndOfRound && isExcused ? JudgePolicy(failed, ofPolicy, problem) : failed;
    }

    private CheckResult JudgeEarlyEnd(CheckResult plain)
    {
        var problem = Framework.Job.CompareWith(facts.Seen.Job, Framework.Name ?? "");
        if (problem is not null)
        {
            plain = plain with { IsAboutWork = true };
            return Failed(plain, problem.Damage, new CheckReason.Harmed(problem));
        }

        return NotApplicable(plain, new CheckReason.EndedEarly());
    }
}
