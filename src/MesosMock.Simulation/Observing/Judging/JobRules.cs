namespace MesosMock.Simulation.Judging;

/// <summary>The table that says what a lost or a repeated job means for a verdict. Where the run
/// cannot tell a correct design from a bug, it says weak.</summary>
/// <param name="account">The framework's jobs.</param>
/// <param name="design">What the user has stated.</param>
/// <param name="failedAt">When the failure under test began; null without one.</param>
internal sealed class JobRules(JobAccount account, FrameworkDesign design, Instant? failedAt)
{
    // So many jobs that have followed a finished one show a queue. Periodic jobs take turns.
    private const int FollowersMin = 2;

    // The time that a framework has to kill one of two runs after a lost one has come back.
    private static readonly TimeSpan KillTime = TimeSpan.FromSeconds(10);

    /// <summary>Whether the framework has left or exited, so that no retry can come.</summary>
    public bool HasLeft { get; init; }

    public bool HasStatedHealth { get; init; }

    /// <summary>Whether the framework has retried a job, and so may have reached its limit.
    /// </summary>
    public static bool MayBeGivenUp(Job job) => job is { Failures: > 1, Width: 1 };

    /// <summary>The verdict if no retry comes.</summary>
    public Verdict OfLost(Job job)
    {
        var hasGoneOn = account.LaunchedAt > job.Failed?.EndedAt;
        if (design.RetriesJobs is false || (account.HasOnlyNumbers && hasGoneOn))
        {
            return Verdict.Pass;
        }

        if (MayBeGivenUp(job))
        {
            return Verdict.Weak;
        }

        // A periodic job has its next run to show, if its period is shorter than the time limit.
        var hadMoreWork = job.Finished is { } last
            ? job.Newest.At - last.At < (design.Timeout ?? Steadiness.RecoveryTimeout)
            : account.Followers > 0 && design.RepeatsJobs is not true;
        var hasStopped = !hasGoneOn && !HasStatedHealth && (HasLeft || hadMoreWork);
        return design.RetriesJobs is true || hasStopped ? Verdict.Fail : Verdict.Weak;
    }

    /// <returns><see cref="Verdict.Open"/> while two runs go on, and one may yet be killed.
    /// </returns>
    public Verdict OfRepeat(JobRepeat repeat)
    {
        if (repeat.Kind == RepeatKind.Return)
        {
            return OfReturn(repeat);
        }

        if (repeat.First.WasLost)
        {
            return Verdict.Pass;
        }

        var verdict = repeat.Kind == RepeatKind.Copy ? OfCopy(repeat) : OfRerun(repeat);
        return repeat.IsCertain || verdict == Verdict.Pass ? verdict : Verdict.Weak;
    }

    private static bool Runs(JobLaunch launch) =>
        launch.Task is { Kill: null } task && !task.AgentState.IsTerminal();

    private static bool IsKept(JobLaunch launch) =>
        launch is { Fate: JobFate.Running or JobFate.Finished, IsKillAsked: false };

    private static bool HaveBothFinished(JobRepeat repeat) =>
        repeat is { First.Fate: JobFate.Finished, Second.Fate: JobFate.Finished };

    private Verdict OfReturn(JobRepeat repeat)
    {
        var (_, first, second, returnedAt) = repeat;
        if (Runs(first) && Runs(second))
        {
            return Verdict.Open;
        }

        var hadTime = first.EndedAt - returnedAt >= KillTime && account.SubscribedAt <= returnedAt;
        var isIgnored = HaveBothFinished(repeat) && IsKept(first) && IsKept(second) && hadTime;
        return isIgnored && design.RepeatsJobs is not true ? Verdict.Fail : Verdict.Pass;
    }

    private Verdict OfCopy(JobRepeat repeat)
    {
        var (_, first, second, _) = repeat;
        var areKept = IsKept(first) && IsKept(second);
        if (design.ReplacesHealthyTasks is true)
        {
            return Verdict.Pass;
        }

        if (areKept && HaveBothFinished(repeat) && design.RepeatsJobs is false)
        {
            return Verdict.Fail;
        }

        if (IsUsual(repeat))
        {
            return Verdict.Pass;
        }

        if (areKept && !HaveBothFinished(repeat))
        {
            return Verdict.Open;
        }

        // A speculative copy is made of a slow run, and the slower of the two is killed.
        var hasWinner = IsKilledAfter(first, second) || IsKilledAfter(second, first);
        var isOfSlowRun = !(second.At - first.At < account.RunTime);
        var mayBeSpeculative = repeat.IsOnNewStream ? hasWinner : !areKept || isOfSlowRun;
        return mayBeSpeculative || second.WasLost ? Verdict.Weak : Verdict.Fail;

        static bool IsKilledAfter(JobLaunch loser, JobLaunch winner) => loser.IsKillAsked
            && winner.Fate == JobFate.Finished
            && !(loser.EndedAt < winner.EndedAt);
    }

    private Verdict OfRerun(JobRepeat repeat)
    {
        var isAllowed = design.RepeatsJobs
            ?? (design.ReplacesHealthyTasks is true || IsUsual(repeat));
        var isGangRestart = design.GangSize > 1 && account.FailedTasks > 0;
        if (isAllowed || isGangRestart || repeat.First.IsKillAsked)
        {
            return Verdict.Pass;
        }

        // A stage is computed again if its result was on the agent.
        if (repeat.WasAgentLost)
        {
            return Verdict.Weak;
        }

        return design.RepeatsJobs is false || IsOfQueue(repeat) ? Verdict.Fail : Verdict.Weak;
    }

    /// <summary>Whether the framework does the like without any failure.</summary>
    private bool IsUsual(JobRepeat repeat) =>
        !(repeat.At >= failedAt) || account.FindFirstUnprovoked(repeat.Kind) <= failedAt;

    /// <summary>Whether the run has shown that a job was meant to run once. Otherwise the second
    /// run may be the next one of a periodic job.</summary>
    private bool IsOfQueue(JobRepeat repeat)
    {
        var ranOnceBefore = account.FirstFollowerAt < failedAt
            || account.FindFirstUnprovoked(RepeatKind.Rerun) is null;
        var isForgotten = repeat is { IsOnNewStream: true, PrecedesNewJobs: true };
        var isAmidNewJobs = account.Count > repeat.JobsBefore
            && (repeat.First.Job.IsLater || repeat.First.IsRetry);
        return account.Followers >= FollowersMin && ranOnceBefore && (isForgotten || isAmidNewJobs);
    }
}
