using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Observing.Lint;

internal sealed class EventFatal : FrameworkRule
{
    private readonly Dictionary<string, (TimeSpan First, TimeSpan Last, long Entry)> _arrivals = [];
    private readonly Dictionary<string, long> _firstFatalEntries = [];
    private readonly HashSet<string> _survivedKinds = [];

    // Reported in mesos/chronos#569.
    public override LintRuleInfo Info => field ??= new()
    {
        Id = "EVENT-FATAL",
        Severity = Severity.Error,
        Fires = "A framework twice closes its stream within 2 s of the same event type, task state "
            + "or unknown field.",
        Spares = "Other kinds of event came in those 2 s; the framework has survived that kind "
            + "before; the mock closed the stream; ERROR; TASK_FINISHED and TASK_KILLED, after "
            + "which a batch framework may exit.",
        Remedy = "Ignore unknown events and fields, and have a default for unknown states.",
        Source = "a foreign task id killed the scheduler thread of Chronos",
        DependsOnTime = true,
    };

    public override Traffic Watches => Traffic.Update | Traffic.OtherEvent;

    public override void OnSubscribed(SeenStream stream) => _arrivals.Clear();

    public override void OnEvent(in SeenEvent seen)
    {
        var kind = seen switch
        {
            { Damage: RecordDamageKind.UnknownType } => "an event of an unknown type",
            { Damage: RecordDamageKind.UnknownField } => "an unknown field",
            { Damage: RecordDamageKind.NullField } => "a field that is null",
            { Status: { } status } => EnumNames<TaskState>.Name(status.State),
            { Event.Type: EventType.Heartbeat } => null,
            _ => EnumNames<EventType>.Name(seen.Event.Type ?? EventType.Unknown),
        };
        if (kind is not null)
        {
            var first = _arrivals.TryGetValue(kind, out var times) ? times.First : Now;
            _arrivals[kind] = (first, Now, seen.Entry);
        }
    }

    public override void OnEnded(SeenStream stream)
    {
        var recentSince = Now - WatchedFramework.InFlight;
        var earlier = _arrivals.Where(pair => pair.Value.First < recentSince);
        _survivedKinds.UnionWith(earlier.Select(pair => pair.Key));

        var wasClosedWhileHealthy =
            stream.IsEndedByClient && !stream.IsBlocked && stream.Error is null;
        var hasJustSubscribed = stream.SubscribedAt >= recentSince;
        if (!wasClosedWhileHealthy || hasJustSubscribed)
        {
            return;
        }

        var recent = _arrivals.Where(pair => pair.Value.Last >= recentSince).ToArray();
        if (recent.Length != 1)
        {
            return;
        }

        var kind = recent[0].Key;
        var entry = recent[0].Value.Entry;
        if (kind is "TASK_FINISHED" or "TASK_KILLED" || _survivedKinds.Contains(kind))
        {
            return;
        }

        if (_firstFatalEntries.TryGetValue(kind, out var firstEntry))
        {
            Report(
                kind,
                $"{Name} twice dropped its connection right after {kind}",
                firstEntry,
                entry,
                stream.EndEntry);
        }
        else
        {
            _firstFatalEntries.Add(kind, entry);
        }
    }
}
