namespace MesosMock.Scenarios.Grading;

/// <summary>Runs checks against a framework, without printing anything.</summary>
/// <param name="plan">The plan of the run.</param>
/// <param name="start">Starts a mock.</param>
/// <param name="listener">Receives progress reports, on any thread.</param>
/// <param name="cancellationToken">Ends the run; the results so far are kept.</param>
internal sealed class Grader(
    GradePlan plan, MockStarter start, IGradeListener listener, CancellationToken cancellationToken)
{
    private const string Interrupted = "the run was interrupted";

    private static readonly TimeSpan ControlMargin = TimeSpan.FromSeconds(10);

    private readonly Dictionary<Check, Task<CheckResult>> _results = [];
    private readonly Dictionary<Check, CheckResult> _reported = [];
    private FrameworkFacts _facts = FrameworkFacts.Unknown;
    private CheckResult? _baseline;

    /// <summary>Called with the results so far after each check that fails, asks or is weak, one
    /// call at a time.</summary>
    public Action<GradeResult>? OnFinding { get; init; }

    private IEnumerable<CheckResult> Results =>
        _results.Values.Where(task => task.IsCompletedSuccessfully).Select(task => task.Result);

    /// <summary>Runs all checks. After a cancellation the remaining checks are skipped.</summary>
    public async Task<GradeResult> RunAsync()
    {
        await using var bed =
            new TestBed(plan, start, CheckCatalogue.Baseline.Id, cancellationToken);

        // This collection of findings is live: it grows while scenarios run on the test bed.
        var findings = bed.Findings;
        using var fresh = new FreshPlayer(plan, start, listener, cancellationToken);
        try
        {
            await ObserveAsync(bed, fresh);
            listener.OnLearned(_facts);
            ProvenFinding[] baselineFindings = [.. bed.Findings];
            if (plan.IsByHand && _facts.Kind != FrameworkKind.Batch)
            {
                await JudgeAllAsync(new SharedPlayer(bed, listener), isParallel: false);
            }
            else if (plan.Jobs == 1 && await StaleState.WouldOutliveAsync(bed, _facts, plan))
            {
                listener.OnNote("its state outlives a mock, so the checks share one mock until one "
                    + $"fails, and all its output is in baseline.log. {StaleState.Remedy}");
                using var player = new KeepingPlayer(bed, listener);
                await JudgeAllAsync(player, isParallel: false);
            }
            else
            {
                // The restart that tested for saved state is not a check, so its findings are not
                // reported.
                findings = plan.Jobs == 1 ? baselineFindings : bed.Findings;
                await bed.DisposeAsync();
                await JudgeFreshAsync(bed, fresh);
            }
        }
        catch (OperationCanceledException)
        {
            // Ctrl-C stops the run, and the results so far are reported.
        }
        catch (IOException error) when (_baseline is not null)
        {
            // The command of --reset has failed. That must not lose the results so far.
            return Conclude(findings, Verdicts.Broken, error.Message);
        }
        finally
        {
            await fresh.StopAsync();
        }

        return Conclude(findings, Verdicts.Skipped, Interrupted);
    }

    /// <param name="bed">The mock of the baseline.</param>
    /// <param name="early">May run checks during the observation; null to observe the framework
    /// alone.</param>
    private async Task ObserveAsync(TestBed bed, FreshPlayer? early)
    {
        var run = new BaselineRun(plan, bed, listener)
        {
            OnHealthyAsStated = facts => early?.StartEarly(facts, plan.Jobs - 1),
        };
        _facts = await run.RunAsync();
        _baseline = CheckResults.OfBaseline(_facts, run.Result);
        if (early is not null && _baseline.Verdict is not (Verdict.Pass or Verdict.Weak))
        {
            // Await the checks that started early: their results may never be requested, and a
            // conflict between framework copies would go unreported.
            await early.AwaitEarlyAsync();
        }
    }

    /// <summary>Falls back to one check at a time if copies of the framework disturb each
    /// other.</summary>
    private async Task JudgeFreshAsync(TestBed bed, FreshPlayer player)
    {
        var hasRunBesideBaseline = player.HasStartedEarly;
        try
        {
            if (player.Conflict is null)
            {
                player.StartEarly(_facts, plan.Jobs);
                await JudgeAllAsync(player, isParallel: plan.Jobs > 1);
                await RepeatFailuresAsync(player);
            }
        }
        catch (OperationCanceledException) when (player.Conflict is not null)
        {
            // A conflict between parallel copies of the framework has cancelled the checks, which
            // start again below.
        }

        if (player.Conflict is not { } why)
        {
            return;
        }

        await player.StopAsync();
        listener.OnConflict(why);
        _results.Clear();
        if (hasRunBesideBaseline)
        {
            // Drop the lint findings: parallel copies of the framework that share a port or state
            // may have caused them.
            bed.ForgetFindings();
            await ObserveAsync(bed, early: null);
            listener.OnLearned(_facts);
            await bed.DisposeAsync();
        }

        using var serial =
            new FreshPlayer(plan with { Jobs = 1 }, start, listener, cancellationToken);
        await JudgeAllAsync(serial, isParallel: false);
        await RepeatFailuresAsync(serial);
    }

    private async Task JudgeAllAsync(ICheckPlayer player, bool isParallel)
    {
        _results.Clear();
        _reported.Clear();
        var baseline = Report(_baseline!); // set by the baseline run
        _results[CheckCatalogue.Baseline] = Task.FromResult(baseline);
        foreach (var check in plan.Checks)
        {
            var result = RunOnceAsync(check, player);
            if (!isParallel)
            {
                await result;
            }
        }

        await Task.WhenAll(_results.Values);
    }

    /// <summary>Reruns the simplest check of each cause, to see whether the failure
    /// reproduces.</summary>
    private async Task RepeatFailuresAsync(FreshPlayer player)
    {
        if (plan.Checks.Count <= 1 || plan.IsByHand || _facts.ForbiddenRepeat is not null)
        {
            return;
        }

        var grade = Conclude([], Verdicts.Skipped, Interrupted) with { Baseline = plan.Known };
        var failures = grade.Causes
            .Select(cause => cause.Simplest)
            .Where(result => result.Check != CheckCatalogue.Baseline)
            .Where(result => plan.Checks.Contains(result.Check))
            .Where(result => result.Verdict == Verdict.Fail && plan.Known.Excuse(result) is null)
            .ToArray();
        if (failures.Length > 0)
        {
            listener.OnNote($"running {Counts.Of(failures.Length, "failed check")} again, to see "
                + "whether the failure repeats; Ctrl-C skips that");
        }

        var secondRuns = await Task.WhenAll(
            failures.Select(first => player.PlayAsync(first.Check, first.Facts ?? _facts)));
        foreach (var (first, second) in failures.Zip(secondRuns))
        {
            _results[first.Check] = Task.FromResult(first with { SecondRun = second });
        }
    }

    /// <summary>Builds the result of <c>grade</c>. Checks that have no result get the given verdict
    /// and reason.</summary>
    private GradeResult Conclude(
        IEnumerable<ProvenFinding> findings, Judgement ofRest, string why)
    {
        var results = Results.ToDictionary(result => result.Check);
        var countedRules = Results
            .SelectMany(result => result.Findings)
            .Where(proven => !proven.IsLate)
            .Select(proven => proven.Finding.Rule)
            .ToHashSet();
        var checks = plan.Checks.Select(check =>
            results.GetValueOrDefault(check) ?? new CheckResult(check, ofRest, why));
        var unplanned = Results
            .Where(result => !plan.Checks.Contains(result.Check))
            .Where(result => result.Verdict is Verdict.Weak or Verdict.Fail or Verdict.Unclear);
        var lateFindings = findings
            .Where(proven => proven.Finding.Severity > Severity.Hint)
            .Where(proven => !countedRules.Contains(proven.Finding.Rule));
        return new GradeResult(plan, _facts, [.. checks])
        {
            HasNoFramework = _baseline is not null && _facts.Seen.Info is null,
            Unplanned = [.. unplanned],
            Prerequisites = [.. Results.Where(result => !plan.Checks.Contains(result.Check))],
            LateFindings = [.. lateFindings],
        };
    }

    /// <summary>Starts a check unless it has been started. Only the caller's thread adds results,
    /// so the dictionary needs no lock.</summary>
    private Task<CheckResult> RunOnceAsync(Check check, ICheckPlayer player)
    {
        if (!_results.TryGetValue(check, out var result))
        {
            result = StartCheckAsync(check, player);
            _results[check] = result;
        }

        return result;
    }

    private Task<CheckResult> StartCheckAsync(Check check, ICheckPlayer player)
    {
        if (_facts.AbortReason is { } why)
        {
            var unclear = new CheckResult(check, Verdicts.Broken, $"it was never steady: {why}");
            return Task.FromResult(Report(unclear));
        }

        if (_facts.ForbiddenRepeat is not null && _baseline is { } baseline)
        {
            // Each check would fail for that alone, and only planned ones decide the exit code.
            var result = plan.Checks.Contains(baseline.Check)
                ? new(check, Verdicts.NotApplicable, "it repeats jobs without any failure")
                : baseline with { Check = check };
            return Task.FromResult(Report(result));
        }

        var ofCluster = player is FreshPlayer ? null : GradeCluster.FindLack(plan.Server, check);
        if ((plan.FindObstacle(check, _facts) ?? ofCluster) is { } lack)
        {
            return Task.FromResult(Report(new CheckResult(check, Verdicts.NotApplicable, lack)));
        }

        var required = check.Requires.Select(CheckCatalogue.Find).ToList();
        if (check.Needs == Needs.Retry)
        {
            required.Add(CheckCatalogue.TaskFailed);
        }

        Task<CheckResult>[] earlier = [.. required.Select(other => RunOnceAsync(other, player))];
        return JudgeAsync(check, player, earlier, LearnFactsAsync(check, player));
    }

    /// <summary>Runs the checks that show whether the framework survives a failed task and a
    /// restart, which the liveness test relies on.</summary>
    private async Task<FrameworkFacts> LearnFactsAsync(Check check, ICheckPlayer player)
    {
        if (!NeedsTaskFailed(check))
        {
            return _facts;
        }

        // Start the task-failure check and the restart check before the first await, and so on the
        // caller's thread.
        var failureRun = RunOnceAsync(CheckCatalogue.TaskFailed, player);
        var endsWithRestart = check.IsDeep && _facts.Kind == FrameworkKind.Service;
        var restartRun = endsWithRestart ? RunOnceAsync(CheckCatalogue.Restart, player) : null;
        var afterFailure = await failureRun;
        var afterRestart = restartRun is null ? null : await restartRun;
        var facts = _facts.LearnDesign(afterFailure);
        if (afterRestart is not null)
        {
            facts = facts.LearnDesign(afterRestart);
        }

        var hasRecovered = afterFailure.HasRecovered && !MaySkipRetries(afterFailure);
        return facts with
        {
            // The liveness test may fail a task of any category, so the framework must have
            // recovered for all of them.
            ReplacesTasks = hasRecovered || afterFailure.IsBroken,
            MaySkipRetries = MaySkipRetries(afterFailure),
            SurvivesRestart = afterRestart is { Verdict: Verdict.Pass },
        };
    }

    private static bool MaySkipRetries(CheckResult result) =>
        result.Check == CheckCatalogue.TaskFailed && !result.HasFailedLiveness
        && result is { IsAsked: true, Problem.Damage: Damage.Lost };

    /// <summary>A batch framework has no liveness test, but may repeat more work if it is a gang.
    /// </summary>
    private bool NeedsTaskFailed(Check check) => check != CheckCatalogue.TaskFailed
        && (_facts.OutlastsSteps || (check.Needs != Needs.Nothing && !plan.IsByHand));

    private async Task<CheckResult> JudgeAsync(
        Check check,
        ICheckPlayer player,
        Task<CheckResult>[] requiredRuns,
        Task<FrameworkFacts> learnedFacts)
    {
        var required = await Task.WhenAll(requiredRuns);
        if (FindUnmetRequirement(check, required) is { } lack)
        {
            return Report(new CheckResult(check, Verdicts.NotApplicable, lack));
        }

        var facts = await learnedFacts;
        facts = required.Aggregate(facts, (known, earlier) => known.LearnDesign(earlier));
        var result = await EachSort.PlayAsync(player, check, facts);
        var isGuessed = plan.Design.ReplacesHealthyTasks is null && MayShowOwnKills(result);
        if (isGuessed && await KillsWithoutFaultAsync(result, player))
        {
            facts = facts.ReplacingHealthyTasks(plan.Design);
            result = await EachSort.PlayAsync(player, check, facts);
        }

        return Report(result);
    }

    private static bool MayShowOwnKills(CheckResult result)
    {
        var hasKilled = result.Timeline.Lanes.Any(lane => lane.WasKilled && !lane.WasLost);
        return result.HasReplacedHealthyTask || (result.WeakReason == WeakReason.Slow && hasKilled);
    }

    /// <summary>
    /// Why a check does not apply, given the results of its prerequisites; null if it applies. One
    /// bug should fail one check, and not every check that builds on that one.
    /// </summary>
    private string? FindUnmetRequirement(Check check, CheckResult[] earlier)
    {
        // Ignore a prerequisite's reruns for other task categories, since dependent checks target
        // the same category as its first run.
        var firstRuns = earlier.Select(result => result.FirstSort ?? result);
        var unrecovered = firstRuns.FirstOrDefault(BlocksLaterChecks);
        if (unrecovered is not null)
        {
            return unrecovered.Verdict == Verdict.NotApplicable
                ? unrecovered.Sentence
                : $"the framework does not recover from {unrecovered.Check.Id}";
        }

        if (check.ShownBy is not { } neededCall)
        {
            return null;
        }

        var messages = earlier.SelectMany(result => result.Timeline.Messages);
        var calls = messages.Select(message => message.Text).Concat(_facts.Calls);
        return calls.Contains(neededCall) ? null : $"it sends no {neededCall}";
    }

    private static bool BlocksLaterChecks(CheckResult result)
    {
        if (MaySkipRetries(result)
            || result is { IsBroken: true } or { HasFailedLiveness: true, Damage: null })
        {
            return false;
        }

        var hasSevereDamage = result.Damage is > Damage.Wrong;
        var hasLostId = result is { Verdict: Verdict.Fail, Rule: CheckVerdict.NewIdRule };
        return hasSevereDamage || hasLostId || !result.HasRecovered;
    }

    /// <summary>Runs the framework for the same time without a fault. If it kills an old task then,
    /// too, and gets steady again, it has a time limit or a rolling update.</summary>
    private async Task<bool> KillsWithoutFaultAsync(CheckResult result, ICheckPlayer player)
    {
        if (player is SharedPlayer)
        {
            return false;
        }

        var time = Durations.RoundUpToSeconds(result.Duration) + ControlMargin;
        CheckStep[] steps =
        [
            CheckStep.Need(
                "copies(task(framework={framework})) > 1 "
                    + "or event(UPDATE, framework={framework}, state=KILLED)",
                time),
            CheckStep.Need(CheckStep.Steady, TimeLimit.Timeout),
        ];
        var control = new Check(result.Check.Id, Profile.Quick, Description: "", steps)
        {
            Ending = Ending.Open,
        };
        var controlResult = await player.PlayAsync(control, _facts);
        var timeline = controlResult.Timeline;
        var hasKilledOldTask =
            timeline.Lanes.Except(timeline.WithdrawnCopies).Any(lane => lane.WasKilled);
        return hasKilledOldTask && controlResult.Played is { Verdict: Verdict.Pass };
    }

    private CheckResult Report(CheckResult result)
    {
        if (_facts.AbortReason is null && plan.Checks.Contains(result.Check))
        {
            Keep(result);
            listener.OnResult(result);
        }

        return result;
    }

    private void Keep(CheckResult result)
    {
        lock (_reported)
        {
            _reported[result.Check] = result;
            if (!result.Judgement.IsRemarkable)
            {
                return;
            }

            var checks = plan.Checks.Select(check => _reported.GetValueOrDefault(check)
                ?? new CheckResult(check, Verdicts.Skipped, Interrupted));
            OnFinding?.Invoke(new GradeResult(plan, _facts, [.. checks]) { IsInterrupted = true });
        }
    }
}

/// <summary>Receives the progress of a <c>grade</c> run.</summary>
internal interface IGradeListener
{
    /// <summary>Called with a note for the user, such as why <c>grade</c> takes longer.</summary>
    void OnNote(string text);

    /// <summary>Called when a long part of the observation begins.</summary>
    /// <param name="activity">What <c>grade</c> does now.</param>
    /// <param name="jobTime">How long a batch framework's work has taken; zero if unknown.</param>
    void OnObserving(string activity, TimeSpan jobTime);

    void OnLearned(FrameworkFacts facts);

    /// <summary>Called when a mock is started for a check.</summary>
    void OnBegin(Check check);

    /// <summary>Called when a check's mock has stopped.</summary>
    void OnEnd(Check check);

    void OnResult(CheckResult result);

    /// <summary>Parallel copies of the framework conflict, so the results so far are dropped and
    /// the checks run one at a time.</summary>
    void OnConflict(string why);
}
