using System.Diagnostics;
using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Grading;

/// <summary>Builds the sentences that explain a <see cref="CheckVerdict"/>.</summary>
internal sealed class CheckSentences(
    Check check, CheckFile file, FrameworkFacts facts, ScenarioResult result)
{
    public const string NoFinding = "no error and no warning";

    private const string Policy = "that may be its policy";
    private const string Allowed = $"[{FrameworkDesign.Table}] allows that";
    private const string GaveUp = "the framework gave up or crashed";

    // A recovery faster than this is reported as immediate.
    private static readonly TimeSpan RecoveryTimeMin = TimeSpan.FromSeconds(0.5);

    private bool IsJob => facts.Kind == FrameworkKind.Batch;

    private SeenFramework Framework => result.Framework;

    private StepResult Closing => result.Steps[file.ClosingIndex];

    /// <summary>Why a scenario did not get to its end.</summary>
    public static string WhyStopped(ScenarioResult result)
    {
        var step = result.Steps.FirstOrDefault(step => step.HasEndedScenario);
        if (step is null)
        {
            return result.AbortReason ?? "";
        }

        var judged = step.Doubt?.Text ?? step.Problem?.Text;
        var exit = ExitOf(result.Framework);
        var details = $"{step.Text}: {string.Join("; ", step.Details)}";
        return judged ?? exit ?? step.Because ?? details;
    }

    public static Doubt DoubtOfFailedStart(ScenarioResult start)
    {
        var advice = StaleState.IsShownBy(start.Framework) ? $"; {StaleState.Advice}" : "";
        return Doubt.OfFailedStart(WhyStopped(start) + advice);
    }

    public static string DescribeBaseline(CheckResult judged, FrameworkFacts facts) =>
        judged.Reason switch
        {
            CheckReason.Linted linted => Describe(linted),
            CheckReason.NeverSteady => facts.AbortReason ?? "",
            CheckReason.Flapped =>
                $"it did not stay steady: {facts.Flaps} times it subscribed again, or launched "
                    + "and killed a second copy of a task",
            CheckReason.Harmed(var problem) => $"without any failure, {problem.Text}",
            null => JudgementText.Join(NoFinding, facts.Seen.JobReasons),
            _ => throw new UnreachableException(),
        };

    /// <inheritdoc cref="CheckResult.Summary"/>
    public static string Summarize(CheckResult judged) => judged.Reason switch
    {
        CheckReason.Linted linted => linted.Worst.Message,
        CheckReason.GaveUp => GaveUp,
        CheckReason.UnmetClaim(var step, var source) => ClaimOf(step, source),
        CheckReason.LongJobs when judged.Problem is { } problem => JudgementText.Still(problem),
        CheckReason.Slow => JudgementText.Slow,
        CheckReason.OpenProblem(var problem) => JudgementText.Still(problem),
        CheckReason.NotRelaunched(var problem) => JudgementText.Still(problem),
        CheckReason.MayBePolicy(var problem) => JudgementText.Still(problem),
        CheckReason.FailedLiveness(var problem, IsAfterRestart: true) =>
            $"after a restart, {JudgementText.Still(problem)}",
        CheckReason.FailedLiveness(var problem, _) =>
            $"after one more failure, {JudgementText.Still(problem)}",
        _ when judged is { Verdict: Verdict.Unclear, Doubt: { } doubt } =>
            JudgementText.ReasonOf(doubt),
        _ => judged.Outcome,
    };

    /// <summary>The sentence of a verdict, without what it has not verified.</summary>
    public string Describe(CheckResult judged) => judged.Reason switch
    {
        CheckReason.Excused(var doubt) => doubt.Text,
        CheckReason.Linted linted when judged.HasRecovered && check.Ending != Ending.Open =>
            $"{DescribeRecovery()}, but {Describe(linted)}",
        CheckReason.Linted linted => Describe(linted),
        CheckReason.Exited => ExitOf(Framework)!, // it has exited
        CheckReason.GaveUp => DescribeGivingUp(judged.Output),
        CheckReason.EndedEarly => "its work was over before the fault could show",
        CheckReason.NotInjected => $"the failure could not be injected: {WhyStopped(result)}",
        CheckReason.UnmetNeed(var step) => ExplainUnmetNeed(step),
        CheckReason.UnmetClaim(var step, var source) =>
            Explain(step, source) + DescribeLaunches(judged.Damage),
        CheckReason.Differs(var difference) => difference.Text,
        CheckReason.LongJobs(var failure) =>
            $"{Describe(failure)}; the check kept its jobs running, "
                + (judged.IsAsked ? $"so {Policy} for slow jobs" : $"and {Allowed}"),
        CheckReason.MayBeOtherJob =>
            "the mock cannot tell the retry of a job that came back from another job",
        CheckReason.Stated(var problem) => $"{problem.Text}; {Allowed}",
        CheckReason.RefusedJobs =>
            "it did not retry a job after TASK_ERROR, which says that it would be refused again",
        CheckReason.NoRetry => "it does not retry a failed job, and launched no other",
        CheckReason.Slow(var step) => DescribeSlowness(step),
        CheckReason.Harmed(var problem) => problem.Text,
        CheckReason.OpenProblem(var problem) => Describe(problem),
        CheckReason.NotRelaunched(var problem) => $"{Describe(problem)}; {DescribeOffers()}",
        CheckReason.MayBePolicy(var problem) => $"{Describe(problem)}; {DescribePolicy()}",
        CheckReason.FailedLiveness liveness => Describe(liveness, judged),
        null when IsJob && facts.Seen.Jobs is not { Twice: > 0 } => DescribeRecovery(),
        null => JudgementText.Join(DescribeRecovery(), Framework.JobReasons),
        _ => throw new UnreachableException(),
    };

    private static string? ExitOf(SeenFramework framework) =>
        framework.HasExited ? $"the process has exited with code {framework.ExitCode}" : null;

    private static string Describe(CheckReason.Linted linted)
    {
        var (worst, others) = linted;
        var more = others > 0 ? $", and {Counts.Of(others, "more finding")}" : "";
        return $"{worst.Message} ({worst.Rule}){more}";
    }

    private string Describe(CheckReason.FailedLiveness liveness, CheckResult judged)
    {
        var fault = liveness.IsAfterRestart ? "its process was restarted" : "a task failed";
        var sentence =
            $"it seemed to have recovered, but then {fault}: {Describe(liveness.Problem)}";
        return judged switch
        {
            { IsAsked: true } => $"{sentence}; {Policy}",
            { Verdict: Verdict.Weak } => $"{sentence}; it may still be backing off",
            _ => sentence,
        };
    }

    private string DescribeGivingUp(IReadOnlyList<string> output)
    {
        var lastLine = output is [.., var line] ? $"; it wrote last: {line}" : "";
        return $"{GaveUp}, with exit code {Framework.ExitCode}{lastLine}";
    }

    private string DescribeSlowness(StepResult step) =>
        $"{DescribeRecoveryTime(step)}; the limit for a pass is {DurationText.Format(file.Prompt)}";

    private string DescribePolicy() => file.IsTimeoutTooShort
        ? $"--profile full waits for {DurationText.Format(check.TimeoutOfFull)}"
        : Policy;

    private static string ClaimOf(StepResult step, CheckStep source)
    {
        var counted = source.BecauseWithCount?.Replace(
            CheckStep.CountPlaceholder, $"{step.EntryCount}", StringComparison.Ordinal);
        return counted ?? step.Because ?? "";
    }

    private static string Explain(StepResult step, CheckStep source)
    {
        var reason = ClaimOf(step, source);
        if (step.Step.Verb == Verb.Never || step.Step.Within == TimeSpan.Zero
            || step.Duration == TimeSpan.Zero)
        {
            return reason;
        }

        var time = Watch.Text(step.Duration);
        var wasLate = step.Verdict == Verdict.Weak && step.Step.Late is not null;
        return wasLate ? $"{reason}; it took {time}" : $"{reason}; waited for {time}";
    }

    private string ExplainUnmetNeed(StepResult step)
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

    private string Describe(Problem problem) => problem.IsFinal
        ? problem.Text
        : $"{problem.Text}; waited for {DurationText.Format(file.Timeout)}";

    private string DescribeLaunches(Damage? damage)
    {
        if (damage != Damage.Twice || facts.IsOfJobs)
        {
            return "";
        }

        var tasks = result.Timeline.Launches.Select(lane => lane.Label).ToList();
        return tasks.Count > 0 ? $"; new: {TaskLabel.List(tasks, JudgementText.NamesMax)}" : "";
    }

    /// <summary>Distinguishes a framework that has forgotten its work from one that got no
    /// offer.</summary>
    private string DescribeOffers()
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

    private string DescribeRecovery()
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

    private string DescribeRecoveryTime(StepResult step)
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

        var time = step.Duration - step.Watched - calm;
        return time < RecoveryTimeMin
            ? "recovered as soon as the failure was over"
            : $"recovered {Watch.Text(time)} after the failure";
    }
}
