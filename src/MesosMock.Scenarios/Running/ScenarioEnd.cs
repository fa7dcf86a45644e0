namespace MesosMock.Scenarios.Running;

/// <summary>Judges what the steps of a file have left unjudged, by steps that the file lacks. A
/// check needs none of this. Each <c>yield</c> lasts until the next turn.</summary>
internal sealed class ScenarioEnd(ScenarioRun run, WaitSteps waits)
{
    private bool MayPass => !run.IsOver && !run.Scenario.Assumptions.KnowsEndOfFailure
        && run.Results.All.All(result => result.Verdict is Verdict.Pass or Verdict.Weak);

    /// <summary>Awaits the recovery from a failure that no <c>expect</c> has followed.</summary>
    public IEnumerable<bool> JudgeLastFailure()
    {
        if (!MayPass || !run.HasUnjudgedFailure)
        {
            return [];
        }

        const string Reason = "no expect follows the last failure";
        if (run.Subject.MayBeJudged)
        {
            return AwaitRecovery($"{Reason}, so the mock has judged the recovery");
        }

        const string Advice = "add an expect, or begin with { wait = \"steady\" }";
        run.Conclude(Begin(Verb.Expect, WaitParser.SteadyWord), Verdicts.Broken,
            [$"{Reason}, and the mock does not know the healthy state; {Advice}"], run.NewestDo);
        return [];
    }

    /// <summary>Awaits the recovery of a framework that has a problem after the last step, or that
    /// has yet to meet the rest of a failure about which no step has asked the judge.</summary>
    public IEnumerable<bool> JudgeLastProblem()
    {
        var subject = run.Subject;
        var isExitMeant = run.Scenario.AllSteps.Any(step => step.AwaitsExit);
        var mayJudge = subject.Replicas is not null && run.Results.Implied is [] && !isExitMeant;

        // The tasks that the first failure has merely found may be only the start of the work.
        var knowsWork = !run.Scenario.NeedsWork && run.Scenario.Steps.Any(one => one.IsOnlySteady);
        var isHarmed = subject.IsBlamed
            && (knowsWork || subject.Problem is { Damage: Damage.Lost or Damage.Dead });
        var isAhead = knowsWork && run.HasUnjudgedRecovery
            && (subject.IsFailureUnderWay || subject.Doubt is { EndsByItself: true });
        const string Reason = "the last step ended before the recovery, so the mock has judged it";
        return MayPass && mayJudge && (isHarmed || isAhead)
            ? AwaitRecovery(Reason).Concat(waits.FinishRecovery())
            : [];
    }

    /// <summary>An error of the linter fails a file that does not allow for it.</summary>
    public void JudgeFindings()
    {
        var lint = run.Cluster.Observers.Linter?.View ?? LintView.Off;
        var error = lint.From(Severity.Error).FirstOrDefault(one => one.LastEntry > run.StartEntry
            && !run.Scenario.AllSteps.Any(step => Allows(step, one.Rule)));
        if (!MayPass || error is null)
        {
            return;
        }

        var step = Begin(Verb.Never, "lint(error)");
        var violation = $"{error.Message} (lint error {error.Rule})";
        run.Results.Record(run.ResultOf(step, StepVerdict.OfViolatedNever(step), run.Now) with
        {
            Violation = violation,
            BrokenRule = error.Rule,
            Details = [violation],
        });
    }

    /// <summary>Whether a step waits for a rule's finding, or has its own rule for findings.
    /// </summary>
    private static bool Allows(Step step, string rule) => step.Verb == Verb.Never
        ? step.AsksLinter && (step.Otherwise != Verdict.Fail || step.Until is not null)
        : step.LintRule == rule;

    private IEnumerable<bool> AwaitRecovery(string reason)
    {
        var step = Begin(Verb.Expect, WaitParser.SteadyWord);
        run.BackgroundSteps.Clear();
        run.Notes.Add(reason);
        return waits.Await(step);
    }

    /// <summary>Begins a step that has the time limits of a story.</summary>
    private Step Begin(Verb verb, string expression)
    {
        var step = new Step(verb)
        {
            Number = verb == Verb.Never ? "lint" : "end",
            Line = run.Scenario.AllSteps.Select(other => other.Line).LastOrDefault(),
            Expression = expression,
            Within = Limits.Of(run.Cluster.Simulator.Options.Design).Timeout,
            HasStatedTimeout = true,
        };
        run.Results.Implied.Add(step);
        run.CurrentStep = step;
        run.StepBegan = run.Now;
        run.Notes = new();
        return step;
    }
}
