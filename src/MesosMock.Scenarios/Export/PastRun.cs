using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Simulation.Journal;

namespace MesosMock.Scenarios.Export;

/// <summary>The mock's history as far as the journal still has it: the actions and their
/// results.</summary>
internal sealed class PastRun
{
    private const int PageSize = 4_096;

    private static readonly string Running = EnumNames<TaskState>.Name(TaskState.Running);

    private static readonly string[] LostStates =
    [
        .. new[]
        {
            TaskState.Failed, TaskState.Killed, TaskState.Error, TaskState.Lost, TaskState.Dropped,
            TaskState.Unreachable, TaskState.Gone, TaskState.GoneByOperator,
        }.Select(EnumNames<TaskState>.Name),
    ];

    private readonly List<DoneAction> _actions = [];
    private readonly List<PastChange> _changes = [];
    private readonly Dictionary<(string? Framework, string Task), string?> _states = [];
    private readonly HashSet<string> _firstAgents = [];
    private JournalEntry? _pendingAction;
    private int _unreplacedTasks;

    public PastRun(IClusterJournal journal, ClusterView view)
    {
        var page = new JournalEntry[PageSize];
        var lastReadSequence = 0L;
        var newestSequence = journal.Last;
        while (lastReadSequence < newestSequence)
        {
            var count = journal.Read(lastReadSequence, page);
            if (count == 0)
            {
                break;
            }

            foreach (var entry in page.AsSpan(0, count))
            {
                if (entry.Sequence != lastReadSequence + 1)
                {
                    HasGaps = true;
                }

                lastReadSequence = entry.Sequence;
                Observe(entry);
            }
        }

        FrameworkView[] real =
            [.. view.Frameworks.Concat(view.CompletedFrameworks).Where(known => !known.IsPhantom)];
        IsIdle = real.Length > 0 && _states.Count == 0 && !real.SelectMany(AllTasksOf).Any();
    }

    /// <summary>The actions that were not refused, the oldest first.</summary>
    public IReadOnlyList<DoneAction> Actions => _actions;

    /// <summary>The changes that were reported to frameworks, oldest first.</summary>
    public IReadOnlyList<PastChange> Changes => _changes;

    /// <summary>The short ids of the agents that had tasks before the first action.</summary>
    public IReadOnlySet<string> FirstAgents => _firstAgents;

    /// <summary>Whether the journal has dropped entries.</summary>
    public bool HasGaps { get; }

    /// <summary>Whether there was a framework, but never a task.</summary>
    public bool IsIdle { get; }

    /// <summary>The oldest SUBSCRIBED event in the journal; null for none.</summary>
    public JournalEntry? FirstSubscription =>
        _changes.Find(change => change.Kind == ChangeKind.Subscribed)?.Entry;

    public static IEnumerable<TaskView> AllTasksOf(FrameworkView framework) =>
        framework.Tasks.Concat(framework.UnreachableTasks).Concat(framework.CompletedTasks);

    private void Observe(in JournalEntry entry)
    {
        switch (entry)
        {
            case { Kind: JournalKind.Action }:
                _pendingAction = entry;
                break;
            case { Kind: JournalKind.Note }:
                ObserveNote(entry);
                break;
            case { EventType: EventType.Subscribed }:
                Add(ChangeKind.Subscribed, entry);
                break;
            case { Kind: JournalKind.Event, Task: { } task, State: { } state }:
                ObserveUpdate(entry, task, state);
                break;
        }
    }

    /// <summary>Adds the pending action to the history if this journal note says that it was
    /// carried out.</summary>
    private void ObserveNote(in JournalEntry entry)
    {
        if (_pendingAction is not { } action)
        {
            return;
        }

        if (ActionSummary.Find(action, entry) is not { } summary)
        {
            return;
        }

        _pendingAction = null;
        if (!summary.IsRefusal && ActionLines.Parse(action.Detail ?? "") is { } parsed)
        {
            _actions.Add(new DoneAction(action, parsed, summary.Facts));
        }
    }

    private void ObserveUpdate(in JournalEntry entry, string task, string state)
    {
        // Compare with the task's previous state, since reconciliation and retried updates repeat
        // it.
        var before = _states.GetValueOrDefault((entry.Framework, task));
        _states[(entry.Framework, task)] = state;
        var isBeforeFirstAction = _actions.Count == 0 && _pendingAction is null;
        if (isBeforeFirstAction)
        {
            _firstAgents.Add(ShortId.Shorten(entry.Agent ?? ""));
            return;
        }

        if (state == Running && before != Running)
        {
            if (_unreplacedTasks > 0)
            {
                Add(ChangeKind.RanAgain, entry);
                _unreplacedTasks--;
            }
            else
            {
                Add(ChangeKind.Ran, entry);
            }
        }
        else if (LostStates.Contains(state) && !LostStates.Contains(before))
        {
            Add(ChangeKind.Lost, entry);
            _unreplacedTasks++;
        }
    }

    private void Add(ChangeKind kind, in JournalEntry entry) => _changes.Add(new(kind, entry));
}

/// <summary>An action that the cluster has carried out.</summary>
/// <param name="Entry">The action's journal entry.</param>
/// <param name="Parsed">The parsed action line.</param>
/// <param name="Facts">What the action did.</param>
internal sealed record DoneAction(JournalEntry Entry, ParsedAction Parsed, ActionFacts Facts)
{
    public string Name => Parsed.Action.Info.Name;

    public string Line => Entry.Detail ?? "";
}

internal sealed record PastChange(ChangeKind Kind, JournalEntry Entry);

internal enum ChangeKind
{
    Subscribed,
    Lost,
    Ran,

    /// <summary>A task began to run while a lost task had not yet been replaced.</summary>
    RanAgain,
}
