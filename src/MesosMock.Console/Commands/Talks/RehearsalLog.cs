namespace MesosMock.Console.Commands;

/// <summary>Notes what the journal lacks for the export of a talk: the panes that were shown, the
/// planted bugs, and the lines for the audience.</summary>
internal sealed class RehearsalLog(ConsoleContext context)
{
    /// <summary>Beyond this number, the oldest note is dropped.</summary>
    private const int NotesMax = 1_000;

    // A pane that the user leaves sooner was only on the way to another.
    private static readonly TimeSpan ShownMin = TimeSpan.FromSeconds(1);

    private readonly List<RehearsalNote> _notes = [];
    private string _pane = "board";

    // Null until the first snapshot: a bug of the command line is no step.
    private string? _bug;

    // The pane before the newest note, and that note's time; null unless it has only a pane.
    private (string Pane, long Timestamp)? _left;

    /// <param name="shown">The pane that has the focus.</param>
    public void Follow(Pane shown)
    {
        var pane = context.IsFiltering ? _pane : NameOf(shown);
        var bug = FindBug();
        if (_bug is not null && bug != _bug)
        {
            Add(new() { Bug = bug, Pane = pane == _pane ? null : pane });
            _pane = pane;
        }

        _bug = bug;
        if (pane != _pane)
        {
            ChangePane(pane);
        }
    }

    /// <summary>Notes a step of the script as one, after its pane and its bug have changed.
    /// </summary>
    public void AddPlayed(TalkStep step, Pane shown)
    {
        _pane = NameOf(shown);
        _bug = FindBug();
        Add(step);
    }

    public Rehearsal Finish()
    {
        var isDemo = context.Sources.Demo is { IsFramework: true };
        return new([.. _notes], context.Facts.ClusterOptions, isDemo);
    }

    private string FindBug() => context.Sources.Demo?.Bug?.Name ?? TalkStep.NoBug;

    private void ChangePane(string pane)
    {
        if (_left is { } left && context.Time.GetElapsedTime(left.Timestamp) < ShownMin)
        {
            _notes.RemoveAt(_notes.Count - 1);
            _pane = left.Pane;
            _left = null;
        }

        if (pane != _pane)
        {
            Add(new() { Pane = pane });
            _left = (_pane, context.Time.GetTimestamp());
            _pane = pane;
        }
    }

    private void Add(TalkStep step)
    {
        if (_notes.Count == NotesMax)
        {
            _notes.RemoveAt(0);
        }

        _notes.Add(new(context.Sources.Journal?.Last ?? 0, step));
        _left = null;
    }

    private static string NameOf(Pane pane)
    {
        var name = pane.Title.ToLowerInvariant();
        return pane.Filter is null or "" ? name : $"{name} /{pane.Filter}";
    }
}
