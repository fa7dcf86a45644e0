using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Simulation.Journal;
using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Export;

/// <summary>The mock's history as far as the journal still has it: the actions and their
/// results.</summary>
internal sealed class PastRun
{
    private const int PageSize = 4_096;

    private readonly List<DoneAction> _actions = [];
    private JournalEntry? _pendingAction;
    private bool _hasSeenTask;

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

        var frameworks = view.Frameworks.Concat(view.CompletedFrameworks);
        FrameworkView[] real = [.. frameworks.Where(known => known.HasSubscribed)];
        IsIdle = real.Length > 0 && !_hasSeenTask && !real.SelectMany(AllTasksOf).Any();
    }

    /// <summary>The actions that were not refused, the oldest first.</summary>
    public IReadOnlyList<DoneAction> Actions => _actions;

    /// <summary>Whether the journal has dropped entries.</summary>
    public bool HasGaps { get; }

    /// <summary>Whether there was a framework, but never a task.</summary>
    public bool IsIdle { get; }

    /// <summary>The oldest SUBSCRIBED event in the journal; null for none.</summary>
    public JournalEntry? FirstSubscription { get; private set; }

    public static IEnumerable<TaskView> AllTasksOf(FrameworkView framework) =>
        framework.Tasks.Concat(framework.UnreachableTasks).Concat(framework.CompletedTasks);

    /// <summary>The tasks that were launched before a time, and were not over by then.</summary>
    public static IEnumerable<TaskView> FindLive(FrameworkView framework, Instant time) =>
        AllTasksOf(framework).Where(task => task.LaunchedAt < time && !task.History
            .Where(update => update.Time < time)
            .Any(update => update.Status.State.IsTerminal() || update.Status.State.IsFailure()));

    /// <summary>Whether the framework's process has exited with 0 after tasks have finished.
    /// </summary>
    public static bool IsFinishedJob(ClusterView view) => view.Scheduler?.ExitCode == 0
        && view.Frameworks.Concat(view.CompletedFrameworks).SelectMany(AllTasksOf)
            .Any(task => task.State == Protocol.V1.TaskState.Finished);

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
                FirstSubscription ??= entry;
                break;
            case { Kind: JournalKind.Event, Task: not null, State: not null }:
                _hasSeenTask = true;
                break;
        }
    }

    /// <summary>Adds the pending action to the history if this journal note says that it was
    /// carried out.</summary>
    private void ObserveNote(in JournalEntry entry)
    {
        if (_pendingAction is not { } action
            || ActionSummary.Find(action, entry) is not { } summary)
        {
            return;
        }

        _pendingAction = null;
        if (!summary.IsRefusal && ActionLines.Parse(action.Detail ?? "") is { } parsed)
        {
            _actions.Add(new DoneAction(action, parsed, summary.Facts));
        }
    }
}

/// <summary>An action that the cluster has carried out.</summary>
/// <param name="Entry">The action's journal entry.</param>
/// <param name="Parsed">The parsed action line.</param>
/// <param name="Facts">What the action did.</param>
internal sealed record DoneAction(JournalEntry Entry, ParsedAction Parsed, ActionFacts Facts)
{
    public string Name => Parsed.Action.Info.Name;

    public string Line => Entry.Detail ?? "";

    /// <summary>Whether the action has failed agents, or whatever tasks ran on some agents or
    /// executors.</summary>
    public bool HitsByAgent { get; } =
        Parsed.FailsAgents() || (Parsed.EndsTasks && Facts.Agents is not []);

    /// <summary>Whether the step of this action can have <c>together</c>.</summary>
    public bool FailsTasks => HitsByAgent || Parsed.EndsTasks;

    /// <summary>Whether the user meant whatever the selectors match, such as a rack.</summary>
    public bool FailsGroup =>
        Parsed is { Action.Info.FailsAgents: true } or { EndsTasks: true, EndsTasksOfAgents: false }
        && !Parsed.DrawsTargets()
        && !Parsed.Selectors.All(selector => selector.IsExact);

    public bool FailsAll => FailsGroup && Parsed.Selectors.Any(one => one.Kind is null);

    public bool IsOfExpectation => Parsed.Action.Info.Noun == SetExpectation.Noun;

    /// <summary>The failure from another source that the action repeats; null if somebody ran the
    /// action.</summary>
    public StoryHit? Hit { get; init; }

    public bool IsRepeated => Hit is not null;

    /// <summary>The stop by hand that the action repeats; null for other actions.</summary>
    public ManualStop? Stop { get; init; }

    /// <summary>Whether that failure hit a task before it ran.</summary>
    public bool HitsStart => Hit?.Facts is { Agents: [], Tasks: [{ HasRun: false }] };

    /// <summary>The story of that failure's source; null for other actions.</summary>
    public ActionStory? Origin { get; init; }

    /// <summary>What followed that failure; null unless it is the last of its source.</summary>
    public ActionStory? Story { get; init; }

    /// <returns>The earlier action that this one undoes; null for none of them.</returns>
    public DoneAction? FindUndone(List<DoneAction> earlier)
    {
        if (Parsed.Action is not UndoAction)
        {
            return null;
        }

        if (Parsed.Arguments.Text("seq") is { } number)
        {
            return earlier.FindLast(done => $"{done.Entry.Sequence}" == number.TrimStart('0'));
        }

        return earlier.FindLast(done => done.Line == Facts.UndoneLine);
    }
}
