using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>What holds for all jobs of one framework at one poll.</summary>
/// <param name="Account">The framework's jobs.</param>
/// <param name="Design">What the user has stated.</param>
/// <param name="FailedAt">When the failure under test began; null without one.</param>
internal sealed record JobFacts(JobAccount Account, FrameworkDesign Design, Instant? FailedAt)
{
    /// <summary>Whether the framework has left or exited, so that no retry can come.</summary>
    public bool HasLeft { get; init; }

    public bool HasStatedHealth { get; init; }

    /// <summary>Whether the framework had work when the failure began.</summary>
    public bool WasBusy { get; init; }

    /// <inheritdoc cref="JobAccounts.Speed"/>
    public double Speed { get; init; } = 1;

    /// <inheritdoc cref="TimeLimits.OnAt"/>
    public Instant LimitsOnAt { get; init; }

    /// <summary>The same facts without a statement about jobs.</summary>
    public JobFacts Unstated => this with { Design = new() { Timeout = Design.Timeout } };

    /// <summary>What the user has stated about a job, or about all jobs.</summary>
    public AppDesign StatedOf(Job job) =>
        Design.Of(Design.Apps.IsEmpty ? AppDesign.All : WorkLikeness.TitleOf(job.Newest.Name));

    /// <summary>The verdict if no retry comes.</summary>
    public Verdict OfLost(Job job) => JobRules.Rule(job, this).Kind switch
    {
        RulingKind.Pass => Verdict.Pass,
        RulingKind.FailIfItLasts => Verdict.Fail,
        _ => Verdict.Unclear,
    };

    /// <returns><see cref="Verdict.Open"/> while two runs go on, and one may yet be killed.
    /// </returns>
    public Verdict OfRepeat(JobRepeat repeat) => JobRules.Rule(repeat, this).Kind switch
    {
        RulingKind.Pass => Verdict.Pass,
        RulingKind.FailIfItLasts => Verdict.Open,
        RulingKind.Fail => Verdict.Fail,
        _ => Verdict.Unclear,
    };

    /// <summary>A framework that has forgotten its jobs kills them as strays, and goes on with
    /// others. A time limit or a user's cancellation looks the same.</summary>
    public bool IsAbandoned(JobLaunch killedWhenBack) =>
        killedWhenBack.Job.Fate == JobFate.Killed && Account.LaunchedAt >= Account.SubscribedAt
        && StatedOf(killedWhenBack.Job) is { RetriesJobs: true, ReplacesHealthyTasks: not true };

    /// <summary>Whether the framework also copies or repeats jobs when nothing has failed.
    /// </summary>
    public bool IsUsual(JobRepeat repeat) =>
        FailedAt is null || repeat.At < FailedAt || WasUsual(repeat.Kind);

    public bool WasUsual(RepeatKind kind) => Account.FindFirstUnprovoked(kind) <= FailedAt;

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
}

/// <summary>The conditions of the rows for a job that has not run again.</summary>
internal sealed record LostJob(Job Job, JobFacts Facts)
{
    public AppDesign Stated { get; } = Facts.StatedOf(Job);

    public bool MayBeRetried => Facts.Account.HasOnlyNumbers && HasGoneOn;

    /// <summary>A launch that got TASK_ERROR would be refused again.</summary>
    public bool NeverStarted => Job is { Failures: 1, Failed.Agent: null }
        && Job.Failed.State is TaskState.Dropped or TaskState.Lost;

    /// <summary>A job that runs every 30 s should have run again within a time limit of 2 min. One
    /// that runs every hour need not.</summary>
    public bool HasStopped
    {
        get
        {
            var limit = (Facts.Design.Timeout ?? Steadiness.RecoveryTimeout) * Facts.Speed;
            var hadMoreWork = Job.Finished is { } last
                ? Job.Newest.At - last.At < limit
                : Facts.Account.Followers > 0 && Stated.RepeatsJobs is not true;
            return !HasGoneOn && !Facts.HasStatedHealth && (Facts.HasLeft || hadMoreWork);
        }
    }

    private bool HasGoneOn => Facts.Account.LaunchedAt > Job.Failed?.LostAt;
}

/// <summary>The conditions of the rows for a job's second run.</summary>
internal sealed record SecondRun(JobRepeat Repeat, JobFacts Facts)
{
    // So many jobs that have followed a finished one show a queue. Periodic jobs take turns.
    private const int FollowersMin = 2;

    public AppDesign Stated { get; } = Facts.StatedOf(Repeat.First.Job);

    public bool IsReturn => Repeat.Kind == RepeatKind.Return;

    public bool IsCopy => Repeat.Kind == RepeatKind.Copy;

    public bool IsCertain => Second.IsCertain;

    public bool RunSideBySide => Runs(First) && Runs(Second);

    public bool AreBothKept => IsKept(First) && IsKept(Second);

    public bool HaveBothFinished =>
        First.Fate == JobFate.Finished && Second.Fate == JobFate.Finished;

    public bool HadTimeToKill =>
        First.EndedAt - (Repeat.At > Facts.LimitsOnAt ? Repeat.At : Facts.LimitsOnAt)
        >= JobRules.KillTime * Facts.Speed;

    public bool IsReturnIgnored
    {
        get
        {
            // The next run of a periodic job looks like a retry.
            var isPeriodic = Stated.RepeatsJobs
                ?? (Facts.WasUsual(RepeatKind.Rerun) || Stated.RetriesJobs is false);
            return HaveBothFinished && AreBothKept && Account.SubscribedAt <= Repeat.At
                && !isPeriodic && (HadTimeToKill || MayHaveSeenReturn);
        }
    }

    /// <summary>The lost run has finished after all, but the framework may have sent the retry
    /// before it read that update.</summary>
    public bool IsNeedlessRetry => First.WasLost && MayHaveSeenReturn && !Second.IsKillAsked;

    public bool IsCopyForbidden => AreBothKept && HaveBothFinished && Stated.RepeatsJobs is false;

    public bool IsCopyAllowed =>
        !IsCopyForbidden && (Stated.ReplacesHealthyTasks is true || Facts.IsUsual(Repeat));

    /// <summary>A speculative copy is made of a slow run, and the slower of the two is killed.
    /// </summary>
    public bool MayBeSpeculative => Second.WasLost || (Repeat.IsOnNewStream
        ? IsKilledAfter(First, Second) || IsKilledAfter(Second, First)
        : !AreBothKept || Repeat.IsOfSlowRun);

    public bool IsRerunAllowed =>
        (Stated.RepeatsJobs ?? (Stated.ReplacesHealthyTasks is true || Facts.IsUsual(Repeat)))
        || (Stated.GangSize > 1 && Account.FailedTasks > 0) || First.IsKillAsked;

    /// <summary>Whether the run has shown that a job was meant to run once. Otherwise the second
    /// run may be the next one of a periodic job.</summary>
    public bool IsOfQueue
    {
        get
        {
            var ranOnceBefore = Account.FirstFollowerAt < Facts.FailedAt
                || Account.FindFirstUnprovoked(RepeatKind.Rerun) is null;
            var isForgotten =
                Facts.WasBusy && Repeat is { IsOnNewStream: true, PrecedesNewJobs: true };
            var isAmidNewJobs =
                Account.Count > Repeat.JobsBefore && (First.Job.IsLater || First.IsRetry);
            return Account.Followers >= FollowersMin && ranOnceBefore
                && (isForgotten || isAmidNewJobs);
        }
    }

    private JobAccount Account => Facts.Account;

    private JobLaunch First => Repeat.First;

    private JobLaunch Second => Repeat.Second;

    /// <summary>A framework in a debugger reads of a return at any time after it.</summary>
    private bool MayHaveSeenReturn => Repeat.FollowsReturn && Second.At > Facts.LimitsOnAt;

    private static bool Runs(JobLaunch launch) =>
        launch.Task is { Kill: null } task && !task.AgentState.IsTerminal();

    private static bool IsKept(JobLaunch launch) =>
        launch is { Fate: JobFate.Running or JobFate.Finished, IsKillAsked: false };

    private static bool IsKilledAfter(JobLaunch loser, JobLaunch winner) => loser.IsKillAsked
        && winner.Fate == JobFate.Finished
        && (loser.EndedAt is null || loser.EndedAt >= winner.EndedAt);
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
