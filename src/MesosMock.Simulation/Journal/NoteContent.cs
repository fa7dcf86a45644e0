namespace MesosMock.Simulation.Journal;

/// <summary>What a note says, as typed values, so that no code has to read its text.</summary>
internal abstract record NoteContent;

/// <summary>The content of the note that follows each action.</summary>
/// <param name="Line">The line of the action.</param>
/// <param name="Text">What the action did, or why it was refused.</param>
/// <param name="IsRefusal">Whether it was refused.</param>
/// <param name="Facts">What it did, for code.</param>
internal sealed record ActionSummary(string Line, string Text, bool IsRefusal, ActionFacts Facts)
    : NoteContent
{
    /// <param name="action">The entry of an action.</param>
    /// <param name="note">A later entry.</param>
    /// <returns>Null if that entry is not the note about this action.</returns>
    public static ActionSummary? Find(in JournalEntry action, in JournalEntry note)
    {
        if (note.Kind != JournalKind.Note)
        {
            return null;
        }

        if (note.Content is ActionSummary summary)
        {
            return summary.Line == action.Detail ? summary : null;
        }

        return OlderMockText.ReadActionSummary(action.Detail ?? "", note.Detail ?? "");
    }

    public string ToNoteText() => IsRefusal ? $"{Line}: refused: {Text}" : $"{Line}: {Text}";
}

/// <summary>What an action did, as far as stories, the export and clients depend on it.</summary>
internal sealed record ActionFacts
{
    public static ActionFacts None { get; } = new();

    /// <summary>The tasks that its agents had before it ran; null for other targets.</summary>
    public int? TasksHit { get; init; }

    /// <summary>Whether its fault waits for the next launch of a task that runs now.</summary>
    public bool WaitsForLaunch { get; init; }

    /// <summary>The line of the action that it has undone; null for none.</summary>
    public string? UndoneLine { get; init; }

    /// <summary>The number of the fault rule that it has added; null for none.</summary>
    public int? RuleAdded { get; init; }

    /// <summary>Whether the framework's supervisor finishes the action after the turn.</summary>
    public bool NeedsSupervisor { get; init; }

    /// <summary>Whether a fresh cluster replaces this one.</summary>
    public bool ReplacesCluster { get; init; }

    /// <summary>The simulated time that it has skipped.</summary>
    public TimeSpan TimeJump { get; init; }

    /// <summary>The short id of its agent; null unless it had exactly one.</summary>
    public string? Agent { get; init; }
}

/// <summary>What has happened to an agent, in words that follow the agent's name.</summary>
/// <param name="Text">For the log, such as <c>is removed: REASON</c>.</param>
/// <param name="Summary">For a story, such as <c>is removed</c>.</param>
/// <param name="PluralSummary">The same for several agents: <c>are removed</c>.</param>
internal sealed record AgentChange(string Text, string Summary, string PluralSummary) : NoteContent
{
    public static AgentChange Disconnected { get; } = FromVerb("disconnected");

    public static AgentChange NotReregistered { get; } =
        FromVerb("did not register again with the new master");

    public static AgentChange Back { get; } = FromState("back");

    public static AgentChange BackInTime { get; } = FromState("back before it was given up");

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

    /// <summary>What a note about an agent says after the agent's name.</summary>
    public static string? TextOf(in JournalEntry note) => note.Content is AgentChange change
        ? change.Text
        : OlderMockText.ReadAgentChange(note.Detail);

    private static AgentChange FromVerb(string words) => new(words, words, words);

    private static AgentChange FromState(string state) =>
        new($"is {state}", $"is {state}", $"are {state}");

    private AgentChange WithReason(string reason) => this with { Text = $"{Text}: {reason}" };

    /// <summary>Adds the object of the verb.</summary>
    private AgentChange WithObject(string name) =>
        new($"{Text} {name}", $"{Summary} {name}", $"{PluralSummary} {name}");
}
