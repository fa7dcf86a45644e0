namespace MesosMock.Console.Commands;

/// <summary>A key with a meaning in the current pane. Without a word it is in the help, but not in
/// the key bar.</summary>
internal sealed record Hint(string Keys, string Word, string Help)
{
    /// <summary>The first key, for mouse clicks; null if it is not a single key.</summary>
    public string? Key { get; } = KeyNames.Find(Keys.Split(' ')[0]);
}

internal static class Hints
{
    public static readonly IReadOnlyList<Hint> Everywhere =
    [
        new("1-9", "", "opens a pane; Tab and Shift-Tab go to the next and the previous one"),
        new(":", "command", "finds commands and things: web-1, S2; Ctrl-K and Ctrl-P, too"),
        new("u", "undo", "undoes the last action, or heals its damage"),
        new("?", "help", "this help"),
        new("z", "zoom", "shows only this pane in a large terminal; again: all panes"),
        new("Backspace", "", "goes back to the pane before, with its filter"),
        new("m", "", "master: failover"),
        new("T", "time", "time: pause, next event, step, resume, speed"),
        new("F", "", "faults: what is armed, on what; heal, fire, arm and disarm"),
        new("D", "", "starts the demo framework, if there is no framework yet"),
        new("!", "", "panic: heals everything at once"),
        new("F1-F12", "", "run the lines of [keys] in the configuration"),
        new("Esc", "", "goes back: menu, detail, filter, marks, pane, zoom"),
        new("%", "", "gives the mouse back to the terminal, so that it can select text"),
        new("Ctrl-L", "", "redraws the screen"),
        new("F12", "", "shows rendering times, unless [keys] uses it"),
        new("Ctrl-Z", "", "twice: stops the process, and with it the mock master"),
        new("q", "quit", "ends the run; asks while frameworks are connected; Ctrl-C, too"),
    ];

    public static readonly Hint Close = new("Esc", "close", "closes what is open");

    private static readonly IReadOnlyList<Hint> Lists =
    [
        new("/", "filter", "shows only what matches: words, !word, column:word; Tab completes"),
        new("Space", "mark", "marks the row; actions hit the marked rows"),
        new("s", "sort", "sorts by the next column"),
        new("S", "", "reverses the order"),
        new("d", "", "makes the detail larger; again: smaller"),
        new("o", "", "chooses the columns"),
        new("v", "", "marks all from the row that was marked last to this one"),
        new("*  \\", "", "marks all that are shown; marks none"),
        new("↑↓ j k", "", "moves; PgUp, PgDn, Home, End, g and G, too"),
        new("p", "", "pauses the list, not the cluster"),
        new("n  N", "", "goes to the next or previous row that the last filter matches"),
        new("w", "", "writes the shown or marked rows to a file: .csv or .jsonl"),
        new("y", "", "copies: id, line, Markdown, selector"),
        new(".", "", "repeats the last action on this row or the marked ones, after a question"),
    ];

    /// <summary>The keys of a list; those of the pane come first.</summary>
    public static IReadOnlyList<Hint> OfList(TargetKind? targets, params Hint[] own) =>
        targets is null ? [.. own, .. Lists.Where(hint => hint.Keys != ".")] :
        [
            new("x", "chaos", "opens the menu of actions"),
            .. own,
            new("e", "explain", "explains the current state: rule, draw, fault, call"),
            .. Lists,
        ];
}
