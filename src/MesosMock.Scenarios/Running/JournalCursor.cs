using MesosMock.Simulation.Journal;
using MesosMock.Simulation.Selectors;
using Finding = MesosMock.Simulation.Lint.Finding;

namespace MesosMock.Scenarios.Running;

/// <summary>Reads each entry of the journal once.</summary>
/// <param name="journal">The journal.</param>
/// <param name="after">The entry before the first that is read.</param>
internal sealed class JournalCursor(IClusterJournal journal, long after)
{
    private const int EvidenceMax = 20;

    private readonly JournalEntry[] _buffer = new JournalEntry[64];
    private long _seen = after;

    /// <summary>Hands on the new entries.</summary>
    /// <returns>Whether there were none that the journal has forgotten.</returns>
    public bool Read(Action<JournalEntry> take)
    {
        var isWhole = true;
        while (journal.Read(_seen, _buffer) is > 0 and var count)
        {
            isWhole &= _buffer[0].Sequence == _seen + 1;
            _seen = _buffer[count - 1].Sequence;
            foreach (var entry in _buffer.AsSpan(0, count))
            {
                take(entry);
            }
        }

        return isWhole;
    }

    /// <summary>The first, the last and the decisive ones of the new entries.</summary>
    /// <param name="tasks">The ids of the tasks that the verdict is about.</param>
    public IReadOnlyList<Evidence> ReadEvidence(IReadOnlyList<string> tasks)
    {
        var all = new List<JournalEntry>();
        Read(entry =>
        {
            if (IsTelling(entry))
            {
                all.Add(entry);
            }
        });
        var places = Enumerable.Range(0, all.Count).ToList();
        HashSet<int> decisive =
        [
            .. places.Where(at => all[at].Kind == JournalKind.Action).Take(4),
            .. places.Where(at => tasks.Contains(all[at].Task)).TakeLast(5),
            .. places.Where(at => all[at].Kind
                is JournalKind.Stream or JournalKind.End or JournalKind.Refusal).TakeLast(2),
            .. places.Where(at => all[at].Kind == JournalKind.Note).TakeLast(1),
            .. places.TakeLast(tasks.Count > 0 ? 0 : 5),
        ];
        int[] kept =
        [
            .. decisive.Union(places.Take(EvidenceMax / 2)).Union(places.TakeLast(EvidenceMax / 2))
                .Order(),
        ];
        return
        [
            .. kept.Zip(kept.Prepend(-1), (at, before) => EvidenceOf(all[at]) with
            {
                LeftOut = at - before - 1,
                IsDecisive = decisive.Contains(at),
            }),
        ];
    }

    /// <summary>The findings that were made or repeated in the time of the new entries.</summary>
    /// <param name="findings">All findings.</param>
    /// <param name="before">All findings as they were before that time.</param>
    public IReadOnlyList<ProvenFinding> Prove(IEnumerable<Finding> findings, LintView before)
    {
        var counts =
            before.Findings.ToDictionary(finding => finding.Number, finding => finding.Count);
        return [.. findings.Where(finding => finding.LastEntry > _seen).Select(ProveOne)];

        ProvenFinding ProveOne(Finding finding)
        {
            // A repetition keeps the evidence of the first time.
            var isOfEarlier = finding.Evidence is [.., var last] && last <= _seen;
            return isOfEarlier && finding.Count > counts.GetValueOrDefault(finding.Number, 1)
                ? new(finding, [])
                : new(finding, [.. finding.Evidence.SelectMany(Find).Select(EvidenceOf)])
                {
                    IsLate = isOfEarlier,
                };
        }
    }

    /// <returns>None if the journal has forgotten it.</returns>
    private JournalEntry[] Find(long sequence) =>
        journal.Read(sequence - 1, _buffer.AsSpan(0, 1)) == 1 && _buffer[0].Sequence == sequence
            ? [_buffer[0]]
            : [];

    private static Evidence EvidenceOf(JournalEntry entry) =>
        new(entry.Sequence, DateTime.UnixEpoch.AddTicks(entry.Time.Ticks), TextOf(entry), 0);

    private static bool IsTelling(JournalEntry entry) => entry.Kind switch
    {
        JournalKind.Call => entry.Type is not ("ACKNOWLEDGE" or "DECLINE"),
        JournalKind.Event => entry.Type is not ("OFFERS" or "HEARTBEAT")
            && entry.State is not ("TASK_STAGING" or "TASK_STARTING"),
        JournalKind.Stream => entry.Type != "attempt to subscribe",
        JournalKind.Action or JournalKind.Fault or JournalKind.Refusal
            or JournalKind.End or JournalKind.Lint => true,

        // The status update of a real task does not say why its process has failed.
        JournalKind.Note => entry is { Type: "warning", Framework: not null },
        _ => false,
    };

    /// <summary>The arrows are those of the framework's side: calls go out.</summary>
    private static string TextOf(JournalEntry entry) => entry.Kind switch
    {
        JournalKind.Call => "-> ",
        JournalKind.Event => "<- ",
        JournalKind.Refusal => "<- refused ",
        JournalKind.Action => "do ",
        JournalKind.Lint => "lint ",
        JournalKind.Stream or JournalKind.End => "stream: ",
        _ => "",
    } + ShortId.Shorten(Shorten(entry).Text);

    /// <summary>Ids of agents and offers lose the master's id, as in selectors.</summary>
    private static JournalEntry Shorten(JournalEntry entry) => entry with
    {
        Agent = entry.Agent is { } agent ? SelectorMatcher.Suffix(agent) : null,
        Detail = entry is { Kind: JournalKind.Call, Type: "ACCEPT", Detail: not null }
            or { Kind: JournalKind.Event, Type: "RESCIND", Detail: not null }
                ? SelectorMatcher.Suffix(entry.Detail)
                : entry.Detail,
    };
}
