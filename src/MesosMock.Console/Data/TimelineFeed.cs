using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Console.Data;

/// <summary>
/// Selects the journal entries for the timeline: actions, faults, findings, and changes of
/// frameworks, agents and tasks. Equal status updates, and equal notes about agents, are counted in
/// one row until something else happens.
/// </summary>
/// <param name="rowsMax">Maximum number of rows; the oldest are dropped.</param>
internal sealed class TimelineFeed(int rowsMax)
{
    private const int TextLengthMax = 4_000;

    // Maximum number of remembered task states; beyond it, some updates appear twice.
    private const int StatesMax = 20_000;

    // Journal notes about agents share a timeline row if they are at most this far apart in time.
    private static readonly TimeSpan NotesTimeMax = TimeSpan.FromSeconds(3);

    private readonly List<TimelineRow> _rows = [];
    private readonly Dictionary<(string? Framework, string? State, string? Reason), TimelineRow>
        _sharedRows = [];

    // Last state in the updates of each task, and whether the journal entry of a random draw has
    // reported its outcome.
    private readonly Dictionary<(string? Framework, string? Task), (string? State, bool IsDrawn)>
        _states = [];

    // The timeline row of the last action, until the journal note with its result arrives.
    private TimelineRow? _pendingAction;

    /// <summary>Whether every journal entry gets a row of the timeline.</summary>
    public bool IsAll { get; private set; }

    /// <summary>Whether the framework's output is to stand between the rows. Then its calls have
    /// rows too, and each update has its own. It applies from the next <see cref="Begin"/>.
    /// </summary>
    public bool IsBesideOutput { get; set; }

    public IReadOnlyList<TimelineRow> Rows => _rows;

    /// <summary>Number of rows so far, including dropped ones.</summary>
    public long Made { get; private set; }

    /// <summary>The newest journal entry that may lack its row, since it was gone or left out, or
    /// its row was dropped; 0 for none.</summary>
    public long LastMissed { get; private set; }

    public void Miss(long sequence) => LastMissed = Math.Max(LastMissed, sequence);

    /// <summary>Rebuilds the timeline with all journal entries, or with the important ones
    /// only.</summary>
    public void Begin(bool isAll)
    {
        IsAll = isAll;
        _rows.Clear();
        _sharedRows.Clear();
        _states.Clear();
        _pendingAction = null;
        Made = 0;
        LastMissed = 0;
    }

    public void Add(ReadOnlySpan<JournalEntry> entries, bool withoutFrequent = false)
    {
        foreach (ref readonly var entry in entries)
        {
            if (withoutFrequent && IsFrequent(entry))
            {
                if (IsNotable(entry))
                {
                    Miss(entry.Sequence);
                }

                continue;
            }

            AddEntry(entry);
        }

        if (_rows.Count > rowsMax)
        {
            MakeRoom();
        }
    }

    /// <summary>Drops old timeline rows. In the older half, high-volume entries go first, so that
    /// actions stay visible.</summary>
    private void MakeRoom()
    {
        if (!IsAll)
        {
            var excess = _rows.Count - rowsMax;
            var newerHalf = (rowsMax + 1) / 2;
            var older = _rows.SkipLast(newerHalf);
            var frequent = older.Where(row => IsFrequent(row.Entry)).Take(excess).ToHashSet();
            if (frequent.Count > 0)
            {
                Miss(frequent.Max(row => row.Entry.Sequence));
                _rows.RemoveAll(frequent.Contains);
            }
        }

        var dropped = _rows.Count - rowsMax;
        if (dropped > 0)
        {
            Miss(_rows[dropped - 1].Entry.Sequence);
            _rows.RemoveRange(0, dropped);
        }
    }

    private void AddEntry(in JournalEntry entry)
    {
        if (_pendingAction is not null && _pendingAction.TryAddEffect(entry))
        {
            _pendingAction = null;
        }

        if (IsAll)
        {
            AddOwnRow(entry);
            return;
        }

        if (IsUpdate(entry))
        {
            var isRepeated = IsRepeated(entry);
            RememberUpdate(entry);
            if (isRepeated)
            {
                return;
            }
        }
        else if (IsDrawnProblem(entry))
        {
            Remember(entry, LastOf(entry).State, isDrawn: true);
        }

        if (IsBesideOutput && (IsNotable(entry) || IsAnswered(entry)))
        {
            AddOwnRow(entry);
        }
        else if (IsNotable(entry) || entry is { Kind: JournalKind.Note, Agent: not null })
        {
            AddToSharedRow(entry);
        }
        else if (IsImportant(entry))
        {
            AddOwnRow(entry);
        }
    }

    private void AddOwnRow(in JournalEntry entry)
    {
        _sharedRows.Clear();
        var row = new TimelineRow(Clip(entry));
        if (entry.Kind == JournalKind.Action)
        {
            _pendingAction = row;
        }

        AppendRow(row);
    }

    private void AppendRow(TimelineRow row)
    {
        _rows.Add(row);
        Made++;
    }

    private void AddToSharedRow(in JournalEntry entry)
    {
        var isOfAgent = entry.Kind == JournalKind.Note;
        var change = entry.State ?? AgentChange.TextOf(entry);
        var key = (entry.Framework, change, entry.Reason);
        if (_sharedRows.TryGetValue(key, out var row))
        {
            var isLateNote = isOfAgent && entry.Time - row.Entry.Time >= NotesTimeMax;
            if (!isLateNote)
            {
                row.Add(Clip(entry));
                return;
            }
        }

        row = new TimelineRow(Clip(entry));
        _sharedRows[key] = row;
        AppendRow(row);
    }

    /// <summary>Whether an update is a retry, or its outcome was already reported by the random
    /// draw.</summary>
    private bool IsRepeated(in JournalEntry entry)
    {
        var (state, isDrawn) = LastOf(entry);

        // A TASK_ERROR is never retried, so a second TASK_ERROR is about another task with the same
        // ID.
        var isRetry = state == entry.State && entry.TaskState != TaskState.Error;
        var wasReportedByDraw = isDrawn && IsProblem(entry);
        return isRetry || wasReportedByDraw;
    }

    private (string? State, bool IsDrawn) LastOf(in JournalEntry entry) =>
        _states.GetValueOrDefault((entry.Framework, entry.Task));

    private void RememberUpdate(in JournalEntry entry)
    {
        var awaitsDrawnOutcome = LastOf(entry).IsDrawn && !IsProblem(entry);
        Remember(entry, entry.State, awaitsDrawnOutcome);
    }

    private void Remember(in JournalEntry entry, string? state, bool isDrawn)
    {
        if (_states.Count >= StatesMax)
        {
            _states.Clear();
        }

        _states[(entry.Framework, entry.Task)] = (state, isDrawn);
    }

    /// <summary>Whether an entry is a call that is more than routine, or an event that a framework
    /// may answer with one.</summary>
    private static bool IsAnswered(in JournalEntry entry) =>
        entry.CallType is not (null or CallType.Acknowledge or CallType.Decline)
        || entry.EventType is EventType.Subscribed or EventType.Failure or EventType.Rescind;

    private static bool IsDrawnProblem(in JournalEntry entry) =>
        entry is { Kind: JournalKind.Draw, TaskState: not TaskState.Finished };

    private static bool IsImportant(in JournalEntry entry) => entry.Kind switch
    {
        JournalKind.Action or JournalKind.Fault or JournalKind.Operator or JournalKind.Stream
            or JournalKind.End or JournalKind.Refusal or JournalKind.Lint => true,
        JournalKind.Note when entry.Type != ProcessEntries.Type => entry.Framework is not null
            || entry.Agent is not null || entry.Type == JournalEntry.OfMaster,
        JournalKind.Draw => IsDrawnProblem(entry),
        _ => entry is { EventType: EventType.Error } or { KillsUnknownTask: true },
    };

    /// <summary>Whether there may be thousands of such entries per second: task updates, and calls
    /// of a faulty framework.</summary>
    private static bool IsFrequent(in JournalEntry entry) =>
        IsUpdate(entry)
        || entry.Kind is JournalKind.Draw or JournalKind.Refusal or JournalKind.Call;

    private static bool IsUpdate(in JournalEntry entry) =>
        entry is { EventType: EventType.Update, IsReconciliation: false };

    /// <summary>Whether an update is more than a step on the way to TASK_RUNNING.</summary>
    private static bool IsNotable(in JournalEntry entry) => IsUpdate(entry)
        && (IsProblem(entry)
            || entry.TaskState is TaskState.Running or TaskState.Finished or TaskState.Killed);

    private static bool IsProblem(in JournalEntry entry) => entry.State is not null
        && entry.TaskState is not (TaskState.Staging or TaskState.Starting or TaskState.Running
            or TaskState.Killing or TaskState.Finished or TaskState.Killed);

    /// <summary>A row outlives the journal's entry, which would be shortened in time.</summary>
    private static JournalEntry Clip(in JournalEntry entry) =>
        LargeEntries.Clip(entry, TextLengthMax);
}
