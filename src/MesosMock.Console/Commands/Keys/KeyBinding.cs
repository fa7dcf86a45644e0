namespace MesosMock.Console.Commands;

/// <summary>One thing that a key does. The dispatch, the key bar, the help and the manual all come
/// from lists of these.</summary>
/// <param name="Name">Its name in <c>[keys]</c>. Panes share a name for the same meaning.</param>
/// <param name="Keys">Its usual keys, with spaces between; may be empty.</param>
/// <param name="Word">Its word in the key bar; empty to be only in the help.</param>
/// <param name="Help">What it does.</param>
/// <param name="Run">Its handler.</param>
internal sealed record KeyBinding(
    string Name, string Keys, string Word, string Help, Action<ConsoleContext> Run)
{
    /// <summary>The row that the End key asks for, however long the list is.</summary>
    public const int EndOfList = int.MaxValue;

    /// <summary>Whether it is enabled now. If not, its key goes to a later binding.</summary>
    public Func<bool> Applies { get; init; } = () => true;

    /// <summary>Finds a word that replaces <see cref="Word"/> for now; null for none.</summary>
    public Func<string?> FindWord { get; init; } = () => null;

    public Func<KeyRank> FindRank { get; init; } = () => KeyRank.Usual;

    /// <summary>Whether the help lists it last, because few users need it.</summary>
    public bool IsRare { get; init; }

    /// <summary>Its letter in the menu of its list; null if it is not there.</summary>
    public char? MenuLetter { get; init; }

    /// <summary>Whether it only says why its key does nothing here.</summary>
    public bool IsRefusal { get; init; }

    /// <summary>Whether <c>[keys]</c> can give it only keys that are free here. Released files rely
    /// on that: <c>d = "key kill"</c> was meant for the board, and must not kill in a list.
    /// </summary>
    public bool TakesOnlyFreeKeys { get; init; }

    public static KeyBinding InMenu(
        string name, string keys, char letter, string help, Action<ConsoleContext> run) =>
        Rare(name, keys, help, run) with { MenuLetter = letter };

    public static KeyBinding Rare(
        string name, string keys, string help, Action<ConsoleContext> run) =>
        new(name, keys, "", help, run) { IsRare = true };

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

/// <summary>The order in which the keys of a pane get room in the key bar.</summary>
internal enum KeyRank
{
    First,
    Usual,
    Last,
}
