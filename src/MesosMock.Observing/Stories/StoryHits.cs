namespace MesosMock.Observing.Stories;

/// <summary>One failure of a story whose cause strikes by chance or by itself, for a test that
/// repeats it.</summary>
/// <param name="Sequence">The number of the first journal entry after it.</param>
/// <param name="Time">When it happened.</param>
/// <param name="Line">The action that does the same; null if none can.</param>
/// <param name="Facts">What that action would have hit.</param>
internal sealed record StoryHit(long Sequence, Instant Time, string? Line, ActionFacts Facts)
{
    /// <summary>Whether the framework has yet to replace one of the tasks.</summary>
    public bool IsOpen { get; init; }

    /// <summary>Whether it has been open for longer than a framework usually needs.</summary>
    public bool IsOverdue { get; init; }

    /// <summary>The id of the fault; null for other causes.</summary>
    public string? Fault { get; init; }

    /// <summary>How often that fault had fired with this failure.</summary>
    public long Firings { get; init; }

    /// <summary>How many services the framework keeps running, as far as is known.</summary>
    public int Replicas { get; init; }

    /// <summary>How many of them ran just before the failure.</summary>
    public int Running { get; init; }

    /// <summary>How long the framework took to launch the replacements that have come.</summary>
    public TimeSpan ReplacedAfter { get; init; }

    /// <inheritdoc cref="StoryMoment.IsAcknowledged"/>
    public bool IsAcknowledged { get; init; }
}

/// <summary>Keeps the newest failures of one story, and those that its framework has not mended.
/// </summary>
internal sealed class StoryHits(Observers observers)
{
    private const int RecentMax = 128;
    private const int OlderMax = 8;

    // Of a longer story, a test repeats only the failures of the work that has the problem.
    private const int RepeatedMax = 64;

    // Later failures cannot have caused a problem that had lasted this long.
    private static readonly TimeSpan CauseTimeMax = 2 * LastingProblem.LengthMin;

    private readonly Queue<Hit> _recent = new();

    // Failures that were still open when they left the recent ones.
    private readonly List<Hit> _older = [];

    private Hit[] _chosen = [];
    private Problem? _problem;
    private int _replicas;
    private IReadOnlyList<StoryHit>? _views;

    /// <summary>The number of the journal entry after the first failure; 0 before.</summary>
    public long First { get; private set; }

    /// <summary>Whether the framework has got over one of the failures.</summary>
    public bool IsAnyOver { get; private set; }

    /// <summary>Whether a test leaves out failures that came before the problem.</summary>
    public bool IsPartial { get; private set; }

    /// <inheritdoc cref="StoryHit.IsOverdue"/>
    public bool IsOverdue => All.TakeWhile(IsOld).Any(IsOpen);

    /// <summary>The failures that a test repeats, the oldest first. Finding their tasks again takes
    /// time, so it is done only for those who ask.</summary>
    public IReadOnlyList<StoryHit> Views => _views ??= Describe();

    private IEnumerable<Hit> All => _older.Concat(_recent);

    private IClusterFacts Cluster => observers.Cluster;

    public void Add(FailureHit failure)
    {
        var framework = failure.Tasks is [var task, ..] ? task.Framework : null;
        var running = framework?.TaskCounts.Tracked(Protocol.V1.TaskState.Running) ?? 0;
        var hit = new Hit(failure, Cluster.Journal.Last + 1, Cluster.Now, running)
        {
            IsAcknowledged = Cluster.PendingStatuses.Count == 0,
        };
        if (First == 0)
        {
            First = hit.Sequence;
            _chosen = [hit];
            _views = null;
        }

        _recent.Enqueue(hit);
        if (_recent.Count > RecentMax && _recent.Dequeue() is var oldest && IsOpen(oldest))
        {
            _older.RemoveAll(older => !IsOpen(older));
            if (_older.Count < OlderMax)
            {
                _older.Add(oldest);
            }
        }
    }

    /// <summary>Chooses the failures that explain the framework's state after a poll.</summary>
    /// <param name="problem">The framework's problem; null for none.</param>
    /// <param name="replicas">How many services the framework keeps running.</param>
    public void Choose(Problem? problem, int replicas)
    {
        _problem = problem;
        _replicas = replicas;
        _views = null;
        IsAnyOver = IsAnyOver || All.Any(IsOver);
        var unmended = problem is { Damage: Damage.Lost } ? All.TakeWhile(IsOld).Where(IsOpen) : [];
        var named = All.LastOrDefault(hit => hit.Failure.Tasks.Any(IsNamed));
        var newest = All.LastOrDefault(hit => hit.Failure.Tasks is not []) ?? All.LastOrDefault();
        if ((unmended.FirstOrDefault() ?? named ?? newest) is not { } last)
        {
            return;
        }

        var end = named is null && !unmended.Any()
            ? Cluster.Now
            : last.Time + (CauseTimeMax * Cluster.Clock.Speed);
        _chosen = [.. All.TakeWhile(hit => hit.Time <= end)];
        IsPartial = _chosen.Length > RepeatedMax || _chosen[0].Sequence != First;
        if (IsPartial)
        {
            var works = last.Failure.Tasks.Select(task => task.Replica).ToHashSet();
            var ofWork = _chosen.Where(hit =>
                hit == last || hit.Failure.Tasks.Any(task => works.Contains(task.Replica)));
            _chosen = [.. ofWork.TakeLast(RepeatedMax)];
        }
    }

    private bool IsOld(Hit hit) =>
        Cluster.Now - hit.Time > LastingProblem.LengthMin * Cluster.Clock.Speed;

    private bool IsOpen(Hit hit) => hit.Failure.Tasks.Any(IsOpen);

    /// <summary>A job, or a task that its framework has killed, needs a replacement only if the
    /// judge misses it.</summary>
    private bool IsOpen(ClusterTask task) => task.Framework.Succession.IsOpen(task)
        ? observers.IsService(task) || IsNamed(task)
        : task is { IsKillAsked: true, IsReplaced: false } && IsNamed(task);

    private bool IsNamed(ClusterTask task) => _problem is { Tasks: var names }
        && (names.Contains(task.Id.Value) || names.Contains(task.Info.Name));

    private bool IsOver(Hit hit)
    {
        var tasks = hit.Failure.Tasks;
        var agents = hit.Failure.Agents;
        var areLost = tasks.All(task => task.IsReplaced || (task.OverAt is not null && IsOld(hit)));
        var areBack = agents is not [] && agents.All(agent => agent.IsReachable);
        var willReturn = agents.Any(agent => agent.Outage?.ReturnsAt is not null);
        return tasks is not [] && (areLost || areBack) && !willReturn && !IsOpen(hit);
    }

    private StoryHit[] Describe()
    {
        // One search serves all failures.
        var tasksOfHit = TaskIdentities.TasksMax / Math.Max(1, _chosen.Length);
        var tasks = _chosen.SelectMany(hit => hit.Failure.Tasks.Take(tasksOfHit)).Distinct();
        var identities = Cluster.Identify(tasks)
            .ToLookup(task => (task.Id, task.LaunchedAt));
        return Array.ConvertAll(_chosen, hit =>
        {
            var failure = hit.Failure;
            var own = failure.Tasks.Take(tasksOfHit).ToList();
            var facts = new ActionFacts
            {
                Tasks = [.. own.SelectMany(task => identities[(task.Id.Value, task.LaunchedAt)])],
                Agents = [.. failure.Agents.Select(SelectorMatcher.ShortIdOf)],
            };
            var isOpen = _problem is not null && IsOpen(hit);
            return new StoryHit(hit.Sequence, hit.Time, failure.Line, facts)
            {
                IsOpen = isOpen,
                IsOverdue = isOpen && IsOld(hit),
                Fault = failure.Fault?.Definition.Id,
                Firings = hit.Firings,
                Replicas = _replicas,
                Running = Math.Min(hit.Running, _replicas),
                ReplacedAfter = own.Max(task => task.ReplacedAt) - hit.Time ?? TimeSpan.Zero,
                IsAcknowledged = hit.IsAcknowledged,
            };
        });
    }

    private sealed record Hit(FailureHit Failure, long Sequence, Instant Time, int Running)
    {
        public long Firings { get; } = Failure.Fault?.Fired + 1 ?? 0;

        public bool IsAcknowledged { get; init; }
    }
}
