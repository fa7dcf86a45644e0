using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Console;

/// <summary>Tests that a console key triggers the same kind of action in every pane.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class MainKeysTests
{
    private static readonly MainKey[] All = [.. MainKeys.Groups.SelectMany(group => group.Keys)];

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_first_page_of_the_help_has_the_first_keys_and_the_legend_on_a_small_screen()
    {
        var console = new PlayedConsole(80, 24).Press("?");

        var screen = console.Screen;

        var words = string.Join(' ', screen.Split(' ', StringSplitOptions.RemoveEmptyEntries));
        var first = MainKeys.Break.Keys.Concat(MainKeys.Inspect.Keys);
        Assert.All(first, key => Assert.Contains($"{key.Key} {key.Verb}", words));
        Assert.All(BoardLegend.Rows, row => Assert.Contains(ThemeMarks.ToPlain(row.Text), screen));
        Assert.Contains("Ctrl-Z", console.Press("Enter s u s p").Screen);
        Golden.Verify("Console/help-80x24.txt", screen);
    }

    [Fact]
    public void Each_main_shortcut_means_the_same_in_every_pane()
    {
        var app = new PlayedConsole().Terminal.App;
        var map = app.Context.Keys;

        foreach (var bindings in app.Deck.Panes.Select(app.BindingsOf))
        {
            Assert.All(
                All.Where(key => key.Names.Count > 0),
                key => Assert.Contains(map.Find(key.Key, bindings)?.Name ?? "", key.Names));
        }
    }

    [Theory]
    [InlineData("Right 3 K y", "agents kill agent(S1)")]
    [InlineData("Right 4 K y", "agents kill agent(S1)")]
    [InlineData("Right 3 f d", "tasks force task(work-1.2) DROPPED")]
    [InlineData("Right Tab Tab Tab f f", "tasks force task(work-1.2) FAILED")]
    [InlineData("Right 4 Down 3 4 c", "agents partition agent(S2)")]
    [InlineData("4 1 Right 4 c", "agents partition agent(S1)")]
    [InlineData("4 Space Space c Enter", "agents partition agent(S0,S1)")]
    [InlineData("2 c", "frameworks disconnect framework(")]
    [InlineData("8 R 3 0 Enter", "ratio set task_failed=0.3")]
    public void Board_shortcuts_also_work_in_a_list_pane_and_act_on_its_selected_row(
        string keys, string line)
    {
        var console = new PlayedConsole().Press(keys);

        Assert.StartsWith(line, Assert.Single(console.Lines));
    }

    [Theory]
    [InlineData("2 r Enter", "offer(O")]
    [InlineData("Right 3 r", "offer(agent=S1)")]
    [InlineData("5 r", "offer(O")]
    public void The_rescind_shortcut_works_in_the_list_panes_of_the_console(
        string keys, string selector)
    {
        var console = new PlayedConsole(bug: Bug.HoldsOffers).Press(keys);

        Assert.StartsWith($"offers rescind {selector}", Assert.Single(console.Lines));
    }

    [Theory]
    [InlineData("d", "Id:            work-0.1")]
    [InlineData("4 d", "Id:            work-0.1")]
    [InlineData("/ c K y", "nothing matches the filter")]
    [InlineData("8 c", "no agent to partition here")]
    [InlineData("9 c", "no agent to partition here")]
    [InlineData("7 r", "no offer to rescind here")]
    [InlineData("2 K", "no agent to kill here")]
    [InlineData("Up Up f", "no task to fail here")]
    [InlineData("Space", "nothing is left to suggest")]
    [InlineData("7 d", "the list is empty")]
    [InlineData("5 / z z Enter K", "no offer selected")]
    public void A_console_shortcut_that_only_views_or_is_unavailable_sends_no_action(
        string keys, string text)
    {
        var console = new PlayedConsole().Press(keys);

        Assert.Contains(text, console.Screen);
        Assert.Empty(console.Lines);
    }

    [Theory]
    [InlineData("[console]\nkeymap = 'classic'", "d", "d drop", "DROPPED")]
    [InlineData("[keys]\nf = 'key fail'", "f", "f fail", "FAILED")]
    public void A_config_file_can_restore_a_key_binding_of_an_earlier_release(
        string text, string key, string hint, string end)
    {
        using var file = new TemporaryFile(text);
        var settings = ConfigurationLoader.Load(file.Path, []).Settings;
        Assert.NotNull(settings);
        var console = new PlayedConsole();
        console.Terminal.App.Context.Facts = ConsoleSession.FactsOf(settings.Console, seed: 0);

        Assert.Contains(hint, console.Screen);
        Assert.Equal(1, console.Screen.AsSpan().Count("fail task"));
        Assert.Equal([$"tasks force task(work-0.1) {end}"], console.Press(key).Lines);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void Only_lists_have_keys_in_a_menu_since_no_other_menu_shows_them()
    {
        var app = new PlayedConsole().Terminal.App;
        var lists = app.Deck.Panes.Where(pane => pane != app.Deck.Board).Select(pane => pane.Title);
        var inMenu = KeyTable.Rows().Where(row => row.Binding.MenuLetter is not null).ToList();

        Assert.NotEmpty(inMenu);
        Assert.All(inMenu, row => Assert.True(
            lists.Contains(row.Place),
            $"{row.Binding.Name} ({row.Place}): KeyBinding.InMenu is for lists; give it a key"));
    }

    [Fact]
    public void No_action_uses_the_shortcut_letter_reserved_for_the_list_menu() =>
        Assert.DoesNotContain(ActionCatalogue.Infos, info => info.Key == ListMenu.Letter);
}
