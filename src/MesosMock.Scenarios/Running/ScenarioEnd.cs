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
        run.Conclude(Begin(Verb.Expect, SteadyCondition.Word), Verdicts.Broken,
            [$"{Reason}, and the mock does not know the healthy state; {Advice}"], run.NewestDo);
        return [];
    }

    /// <summary>Awaits the end of a problem that the framework has after the last step.</summary>
    public IEnumerable<bool> JudgeLastProblem()
    {
        var isExitMeant = run.Scenario.AllSteps.Any(step => step.AwaitsExit);
        var isJudged = run.Results.Implied is not [];
        var hasProblem = run.Subject is { Replicas: not null, IsBlamed: true };
        return MayPass && hasProblem && !isExitMeant && !isJudged
            ? AwaitRecovery("it was not steady after the last step, so the mock has judged that")
            : [];
    }

    /// <summary>An error of the linter fails a file that says nothing about the linter.</summary>
    public void JudgeFindings()
    {
        var lint = run.Cluster.Simulator.Observers.Linter?.View ?? LintView.Off;
        var error = lint.From(Severity.Error).FirstOrDefault(one => one.LastEntry > run.StartEntry);
        if (!MayPass || error is null || run.Scenario.AllSteps.Any(step => step.AsksLinter))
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

    private IEnumerable<bool> AwaitRecovery(string reason)
    {
        var step = Begin(Verb.Expect, SteadyCondition.Word);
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
