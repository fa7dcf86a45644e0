namespace MesosMock.Scenarios.Running;

/// <summary>Watches the active steps with <c>never</c> while the later steps run.</summary>
internal sealed class NeverSteps(ScenarioRun run)
{
    private readonly List<Watch> _watches = [];

    public bool IsActive(Step step) => _watches.Exists(never => ReferenceEquals(never.Step, step));

    /// <summary>A forbidden lint rule whose finding can still come; null for none.</summary>
    public string? FindAwaitedRule() => _watches.Select(never => never.Step.LintRule)
        .FirstOrDefault(rule => rule is not null && run.Subject.MayYetBreak(rule));

    public void Begin(Step step)
    {
        if (!IsActive(step) && run.StartWatch(step) is { } watch)
        {
            _watches.Add(watch);
            FailIfMet(watch);
        }
    }

    public void CheckAll()
    {
        foreach (var never in _watches.ToArray())
        {
            FailIfMet(never);
        }
    }

    /// <summary>Passes all active <c>never</c> steps, because the scenario has reached its
    /// end.</summary>
    public void PassAll() => Pass([.. _watches]);

    /// <summary>Passes and ends the <c>never</c> steps whose <c>until</c> names the given
    /// step.</summary>
    public void PassUntil(string id) => Pass(_watches.FindAll(never => never.Step.Until == id));

    private void FailIfMet(Watch never)
    {
        // The framework cannot be blamed for the state of the cluster before it subscribed.
        if (run.IsOver || run.SubscribedAt is null || !never.Holds(run.Facts))
        {
            return;
        }

        _watches.Remove(never);
        var step = never.Step;
        var violation = never.DescribeViolation(run.Variables.Fill(step.Expression ?? ""));
        var time = Watch.Text(run.Now - never.Began);
        run.Results.Record(run.ResultOf(step, StepVerdict.OfViolatedNever(step), never.Began) with
        {
            Violation = violation,
            BrokenRule = never.BrokenRule,
            Details = [violation, $"it happened {time} after the step began"],
            Evidence = run.Results.EvidenceSince(Math.Max(never.Since, run.NewestDo)),
        });
        if (step.Otherwise == Verdict.Fail)
        {
            run.End();
        }
    }

    private void Pass(List<Watch> ended)
    {
        foreach (var never in ended)
        {
            _watches.Remove(never);
            var unmatched = never.FindUnmatched(run.Cluster.Simulator);
            var judgement = StepVerdict.OfKeptNever(never.IsForgotten, unmatched);
            var result = run.ResultOf(never.Step, judgement, never.Began) with
            {
                Details = unmatched is [] ? [] : [JudgementText.NotVerified(unmatched, "")],
            };
            if (never.IsForgotten)
            {
                result = result with
                {
                    Details = ["unknown: the journal has dropped entries that this step needs"],
                };
            }

            run.Results.Record(result);
        }
    }
}
