namespace MesosMock.Console.Commands;

/// <summary>A key binding. Key dispatch, the help and the manual are all generated from lists of
/// bindings.</summary>
/// <param name="Name">The binding's name in <c>[keys]</c>. Panes share a name for the same
/// meaning.</param>
/// <param name="Keys">The default keys, separated by spaces; may be empty.</param>
/// <param name="Help">What the binding does.</param>
/// <param name="Run">The binding's handler.</param>
internal sealed record KeyBinding(
    string Name, string Keys, string Help, Action<ConsoleContext> Run)
{
    /// <summary>The row that the End key asks for, however long the list is.</summary>
    public const int EndOfList = int.MaxValue;

    /// <summary>Whether the binding is enabled now. If not, its key goes to a later
    /// binding.</summary>
    public Func<bool> Applies { get; init; } = () => true;

    /// <summary>The label in the last line of a page; empty for none. The labels of panes are in
    /// <see cref="KeyBar"/>.</summary>
    public string PageLabel { get; init; } = "";

    public Func<KeyRank> FindRank { get; init; } = () => KeyRank.Usual;

    /// <summary>Whether the help lists the binding last, because few users need it.</summary>
    public bool IsRare { get; init; }

    /// <summary>The binding's letter in the list menu; null if it is not in that menu.</summary>
    public char? MenuLetter { get; init; }

    /// <summary>Whether the binding only explains why its key does nothing here.</summary>
    public bool IsRefusal { get; init; }

    /// <summary>
    /// Whether <c>[keys]</c> can give the binding only keys that are unused in this pane. Stored
    /// files rely on that: <c>d = "key kill"</c> was meant for the board, and must not kill in a
    /// list.
    /// </summary>
    public bool TakesOnlyFreeKeys { get; init; }

    /// <summary>Whether the binding's key still counts as unused for
    /// <see cref="TakesOnlyFreeKeys"/>, since stored files take it to be free.</summary>
    public bool LeavesKeyFree { get; init; }

    public static KeyBinding InMenu(
        string name, string keys, char letter, string help, Action<ConsoleContext> run) =>
        Rare(name, keys, help, run) with { MenuLetter = letter };

    public static KeyBinding Rare(
        string name, string keys, string help, Action<ConsoleContext> run) =>
        new(name, keys, help, run) { IsRare = true };

    /// <summary>The keys that move through a list.</summary>
    /// <param name="list">The list.</param>
    /// <param name="select">Selects a row, which may be out of range.</param>
    public static KeyBinding[] CreateMoves(
        Func<ITableModel> list, Action<int, ConsoleContext> select) =>
    [
        Rare("up", "Up k", "moves up", context => select(list().Selected - 1, context)),
        Rare("down", "Down j", "moves down", context => select(list().Selected + 1, context)),
        Rare("page-up", "PgUp", "moves a page up",
            context => select(list().Selected - list().PageSize, context)),
        Rare("page-down", "PgDn", "moves a page down",
            context => select(list().Selected + list().PageSize, context)),
        Rare("first", "Home g", "moves to the start", context => select(0, context)),
        Rare("last", "End G", "moves to the end", context => select(EndOfList, context)),
    ];
}

/// <summary>The order in which a pane's keys get space in the key bar.</summary>
internal enum KeyRank
{
    Always,
    First,
    Usual,
    Last,
    Hidden,
}
