using MesosMock.Protocol.V1;

namespace MesosMock.Observing.Judging;

/// <summary>The part of a <see cref="Judge"/> that is about services. It applies
/// <see cref="ServiceRules"/> to the differences from one baseline, and times those that the
/// framework may still end. Another moment needs another instance.</summary>
internal sealed class ServiceJudge(
    ServiceBaseline baseline, Presence presence, IClusterFacts cluster)
{
    // A verdict lists no more differences than this; the worst come first.
    private const int DifferencesMax = 16;

    // The differences that are being timed, and those that have outlasted the time of a pass.
    private readonly OrderedDictionary<(DifferenceKind Kind, string App), Lasting> _lasting = [];

    // The rulings on the kills and copies under the framework's earlier ids.
    private readonly List<Ruling> _ofEarlierIds = [];
    private List<(ServiceDifference Difference, Ruling Ruling)> _rulings = [];
    private ServiceDifferences? _found;
    private FrameworkDesign _design = new();
    private (long Tasks, FrameworkDesign?, JudgeSettings?, Instant?, LeakedResources?) _ruledFor;

    // For each app whose number has just differed by its own will: for how long, and until when.
    private readonly Dictionary<string, (TimeSpan Time, Instant Until)> _scaled = [];

    // The apps that keep killing and launching tasks, and whose number is free or in question.
    private readonly HashSet<string> _pools = [];

    /// <summary>The moment, amended for apps that have grown as the table allows, for a new id of
    /// the framework, and for tasks that have turned out to be jobs.</summary>
    public ServiceBaseline Baseline
    {
        get;
        set
        {
            field = value;
            Wanted = value.Replicas;
            _ruledFor = default;
        }
    } = baseline;

    /// <summary>How many services the framework keeps running.</summary>
    public int Replicas => StatedReplicas ?? Wanted;

    /// <inheritdoc cref="FrameworkDesign.Replicas"/>
    public int? StatedReplicas { get; set; }

    /// <summary>What keeps the framework from being steady; null for nothing.</summary>
    public Problem? Problem { get; private set; }

    /// <summary>What the framework has done that fails it, whatever follows; null for nothing.
    /// </summary>
    public Problem? Harm { get; private set; }

    /// <inheritdoc cref="Judgement.Differences"/>
    public IReadOnlyList<Problem> Differences { get; private set; } = [];

    /// <summary>The time until a problem that may be a design makes the verdict unclear; null
    /// without such a problem.</summary>
    public TimeSpan? PatienceLeft { get; private set; }

    /// <summary>Whether that time has run out at the last poll, or an upgrade has taken a step.
    /// </summary>
    public bool RestartsLimit { get; private set; }

    /// <summary>Whether an app has had another number of tasks for longer than a replacement
    /// usually takes, and that may be its design.</summary>
    public bool MayHaveOtherNumber => _lasting.Values.Any(
        one => one.Ruling.Problem is { IsOfNumber: true }
            && (one.HasLasted || one.Time >= OngoingFailures.UsualGap));

    /// <summary>The apps that will never be calm, so that no verdict waits for that.</summary>
    public IReadOnlySet<string> Pools => _pools;

    /// <summary>Whether only the number of tasks shows that the same work runs.</summary>
    public bool IsByNumber { get; private set; }

    /// <summary>The rulings on the present differences, and on those that have lasted.</summary>
    public IEnumerable<Ruling> Rulings => _rulings.Select(one => one.Ruling)
        .Concat(_lasting.Values.Where(one => one.HasLasted).Select(one => one.Ruling));

    /// <summary>The running tasks of each piece of work that runs more than once.</summary>
    public IEnumerable<IReadOnlyList<ClusterTask>> Copies =>
        Ruled(DifferenceKind.Twice).Select(twice => twice.Tasks);

    /// <summary>The healthy tasks that the framework has killed amid a failure.</summary>
    public TaskLabel[] ToleratedKills =>
    [
        .. (_found?.Apps ?? []).SelectMany(app => app.Kills)
            .Where(kill => kill is { IsAmidFailure: true, WasStuck: false }
                && kill.InterruptedAt >= Baseline.At)
            .Select(kill => kill.Task.Label),
    ];

    /// <summary>Whether a failure has ended a copy before the framework could.</summary>
    public bool HasUntestedCopy => _rulings.Exists(one => one.Difference.Copy
        is { IsReturn: true, IsEndedByKill: false, Older.IsKillAsked: false });

    /// <summary>When the oldest of the present problems began; null without one.</summary>
    public Instant? OldestSince => _rulings
        .Where(one => one.Ruling.Kind == RulingKind.FailIfItLasts)
        .Min(one => SinceOf(one.Difference));

    private int Wanted { get; set; } = baseline.Replicas;

    private IEnumerable<Lasting> Pending => _lasting.Values.Where(
        one => one is { IsPresent: true, HasLasted: false }
            && one.Ruling.Kind == RulingKind.UnclearIfItLasts);

    private Framework Framework => presence.Framework;

    public static Problem Changing(ClusterTask task) =>
        new(ProblemKind.TaskChanging, task.Framework.Info.Name)
        {
            Tasks = [task.Id.Value],
            Labels = [task.Label],
            State = task.Kill is null ? task.State : TaskState.Killing,
        };

    /// <returns>Null if a number of services runs.</returns>
    public static Problem? CompareCount(TaskSurvey tasks, int replicas, string framework)
    {
        var kind = tasks.Running < replicas ? ProblemKind.WorkMissing : ProblemKind.TooManyTasks;

        return tasks.Running == replicas
            ? null
            : new(kind, framework) { Found = tasks.Running, Expected = replicas };
    }

    /// <param name="tasks">The present tasks.</param>
    /// <param name="facts">The framework and this baseline.</param>
    /// <param name="passed">The time since the last call in which the framework could act.</param>
    public void Update(TaskSurvey tasks, ServiceFacts facts, TimeSpan passed)
    {
        // A harm that rests on a statement is found again if that still holds.
        Harm = Harm is { Unstated: not null } && facts.Design != _design ? null : Harm;
        _design = facts.Design;
        StatedReplicas = _design.Replicas;
        var hasAgentRule = _lasting.Count > 0 || !_design.Apps.IsEmpty;
        var agents = hasAgentRule ? cluster.AgentTable.All.Count(ServiceBaseline.IsActive) : 0;
        var leak = Baseline.Reservations.FindLeak(Framework, cluster);
        var unhealthyAt = Baseline.Account.UnhealthyAt;
        var state = (tasks.Fingerprint + agents, _design, facts.Settings, unhealthyAt, leak);
        if (_found is null || state != _ruledFor)
        {
            _found = ServiceDifferences.Find(facts, tasks, leak);
            _rulings = _found.All.ConvertAll(one => (one, ServiceRules.Rule(one, facts)));
            IsByNumber = _found.Apps.Any(IsOnlyCounted);
            Baseline.Account.OnSurplus(_found.Returned);
            NoteDuplicates(facts);
            FollowGrowth(tasks);
            _ruledFor = state;
        }

        var patience = Limits.TimeForPass(_design);
        FollowLasting(facts, passed, patience);
        _pools.UnionWith(_found.Apps.Where(IsPool).Select(app => app.Name));
        var pending = Pending.ToList();
        PatienceLeft =
            pending.Min(one => (TimeSpan?)(patience + ExtraTimeOf(one.Difference) - one.Time));
        Wanted = CountWanted(_found.Apps, facts.HasStatedHealth);
        Problem = FindProblem(tasks, pending, facts.HasStatedHealth);
        Conclude();
    }

    /// <summary>The framework has a new id, and so a new account. The old one still counts.
    /// </summary>
    public void MoveTo(ServiceAccount account, TaskSurvey tasks, ServiceFacts facts)
    {
        var rulings = ServiceDifferences.Find(facts, tasks).All
            .Where(one => one.Kind is DifferenceKind.Copied or DifferenceKind.Returned)
            .Select(one => ServiceRules.Rule(one, facts))
            .Concat(_rulings.Where(one => one.Difference.Kind == DifferenceKind.Killed)
                .Select(one => one.Ruling))
            .Where(ruling => ruling.Kind != RulingKind.Pass);
        _ofEarlierIds.AddRange(rulings.Take(DifferencesMax - _ofEarlierIds.Count));
        Baseline = Baseline.Under(account);
    }

    private Instant? SinceOf(ServiceDifference difference) => difference.Kind switch
    {
        // The framework has killed a task that had come back, and has not replaced it.
        DifferenceKind.Fewer
            when difference.App is { Kills: [] } app && app.Lost.Count < app.Lack =>
            _lasting.GetValueOrDefault((DifferenceKind.Fewer, app.Name))?.Since,
        DifferenceKind.Fewer => difference.Tasks.Min(task => task.OverAt ?? task.Marks.DownSince)
            ?? difference.App.Kills.Max(kill => (Instant?)kill.At),
        DifferenceKind.Twice => Baseline.Account.FindCopy(difference.Tasks[0])?.From
            ?? difference.Tasks[^1].LaunchedAt,
        _ => difference.App.Live.Where(task => task.Replaces is null)
            .Max(task => (Instant?)task.LaunchedAt),
    };

    private static int StepsOf(ServiceDifference change) =>
        change.App.Kills.Count + change.Tasks.Count(ServiceDifferences.Runs);

    private static bool IsOfScaling(Ruling ruling) =>
        ruling.Problem is { Kind: ProblemKind.AppGrown or ProblemKind.FewerAfterKills };

    private static bool IsOnlyUnreachable(AppState app) =>
        app.Lost.Count >= app.Lack
            && app.Lost.TrueForAll(task => task.State == TaskState.Unreachable);

    private bool IsPool(AppState app) => _design.Of(app.Name).Replicas == AppReplicas.Any
        ? Baseline.Account.Kills.Any(kill => kill.Task.App == app.Name)
        : app.Kills.Count > 1 && _lasting.Values.Any(
            one => one.HasLasted && one.Difference.App.Name == app.Name && IsOfScaling(one.Ruling));

    /// <summary>A pool always has some task that starts or ends, but none that is stuck.</summary>
    private bool IsUsualChange(ClusterTask task) => _pools.Contains(task.App) && (task.IsKillAsked
        || cluster.Now - task.LaunchedAt < _design.CalmTime * cluster.Clock.Speed);

    /// <summary>An upgrade may let each new task run for a while before its next step.</summary>
    private TimeSpan ExtraTimeOf(ServiceDifference difference) =>
        difference.Kind == DifferenceKind.Changed ? _design.CalmTime : TimeSpan.Zero;

    private IEnumerable<ServiceDifference> Ruled(DifferenceKind kind) => _rulings
        .Where(one => one.Difference.Kind == kind && one.Ruling.Kind != RulingKind.Pass)
        .Select(one => one.Difference);

    /// <summary>A name shows which work a replacement does, unless all tasks have that name.
    /// </summary>
    private bool IsOnlyCounted(AppState app) => app.Live
        .Where(task => task.LaunchedAt >= Baseline.At
            && !(task.Replaces?.IsCertain ?? app.Lost is []))
        .Select(task => task.Info.Name)
        .Any(name => app.Before.Tasks is [var only]
            ? only.Info.Name != name
            : Baseline.Apps.Count == 1 || !app.Before.SharedNames.Contains(name));

    /// <summary>An app is meant to have the tasks that run, unless the framework must still change
    /// their number.</summary>
    private int CountWanted(IEnumerable<AppState> apps, bool hasStatedHealth)
    {
        var open = _rulings.Where(one => one.Ruling.Kind == RulingKind.FailIfItLasts)
            .Select(one => one.Difference.App)
            .Concat(Pending.Select(one => one.Difference.App))
            .ToHashSet();

        return apps.Sum(app => hasStatedHealth || open.Contains(app)
            ? Math.Max(app.Wanted.Least, Math.Min(app.Live.Count + app.Lack, app.Wanted.Most))
            : app.Live.Count);
    }

    /// <summary>Keeps the copies that the framework must kill out of later baselines. The account
    /// itself knows those that have come back.</summary>
    private void NoteDuplicates(ServiceFacts facts)
    {
        if (facts.Settings.OnlyWatches)
        {
            return;
        }

        // Amid a framework's start, a baseline does not know how many equal tasks an app wants.
        var twice = _rulings.Where(one => one.Difference.Kind == DifferenceKind.Twice
            && one.Difference.Tasks is [var oldest, .., { Marks.IsLaunchedAmidFailure: true }]
            && oldest.RanAt < Baseline.At
            && !facts.MayBeStarting(one.Difference.App));
        foreach (var (difference, ruling) in twice)
        {
            var isReturn = difference.Tasks.Any(ServiceDifferences.HasComeBack);
            if (ruling.Kind == RulingKind.Pass || isReturn)
            {
                Baseline.Account.Duplicates.Remove(difference.Tasks);
            }
            else
            {
                Baseline.Account.Duplicates.Add(difference.Tasks, cluster.Now);
            }
        }
    }

    /// <summary>Once an app has grown as the table allows, it must keep its new tasks, too.
    /// </summary>
    private void FollowGrowth(TaskSurvey tasks)
    {
        var open = _rulings.Where(one => one.Ruling.Kind != RulingKind.Pass)
            .Select(one => one.Difference.App)
            .ToHashSet();
        var apps = _found!.Apps.ToList(); // just found

        // While an app lacks a task, another app's new task may be its wrong replacement.
        if (tasks.Away is null && apps.TrueForAll(app => app.Lack <= 0) && apps.Exists(HasGrown))
        {
            Baseline = Baseline with
            {
                Apps = [.. apps.Select(app => HasGrown(app) ? Grow(app) : app.Before)],
            };
        }

        bool HasGrown(AppState app) => app.Live.Count > app.Before.Least && !open.Contains(app)
            && app.Before.Upgrade is null && app.Live.TrueForAll(IsKept);

        // An untraced task that has come back may have a replacement, and be killed next.
        bool IsKept(ClusterTask task) =>
            task is { State: TaskState.Running, IsKillAsked: false, IsReplaced: false }
            && !task.IsUntraced
            && Baseline.Account.FindCopy(task) is not { IsReturn: true, Newer: not null };

        AppBaseline Grow(AppState app) => AppBaseline.Of(app.Name, app.Live) with
        {
            Most = Math.Max(app.Before.Most, app.Live.Count),
            IsOnEachAgent = app.Live.Count > 1 && app.IsOnEach(cluster.AgentTable.All),
            Unhealthy = app.Before.Unhealthy,
        };
    }

    private void FollowLasting(ServiceFacts facts, TimeSpan passed, TimeSpan patience)
    {
        RestartsLimit = false;
        var upgradingApps = Ruled(DifferenceKind.Changed).Select(change => change.App).ToHashSet();
        var timed = _rulings
            .Where(one => one is { Ruling.Kind: RulingKind.UnclearIfItLasts } or
            {
                Ruling.Kind: RulingKind.FailIfItLasts,
                Difference.Kind: DifferenceKind.Changed or DifferenceKind.Fewer,
            })
            .ToDictionary(one => (one.Difference.Kind, one.Difference.App.Name));
        foreach (var (key, lasting) in _lasting.Where(one => !timed.ContainsKey(one.Key)).ToList())
        {
            RestartsLimit |= lasting.IsPresent && key.Kind == DifferenceKind.Changed;
            if (lasting.IsPresent && IsOfScaling(lasting.Ruling))
            {
                _scaled[key.App] = (lasting.Time, cluster.Now);
            }

            if (lasting.IsPresent && !End(lasting, facts, patience))
            {
                _lasting.Remove(key);
            }
        }

        foreach (var (key, (difference, ruling)) in timed)
        {
            var lasting = _lasting.GetValueOrDefault(key);
            if (lasting is null or { IsPresent: false, Ruling.Kind: RulingKind.Slow })
            {
                // A pool that keeps changing has its old number at times, but is never calm.
                var hasScaled = _scaled.Remove(key.Name, out var scaled);
                var goesOn = hasScaled && IsOfScaling(ruling)
                    && cluster.Now - scaled.Until < _design.CalmTime * cluster.Clock.Speed;
                var time = goesOn ? scaled.Time : TimeSpan.Zero;
                _lasting[key] = new(difference, ruling, cluster.Now) { Time = time };
                continue;
            }

            // Each step of an upgrade has its own time, and it may add or lack a task meanwhile.
            var hasStepped = difference.Kind == DifferenceKind.Changed
                && StepsOf(difference) > StepsOf(lasting.Difference)
                && StepsOf(difference) <= 2 * (difference.App.Wanted.Least + 1);
            var isOfUpgrade = difference.Kind != DifferenceKind.Changed
                && upgradingApps.Contains(difference.App)
                && _lasting.GetValueOrDefault((DifferenceKind.Changed, difference.App.Name))
                    is not { HasLasted: true };

            // Each job may have its own reservation, which is released after its end.
            var isOtherLeak = difference.Leak is { } leak && lasting.Difference.Leak is { } earlier
                && (leak.Agent != earlier.Agent || !leak.OnAgent.Overlaps(earlier.OnAgent));
            var isNew = hasStepped || isOfUpgrade || isOtherLeak;
            lasting.Time = isNew ? TimeSpan.Zero : lasting.Time + passed;
            RestartsLimit |= hasStepped;
            if (lasting.IsPresent || ruling.Kind == RulingKind.UnclearIfItLasts)
            {
                lasting.Follow(difference, ruling);
            }

            if (ruling.Kind == RulingKind.UnclearIfItLasts && !lasting.HasLasted
                && (lasting.Time >= patience + ExtraTimeOf(difference)
                    || (IsOfScaling(ruling) && _pools.Contains(key.Name))))
            {
                lasting.HasLasted = true;
                RestartsLimit = true;
            }
        }

        // A copy, and a problem of another app, keep their time limit.
        RestartsLimit &= !_rulings.Exists(one => one.Ruling.Kind == RulingKind.FailIfItLasts
            && (one.Difference.Kind == DifferenceKind.Twice
                || !upgradingApps.Contains(one.Difference.App)));
    }

    /// <returns>Whether a difference that is over still counts.</returns>
    private bool End(Lasting lasting, ServiceFacts facts, TimeSpan patience)
    {
        var before = lasting.Difference;
        lasting.IsPresent = false;

        // Another failure may end a task that has the wrong version.
        lasting.HasLasted |= lasting.Ruling.Problem is { Kind: ProblemKind.VersionChanged }
            && before.Tasks.All(task => task.OverAt is not null && !task.IsKillAsked);
        if (before.Kind != DifferenceKind.Fewer || lasting.Time < patience
            || _pools.Contains(before.App.Name))
        {
            return lasting.HasLasted && before.Kind != DifferenceKind.Leaked;
        }

        var live = _found?.Apps.FirstOrDefault(app => app.Name == before.App.Name)?.Live ?? [];
        var isReplaced = live.Exists(task => task.LaunchedAt > lasting.Since);

        // A task on an agent that has come back does not say whether the app could do without it.
        var mayBeDaemon = lasting.Ruling.Problem is { Kind: ProblemKind.DaemonLostAgent }
            && !live.Exists(task => task.LaunchedAt > lasting.Since
                && before.App.Live.Exists(other => other != task && other.Agent == task.Agent));
        DifferenceKind? kind = (lasting.HasLasted, isReplaced) switch
        {
            (true, true) when !mayBeDaemon => DifferenceKind.ReplacedLate,
            (false, false) when before.Tasks.Intersect(live).Any() => DifferenceKind.Waited,
            (false, false) when _design.Of(before.App.Name).Replicas is { IsPerAgent: true } =>
                DifferenceKind.LostAgent,
            _ => null,
        };
        if (kind is not null)
        {
            var over = new ServiceDifference(kind.Value, before.App, []) { Time = lasting.Time };
            lasting.Ruling = ServiceRules.Rule(over, facts);
            lasting.HasLasted = true;
        }

        return lasting.HasLasted;
    }

    private void Conclude()
    {
        var settled = _rulings.Select(one => one.Ruling)
            .Where(ruling =>
                ruling.Kind is not (RulingKind.UnclearIfItLasts or RulingKind.FailIfItLasts))
            .Concat(_ofEarlierIds)
            .Concat(_lasting.Values.Where(one => one.HasLasted).Select(one => one.Ruling))
            .OrderBy(ruling => ruling.Kind == RulingKind.Slow)
            .Select(ruling => ruling.Problem?.WithAnswer(_design))
            .OfType<Problem>()
            .ToLookup(problem => problem.IsFinal);

        // A harm that rests on no statement outlasts each answer, so it comes first.
        Harm ??= settled[true].OrderBy(harm => harm.Unstated is not null).FirstOrDefault();
        var differences = settled[false].DistinctBy(one => (one.Kind, one.App)).ToList();
        Differences = [.. differences.Take(DifferencesMax).Select(AskOnce)];

        Problem AskOnce(Problem one) =>
            one.Question is { } question && Baseline.Apps.Count > 1 && IsOfAllApps(one)
                ? one with { Question = question.ForAllApps() }
                : one;

        bool IsOfAllApps(Problem one) => differences
            .Where(other =>
                other.Kind == one.Kind && other.Question?.Yes.Keys == one.Question?.Yes.Keys)
            .Select(other => other.App)
            .ToHashSet()
            .IsSupersetOf(Baseline.Apps.Select(app => app.Name));
    }

    private Problem? FindProblem(TaskSurvey tasks, List<Lasting> pending, bool hasStatedHealth)
    {
        var owed = _rulings.FindAll(one => one.Ruling.Kind == RulingKind.FailIfItLasts);
        var lacking = owed.Select(one => one.Difference)
            .Concat(pending.Select(one => one.Difference))
            .Where(difference => difference.Kind == DifferenceKind.Fewer)
            .Select(difference => difference.App)
            .ToList();
        var ofTotal = StatedReplicas is { } total ? total - tasks.Running - tasks.Starting : 0;
        var isOwed = ofTotal > 0 || owed.Exists(one => one.Difference.Kind == DifferenceKind.Fewer);
        if (isOwed)
        {
            var ruled = owed.Find(one => one.Difference.Kind == DifferenceKind.Fewer).Ruling;
            return DescribeMissing(tasks, lacking, ofTotal, ruled?.Problem?.Guess ?? Guess.None)
                .RestingOn(owed is [_] && ofTotal <= 0 ? ruled?.Problem?.Unstated : null);
        }

        if (owed is [var first, ..])
        {
            var worst = owed.Find(one => one.Difference.Kind == DifferenceKind.Twice).Ruling;

            return (worst ?? first.Ruling).Problem;
        }

        if (tasks.Running > StatedReplicas)
        {
            return CompareCount(tasks, StatedReplicas.Value, Framework.Info.Name);
        }

        if (pending.Find(one => one.Difference.Kind == DifferenceKind.Fewer) is { } fewer)
        {
            var missing = DescribeMissing(tasks, lacking, ofTotal: 0, Guess.SameTasks);

            return missing with { AtWorst = fewer.Ruling.Problem };
        }

        if (pending is [{ Ruling.Problem: { } doubtful }, ..])
        {
            var guess = doubtful.Kind == ProblemKind.AppGrown ? Guess.SameTasks : Guess.None;

            return doubtful with { AtWorst = doubtful, Guess = guess };
        }

        if (tasks.Busy is not { } busy || (hasStatedHealth && StatedReplicas is null)
            || IsUsualChange(busy))
        {
            return null;
        }

        var kind = tasks.Running < Replicas ? ProblemKind.TaskStarting : ProblemKind.TaskChanging;

        return Changing(busy) with { Kind = kind, Found = tasks.Running, Expected = Replicas };
    }

    private Problem DescribeMissing(TaskSurvey tasks, List<AppState> apps, int ofTotal, Guess guess)
    {
        var lack = Math.Max(ofTotal, apps.Sum(app => app.Lack));
        var mayStillRun = apps is not [] && apps.TrueForAll(
            app => IsOnlyUnreachable(app) && _design.Of(app.Name).UnreachableWait is null);
        var names = apps.SelectMany(NameMissing).ToList();
        var missing = new Problem(ProblemKind.WorkMissing, Framework.Info.Name)
        {
            App = apps is [var first, ..] ? first.Name : "",
            Found = Math.Min(tasks.Running, Replicas - lack),
            Expected = Replicas,
            Guess = mayStillRun ? Guess.ReplacesUnreachable : guess,
        };

        if (names.Count == lack)
        {
            return missing.About(presence.LabelsOf(names));
        }

        // A daemon may lack a task on one agent and have two on another, so its number says little.
        return apps is [var only] && _design.Of(only.Name).Replicas is { IsPerAgent: true }
            ? missing with { Detail = $"{only.Name} has no task on {Counts.Of(lack, "agent")}" }
            : missing;
    }

    /// <returns>No names unless they are certain. If two equal tasks were lost and one launch has
    /// followed, nobody knows which of them is missing.</returns>
    private IEnumerable<string> NameMissing(AppState app)
    {
        var found = _found!; // Update has set it
        var isDoubted = Framework.Succession.Open.Any(
            task => task.IsReplaced && task.App == app.Name && task.OverAt >= Baseline.At);
        if (app.Lost.Count == app.Lack)
        {
            return isDoubted ? [] : app.Lost.Select(NameOf);
        }

        // A task that the framework has killed is not lost, but may be missing.
        return app.Before.Tasks.Select(task => found.PieceOf(task, app))
            .Except(app.Live.Select(task => found.PieceOf(task, app)))
            .OfType<string>();

        string NameOf(ClusterTask task) =>
            found.PieceOf(task, app) ?? (task.IsRefused ? task.Info.Name : task.Id.Value);
    }

    /// <summary>A difference whose ruling depends on how long it lasts.</summary>
    private sealed class Lasting(ServiceDifference difference, Ruling ruling, Instant since)
    {
        public ServiceDifference Difference { get; private set; } = difference;

        public Ruling Ruling { get; set; } = ruling;

        public Instant Since => since;

        /// <summary>The time in which the framework could have ended it.</summary>
        public TimeSpan Time { get; set; }

        public bool IsPresent { get; set; } = true;

        /// <summary>Whether it counts for the verdict, even once it is over.</summary>
        public bool HasLasted { get; set; }

        public void Follow(ServiceDifference newest, Ruling ruled)
        {
            Difference = newest;
            IsPresent = true;
            Ruling = HasLasted && ruled.Kind != RulingKind.UnclearIfItLasts ? Ruling : ruled;
        }
    }
}
