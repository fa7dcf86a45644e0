namespace MesosMock.Simulation.Stories;

/// <summary>One failure of a story whose cause strikes by chance or by itself, for a test that
/// repeats it at once.</summary>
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
}

/// <summary>Keeps the failures of one story that its framework may not have mended.</summary>
internal sealed class StoryHits(Simulator simulator)
{
    private const int RecentMax = 16;

    // The most open failures that are kept, and that a test repeats.
    private const int OpenMax = 8;

    private readonly Queue<Hit> _recent = new();

    // Failures that were still open when they left the recent ones.
    private readonly List<Hit> _older = [];

    private Hit[] _chosen = [];
    private bool _hasProblem;
    private IReadOnlyList<StoryHit>? _views;

    /// <summary>The number of the journal entry after the first failure; 0 before.</summary>
    public long First { get; private set; }

    /// <inheritdoc cref="StoryHit.IsOverdue"/>
    public bool IsOverdue => _older.Exists(IsLate) || _recent.Any(IsLate);

    /// <summary>The failures that a test repeats, the oldest first. Finding their tasks again takes
    /// time, so it is done only for those who ask.</summary>
    public IReadOnlyList<StoryHit> Views => _views ??= [.. _chosen.Select(Describe)];

    private IEnumerable<Hit> All => _older.Concat(_recent);

    public void Add(FailureHit failure)
    {
        var hit = new Hit(failure, simulator.Journal.Last + 1, simulator.Now);
        if (First == 0)
        {
            First = hit.Sequence;
            _chosen = [hit];
            _views = null;
        }

        _recent.Enqueue(hit);
        if (_recent.Count > RecentMax && _recent.Dequeue() is { IsOpen: true } open)
        {
            _older.RemoveAll(older => !older.IsOpen);
            if (_older.Count < OpenMax)
            {
                _older.Add(open);
            }
        }
    }

    /// <summary>Chooses the failures that explain the framework's state after a poll.</summary>
    /// <param name="problem">The framework's problem; null for none.</param>
    public void Choose(Problem? problem)
    {
        // One task without a replacement shows the bug. The open failures before it are those of
        // which it is not known whether their tasks were replaced.
        var open = All.Where(hit => hit.IsOpen).Take(OpenMax).ToList();
        var certain = open.FindIndex(hit => hit.LacksReplacement);
        Hit[] chosen = [.. certain < 0 ? open : open[..(certain + 1)]];
        if (chosen is [])
        {
            var named = All.LastOrDefault(hit => hit.Concerns(problem?.Tasks ?? []));
            var ofTasks = All.LastOrDefault(hit => hit.Failure.Tasks.Count > 0);
            chosen = (named ?? ofTasks ?? All.LastOrDefault()) is { } hit ? [hit] : [];
        }

        _chosen = chosen;
        _hasProblem = problem is not null;
        _views = null;
    }

    private bool IsLate(Hit hit) =>
        simulator.Now - hit.Time > LastingProblem.LengthMin * simulator.Clock.Speed && hit.IsOpen;

    private StoryHit Describe(Hit hit)
    {
        var failure = hit.Failure;
        var facts = new ActionFacts
        {
            Tasks = [.. simulator.TaskIdentities.Describe(failure.Tasks, isAction: false)],
            Agents = [.. failure.Agents.Select(SelectorMatcher.ShortIdOf)],
        };
        var framework = failure.Tasks is [var task, ..]
            ? task.Framework
            : simulator.FrameworkTable.Known.FirstOrDefault(known => !known.IsPhantom);
        var replicas = framework is null ? [] : ReplicaChoice.ReplicasOf(framework);
        return new(hit.Sequence, hit.Time, failure.Line, facts)
        {
            IsOpen = hit.IsOpen,
            IsOverdue = _hasProblem && IsLate(hit),
            Fault = failure.Fault?.Definition.Id,
            Firings = hit.Firings,
            Replicas = replicas.Count(replica => replica.IsService(simulator)),
        };
    }

    private sealed record Hit(FailureHit Failure, long Sequence, Instant Time)
    {
        public long Firings { get; } = Failure.Fault?.Fired + 1 ?? 0;

        public bool IsOpen => Failure.Tasks.Any(task => task.Framework.Succession.IsOpen(task));

        public bool LacksReplacement => Failure.Tasks.Any(
            task => !task.IsReplaced && task.Framework.Succession.IsOpen(task));

        public bool Concerns(IReadOnlyList<string> tasks) => Failure.Tasks.Any(
            task => tasks.Contains(task.Id.Value) || tasks.Contains(task.Info.Name));
    }
}
