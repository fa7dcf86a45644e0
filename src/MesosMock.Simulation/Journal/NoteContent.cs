using MesosMock.Protocol;

namespace MesosMock.Simulation.Journal;

/// <summary>The content of a log entry in the journal as typed values, so that no code has to parse
/// its text.</summary>
internal abstract record NoteContent;

/// <summary>The content of the journal note that follows each action.</summary>
/// <param name="Line">The line of the action.</param>
/// <param name="Text">What the action did, or why it was refused.</param>
/// <param name="IsRefusal">Whether the action was refused.</param>
/// <param name="Facts">What the action did, in machine-readable form.</param>
internal sealed record ActionSummary(string Line, string Text, bool IsRefusal, ActionFacts Facts)
    : NoteContent
{
    /// <param name="action">The entry of an action.</param>
    /// <param name="note">A later entry.</param>
    /// <returns>Null if the later entry is not the note about this action.</returns>
    public static ActionSummary? Find(in JournalEntry action, in JournalEntry note) =>
        note.Content is ActionSummary summary && summary.Line == action.Detail ? summary : null;

    public string ToNoteText() => IsRefusal ? $"{Line}: refused: {Text}" : $"{Line}: {Text}";
}

/// <summary>The facts about an action's result that recovery stories, the scenario export and
/// clients need.</summary>
internal sealed record ActionFacts
{
    public static ActionFacts None { get; } = new();

    /// <summary>The number of tasks on the target agents before the action ran; null for other
    /// targets.</summary>
    public int? TasksHit { get; init; }

    /// <summary>Whether the action's fault waits for the next launch of a task that runs
    /// now.</summary>
    public bool WaitsForLaunch { get; init; }

    /// <summary>The action line that this action has undone; null for none.</summary>
    public string? UndoneLine { get; init; }

    /// <summary>The number of the fault rule that the action has added; null for none.</summary>
    public int? RuleAdded { get; init; }

    /// <summary>Whether the supervisor of the framework's process completes the action after the
    /// loop's turn.</summary>
    public bool NeedsSupervisor { get; init; }

    public bool ReplacesCluster { get; init; }

    /// <summary>Whether the action has left all as it was, like <c>heal</c> with nothing to heal.
    /// </summary>
    public bool ChangesNothing { get; init; }

    /// <summary>The simulated time that the action has skipped.</summary>
    public TimeSpan TimeJump { get; init; }

    /// <summary>The short id of the action's agent; null unless it targeted exactly one.</summary>
    public string? Agent { get; init; }

    /// <summary>The tasks that the action has named, drawn or ended, or those on the agents that it
    /// has named, drawn or failed; empty for other open selectors, and for very many targets.
    /// </summary>
    public Repeated<TaskIdentity> Tasks { get; init; }

    /// <summary>The short ids of those agents; empty if the action would have hit the same tasks
    /// on any agent.</summary>
    public Repeated<string> Agents { get; init; }

    /// <summary>Adds how another run finds the targets. Call it before the action changes them.
    /// </summary>
    public ActionFacts WithTargets(IReadOnlyList<object> targets, Simulator simulator)
    {
        if (targets.Count > TaskIdentities.TasksMax || !simulator.Journal.IsKept)
        {
            return this;
        }

        var agents = targets.OfType<Agent>().ToList();
        var tasks = targets.OfType<ClusterTask>().Concat(TaskForecast.Living(agents));
        return this with
        {
            Tasks = [.. simulator.TaskIdentities.Describe(tasks, isAction: true)],
            Agents = [.. agents.Select(SelectorMatcher.ShortIdOf)],
        };
    }

    public ActionFacts WithAgentsOfTasks() =>
        this with { Agents = [.. Tasks.Select(task => task.Agent).Distinct()] };
}

/// <summary>What has happened to an agent, in words that follow the agent's name.</summary>
/// <param name="Text">For the log, such as <c>is removed: REASON</c>.</param>
/// <param name="Summary">For a story, such as <c>is removed</c>.</param>
/// <param name="PluralSummary">The summary for several agents: <c>are removed</c>.</param>
internal sealed record AgentChange(string Text, string Summary, string PluralSummary) : NoteContent
{
    public static AgentChange Disconnected { get; } = FromVerb("disconnected");

    public static AgentChange NotReregistered { get; } =
        FromVerb("did not register again with the new master");

    public static AgentChange Back { get; } = FromState("back");

    public static AgentChange BackInTime { get; } = FromState("back within the master's timeout");

    public static AgentChange Drained { get; } = FromState("drained");

    public static AgentChange Gone { get; } = FromState("marked gone");

    public static AgentChange Unreachable(string reason) =>
        FromState("marked unreachable").WithReason(reason);

    public static AgentChange Removed(string reason) => FromState("removed").WithReason(reason);

    public static AgentChange RefusedToStart(string reason) =>
        FromVerb("refuses to start").WithReason(reason);

    public static AgentChange LostResources(string resources) =>
        FromVerb("lost").WithObject(resources);

    public static AgentChange ExecutorsGaveUp => FromState("down so long that its executors end");

    public static AgentChange LostEndOfTask(string taskId) =>
        FromState("down, and loses the end of task").WithObject(taskId);

    /// <summary>What a note about an agent says after the agent's name; all of a shortened note.
    /// </summary>
    public static string? TextOf(in JournalEntry note) =>
        note.Content is AgentChange change ? change.Text : note.Detail;

    private static AgentChange FromVerb(string words) => new(words, words, words);

    private static AgentChange FromState(string state) =>
        new($"is {state}", $"is {state}", $"are {state}");

    private AgentChange WithReason(string reason) => this with { Text = $"{Text}: {reason}" };

    /// <summary>Appends a name to the texts that describe what happened to an agent.</summary>
    private AgentChange WithObject(string name) =>
        new($"{Text} {name}", $"{Summary} {name}", $"{PluralSummary} {name}");
}
