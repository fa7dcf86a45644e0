namespace MesosMock.Observing.Judging;

/// <summary>Checks that new jobs go on after a failure, as many at a time as before. Another
/// failure needs another instance.</summary>
/// <param name="account">The framework's jobs.</param>
/// <param name="pace">Their pace before the failure.</param>
/// <param name="observers">The cluster's observers.</param>
internal sealed class FlowJudge(JobAccount account, JobPace pace, Observers observers)
{
    // An app has this many of its pauses to show its pace.
    private const int PausesMax = 3;

    private readonly List<JobSchedule> _ofApps =
        account.Flow.Schedules.FindRegular(observers.Cluster.Now, isEven: pace.Level > 0);

    // The apps among them that have not shown their pace since the mending.
    private List<JobSchedule> _openApps = [];

    // When the framework had mended the failure's newest step; null until then.
    private (Instant At, bool HadJobs)? _mended;
    private TimeSpan _waited;
    private bool _isProven;
    private bool _isGivenUp;

    /// <summary>False if only a statement says that the jobs have a flow.</summary>
    public bool HasPace => pace.Usual > TimeSpan.Zero;

    /// <summary>Whether the verdict waits for further jobs.</summary>
    public bool IsWaiting => _mended is not null && IsOpen;

    /// <summary>Whether the jobs have yet to show if they go on.</summary>
    public bool IsOpen => !_isProven && !_isGivenUp && Difference is null;

    /// <summary>Whether a pass has not seen the jobs go on.</summary>
    public bool IsUnverified => !_isProven && Difference is null;

    /// <summary>How the flow differs from before; null for not at all, or not yet.</summary>
    public Problem? Difference { get; private set; }

    private TimeSpan Patience => _openApps.Select(PatienceOf).Append(PatienceOf(pace)).Max();

    private JobSchedules Schedules => account.Flow.Schedules;

    private IClusterFacts Cluster => observers.Cluster;

    /// <returns>Null if new jobs had no flow before a failure, and the user has stated none.
    /// </returns>
    public static FlowJudge? Begin(JobAccount account, FrameworkDesign design, Observers observers)
    {
        var now = observers.Cluster.Now;
        var speed = observers.Cluster.Clock.Speed;
        if (account.Flow.FindPace(until: now) is { } pace
            && now - pace.BeganAt < pace.FindPatience(account.RunTime, speed))
        {
            return new(account, pace, observers);
        }

        // A stated flow whose pace is not known has the whole time limit for its next job.
        var gap = (design.Timeout ?? Steadiness.RecoveryTimeout) / 2 * speed;
        return account.Flow is { Newest: { } job, BeganAt: { } beganAt }
            && design.Of(account.Flow.AppOf(job)).ConstantFlow is true
            ? new(account, new(job, beganAt, Usual: TimeSpan.Zero, gap, Level: 0), observers)
            : null;
    }

    /// <summary>Whether a statement allows an app's new jobs to stop.</summary>
    public static bool MayRunLow(FrameworkDesign design, string app) =>
        !(design.Of(app).ConstantFlow ?? design.Kind != FrameworkKind.Batch);

    /// <summary>The failure has taken a step, so the jobs must go on after that, too.</summary>
    public void OnStep()
    {
        _mended = null;
        _openApps = [.. _ofApps];
        _waited = TimeSpan.Zero;
        _isProven = false;
        _isGivenUp = false;
    }

    public void OnHealthy() => _mended ??= (Cluster.Now, account.RunningTasks > 0);

    /// <param name="framework">The framework.</param>
    /// <param name="design">What the user has stated.</param>
    /// <param name="passed">The time since the last call in which the framework could act.</param>
    public void Update(Framework framework, FrameworkDesign design, TimeSpan passed)
    {
        if (_mended is not var (since, hadJobs) || _isProven)
        {
            return;
        }

        var most = account.Flow.FindMostSince(since, needsFinish: hadJobs);
        var app = account.Flow.AppOf(pace.Newest);
        var flows = MayRunLow(design, app) || most >= pace.Level;
        var limit = design.Timeout ?? Steadiness.RecoveryTimeout;
        _openApps.RemoveAll(one => MayRunLow(design, one.App) || KeepsPace(one, since, limit));
        _isProven = flows && _openApps is [];
        if (_isProven)
        {
            Difference = null;
            return;
        }

        _waited += observers.TimeLimits.AreOff ? TimeSpan.Zero : passed;
        _isGivenUp |= Patience > limit + design.CalmTime;
        if (!IsWaiting || _waited < Durations.Min(Patience, limit))
        {
            return;
        }

        // The mock may keep all jobs running, or have no room for more.
        var isBusy = account.RunningTasks >= Math.Max(pace.Level, 1)
            && !account.Flow.HasFinishSince(since);
        _isGivenUp = isBusy || FindObstacle(framework, since) is not null;
        Difference = (_isGivenUp, flows) switch
        {
            (true, _) => null,
            (_, true) => Describe(framework.Info.Name, _openApps[0], since),
            _ => Describe(framework.Info.Name, app, most),
        };
    }

    private Doubt? FindObstacle(Framework framework, Instant since)
    {
        var obstacles = new Obstacles(framework, observers) { Since = since };
        var sample = framework.ListedTasks.Where(task => task.Info.Name == pace.Newest).Take(1);
        var tasks = new TaskSurvey(framework, Cluster, isService: _ => false);

        return obstacles.Find(new(ProblemKind.NoTask, framework.Info.Name), tasks, sample.ToList);
    }

    private TimeSpan PatienceOf(JobPace any) =>
        any.FindPatience(account.RunTime, Cluster.Clock.Speed) / Cluster.Clock.Speed;

    private TimeSpan PatienceOf(JobSchedule app) =>
        _mended is var (since, _) && Schedules.HasBegunSince(since, app)
            ? (PausesMax * app.Pace.Gap / Cluster.Clock.Speed) + JobFlow.FollowingTime
            : PatienceOf(app.Pace);

    /// <summary>One job must do if the time limit is too short to see a pace.</summary>
    private bool KeepsPace(JobSchedule app, Instant since, TimeSpan limit) =>
        Schedules.HasBegunSince(since, app)
        && (PatienceOf(app) > limit || Schedules.FindTimePerJob(since, app) / app.Pace.Usual
            is >= 1 / JobSchedules.Spread and <= JobSchedules.Spread);

    private Problem Describe(string framework, JobSchedule app, Instant since)
    {
        var hasBegun = Schedules.HasBegunSince(since, app);
        return new(hasBegun ? ProblemKind.OtherPace : ProblemKind.JobsStopped, framework)
        {
            App = app.App,
            Detail = app.App,
            Found = (Schedules.FindTimePerJob(since, app) ?? (Cluster.Now - since)).TotalSeconds,
            Expected = app.Pace.Usual.TotalSeconds,
            Question = hasBegun ? Questions.OfPace(app.App) : Questions.OfFlow(app.App),
        };
    }

    private Problem Describe(string framework, string app, int? most)
    {
        var silence = Cluster.Now - (account.Flow.BeganAt ?? pace.BeganAt);
        var problem = new Problem(ProblemKind.JobsStopped, framework)
        {
            App = app,
            Found = silence.TotalSeconds,
            Expected = pace.Usual.TotalSeconds,
            Question = Questions.OfFlow(app),
        };

        return most is { } count && account.RunningTasks > 0
            ? problem with { Kind = ProblemKind.FewerJobs, Found = count, Expected = pace.Level }
            : problem;
    }
}
