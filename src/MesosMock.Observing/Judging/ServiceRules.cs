using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>What a difference means for a verdict.</summary>
internal enum RulingKind
{
    Pass,

    /// <summary>The framework has recovered, but slowly.</summary>
    Slow,

    /// <summary>It may be a bug or a design.</summary>
    Unclear,

    /// <summary>The same, unless the framework ends it in the time of a pass.</summary>
    UnclearIfItLasts,

    /// <summary>The framework fails unless it ends the difference within the time limit.</summary>
    Owed,
    Fail,
}

/// <param name="Kind">The row's answer.</param>
/// <param name="Problem">The difference as a verdict tells it; null for a pass.</param>
internal sealed record Ruling(RulingKind Kind, Problem? Problem)
{
    public static Ruling Pass { get; } = new(RulingKind.Pass, Problem: null);
}

/// <summary>The one table that rules on each difference of a framework's services. In each method
/// the first row that fits decides, and the last row is never a pass. docs/reference/VERDICTS.md
/// has the same table.</summary>
/// <param name="Baseline">The earlier moment.</param>
/// <param name="Design">What the user has stated.</param>
/// <param name="Framework">The framework.</param>
/// <param name="Cluster">The cluster.</param>
internal sealed record ServiceRules(
    ServiceBaseline Baseline, FrameworkDesign Design, Framework Framework, IClusterFacts Cluster)
{
    private const int NamesMax = 20;

    public required JudgeSettings Settings { get; init; }

    /// <summary>Whether a condition or a probe says which tasks must run.</summary>
    public bool HasStatedHealth { get; init; }

    /// <summary>How many services of all apps run.</summary>
    public int Running { get; init; }

    private ServiceAccount Account => Baseline.Account;

    private long Hits => Account.Hits - Baseline.Hits;

    /// <summary>Whether the framework is known to keep the numbers of the baseline.</summary>
    private bool AreNumbersCertain => Design.Replicas is not null || Settings.HasRunUndisturbed;

    /// <summary>The apps of which it has restarted a healthy task without a failure.</summary>
    private HashSet<string> RestartedApps => field ??=
    [
        .. Account.Kills
            .Where(kill => kill is { IsAmidFailure: false, WasStuck: false }
                && (kill.Task.IsReplaced || kill.Copy?.Older == kill.Task))
            .Select(kill => kill.Task.App),
    ];

    /// <summary>The copies of healthy tasks since the baseline, by their apps.</summary>
    private ILookup<string, ServiceCopy> Copies => field ??= Account.Copies
        .Where(copy => !copy.IsReturn && copy.From >= Baseline.At)
        .ToLookup(copy => copy.Older.App);

    public Ruling Rule(ServiceDifference difference)
    {
        var stated = Design.Of(difference.App.Name);

        return difference.Kind switch
        {
            DifferenceKind.Fewer => OfFewer(difference.App, stated),
            DifferenceKind.More => OfMore(difference.App, stated),
            DifferenceKind.Twice => OfTwice(difference, stated),
            DifferenceKind.Returned => OfReturned(difference),
            DifferenceKind.Copied => OfCopied(difference, stated),
            DifferenceKind.Killed => OfKilled(difference.App, stated),
            DifferenceKind.Changed => OfChanged(difference, stated),
            DifferenceKind.Unhealthy => OfUnhealthy(difference, stated),
            _ when HasStatedHealth || MayRestartAllKilled() => Ruling.Pass,
            _ => new(RulingKind.Unclear, Describe(ProblemKind.AccountFull, difference.App, [])),
        };
    }

    /// <summary>An unreachable task was not replaced in the time of a pass, and has come back.
    /// </summary>
    public Ruling OfWait(AppState app, TimeSpan time)
    {
        var stated = Design.Of(app.Name);
        var wait = Describe(ProblemKind.WaitedForReturn, app, []) with
        {
            Found = time.TotalSeconds,
            Question = Questions.OfWait(app.Name, app.Wanted.Least),
        };

        return stated.UnreachableWait is null ? new(RulingKind.Unclear, wait) : Ruling.Pass;
    }

    /// <summary>A task was not replaced in the time of a pass, and is no longer wanted.</summary>
    public Ruling OfLostAgent(AppState app, TimeSpan time)
    {
        var lack = Describe(ProblemKind.DaemonNotReplaced, app, []) with
        {
            Found = time.TotalSeconds,
        };
        return Design.Of(app.Name).Replicas is { IsPerAgent: true }
            ? new(RulingKind.Unclear, lack)
            : Ruling.Pass;
    }

    private static bool MayHaveSeveral(AppState app, AppDesign stated) =>
        app.Before.Tasks.Count <= 1 && stated.Replicas is { Count: not (0 or 1) };

    private static Ruling Fail(Problem problem) =>
        new(RulingKind.Fail, problem with { IsFinal = true, Question = null });

    /// <summary>The total of <c>replicas</c> decides alone if it is below that of the baseline, or
    /// if other work may follow a task that has finished.</summary>
    private bool IsLeftToTotal(AppState app) => Design.Replicas is { } total
        && (total < Baseline.Replicas
            || app.Before.Tasks.Count(task => task.State == TaskState.Finished) >= app.Lack);

    private Ruling OfFewer(AppState app, AppDesign stated)
    {
        var missing = Count(ProblemKind.WorkMissing, app, app.Wanted.Least);
        if (stated.Replicas is null && (HasStatedHealth || IsLeftToTotal(app)))
        {
            return Ruling.Pass;
        }

        if (stated.Replicas is not null || AreNumbersCertain)
        {
            return new(RulingKind.Owed, missing);
        }

        // The old tasks have only failed, so the new version may have been a further replica.
        if (app.Before.Upgrade is not null && app.Live.Count >= app.Before.Least)
        {
            var fewer = missing with { Kind = ProblemKind.FewerAfterUpgrade };

            return Ask(fewer, Questions.OfScaling(app.Name, app.Wanted.Least));
        }

        // A gang kills its other tasks to launch all of them again.
        var isKillLast = app.Kills is [.., var last] && !last.Task.IsReplaced
            && app.Lost.TrueForAll(task => task.OverAt <= last.At);

        // Among equal tasks, the replacement of a later loss may seem to be that of a killed task.
        var isAsAfterKill =
            app.Kills is not [] && Account.CountAfterKill(app.Name) == app.Live.Count;
        var isShrunk = (isKillLast || isAsAfterKill) && stated.GangSize is not > 1
            && (app.Live is not [] || (app.Lost is [] && Framework.Tasks.Any(Steadiness.IsLive)));
        if (isShrunk)
        {
            var shrunk = missing with { Kind = ProblemKind.FewerAfterKills };

            return Ask(shrunk, Questions.OfScaling(app.Name, app.Wanted.Least));
        }

        var isDaemon = app.Before.IsOnEachAgent && stated.UnreachableWait is null
            && IsOnEachAgent(app);

        return isDaemon
            ? Ask(
                missing with { Kind = ProblemKind.DaemonLostAgent },
                Questions.OfDaemon(app.Name, app.Wanted.Least))
            : new(RulingKind.Owed, missing with { Guess = Guess.SameTasks });
    }

    private Ruling OfMore(AppState app, AppDesign stated)
    {
        var surplus = Count(ProblemKind.TooManyTasks, app, app.Wanted.Most);
        if (stated.Replicas is null
            && (HasStatedHealth || Baseline.MayGrow || Running <= Design.Replicas))
        {
            return Ruling.Pass;
        }

        if (stated.Replicas is not null || Design.Replicas is not null || Settings.CountsServices)
        {
            var isGuessed = stated.Replicas is null && Design.Replicas is null;
            var guess = isGuessed ? Guess.SameTasks : Guess.None;

            return new(RulingKind.Owed, surplus with { Guess = guess });
        }

        var question = app.Before.IsOnEachAgent && IsOnEachAgent(app)
            ? Questions.OfDaemon(app.Name, app.Wanted.Most)
            : Questions.OfScaling(app.Name, app.Wanted.Most);

        return Ask(surplus with { Kind = ProblemKind.AppGrown }, question);
    }

    private Ruling OfTwice(ServiceDifference twice, AppDesign stated)
    {
        var problem = Describe(ProblemKind.WorkTwice, twice.App, twice.Tasks);
        if (twice.Tasks.Any(task => ServiceDifferences.HasComeBack(task) && task.IsReplaced))
        {
            var isGuessed = twice.Tasks[^1].Replaces is { IsAmbiguous: true };
            var surplus = Count(ProblemKind.TooManyTasks, twice.App, twice.App.Wanted.Most);

            return new(RulingKind.Owed, isGuessed ? surplus : problem);
        }

        var isRestart = stated.ReplacesHealthyTasks is true && !IsNew(twice.Tasks[0]);
        var isFree = HasStatedHealth
            && (Baseline.Replicas <= 1 || !twice.Tasks[^1].Marks.IsLaunchedAmidFailure
                || isRestart);
        var mayGrow = MayBeStarting(twice.App) || Baseline.Replicas < Design.Replicas;
        var isNextReplica = MayHaveSeveral(twice.App, stated)
            || (!twice.App.Before.HasOwnNames && mayGrow);

        return isFree || isNextReplica
            ? Ruling.Pass
            : new(RulingKind.Owed, problem with { Guess = Guess.SameTasks });
    }

    private Ruling OfReturned(ServiceDifference returned)
    {
        var copy = returned.Copy!; // this kind has one
        var lasted = Describe(ProblemKind.CopyLasted, returned.App, [copy.Older]) with
        {
            Found = copy.Length.GetValueOrDefault().TotalSeconds,
        };
        var mayBeAdopted = copy.Newer?.Replaces is not { IsCertain: true } && !copy.WasSurplus;
        if (mayBeAdopted || copy.HasOnlySeemedLost || copy.Length < ServiceCopy.KillTime)
        {
            return Ruling.Pass;
        }

        // A task that was only unreachable again may have got its KILL since, and a fault may have
        // refused or lost a KILL.
        var mayHaveLostKill = Cluster.Faults.Rules.Any(
            rule => rule.Definition.Target == FaultTargetKind.Call && rule.LastFiredAt >= copy.From
                && rule.LastFiredAt - copy.From < ServiceCopy.KillTime);
        if (copy.IsEndedByKill || copy.Older.IsKillAsked || mayHaveLostKill)
        {
            return copy.Length > Limits.TimeForPass(Design)
                ? new(RulingKind.Slow, lasted)
                : Ruling.Pass;
        }

        return new(RulingKind.Unclear, lasted with { Kind = ProblemKind.CopyNotKilled });
    }

    private Ruling OfCopied(ServiceDifference copied, AppDesign stated)
    {
        var app = copied.App;
        var older = copied.Tasks[0];
        var newer = copied.Tasks[1];
        var isInterrupted = Hits == 0 && Account.FindInterruption(Cluster) >= Baseline.At;
        var mayBeStarting = !app.Before.HasOwnNames && Baseline.MayGrow;
        var isNextReplica = MayHaveSeveral(app, stated)
            || (mayBeStarting && (!isInterrupted || Baseline.Apps.Count == 1));
        var mayBeUnaware = IsNew(older) && copied.Copy is { MayBeUnaware: true }
            && !(mayBeStarting && copied.Copy is { Length: null });
        if (!newer.Marks.IsLaunchedAmidFailure || isNextReplica || mayBeUnaware
            || MayRestart(app, stated))
        {
            return Ruling.Pass;
        }

        var problem = Describe(ProblemKind.HealthyTaskCopied, app, copied.Tasks);
        if (stated.ReplacesHealthyTasks is false)
        {
            return Fail(problem);
        }

        if (mayBeStarting)
        {
            var question = Questions.OfScaling(app.Name, replicas: 1);

            return new(RulingKind.Unclear, problem with { Question = question });
        }

        if (isInterrupted && !HasStatedHealth)
        {
            return Fail(problem with { Guess = Guess.KeepsHealthyTasks });
        }

        // A gang may launch its new tasks before it has killed the old ones.
        var isGangRestart =
            stated.GangSize > 1 && Hits * (stated.GangSize - 1) >= Copies[app.Name].Count();

        // While both tasks run, the row for work that runs twice decides.
        return copied.Copy is { Length: null } || (isGangRestart && older.IsKillAsked)
            ? Ruling.Pass
            : new(RulingKind.Unclear, problem with { Question = Questions.OfRestart(app.Name) });
    }

    private Ruling OfKilled(AppState app, AppDesign stated)
    {
        var kills = app.Kills.FindAll(kill => !IsExplained(kill, app, stated));
        if (kills is [] || MayRestart(app, stated) || kills.Count <= Hits * (stated.GangSize - 1))
        {
            return Ruling.Pass;
        }

        var scales = stated.Replicas is { Count: null };
        var isRefilled = app.Live.Count(task => !task.IsKillAsked) >= app.Before.Least;
        var restarts =
            kills.FindAll(kill => scales ? IsPrompt(kill) : kill.Task.IsReplaced || isRefilled);
        var problem = Describe(
            ProblemKind.HealthyTaskKilled, app, [.. kills.Select(kill => kill.Task)]);
        if (stated.ReplacesHealthyTasks is false && (restarts is not [] || !scales))
        {
            return Fail(problem);
        }

        var isAfterHit = Hits > 0 && kills.Exists(kill => kill.FollowsHit);
        if (isAfterHit && stated.GangSize is not null && restarts is not [])
        {
            return Fail(problem);
        }

        // The row for fewer tasks rules on a kill that no launch has followed.
        var isForgotten = Hits == 0 && kills.Exists(kill => kill.InterruptedAt >= Baseline.At);
        var isWipedOut = isForgotten && !HasStatedHealth
            && (Settings.HasRunUndisturbed || !Framework.Tasks.Any(task => !task.IsKillAsked));
        var keepsHealth = HasStatedHealth && !(Account.UnhealthyAt >= kills[0].At && isForgotten);
        if ((restarts is [] && !isWipedOut) || keepsHealth)
        {
            return Ruling.Pass;
        }

        // A pool may have been scaled down, and up again later.
        var isRelaunch = restarts.Exists(kill => kill.Task.LaunchedAt < Baseline.At
            && (app.Before.HasOwnNames || app.Before.Tasks is [_]
                || IsPrompt(kill) || !kill.Task.IsReplaced));
        if (isForgotten && (isWipedOut || isRelaunch))
        {
            return Fail(problem with { Guess = Guess.KeepsHealthyTasks });
        }

        var question = isAfterHit
            ? Questions.OfGang(app.Name, size: 1 + (int)Math.Ceiling(kills.Count / (double)Hits))
            : Questions.OfRestart(app.Name);

        return new(RulingKind.Unclear, problem with { Question = question });
    }

    private Ruling OfChanged(ServiceDifference changed, AppDesign stated)
    {
        var app = changed.App;
        var isOwnChange = changed.Part is null || app.Before.Upgrade is not null
            || app.Before.JustKilled is not []
            || !changed.Tasks.Any(task => task.Marks.IsLaunchedAmidFailure);
        var mayUpgrade = stated.Versions == AppVersions.Rolling || (stated.Versions is null
            && (isOwnChange || (stated.ReplacesHealthyTasks is true && app.Kills is not [])));
        var isFree = stated.Versions is null && (HasStatedHealth
            || (changed.Part == VersionPart.Name && stated.Replicas is { Count: null }));
        var isOver = changed.Tasks.Count == app.Live.Count
            || (app.Before.Upgrade is { } upgrade && !app.Live.Exists(upgrade.IsOld));
        if (isFree || stated.Versions == AppVersions.Mixed || (mayUpgrade && isOver))
        {
            return Ruling.Pass;
        }

        var problem =
            DifferenceText.Describe(Describe(ProblemKind.VersionChanged, app, []), changed);
        if (mayUpgrade || changed.Part is null)
        {
            var unfinished = Count(ProblemKind.UpgradeUnfinished, app, app.Live.Count) with
            {
                Found = app.Live.Count - changed.Tasks.Count,
            };

            return stated.Versions is not null
                ? new(RulingKind.Owed, unfinished)
                : Ask(unfinished, Questions.OfMixing(app.Name, AppVersions.Rolling));
        }

        // The task on a new agent may only seem to replace that of a lost one.
        if (changed.Part == VersionPart.Name && stated is { Versions: null, Replicas: null }
            && app.Before.IsOnEachAgent && app.Renamed.Count == 0 && IsOnEachAgent(app))
        {
            return Ask(problem, Questions.OfDaemon(app.Name, app.Wanted.Least));
        }

        // Grade may have taken a queue for services, whose next job then has an unlike name.
        var mayBeJob = changed.Part == VersionPart.Name && stated.Replicas is null;
        if (stated.Versions == AppVersions.Fixed || (Settings.HasRunUndisturbed && !mayBeJob))
        {
            return Fail(problem);
        }

        return isOver && changed.Part != VersionPart.Name
            ? new(RulingKind.Unclear, problem with { Question = Questions.OfUpgrade(app.Name) })
            : Ask(problem, Questions.OfMixing(app.Name, AppVersions.Fixed));
    }

    private Ruling OfUnhealthy(ServiceDifference unhealthy, AppDesign stated)
    {
        var problem = Describe(ProblemKind.TaskUnhealthy, unhealthy.App, unhealthy.Tasks) with
        {
            Found = unhealthy.Tasks.Count,
        };

        return stated.KeepsUnhealthyTasks switch
        {
            true => Ruling.Pass,
            false => new(RulingKind.Owed, problem),
            null when HasStatedHealth => Ruling.Pass,
            null => Ask(problem, Questions.OfUnhealthy(unhealthy.App.Name)),
        };
    }

    /// <summary>Whether another row, or Mesos's protocol, explains a kill.</summary>
    private bool IsExplained(ServiceKill kill, AppState app, AppDesign stated)
    {
        // A broken stream hides a launch, but explains none that nothing had called for.
        var wasUncalledFor = kill.Task is { Replaces: null, Marks.IsLaunchedAmidFailure: true }
            && !Baseline.MayGrow && !Account.MayBeMisledAbout(kill.Task, Cluster);
        var isStray = kill.WasStuck || (IsNew(kill.Task) && kill.MayBeUnaware && !wasUncalledFor)
            || (Baseline.MayGrow && app.Before.Tasks is []);
        var isOfCopy = kill.Copy is { Newer.Marks.IsLaunchedAmidFailure: true }
            && app.Before.HasOwnNames
            && TaskVersion.AreSame(kill.Copy.Older, kill.Copy.Newer);
        var mayUpgrade = stated.ReplacesHealthyTasks is not false
            || stated.Versions > AppVersions.Fixed;

        return !kill.IsAmidFailure || isStray || isOfCopy || (mayUpgrade && IsUpgraded(kill, app));
    }

    /// <summary>An app that has long had its tasks does not start because another one does.
    /// </summary>
    public bool MayBeStarting(AppState app) => Baseline.MayGrow
        && (Baseline.Apps.Count == 1 || app.Before.Tasks is not [.., var newest]
            || Baseline.At - newest.LaunchedAt
                < 2 * Steadiness.LearningTime * Cluster.Clock.Speed);

    private bool IsPrompt(ServiceKill kill) =>
        kill.Task.ReplacedAt - kill.At < Steadiness.LearningTime * Cluster.Clock.Speed;

    /// <summary>Whether a task had not run yet at the baseline.</summary>
    private bool IsNew(ClusterTask task) =>
        task.LaunchedAt >= Baseline.At || !(task.RanAt <= Baseline.At);

    private static bool IsUpgraded(ServiceKill kill, AppState app) =>
        (app.Before.Upgrade is { } upgrade && (upgrade.IsOld(kill.Task) || !kill.Task.IsReplaced))
        || (app.HasNewVersion && app.Before.Versions.FindChange(kill.Task) is null);

    /// <summary>Whether the framework restarts healthy tasks of an app by design.</summary>
    private bool MayRestart(AppState app, AppDesign stated) =>
        Settings.MayReplaceTasks
        || (stated.ReplacesHealthyTasks ?? RestartedApps.Contains(app.Name));

    /// <summary>Whether a statement allows the kills and copies that fill the account.</summary>
    private bool MayRestartAllKilled() => Account.FullApps.All(
        app => Design.Of(app).ReplacesHealthyTasks is true);

    private bool IsOnEachAgent(AppState app) => app.IsOnEach(Cluster.AgentTable.All);

    private static Ruling Ask(Problem problem, Question question) =>
        new(RulingKind.UnclearIfItLasts, problem with { Question = question });

    private Problem Count(ProblemKind kind, AppState app, int expected) =>
        Describe(kind, app, []) with
        {
            Found = kind == ProblemKind.TooManyTasks ? app.Running : expected - app.Lack,
            Expected = expected,
            Detail = kind == ProblemKind.TooManyTasks && app.Running < Running ? app.Name : "",
        };

    private Problem Describe(ProblemKind kind, AppState app, IReadOnlyList<ClusterTask> tasks) =>
        new Problem(kind, Framework.Info.Name) { App = app.Name }
            .About([.. tasks.Take(NamesMax).Select(task => task.Label)]);
}
