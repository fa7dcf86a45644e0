using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>The ways in which an app can differ from a baseline.</summary>
internal enum DifferenceKind
{
    Fewer,

    /// <summary>A task was missing for long, until it came back.</summary>
    Waited,

    /// <summary>A daemon's task was missing for long, until its agent failed, too.</summary>
    LostAgent,

    /// <summary>A task was missing until the verdict was unclear, and is replaced now.</summary>
    ReplacedLate,

    More,

    /// <summary>Two tasks do the same work now.</summary>
    Twice,

    /// <summary>A task has come back beside its replacement, and one of them has ended.</summary>
    Returned,

    /// <summary>The framework has launched work that was running.</summary>
    Copied,

    /// <summary>The framework has killed tasks that no failure had touched.</summary>
    Killed,

    /// <summary>Tasks have another version, or an upgrade is not over.</summary>
    Changed,
    Unhealthy,

    /// <summary>A replacement shares its agent with another task of its app.</summary>
    Crowded,

    /// <summary>A replacement lacks the volume of its task.</summary>
    Moved,

    /// <summary>The framework has reserved more, and does not use that.</summary>
    Leaked,

    /// <summary>The account does not reach back to the baseline.</summary>
    Unknown,
}

/// <summary>One way in which an app differs. It is a fact, and <see cref="ServiceRules"/> says what
/// it means.</summary>
internal sealed record ServiceDifference(
    DifferenceKind Kind, AppState App, IReadOnlyList<ClusterTask> Tasks)
{
    /// <summary>Null unless the difference is about a copy in the account.</summary>
    public ServiceCopy? Copy { get; init; }

    /// <summary>The field of <see cref="TaskFields"/> in which a version differs; else null.
    /// </summary>
    public string? Path { get; init; }

    /// <summary>The task whose own value a replacement has, or whose volume it lacks; else null.
    /// </summary>
    public ClusterTask? Other { get; init; }

    /// <summary>Null unless the difference is about reservations.</summary>
    public LeakedResources? Leak { get; init; }

    /// <summary>All apps with kills, if the difference is about those.</summary>
    public IReadOnlyList<AppState> KilledApps { get; init; } = [];

    /// <summary>How long a task was missing, if that is over.</summary>
    public TimeSpan Time { get; init; }
}

/// <summary>One app now, beside what it was.</summary>
internal sealed class AppState(AppBaseline before)
{
    // Each difference of a large app asks for these, once all its tasks are listed.
    private int? _running;
    private bool? _hasNewVersion;

    public AppBaseline Before => before;

    public string Name => before.Name;

    /// <summary>Its tasks that run or start.</summary>
    public List<ClusterTask> Live { get; } = [];

    /// <summary>Those of them that have taken a lost task's place under an unlike name.</summary>
    public HashSet<ClusterTask> Renamed { get; } = [];

    /// <summary>Its tasks that were lost since the baseline, and have no replacement.</summary>
    public List<ClusterTask> Lost { get; } = [];

    /// <summary>The kills of its healthy tasks since the baseline.</summary>
    public List<ServiceKill> Kills { get; } = [];

    /// <summary>The number of tasks that it should have: as before, or as stated.</summary>
    public (int Least, int Most) Wanted { get; set; } = (before.Least, before.Most);

    public int Lack => Math.Max(Wanted.Least - Live.Count, Lost.Count(task => task.IsRefused));

    /// <summary>How many of its tasks run, and are not being killed.</summary>
    public int Running => _running ??= Live.Count(ServiceDifferences.Runs);

    /// <summary>Whether its newest task has another version than before.</summary>
    public bool HasNewVersion => _hasNewVersion ??= Live.MaxBy(task => task.LaunchedAt)
        is { } newest && before.Versions.FindChange(newest) is not null;

    /// <summary>Whether each active agent has one of its tasks, and none has two.</summary>
    public bool IsOnEach(IEnumerable<Agent> agents)
    {
        var hosts = Live.Select(task => task.Agent).ToHashSet();

        return hosts.Count == Live.Count && hosts.Count > 0
            && agents.Where(ServiceBaseline.IsActive).All(hosts.Contains);
    }
}

/// <summary>Lists how a framework's services differ from a baseline. It changes nothing.</summary>
internal sealed class ServiceDifferences
{
    private static readonly char[] Separators = ['-', '_', '.', ':', ' '];

    private readonly ServiceBaseline _baseline;
    private readonly Framework _framework;
    private readonly OrderedDictionary<string, AppState> _apps = [];

    private ServiceDifferences(ServiceBaseline baseline, Framework framework, TaskSurvey tasks)
    {
        _baseline = baseline;
        _framework = framework;
        foreach (var app in baseline.Apps)
        {
            _apps.Add(app.Name, new(app));
        }

        foreach (var task in tasks.Services.Where(task => task.State != TaskState.Killing))
        {
            var app = AppOf(task, out var isRenamed);
            app.Live.Add(task);
            if (isRenamed)
            {
                app.Renamed.Add(task);
            }
        }
    }

    public IEnumerable<AppState> Apps => _apps.Values;

    public List<ServiceDifference> All { get; } = [];

    /// <summary>The tasks that have come back, of the apps that have too many tasks.</summary>
    public IEnumerable<ClusterTask> Returned => Apps.SelectMany(
        app => app.Live.Where(HasComeBack)
            .OrderBy(task => !task.IsReplaced)
            .Take(app.Live.Count - app.Wanted.Most));

    private ServiceAccount Account => _baseline.Account;

    private List<AppState> KilledApps => field ??= [.. Apps.Where(app => app.Kills is not [])];

    private ILookup<int, ClusterTask> ByReplica =>
        field ??= _baseline.Services.ToLookup(task => task.Replica);

    public static bool Runs(ClusterTask task) => task is { State: TaskState.Running, Kill: null };

    public static bool HasComeBack(ClusterTask task) =>
        task.OverAt is not null && Steadiness.IsLive(task);

    /// <param name="facts">The framework and its baseline.</param>
    /// <param name="tasks">Its present tasks.</param>
    /// <param name="leak">Its new unused reservations; null for none.</param>
    public static ServiceDifferences Find(
        ServiceFacts facts, TaskSurvey tasks, LeakedResources? leak = null)
    {
        var baseline = facts.Baseline;
        var found = new ServiceDifferences(baseline, facts.Framework, tasks);
        found.ReadAccount(facts);
        foreach (var app in found.Apps)
        {
            app.Wanted = found.CountWanted(app, facts);
            found.All.AddRange(found.FindInApp(app, facts));
        }

        // The reservation of a missing task is unused until that runs again.
        if (leak is not null && found.Apps.All(app => app.Lack == 0))
        {
            found.All.Add(new(DifferenceKind.Leaked, found.FindOwner(leak), []) { Leak = leak });
        }

        var copies = found.Account.Copies.Where(
            copy =>
                copy.From >= baseline.At && copy.Newer is not null && facts.IsService(copy.Older));
        found.All.AddRange(copies.Select(found.DescribeCopy).OfType<ServiceDifference>());
        if (found.Account.IncompleteUntil >= baseline.At)
        {
            found.All.Add(new(DifferenceKind.Unknown, new(new(AppDesign.All, [])), []));
        }

        return found;
    }

    /// <summary>What a task shares only with its replacements and its copies; null if nothing
    /// tells it from the other tasks of its app.</summary>
    public string? PieceOf(ClusterTask task, AppState app)
    {
        var name = task.Info.Name;
        if (app.Before.Tasks is [_] && Guid.TryParse(task.Id.Value, out _)
            && name.Contains(task.Id.Value, StringComparison.Ordinal))
        {
            return app.Name;
        }

        if (_baseline.Known is not { Keys: var keys }
            || !keys.TryGetValue(WorkKey.ByName(task), out var isOwnName))
        {
            return app.Before.HasOwnNames ? name : null;
        }

        var isShared = app.Before.SharedNames.Contains(name)
            || (app.Before.JustKilled.Exists(killed => killed.Info.Name == name)
                && app.Before.Tasks.Exists(old => old.Info.Name == name));
        if (isOwnName && !isShared)
        {
            return name;
        }

        var id = WorkKey.ById(task);

        return keys.GetValueOrDefault(id) ? id.Text : null;
    }

    /// <summary>A replacement with a new name belongs to the app of the task that it replaces,
    /// unless its name is that of other work.</summary>
    private AppState AppOf(ClusterTask task, out bool isRenamed)
    {
        isRenamed = false;
        var own = _apps.GetValueOrDefault(task.App);
        var old = task.Replaces is null ? null : ByReplica[task.Replica].FirstOrDefault();
        if (old is not null && old.App != task.App && _apps.TryGetValue(old.App, out var ofOld))
        {
            var isKnown = own is { Before.Tasks: not [] };
            var isAlike = WorkLikeness.PatternOf(old) == WorkLikeness.PatternOf(task)
                && (HaveOneStem(old.Info.Name, task.Info.Name)
                    || task.Replaces is { IsCertain: true }
                    || (!isKnown && HasOwnProgram(old)));
            if (isAlike || !isKnown)
            {
                isRenamed = !isAlike;
                return ofOld;
            }
        }

        if (own is null)
        {
            own = new(new(task.App, []));
            _apps.Add(task.App, own);
        }

        return own;
    }

    /// <summary>Two names differ only in their last word, which may be random letters.</summary>
    private static bool HaveOneStem(string first, string second) =>
        first.LastIndexOfAny(Separators) is > 0 and var end
        && end == second.LastIndexOfAny(Separators)
        && first.AsSpan(0, end).SequenceEqual(second.AsSpan(0, end));

    /// <summary>Any name will do with "serve web", but not if web and api both run "sleep 1000".
    /// </summary>
    private bool HasOwnProgram(ClusterTask old) => WorkLikeness.ProgramOf(old) is not "" and var own
        && _baseline.Apps.All(app => app.Name == old.App || app.Tasks is not [var other, ..]
            || WorkLikeness.ProgramOf(other) != own);

    private void ReadAccount(ServiceFacts facts)
    {
        foreach (var kill in Account.Kills.Where(kill => kill.At >= _baseline.At))
        {
            // The baseline has counted such a task's work once, and another task still does it.
            var wasDuplicate = kill.DuplicateSince <= _baseline.At;
            if (facts.IsService(kill.Task) && !wasDuplicate)
            {
                AppOf(kill.Task, out _).Kills.Add(kill);
            }
        }

        foreach (var task in _framework.Succession.Unreplaced.Where(facts.IsService))
        {
            if ((task.OverAt ?? task.LaunchedAt) >= _baseline.At)
            {
                AppOf(task, out _).Lost.Add(task);
            }
        }
    }

    private (int Least, int Most) CountWanted(AppState app, ServiceFacts facts)
    {
        if (facts.Design.Of(app.Name).Replicas is not { IsFixed: false } stated)
        {
            return CountAfterUpgrade(app);
        }

        if (!stated.IsPerAgent)
        {
            return (stated.Count ?? 0, stated.Count ?? int.MaxValue);
        }

        // An app that has left out some agents, as by a constraint, may go on doing so.
        var hosts = app.Before.Tasks.Select(task => task.Agent).ToHashSet();
        var isEverywhere = hosts.IsSupersetOf(_baseline.Agents);
        var needing = facts.Cluster.AgentTable.All.Where(ServiceBaseline.IsActive)
            .Where(agent => isEverywhere || hosts.Contains(agent));
        var covered = app.Live.Select(task => task.Agent).ToHashSet();
        var bare = needing.Count(agent => !covered.Contains(agent));

        return (bare > 0 ? app.Live.Count + bare : covered.Count, covered.Count + bare);
    }

    /// <summary>What has followed shows whether the baseline was taken amid an upgrade.</summary>
    private static (int Least, int Most) CountAfterUpgrade(AppState app)
    {
        var before = app.Before;
        if (before.Upgrade is { } upgrade)
        {
            var hasOnlyLostOld =
                !upgrade.HasKilled && app.Kills is [] && !app.Live.Exists(upgrade.IsOld);

            return hasOnlyLostOld ? (before.Tasks.Count, before.Tasks.Count) : app.Wanted;
        }

        var size = before.Least + before.JustKilled.Count;
        var isUpgrade = before.JustKilled is not []
            && app.Live.MaxBy(task => task.LaunchedAt) is { } newest
            && new TaskVersion([.. before.JustKilled, .. before.Tasks]).FindChange(newest)
                is not null;

        return isUpgrade ? (size, Math.Max(size, before.Most)) : app.Wanted;
    }

    private IEnumerable<ServiceDifference> FindInApp(AppState app, ServiceFacts facts)
    {
        if (app.Lack > 0)
        {
            yield return new(DifferenceKind.Fewer, app, app.Lost);
        }

        var copies = FindRunningCopies(app);
        foreach (var group in copies)
        {
            yield return new(DifferenceKind.Twice, app, group);
        }

        if (app.Running - copies.Sum(group => group.Count - 1) > app.Wanted.Most)
        {
            yield return new(DifferenceKind.More, app, []);
        }

        if (app.Kills is not [])
        {
            yield return new(DifferenceKind.Killed, app, app.Kills.ConvertAll(kill => kill.Task))
            {
                KilledApps = KilledApps,
            };
        }

        var later = app.Live.FindAll(task => task.LaunchedAt >= _baseline.At);
        var replacements = later.FindAll(task => task is
        {
            Replaces: not null, Marks.IsLaunchedAmidFailure: true, OverAt: null, IsKillAsked: false,
        });
        ServiceDifference?[] ofLater =
        [
            FindChange(app, later) ?? FindTakenValue(app, replacements),
            facts.HasStatedHealth ? null : FindCrowding(app, replacements),
            .. FindMoves(app, replacements),
        ];
        foreach (var difference in ofLater.OfType<ServiceDifference>())
        {
            yield return difference;
        }

        var unhealthy = app.Live.FindAll(
            task => task is { Healthy: false, Kill: null } && !app.Before.Unhealthy.Contains(task));
        if (unhealthy is not [])
        {
            yield return new(DifferenceKind.Unhealthy, app, unhealthy);
        }
    }

    /// <summary>The groups of running tasks that do one piece of work, each with its oldest task
    /// first. If only a guess links a returned task to its replacement, they count as copies while
    /// the app has too many tasks.</summary>
    private List<List<ClusterTask>> FindRunningCopies(AppState app)
    {
        var running = app.Live.FindAll(Runs);
        var returned = running.Where(HasComeBack).Select(task => task.Replica).ToHashSet();
        var pairs = running.Where(task => returned.Contains(task.Replica))
            .OrderBy(task => task.LaunchedAt)
            .GroupBy(task => task.Replica)
            .Where(pair => pair.Count() > 1)
            .ToLookup(pair => pair.Last().Replaces is { IsCertain: true }, pair => pair.ToList());
        var surplus = running.Count - pairs[true].Count() - app.Wanted.Most;
        List<List<ClusterTask>> groups = [.. pairs[true], .. pairs[false].Take(surplus)];

        // Only a launch or a return can make a copy.
        if (_baseline.Known is null && returned.Count == 0
            && running.TrueForAll(task => task.LaunchedAt < _baseline.At))
        {
            return groups;
        }

        var pieces = running.Except(groups.SelectMany(group => group.Skip(1)))
            .OrderBy(task => task.LaunchedAt)
            .GroupBy(task => PieceOf(task, app))
            .Where(piece => piece.Key is not null && piece.Count() > 1)
            .Where(piece => TaskVersion.AreSame(piece.First(), piece.Last())
                || piece.Any(HasComeBack) || app.Before.Versions.FindChange(piece.Last()) is null);

        return [.. groups, .. pieces.Select(piece => piece.ToList())];
    }

    private ServiceDifference? FindChange(AppState app, List<ClusterTask> later)
    {
        var renamed = later.FindAll(app.Renamed.Contains);

        // Where a replacement keeps a sign of its task, a new task without that is other work.
        if (renamed is [] && app is { Lost: not [], Lack: <= 0 }
            && _framework.Succession.LastingSign is not null)
        {
            renamed = later.FindAll(task => task.Replaces is null);
        }

        if (renamed is not [])
        {
            return new(DifferenceKind.Changed, app, renamed) { Path = TaskFields.Name };
        }

        var versions = app.Before.Versions;
        var changed = later.FindAll(task => versions.FindChange(task) is not null);
        if (changed is [var first, ..])
        {
            return new(DifferenceKind.Changed, app, changed) { Path = versions.FindChange(first) };
        }

        return app.Before.Upgrade is { } upgrade && app.Live.Exists(upgrade.IsOld)
            ? new(DifferenceKind.Changed, app, app.Live.FindAll(task => !upgrade.IsOld(task)))
            : null;
    }

    /// <summary>Two tasks with one name of their own are copies, which have their own rows.
    /// </summary>
    private static ServiceDifference? FindTakenValue(AppState app, List<ClusterTask> replacements)
    {
        if (replacements is [] || app.Before.Upgrade is not null)
        {
            return null;
        }

        var wanted = app.Live.FindAll(task => task is { OverAt: null, IsKillAsked: false });
        return app.Before.Versions.FindTakenValue(replacements, wanted) is var (task, path, owner)
            && !(app.Before.HasOwnNames && task.Info.Name == owner.Info.Name)
            ? new(DifferenceKind.Changed, app, [task]) { Path = path, Other = owner }
            : null;
    }

    /// <summary>A framework that passed over free agents before, too, was spread by chance.
    /// </summary>
    private static ServiceDifference? FindCrowding(AppState app, List<ClusterTask> replacements)
    {
        var before = app.Before.Tasks;
        var chosen = replacements.FindAll(task => task.Marks.HasPassedOverBetterAgent);
        if (chosen is [] || before.Count < 2 || before.Exists(old => old.Marks.HasPassedOverAgent)
            || before.DistinctBy(old => old.Agent).Count() < before.Count)
        {
            return null;
        }

        var byAgent = app.Live.Where(task => task is { IsKillAsked: false, OverAt: null })
            .ToLookup(task => task.Agent);
        return chosen.Find(task => byAgent[task.Agent].Count() > 1) is { } crowding
            ? new(DifferenceKind.Crowded, app, [.. byAgent[crowding.Agent].Take(2)])
            : null;
    }

    /// <summary>Among equal tasks, a replacement may have the volume of any of them.</summary>
    private IEnumerable<ServiceDifference> FindMoves(AppState app, List<ClusterTask> replacements)
    {
        if (replacements is [] || app.Before.Volumes.Count == 0)
        {
            return [];
        }

        var used = app.Live.Where(task => task.OverAt is null && !LacksData(task))
            .SelectMany(Reservations.VolumesOf)
            .ToHashSet();
        var left = app.Before.Tasks
            .Where(old => old.RanAt is not null && !used.IsSupersetOf(Reservations.VolumesOf(old)))
            .ToList();
        var byReplica = left.ToLookup(old => old.Replica);
        return replacements
            .Where(task => left is not [] && LacksData(task) && ByReplica[task.Replica].Any())
            .Select(task => new ServiceDifference(DifferenceKind.Moved, app, [task])
            {
                Other = byReplica[task.Replica].FirstOrDefault(left[0]),
            });

        bool LacksData(ClusterTask task) => task.LaunchedAt >= _baseline.At
            && (!Reservations.VolumesOf(task).Any()
                || Reservations.VolumesOf(task).Any(volume => !app.Before.Volumes.Contains(volume)
                    || Account.Volumes.WasDestroyed(volume, since: _baseline.At)));
    }

    /// <summary>A reservation names no app, so it counts for one that has used it before.</summary>
    private AppState FindOwner(LeakedResources leak) =>
        Apps.FirstOrDefault(app => app.Before.Tasks.Exists(
            old => old.Agent.Host == leak.Agent.Host && old.Resources.Overlaps(leak.OnAgent)))
        ?? new(new(AppDesign.All, []));

    private ServiceDifference? DescribeCopy(ServiceCopy copy)
    {
        var app = AppOf(copy.Older, out _);
        if (copy.Newer is not { } newer || (copy.IsReturn && copy.Length is null))
        {
            return null;
        }

        var isOnePiece = PieceOf(copy.Older, app) is { } piece && piece == PieceOf(newer, app)
            && app.Before.Versions.FindChange(newer) is null
            && app.Before.Upgrade?.IsOld(copy.Older) is not true;
        var kind = copy.IsReturn ? DifferenceKind.Returned : DifferenceKind.Copied;

        return copy.IsReturn || isOnePiece
            ? new(kind, app, [copy.Older, newer]) { Copy = copy }
            : null;
    }
}
