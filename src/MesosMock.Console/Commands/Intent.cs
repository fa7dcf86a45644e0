namespace MesosMock.Console.Commands;

/// <summary>A request from the console's logic to the thread that does its I/O.</summary>
internal abstract record Intent
{
    private Intent()
    {
    }

    public sealed record Act(string Line) : Intent;

    /// <summary>Check action lines without running them: why each would be refused, or null, and
    /// what it would do, or null if unknown.</summary>
    public sealed record Check(
        IReadOnlyList<string> Lines,
        Action<IReadOnlyList<string?>> TakeReasons,
        Action<IReadOnlyList<string?>>? TakeEffects = null) : Intent;

    /// <summary>Read a real task's output; null if the task has no sandbox.</summary>
    public sealed record ReadOutput(TaskView Task, Action<TaskOutput?> Take) : Intent;

    public sealed record Quit : Intent;

    public sealed record Suspend : Intent;

    public sealed record Copy(string Text) : Intent;

    /// <summary>Write a file. <c>What</c> describes the content, such as <c>12 rows</c>.</summary>
    public sealed record Write(string Path, string Text, string What, bool Replaces) : Intent;

    /// <summary>Write a scenario into a file that does not exist yet.</summary>
    public sealed record Export(ScenarioSource Source) : Intent;

    public sealed record Repaint : Intent;

    /// <summary>A request to capture mouse events, or to leave them to the terminal.</summary>
    public sealed record UseMouse(bool IsOn) : Intent;

    public sealed record UseTheme(string Name) : Intent;
}

/// <summary>The last action's effect, or why it was refused, as shown above the footer.</summary>
internal sealed record LastAction(string Effect, string Undo, bool IsRefused)
{
    /// <summary>The line that undoes this action only, not later actions of other users.</summary>
    public string UndoLine { get; init; } = "undo";

    /// <summary>The number of the action that <see cref="UndoLine"/> takes back; null for none.
    /// </summary>
    public long? Undoes { get; init; }

    /// <summary>Whether the action controls the clock, or steps to the next message.</summary>
    public bool IsOfTime { get; init; }

    public LastAction WithoutUndo() => this with { Undo = "" };
}

internal sealed record LogLine(TimeOnly Time, Tone Tone, string Text);

/// <summary>A console notification that disappears after some time.</summary>
internal sealed record Toast(string Text, Tone Tone, long Since)
{
    /// <summary>Whether the notification only repeats the last action's result on the
    /// screen.</summary>
    public bool IsEcho { get; init; }
}
