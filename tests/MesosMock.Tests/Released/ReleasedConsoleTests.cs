namespace MesosMock.Tests.Released;

/// <summary>The console keys of earlier releases still work. Menu shortcut letters count as part of
/// the actions.</summary>
public sealed class ReleasedConsoleTests
{
    // The keys of 0.3.0, which has every key of the releases before it.
    private const string ClassicKeys = "classic-keys.txt";

    private static readonly KeyMap Classic = new(new ConsoleFacts().Keys, isClassic: true);

    [Fact]
    public void The_classic_key_map_also_has_the_keys_that_were_released_after_it()
    {
        var lost =
            from pane in ReleasedPanes(CurrentLists.Keys)
            from key in pane.Keys
            where key.Key.Length > 0 && !KeyMap.Classic.ContainsKey(key.Name)
            where Classic.Find(key.Key, pane.Bindings) is not { IsRefusal: false }
            select key;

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

    [Fact]
    public void Every_key_and_binding_name_of_the_default_console_key_map_is_as_released()
    {
        var map = new KeyMap(new ConsoleFacts().Keys, isClassic: false);

        Assert.All(ReleasedPanes(CurrentLists.Keys), pane =>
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

    internal static IEnumerable<string> ListCurrentKeys()
    {
        var app = new ConsoleApp(PaneTable.Create, TimeProvider.System);
        var everywhere = app.Context.Everywhere.Select(binding => LineOf("everywhere", binding));
        var inPanes =
            from pane in app.Deck.Panes
            from binding in pane.Bindings
            where !binding.IsRefusal
            select LineOf($"{pane.Number} {pane.Title}", binding);
        return everywhere.Concat(inPanes);

        static string LineOf(string place, KeyBinding binding) =>
            $"{place}: {binding.Name}: {binding.Keys}";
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

    private static IEnumerable<ReleasedPane> ReleasedPanes(string list = ClassicKeys)
    {
        var released = ReleasedFiles.LinesOf(list);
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
