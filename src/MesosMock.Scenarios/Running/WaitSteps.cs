namespace MesosMock.Scenarios.Running;

/// <summary>Plays <c>wait</c>, <c>need</c>, <c>expect</c> and the waits before other steps.
/// Each <c>yield</c> lasts until the next turn.</summary>
internal sealed class WaitSteps(ScenarioRun run)
{
    /// <summary>Waits until a scenario step's expression holds.</summary>
    public IEnumerable<bool> Await(Step step)
    {
        var watch = run.StartWatch(step);
        run.CurrentWatch = watch;
        if (watch is null)
        {
            yield break;
        }

        if (step is { Verb: Verb.Wait, IsOnlySteady: true })
        {
            run.Subject.ForgetBaselineAfterWork();
        }

        var recovery = StartRecovery(step, watch);
        while (watch.Decide(recovery, run) == Verdict.Open)
        {
            var stoppedBefore = run.Stops.Total;
            yield return true;
            recovery.Skip(run.Stops.Total - stoppedBefore);
        }

        run.CurrentWatch = null;
        run.AwaitedUpTo = run.Journal.Last;

        // A "do" step whose "when" condition holds gets its verdict later, after its lines.
        var continuesWithLines = step.Verb == Verb.Do && watch.Verdict == Verdict.Pass;
        if (step.IsOptional && watch.Verdict != Verdict.Pass)
        {
            var expression = run.Variables.Fill(step.Expression ?? "");
            run.Notes.AddFailure($"it did not wait any longer for {expression}");
        }
        else if (!continuesWithLines)
        {
            run.Conclude(step, watch.Verdict, watch.Details, watch.Since, watch);
        }

        if (run.Scenario.Assumptions.EndsAtFailure && watch.Verdict == Verdict.Fail)
        {
            run.End();
        }
    }

    /// <summary>Waits until the built-in variables of a step have values.</summary>
    public IEnumerable<bool> AwaitVariables(Step step, bool withLines)
    {
        var began = run.Now;
        while (!run.Variables.TryResolveAll(step, withLines))
        {
            if (run.Now - began > step.Within)
            {
                var unresolved = run.Variables.FindUnresolved(step, withLines).First();
                var detail = $"{{{unresolved}}} has no value: {ExplainMissingValue(unresolved)}";
                run.Conclude(step, Verdict.Unclear, [detail], run.NewestDo);
                yield break;
            }

            yield return true;
        }
    }

    private Recovery StartRecovery(Step step, Watch watch)
    {
        // Extend the step's time limits by the excess of the framework's quiet period over the
        // default one, which they already include.
        var simulator = run.Cluster.Simulator;
        var longerCalm = simulator.Options.Design.CalmTime - FrameworkDesign.CalmTimeDefault;
        var extra = watch.AsksJudge ? Durations.Max(longerCalm, TimeSpan.Zero) : TimeSpan.Zero;
        var limits = new Limits(step.Within + extra, (step.Late ?? step.Within) + extra);
        var lastJudged = run.Scenario.Steps.LastOrDefault(other => other.Verb
            is Verb.Do or Verb.Crash or Verb.Repeat
            || other is { Verb: Verb.Expect, IsOnlySteady: true });
        if (step.Verb != Verb.Expect || !ReferenceEquals(step, lastJudged))
        {
            return new Recovery(limits, simulator);
        }

        var expectsOnlySteady =
            run.Scenario.AllSteps.All(other => other.Verb != Verb.Expect || other.IsOnlySteady);
        var awaitsEnd = run.Scenario.Assumptions
            is { KnowsEndOfFailure: false, Kind: not FrameworkKind.Batch };
        var timeLeft = run.Scenario.Timeout - run.Now - limits.Timeout - step.Hold;
        return new Recovery(limits, simulator)
        {
            AwaitsEnd = awaitsEnd,
            Horizon = awaitsEnd && !MayOutlastFailure(step)
                ? TimeSpan.Zero
                : Durations.Min(timeLeft, Recovery.HorizonMax),
            HasHitNothing = () => expectsOnlySteady && run.Subject.IsUntested(run.StartEntry),
        };
    }

    /// <summary>
    /// Whether the final wait may go on after the injected failure ends. Other steps may be valid
    /// only while it lasts, such as a <c>never</c> for a KILL that is correct once an agent
    /// returns.
    /// </summary>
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
