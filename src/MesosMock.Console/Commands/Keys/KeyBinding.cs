namespace MesosMock.Console.Commands;

/// <summary>One thing that a key does. The dispatch, the key bar, the help and the manual all come
/// from lists of these.</summary>
/// <param name="Name">Its name in <c>[keys]</c>. Panes share a name for the same meaning.</param>
/// <param name="Keys">Its usual keys, with spaces between.</param>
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

    /// <summary>Whether the help lists it last, because few users need it.</summary>
    public bool IsRare { get; init; }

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

/// <summary>Finds bindings by their keys, as <c>[keys]</c> has changed them.</summary>
/// <param name="configured">Lines by key. <c>key NAME</c> stands for a binding.</param>
internal sealed class KeyMap(IReadOnlyDictionary<string, string> configured)
{
    public const string Prefix = "key ";

    /// <summary>The name that disables a key.</summary>
    public const string None = "none";

    /// <summary>The name in a line such as <c>key fail</c>; null for another line.</summary>
    public static string? NameIn(string? line) =>
        line is not null && line.StartsWith(Prefix, StringComparison.Ordinal)
            ? line[Prefix.Length..].Trim()
            : null;

    public bool Has(string key) => configured.ContainsKey(key);

    /// <summary>The command or action that a key runs; null for none.</summary>
    public string? FindLine(string key) =>
        configured.GetValueOrDefault(key) is { } line && NameIn(line) is null ? line : null;

    /// <summary>The first binding that takes a key now; null for none.</summary>
    public KeyBinding? Find(string key, IReadOnlyList<KeyBinding> bindings)
    {
        var name = NameIn(configured.GetValueOrDefault(key));
        var isRebound = name == None || bindings.Any(binding => binding.Name == name);
        if (isRebound)
        {
            return bindings.FirstOrDefault(binding => binding.Name == name && binding.Applies());
        }

        return bindings.FirstOrDefault(
            binding => binding.Keys.Split(' ').Contains(key) && binding.Applies());
    }

    /// <summary>The keys that run a binding, the configured ones first; maybe none.</summary>
    public IReadOnlyList<string> KeysOf(KeyBinding binding, IReadOnlyList<KeyBinding> bindings)
    {
        bool IsTaken(string key)
        {
            if (!configured.TryGetValue(key, out var line))
            {
                return false;
            }

            var name = NameIn(line);
            var runsCommand = name is null;
            return runsCommand || name == None || bindings.Any(other => other.Name == name);
        }

        return
        [
            .. configured.Where(pair => NameIn(pair.Value) == binding.Name)
                .Select(pair => pair.Key),
            .. binding.Keys.Split(' ').Where(key => !IsTaken(key)),
        ];
    }
}
