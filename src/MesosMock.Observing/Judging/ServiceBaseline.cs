using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>A framework's services at one moment, with which later moments are compared. Stories,
/// waits, scenarios and the board differ only in this value.</summary>
/// <param name="Account">The framework's account.</param>
/// <param name="At">The moment. Only what the account has from then on counts.</param>
internal sealed record ServiceBaseline(ServiceAccount Account, Instant At)
{
    /// <summary>The account's <see cref="ServiceAccount.Hits"/> at that moment.</summary>
    public long Hits { get; private init; } = Account.Hits;

    /// <summary>The apps, the oldest first.</summary>
    public IReadOnlyList<AppBaseline> Apps { get; init; } = [];

    /// <summary>The agents that were active.</summary>
    public IReadOnlySet<Agent> Agents { get; private init; } = new HashSet<Agent>();

    public required Reservations Reservations { get; init; }

    /// <summary>Which names and ids stand for one piece of work; null if that was not learned.
    /// </summary>
    public KnownWork? Known { get; private init; }

    /// <inheritdoc cref="WorkCensus.Naming"/>
    public string? Naming { get; private init; }

    /// <summary>Whether the framework may not have launched all its services yet.</summary>
    public bool MayGrow { get; init; }

    public int Replicas => Apps.Sum(app => app.Least);

    public IEnumerable<ClusterTask> Services => Apps.SelectMany(app => app.Tasks);

    public static bool IsActive(Agent agent) =>
        agent is { IsReachable: true, IsDeactivated: false };

    /// <summary>The present moment.</summary>
    /// <param name="framework">The framework.</param>
    /// <param name="services">Its live services.</param>
    /// <param name="isService">Tells services from jobs.</param>
    /// <param name="learnsWork">Whether to learn which tasks do the same work.</param>
    /// <param name="observers">The cluster's observers.</param>
    public static ServiceBaseline Take(
        Framework framework,
        List<ClusterTask> services,
        Func<ClusterTask, bool> isService,
        bool learnsWork,
        Observers observers)
    {
        var now = observers.Cluster.Now;
        var account = observers.ServicesOf(framework);
        var census = learnsWork ? new WorkCensus(observers.Cluster, IsOfPresentWork) : null;
        var baseline = new ServiceBaseline(account, now)
        {
            Agents = services is []
                ? []
                : observers.Cluster.AgentTable.All.Where(IsActive).ToHashSet(),
            Reservations = new(framework, observers.Cluster),
            Known = census?.ToKnownWork(),
            Naming = census?.Naming,
        };

        return baseline.Count(framework, services, isService, observers.Cluster);

        bool IsOfPresentWork(ClusterTask task) =>
            task.Framework.Id == framework.Id && isService(task)
            && !account.Duplicates.IsSurplus(task)
            && (task.OverAt is not { } overAt || overAt >= now || task.State == TaskState.Running);
    }

    /// <summary>The same services for a test that is not to blame for anything so far.</summary>
    public ServiceBaseline From(Instant moment) => this with { At = moment, Hits = Account.Hits };

    /// <summary>The same services for a framework that has lost them all with its id.</summary>
    public ServiceBaseline Under(ServiceAccount account) =>
        this with { Account = account, Hits = -Replicas };

    /// <summary>The same moment, if these tasks are its services.</summary>
    private ServiceBaseline Count(
        Framework framework,
        IEnumerable<ClusterTask> services,
        Func<ClusterTask, bool> isService,
        IClusterFacts cluster)
    {
        var wanted = services.Where(IsWanted).ToLookup(task => task.App);
        var ofWanted = Account.Kills.Where(kill => kill.DuplicateSince is null).ToList();
        var kills = ofWanted.ToLookup(kill => kill.Task.App);

        // An earlier failure has lost these, and the framework may still replace them.
        var owed = framework.Succession.Unreplaced.Where(isService).ToLookup(task => task.App);
        var pause = Steadiness.LearningTime * cluster.Clock.Speed;
        var justKilled = ofWanted.Where(kill => At - kill.At < pause && isService(kill.Task));
        var names = wanted.Select(app => app.Key)
            .Union(owed.Select(app => app.Key))
            .Union(justKilled.Select(kill => kill.Task.App));

        return this with { Apps = [.. names.Select(CountApp)] };

        AppBaseline CountApp(string name)
        {
            List<ClusterTask> tasks = [.. wanted[name]];
            var copies = tasks.Count(task => FindReturn(task) is not null);
            var app = new AppBaseline(name, tasks)
            {
                Least = tasks.Count - copies,
                Most = tasks.Count + CountOwed([.. owed[name]], tasks),
                IsOnEachAgent = tasks.Count > 1 && tasks.Count == Agents.Count
                    && Agents.SetEquals(tasks.Select(task => task.Agent)),
                Unhealthy = tasks.Where(task => task.Healthy is false).ToHashSet(),
            };

            return WithOwnChanges(app, [.. kills[name]], cluster);
        }
    }

    /// <summary>A task that was launched after a loss stands for it, even if no sign shows that.
    /// </summary>
    private static int CountOwed(List<ClusterTask> lost, List<ClusterTask> live)
    {
        var lostAt = lost.Min(task => task.OverAt);
        var launches = live.Count(task => task.Replaces is null && task.LaunchedAt >= lostAt);
        return Math.Max(0, lost.Count - launches);
    }

    /// <summary>A task is no further service if it is known as a copy.</summary>
    private bool IsWanted(ClusterTask task) =>
        task is { IsKillAsked: false, State: not TaskState.Killing }
        && !Account.Duplicates.IsSurplus(task)
        && FindReturn(task) is not ({ Newer.Replaces.IsCertain: true } or { WasSurplus: true });

    private ServiceCopy? FindReturn(ClusterTask task) =>
        task.OverAt is not null
        && Account.FindCopy(task) is { IsReturn: true, Newer: not null } copy && copy.Older == task
            ? copy
            : null;

    /// <summary>Allows for an upgrade or a rolling restart that is under way.</summary>
    private AppBaseline WithOwnChanges(
        AppBaseline app, List<ServiceKill> kills, IClusterFacts cluster)
    {
        var pause = Steadiness.LearningTime * cluster.Clock.Speed;
        var recently = Steadiness.RecoveryTimeout * cluster.Clock.Speed;
        var stated = cluster.Options.Design.Of(app.Name);
        var restarts = stated.ReplacesHealthyTasks is true || stated.Versions > AppVersions.Fixed
            || kills.Exists(kill => kill.Task.IsReplaced);
        var awaited = kills.FindAll(kill => !kill.Task.IsReplaced && At - kill.At < pause);
        app = app with
        {
            Most = app.Most + (restarts ? awaited.Count : 0),
            JustKilled = awaited.ConvertAll(kill => kill.Task),
        };

        var hasLateTask = app.Tasks is [var first, .., var last]
            && At - last.LaunchedAt < recently && last.LaunchedAt - first.LaunchedAt >= pause;
        if (!hasLateTask || app.Versions.FindSplit() is not { } split)
        {
            return app;
        }

        var old = app.Tasks.FindAll(split.IsOld);
        var newer = app.Tasks.FindAll(task => !split.IsOld(task));
        var killed = kills.Count(kill => split.NewAt - kill.At < pause && split.IsOld(kill.Task));
        var killedIds = kills.Select(kill => kill.Task.Id).ToHashSet();
        var forLost =
            newer.Count(task => task.Replaces is { } lost && !killedIds.Contains(lost.Id));

        // Beside a single broker-0, a broker-1 with another command is only the next instance.
        var hasExtraTask = newer.Count > forLost && split.NewAt - split.OldAt >= pause
            && (old is not [var only] || newer.Exists(task => task.Info.Name == only.Info.Name));
        if (killed == 0 && !hasExtraTask)
        {
            return app;
        }

        // An upgrade may have more tasks, or fewer, than the app had before it.
        var size = Math.Min(old.Count + killed + forLost, app.Least + awaited.Count);
        var upgrade = split with { HasKilled = killed > 0 };

        return app with { Upgrade = upgrade, Least = size, Most = size };
    }
}

/// <summary>One app at a baseline.</summary>
/// <param name="Name">As <see cref="WorkLikeness.TitleOf"/> gives it.</param>
/// <param name="Tasks">The tasks that the framework wanted, the oldest first.</param>
internal sealed record AppBaseline(string Name, List<ClusterTask> Tasks)
{
    /// <summary>With fewer tasks, the app differs from the baseline.</summary>
    public int Least { get; init; }

    /// <summary>With more tasks, it differs.</summary>
    public int Most { get; init; }

    public bool IsOnEachAgent { get; init; }

    /// <summary>The tasks that failed their health checks already.</summary>
    public IReadOnlySet<ClusterTask> Unhealthy { get; init; } = new HashSet<ClusterTask>();

    /// <summary>The upgrade that was under way; null for none.</summary>
    public VersionSplit? Upgrade { get; init; }

    /// <summary>The healthy tasks that the framework had just killed, perhaps as the first step of
    /// an upgrade.</summary>
    public List<ClusterTask> JustKilled { get; init; } = [];

    /// <summary>The names that several of its tasks had.</summary>
    public IReadOnlySet<string> SharedNames { get; } = Tasks.CountBy(task => task.Info.Name)
        .Where(name => name.Value > 1)
        .Select(name => name.Key)
        .ToHashSet();

    public TaskVersion Versions { get; } = new(Tasks);

    public HashSet<(AgentHost Host, string Id)> Volumes =>
        field ??= [.. Tasks.SelectMany(Reservations.VolumesOf)];

    /// <summary>Whether it has several tasks, and each has a name of its own.</summary>
    public bool HasOwnNames => Tasks.Count > 1 && SharedNames.Count == 0;

    public static AppBaseline Of(string name, List<ClusterTask> tasks) =>
        new(name, tasks) { Least = tasks.Count, Most = tasks.Count };
}
