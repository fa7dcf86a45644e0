namespace MesosMock.Console.Commands;

/// <summary>The keys that work in every pane.</summary>
internal static class GlobalKeys
{
    public const string Help = "help";
    public const string Undo = "undo";
    public const string Stories = "stories";
    public const string ActiveChanges = "in-force";
    public const string Suggested = "suggested";
    public const string Trial = "trial";
    public const string Export = "export";
    public const string Demo = "demo";

    public static IReadOnlyList<KeyBinding> Of(ConsoleApp app) =>
    [
        .. ClusterKeys(app),
        .. app.Deck.Panes.SelectMany(pane => pane.CreateGlobalBindings(app.Deck)),
        .. SchedulerKeys.Create(),
        ResetKeys.Create(),
        .. PaneKeys(app),
        .. TerminalKeys(app),
    ];

    /// <summary>The name of the binding that opens a pane.</summary>
    public static string NameOf(char pane) => $"pane-{pane}";

    private static KeyBinding[] ClusterKeys(ConsoleApp app) =>
    [
        new(Undo, "u", "undoes the newest action that still acts",
            context => context.Act(UndoAction.Name)),
        new(ActiveChanges, "F",
            "lists outages, faults and ratios, with a key to end each",
            ActiveChangeMenu.Open),
        new(Stories, "W", "lists the failures so far, with their verdicts", StoriesPage.Open),
        new(Export, "E", "exports a story or the run as a test, or as a talk",
            _ => app.Commands.Run(ScenarioExport.Command)),
        new("pause", ",", BreakKeys.PauseHelp, BreakKeys.PauseOrGoOn),
        new("step", ";", BreakKeys.StepHelp, BreakKeys.Step),
        new("master", "m", "opens the master menu: failover",
            context => context.Open(ChaosMenus.ForNoun("master", context)))
        {
            FindRank = () => app.Pane == app.Deck.Board ? KeyRank.Usual : KeyRank.Last,
        },
        new(Suggested, "A", "runs the suggested action, or else turns the time limits off or on",
            context => context.RunSuggestion()),
        ExpectationKeys.Create(),
        .. AnswerKeys.Create(() => app.Deck.IsZoomed ? null : AnswerKeys.FindNewest(app.Context)),
        new(Trial, "X", "lists checks to play, and what was tried", ChecksDialog.Open),
        new("time", "T", "opens the time menu: next event, step, speed",
            context => context.Open(ChaosMenus.ForNoun("time", context))),
        new(HealKey.Name, "!", HealKey.Help, context => context.Heal.Press()),
        new(Demo, "D", "starts the demo framework, if there is no framework yet",
            context => StartDemo(app, context)),
        new("command", ": Ctrl-K Ctrl-P", "runs or finds a command; finds web-1 or S2",
            _ => app.Commands.OpenPalette()),
        new(Help, "?", "shows the keys", _ => app.OpenHelp())
        {
            FindRank = () => KeyRank.Always,
        },
        new("quit", "q Ctrl-C", "ends the run; asks while frameworks are connected",
            _ => app.Commands.AskToQuit())
        {
            FindRank = () => KeyRank.Always,
        },
    ];

    private static KeyBinding[] PaneKeys(ConsoleApp app) =>
    [
        new("back", "Esc", "goes back: detail, filter, marks, pane, zoom", _ => app.Back()),
        new("next-pane", "Tab", "opens the next pane; by default, 0 to 9 select one",
            _ => app.Step(1)),
        new("zoom", "z", "maximizes or restores the pane",
            _ => app.Deck.IsZoomed = !app.Deck.IsZoomed),
        KeyBinding.Rare("previous-pane", "Shift-Tab", "opens the previous pane", _ => app.Step(-1)),
        KeyBinding.Rare("last-pane", "Backspace", "returns to the last pane, with its filter",
            _ => app.ShowLastPane()),
        .. app.Deck.Panes.Select(pane => NumberKey(pane, app)),
    ];

    private static KeyBinding NumberKey(Pane pane, ConsoleApp app) => KeyBinding.Rare(
        NameOf(pane.Number), $"{pane.Number}", $"opens {pane.Title}", _ => app.Show(pane));

    private static KeyBinding[] TerminalKeys(ConsoleApp app) =>
    [
        KeyBinding.Rare("mouse", "%", "turns the mouse off or on; off lets you select text",
            _ => app.ToggleMouse()),
        KeyBinding.Rare("redraw", "Ctrl-L", "redraws the screen",
            context => context.Send(new Intent.Repaint())),
        KeyBinding.Rare("frame-times", "F12", "shows rendering times",
            _ => app.ShowsFrameTimes = !app.ShowsFrameTimes),
        KeyBinding.Rare("suspend", "Ctrl-Z", "pressed twice, suspends the process and the master",
            _ => app.AskToSuspend()),
    ];

    private static void StartDemo(ConsoleApp app, ConsoleContext context)
    {
        // Do not start the demo beside an existing framework: the key may have been pressed by
        // mistake.
        if (context.View is { HasFramework: true })
        {
            var command = context.Hints.OfCommand("demo");
            context.Notify($"there is a framework already; type {command} to add the demo");
        }
        else
        {
            app.Commands.Run("demo");
        }
    }
}
