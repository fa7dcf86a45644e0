namespace MesosMock.Snapshots.Views;

/// <summary>A prepared talk: the steps of a scenario file, each of which a key plays.</summary>
/// <param name="Title">What the audience reads before the first step.</param>
/// <param name="Steps">At least one.</param>
internal sealed record TalkScript(string Title, IReadOnlyList<TalkStep> Steps)
{
    /// <summary>The name of the talk that is part of the program.</summary>
    public const string BuiltIn = "talk";
}

/// <summary>What one key does in a talk.</summary>
internal sealed record TalkStep
{
    /// <summary>The value of <see cref="Bug"/> that removes the planted bug.</summary>
    public const string NoBug = "none";

    /// <summary>The line for the audience; null keeps the last one.</summary>
    public string? Say { get; init; }

    /// <summary>A pane's name, and perhaps a filter, as in <c>tasks /web</c>; null keeps the pane.
    /// </summary>
    public string? Pane { get; init; }

    /// <summary>The bug to plant in the demo framework; null for no change.</summary>
    public string? Bug { get; init; }

    public IReadOnlyList<TalkAction> Actions { get; init; } = [];

    /// <summary>Whether the step waits for a steady framework, and for the verdicts.</summary>
    public bool AwaitsSteady { get; init; }

    /// <summary>The name in <see cref="Pane"/>.</summary>
    public static string NameOfPane(string pane) => pane.Split('/')[0].Trim();
}

/// <summary>An action of a talk. It is no record, since two steps may have the same line.</summary>
/// <param name="line">The action line.</param>
/// <param name="title">What it will do, such as <c>partition rack r2</c>.</param>
internal sealed class TalkAction(string line, string title)
{
    public string Line => line;

    public string Title => title;

    /// <summary>The earlier action whose number completes the line; null unless it is an undo.
    /// </summary>
    public TalkAction? Undone { get; init; }
}

/// <summary>What a rehearsal has had beside the actions, which are in the journal.</summary>
/// <param name="Notes">The oldest first.</param>
/// <param name="ClusterOptions">The command-line options that have shaped the cluster.</param>
/// <param name="IsDemo">Whether the framework is the demo's.</param>
internal sealed record Rehearsal(
    IReadOnlyList<RehearsalNote> Notes, IReadOnlyList<string> ClusterOptions, bool IsDemo);

/// <param name="Entry">The journal's last entry at that moment.</param>
/// <param name="Step">A change of pane, a planted bug, or a played step. The actions of such a step
/// are the next ones in the journal.</param>
internal sealed record RehearsalNote(long Entry, TalkStep Step);
