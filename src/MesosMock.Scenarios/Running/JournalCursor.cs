using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Simulation.Journal;
using Finding = MesosMock.Observing.Lint.Finding;

namespace MesosMock.Scenarios.Running;

/// <summary>Reads each entry of the journal once.</summary>
/// <param name="journal">The journal.</param>
/// <param name="after">The entry before the first that is read.</param>
internal sealed class JournalCursor(IClusterJournal journal, long after)
{
    private const int EvidenceAtEachEnd = 10;
    private const int DecisiveActionsMax = 4;
    private const int DecisiveEntriesMax = 5;
    private const int DecisiveStreamEntriesMax = 2;

    private readonly JournalEntry[] _buffer = new JournalEntry[64];
    private long _lastReadSequence = after;

    /// <summary>Passes each new entry to a callback.</summary>
    /// <returns>False if the journal has dropped some of the new entries.</returns>
    public bool Read(Action<JournalEntry> onEntry)
    {
        var isComplete = true;
        while (true)
        {
            var count = journal.Read(_lastReadSequence, _buffer);
            if (count == 0)
            {
                return isComplete;
            }

            if (_buffer[0].Sequence != _lastReadSequence + 1)
            {
                isComplete = false;
            }

            _lastReadSequence = _buffer[count - 1].Sequence;
            foreach (var entry in _buffer.AsSpan(0, count))
            {
                onEntry(entry);
            }
        }
    }

    /// <summary>Picks from the unread journal entries the first ones, the last ones, and those that
    /// explain the verdict.</summary>
    /// <param name="tasks">The ids of the tasks that the verdict is about.</param>
    public IReadOnlyList<Evidence> ReadEvidence(IReadOnlyList<string> tasks)
    {
        var all = new List<JournalEntry>();
        Read(entry =>
        {
            if (IsRelevant(entry))
            {
                all.Add(entry);
            }
        });

        var decisive = FindDecisive(all, tasks);
        var evidence = new List<Evidence>();
        var leftOut = 0;
        foreach (var (index, entry) in all.Index())
        {
            var isDecisive = decisive.Contains(entry.Sequence);
            var isAtAnEnd = index < EvidenceAtEachEnd || index >= all.Count - EvidenceAtEachEnd;
            if (isDecisive || isAtAnEnd)
            {
                evidence.Add(EvidenceOf(entry) with { LeftOut = leftOut, IsDecisive = isDecisive });
                leftOut = 0;
            }
            else
            {
                leftOut++;
            }
        }

        return evidence;
    }

    /// <summary>The lint findings that occurred or recurred during the time that the unread journal
    /// entries cover.</summary>
    /// <param name="findings">All findings.</param>
    /// <param name="before">All findings as they were before the new entries.</param>
    public IReadOnlyList<ProvenFinding> Prove(IEnumerable<Finding> findings, LintView before)
    {
        var counts =
            before.Findings.ToDictionary(finding => finding.Number, finding => finding.Count);
        var recent = findings.Where(finding => finding.LastEntry > _lastReadSequence);
        return [.. recent.Select(ProveOne)];

        ProvenFinding ProveOne(Finding finding)
        {
            // A repeated finding keeps the evidence of its first occurrence.
            var hasOldEvidence = finding.Evidence is [.., var last] && last <= _lastReadSequence;
            var countBefore = counts.GetValueOrDefault(finding.Number, defaultValue: 1);
            var isRepeated = finding.Count > countBefore;
            if (hasOldEvidence && isRepeated)
            {
                return new ProvenFinding(finding, Evidence: []);
            }

            var evidence = finding.Entries.Select(EvidenceOf);
            return new ProvenFinding(finding, [.. evidence]) { IsLate = hasOldEvidence };
        }
    }

    /// <summary>The sequence numbers of the few entries that explain a verdict.</summary>
    private static HashSet<long> FindDecisive(List<JournalEntry> all, IReadOnlyList<string> tasks)
    {
        var actions = all.Where(entry => entry.Kind == JournalKind.Action);
        var ofTasks = tasks.Count > 0 ? all.Where(entry => tasks.Contains(entry.Task)) : all;
        var ofStream = all.Where(
            entry => entry.Kind is JournalKind.Stream or JournalKind.End or JournalKind.Refusal);
        var notes = all.Where(entry => entry.Kind == JournalKind.Note);
        JournalEntry[] decisive =
        [
            .. actions.Take(DecisiveActionsMax),
            .. ofTasks.TakeLast(DecisiveEntriesMax),
            .. ofStream.TakeLast(DecisiveStreamEntriesMax),
            .. notes.TakeLast(1),
        ];
        return [.. decisive.Select(entry => entry.Sequence)];
    }

    public static Evidence EvidenceOf(JournalEntry entry)
    {
        var time = DateTime.UnixEpoch.AddTicks(entry.Time.Ticks);
        var text = PrefixOf(entry.Kind) + ShortId.Shorten(WithShortIds(entry).WithLabel().Text);
        return new Evidence(entry.Sequence, time, text, LeftOut: 0);
    }

    private static bool IsRelevant(JournalEntry entry) => entry.Kind switch
    {
        JournalKind.Call => entry.CallType is not (CallType.Acknowledge or CallType.Decline),
        JournalKind.Event => entry.EventType is not (EventType.Offers or EventType.Heartbeat)
            && entry.TaskState is not (TaskState.Staging or TaskState.Starting),
        JournalKind.Stream => entry.StreamChange != StreamChange.SubscribeAttempted,
        JournalKind.Action or JournalKind.Fault or JournalKind.Refusal
            or JournalKind.End or JournalKind.Lint => true,

        // Include warnings, since the status update of a real task does not say why its process
        // failed.
        JournalKind.Note => entry is { Type: "warning", Framework: not null },
        _ => false,
    };

    /// <summary>The prefix of a journal entry in a report. Arrows show the framework's point of
    /// view: calls go out.</summary>
    private static string PrefixOf(JournalKind kind) => kind switch
    {
        JournalKind.Call => "-> ",
        JournalKind.Event => "<- ",
        JournalKind.Refusal => "<- refused ",
        JournalKind.Action => "do ",
        JournalKind.Lint => "lint ",
        JournalKind.Stream or JournalKind.End => "stream: ",
        _ => "",
    };

    /// <summary>Strips the master's ID from agent and offer IDs, as in selectors.</summary>
    private static JournalEntry WithShortIds(JournalEntry entry)
    {
        if (entry.Agent is { } agent)
        {
            entry = entry with { Agent = SelectorMatcher.Suffix(agent) };
        }

        var namesOffer = entry is { CallType: CallType.Accept }
            or { EventType: EventType.Rescind };
        if (namesOffer && entry.Detail is { } offer)
        {
            entry = entry with { Detail = SelectorMatcher.Suffix(offer) };
        }

        return entry;
    }
}
