using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Grading;

/// <summary>Builds the sentences that explain a <see cref="CheckVerdict"/>.</summary>
internal sealed class CheckSentences(
    Check check, CheckFile file, FrameworkFacts facts, ScenarioResult result)
{
    // A recovery faster than this is reported as immediate.
    private static readonly TimeSpan RecoveryTimeMin = TimeSpan.FromSeconds(0.5);

    private bool IsJob => facts.Kind == FrameworkKind.Batch;

    private SeenFramework Framework => result.Framework;

    private StepResult Closing => result.Steps[file.ClosingIndex];

    public static string? ExitOf(SeenFramework framework) =>
        framework.HasExited ? $"the process has exited with code {framework.ExitCode}" : null;

    public static string Explain(StepResult step, CheckStep source)
    {
        var reason = step.Because ?? "";
        if (source.BecauseWithCount is { } template)
        {
            reason = template.Replace(
                CheckStep.CountPlaceholder, $"{step.EntryCount}", StringComparison.Ordinal);
        }

        if (step.Step.Verb == Verb.Never || step.Step.Within == TimeSpan.Zero)
        {
            return reason;
        }

        var time = Watch.Text(step.Duration);
        var wasLate = step.Verdict == Verdict.Weak && step.Step.Late is not null;
        return wasLate ? $"{reason}; it took {time}" : $"{reason}; waited for {time}";
    }

    public string ExplainUnmetNeed(StepResult step)
    {
        foreach (var (wait, source) in result.Steps.Zip(file.OwnSteps))
        {
            if (source.AwaitsReplacement && wait.Duration >= wait.Step.Within)
            {
                var limit = DurationText.Format(wait.Step.Within);
                return $"it did not replace the unreachable task in {limit}; --timeout allows more";
            }
        }

        return step.Because ?? step.Details[0];
    }

    public string Describe(Problem problem) => problem.IsFinal
        ? problem.Text
        : $"{problem.Text}; waited for {DurationText.Format(file.Timeout)}";

    public string DescribeLaunches(Damage damage)
    {
        if (damage != Damage.Twice)
        {
            return "";
        }

        var tasks = result.Timeline.Launches.Select(lane => lane.Name).ToList();
        return tasks.Count > 0 ? $"; new: {JudgementText.List(tasks)}" : "";
    }

    /// <summary>Distinguishes a framework that has forgotten its work from one that got no
    /// offer.</summary>
    public string DescribeOffers()
    {
        var timeline = result.Timeline;
        var offers = timeline.Count(Timeline.Offers);
        var why = (offers, result.Wire.OwnObstacle) switch
        {
            (0, NoOfferCause.Suppressed) => " (it had suppressed them)",
            (0, NoOfferCause.Filtered) => " (its own filters withheld them)",
            (0, NoOfferCause.Unanswered) => " (it had not answered the earlier ones)",
            _ => "",
        };
        return $"meanwhile {offers} OFFERS{why}, "
            + $"{timeline.Count("ACCEPT")} ACCEPT, {timeline.Count("REVIVE")} REVIVE, "
            + $"{timeline.Count("RECONCILE")} RECONCILE";
    }

    public string DescribeRecovery()
    {
        if (check.MayExit && Framework.HasExited && Framework.ExitCode != facts.Seen.ExitCode)
        {
            return JudgementText.AllowedExit;
        }

        if (check.Ending == Ending.Open)
        {
            return check.PassSentence ?? "";
        }

        if (IsJob)
        {
            return DescribeRecoveryTime(Closing);
        }

        // The liveness test fails one task, and so causes one launch.
        var launchesOfProbe = file.Liveness.Count > 0 ? 1 : 0;
        var hasLaunchedNothing = result.Timeline.Launches.Count() <= launchesOfProbe;
        if (hasLaunchedNothing && check.PassSentence is { } note)
        {
            return note;
        }

        var subscription =
            result.Steps.FirstOrDefault(step => step.Step.AwaitedEvent == "SUBSCRIBED");
        if (subscription is null)
        {
            return DescribeRecoveryTime(Closing);
        }

        var time = subscription.Duration + (subscription.Step.After ?? TimeSpan.Zero);
        return $"subscribed again {Watch.Text(time)} after the failure began";
    }

    public string DescribeRecoveryTime(StepResult step)
    {
        // Subtract the quiet period that the step also waited for, unless the framework's process
        // has exited.
        var calm = Framework.HasExited ? TimeSpan.Zero : file.CalmTime;
        if (IsJob)
        {
            var began = result.Timeline.FirstFailure?.At ?? 0;
            var secondsOfWork = result.Timeline.Seconds - began - calm.TotalSeconds;
            var workTime = TimeSpan.FromSeconds(Math.Max(0, secondsOfWork));
            var done = $"its work was done {Watch.Text(workTime)} after the failure began";
            var repeats = Framework.Job.WithoutExcuses().CompareWith(facts.Seen.Job, "");
            return repeats is { Kind: ProblemKind.WorkFinishedTwice }
                ? $"{done}; {repeats.Text}, which is allowed after a task was lost"
                : done;
        }

        var time = step.Duration - calm;
        return time < RecoveryTimeMin
            ? "recovered as soon as the failure was over"
            : $"recovered {Watch.Text(time)} after the failure";
    }
}
