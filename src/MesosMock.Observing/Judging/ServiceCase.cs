using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>What holds for all differences of one framework at one poll.</summary>
/// <param name="Baseline">The earlier moment.</param>
/// <param name="Design">What the user has stated.</param>
/// <param name="Framework">The framework.</param>
/// <param name="Cluster">The cluster.</param>
internal sealed record ServiceFacts(
    ServiceBaseline Baseline, FrameworkDesign Design, Framework Framework, IClusterFacts Cluster)
{
    public required JudgeSettings Settings { get; init; }

    /// <summary>Tells services from jobs.</summary>
    public required Func<ClusterTask, bool> IsService { get; init; }

    /// <summary>Whether a condition or a probe says which tasks must run.</summary>
    public bool HasStatedHealth { get; init; }

    /// <summary>How many services of all apps run.</summary>
    public int Running { get; init; }

    /// <summary>The kills of each app without a gang of its own; null until a row needs them.
    /// </summary>
    public List<int>? SharedKills { get; set; }

    public ServiceAccount Account => Baseline.Account;

    /// <summary>How many tasks a failure has hit since the baseline.</summary>
    public long Hits => Account.Hits - Baseline.Hits;

    public TimeSpan LearningTime => Steadiness.LearningTime * Cluster.Clock.Speed;

    /// <summary>The apps of which it has restarted a healthy task without a failure.</summary>
    public HashSet<string> RestartedApps => field ??=
    [
        .. Account.Kills
            .Where(kill => kill is { IsAmidFailure: false, WasStuck: false }
                && (kill.Task.IsReplaced || kill.Copy?.Older == kill.Task))
            .Select(kill => kill.Task.App),
    ];

    /// <summary>The copies of healthy tasks since the baseline, by their apps.</summary>
    public ILookup<string, ServiceCopy> Copies => field ??= Account.Copies
        .Where(copy => !copy.IsReturn && copy.From >= Baseline.At)
        .ToLookup(copy => copy.Older.App);

    /// <summary>An app that has long had its tasks does not start because another one does.
    /// </summary>
    public bool MayBeStarting(AppState app) => Baseline.MayGrow
        && (Baseline.Apps.Count == 1 || app.Before.Tasks is not [.., var newest]
            || Baseline.At - newest.LaunchedAt < 2 * LearningTime);

    /// <summary>Whether a task had not run yet at the baseline.</summary>
    public bool IsNew(ClusterTask task) =>
        task.LaunchedAt >= Baseline.At || !(task.RanAt <= Baseline.At);

    /// <summary>Whether the framework restarts healthy tasks of an app by design.</summary>
    public bool MayRestart(AppState app, AppDesign stated) =>
        Settings.MayReplaceTasks
        || (stated.ReplacesHealthyTasks ?? RestartedApps.Contains(app.Name));
}

/// <summary>One difference, with the conditions and the problems that the rows of
/// <see cref="ServiceRules"/> are made of.</summary>
/// <param name="Difference">The difference.</param>
/// <param name="Stated">The keys of its app.</param>
/// <param name="Facts">The framework and its baseline.</param>
internal sealed record ServiceCase(
    ServiceDifference Difference, AppDesign Stated, ServiceFacts Facts)
{
    private const int NamesMax = 20;

    public AppState App => Difference.App;

    public IReadOnlyList<ClusterTask> Tasks => Difference.Tasks;

    public ServiceCopy Copy => Difference.Copy!; // only the rows for copies ask

    public AppKills Kills => field ??= new(this);

    public bool HasStatedHealth => Facts.HasStatedHealth;

    public bool MayRestart => Facts.MayRestart(App, Stated);

    /// <summary>Whether a statement allows the kills and copies that fill the account.</summary>
    public bool MayRestartAllKilled =>
        Facts.Account.FullApps.All(app => Facts.Design.Of(app).ReplacesHealthyTasks is true);

    // ---- the number of tasks ----

    public bool IsNumberStated => Stated.Replicas is not null || Facts.Design.Replicas is not null;

    /// <summary>The total of <c>replicas</c> decides alone if it is below that of the baseline, or
    /// if other work may follow a task that has finished.</summary>
    public bool IsLeftToTotal => Facts.Design.Replicas is { } total
        && (total < Baseline.Replicas
            || App.Before.Tasks.Count(task => task.State == TaskState.Finished) >= App.Lack);

    public bool MayHaveMore =>
        HasStatedHealth || Baseline.MayGrow || Facts.Running <= Facts.Design.Replicas;

    public bool StaysOnEachAgent =>
        App.Before.IsOnEachAgent && App.IsOnEach(Facts.Cluster.AgentTable.All);

    public bool HasShrunkByKills
    {
        get
        {
            // A gang kills its other tasks to launch all of them again.
            var isKillLast = App.Kills is [.., var last] && !last.Task.IsReplaced
                && App.Lost.TrueForAll(task => task.OverAt <= last.At);

            // Among equal tasks, the replacement of a later loss may seem to be a killed task's.
            var isAsAfterKill =
                App.Kills is not [] && Facts.Account.CountAfterKill(App.Name) == App.Live.Count;
            var hasOtherTasks = App.Live is not []
                || (App.Lost is [] && Facts.Framework.Tasks.Any(Steadiness.IsLive));

            // A pool that works on demand has replaced what it lost, and keeps killing new tasks.
            var isOnDemand = App.Lost is [] && App.Kills.Count(kill => Facts.IsNew(kill.Task)) > 1;
            return (isOnDemand || ((isKillLast || isAsAfterKill) && hasOtherTasks))
                && Stated.GangSize is not > 1;
        }
    }

    /// <summary>No sign need link a lost task to its replacement: its name may have its host in it.
    /// </summary>
    public bool IsSurplusOfReturns
    {
        get
        {
            var back = App.Live.FindAll(task => ServiceDifferences.HasComeBack(task)
                && task.OverAt >= Baseline.At && !task.IsReplaced);
            var lostAt = back.Min(task => task.OverAt);
            var backAt = back.Max(task => Facts.Account.FindCopy(task)?.From);
            var launches = App.Live.Count(task => task.Replaces is null
                && task.LaunchedAt >= lostAt && task.LaunchedAt <= backAt);
            var surplus = App.Running - App.Wanted.Most;
            return !StaysOnEachAgent && surplus <= Math.Min(back.Count, launches);
        }
    }

    // ---- copies ----

    public bool MayRunTwice
    {
        get
        {
            var isRestart = Stated.ReplacesHealthyTasks is true && !Facts.IsNew(Tasks[0]);
            var isFree = HasStatedHealth
                && (Baseline.Replicas <= 1 || !Tasks[^1].Marks.IsLaunchedAmidFailure || isRestart);
            var mayGrow = Facts.MayBeStarting(App) || Baseline.Replicas < Facts.Design.Replicas;
            return isFree || MayHaveSeveral || (!App.Before.HasOwnNames && mayGrow);
        }
    }

    /// <summary>Whether the framework may have adopted both tasks, or had no time to kill one.
    /// </summary>
    public bool WasNoCopy => (Copy.Newer?.Replaces is not { IsCertain: true } && !Copy.WasSurplus)
        || Copy.HasOnlySeemedLost || Copy.Length < ServiceCopy.KillTime;

    /// <summary>A task that was only unreachable again may have got its KILL since, and a fault may
    /// have refused or lost a KILL.</summary>
    public bool WasCopyKilled => Copy.IsEndedByKill || Copy.Older.IsKillAsked
        || Facts.Cluster.Faults.Rules.Any(rule => rule.Definition.Target == FaultTargetKind.Call
            && rule.LastFiredAt >= Copy.From
            && rule.LastFiredAt - Copy.From < ServiceCopy.KillTime);

    public bool HasCopyLasted => Copy.Length > Limits.TimeForPass(Facts.Design);

    public bool IsOnlyInterrupted =>
        Facts.Hits == 0 && Facts.Account.FindInterruption(Facts.Cluster) >= Baseline.At;

    public bool MayBeStartingReplicas => !App.Before.HasOwnNames && Baseline.MayGrow;

    public bool IsCopyExplained
    {
        get
        {
            var isNextReplica = MayHaveSeveral
                || (MayBeStartingReplicas && (!IsOnlyInterrupted || Baseline.Apps.Count == 1));
            var mayBeUnaware = Facts.IsNew(Tasks[0]) && Copy.MayBeUnaware
                && !(MayBeStartingReplicas && Copy.Length is null);
            return !Tasks[1].Marks.IsLaunchedAmidFailure || isNextReplica || mayBeUnaware;
        }
    }

    public bool IsCopyOfGang => Stated.GangSize > 1 && Tasks[0].IsKillAsked
        && Facts.Hits * (Stated.GangSize - 1) >= Facts.Copies[App.Name].Count();

    // ---- versions ----

    public bool MayDiffer => Stated.Versions == AppVersions.Mixed || (Stated.Versions is null
        && (HasStatedHealth
            || (Difference.Path == TaskFields.Name && Stated.Replicas?.Varies is true)));

    public bool MayUpgrade
    {
        get
        {
            var isOwnChange = Difference.Path is null || App.Before.Upgrade is not null
                || App.Before.JustKilled is not []
                || !Tasks.Any(task => task.Marks.IsLaunchedAmidFailure);
            var isRestart = Stated.ReplacesHealthyTasks is true && App.Kills is not [];
            return Difference.Other is null && (Stated.Versions == AppVersions.Rolling
                || (Stated.Versions is null && (isOwnChange || isRestart)));
        }
    }

    public bool IsUpgrading => MayUpgrade || Difference.Path is null;

    public bool IsUpgradeOver => Tasks.Count == App.Live.Count
        || (App.Before.Upgrade is { } upgrade && !App.Live.Exists(upgrade.IsOld));

    // ---- state ----

    /// <summary>An agent that is replaced and still the newest on its disk has lost that disk.
    /// </summary>
    public bool IsDataGone => Home.IsReplaced || IsGivenUp(Home) || IsGivenUp(Other.Agent);

    /// <summary>A task is also moved from an agent that is drained, or by a KILL of its own.
    /// </summary>
    public bool WasHomeAway => !Home.IsOfferable || Home != Other.Agent
        || Home.ReregisteredAt >= Baseline.At || Other.Kill is not null || Other.IsKillAsked;

    private ServiceBaseline Baseline => Facts.Baseline;

    private ClusterTask Other => Difference.Other!; // only the rows for moves ask

    private Agent Home => Other.Agent.Host.Agent;

    private bool MayHaveSeveral =>
        App.Before.Tasks.Count <= 1 && Stated.Replicas is { Count: not (0 or 1), IsFixed: false };

    public Problem Describe(ProblemKind kind) => Describe(kind, Tasks);

    public Problem Describe(ProblemKind kind, IEnumerable<ClusterTask> tasks) =>
        new Problem(kind, Facts.Framework.Info.Name) { App = App.Name }
            .About([.. tasks.Take(NamesMax).Select(task => task.Label)]);

    public Problem Lack(ProblemKind kind) => Describe(kind, []) with
    {
        Found = App.Wanted.Least - App.Lack,
        Expected = App.Wanted.Least,
    };

    public Problem Surplus(ProblemKind kind) => Describe(kind, []) with
    {
        Found = App.Running,
        Expected = App.Wanted.Most,
        Detail = kind == ProblemKind.TooManyTasks && App.Running < Facts.Running ? App.Name : "",
    };

    public Problem Timed(ProblemKind kind) =>
        Describe(kind, []) with { Found = Difference.Time.TotalSeconds };

    public Problem AskOfScaling(Problem count) => count with
    {
        Question = Questions.OfScaling(App.Name, (int)count.Expected, now: (int)count.Found),
    };

    public Problem AskOfDaemon(Problem count) =>
        count with { Question = Questions.OfDaemon(App.Name, (int)count.Expected) };

    public Problem DescribeCopy(ProblemKind kind) =>
        Describe(kind, [Copy.Older]) with { Found = Copy.Length.GetValueOrDefault().TotalSeconds };

    public Problem DescribeUnhealthy() =>
        Describe(ProblemKind.TaskUnhealthy) with { Found = Tasks.Count };

    public Problem DescribeUpgrade() => Describe(ProblemKind.UpgradeUnfinished, []) with
    {
        Found = App.Live.Count - Tasks.Count,
        Expected = App.Live.Count,
    };

    public Problem DescribeChange()
    {
        var task = Tasks[0];
        var old = App.Before.Tasks.Find(one => one.Replica == task.Replica)
            ?? App.Lost.Concat(App.Before.Tasks).FirstOrDefault();
        var path = Difference.Path ?? "";
        return Describe(ProblemKind.VersionChanged, [task]) with
        {
            Detail = Difference.Other is { } owner
                ? DifferenceText.OfTakenValue(path, owner)
                : DifferenceText.OfChange(path, task, old),
        };
    }

    public Problem DescribeMove(ProblemKind kind) =>
        Describe(kind) with { Detail = SelectorMatcher.ShortIdOf(Home) };

    public Problem DescribeLeak() => Describe(ProblemKind.ReservationLeaked) with
    {
        Detail = DifferenceText.Of(Difference.Leak!), // only the row for leaks asks
    };

    private static bool IsGivenUp(Agent agent) =>
        agent is { Status: AgentStatus.Gone } or { Drain.MarkGone: true };
}
