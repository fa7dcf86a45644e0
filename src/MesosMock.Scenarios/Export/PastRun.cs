using MesosMock.Simulation.Journal;
using MesosMock.Simulation.Master;

namespace MesosMock.Scenarios.Export;

/// <summary>The mock's history: the actions and their results.</summary>
internal sealed class PastRun
{
    public PastRun(ObservedView view)
    {
        Actions = [.. view.ActionLog.Actions.Select(Read).OfType<DoneAction>()];
        Warning = view.ActionLog.IsComplete
            ? null
            : "The run is too long for the mock to keep all of it, so actions are missing.";
        var frameworks = view.Frameworks.Concat(view.CompletedFrameworks);
        FrameworkView[] real = [.. frameworks.Where(known => known.HasSubscribed)];
        IsIdle = real.Length > 0 && !real.SelectMany(AllTasksOf).Any()
            && !view.TaskEnds.Any(end => end.Value > 0);
    }

    /// <summary>The actions that were not refused, the oldest first. Questions are left out.
    /// </summary>
    public IReadOnlyList<DoneAction> Actions { get; }

    /// <summary>A comment for a file of all actions; null unless the mock has dropped some.
    /// </summary>
    public string? Warning { get; }

    /// <summary>Whether there was a framework, but never a task.</summary>
    public bool IsIdle { get; }

    public static IEnumerable<TaskView> AllTasksOf(FrameworkView framework) =>
        framework.Tasks.Concat(framework.UnreachableTasks).Concat(framework.CompletedTasks);

    /// <summary>The tasks that were launched before a time, and were not over by then.</summary>
    public static IEnumerable<TaskView> FindLive(FrameworkView framework, Instant time) =>
        AllTasksOf(framework).Where(task => task.LaunchedAt < time && !task.History
            .Where(update => update.Time < time)
            .Any(update => update.Status.State.IsTerminal() || update.Status.State.IsFailure()));

    /// <summary>How many of the tasks that existed at a time the master still lists. It forgets
    /// ended ones.</summary>
    public static int CountKnown(FrameworkView framework, Instant time)
    {
        return AllTasksOf(framework).Count(task => task.LaunchedAt <= time && !HadEnded(task));

        // A task that was TASK_LOST may have come back.
        bool HadEnded(TaskView task) => task.History.Where(update => update.Time < time)
            .TakeLast(1)
            .Any(update => update.Status.State.IsTerminal());
    }

    /// <summary>Whether the framework's process has exited with 0 after tasks have finished.
    /// </summary>
    public static bool IsFinishedJob(ObservedView view) => view.Scheduler?.ExitCode == 0
        && view.Frameworks.Concat(view.CompletedFrameworks).SelectMany(AllTasksOf)
            .Any(task => task.State == Protocol.V1.TaskState.Finished);

    private static DoneAction? Read(LoggedAction action)
    {
        if (ActionLines.Parse(action.Line) is not { } parsed)
        {
            return null;
        }

        var entry = new JournalEntry
        {
            Sequence = action.Sequence,
            Time = action.Time,
            Detail = action.Line,
        };
        return new(entry, parsed, action.Facts);
    }
}

/// <summary>An action that the cluster has carried out.</summary>
/// <param name="Entry">The action's number, time and line, as in its journal entry.</param>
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
