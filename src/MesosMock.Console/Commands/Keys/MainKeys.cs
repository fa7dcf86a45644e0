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

/// <summary>The keyboard shortcuts shown on the first screen of the help.</summary>
internal static class MainKeys
{
    private const string InLists = "open a list, such as {3} or {4}";

    public static readonly KeyGroup Move = new("move",
    [
        new("arrows", "select", []) { NameGroup = hints => hints.MoveKeys },
        new("0-9", "go to a pane", []) { NameGroup = hints => hints.PaneKeys },
        new("Tab", "next pane", ["next-pane"]),
        new("Enter", "open", ["open", "detail"]),
        new("Esc", "back", ["back"]),
        new("/", "filter", ["filter"], $"nothing to filter here; {InLists}"),
        new(":", "command", ["command"]),
        new("?", "help", [GlobalKeys.Help]),
        new("Ctrl-R", "fresh cluster", [ResetKeys.Name]),
        new("q", "quit", ["quit"]),
    ]);

    public static readonly KeyGroup Inspect = new("look",
    [
        new("d", "describe", [RowKeys.Describe], $"nothing to describe here; {InLists}"),
        new("o", "output", [SchedulerKeys.Output]),
        new("a", "all rows", ["all", "routine"],
            "no more rows to show here; {4} has the ended tasks"),
        new("s", "sort or group", ["sort", "group-by"], $"nothing to sort here; {InLists}"),
        new("y", "copy the row", ["copy"], $"nothing to copy here; {InLists}"),
        new("w", "write to a file", ["write"], $"nothing to write here; {InLists}"),
        new("n", "next trouble or match", ["next-trouble", "next-match"],
            "nothing to go to here; {1} has the agents in trouble"),
        new("z", "zoom", ["zoom"]),
        new("V", "what is expected", [ExpectationKeys.Name]),
    ]);

    public static readonly KeyGroup Break = new("break and mend",
    [
        new("f", "force a task state", ["force"],
            "no task to force here; select one in {1} or {4}"),
        new("c", "cut off the agent", ["cut-off"],
            "nothing to cut off here; select a row in {1}, {2} or {3}"),
        new("K", "kill the agent", ["kill"],
            "no agent to kill here; select one in {1} or {3}"),
        new("r", "rescind offers", ["rescind"],
            "no offer to rescind here; select one in {1} or {5}"),
        new("R", "ratio of failures", ["ratio"]),
        new("m", "master failover", ["master"]),
        new("P", "framework's process", [SchedulerKeys.Process]),
        new("x", "other actions", ["chaos"]),
        new("Space", "mark the row", ["mark"], $"nothing to mark here; {InLists}"),
        new("u", "undo", [GlobalKeys.Undo]),
        new("F", "what is active", [GlobalKeys.ActiveChanges]),
        new("!", "heal all", [HealKey.Name]),
        new("A", "do as suggested", [GlobalKeys.Suggested]),
    ]);

    public static readonly KeyGroup Stop = new("stop",
    [
        new("b", "set a breakpoint", ["break"]),
        new(",", "pause or go on", ["pause"]),
        new(";", "step", ["step"]),
        new(".", "play the story again", [SchedulerKeys.Replay]),
    ]);

    public static readonly KeyGroup Keep = new("keep",
    [
        new("W", "stories", [GlobalKeys.Stories]),
        new("X", "checks", [GlobalKeys.Trial]),
        new("E", "export as a test", [GlobalKeys.Export]),
    ]);

    public static readonly IReadOnlyList<KeyGroup> Groups = [Move, Inspect, Break, Stop, Keep];

    /// <summary>The fallback bindings of each pane, so that every main key gives
    /// feedback.</summary>
    public static IEnumerable<KeyBinding> CreateRefusals(PaneDeck deck)
    {
        foreach (var key in Groups.SelectMany(group => group.Keys))
        {
            if (key.Refusal is { } reason)
            {
                yield return new KeyBinding(
                    key.Names[0], key.Key, "", key.Verb, context => Refuse(reason, deck, context))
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
