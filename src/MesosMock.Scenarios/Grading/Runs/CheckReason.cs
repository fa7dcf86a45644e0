using Finding = MesosMock.Observing.Lint.Finding;

namespace MesosMock.Scenarios.Grading;

/// <summary>Which rule of <see cref="CheckVerdict"/> has decided a check.
/// <see cref="CheckSentences"/> has the sentence for each.</summary>
internal abstract record CheckReason
{
    /// <summary>The framework is not to blame.</summary>
    public sealed record Excused(Doubt Doubt) : CheckReason;

    /// <param name="Worst">The lint finding with the worst damage.</param>
    /// <param name="Others">The number of further findings of its severity.</param>
    public sealed record Linted(Finding Worst, int Others) : CheckReason;

    /// <summary>The framework of the baseline never became steady.</summary>
    public sealed record NeverSteady : CheckReason;

    /// <summary>The framework of the baseline did not stay steady.</summary>
    public sealed record Flapped : CheckReason;

    public sealed record Exited : CheckReason;

    /// <summary>A batch framework has exited with an error, which the check allows.</summary>
    public sealed record GaveUp : CheckReason;

    /// <summary>A batch framework was done before the failure could show.</summary>
    public sealed record EndedEarly : CheckReason;

    public sealed record NotInjected : CheckReason;

    public sealed record UnmetNeed(StepResult Step) : CheckReason;

    /// <summary>A step of the check's own is weak or has failed.</summary>
    public sealed record UnmetClaim(StepResult Step, CheckStep Source) : CheckReason;

    /// <inheritdoc cref="Judgement.Difference"/>
    public sealed record Differs(Problem Difference) : CheckReason;

    /// <summary>The harm may come from the check, which kept the jobs running.</summary>
    public sealed record LongJobs(CheckResult Failure) : CheckReason;

    /// <summary>What looks like a retry beside a job that has come back may be another job.
    /// </summary>
    public sealed record MayBeOtherJob : CheckReason;

    /// <summary>The user's statement allows the problem.</summary>
    public sealed record Stated(Problem Problem) : CheckReason;

    /// <summary>The only jobs that did not run again have got TASK_ERROR.</summary>
    public sealed record RefusedJobs : CheckReason;

    /// <summary>The fault needs a launch, and the framework retries no job.</summary>
    public sealed record NoRetry : CheckReason;

    public sealed record Slow(StepResult Step) : CheckReason;

    /// <summary>A problem that showed without a wait for the recovery.</summary>
    public sealed record Harmed(Problem Problem) : CheckReason;

    /// <summary>A problem that no relaunch would mend has ended the wait for the
    /// recovery.</summary>
    public sealed record OpenProblem(Problem Problem) : CheckReason;

    public sealed record NotRelaunched(Problem Problem) : CheckReason;

    /// <summary>Work is missing, and the check allows the framework to wait or to give
    /// up.</summary>
    public sealed record MayBePolicy(Problem Problem) : CheckReason;

    /// <summary>Only a liveness test has revealed the problem.</summary>
    /// <param name="Problem">The problem.</param>
    /// <param name="IsAfterRestart">True after a restart; false after a failed task.</param>
    public sealed record FailedLiveness(Problem Problem, bool IsAfterRestart) : CheckReason;
}
