namespace MesosMock.Scenarios.Running;

/// <summary>Plays <c>wait</c>, <c>need</c>, <c>expect</c> and the waits before other steps.
/// Each <c>yield</c> lasts until the next turn.</summary>
internal sealed class WaitSteps(ScenarioRun run)
{
    // The last expect of steady, if it has passed before its failure was judged as a whole.
    private Step? _unfinished;
    private bool _wasFailureUnderWay;

    // Whether another expect has seen the events or calls that it asked for.
    private bool _hasSeenEntries;

    private bool IsCheck => run.Scenario.Assumptions.KnowsEndOfFailure;

    private bool AwaitsEnd => !IsCheck && run.Scenario.Assumptions.Kind != FrameworkKind.Batch;

    private bool ExpectsOnlySteady =>
        run.Scenario.AllSteps.All(step => step.Verb != Verb.Expect || step.IsOnlySteady);

    /// <summary>Waits until a scenario step's expression holds.</summary>
    public IEnumerable<bool> Await(Step step)
    {
        if (run.StartWatch(step) is not { } watch)
        {
            yield break;
        }

        if (step is { Verb: Verb.Wait, IsOnlySteady: true })
        {
            run.Subject.ForgetBaselineAfterWork();
        }

        var isClosing = IsClosing(step);
        var isWhole = isClosing && MayOutlastFailure(step);

        // The last failure of a check must not stand in for its own, if that has hit nothing.
        var isRecovery = isClosing || (IsCheck && step.Verb == Verb.Expect);
        foreach (var turn in Decide(watch, isWhole, judgesHit: isRecovery && ExpectsOnlySteady))
        {
            yield return turn;
        }

        run.AwaitedUpTo = run.Journal.Last;
        run.HasUnjudgedFailure &= step.Verb != Verb.Expect;
        run.HasUnjudgedRecovery &= !(step.Verb == Verb.Expect && watch.AsksJudge);
        var hasHeld = watch.Verdict is Verdict.Pass or Verdict.Weak || watch.Judgement.IsAsked;
        _hasSeenEntries |= hasHeld && step.Verb == Verb.Expect && watch.HasSeenEntries;
        if (isClosing && hasHeld && !IsCheck)
        {
            _unfinished = step;
            _wasFailureUnderWay = AwaitsEnd && !isWhole && run.Subject.IsFailureUnderWay;
        }

        // A "do" step whose "when" condition holds gets its verdict later, after its lines.
        var continuesWithLines = step.Verb == Verb.Do && watch.Verdict == Verdict.Pass;
        if (step.IsOptional && watch.Verdict is not (Verdict.Pass or Verdict.Fail)
            && !watch.Judgement.IsAsked)
        {
            var expression = run.Variables.Fill(step.Expression ?? "");
            run.Notes.AddFailure($"it did not wait any longer for {expression}");
        }
        else if (!continuesWithLines)
        {
            run.Conclude(step, watch.Judgement, watch.Details, watch.Since, watch);
        }

        var endsAtFailure = run.Scenario.Assumptions.EndsAtFailure || step.Verb == Verb.Do;
        if (endsAtFailure && watch.Verdict == Verdict.Fail)
        {
            run.End();
        }
    }

    /// <summary>
    /// Judges the rest of a failure once all other steps have ended. They may be valid only while
    /// it lasts, such as a <c>never</c> for a KILL that is correct once an agent returns. Without
    /// this, adding such a step would hide what the framework does afterwards.
    /// </summary>
    public IEnumerable<bool> FinishRecovery()
    {
        // A failure that has hit no task may still be what the scenario is about, as when it
        // expects the FAILURE event of an empty agent.
        var failures = run.Cluster.Observers.Failures.State;
        var testsMessages = _hasSeenEntries && failures.NewestTold > run.StartEntry;
        var hasMissed = !testsMessages && run.Subject.IsUntested(run.StartEntry);
        if (_unfinished is not { } step || !(hasMissed || _wasFailureUnderWay)
            || run.StartWatch(step) is not { } watch)
        {
            yield break;
        }

        run.BackgroundSteps.Clear();
        run.CurrentStep = step;
        run.Notes = new();
        foreach (var turn in Decide(watch, isWhole: true, judgesHit: !testsMessages))
        {
            yield return turn;
        }

        var earlier = run.Results.Find(step)?.Unverified ?? [];
        if (watch.Verdict != Verdict.Pass || watch.Judgement.Unverified.Except(earlier).Any())
        {
            run.Conclude(step, watch.Judgement, watch.Details, watch.Since, watch);
        }
    }

    /// <summary>Waits until the built-in variables of a step have values.</summary>
    public IEnumerable<bool> AwaitVariables(Step step, bool withLines)
    {
        var began = run.AnsweringNow;
        while (!run.Variables.TryResolveAll(step, withLines))
        {
            if (run.AnsweringNow - began > step.Within)
            {
                var unresolved = run.Variables.FindUnresolved(step, withLines).First();
                var detail = $"{{{unresolved}}} has no value: {ExplainMissingValue(unresolved)}";
                run.Conclude(step, Verdicts.Broken, [detail], run.NewestDo);
                yield break;
            }

            yield return true;
        }
    }

    /// <param name="watch">The step's expression.</param>
    /// <param name="isWhole">Whether the step asks about the whole failure.</param>
    /// <param name="judgesHit">Whether a failure that has hit nothing breaks the step.</param>
    private IEnumerable<bool> Decide(Watch watch, bool isWhole, bool judgesHit)
    {
        var step = watch.Step;
        var excused = TimeSpan.Zero;
        var limits = FindLimits(watch);
        var timeLeft = run.Scenario.Timeout - run.TimedNow - limits.Timeout - step.Hold;
        var policy = isWhole && AwaitsEnd ? VerdictPolicy.WholeFailure : VerdictPolicy.Moment;
        var expectsRecovery = step is { Verb: Verb.Expect, IsOnlySteady: true } && !IsCheck;
        var question = new RecoveryQuestion(watch.Start(run), Adapt(limits), policy)
        {
            Horizon = Durations.Min(timeLeft, RecoveryQuestion.HorizonMax),
            FailuresAfter = judgesHit && !run.Subject.WasStopped ? run.StartEntry : null,
            LintAfter = expectsRecovery ? run.FirstDo : null,
            Hold = step.Hold,
            AwaitsJobs = IsCheck && step is { Verb: Verb.Expect, Late: not null },
        };

        run.CurrentWatch = watch;
        while (!watch.TryDecide(MayHitLater() ? SoFar() : question, run))
        {
            var stoppedBefore = run.Stops.Total;
            var before = run.Now;
            yield return true;
            watch.Skip(run.Stops.Total - stoppedBefore);
            if (step.IsOptional && run.TimeLimits.AreOff
                && (run.Subject.IsSilent || run.Subject.IsBlamed))
            {
                excused += run.Now - before;
            }

            // A user who is watching may change the time limit, or turn it on again.
            var newest = Adapt(FindLimits(watch));
            var since = question.Limits.AreOff && !newest.AreOff
                ? watch.FindNow(run)
                : question.Since;
            question = question with { Since = since, Limits = newest };
        }

        run.CurrentWatch = null;

        // An optional wait gives up by design, so it keeps a limit.
        Limits Adapt(Limits usual) => run.TimeLimits.AreOff && !step.IsOptional
            ? Limits.Off
            : usual with { Prompt = usual.Prompt + excused, Timeout = usual.Timeout + excused };

        RecoveryQuestion SoFar() => question with { FailuresAfter = null };

        // FinishRecovery judges such a failure when it is over.
        bool MayHitLater() => !isWhole && AwaitsEnd && run.Subject.IsFailureUnderWay;
    }

    private Limits FindLimits(Watch watch)
    {
        var step = watch.Step;
        var design = run.Cluster.Simulator.Options.Design;
        if (step is { Verb: Verb.Expect, HasStatedTimeout: true })
        {
            return Limits.Of(design);
        }

        // Extend the step's time limits by the excess of the framework's quiet period over the
        // default one, which they already include.
        var longerCalm = design.CalmTime - FrameworkDesign.CalmTimeDefault;
        var extra = watch.AsksJudge ? Durations.Max(longerCalm, TimeSpan.Zero) : TimeSpan.Zero;
        return new(step.Within + extra, (step.Late ?? step.Within) + extra)
        {
            Grace = step.Late is null ? TimeSpan.Zero : Limits.Of(design).Grace,
        };
    }

    /// <summary>Whether a step is the <c>expect</c> of <c>steady</c> that follows the scenario's
    /// last failure.</summary>
    private bool IsClosing(Step step)
    {
        var steps = run.Scenario.Steps.Concat(run.Results.Implied);
        var lastJudged = steps.LastOrDefault(other => other.Verb
            is Verb.Do or Verb.Crash or Verb.Repeat
            || other is { Verb: Verb.Expect, IsOnlySteady: true });
        return step.Verb == Verb.Expect && ReferenceEquals(step, lastJudged);
    }

    /// <summary>Whether no other step could notice if the closing step waited for the end of the
    /// failure.</summary>
    private bool MayOutlastFailure(Step closing)
    {
        var later = run.Scenario.Steps.SkipWhile(step => !ReferenceEquals(step, closing)).Skip(1);
        var nevers = run.Scenario.AllSteps.Where(step => step is { Verb: Verb.Never, Until: null });
        return !run.HasBackgroundSteps && later.Concat(nevers).All(AsksOnlyLinter);
    }

    private bool AsksOnlyLinter(Step step) =>
        WaitExpression.TryParse(run.Variables.Fill(step.Expression ?? ""), out var parsed, out _)
        && parsed is { NeedsLinter: true, Words.Count: 1 };

    private string ExplainMissingValue(string variable)
    {
        const string NoTask = "no task of the framework runs";
        if (!Template.IsReplicas(variable))
        {
            return NoTask;
        }

        var isSteady = run.Subject.EvaluateSteady(out var whyNot) == Truth.True;
        return isSteady ? NoTask : whyNot;
    }
}
