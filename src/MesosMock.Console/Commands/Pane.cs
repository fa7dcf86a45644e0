using System.Drawing;

namespace MesosMock.Console.Commands;

/// <summary>A numbered console pane with its own key bindings.</summary>
internal abstract class Pane(char number, string title)
{
    /// <summary>The pane's text before the first snapshot; the status line gives the
    /// reason.</summary>
    protected const string NoDataText = "no data from the server yet";

    public char Number => number;

    public string Title => title;

    /// <summary>This pane's key bindings, the most important first.</summary>
    public IReadOnlyList<KeyBinding> Bindings => field ??= [.. CreateBindings()];

    /// <summary>Finds the key of a binding in this pane by its name, for a hint.</summary>
    public Func<string, string> FindKey { get; set; } = name => name;

    /// <summary>Finds the key that opens this pane; null for none.</summary>
    public Func<string?> FindOwnKey { get; set; } = () => null;

    /// <summary>Tells whether the console may act, so that a pane may offer an action.</summary>
    public Func<bool> MayAct { get; set; } = () => true;

    /// <summary>Tells whether the newest story waits for an answer, which needs a key.</summary>
    public Func<bool> IsBesideQuestion { get; set; } = () => false;

    /// <summary>Tells whether the keys go to this pane.</summary>
    public Func<bool> HasFocus { get; set; } = () => true;

    /// <summary>The title, after the key that opens the pane.</summary>
    public string Label => FindOwnKey() is { } key ? $"{key} {title}" : title;

    /// <summary>Kind of target under the cursor; null if there are no actions on it.</summary>
    public abstract TargetKind? Targets { get; }

    /// <summary>Whether the pane currently has a tab.</summary>
    public virtual bool IsListed => true;

    /// <summary>The pane's search text; null if its rows cannot be filtered.</summary>
    public virtual string? Filter => null;

    /// <summary>Error in the pane's search text; empty if there is none.</summary>
    public virtual string FilterProblem => "";

    public virtual int HiddenMarks => 0;

    /// <summary>The numbers of the journal entries that the user has marked in this pane.</summary>
    public virtual IEnumerable<long> MarkedEntries => [];

    /// <summary>Selector that replaces <c>selected</c> in a typed line; null for none.</summary>
    public abstract string? SelectedSelector { get; }

    /// <summary>Selector that replaces <c>marked</c> in a typed line; null for none.</summary>
    public virtual string? MarkedSelector => null;

    /// <summary>The task under the cursor; null for none.</summary>
    public virtual TaskView? SelectedTask => null;

    /// <summary>The marked rows, or else the selected one; null if no action can target
    /// them.</summary>
    public virtual Selection? FindSelection() => null;

    /// <summary>Selects the row that belongs to another pane's selection, if it is listed.
    /// </summary>
    public virtual void ApplySelection(Selection selection)
    {
    }

    /// <summary>Selects the row with which a story begins, in a pane that lists by time.</summary>
    public virtual void SelectStory(ActionStory story, ConsoleContext context)
    {
    }

    /// <summary>The key bindings that this pane adds to every pane.</summary>
    public virtual IEnumerable<KeyBinding> CreateGlobalBindings(PaneDeck deck) => [];

    /// <summary>Whether a typed word means this pane.</summary>
    public bool IsCalled(string name) =>
        title.Equals(name, StringComparison.OrdinalIgnoreCase) || name == $"{number}";

    /// <summary>The rows that the pane needs at the top of a screen that it shares.</summary>
    public virtual BoardNeed FindNeed(BoardRoom room) => new(room.RowsShared, HasChart: false);

    /// <summary>Updates counters that are needed even while the pane is hidden.</summary>
    public virtual void Watch(ObservedView view)
    {
    }

    /// <summary>Updates the pane from a new snapshot while the pane is shown.</summary>
    public abstract void Update(ObservedView view);

    /// <summary>Time that background work on the rows took since the last call.</summary>
    public virtual TimeSpan TakeCost() => TimeSpan.Zero;

    /// <summary>Removes a row that is only still listed because it is selected.</summary>
    public virtual void ReleaseRow()
    {
    }

    /// <summary>Handles Esc, as by clearing a filter; false if there is nothing to do.</summary>
    public virtual bool Back() => false;

    /// <summary>Writes the frame's text after the title: counts, filter, state.</summary>
    public abstract void WriteNote(TextLine line);

    public virtual void UseFilter(string filter)
    {
    }

    public virtual string CompleteFilter() => "";

    protected abstract IEnumerable<KeyBinding> CreateBindings();
}

/// <summary>The text shown for an empty list.</summary>
/// <param name="Reason">Why the list is empty.</param>
/// <param name="Advice">What to do about the empty list; may be empty.</param>
internal sealed record Placeholder(string Reason, string Advice = "")
{
    public string FullText => Advice.Length == 0 ? Reason : $"{Reason}; {Advice}";
}

/// <summary>A pane with a list, with the members that the drawing code needs.</summary>
internal abstract class ListPane(char number, string title) : Pane(number, title)
{
    public abstract ITableModel Table { get; }

    /// <summary>Whether new rows are added at the end. The selection then stays on the last row,
    /// and an unfocused pane shows the newest rows.</summary>
    public virtual bool Follows => false;

    /// <summary>Whether the list stands below the board from the start.</summary>
    public virtual bool IsOnFirstScreen => false;

    /// <summary>Whether the stories should keep small in a small terminal.</summary>
    public virtual bool NeedsManyRows => false;

    /// <summary>Minimum height of the detail area below the list; 0 for none.</summary>
    public virtual int DetailRows => 6;

    /// <summary>The height up to which the detail area grows in a tall pane.</summary>
    public virtual int DetailRowsMax => 12;

    /// <summary>The rows of the list that the detail area must leave in sight.</summary>
    public virtual int RowsBeforeDetail => 0;

    /// <summary>Whether the detail area fills most of the pane's height.</summary>
    public bool IsDetailed { get; protected set; }

    /// <summary>Whether the pane has room for its detail area.</summary>
    public bool ShowsDetail { get; set; }

    /// <summary>Stands below the panes in place of a detail area; empty for nothing.</summary>
    public virtual string ShortDetail => "";

    /// <summary>The placeholder shown while the list is empty.</summary>
    public abstract Placeholder Placeholder { get; }

    public abstract void WriteDetailTitle(TextLine line);

    /// <summary>The lines of a picture above the list; none for no picture.</summary>
    /// <param name="room">The picture's largest size.</param>
    /// <param name="pad">Cuts or fills a text to a width on the screen.</param>
    public virtual IReadOnlyList<ToneText> DrawPicture(Size room, Func<string, int, string> pad) =>
        [];

    /// <summary>Tells the pane how wide its columns are together, so that it can wrap rows.
    /// </summary>
    public virtual void FitRows(int width, Func<string, int, IReadOnlyList<string>> wrap)
    {
    }

    /// <summary>Tells the pane how wide its detail area is, so that it can wrap the
    /// lines.</summary>
    public virtual void FitDetail(int width, Func<string, int, IReadOnlyList<string>> wrap)
    {
    }

    /// <summary>Writes a line of the selected row's details; false if there is no such
    /// line.</summary>
    public abstract bool WriteDetail(int index, TextLine line);

    public abstract void SortBy(int column);

    /// <summary>The present place of the row that was last drawn at a place. A click gives the
    /// focus before it selects, and that may change the order.</summary>
    public virtual int FindDrawnRow(int place) => place;

    /// <summary>Handles a click or drag in a cell. <c>share</c> is the horizontal position in it,
    /// from 0 to 1.</summary>
    public virtual void Point(int place, int column, double share, ConsoleContext context)
    {
    }
}
