namespace MesosMock.Console.Commands;

/// <summary>A numbered pane: a list of cluster objects with its own keys.</summary>
internal abstract class Pane(char number, string title, TargetKind? targets)
{
    public char Number => number;

    public string Title => title;

    /// <summary>The keys of this pane, the most important first.</summary>
    public virtual IReadOnlyList<Hint> Hints => Commands.Hints.OfList(targets);

    public abstract ITableModel Table { get; }

    /// <summary>Minimum height beside another pane, with the frame; 0 if it is only shown
    /// alone.</summary>
    public virtual int SideRows => 0;

    /// <summary>Weight when panes in a column share the remaining height.</summary>
    public virtual int SideWeight => 2;

    /// <summary>Whether its newest rows are useful in a strip below another pane.</summary>
    public virtual bool IsStrip => false;

    /// <summary>Kind of target of its rows; null if there are no actions on them.</summary>
    public TargetKind? Targets => targets;

    /// <summary>Whether new rows are added at the end. The selection then stays on the last row,
    /// and an unfocused pane shows the newest rows.</summary>
    public virtual bool Follows => false;

    /// <summary>Minimum height of the detail below the list; 0 for none.</summary>
    public virtual int DetailRows => 6;

    /// <summary>Whether the detail takes most of the height.</summary>
    public bool IsDetailed { get; protected set; }

    /// <summary>Text of an empty list: the reason, and after a semicolon what to do.</summary>
    public abstract string Nothing { get; }

    /// <summary>Updates counters that are needed even while the pane is hidden.</summary>
    public virtual void Watch(ClusterView view)
    {
    }

    /// <summary>Takes a new snapshot while the pane is shown.</summary>
    public abstract void Update(ClusterView view);

    /// <summary>Time that background work on the rows took since the last call.</summary>
    public abstract TimeSpan TakeCost();

    /// <summary>Called when the user opens the pane.</summary>
    public abstract void Enter();

    /// <summary>Writes the frame's text after the title: counts, filter, state.</summary>
    public abstract void WriteNote(TextLine line);

    public abstract void WriteDetailTitle(TextLine line);

    /// <summary>Takes the width of the detail, for a pane that wraps its lines.</summary>
    public virtual void FitDetail(int width, Func<string, int, IReadOnlyList<string>> wrap)
    {
    }

    /// <summary>Writes a line of the detail; false if there is no such line.</summary>
    public abstract bool WriteDetail(int index, TextLine line);

    /// <summary>Handles a key; false if the global keys should handle it.</summary>
    public abstract bool Press(string key, ConsoleContext context);

    public abstract void SortBy(int column);

    /// <summary>Handles a click or drag in a cell. <c>share</c> is the horizontal position in it,
    /// from 0 to 1.</summary>
    public virtual void Point(int place, int column, double share, ConsoleContext context)
    {
    }

    /// <summary>Filter of the list; null if it has none.</summary>
    public abstract string? Filter { get; }

    /// <summary>Error in the filter; empty if there is none.</summary>
    public abstract string FilterProblem { get; }

    public abstract int HiddenMarks { get; }

    /// <summary>The numbers of the journal's entries that are marked here.</summary>
    public virtual IEnumerable<long> MarkedEntries => [];

    public abstract void UseFilter(string filter);

    public abstract string CompleteFilter();

    /// <summary>Selector that replaces <c>selected</c> in a typed line; null for none.</summary>
    public abstract string? SelectedSelector { get; }

    /// <summary>Selector that replaces <c>marked</c> in a typed line; null for none.</summary>
    public abstract string? MarkedSelector { get; }
}
