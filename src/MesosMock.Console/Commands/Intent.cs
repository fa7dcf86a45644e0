namespace MesosMock.Console.Commands;

/// <summary>A request from the console's logic to the thread that does its I/O.</summary>
internal abstract record Intent
{
    private Intent()
    {
    }

    public sealed record Act(string Line) : Intent
    {
        /// <summary>Whether the user has written the line, and not only pressed a key.</summary>
        public bool IsTyped { get; init; }
    }

    /// <summary>Check action lines without running them: why each would be refused, or null, and
    /// what it would do, or null if unknown.</summary>
    public sealed record Check(
        IReadOnlyList<string> Lines,
        Action<IReadOnlyList<ActionRefusal?>> TakeRefusals,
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

internal sealed record LogLine(TimeOnly Time, Tone Tone, string Text);
