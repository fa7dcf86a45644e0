namespace MesosMock.Tests.Released;

/// <summary>The console keys of earlier releases still work. Menu shortcut letters count as part of
/// the actions.</summary>
public sealed class ReleasedConsoleTests
{
    private static readonly KeyMap Classic = new(new ConsoleFacts().Keys, isClassic: true);

    // Maps entries of the released help to single keyboard keys: it wrote several keys in one
    // entry, and also listed search filters and [keys].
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
    public void Every_console_key_of_an_earlier_release_is_still_bound_in_its_pane(string release)
    {
        var released = File.ReadAllLines(ReleasedFiles.PathOf(release, "console-keys.txt"));
        var app = new ConsoleApp(PaneTable.Create, TimeProvider.System);

        // The key lists of later releases also include console keys that are enabled only in some
        // states.
        var listsAll = release is not (ReleasedFiles.Second or ReleasedFiles.Third);

        var lost =
            from line in released
            let parts = line.Split(": ", 2)
            from pane in PanesOf(app, parts[0])
            from key in Spelled.GetValueOrDefault(parts[1], parts[1])
                .Split(' ', StringSplitOptions.RemoveEmptyEntries)
            let bindings = listsAll ? AllEnabled(app, pane) : app.BindingsOf(pane)
            where Classic.Find(key, bindings) is not { IsRefusal: false } binding
                || (parts[0] == "everywhere" && !app.Context.Everywhere.Contains(binding))
            select $"{pane.Title}: {key}";

        Assert.NotEmpty(released);
        Assert.Empty(lost);
    }

    [Fact]
    public void Every_key_of_the_classic_console_key_map_works_as_in_earlier_releases() =>
        Assert.All(ReleasedPanes(), pane => Assert.Empty(FindChanged(pane, Classic)));

    [Fact]
    public void Only_console_keys_that_had_several_meanings_differ_from_the_classic_map()
    {
        var map = new KeyMap(new ConsoleFacts().Keys, isClassic: false);

        var changed = ReleasedPanes().SelectMany(pane => FindChanged(pane, map)).Distinct();

        Assert.Equal(". P b c d f h o r".Split(' '), changed.Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData(ReleasedFiles.Fourth)]
    [InlineData(ReleasedFiles.Fifth)]
    public void Every_key_and_binding_name_of_the_default_console_key_map_is_as_released(
        string release)
    {
        var map = new KeyMap(new ConsoleFacts().Keys, isClassic: false);

        Assert.All(ReleasedPanes(release), pane =>
        {
            // A console command that is only in a menu has no keyboard key, but [keys] can bind one
            // to it.
            var withKey = pane.Keys.Where(key => key.Key.Length > 0).Distinct();
            Assert.Empty(FindChanged(pane with { Keys = [.. withKey] }, map));
            var names = pane.Bindings.Select(binding => binding.Name);
            Assert.Empty(pane.Keys.Select(key => key.Name).Except(names));
        });
    }

    /// <summary>In earlier releases, a console key that <c>[keys]</c> bound to a command kept its
    /// default meaning in panes without that command.</summary>
    [Fact]
    public void A_key_bound_to_a_released_binding_name_works_in_the_same_console_panes()
    {
        var panes = ReleasedPanes().ToArray();
        foreach (var name in panes.SelectMany(pane => pane.Keys).Select(key => key.Name).Distinct())
        {
            var lines = new Dictionary<string, string> { ["z"] = $"key {name}" };
            var map = new KeyMap(lines, isClassic: false);
            foreach (var pane in panes)
            {
                var expected = pane.Keys.Any(key => key.Name == name) ? name : "zoom";
                Assert.Equal(expected, map.Find("z", pane.Bindings)?.Name);
            }
        }
    }

    [Fact]
    public void The_first_console_pane_can_still_be_opened_by_its_old_name_overview()
    {
        Assert.Null(KeyLines.FindProblem("overview"));
        Assert.Equal('1', new Console.DrivenConsole().Press("4", ":").Type("pane overview")
            .Press("Enter").App.Pane.Number);
    }

    /// <summary>Finds the console keys whose meaning has changed since a release. Of two bindings
    /// with one key, the second applies while the first is disabled.</summary>
    private static IEnumerable<string> FindChanged(ReleasedPane pane, KeyMap map)
    {
        foreach (var names in pane.Keys.GroupBy(key => key.Key, key => key.Name))
        {
            var enabled = pane.Bindings.ToList();
            foreach (var name in names)
            {
                if (map.Find(names.Key, enabled)?.Name != name)
                {
                    yield return names.Key;
                }

                enabled.RemoveAll(binding => binding.Name == name);
            }
        }
    }

    private static IEnumerable<ReleasedPane> ReleasedPanes(string release = ReleasedFiles.Third)
    {
        var released = File.ReadAllLines(ReleasedFiles.PathOf(release, "console-bindings.txt"));
        Assert.NotEmpty(released);
        var app = new ConsoleApp(PaneTable.Create, TimeProvider.System);
        var panes = app.Deck.Panes.Where(pane => released.Any(line => line[0] == pane.Number));
        foreach (var pane in panes)
        {
            var keys =
                from line in released
                let parts = line.Split(": ", 3)
                where PanesOf(app, parts[0]).Contains(pane)
                orderby parts[0] == "everywhere"
                from key in parts[2].Split(' ')
                select (key, parts[1]);
            yield return new ReleasedPane([.. keys], AllEnabled(app, pane));
        }
    }

    private static KeyBinding[] AllEnabled(ConsoleApp app, Pane pane) =>
        [.. app.BindingsOf(pane).Select(binding => binding with { Applies = () => true })];

    private static Pane[] PanesOf(ConsoleApp app, string place)
    {
        Pane[] panes =
            [.. app.Deck.Panes.Where(pane => place == "everywhere" || place[0] == pane.Number)];
        Assert.NotEmpty(panes);
        return panes;
    }

    /// <summary>The released keys of a pane, and its current bindings.</summary>
    private sealed record ReleasedPane((string Key, string Name)[] Keys, KeyBinding[] Bindings);
}
