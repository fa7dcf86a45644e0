using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Simulation.Journal;

namespace MesosMock.Scenarios.Grading;

/// <summary>What a framework did wrong, as the wire shows it. It names no check, task or time, so
/// that one bug gives equal values in all checks.</summary>
/// <param name="Kind">The kind.</param>
/// <param name="Subject">The subject, whose meaning depends on the kind; may be empty.</param>
internal sealed record Mistake(MistakeKind Kind, string Subject = "")
{
    /// <summary>The fault under which the mistake was made, if that may matter; otherwise
    /// empty.</summary>
    public string Fault { get; init; } = "";

    /// <summary>Distinguishes mistakes that look the same on the wire, such as two crashes;
    /// otherwise null.</summary>
    public Symptom? Symptom { get; init; }
}

/// <summary><see cref="CauseText"/> has the title and the remedy for each kind of
/// mistake.</summary>
internal enum MistakeKind
{
    /// <summary>The framework's mistake could not be identified; only its symptom is
    /// known.</summary>
    Other,

    /// <summary>The framework broke a lint rule, which is the mistake's subject.</summary>
    BrokeRule,

    /// <inheritdoc cref="BrokeRule"/>
    WrongStreamId,

    /// <summary>The framework exited. The mistake's subject is the type of the last event, or the
    /// kind of another journal entry.</summary>
    Exited,
    NoSubscribe,
    KeptSilentStream,
    ShortFailoverTimeout,
    KeptRemovedId,
    KeptRemovedTasks,

    /// <summary>The framework never replaced tasks that ended in certain states.</summary>
    IgnoredState,

    /// <summary>The framework handles the task state, but not with certain reasons.</summary>
    IgnoredReason,

    /// <summary>The framework handles the task state, but not for one category of task, which is
    /// the mistake's subject.</summary>
    IgnoredSort,

    /// <summary>The framework did not relaunch a task, although it reacts to the same kind of
    /// update at other times.</summary>
    DroppedWork,
    DroppedWorkAtSubscribe,
    DroppedWorkAtRestart,
    NoRevive,
    NoSecondRevive,
    DeclinedOffers,
    HeldOffers,

    /// <summary>The framework's constraints or capabilities rule out the agents that have free
    /// resources.</summary>
    ExcludedAgents,

    /// <summary>The framework did not retry a refused call, whose type is the mistake's
    /// subject.</summary>
    NoRetry,
    NoLaunchTimeout,
    NoExplicitReconcile,
    NoImplicitReconcile,
    NoSecondReconcile,
    NoKill,
    NoSecondKill,
    NeedlessLaunch,

    /// <summary>The framework replaced a task by one that does other work.</summary>
    OtherWork,

    /// <summary>The framework stayed subscribed, and made no further call.</summary>
    Hung,
    LaunchAtSubscribe,
    LaunchAtRestart,
    NeedlessKill,
    KillAtSubscribe,
    Slow,

    /// <summary>The framework retried a job, and then stopped doing so.</summary>
    GaveUpJob,

    /// <summary>The framework launched a job that had finished.</summary>
    RepeatedJob,
    RepeatedJobAtRestart,

    /// <summary>The framework copied or killed a job that a check kept running.</summary>
    ReactedToLongJob,
}

/// <summary>The framework's mistake that one <c>grade</c> check shows.</summary>
/// <param name="Result">The check.</param>
/// <param name="Mistake">The mistake.</param>
/// <param name="Last">The message that was ignored, or the call that was wrong; null if the wire
/// shows neither.</param>
internal sealed record Blame(CheckResult Result, Mistake Mistake, JournalEntry? Last = null)
{
    private const int ActionsShown = 2;
    private const int UpdatesShown = 2;
    private const int TogetherMax = 12;
    private const int FloodMin = 1000;

    // A process that crashes at a message has closed its stream within this time.
    private static readonly TimeSpan CrashTime = TimeSpan.FromSeconds(2);

    /// <summary>The lint finding, if the mistake is a broken lint rule; else null.</summary>
    public ProvenFinding? Finding { get; init; }

    /// <summary>The mistake to report instead if the framework handles the same update at other
    /// times; null for none.</summary>
    public Mistake? Alternative { get; init; }

    /// <summary>The work of <see cref="MistakeKind.OtherWork"/>; null for other mistakes.</summary>
    public (string Launched, string Missing)? Swap { get; init; }

    /// <summary>The job of <see cref="MistakeKind.GaveUpJob"/>; null for other mistakes.</summary>
    public JobView? Job { get; init; }

    /// <summary>The earlier tasks of the affected job; null if no job is known.</summary>
    public IReadOnlyList<string>? JobTasks { get; init; }

    /// <summary>The messages that came together before an exit; empty for other mistakes.</summary>
    public IReadOnlyList<JournalEntry> Together { get; init; } = [];

    /// <summary>Whether the framework outlived the last messages before its exit.</summary>
    public bool HasExitedLater => Together is [.., var last] && Result.Wire.After(last).Any(
        one => one.StreamChange == StreamChange.ClosedByClient && one.Time - last.Time > CrashTime);

    /// <summary>Whether an acknowledgement may have waited behind a flood of updates.</summary>
    public bool IsFlooded =>
        Result.Wire.Entries.Count(entry => entry.Is(EventType.Update))
            > FloodMin + Result.Wire.Entries.Count(entry => entry.Is(CallType.Acknowledge));

    /// <summary>Whether the framework has subscribed in this check, and sent no RECONCILE
    /// since.</summary>
    public bool LacksReconcile =>
        Result.Wire.Entries.Latest(
            one => one.Is(EventType.Subscribed) || one.Is(CallType.Reconcile))
            is { Kind: JournalKind.Event };

    /// <summary>The few journal entries that lead to <see cref="Last"/>, and end with it or
    /// with <see cref="Together"/>. Of a long burst, they have one message of each kind.</summary>
    public IReadOnlyList<Evidence> Evidence
    {
        get
        {
            if (Last is not { } last)
            {
                return GradeText.DecisiveOf(Result);
            }

            var burst = Together.Count > TogetherMax
                ? Together.DistinctBy(entry => (entry.Type, entry.State))
                : Together;
            var entries =
                FindContext(last).Append(last).Concat(burst).Select(JournalCursor.EvidenceOf);
            var all = entries.UnionBy(Finding?.Evidence ?? [], entry => entry.Sequence);
            return [.. all.OrderBy(entry => entry.Sequence)];
        }
    }

    private IEnumerable<JournalEntry> FindContext(JournalEntry last)
    {
        var before = Result.Wire.UpTo(last).SkipLast(1).ToList();
        var related = before
            .Where(entry => entry.Is(EventType.Update) && TaskEnds.IsEnd(entry))
            .Where(update => JobTasks?.Contains(update.Task)
                ?? (update.Task == last.Task || last.Is(CallType.Accept)));
        JournalEntry?[] latest =
        [
            before.Latest(entry => entry.Kind == JournalKind.Fault),
            before.Latest(entry => entry.Kind == JournalKind.Note),
            before.Latest(entry => entry.Kind == JournalKind.End
                || entry.StreamChange == StreamChange.ClosedByClient),
            before.Latest(entry => entry.Is(EventType.Subscribed)),
            before.Latest(entry => entry.Is(EventType.Error)),
        ];
        return
        [
            .. before.Where(entry => entry.Kind == JournalKind.Action).TakeLast(ActionsShown),
            .. related.TakeLast(UpdatesShown),
            .. latest.OfType<JournalEntry>(),
        ];
    }
}
