using System.Globalization;
using System.Text.Json;
using MesosMock.Protocol;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Journal;

/// <summary>
/// A journal entry: one input, internal event or output of the simulator. It refers to names that
/// exist anyway and to no protocol message, so that it is cheap to write and keeps nothing large
/// alive.
/// </summary>
internal readonly record struct JournalEntry
{
    /// <summary>The type of the journal's notes that report which master leads.</summary>
    public const string OfMaster = "master";

    /// <summary>The entry's number, starting at 1.</summary>
    public long Sequence { get; init; }

    /// <summary>The simulated time of the journal entry.</summary>
    public Instant Time { get; init; }

    /// <summary>The kind of journal entry.</summary>
    public JournalKind Kind { get; init; }

    /// <summary>The number of the entry that caused this entry; 0 for none in the
    /// journal.</summary>
    public long Cause { get; init; }

    /// <summary>The journal entry's call or event type, or the name of its timer, rule or
    /// fault.</summary>
    public string Type { get; init; }

    /// <summary>The framework's name; null without one.</summary>
    public string? Framework { get; init; }

    /// <summary>The agent's id; null without one.</summary>
    public string? Agent { get; init; }

    /// <summary>The task's id; null without one.</summary>
    public string? Task { get; init; }

    /// <summary>The task's state as on the wire; null without one.</summary>
    public string? State { get; init; }

    /// <summary>The reason of the state as on the wire; null without one.</summary>
    public string? Reason { get; init; }

    /// <summary>The journal entry's details, such as an action line, a message text or an id; null
    /// for none.</summary>
    public string? Detail { get; init; }

    /// <summary>The number of offers, tasks or the like; 0 where it does not apply.</summary>
    public int Count { get; init; }

    /// <summary>The random number of a journal entry about a random draw; 0 for other
    /// entries.</summary>
    public double Value { get; init; }

    /// <summary>The entry's subject: the task, else the framework or the agent.</summary>
    public string Subject => Task ?? Framework ?? Agent ?? "";

    /// <summary>The entry as one line of text.</summary>
    public string Text => JournalTexts.Of(this);

    /// <summary>The text for anybody but the mock's owner, if the whole text may quote a real
    /// task's output or URIs; null otherwise.</summary>
    internal string? PublicDetail { get; init; }

    /// <summary>The entry for a reader who is not the mock's owner.</summary>
    internal JournalEntry WithoutPrivateParts() =>
        PublicDetail is null ? this : this with { Detail = PublicDetail, PublicDetail = null };

    /// <summary>The operations of an ACCEPT. Only wait expressions read them; the journal's text
    /// omits them.</summary>
    internal OperationTypes Operations { get; init; }

    /// <summary>The name of the entry's task; null without one, or if it is not known.</summary>
    internal string? TaskName { get; init; }

    /// <inheritdoc cref="TaskLabel.HasTwin"/>
    internal bool TaskHasTwin { get; init; }

    /// <summary>The entry's task; null without one.</summary>
    internal TaskLabel? Label => Task is null ? null : new(Task, TaskName, TaskHasTwin);

    /// <summary>The entry for a reader: with its task's label in place of an id that does not say
    /// the name.</summary>
    internal JournalEntry WithLabel() =>
        Label is { IsNameInId: false } label ? this with { Task = label.Text } : this;

    /// <summary>The names of the tasks that an ACCEPT launches; empty for other entries. Only wait
    /// expressions read them.</summary>
    internal Repeated<string> LaunchedNames { get; init; }

    /// <summary>Whether the entry is a KILL for an id of which the master knows no task.</summary>
    internal bool KillsUnknownTask { get; init; }

    /// <summary>What a status update says of its task's health; null if it says nothing.</summary>
    internal bool? Healthy { get; init; }

    /// <summary>Whether the store has cut the entry's texts and lists to save memory.</summary>
    internal bool IsShortened { get; init; }

    /// <summary>What has happened to a stream, if the entry is of that kind.</summary>
    internal StreamChange StreamChange { get; init; }

    /// <summary>The content of a note about an action or an agent; null for other
    /// entries.</summary>
    internal NoteContent? Content { get; init; }

    /// <summary>The type of a scheduler's call; null for other entries, such as refusals.</summary>
    internal CallType? CallType => Kind == JournalKind.Call ? EnumNames<CallType>.Find(Type) : null;

    /// <summary>The type of an event for a scheduler; null for other entries.</summary>
    internal EventType? EventType =>
        Kind == JournalKind.Event ? EnumNames<EventType>.Find(Type) : null;

    /// <summary>The task's state; null without one.</summary>
    internal TaskState? TaskState => EnumNames<TaskState>.Find(State);

    /// <summary>Whether the entry is a status update that answers a reconciliation.</summary>
    internal bool IsReconciliation =>
        EnumNames<TaskStatusReason>.Find(Reason) == TaskStatusReason.Reconciliation;

    /// <summary>What happened to a fault rule; null for other entries.</summary>
    internal FaultMoment? FaultMoment =>
        Kind == JournalKind.Fault ? EnumNames<FaultMoment>.Find(State) : null;

    /// <summary>The number of a fault rule; null for other entries.</summary>
    internal int? RuleNumber => Kind == JournalKind.Fault ? Count : null;
}

/// <summary>What happened to an event stream.</summary>
internal enum StreamChange
{
    /// <summary>The journal entry is not about a stream.</summary>
    None,
    SubscribeAttempted,
    CallAtDeposedMaster,
    ClosedByClient,
}

/// <summary>The kinds of journal entries.</summary>
internal enum JournalKind
{
    /// <summary>A journal entry for a scheduler's call.</summary>
    Call,

    /// <summary>
    /// A scheduler's call was refused. Malformed ones do not get to the simulator.
    /// </summary>
    Refusal,

    /// <summary>An event stream was closed from outside the simulator, or a SUBSCRIBE arrived while
    /// a fault may refuse it.</summary>
    Stream,

    /// <summary>An operator made a call, or other input came from outside.</summary>
    Operator,

    /// <summary>A journal entry for an action line that was run.</summary>
    Action,

    /// <summary>A timer fired. Only journalled if it had an effect.</summary>
    Timer,

    /// <summary>A journal entry for a random draw that decided an outcome.</summary>
    Draw,

    /// <summary>A journal entry about a fault rule, such as its firing.</summary>
    Fault,

    /// <summary>An event was sent to a scheduler.</summary>
    Event,

    /// <summary>An event was sent to operators' streams.</summary>
    Publish,

    /// <summary>The master ended a stream.</summary>
    End,

    /// <summary>A line was written to the master's log.</summary>
    Note,

    /// <summary>The linter has a new or a worse finding. The journal entry's State field holds the
    /// severity.</summary>
    Lint,
}

/// <summary>Stores the journal.</summary>
internal interface IJournal
{
    /// <summary>Stores an entry. Called while the simulator works, so it must be quick.</summary>
    /// <param name="entry">The next entry; numbers only grow.</param>
    void Add(in JournalEntry entry);

    /// <summary>The entry with a number; null if it is not kept.</summary>
    JournalEntry? Find(long sequence);
}

/// <summary>Formats journal entries as text, only when they are read.</summary>
internal static class JournalTexts
{
    public static string Of(in JournalEntry entry) => entry.Kind switch
    {
        JournalKind.Action or JournalKind.Note => entry.Detail ?? "",
        JournalKind.Lint => $"{entry.State} {entry.Type}: {entry.Detail}",
        JournalKind.Draw => string.Create(
            CultureInfo.InvariantCulture,
            $"{entry.Type} drew {entry.Value:0.######}{SubjectsOf(entry)}"),
        JournalKind.Timer => $"timer {WordsOf(entry.Type)}{SubjectsOf(entry)}",
        JournalKind.Fault => $"fault {entry.Type}{SubjectsOf(entry)}",
        _ => entry.Type + SubjectsOf(entry),
    };

    /// <summary>The text of a status update for a list that does not name its type.</summary>
    public static string OfUpdate(in JournalEntry entry) => SubjectsOf(entry).TrimStart();

    /// <summary>A timer's name in words: <c>offer timeout</c> for <c>OfferTimeout</c>.</summary>
    private static string WordsOf(string type)
    {
        const string Suffix = "Timer";
        var name = type.EndsWith(Suffix, StringComparison.Ordinal) ? type[..^Suffix.Length] : type;
        return JsonNamingPolicy.SnakeCaseLower.ConvertName(name).Replace('_', ' ');
    }

    /// <summary>A journal entry's fields as text, such as its task, state and framework, each with
    /// a leading space.</summary>
    private static string SubjectsOf(in JournalEntry entry)
    {
        var preposition = entry.Kind == JournalKind.Call ? "by" : "of";
        var count = entry.Count > 0 ? $"({entry.Count})" : null;
        var agent = entry.Agent is null ? null : $"on {entry.Agent}";
        var framework = entry.Framework is null ? null : $"{preposition} {entry.Framework}";
        string?[] parts =
            [count, entry.Task, entry.State, entry.Reason, entry.Detail, agent, framework];
        var presentParts = parts.Where(part => !string.IsNullOrEmpty(part));
        return string.Concat(presentParts.Select(part => $" {part}"));
    }
}
