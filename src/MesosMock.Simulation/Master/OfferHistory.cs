using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Master;

/// <summary>The most recently ended offers. Only the mock's consoles read this history; a real
/// master keeps none.</summary>
internal sealed class OfferHistory
{
    /// <summary>How many ended offers the history keeps; a new one replaces the oldest.</summary>
    public const int OffersMax = 200;

    private readonly Entry[] _entries = new Entry[OffersMax];
    private long _count;

    /// <param name="offer">The offer, with its outcome.</param>
    /// <param name="now">When the offer ended.</param>
    /// <param name="filter">For how long the offer's unused resources are refused; null for no
    /// answer.</param>
    /// <param name="use">What an ACCEPT did with the offer; null without an ACCEPT.</param>
    public void Add(Offer offer, Instant now, TimeSpan? filter, OfferUse? use)
    {
        _entries[_count % OffersMax] =
            new() { Offer = offer, At = now, Filter = filter, Use = use };
        _count++;
    }

    /// <summary>Snapshots of the kept offers, in the order in which they ended.</summary>
    public List<EndedOfferView> TakeViews()
    {
        List<EndedOfferView> views = [];
        for (var number = Math.Max(0, _count - OffersMax); number < _count; number++)
        {
            views.Add(ViewOf(ref _entries[number % OffersMax]));
        }

        return views;
    }

    /// <summary>Keeps only snapshots of the offers of a removed framework, since an offer keeps its
    /// framework in memory, with all its ended tasks.</summary>
    public void OnRemoved(Framework framework)
    {
        foreach (ref var entry in _entries.AsSpan())
        {
            if (entry.Offer?.Framework == framework)
            {
                entry = new() { View = ViewOf(ref entry) };
            }
        }
    }

    private static EndedOfferView ViewOf(ref Entry entry)
    {
        // An entry has its offer until it has a snapshot.
        entry.View ??= EndedOfferView.Of(entry.Offer!, entry.At, entry.Filter, entry.Use);
        return entry.View;
    }

    private struct Entry
    {
        public Offer? Offer;
        public Instant At;
        public TimeSpan? Filter;
        public OfferUse? Use;
        public EndedOfferView? View;
    }
}

/// <summary>The outcome of an offer.</summary>
internal enum OfferOutcome
{
    Outstanding,
    Accepted,
    Declined,
    Rescinded,

    /// <summary>The offer was rescinded because it was not answered in time.</summary>
    Expired,

    /// <summary>The offer was withdrawn without a RESCIND, as when its framework
    /// disconnects.</summary>
    Discarded,
}

/// <summary>What one ACCEPT did with its offers.</summary>
internal sealed class OfferUse
{
    private const int TasksMax = 8;

    /// <summary>The first tasks that the ACCEPT launched.</summary>
    public List<TaskLabel> Tasks { get; } = [];

    public int TaskCount { get; private set; }

    /// <summary>The types of the ACCEPT's operations that were carried out, other than
    /// launches.</summary>
    public IReadOnlyList<OfferOperationType> Operations { get; set; } = [];

    /// <summary>The ACCEPT's last refused launch; null for none.</summary>
    public RefusedLaunch? Refused { get; set; }

    public void Add(TaskLabel task)
    {
        TaskCount++;
        if (TaskCount <= TasksMax)
        {
            Tasks.Add(task.ToKept());
        }
    }
}

/// <summary>A launch that the master refused with a terminal status update.</summary>
/// <param name="Task">The task, which never existed.</param>
/// <param name="Message">The message of the update, without the values that it quotes.</param>
/// <param name="Framework">The framework.</param>
/// <param name="At">When the launch was refused.</param>
internal sealed record RefusedLaunch(TaskId Task, string Message, FrameworkId Framework, Instant At)
{
    // More than a console shows.
    private const int TextLengthMax = 4_000;

    private static readonly TimeSpan ShownAtLeast = TimeSpan.FromSeconds(10);

    /// <summary>The id, cut if it is too long to be valid.</summary>
    public TaskId Task { get; } = new(TextLengths.Clip(Task.Value, TextLengthMax));

    public required string TaskName
    {
        get;
        init => field = TextLengths.Clip(value, TextLengthMax);
    }

    public TaskLabel Label => new(Task.Value, TaskName);

    public string Message { get; } = TextLengths.Clip(Message, TextLengthMax);

    public TaskStatusReason Reason { get; init; }

    /// <summary>How many tasks the framework had launched before the refusal.</summary>
    public required long LaunchesBefore { get; init; }

    /// <summary>Whether the refused launch is recent, or the framework has launched nothing
    /// since.</summary>
    public bool IsCurrent(IClusterFacts cluster) =>
        cluster.Now - At < ShownAtLeast * cluster.Clock.Speed
        || (cluster.FrameworkTable.Known.Find(Framework) is { IsConnected: true } framework
            && framework.Launches == LaunchesBefore);
}
