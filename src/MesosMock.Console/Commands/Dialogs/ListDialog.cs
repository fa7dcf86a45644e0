namespace MesosMock.Console.Commands;

internal abstract class ListDialog : IDialog, ITableModel
{
    private static readonly TableColumn[] OneColumn =
        [new TableColumn<int>(Title: "", Width: 1, Write: (_, _) => { }) { IsWide = true }];

    public abstract string Title { get; }

    public abstract int Count { get; }

    public IReadOnlyList<TableColumn> ShownColumns => OneColumn;

    public TableQuery Query { get; } = new();

    public int Selected { get; private set; }

    public int Top { get; set; }

    public int PageSize { get; set; } = 1;

    public bool IsHidden(int column) => false;

    public bool IsMarked(int place) => false;

    public virtual void Select(int place) =>
        Selected = Math.Clamp(place, 0, Math.Max(0, Count - 1));

    public virtual void Synchronize() => Select(Selected);

    public void Write(int place, int column, TextLine line) => Write(place, line);

    public abstract void Write(int place, TextLine line);

    public abstract bool Press(string key, ConsoleContext context);

    /// <summary>Moves the selection; single steps wrap around.</summary>
    protected bool Move(string key)
    {
        if (KeyNames.PlaceOf(key, Selected, PageSize, Count) is not { } place)
        {
            return false;
        }

        if (key == "Up" && place < 0)
        {
            place = Count - 1;
        }
        else if (key == "Down" && place >= Count)
        {
            place = 0;
        }

        Select(place);
        return true;
    }
}
