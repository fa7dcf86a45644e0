using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>One framework's line on the board, such as "2/3 services, web-1 missing for 32 s". The
/// problem comes from the first of three judges that has one: the judge of a failed story, the
/// judge of the open stories, and the line's own judge for the time between stories. The line gives
/// no verdict. But it measures the problem's age, and turns red when it is too late for a
/// pass.</summary>
internal sealed class HealthLine(Framework first, Observers observers)
{
    // How long the line says "recovered in 2.5 s", in real time.
    private static readonly TimeSpan RecoveryShownFor = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan RecoveryMin = TimeSpan.FromMilliseconds(100);

    // After this time the line asks whether a silent framework is in a debugger.
    private static readonly TimeSpan SilenceMin = TimeSpan.FromSeconds(5);

    // The judge of a failed story. If web-1 was never replaced, the next story expects only the two
    // tasks that are left. This judge still expects three, so the line keeps saying "web-1
    // missing".
    private Judge? _failed;
    private (Judge Judge, TimeSpan? TimeLeft)? _ofStories;
    private Judge? _own;

    // Each further failure restarts the time limit. Under a ratio, "fails in 1:58" would keep
    // jumping back to 2:00, so the line notes each restart and hides the countdown for a while.
    private (Judge? Judge, TimeSpan? TimeLeft) _lastLimit;
    private TimeSpan _limitRestartedAt;

    // Whether a task or the stream was lost while no story was open. The line's own judge then
    // reads two tasks of three as "1 missing", and not as a framework that has scaled down.
    private bool _isOwnDisturbed;
    private (long Launches, int Tasks, string? Stream) _polledFor;

    // A judge that begins right after a failure has no calm time in which to learn this.
    private bool _holdsOffers;

    private (Poll? Poll, TaskCopy[] Tasks) _copies = (null, []);
    private AskedDifferences? _asked;
    private Trouble? _trouble;
    private long _failuresWhenSteady;
    private (TimeSpan Took, Instant At, TimeSpan RealAt)? _recovery;

    /// <summary>The newest record of the framework, under its newest id.</summary>
    public Framework Framework { get; set; } = first;

    /// <inheritdoc cref="FrameworkHealth.Failures"/>
    public long Failures { get; set; }

    public bool IsUnjudged => ChooseJudge() is null;

    /// <summary>Whether the master has removed the framework, and no story is about it.</summary>
    public bool IsOver => Framework.UnregisteredAt is not null && _ofStories is null;

    /// <summary>Whether a story waits for the framework to mend something, and nothing keeps it
    /// from that.</summary>
    public bool OwesRecovery =>
        _ofStories?.Judge is { } judge && Recovery.IsOwed(ProblemOf(judge), judge.Doubt);

    /// <summary>The problem that keeps the stories open, and why the framework may not be to blame.
    /// Null until it has lasted longer than a replacement usually takes.</summary>
    public OngoingFailures? Lasting =>
        _ofStories?.Judge is { } judge && ProblemOrSuspicionOf(judge) is { } problem
        && Age >= OngoingFailures.UsualGap
            ? new(problem, judge.Doubt)
            : null;

    /// <summary>The age of the present problem, in the framework's real time.</summary>
    private TimeSpan? Age => (Cluster.Now - _trouble?.ProblemSince) / Cluster.Clock.Speed;

    private TimeSpan RealNow => observers.RealTime.Now;

    private IClusterFacts Cluster => observers.Cluster;

    public void OnStoryPoll(Judge judge, Judgement judgement)
    {
        _holdsOffers |= judge.Answers.HoldsOffers;
        if (judge == _lastLimit.Judge && judgement.TimeLeft > _lastLimit.TimeLeft)
        {
            _limitRestartedAt = RealNow;
        }

        _lastLimit = judgement.TimeLeft is null ? _lastLimit : (judge, judgement.TimeLeft);

        // A framework with a new id has a judge for each id.
        if (_ofStories is not { } other || ProblemOf(other.Judge) is null)
        {
            _ofStories = (judge, judgement.TimeLeft);
        }

        // "job-1 ran again" never ends, so it would hide that the next failure has lost job-2.
        if (_failed != judge && _failed?.Jobs.Harm is not null)
        {
            _failed = null;
        }

        if (judgement.Verdict == Verdict.Fail)
        {
            _failed ??= judge;
        }

        // The line goes on showing an unhealthy task, and so sees when that really recovers.
        if (judgement.Difference is { IsOnlySlow: false } && judge.Unhealthy is null)
        {
            _trouble?.GiveUp();
        }

        if (!_isOwnDisturbed)
        {
            _own = null;
        }
    }

    public void OnStoriesOver() => _ofStories = null;

    /// <summary>Polls the judges that the stories do not poll.</summary>
    /// <param name="isTested">Whether the user's statements are about this framework.</param>
    /// <param name="isSmall">Whether the cluster has few enough tasks for a census.</param>
    public void Poll(bool isTested, bool isSmall)
    {
        if (_failed is { } failed && failed != _ofStories?.Judge)
        {
            Poll(failed);
        }

        ForgetMendedFailure();
        if (_failed is not null && !_isOwnDisturbed)
        {
            // It would learn the failure as the normal state, and later miss the second web-1.
            _own = null;
        }
        else if (_ofStories is null || _isOwnDisturbed)
        {
            PollOwnJudge(isTested, isSmall);
        }

        _asked = AskedDifferences.Find(Framework, observers);
        Follow(Cluster.Now);
    }

    /// <summary>Notes when a problem begins, changes and ends.</summary>
    /// <param name="changedAt">When tasks or streams last changed.</param>
    public void Follow(Instant changedAt)
    {
        ForgetMendedFailure();
        if (ChooseJudge() is not { } judge)
        {
            return;
        }

        if (ProblemOrSuspicionOf(judge) is { } problem)
        {
            _trouble ??= new Trouble(changedAt);

            // If the user restarts the framework by hand, the line must not say "recovered"
            // afterwards.
            var isFailure = judge != _own || (_isOwnDisturbed && problem.Damage != Damage.Dead);
            _trouble.Add(problem, judge, isHarm: isFailure && !problem.EndsByItself, changedAt);
            _trouble.BlamedSince = judge.Doubt is null ? _trouble.BlamedSince ?? RealNow : null;
        }
        else
        {
            NoteRecovery(changedAt);
            _trouble = null;
            _failuresWhenSteady = Failures;
        }
    }

    /// <summary>The judge sees only tasks, so it finds nothing wrong with a framework that cannot
    /// launch its first one.</summary>
    public FrameworkHealth Describe()
    {
        var health = DescribeWork();
        var isSteady = health.State == HealthState.Steady;
        if (health.State != HealthState.Gone
            && observers.FindRefusals(Framework)?.Current is { } refusal)
        {
            return health with
            {
                State = HealthState.Failing,
                Refusal = refusal,
                Since = isSteady ? refusal.At : health.Since,
                RecoveredIn = null,
            };
        }

        return isSteady && health.HasNeverCalled
            ? health with { State = HealthState.Recovering, Since = Framework.RegisteredAt }
            : health;
    }

    private FrameworkHealth DescribeWork()
    {
        var judge = ChooseJudge()!; // HealthLines has polled a line without a judge
        var problem = ProblemOrSuspicionOf(judge);
        var isGone = problem is null ? !Framework.IsConnected : IsOwnWill(judge, problem);
        var copies = FindCopies(judge);
        var (running, expected) = CountServices(judge, problem);
        var distinct = running - copies.Length + copies.DistinctBy(copy => copy.Work).Count();
        if (problem is { Kind: ProblemKind.WorkTwice } && distinct < expected)
        {
            // If web-1 runs twice and web-2 is missing, the line says 2/3 and not 3/3.
            running = distinct;
        }

        var health = new FrameworkHealth(Framework.Id, Framework.Info.Name, HealthState.Steady)
        {
            Running = running + copies.Count(copy => copy.Framework != judge.Framework.Id),
            Unconfirmed = Math.Min(running, judge.Unconfirmed),
            Expected = expected,
            Copies = copies,
            Jobs = observers.Jobs.Describe(Framework.Id),
            Failures = Failures,
            IsHealthStated = judge.HasStatedHealth,
        };
        if (isGone && DescribeEnd(judge) is { } end)
        {
            return health with { State = HealthState.Gone, Problem = end };
        }

        health = WithSilence(health, problem) with { Pace = DescribePace(judge) };
        if (problem is null)
        {
            return _asked?.AddTo(health) ?? health with { RecoveredIn = FindRecoveryTime() };
        }

        var stories = observers.Stories;
        var hasFailed = HasFailedStory(judge, problem);
        var hasCountdown = judge == _ofStories?.Judge && judge != _failed && !hasFailed
            && stories.HasUnfailedStory;
        var timeLeft = hasCountdown
            ? observers.Cut(_ofStories?.TimeLeft, name => name == Framework.Info.Name)
            : null;
        var isFailing = hasFailed || IsPastPass(problem, judge.Jobs);
        return health with
        {
            State = isFailing ? HealthState.Failing : HealthState.Recovering,
            Problem = problem,
            Doubt = judge.Doubt,
            DetectedAt = OutageDetection.Find(judge.Doubt, Cluster),
            Since = FindStart(problem),
            TimeLeft = timeLeft,
            IsRoutine = stories.KeepsFailing && IsRoutine(timeLeft),
        };
    }

    /// <summary>Other problems may hide an unacknowledged update for a while, so its age is the
    /// time for which its agent has waited.</summary>
    private Instant FindStart(Problem problem)
    {
        var unacknowledged = problem.Kind == ProblemKind.UpdateUnacknowledged
            ? Cluster.PendingStatuses.Views.FirstOrDefault(one => one.FrameworkId == Framework.Id)
            : null;
        return unacknowledged?.Since ?? _trouble?.ProblemSince ?? Cluster.Now;
    }

    private PaceView? DescribePace(Judge judge)
    {
        var account = observers.Jobs.Of(Framework);
        if (judge.HasEnded || Framework.UnregisteredAt is not null
            || account.Flow.FindPace(until: Cluster.Now) is not { } pace)
        {
            return null;
        }

        var pause = Cluster.Now - (account.Flow.BeganAt ?? pace.BeganAt);
        if (pause < pace.FindPatience(account.RunTime, Cluster.Clock.Speed))
        {
            return new(pace.Usual);
        }

        return new(pace.Usual)
        {
            StoppedFor = TimeSpan.FromSeconds(Math.Floor(pause.TotalSeconds)),
            IsWarning = !FlowJudge.MayRunLow(judge.Design, account.Flow.AppOf(pace.Newest)),
        };
    }

    /// <summary>One failure may bring several problems, such as a lost task and later its stray.
    /// Its story has one time for it, which the line repeats.</summary>
    /// <returns>Null unless the framework has recovered lately.</returns>
    private TimeSpan? FindRecoveryTime()
    {
        if (_recovery is not { } recovery || RealNow - recovery.RealAt >= RecoveryShownFor)
        {
            return null;
        }

        var stories = observers.Stories;
        var times = stories.Drafts
            .Where(story => story.IsAbout(Framework.Info.Name, recovery.At))
            .Select(story => story.End.TimeToRecover);
        var ofStory = stories.KeepsFailing ? null : times.LastOrDefault(time => time is not null);
        return ofStory ?? recovery.Took;
    }

    /// <summary>The line turns green as soon as the last task runs again, without the calm time
    /// that a test waits for.</summary>
    private static Problem? WithoutCalm(Problem? problem) =>
        problem is { Kind: ProblemKind.RecentChange } ? null : problem;

    /// <summary>Whether to hide "fails in 1:58" under a ratio, where some task is nearly always
    /// missing. It is hidden while the problem or the time limit is new, unless the limit is nearly
    /// over.</summary>
    private bool IsRoutine(TimeSpan? timeLeft)
    {
        var usual = OngoingFailures.UsualGap;
        var isLimitNew = timeLeft is not null && RealNow - _limitRestartedAt < usual;
        return (Age < usual || isLimitNew) && !(timeLeft < usual);
    }

    private FrameworkHealth WithSilence(FrameworkHealth health, Problem? problem)
    {
        var silence = RealNow - observers.Silences.Find(Framework)?.Since;

        // After a refused call, a framework waits for an answer that never comes.
        var isRefused = observers.FindRefusals(Framework) is { IsLastCallRefused: true };
        var silentFor = silence >= SilenceMin && !isRefused
            ? TimeSpan.FromSeconds(Math.Floor(silence.Value.TotalSeconds))
            : (TimeSpan?)null;
        var isStopped = observers.Scheduler.View is { IsSuspended: true }
            && observers.Scheduler.Name == Framework.Info.Name;
        var staysAway = problem is { Kind: ProblemKind.NotSubscribed } && OwesRecovery
            && RealNow - _trouble?.BlamedSince >= SilenceMin;
        var hasNeverCalled = silentFor is not null && !isStopped
            && observers.Silences.IsSilentFromStart(Framework);
        return health with
        {
            SilentFor = silentFor,
            HasNeverCalled = hasNeverCalled,
            IsProcessStopped = isStopped,
            MayTurnLimitsOff = (isStopped || staysAway || silentFor is not null)
                && !hasNeverCalled
                && observers.TimeLimits is { AreOff: false, AreEnforced: false },
        };
    }

    /// <summary>Lists the copies once for each poll. In a large cluster, the console draws many
    /// frames between two polls.</summary>
    private TaskCopy[] FindCopies(Judge judge)
    {
        if (!ReferenceEquals(_copies.Poll, judge.History.Last))
        {
            _copies = (judge.History.Last, TaskCopies.List(judge, Framework));
        }

        return _copies.Tasks;
    }

    /// <summary>If the framework has killed a healthy task and launched it again, the line shows
    /// that kill only while the story is open.</summary>
    private Problem? ProblemOf(Judge judge) => WithoutCalm(judge.PresentProblem)
        ?? (judge == _ofStories?.Judge ? WithoutCalm(judge.Problem) : null);

    /// <summary>The line also shows a task that was unhealthy before the failure.</summary>
    private Problem? ProblemOrSuspicionOf(Judge judge)
    {
        var unhealthy =
            judge is { HasStatedHealth: false, Steady: not null } ? judge.Unhealthy : null;

        return ProblemOf(judge)
            ?? (unhealthy is null ? null : unhealthy with { AtWorst = unhealthy });
    }

    private Judge? ChooseJudge()
    {
        Judge?[] judges = [_failed, _ofStories?.Judge, _own];
        var present = judges.OfType<Judge>();
        return present.FirstOrDefault(judge => ProblemOf(judge) is not null)
            ?? _ofStories?.Judge ?? _own;
    }

    /// <summary>A judge of an earlier id matters only while that id has tasks.</summary>
    private bool IsOutdated(Judge judge) => judge.Framework.Id != Framework.Id
        && !judge.Framework.Tasks.Any(Steadiness.IsLive);

    private void ForgetMendedFailure()
    {
        if (_failed is { } failed && (ProblemOf(failed) is null || IsOutdated(failed)))
        {
            _failed = null;
        }
    }

    private void NoteRecovery(Instant changedAt)
    {
        // In a large cluster, a task may be lost and replaced between two polls.
        if (_trouble is not { } ended || !(ended.IsHarm || Failures != _failuresWhenSteady))
        {
            return;
        }

        // Under a ratio, one task or another may be missing for an hour. "recovered in" then gives
        // the time of the last problem, not the hour.
        var began = observers.Stories.KeepsFailing ? ended.ProblemSince : ended.Began;
        var took = Durations.Max(changedAt - began, ended.ProblemSince - began);
        if (ended.IsPastMending)
        {
            _recovery = null;
        }
        else if (took >= RecoveryMin)
        {
            // A returned copy that is killed at once must not turn "recovered in 4.0 s" into
            // "recovered in 0.0 s".
            _recovery = (took, Cluster.Now, RealNow);
        }
    }

    private void PollOwnJudge(bool isTested, bool isSmall)
    {
        // A poll of 200,000 tasks stops the cluster for most of a second.
        var state = (Framework.Launches, Framework.Tasks.Count, Framework.StreamId);
        var isUnchanged = state == _polledFor
            && _own is { HasStatedHealth: false } idle && ProblemOrSuspicionOf(idle) is null;
        if (!isSmall && isUnchanged)
        {
            return;
        }

        _polledFor = state;
        var settings = new JudgeSettings
        {
            IsBystander = !isTested,
            IgnoresJobs = true,
            MayReplaceTasks = true,
            OnlyWatches = true,
        };
        if (_own is null || _own.Expected != settings || IsOutdated(_own))
        {
            _own = BeginJudge(settings, isSmall);
            _isOwnDisturbed = false;
        }
        else
        {
            Poll(_own);
        }

        var problem = ProblemOf(_own);
        var hasMetFailure = problem is { Damage: Damage.Dead } || _own.HasMetFailure;
        _isOwnDisturbed = problem is not null && (_isOwnDisturbed || hasMetFailure);

        // Without a failure, the framework may run other tasks and call more often as it likes.
        var isChoice = problem is { Guess: Guess.SameTasks } or { Kind: ProblemKind.CallFlood };
        if ((isChoice || _own.Differences is not [] || problem is { AtWorst: not null })
            && !_isOwnDisturbed)
        {
            _own = BeginJudge(settings, isSmall);
        }
    }

    private Judge BeginJudge(JudgeSettings settings, bool isSmall)
    {
        var judge = new Judge(Framework, settings, observers, new HealthHistory());
        judge.Answers.HoldsOffers = _holdsOffers;
        judge.AssumeBaseline(learnsWork: isSmall);
        Poll(judge);
        return judge;
    }

    private void Poll(Judge judge)
    {
        judge.Poll(observers.Scheduler.FactsFor(judge));
        _holdsOffers |= judge.Answers.HoldsOffers;
    }

    /// <summary>Without a story, a framework may leave whenever it likes.</summary>
    private bool IsOwnWill(Judge judge, Problem problem) => judge == _own
        && problem is { Kind: ProblemKind.Left } or { Kind: ProblemKind.ProcessEnded, Found: 0 };

    /// <returns>Null if the framework has neither left nor exited.</returns>
    private Problem? DescribeEnd(Judge judge)
    {
        var name = Framework.Info.Name;
        if (observers.Scheduler.FactsFor(judge).ExitCode is { } code)
        {
            return new(ProblemKind.ProcessEnded, name) { Found = code };
        }

        return Framework.HasLeft ? new(ProblemKind.Left, name) : null;
    }

    private (int Running, int Expected) CountServices(Judge judge, Problem? problem)
    {
        var replicas = judge.Steady?.Replicas ?? 0;
        if (problem is { Kind: ProblemKind.WorkMissing } && problem.Found < problem.Expected)
        {
            // Another app's new task must not fill the place of a missing service.
            return ((int)problem.Found, replicas);
        }

        if (problem is not null)
        {
            // With a condition such as "at least 2 run", growing from 3 tasks to 5 is fine. The
            // baseline stays at 3, but the line must not say 5/3.
            var isFree = judge.HasStatedHealth && judge.Design.Replicas is null;

            // The same holds while a framework is still starting its first tasks.
            isFree |= problem.EndsByItself && judge.Steady is { Baseline.MayGrow: true };
            return (judge.Running, isFree ? Math.Max(replicas, judge.Running) : replicas);
        }

        // With many tasks the last poll may be seconds old, while the master's count is current.
        var hasOnlyServices = replicas > Steadiness.CensusTasksMax && !judge.HasJobs;
        var running = hasOnlyServices
            ? Math.Max(judge.Running, Framework.TaskCounts.Tracked(TaskState.Running))
            : judge.Running;
        return (running, running);
    }

    /// <summary>Whether this problem has failed a story, or the linter has failed one since the
    /// problem began.</summary>
    private bool HasFailedStory(Judge judge, Problem problem)
    {
        var mistakes = observers.Stories.Drafts
            .Select(story => story.FindMistakeOf(Framework.Info.Name));
        var hasFailed = judge == _failed || _asked is { HasFailed: true };
        return !problem.EndsByItself && (hasFailed || mistakes.Max() >= _trouble?.ProblemSince);
    }

    private bool IsPastPass(Problem problem, JobJudge jobs)
    {
        if (problem.IsFinal)
        {
            return true;
        }

        var timeForPass = Limits.TimeForPass(Cluster.Options.Design);
        var isQueued = jobs.IsQueued && problem == jobs.Problem;
        return problem.AtWorst is null
            && !isQueued
            && Age >= timeForPass
            && RealNow - _trouble?.BlamedSince >= timeForPass
            && observers.TimeLimits.WereOnFor(timeForPass);
    }
}
