using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Simulation.Journal;
using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Running;

/// <summary>The messages that the framework under test sent and received in a scenario, and the
/// actions taken against it.</summary>
/// <param name="Entries">The newest journal entries that concern the framework.</param>
/// <param name="Start">The time from which the timeline counts.</param>
internal sealed record WireLog(IReadOnlyList<JournalEntry> Entries, Instant Start)
{
    private const int EntriesMax = 20_000;

    // The ways in which a framework blocks its own offers. If they differ between agents, the first
    // in this list is reported.
    private static readonly NoOfferCause?[] OwnObstacles =
    [
        NoOfferCause.Filtered, NoOfferCause.Suppressed, NoOfferCause.Unanswered,
        NoOfferCause.Constraint, NoOfferCause.LacksGpuResources, NoOfferCause.LacksRegionAware,
    ];

    public static WireLog Empty { get; } = new([], default);

    /// <summary>How the framework itself was blocking offers at the end; null if it was
    /// not.</summary>
    public NoOfferCause? OwnObstacle { get; init; }

    /// <summary>Whether a REVIVE would remove the framework's own obstacle to offers.</summary>
    public bool NeedsRevive => OwnObstacle is NoOfferCause.Filtered or NoOfferCause.Suppressed;

    /// <summary>The last fault for which a fault rule was added, even if it never fired; may be
    /// empty.</summary>
    public string LastFault { get; init; } = "";

    public static WireLog Read(JournalCursor cursor, Observers observers, ScenarioResult result)
    {
        var name = result.Framework.Name;
        var entries = new List<JournalEntry>();
        var lastFault = "";
        cursor.Read(entry =>
        {
            if (entry.Kind == JournalKind.Fault)
            {
                lastFault = entry.Type;
            }

            if (Concerns(entry, name))
            {
                entries.Add(entry);
            }
        });

        var start = observers.Cluster.Now + TimeSpan.FromSeconds(-result.Timeline.Seconds);
        return new([.. entries.TakeLast(EntriesMax)], start)
        {
            LastFault = lastFault,
            OwnObstacle = FindOwnObstacle(observers, name),
        };
    }

    public IEnumerable<JournalEntry> After(JournalEntry earlier) =>
        Entries.SkipWhile(entry => entry.Sequence <= earlier.Sequence);

    public IEnumerable<JournalEntry> UpTo(JournalEntry last) =>
        Entries.TakeWhile(entry => entry.Sequence <= last.Sequence);

    private static bool Concerns(JournalEntry entry, string? name) => entry.Kind switch
    {
        JournalKind.Action => true,
        JournalKind.Fault => entry.FaultMoment == FaultMoment.Fired,
        JournalKind.Call or JournalKind.Refusal or JournalKind.Event or JournalKind.Stream
            or JournalKind.End => entry.Framework is null || entry.Framework == name,

        // Include warnings, since the status update of a real task does not say why its process
        // failed.
        JournalKind.Note => entry.Type == "warning" && entry.Framework == name,
        _ => false,
    };

    private static NoOfferCause? FindOwnObstacle(Observers observers, string? name)
    {
        var reasons = observers.ExplainOffers();
        var causes = reasons.Frameworks
            .Where(framework => framework.Info.Name == name)
            .SelectMany(framework => reasons.Of(framework, OfferReasons.WatchedPairsMax))
            .Select(reason => reason.Cause);
        return OwnObstacles.Intersect(causes).FirstOrDefault();
    }
}

/// <summary>Queries on the entries of a <see cref="WireLog"/>.</summary>
internal static class WireEntries
{
    public static bool Is(this JournalEntry entry, CallType type) => entry.CallType == type;

    public static bool Is(this JournalEntry entry, EventType type) => entry.EventType == type;

    /// <returns>Null if no entry matches.</returns>
    public static JournalEntry? Earliest(
        this IEnumerable<JournalEntry> entries, Func<JournalEntry, bool> matches) =>
        entries.Where(matches).Select(entry => (JournalEntry?)entry).FirstOrDefault();

    /// <returns>Null if no entry matches.</returns>
    public static JournalEntry? Latest(
        this IEnumerable<JournalEntry> entries, Func<JournalEntry, bool> matches) =>
        entries.Where(matches).Select(entry => (JournalEntry?)entry).LastOrDefault();
}
