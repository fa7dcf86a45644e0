namespace MesosMock.Scenarios.Running;

/// <summary>Plays <c>wait</c>, <c>need</c>, <c>expect</c> and the waits before other steps.
/// Each <c>yield</c> lasts until the next turn.</summary>
internal sealed class WaitSteps(ScenarioRun run)
{
    /// <summary>Waits for the expression of a step.</summary>
    public IEnumerable<bool> Await(Step step)
    {
        var watch = run.StartWatch(step);
        run.CurrentWatch = watch;
        if (watch is null)
        {
            yield break;
        }

        while (watch.Decide(run.Facts, run.Subject, run.HasBackgroundSteps) == Verdict.Open)
        {
            yield return true;
        }

        run.CurrentWatch = null;
        run.AwaitedUpTo = run.Journal.Last;

        // A do whose when holds gets its verdict later, after its lines.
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
