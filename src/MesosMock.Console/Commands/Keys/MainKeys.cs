using System.Globalization;

namespace MesosMock.Console.Commands;

/// <summary>A key with the same meaning in every pane.</summary>
/// <param name="Key">The default key, or a label for a group of keys.</param>
/// <param name="Verb">What the key does, in a few words.</param>
/// <param name="Names">The bindings that implement the key; none for a group of keys.</param>
/// <param name="Refusal">The message in a pane that has none of the key's bindings; null if every
/// pane has one. A number in braces stands for the label of that pane.</param>
internal sealed record MainKey(
    string Key, string Verb, IReadOnlyList<string> Names, string? Refusal = null)
{
    /// <summary>Names a group of keys as the user has chosen them; null for one key.</summary>
    public Func<KeyHints, string>? NameGroup { get; init; }
}

internal sealed record KeyGroup(string Title, IReadOnlyList<MainKey> Keys);

/// <summary>The keys that mean the same in every pane. The help's first page has the first two
/// groups.</summary>
internal static class MainKeys
{
    private const string InLists = "open a list, such as {3} or {4}";

    public static readonly KeyGroup Break = new("break",
    [
        new("f", "fail or drop a task", ["force"],
            "no task to fail here; select one in {1} or {4}"),
        new("K", "kill an agent", ["kill"], "no agent to kill here; select one in {1} or {3}"),
        new("c", "partition an agent", ["cut-off"],
            "no agent to partition here; select one in {1} or {3}"),
        new("R", "fail a percentage of the tasks", ["ratio"]),
        new("m", "open the master failover menu", ["master"]),
        new("P", "restart or pause the framework", [SchedulerKeys.Process]),
        new("x", "more actions", ["chaos"]),
        new("u", "end the newest failure", [GlobalKeys.Undo]),
        new("!", "undo all failures", [HealKey.Name]),
    ]);

    public static readonly KeyGroup Inspect = new("look and test",
    [
        new("arrows", "select a task or an agent", []) { NameGroup = hints => hints.MoveKeys },
        new("0-9", "go to a pane", []) { NameGroup = hints => hints.PaneKeys },
        new("d", "describe what is selected", [RowKeys.Describe],
            $"nothing to describe here; {InLists}"),
        new("o", "show the framework's output", [SchedulerKeys.Output]),
        new("W", "list what passed or failed", [GlobalKeys.Stories]),
        new(".", "replay on a fresh cluster", [SchedulerKeys.Replay]),
        new("E", "export a failure as a test", [GlobalKeys.Export]),
        new("Ctrl-R", "start a fresh cluster", [ResetKeys.Name]),
        new("X", "list checks, and what was tried", [GlobalKeys.Trial]),
    ]);

    public static readonly KeyGroup Further = new("do more",
    [
        new("Tab", "next pane", ["next-pane"]),
        new("Enter", "open", ["open", "detail"]),
        new("Esc", "back", ["back"]),
        new("/", "filter", ["filter"], $"nothing to filter here; {InLists}"),
        new(":", "command", ["command"]),
        new("?", "help", [GlobalKeys.Help]),
        new("a", "all rows", ["all", "routine"],
            "no more rows to show here; go to {4} for the ended tasks"),
        new("s", "sort or group", ["sort", "group-by"], $"nothing to sort here; {InLists}"),
        new("y", "copy the row", ["copy"], $"nothing to copy here; {InLists}"),
        new("w", "write to a file", ["write"], $"nothing to write here; {InLists}"),
        new("n", "next trouble or match", ["next-trouble", "next-match"],
            "nothing to go to here; look in {1} for agents in trouble"),
        new("z", "zoom", ["zoom"]),
        new("V", "what is expected", [ExpectationKeys.Name]),
        new("r", "rescind an offer", ["rescind"],
            "no offer to rescind here; select one in {1} or {5}"),
        new("Space", "mark the row; on the board, try what is suggested",
            ["mark", ExperimentSession.KeyName], $"nothing to mark here; {InLists}"),
        new("F", "active faults", [GlobalKeys.ActiveChanges]),
        new("A", "do as the hint says", [GlobalKeys.Suggested]),
        new("b", "set a breakpoint", ["break"]),
        new(",", "pause or go on", ["pause"]),
        new(";", "step", ["step"]),
        new("q", "quit", ["quit"]),
    ]);

    public static readonly IReadOnlyList<KeyGroup> Groups = [Break, Inspect, Further];

    /// <summary>The fallback bindings of each pane, so that every main key gives
    /// feedback.</summary>
    public static IEnumerable<KeyBinding> CreateRefusals(PaneDeck deck)
    {
        foreach (var key in Groups.SelectMany(group => group.Keys))
        {
            if (key.Refusal is { } reason)
            {
                yield return new KeyBinding(
                    key.Names[0], key.Key, key.Verb, context => Refuse(reason, deck, context))
                {
                    IsRefusal = true,
                    TakesOnlyFreeKeys = true,
                };
            }
        }
    }

    private static void Refuse(string reason, PaneDeck deck, ConsoleContext context)
    {
        object[] labels = [.. deck.Panes.OrderBy(pane => pane.Number).Select(pane => pane.Label)];
        context.Notify(string.Format(CultureInfo.InvariantCulture, reason, labels), Tone.Lost);
    }
}
