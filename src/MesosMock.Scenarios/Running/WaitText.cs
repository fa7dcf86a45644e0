namespace MesosMock.Scenarios.Running;

/// <summary>Says in one clause what a scenario's current step waits for, and for how long.
/// </summary>
internal static class WaitText
{
    /// <returns>Null if the step does not wait.</returns>
    public static string? Of(ScenarioRun run)
    {
        if (run.CurrentWatch is { } watch)
        {
            // A framework that wants more agents would seem to hang without a reason.
            var limit = run.Steering.OfferedCount is { } count
                ? $"placement offers only {Counts.Of(count, "agent")}; "
                : "";
            return Of(watch, run) is { } text ? limit + ShortId.Words(text) : null;
        }

        var left = run.StepDueAt - run.Cluster.Now;
        if (run.AwaitedRule is { } rule)
        {
            return $"{rule} can still come, so it waits at most {SpanText.Countdown(left)}";
        }

        var next = run.CurrentStep is { Lines: [var line] } && run.ByHand.Plays(line)
            ? "get ready to stop your framework"
            : "the next step comes";
        return left > TimeSpan.Zero ? $"{next} in {SpanText.Countdown(left)}" : null;
    }

    private static string? Of(Watch watch, ScenarioRun run)
    {
        if (watch.Pending is not { } pending)
        {
            return null;
        }

        var limit = watch.LimitLeft is { } left ? $", at most {SpanText.Countdown(left)}" : "";
        return pending.Kind switch
        {
            ProblemKind.JobNotOver => run.Subject.JobWatch,
            ProblemKind.FailureNotOver =>
                run.Cluster.Observers.Failures.State.Planned?.Describe(run.Cluster.Now),
            ProblemKind.RecentChange when pending.CalmLeft > TimeSpan.Zero =>
                $"the framework must stay steady for {SpanText.Countdown(pending.CalmLeft)}",
            ProblemKind.ConditionUnmet when watch.Goal is { } goal =>
                $"it waits until {goal}{limit}",
            ProblemKind.ConditionUnmet =>
                $"it waits for {run.Variables.Fill(watch.Step.Expression ?? "")}{limit}",
            _ when run.Subject.Doubt is { } doubt => JudgementText.ReasonOf(doubt),
            _ => $"it waits until the framework is steady{limit}: {pending.Text}",
        };
    }
}
