using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Judging;

/// <summary>A framework's long-running tasks in its steady state, which it is assumed to restore
/// after a failure: as many, under the same names, and without duplicates.</summary>
internal sealed class WorkComparison
{
    private readonly Simulator _simulator;
    private readonly Presence _presence;
    private readonly Func<ClusterTask, bool> _isService;
    private readonly AppCounts _apps = new();
    private HashSet<string>? _steadyPieces;
    private Dictionary<string, int>? _countsByName;

    // The number of agents, if each ran exactly one of the framework's long-running tasks; else
    // null.
    private readonly int? _agentsCovered;
    private readonly long _launchesAtBaseline;
    private readonly Instant _takenAt;
    private bool _isDaemon;
    private long _launchesSeen;
    private Instant _steadyAt;
    private long? _comparedFingerprint;
    private Problem? _cachedProblem;
    private Problem? _suspicion;

    /// <summary>Takes the framework's present tasks as its baseline workload.</summary>
    /// <param name="presence">The framework.</param>
    /// <param name="simulator">The cluster.</param>
    /// <param name="tasks">The framework's tasks.</param>
    /// <param name="isService">Distinguishes services from jobs.</param>
    /// <param name="learnsWork">Whether to learn which tasks do the same work.</param>
    public WorkComparison(
        Presence presence,
        Simulator simulator,
        TaskSurvey tasks,
        Func<ClusterTask, bool> isService,
        bool learnsWork)
    {
        _presence = presence;
        _simulator = simulator;
        _isService = isService;
        _steadyAt = simulator.Now;
        _takenAt = simulator.Now;
        Services = tasks.Services;
        Replicas = CountWork(
            tasks.Services.FindAll(task => !task.IsKillAsked && task.State != TaskState.Killing));
        _launchesAtBaseline = Framework.Launches;
        _launchesSeen = Framework.Launches;
        _agentsCovered = Replicas > 1 && RunsOnEachAgent(tasks) ? Replicas : null;
        Upgrades = new(presence, simulator);
        if (learnsWork)
        {
            Upgrades.Update(tasks);
            var census = TakeCensus();
            Known = census.ToKnownWork();
            Naming = census.Naming;
        }

        if (learnsWork || Replicas <= Steadiness.CensusTasksMax)
        {
            _steadyPieces = [.. tasks.Services.Select(task => WorkCensus.PieceOf(task, Known))];
            _countsByName = CountByName(tasks);
            Fewer = new(Services, simulator.AgentTable.All);
        }
    }

    /// <summary>How many long-running tasks the framework keeps running.</summary>
    public int Replicas { get; set; }

    public Upgrades Upgrades { get; }

    /// <summary>Whether the user has stated <see cref="Replicas"/>.</summary>
    public bool IsStated { get; set; }

    /// <inheritdoc cref="JudgeSettings.HasRunUndisturbed"/>
    public bool IsProven { get; set; }

    /// <summary>Whether the user has stated when the framework replaces an unreachable task. A
    /// daemon never does.</summary>
    public bool ReplacesUnreachable { get; set; }

    /// <summary>Whether the framework may have scaled an app up or down by design.</summary>
    public bool MayScale => !IsStated && !IsProven;

    /// <inheritdoc cref="JudgeSettings.CountsServices"/>
    public bool ForbidsMore { get; set; }

    /// <summary>Whether an upgrade is half done. A further task of another version is no sign of
    /// that if the stated number includes it.</summary>
    public bool IsUpgrading => Upgrades.Unfinished is { } upgrade
        && !(IsStated && upgrade.Guess == Guess.SameTasks && Upgrades.Services == Replicas);

    /// <inheritdoc cref="Judge.Suspicion"/>
    public Problem? Suspicion =>
        IsUpgrading ? Upgrades.Unfinished : _suspicion ?? Fewer.Shrinkage ?? Growth;

    public FewerTasks Fewer { get; private set; } = new([], []);

    /// <summary>An app that has more tasks than in the baseline; null for none.</summary>
    public Problem? Growth { get; private set; }

    /// <summary>An app that has more or fewer tasks, perhaps by design; null for none.</summary>
    public Problem? NewNumber => Growth ?? Fewer.Shrinkage ?? Fewer.Daemon;

    /// <summary>Whether that change began during a failure.</summary>
    public bool HasChangedAtFailure { get; private set; }

    /// <summary>Whether too many tasks run, and one is a replaced task that has returned.</summary>
    public bool HasKeptCopy { get; private set; }

    /// <summary>Whether an app has started that the baseline did not have.</summary>
    public bool HasNewApp => _apps.HasNewApp;

    /// <summary>The tasks that were last counted as services.</summary>
    public List<ClusterTask> Services { get; private set; }

    /// <summary>Whether some of <see cref="Services"/> have turned out to be jobs.</summary>
    public bool HasJobs => !Services.TrueForAll(task => _isService(task));

    /// <summary>How the framework's tasks were grouped into work when it was steady; null if that
    /// was not learned.</summary>
    public KnownWork? Known { get; private set; }

    /// <summary>How the framework's pieces of work are distinguished; null if that was not
    /// learned.</summary>
    public string? Naming { get; }

    /// <summary>Whether the framework may still have been scaling up when its baseline workload was
    /// taken.</summary>
    public bool MayGrow { get; set; }

    /// <summary>Whether the last comparison could check only task counts, not that the same work
    /// runs.</summary>
    public bool IsByNumber { get; private set; }

    /// <summary>The ids of the largest group of long-running tasks that do the same work, or
    /// none.</summary>
    public IReadOnlyList<string> Copies { get; private set; } = [];

    /// <summary>The same, or else the newest two of equal tasks that have become more. Only a
    /// launch that answers a broken stream shows that those are copies.</summary>
    public IReadOnlyList<string> PossibleCopies { get; private set; } = [];

    /// <summary><see cref="Copies"/> for each piece of work that runs more than once.</summary>
    public IReadOnlyList<IReadOnlyList<string>> AllCopies { get; private set; } = [];

    /// <summary>The tasks that have ended against the framework's will since it was steady.
    /// </summary>
    public IEnumerable<ClusterTask> Lost => Framework.ListedTasks.Where(IsLost);

    private Framework Framework => _presence.Framework;

    /// <summary>The problem that a framework is not steady because a task is starting or being
    /// killed.</summary>
    public static Problem Changing(ClusterTask task) =>
        new(ProblemKind.TaskChanging, task.Framework.Info.Name)
        {
            Tasks = [task.Id.Value],
            Labels = [task.Label],
            State = task.Kill is null ? task.State : TaskState.Killing,
        };

    /// <summary>The ids of a returned task and its replacement, such as web-1.4 and web-1.7. If the
    /// replacement is only a guess, as with UUIDs, they count as copies only while too many tasks
    /// run and no other task fits the guess.</summary>
    public static IReadOnlyList<string> NameCopies(ClusterTask[] returned, bool hasSurplus) =>
        returned is [_, { Replaces: { } link }]
        && (link.IsCertain || (hasSurplus && !link.IsAmbiguous))
            ? [.. returned.Select(task => task.Id.Value)]
            : [];

    /// <summary>Counts a returned task and its certain replacement once, since one must go.
    /// </summary>
    public static int CountWork(IReadOnlyList<ClusterTask> services)
    {
        var returned = services.Where(NeedlessKills.HasComeBack)
            .Select(task => task.Replica)
            .ToHashSet();
        var pairs = services.Where(task => returned.Contains(task.Replica))
            .GroupBy(task => task.Replica)
            .Select(tasks => TaskSuccession.FindReturnedCopy([.. tasks]));
        return services.Count - pairs.Count(pair => NameCopies(pair, hasSurplus: false) is not []);
    }

    /// <summary>Counts a returned task and its replacement once, even if all tasks have one name.
    /// Only the earlier baseline shows that: the framework may have killed any equal task in
    /// their place.</summary>
    public void DiscountKeptCopies(WorkComparison earlier)
    {
        if (earlier.HasKeptCopy && Replicas > earlier.Replicas)
        {
            var wanted = Services.Where(task => !task.IsKillAsked);
            var pieces = wanted.DistinctBy(task => task.Replica).Count();
            HasKeptCopy = pieces < Replicas;
            Replicas = Math.Max(earlier.Replicas, pieces);
        }
    }

    public void NoteChange(bool isAmidFailure) =>
        HasChangedAtFailure = NewNumber is not null && (HasChangedAtFailure || isAmidFailure);

    /// <inheritdoc cref="FewerTasks.PassTime"/>
    public void PassTime(TimeSpan passed, TimeSpan timeForPass)
    {
        if (Fewer.PassTime(passed, timeForPass))
        {
            _comparedFingerprint = null;
        }
    }

    /// <summary>Whether tasks of one app, running or starting, make up for those of another.
    /// </summary>
    public bool HasOtherTasks(TaskSurvey tasks) => DescribeOtherTasks(tasks) is not null;

    /// <summary>Records that the framework is steady now, so that tasks that ended earlier no
    /// longer count as lost.</summary>
    public void OnSteady() => _steadyAt = _simulator.Now;

    /// <summary>Counts the services anew: the present ones, and the lost ones that await their
    /// replacement. Two copies count once.</summary>
    /// <param name="tasks">The present tasks.</param>
    /// <param name="stated">The number that the user has stated; null for none.</param>
    public void Recount(TaskSurvey tasks, int? stated)
    {
        // What follows a job may look like a service until it finishes, too.
        MayGrow = stated is null && (MayGrow || HasJobs || Services is []);
        var lost = Framework.Succession.Unreplaced.Where(IsLost).Where(_isService);
        var wanted = tasks.Services.Where(task => !task.IsKillAsked).Concat(lost);
        List<ClusterTask> counted = [.. wanted.DistinctBy(task => task.Replica)];
        Services = [.. counted, .. FindKilledStrays(counted)];
        Replicas = stated ?? Services.Count;
        IsStated = stated is not null;
        _steadyPieces = [.. Services.Select(task => WorkCensus.PieceOf(task, Known))];
        _countsByName = Services.CountBy(task => task.Info.Name).ToDictionary();
        Fewer = new(Services, _simulator.AgentTable.All);
        _comparedFingerprint = null;
    }

    /// <param name="tasks">The present tasks.</param>
    /// <param name="takesCensus">Whether pieces of work are compared, and not only numbers.</param>
    /// <returns>Null if the services are as they were.</returns>
    public Problem? Compare(TaskSurvey tasks, bool takesCensus)
    {
        if (tasks.Fingerprint == _comparedFingerprint)
        {
            return _cachedProblem;
        }

        _comparedFingerprint = tasks.Fingerprint;
        IsByNumber = !takesCensus;
        foreach (var upgrade in Upgrades.Completed.Where(upgrade => !upgrade.IsCounted))
        {
            FollowUpgrade(upgrade, tasks);
        }

        _suspicion = null;
        _cachedProblem = CompareServices(tasks, takesCensus);
        return _cachedProblem;
    }

    private static Dictionary<string, int> CountByName(TaskSurvey tasks) => tasks.Services
        .Where(task => !task.IsKillAsked)
        .CountBy(task => task.Info.Name)
        .ToDictionary();

    /// <summary>Corrects a baseline that was taken amid an upgrade. An app of three tasks may have
    /// had a fourth then, and is complete with three new ones.</summary>
    private void FollowUpgrade(Upgrade upgrade, TaskSurvey tasks)
    {
        var live = CountByName(tasks).Where(app => upgrade.HasName(app.Key)).ToList();
        var isComplete = tasks.Busy is null && live.Sum(app => app.Value) == upgrade.Old.Count;

        if (!isComplete || _countsByName is null)
        {
            return;
        }

        // An upgrade may also add a replica, whose loss must not look like the upgrade's end. Nor
        // must that of an old task beside a canary.
        var lacksNewTask = Framework.Succession.Unreplaced
            .Any(task => task.LaunchedAt >= upgrade.BeganAt && upgrade.HasName(task.Info.Name));
        if (lacksNewTask || upgrade.Kills == 0)
        {
            Fewer.OnUpgradeEnd(upgrade);
            return;
        }

        upgrade.IsCounted = true;
        var counted = _countsByName.ToLookup(app => upgrade.HasName(app.Key));
        if (!IsStated && upgrade.HadBegunBy(_takenAt))
        {
            Replicas += upgrade.Old.Count - counted[true].Sum(app => app.Value);
        }

        _countsByName = counted[false].Concat(live).ToDictionary();

        // If only one of two tasks named web ran at the baseline, the second one would now look
        // like its copy.
        var shared = live.Where(app => app.Value > 1).Select(app => app.Key).ToList();
        if (Known is { } known && shared is not [])
        {
            var keys = known.Keys.ToDictionary(
                key => key.Key, key => key.Value && !shared.Contains(key.Key.Text));
            Known = known with { Keys = keys };
            Known = TakeCensus().ToKnownWork();
        }
    }

    /// <summary>The services that were lost, were killed when they came back, and are missing.
    /// </summary>
    private IEnumerable<ClusterTask> FindKilledStrays(List<ClusterTask> counted)
    {
        var before = Services.Where(_isService).ToList();
        var strays = before.Where(
            task => task is { IsKillAsked: true, Earlier: not [] } && task.OverAt >= _steadyAt);

        // A replacement that was launched between the return and the KILL is another replica.
        var lack = before.Count - counted.Count;
        var replicas = counted.Select(task => task.Replica);
        return strays.ExceptBy(replicas, task => task.Replica).Take(lack);
    }

    private Problem? CompareServices(TaskSurvey tasks, bool takesCensus)
    {
        var census = takesCensus ? TakeCensus() : null;
        var hasNameless = census is { HasNameless: true };
        LearnDaemon(tasks);
        var followsAgents = _isDaemon && tasks.Running > _agentsCovered && RunsOnEachAgent(tasks);
        var returned = TaskSuccession.FindReturnedCopy(tasks.Services);
        var needed = CountNeeded(tasks);
        var hasSurplus = tasks.Running > needed;
        var mayGrow = returned is [] && (MayGrow || followsAgents);
        HasKeptCopy = returned is not []
            && tasks.Running - AppCounts.CountDeployed(Services, tasks.Services) > Replicas;
        var hasMore = hasSurplus && !mayGrow;
        var hasTooMany = hasMore && (IsStated || ForbidsMore || HasKeptCopy);
        Growth = hasMore && !hasTooMany
            ? _apps.FindGrowth(Services, tasks.Services, _takenAt, Fewer.FollowsAgents)
            : null;
        Copies = NameCopies(returned, hasSurplus: HasKeptCopy);
        PossibleCopies = Copies;
        if (returned is [] && census is not null && !(mayGrow && hasNameless))
        {
            Copies = FindCopies(census, guesses: IsStated && !IsUpgrading);
            var mayGuess = Growth is not null && !IsUpgrading;
            PossibleCopies = mayGuess ? FindCopies(census, guesses: true) : Copies;
        }

        AllCopies = Copies is [] ? [] : FindAllCopies(tasks, census);
        var problem = new Problem(ProblemKind.WorkMissing, Framework.Info.Name)
        {
            Found = tasks.Running,
            Expected = needed,
        };
        var live = tasks.Running + tasks.Starting;
        var lack = Math.Max(needed - live, Fewer.PossibleDaemon?.Lack ?? 0);
        if (lack > 0)
        {
            return problem.About(_presence.LabelsOf(NameMissing(tasks, lack))) with
            {
                Found = Math.Min(tasks.Running, needed - lack),
                AtWorst = Fewer.PossibleDaemon,
            };
        }

        var hasInstances = _countsByName?.Count < Replicas && Fewer.Daemon is null;
        if (takesCensus && hasInstances && tasks.Busy is null
            && DescribeOtherTasks(tasks) is { } detail)
        {
            return problem with { Kind = ProblemKind.OtherTasks, Detail = detail };
        }

        if (Copies is not [])
        {
            return problem.About(_presence.LabelsOf(Copies)) with { Kind = ProblemKind.WorkTwice };
        }

        if (takesCensus && FindOtherWork(tasks) is { } missing)
        {
            return missing;
        }

        if (hasTooMany)
        {
            return problem with { Kind = ProblemKind.TooManyTasks };
        }

        if (tasks.Busy is { } busy)
        {
            var kind = tasks.Running < needed ? ProblemKind.TaskStarting : ProblemKind.TaskChanging;
            return Changing(busy) with { Kind = kind, Found = tasks.Running, Expected = needed };
        }

        FollowGrowth(tasks, takesCensus);
        IsByNumber |= !RunsSameWork(tasks, hasNameless);
        return null;
    }

    private int CountNeeded(TaskSurvey tasks)
    {
        Fewer.Update(tasks.Services, IsUpgrading);
        var wanted = tasks.Services
            .Count(task => task is { IsKillAsked: false, Kill: null, IsReplaced: false });
        return Replicas - Fewer.Excuse(MayScale ? Replicas - wanted : null, !ReplacesUnreachable);
    }

    /// <summary>Looks for lost services although enough tasks run. Where a new task may be the
    /// replacement, that only raises a suspicion.</summary>
    private Problem? FindOtherWork(TaskSurvey tasks)
    {
        var owed = Services.FindAll(task => !Fewer.IsExcused(task));
        var replacements = new Replacements(owed, tasks.Services, Upgrades.Kills > 0);
        var problem = new Problem(ProblemKind.WorkMissing, Framework.Info.Name)
        {
            Found = Math.Max(0, Replicas - replacements.Missing.Count),
            Expected = Replicas,
            Guess = Guess.SameTasks,
        };
        if (replacements.Missing is not [])
        {
            return problem.About(_presence.LabelsOf(replacements.Missing.Select(NameOfWork)));
        }

        if (replacements.Uncertain is [var (old, other), ..])
        {
            _suspicion = problem.About(old.Label) with
            {
                Kind = ProblemKind.ReplacementUncertain,
                Detail = TaskLabel.List([other.Label], countMax: 1),
            };
        }

        return null;
    }

    /// <summary>Takes the present services as the baseline. While an agent is away, an extra task
    /// may be a replacement, and while a suspicion lasts, a lost one may still be missing.
    /// </summary>
    private void FollowGrowth(TaskSurvey tasks, bool takesCensus)
    {
        var mayHaveStray =
            tasks.Running > Replicas && tasks.Services.Exists(NeedlessKills.HasComeBack);
        if (tasks.Away is not null || (Suspicion ?? Fewer.Daemon) is not null || mayHaveStray
            || tasks.Services.Exists(task => task.IsKillAsked || task.IsReplaced))
        {
            return;
        }

        if (takesCensus && tasks.Running > Replicas)
        {
            _countsByName = CountByName(tasks);
        }

        Replicas = tasks.Running;
        Services = tasks.Services;
        Fewer = new(takesCensus ? Services : [], _simulator.AgentTable.All);
    }

    private bool RunsSameWork(TaskSurvey tasks, bool hasNameless)
    {
        if (!hasNameless)
        {
            var pieces = tasks.Services.Select(task => WorkCensus.PieceOf(task, Known));
            return _steadyPieces is not null && _steadyPieces.IsSubsetOf(pieces);
        }

        var isToldByNames = _countsByName is { Count: > 1 } counts
            && tasks.Services.TrueForAll(task => counts.ContainsKey(task.Info.Name));
        return isToldByNames || Framework.Launches == _launchesAtBaseline;
    }

    /// <summary>Describes task counts by name that differ from the steady state, such as <c>web: 2
    /// running, not 3; api: 3, not 2</c>.</summary>
    /// <returns>Null unless instances of one app have replaced instances of another app.</returns>
    private string? DescribeOtherTasks(TaskSurvey tasks)
    {
        var found = CountByName(tasks);

        // Skip the comparison by name if a task has a new name, since it may replace any task.
        if (_countsByName is not { } expected || !found.Keys.All(expected.ContainsKey))
        {
            return null;
        }

        var lacking = expected.Keys.Where(name => CountOf(name) < expected[name])
            .Select(name => $"{name}: {CountOf(name)} running, not {expected[name]}")
            .FirstOrDefault();
        var surplus = found.Keys.Where(name => found[name] > expected[name])
            .Select(name => $"{name}: {found[name]}, not {expected[name]}")
            .FirstOrDefault();
        return lacking is null || surplus is null ? null : $"{lacking}; {surplus}";

        int CountOf(string name) => found.GetValueOrDefault(name);
    }

    /// <summary>Detects a framework that runs one task on every agent. Replicas may also move to a
    /// new agent, but only such a daemon has a task there while none is missing.</summary>
    private void LearnDaemon(TaskSurvey tasks)
    {
        var hasNewTask = Framework.Launches > _launchesSeen || tasks.Services.Except(Services)
            .Any(task => NeedlessKills.HasComeBack(task) && !task.IsReplaced);
        var hasGrown = hasNewTask && tasks.Services.Count > _agentsCovered;
        _isDaemon |= hasGrown && RunsOnEachAgent(tasks);
        _launchesSeen = Framework.Launches;
    }

    /// <summary>Whether each active agent runs exactly one of the framework's long-running tasks,
    /// as for a per-agent daemon.</summary>
    private bool RunsOnEachAgent(TaskSurvey tasks)
    {
        var agents = _simulator.AgentTable.All
            .Where(agent => agent is { IsReachable: true, IsDeactivated: false });
        return agents.Count() == tasks.Services.Count
            && !agents.Except(tasks.Services.Select(task => task.Agent)).Any();
    }

    private static IReadOnlyList<string> FindCopies(WorkCensus census, bool guesses)
    {
        var copies = census.FindCopies(guesses);
        return copies.Count > 1 ? copies : [];
    }

    private List<IReadOnlyList<string>> FindAllCopies(TaskSurvey tasks, WorkCensus? census)
    {
        var ofReplicas = tasks.Services
            .Where(task => task is { State: TaskState.Running, Kill: null })
            .GroupBy(task => task.Replica, task => task.Id.Value);

        // Most groups are found in more than one way.
        var groups = (census?.ListRunning() ?? []).Concat(ofReplicas).Append(Copies);
        HashSet<string> seen = [];
        List<IReadOnlyList<string>> distinct = [];
        foreach (var ids in groups.Select(group => group.ToArray()))
        {
            if (ids.Length > 1 && !seen.Overlaps(ids))
            {
                seen.UnionWith(ids);
                distinct.Add(ids);
            }
        }

        return distinct;
    }

    /// <returns>No names unless they are certain. If two equal tasks were lost and one launch has
    /// followed, nobody knows which of them is missing.</returns>
    private IReadOnlyList<string> NameMissing(TaskSurvey tasks, int lack)
    {
        var open = Framework.Succession.Open.Where(IsLost).Where(_isService).ToList();
        if (open.Exists(task => task.IsReplaced))
        {
            return [];
        }

        if (open.Count == lack)
        {
            return open.ConvertAll(NameOfWork);
        }

        // A task that the framework has killed is not lost, but may be missing.
        var live = tasks.Services.Select(task => WorkCensus.PieceOf(task, Known));
        var expected = _steadyPieces ?? [];
        var absent = expected.Except(live).Order(StringComparer.Ordinal).ToArray();
        return absent.Length == lack ? absent : [];
    }

    /// <summary>The name of a task's piece of work; its id if other work has that name.</summary>
    private string NameOfWork(ClusterTask task)
    {
        var piece = WorkCensus.PieceOf(task, Known);
        return _countsByName?.GetValueOrDefault(piece) > 1 ? task.Id.Value : piece;
    }

    private bool IsLost(ClusterTask task)
    {
        var hasEndedSince = task.OverAt is { } overAt && overAt >= _steadyAt;
        var isWell = task.State is TaskState.Finished or TaskState.Running;

        // A KILL for a job that had already failed does not excuse the framework from retrying it.
        var isKilled = task.IsKillAsked && (task.State == TaskState.Killed || _isService(task));
        return hasEndedSince && !isWell && !isKilled;
    }

    private bool EndedBeforeBaseline(ClusterTask task) =>
        task.OverAt is { } overAt && overAt < _steadyAt && task.State != TaskState.Running;

    private WorkCensus TakeCensus()
    {
        return new WorkCensus(_simulator, IsIncluded, Known);

        bool IsIncluded(ClusterTask task) =>
            task.Framework.Id == Framework.Id
            && _isService(task)
            && !EndedBeforeBaseline(task);
    }
}
