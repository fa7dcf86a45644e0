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

    [Theory]
    [MemberData(nameof(ReleasedFiles.ReleasesSinceSecond), MemberType = typeof(ReleasedFiles))]
    public void Every_key_still_has_a_meaning_in_its_pane(string release)
    {
        var released = File.ReadAllLines(ReleasedFiles.PathOf(release, "console-keys.txt"));
        var app = new ConsoleApp(PaneTable.Create, TimeProvider.System);

        var lost =
            from line in released
            let parts = line.Split(": ", 2)
            from pane in PanesOf(app, parts[0])
            from key in Spelled.GetValueOrDefault(parts[1], parts[1])
                .Split(' ', StringSplitOptions.RemoveEmptyEntries)
            let bindings = app.BindingsOf(pane)
            where new KeyMap(new ConsoleFacts().Keys).Find(key, bindings) is not { } binding
                || (parts[0] == "everywhere" && !app.Context.Everywhere.Contains(binding))
            select $"{pane.Title}: {key}";

        Assert.NotEmpty(released);
        Assert.Empty(lost);
    }

    /// <summary>The names stand in people's <c>[keys]</c>.</summary>
    [Fact]
    public void Every_key_still_runs_the_binding_of_the_same_name()
    {
        var released = File.ReadAllLines(
            ReleasedFiles.PathOf(ReleasedFiles.Third, "console-bindings.txt"));
        var app = new ConsoleApp(PaneTable.Create, TimeProvider.System);

        var lost =
            from line in released
            let parts = line.Split(": ", 3)
            from pane in PanesOf(app, parts[0])
            let keys = app.BindingsOf(pane).Where(binding => binding.Name == parts[1])
                .SelectMany(binding => binding.Keys.Split(' '))
            where parts[2].Split(' ').Except(keys).Any()
            select line;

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

    private static Pane[] PanesOf(ConsoleApp app, string place)
    {
        Pane[] panes =
            [.. app.Deck.Panes.Where(pane => place == "everywhere" || place[0] == pane.Number)];
        Assert.NotEmpty(panes);
        return panes;
    }
}
