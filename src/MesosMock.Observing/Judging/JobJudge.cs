namespace MesosMock.Observing.Judging;

/// <summary>The part of a <see cref="Judge"/> that is about jobs. It applies <see cref="JobRules"/>
/// to what the account shows since the framework was steady before the failure.</summary>
internal sealed class JobJudge(Presence presence, Observers observers)
{
    private const int NamesMax = 100;
    private const int AwaitedMax = 64;
    private const int AppsMax = 4;

    // What happened until this moment belongs to an earlier test.
    private Instant _since = observers.Cluster.Now;
    private Instant? _steadyAt;
    private Instant? _failedAt;
    private bool _wasBusy;
    private bool _keepsFinished;
    private FrameworkDesign _design = new();

    // The oldest lost job that makes a verdict unclear at worst, and how long it has been waited
    // for.
    private JobLaunch? _waitedFor;
    private TimeSpan _waited;

    // How long the oldest job has been lost while nothing hindered the framework.
    private TimeSpan _lostFor;
    private List<Job> _doubtful = [];

    // The jobs that ran when the framework had mended the failure; null until then.
    private List<ClusterTask>? _awaited;
    private TimeSpan _watchesUntil;
    private TimeSpan _watchLimit;
    private Instant _watchedUntil;
    private bool _awaitsRepeat;
    private TimeSpan? _awaitsExitUntil;
    private FlowJudge? _flow;

    public JobAccount Account => observers.Jobs.Of(presence.Framework);

    public JobFacts Facts => new(Account, _design, _failedAt)
    {
        WasBusy = _wasBusy,
        Speed = Cluster.Clock.Speed,
        LimitsOnAt = observers.TimeLimits.OnAt,
    };

    /// <summary>What keeps the framework from being steady; null for nothing.</summary>
    public Problem? Problem { get; private set; }

    /// <inheritdoc cref="Judgement.Differences"/>
    public IReadOnlyList<Problem> Differences { get; private set; } = [];

    /// <summary>Whether the verdict waits until further jobs show that their flow goes on.
    /// </summary>
    public bool AwaitsFlow => _flow is { IsWaiting: true };

    /// <summary>What a pass has not verified about the jobs.</summary>
    public string[] Unverified =>
        _flow is { IsUnverified: true, IsWaiting: false } ? [JudgementText.FlowGoesOn] : [];

    /// <summary>False where a test changes how long jobs run, and so their flow.</summary>
    public bool FollowsFlow { get; set; } = true;

    /// <summary>The problem, if nothing can mend it; else null.</summary>
    public Problem? Harm => Problem is { IsFinal: true } ? Problem : null;

    /// <summary>Where the lost jobs ran; null for a launch that has made no task.</summary>
    public IEnumerable<Agent?> AgentsOfLost => LostSince.Select(job => job.Failed?.Agent);

    /// <summary>The names of the lost jobs that fail the framework unless they run again.</summary>
    public IReadOnlyList<string> Owed { get; private set; } = [];

    /// <summary>When the first of those jobs was lost; null for none.</summary>
    public Instant? OldestOwedSince { get; private set; }

    /// <summary>The time until a lost job that need not be retried makes the verdict unclear.
    /// </summary>
    public TimeSpan PatienceLeft =>
        IsQueued ? Timeout - _lostFor : Limits.TimeForPass(_design) - _waited;

    /// <summary>Whether the oldest lost job waits behind other jobs, within the time limit.
    /// </summary>
    public bool IsQueued { get; private set; }

    /// <summary>Whether a job of the failure still runs, or has only just ended. What the framework
    /// does at its end belongs to the failure.</summary>
    public bool IsWatching => AwaitsFlow || WatchesEnds;

    private IClusterFacts Cluster => observers.Cluster;

    /// <summary>What <see cref="IsWatching"/> waits for, and for how long.</summary>
    public string DescribeWatch()
    {
        if (_awaitsExitUntil is { } until)
        {
            return $"it waits for the exit code, at most {SpanText.Countdown(until - Now)}";
        }

        if (AwaitsFlow && _awaited is not [_, ..])
        {
            return JudgementText.AwaitsFlow;
        }

        return _awaited is [_, ..]
            ? $"it waits for the end of {Counts.Of(_awaited.Count, "job")}, "
                + $"at most {SpanText.Countdown(_watchLimit - Now)}"
            : JudgementText.VerdictIn(_watchesUntil - Now);
    }

    /// <summary>Whether the framework has left, and its process still runs.</summary>
    public bool LacksExitCode => _awaitsExitUntil is not null;

    /// <summary>Whether the framework has left after a job reached what may be its retry limit.
    /// Without retries, that is the first failure.</summary>
    public bool HasGivenUp => presence.Framework.HasLeft
        && LostSince.Any(job => Facts.StatedOf(job).RetriesJobs is false
            || JobRules.MayBeGivenUp(job));

    /// <summary>The guess that fails a framework which has left after a job's first failure. With
    /// <c>retries_jobs = false</c>, it would have given up as it may.</summary>
    public Guess GuessAgainstExit =>
        presence.Framework.HasLeft && _design.RetriesJobs is null && LostSince.Any() && !HasGivenUp
            ? Guess.RetriesJobs
            : Guess.None;

    private bool WatchesEnds =>
        (_awaited is not null && Now < _watchesUntil) || Now < _awaitsExitUntil;

    private TimeSpan Now => observers.RealTime.Now;

    private TimeSpan Timeout => _design.Timeout ?? Steadiness.RecoveryTimeout;

    // Each test of a process that stays after its TEARDOWN takes this long.
    private TimeSpan ExitWait =>
        Durations.Max(_design.CalmTime, Durations.Min(Timeout / 4, Steadiness.JobEndTime));

    private JobProblems Problems => new(Facts, presence);

    private IEnumerable<JobRepeat> RepeatsSince =>
        Account.Repeats.Where(repeat => repeat.At >= _since);

    private IEnumerable<Job> LostSince =>
        Account.Lost.Where(job => job.Failed?.LostAt >= _since);

    /// <summary>Begins a test that is not to blame for anything so far.</summary>
    /// <param name="isOfWholeWork">Whether it compares a batch framework with its usual run.
    /// </param>
    public void BeginTest(bool isOfWholeWork)
    {
        Forget(Cluster.Now);
        _keepsFinished |= isOfWholeWork;
        if (_keepsFinished)
        {
            Account.Finished = isOfWholeWork ? [] : null;
        }

        if (isOfWholeWork)
        {
            observers.Jobs.TakeAllTasks(presence.Framework);
        }
    }

    /// <param name="isFailure">False if the action has only given the framework work.</param>
    /// <param name="isNewTest">Whether a failure from which the framework has recovered no longer
    /// counts.</param>
    public void OnAction(bool isFailure, bool isNewTest)
    {
        // A framework whose jobs have stopped has not recovered.
        if (isNewTest && _steadyAt is { } steadyAt && _flow?.Difference is null)
        {
            Forget(steadyAt);
        }

        if (isFailure)
        {
            _lostFor = TimeSpan.Zero;
            OnStep();
        }
    }

    /// <summary>A failure has begun, or has taken a step.</summary>
    public void OnStep()
    {
        _wasBusy = _failedAt is null ? Account.IsBusy(Cluster.Now) : _wasBusy;
        var mayKnowMore = _flow is null or { HasPace: false, Difference: null };
        if (FollowsFlow && (mayKnowMore || (_failedAt is null && _flow is { IsOpen: false })))
        {
            _flow = FlowJudge.Begin(Account, _design, observers);
        }

        _flow?.OnStep();
        _failedAt ??= Cluster.Now;
        _steadyAt = null;
        _awaited = null;
    }

    public void OnSteady()
    {
        _steadyAt = Cluster.Now;
        if (_doubtful is [])
        {
            _lostFor = TimeSpan.Zero;
        }
    }

    /// <summary>A test has ended as unclear at a limit of its own. The next test must not inherit
    /// the rest of a job's wait behind others.</summary>
    public void EndQueue()
    {
        if (IsQueued)
        {
            _lostFor = Timeout;
        }
    }

    /// <summary>Finds nothing at this poll, since no task counts as a job.</summary>
    public void Clear()
    {
        Problem = null;
        Differences = [];
        _flow = null;
        Owed = [];
        OldestOwedSince = null;
        IsQueued = false;
        _doubtful = [];
        _awaitsExitUntil = null;
    }

    /// <summary>The work of a batch framework so far.</summary>
    public JobOutcome DescribeRun(int? exitCode)
    {
        var finished = (Account.Finished ?? []).Select(
            launch => new FinishedTask(launch.Name, launch.WasLost || launch.IsAgentLost));
        var lost = _design.RetriesJobs is false ? LostSince : [];

        // Each lost task of a gang also costs the work of its other tasks.
        var ofGang = (Account.FailedTasks + Account.UnseenLosses) * ((_design.GangSize ?? 1) - 1);
        return new([.. finished], exitCode)
        {
            RepeatsAllowed = _design.RepeatsJobs is true ? long.MaxValue : ofGang,
            Waived = [.. lost.Select(job => new FinishedTask(job.Newest.Name, WasLost: true))],
        };
    }

    /// <summary>Follows the jobs that run when the framework is first healthy after a failure.
    /// </summary>
    public void OnHealthy(TaskSurvey tasks)
    {
        _flow?.OnHealthy();
        if (_failedAt is not null && _awaited is null)
        {
            _awaited = [.. tasks.Jobs.Where(EndsInTime).TakeLast(AwaitedMax)];
            _watchLimit = Now + Timeout;
            _watchesUntil = _awaited is [] ? Now : Now + _design.CalmTime;
        }
    }

    /// <param name="expectation">What is expected of the framework.</param>
    /// <param name="tasks">Its present tasks.</param>
    /// <param name="absence">Why it is not subscribed; null if it is.</param>
    /// <param name="host">What is known of its process.</param>
    /// <param name="unhindered">The time since the last call in which it could retry.</param>
    public void Update(
        Expectation expectation,
        TaskSurvey tasks,
        Problem? absence,
        HostFacts host,
        TimeSpan unhindered)
    {
        if (expectation.AreAllTasksJobs)
        {
            observers.Jobs.TakeAllTasks(presence.Framework);
        }

        CountWait(unhindered);
        _design = expectation.Stated;
        var hasLeft = absence is { IsExit: true };
        var facts = Facts with { HasLeft = hasLeft, HasStatedHealth = expectation.IsHealthStated };

        // A batch framework sends TEARDOWN before its exit code says whether its result is right.
        var awaitsExit = hasLeft && host is { HasProcess: true, ExitCode: null };
        _awaitsExitUntil = awaitsExit ? _awaitsExitUntil ?? (Now + ExitWait) : null;
        Watch(hasLeft);
        _flow = hasLeft ? null : _flow;
        if (Problem is { Damage: Damage.Lost })
        {
            // A job may keep its place while it waits for its retry.
            _flow?.OnStep();
        }

        _flow?.Update(presence.Framework, _design, unhindered);
        List<Problem?> differences =
            [Problems.FindAbandoned(_since), Problems.FindChangedRetry(_since)];
        var ofLost = ExamineLost(facts, differences);
        var ofRepeats = ExamineRepeats(facts, differences);
        var harm = Conclude([.. differences, _flow?.Difference]);
        Problem = ofRepeats is { IsFinal: true }
            ? ofRepeats
            : harm ?? ofRepeats ?? ofLost ?? FindStartingRetry(tasks);
    }

    /// <summary>Judges a batch framework whose usual run is known, in what the comparison with that
    /// run cannot show.</summary>
    public void UpdateWholeWork(FrameworkDesign design)
    {
        _design = design;
        _flow = null;
        var repeats = RepeatsSince.ToLookup(Facts.OfRepeat);
        var forbidden = design.RepeatsJobs is false ? repeats[Verdict.Fail].FirstOrDefault() : null;
        var doubtful = repeats[Verdict.Unclear].FirstOrDefault(repeat => repeat.WasAgentLost)
            ?? repeats[Verdict.Fail].FirstOrDefault(repeat => repeat.FollowsReturn);
        var harm = Conclude([doubtful is null ? null : Problems.DescribeDifference(doubtful)]);
        Problem = forbidden is null ? harm : Problems.Describe(forbidden) with { IsFinal = true };
    }

    /// <summary>The worst verdict on a second run or a lost job at this moment, between two polls.
    /// </summary>
    /// <param name="judgedAt">When the failure last got a verdict.</param>
    public Verdict JudgeNow(Instant judgedAt)
    {
        Watch(hasLeft: false);
        var facts = Facts;
        var ofRepeats = GroupRepeats(facts).Select(group => group.Key);

        // A job that had come back is lost again when the framework kills it as a stray.
        var strays = LostSince.Where(
            job => job.Failed?.LostAt <= judgedAt && job.Failed.EndedAt > judgedAt);
        return Verdicts.Worst([Verdict.Pass, .. ofRepeats, .. strays.Select(facts.OfLost)]);
    }

    /// <summary>What a pass says of the jobs that the account has counted as late, lost or twice
    /// since the failure: a clause for each reason.</summary>
    /// <param name="failedAt">When the failure began; null for the present test's.</param>
    public IReadOnlyList<string> ExplainCounts(Instant? failedAt = null)
    {
        if (Account.AreAlike)
        {
            return [];
        }

        var facts = Facts;
        var since = failedAt ?? _since;
        var twice = FindTwice(since);
        var isPartial = twice.Count == JobsView.ListedMax;
        var ofTwice = twice.CountBy(job => facts.ExplainTwice(job, _watchedUntil))
            .Select(reason => JobsText.OfTwice(reason.Value, reason.Key, isPartial));
        var lost = _design.RetriesJobs is false
            ? Account.Lost.Count(job => job.Failed?.LostAt >= since)
            : 0;
        string[] ofLost = lost > 0 ? [JobsText.OfLostWithoutRetries(lost)] : [];
        var slowest = Account.Waits.LongWaits
            .Where(launch => launch.LostAt >= since)
            .MaxBy(launch => launch.Wait?.Length);
        string[] ofLate =
            slowest?.Wait is { } wait
                ? [wait.Replace(Problems.DescribeDifference(slowest.Job)).Text]
                : [];
        return [.. ofLate, .. ofLost, .. ofTwice];
    }

    /// <summary>The lost launches that need no retry, each with the difference if none comes.
    /// </summary>
    public List<(JobLaunch? Launch, Problem Difference)> ListDoubtful() =>
    [
        .. _doubtful.Take(JobsView.ListedMax)
            .Select(job => (job.Failed, Problems.DescribeDifference(job))),
    ];

    /// <summary>The newest jobs that have finished twice after a moment.</summary>
    public List<Job> FindTwice(Instant since) =>
        Account.AreAlike ? [] : [.. Account.Twice.Where(job => job.Finished?.EndedAt > since)];

    /// <summary>Keeps the differences that the user has not answered for.</summary>
    /// <returns>One that an answer forbids; null for none.</returns>
    private Problem? Conclude(List<Problem?> differences)
    {
        var answered = differences.Select(one => one?.WithAnswer(_design))
            .OfType<Problem>()
            .ToLookup(one => one.IsFinal);
        Differences = [.. answered[false]];

        return answered[true].FirstOrDefault();
    }

    private void Forget(Instant until)
    {
        _since = until;
        _failedAt = null;
        _awaited = null;
        _waitedFor = null;
        _lostFor = TimeSpan.Zero;
        _awaitsRepeat = false;
        // The next failure may come before the jobs have shown that they go on.
        var unproven = _flow is { IsOpen: true } ? _flow : null;
        Clear();
        _flow = unproven;
    }

    private void CountWait(TimeSpan unhindered)
    {
        _waited += unhindered;
        if (_doubtful is not [] || Owed is not [])
        {
            _lostFor += unhindered;
        }

        if (observers.TimeLimits.AreOff)
        {
            _waited = TimeSpan.Zero;
            _lostFor = TimeSpan.Zero;
        }
    }

    private bool EndsInTime(ClusterTask task)
    {
        const double Median = 0.5;
        var planned = task.Plan?.RunFor ?? Cluster.Ratios.DelayTaskNextState;
        var limit = Timeout * Cluster.Clock.Speed;
        return planned.Sample(Median) < limit
            || (task.Process is not null && Account.RunTime < limit);
    }

    private void Watch(bool hasLeft)
    {
        if (hasLeft)
        {
            _watchesUntil = Now;
        }
        else if (_awaited is [_, ..])
        {
            _awaited.RemoveAll(task => !Steadiness.IsLive(task) && !IsBeingRetried(task));
            _watchesUntil = Durations.Min(Now + _design.CalmTime, _watchLimit);
        }

        if (_steadyAt is null || WatchesEnds)
        {
            _watchedUntil = Cluster.Now;
        }
    }

    /// <summary>Whether a failed task's retry runs, or is still waited for.</summary>
    private bool IsBeingRetried(ClusterTask task) =>
        Account.FindLaunch(task.Id)?.Job is { Width: 1, Finishes: 0 } job
        && (job.IsLost ? Differences is [] && Facts.OfLost(job) != Verdict.Pass : job.Live > 0);

    private Problem? ExamineLost(JobFacts facts, List<Problem?> differences)
    {
        var lost = LostSince.ToLookup(facts.OfLost);
        List<Job> owed = [.. lost[Verdict.Fail].Take(NamesMax)];
        _doubtful = [.. lost[Verdict.Unclear].Take(NamesMax)];
        Owed = owed.ConvertAll(Account.NameOf);
        OldestOwedSince = owed.Min(job => job.Failed?.LostAt);
        var isStillLost = _waitedFor is { Job: { IsLost: true } waited }
            && waited.Failed == _waitedFor && facts.OfLost(waited) == Verdict.Unclear;
        if (!isStillLost)
        {
            _waitedFor = _doubtful.FirstOrDefault()?.Failed;
            _waited = TimeSpan.Zero;
        }

        var oldest = _waitedFor ?? owed.FirstOrDefault()?.Failed;
        if (!isStillLost && _waitedFor?.LostAt is { } lostAt)
        {
            // The wait of a job that has run again does not count against the next one.
            _lostFor = Durations.Min(_lostFor, (Cluster.Now - lostAt) / Cluster.Clock.Speed);
        }

        IsQueued = oldest is not null && _lostFor < Timeout && Account.Waits.IsQueued(oldest);
        var hasHadTime = _waitedFor is not null && (facts.HasLeft || PatienceLeft <= TimeSpan.Zero);
        if (hasHadTime)
        {
            var ofApps = _doubtful.DistinctBy(Problems.AppOf).Take(AppsMax);
            differences.AddRange(ofApps.Select(Problems.DescribeDifference));
        }

        if (owed is not [])
        {
            var isAsked = owed.TrueForAll(job => facts.Unstated.OfLost(job) == Verdict.Unclear);
            return Problems.DescribeMissing(owed)
                .RestingOn(isAsked ? Problems.DescribeDifference(owed[0]) : null);
        }

        return _doubtful is [var first, ..] && !hasHadTime
            ? Problems.DescribeMissing(_doubtful) with
            {
                AtWorst = Problems.DescribeDifference(first),
            }
            : null;
    }

    private Problem? ExamineRepeats(JobFacts facts, List<Problem?> differences)
    {
        var repeats = GroupRepeats(facts);
        if (repeats[Verdict.Unclear].FirstOrDefault() is { } doubtful)
        {
            differences.Add(Problems.DescribeDifference(doubtful));
            AwaitOnce(doubtful);
        }

        if (repeats[Verdict.Fail].FirstOrDefault() is { } harm)
        {
            var isAsked = facts.Unstated.OfRepeat(harm) == Verdict.Unclear;
            return (Problems.Describe(harm) with { IsFinal = true })
                .RestingOn(isAsked ? Problems.DescribeDifference(harm) : null);
        }

        if (repeats[Verdict.Open].FirstOrDefault() is not { } running)
        {
            return null;
        }

        // The verdict comes with the end of the second run, long after that of the first.
        if (running.Second.Task is { } second && _awaited?.Contains(second) is false)
        {
            _awaited.Add(second);
        }

        return Problems.Describe(running) with { Kind = ProblemKind.WorkTwice };
    }

    /// <summary>What follows a second run may show that the jobs are not periodic.</summary>
    private void AwaitOnce(JobRepeat repeat)
    {
        if (!_awaitsRepeat && _awaited is not null && repeat.Second.Task is { } task)
        {
            _awaitsRepeat = true;
            _awaited.Add(task);
        }
    }

    private ILookup<Verdict, JobRepeat> GroupRepeats(JobFacts facts) => RepeatsSince
        .ToLookup(repeat => facts.OfRepeat(repeat) switch
        {
            // A second run long after the recovery, as of an hourly job, is not due to the failure.
            Verdict.Unclear when repeat.At > _watchedUntil => Verdict.Pass,
            Verdict.Open when CannotEnd(repeat) => Verdict.Fail,
            var verdict => verdict,
        });

    /// <summary>Whether no end of a run will show in time that a copy was speculative.</summary>
    private bool CannotEnd(JobRepeat repeat) =>
        repeat is { Kind: RepeatKind.Copy, IsOnNewStream: true, Second.Task: { } copy }
        && !EndsInTime(copy);

    /// <summary>A retry that is still starting is no recovery, since it may fail, too.</summary>
    private Problem? FindStartingRetry(TaskSurvey tasks)
    {
        var account = Account;
        var retry = _design.RetriesJobs is false ? null : tasks.Jobs.Find(IsStartingRetry);
        return retry is null ? null : ServiceJudge.Changing(retry);

        bool IsStartingRetry(ClusterTask task) => Steadiness.IsBusy(task)
            && account.FindLaunch(task.Id) is { IsRetry: true, Job: { Finishes: 0, Width: 1 } };
    }
}
