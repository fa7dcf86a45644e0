namespace MesosMock.Observing.Judging;

/// <summary>The table that says what a lost or a repeated job means for a verdict. Where the run
/// cannot tell a correct design from a bug, it says unclear.</summary>
/// <param name="Account">The framework's jobs.</param>
/// <param name="Design">What the user has stated.</param>
/// <param name="FailedAt">When the failure under test began; null without one.</param>
internal sealed record JobRules(JobAccount Account, FrameworkDesign Design, Instant? FailedAt)
{
    // So many jobs that have followed a finished one show a queue. Periodic jobs take turns.
    private const int FollowersMin = 2;

    /// <summary>The time that a framework has to kill one of two runs after a lost one has come
    /// back.</summary>
    public static readonly TimeSpan KillTime = TimeSpan.FromSeconds(10);

    /// <summary>Whether the framework has left or exited, so that no retry can come.</summary>
    public bool HasLeft { get; init; }

    public bool HasStatedHealth { get; init; }

    /// <summary>Whether the framework had work when the failure began.</summary>
    public bool WasBusy { get; init; }

    /// <inheritdoc cref="JobAccounts.Speed"/>
    public double Speed { get; init; } = 1;

    /// <inheritdoc cref="TimeLimits.OnAt"/>
    public Instant LimitsOnAt { get; init; }

    /// <summary>Whether the framework has retried a job, and so may have reached its limit.
    /// </summary>
    public static bool MayBeGivenUp(Job job) => job.Width == 1 && MayBeLimit(job.Failures);

    public static bool MayBeLimit(long failures) => failures > 1;

    /// <summary>What the user has stated about a job, or about all jobs.</summary>
    public AppDesign StatedOf(Job job) =>
        Design.Of(Design.Apps.IsEmpty ? AppDesign.All : WorkLikeness.TitleOf(job.Newest.Name));

    /// <summary>The verdict if no retry comes.</summary>
    public Verdict OfLost(Job job)
    {
        var stated = StatedOf(job);
        var hasGoneOn = Account.LaunchedAt > job.Failed?.LostAt;
        var mayBeRetried = Account.HasOnlyNumbers && hasGoneOn;
        if (stated.RetriesJobs is false || (mayBeRetried && stated.RetriesJobs is null))
        {
            return Verdict.Pass;
        }

        if (stated.MaxAttempts is { } attempts && !mayBeRetried)
        {
            return job.Failures >= attempts ? Verdict.Pass : Verdict.Fail;
        }

        if (mayBeRetried || MayBeGivenUp(job))
        {
            return Verdict.Unclear;
        }

        // A job that runs every 30 s should have run again within a time limit of 2 min. One that
        // runs every hour need not.
        var hadMoreWork = job.Finished is { } last
            ? job.Newest.At - last.At < (Design.Timeout ?? Steadiness.RecoveryTimeout) * Speed
            : Account.Followers > 0 && stated.RepeatsJobs is not true;
        var hasStopped = !hasGoneOn && !HasStatedHealth && (HasLeft || hadMoreWork);
        return stated.RetriesJobs is true || hasStopped ? Verdict.Fail : Verdict.Unclear;
    }

    /// <summary>A framework that has forgotten its jobs kills them as strays, and goes on with
    /// others. A time limit or a user's cancellation looks the same.</summary>
    public Verdict OfKilledWhenBack(JobLaunch launch)
    {
        var stated = StatedOf(launch.Job);
        var hasGoneOn = Account.LaunchedAt >= Account.SubscribedAt;
        var isLeftOut = launch.Job.Fate == JobFate.Killed && hasGoneOn;
        var mustRun = stated is { RetriesJobs: true, ReplacesHealthyTasks: not true };
        return isLeftOut && mustRun ? Verdict.Unclear : Verdict.Pass;
    }

    /// <returns><see cref="Verdict.Open"/> while two runs go on, and one may yet be killed.
    /// </returns>
    public Verdict OfRepeat(JobRepeat repeat)
    {
        var stated = StatedOf(repeat.First.Job);
        if (repeat.Kind == RepeatKind.Return)
        {
            return OfReturn(repeat);
        }

        if (repeat.First.WasLost)
        {
            // The lost run has finished after all, but the framework may have sent the retry before
            // it read that update.
            var isNeedless = MayHaveSeenReturn(repeat) && !repeat.Second.IsKillAsked;
            return isNeedless && stated.RepeatsJobs is false ? Verdict.Unclear : Verdict.Pass;
        }

        var verdict = repeat.Kind == RepeatKind.Copy ? OfCopy(repeat) : OfRerun(repeat);
        return repeat.Second.IsCertain || verdict == Verdict.Pass ? verdict : Verdict.Unclear;
    }

    /// <summary>What speaks for a framework one of whose jobs has finished twice.</summary>
    /// <param name="job">The job.</param>
    /// <param name="watchedUntil">The end of the time that belongs to the failure.</param>
    public TwiceReason ExplainTwice(Job job, Instant watchedUntil)
    {
        var stated = StatedOf(job);
        var runs = job.Launches.Where(one => one.Fate == JobFate.Finished).TakeLast(2).ToList();
        var repeat = Account.Repeats.LastOrDefault(one => one.First.Job == job);
        return stated switch
        {
            { RepeatsJobs: true } => TwiceReason.RepeatsJobs,
            _ when runs.Exists(run => run.WasLost) => TwiceReason.SeemedLost,
            _ when runs.Exists(run => run.IsKillAsked) => TwiceReason.LateKill,
            { ReplacesHealthyTasks: true } => TwiceReason.ReplacesHealthyTasks,
            _ when repeat is not null && IsUsual(repeat) => TwiceReason.Usual,
            { GangSize: > 1 } when Account.FailedTasks > 0 => TwiceReason.Gang,
            _ when repeat is { First.WasLost: true } => TwiceReason.SeemedLost,
            _ when repeat?.At > watchedUntil => TwiceReason.AfterRecovery,
            _ => TwiceReason.None,
        };
    }

    private static bool Runs(JobLaunch launch) =>
        launch.Task is { Kill: null } task && !task.AgentState.IsTerminal();

    private static bool IsKept(JobLaunch launch) =>
        launch is { Fate: JobFate.Running or JobFate.Finished, IsKillAsked: false };

    private static bool HaveBothFinished(JobRepeat repeat) =>
        repeat is { First.Fate: JobFate.Finished, Second.Fate: JobFate.Finished };

    /// <summary>A framework in a debugger reads of a return at any time after it.</summary>
    private bool MayHaveSeenReturn(JobRepeat repeat) =>
        repeat.FollowsReturn && repeat.Second.At > LimitsOnAt;

    private Verdict OfReturn(JobRepeat repeat)
    {
        var stated = StatedOf(repeat.First.Job);
        var (_, first, second, bothSince) = repeat;
        if (Runs(first) && Runs(second))
        {
            return Verdict.Open;
        }

        var isIgnored = HaveBothFinished(repeat) && IsKept(first) && IsKept(second)
            && Account.SubscribedAt <= bothSince;

        // The next run of a periodic job looks like a retry.
        var isPeriodic = stated.RepeatsJobs
            ?? (WasUsual(RepeatKind.Rerun) || stated.RetriesJobs is false);
        if (!isIgnored || isPeriodic)
        {
            return Verdict.Pass;
        }

        var timedSince = bothSince > LimitsOnAt ? bothSince : LimitsOnAt;
        var hadTime = first.EndedAt - timedSince >= KillTime * Speed;
        if (!hadTime && !MayHaveSeenReturn(repeat))
        {
            return Verdict.Pass;
        }

        var isMistake = hadTime || stated.RepeatsJobs is false;
        return isMistake && second.IsCertain ? Verdict.Fail : Verdict.Unclear;
    }

    private Verdict OfCopy(JobRepeat repeat)
    {
        var stated = StatedOf(repeat.First.Job);
        var (_, first, second, _) = repeat;
        var areKept = IsKept(first) && IsKept(second);
        if (areKept && HaveBothFinished(repeat) && stated.RepeatsJobs is false)
        {
            return Verdict.Fail;
        }

        if (stated.ReplacesHealthyTasks is true || IsUsual(repeat))
        {
            return Verdict.Pass;
        }

        if (areKept && !HaveBothFinished(repeat))
        {
            return Verdict.Open;
        }

        // A speculative copy is made of a slow run, and the slower of the two is killed.
        var hasWinner = IsKilledAfter(first, second) || IsKilledAfter(second, first);
        var mayBeSpeculative = repeat.IsOnNewStream ? hasWinner : !areKept || repeat.IsOfSlowRun;
        return mayBeSpeculative || second.WasLost ? Verdict.Unclear : Verdict.Fail;

        static bool IsKilledAfter(JobLaunch loser, JobLaunch winner) => loser.IsKillAsked
            && winner.Fate == JobFate.Finished
            && (loser.EndedAt is null || loser.EndedAt >= winner.EndedAt);
    }

    private Verdict OfRerun(JobRepeat repeat)
    {
        var stated = StatedOf(repeat.First.Job);
        var isAllowed = stated.RepeatsJobs
            ?? (stated.ReplacesHealthyTasks is true || IsUsual(repeat));
        var isGangRestart = stated.GangSize > 1 && Account.FailedTasks > 0;
        if (isAllowed || isGangRestart || repeat.First.IsKillAsked)
        {
            return Verdict.Pass;
        }

        // A stage is computed again if its result was on the agent.
        if (repeat.WasAgentLost)
        {
            return Verdict.Unclear;
        }

        return stated.RepeatsJobs is false || IsOfQueue(repeat) ? Verdict.Fail : Verdict.Unclear;
    }

    /// <summary>Whether the framework also copies or repeats jobs when nothing has
    /// failed.</summary>
    private bool IsUsual(JobRepeat repeat) =>
        FailedAt is null || repeat.At < FailedAt || WasUsual(repeat.Kind);

    private bool WasUsual(RepeatKind kind) => Account.FindFirstUnprovoked(kind) <= FailedAt;

    /// <summary>Whether the run has shown that a job was meant to run once. Otherwise the second
    /// run may be the next one of a periodic job.</summary>
    private bool IsOfQueue(JobRepeat repeat)
    {
        var ranOnceBefore = Account.FirstFollowerAt < FailedAt
            || Account.FindFirstUnprovoked(RepeatKind.Rerun) is null;
        var isForgotten = WasBusy && repeat is { IsOnNewStream: true, PrecedesNewJobs: true };
        var isAmidNewJobs = Account.Count > repeat.JobsBefore
            && (repeat.First.Job.IsLater || repeat.First.IsRetry);
        return Account.Followers >= FollowersMin && ranOnceBefore && (isForgotten || isAmidNewJobs);
    }
}

/// <summary>Why a pass may stand beside a job that has finished twice. <see cref="JobsText"/> has
/// the words for each.</summary>
internal enum TwiceReason
{
    None,
    RepeatsJobs,
    SeemedLost,
    LateKill,
    ReplacesHealthyTasks,
    Usual,
    Gang,
    AfterRecovery,
}
