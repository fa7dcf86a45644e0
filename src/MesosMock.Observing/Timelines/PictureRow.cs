namespace MesosMock.Observing.Timelines;

/// <summary>One row of the picture in the console and on the web page: a stream, an agent, or all
/// tasks of one piece of work, within a window of time.</summary>
/// <param name="Label">What the row is about.</param>
/// <param name="Bars">What ran when, in order; the times between them are empty.</param>
/// <param name="Ends">The ends of tasks, in order.</param>
/// <param name="Note">The row in a few words, as of the window's end.</param>
internal sealed record PictureRow(
    string Label, IReadOnlyList<Bar> Bars, IReadOnlyList<TaskEnd> Ends, string Note)
{
    /// <summary>What is wrong at the window's end; null for nothing.</summary>
    public BarKind? Trouble { get; init; }

    /// <summary>Whether it is the row of a stream, which is changing only in a hot loop.</summary>
    public bool IsStream { get; init; }
}

/// <summary>A period in which a row of the picture stays the same.</summary>
/// <param name="From">When it began, which may be before the window.</param>
/// <param name="To">When it ended, or the end of the window.</param>
/// <param name="Kind">What ran.</param>
/// <param name="Copies">How many tasks ran.</param>
internal sealed record Bar(double From, double To, BarKind Kind, int Copies = 0);

/// <summary>What a period of a row means, the worst last. The web page gets these names.</summary>
internal enum BarKind
{
    Running,
    Changing,

    /// <summary>An agent is drained or deactivated, and still in reach.</summary>
    Deactivated,
    Away,

    /// <summary>A service has ended against its framework's will, and has no replacement.</summary>
    Missing,
    Twice,
}

/// <param name="At">When a task ended.</param>
/// <param name="State">Its state, without Mesos's prefix.</param>
/// <param name="IsFailure">False if it was a job that finished, or its framework killed it.</param>
internal sealed record TaskEnd(double At, string State, bool IsFailure);
