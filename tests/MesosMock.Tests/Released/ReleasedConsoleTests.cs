namespace MesosMock.Tests.Released;

/// <summary>Keys that people know. The letters of the menus are part of the actions.</summary>
public sealed class ReleasedConsoleTests
{
    // The released help wrote several keys in one entry, and also listed filters and [keys].
    private static readonly Dictionary<string, string> Spelled = new()
    {
        ["1-9"] = "1 2 3 4 5 6 7 8 9 Tab Shift-Tab",
        ["2-9"] = "2 9",
        [":"] = ": Ctrl-K Ctrl-P",
        ["q"] = "q Ctrl-C",
        ["↑↓"] = "Up Down j k",
        ["↑↓ j k"] = "Up Down j k PgUp PgDn Home End g G",
        ["←→"] = "Left Right h l",
        ["⇧←→"] = "Shift-Left Shift-Right",
        ["F1-F12"] = "",
        ["size:>10k"] = "",
        ["kind:fault"] = "",
    };

    [Fact]
    public void Every_key_still_has_a_meaning_in_its_pane()
    {
        var released = File.ReadAllLines(
            ReleasedFiles.PathOf(ReleasedFiles.Second, "console-keys.txt"));
        var app = new ConsoleApp(PaneTable.Create, TimeProvider.System);

        var lost =
            from line in released
            let parts = line.Split(": ", 2)
            from pane in app.Deck.Panes
            where parts[0] == "everywhere" || parts[0][0] == pane.Number
            from key in Spelled.GetValueOrDefault(parts[1], parts[1])
                .Split(' ', StringSplitOptions.RemoveEmptyEntries)
            let bindings = app.BindingsOf(pane)
            where new KeyMap(new ConsoleFacts().Keys).Find(key, bindings) is not { } binding
                || (parts[0] == "everywhere" && !app.Context.Everywhere.Contains(binding))
            select $"{pane.Title}: {key}";

        Assert.NotEmpty(released);
        Assert.Empty(lost);
    }

    [Fact]
    public void The_first_pane_is_still_called_by_its_old_name()
    {
        Assert.Null(KeyLines.FindProblem("overview"));
        Assert.Equal('1', new Console.DrivenConsole().Press("4", ":").Type("pane overview")
            .Press("Enter").App.Pane.Number);
    }
}
