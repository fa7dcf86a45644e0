namespace MesosMock.Tests.Console;

/// <summary>Tests the console's keys and their effects.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class ConsoleAppTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_console_draws_its_first_frame_before_the_server_has_started()
    {
        var screen = new HeadlessConsole().Screen();

        Assert.Contains("MesosMock  starting", screen);
        Assert.Contains("[1 Board]", screen);
        Assert.Contains("? help", screen);
    }

    [Fact]
    public void A_letter_in_the_action_menu_of_the_console_acts_on_the_selected_agent()
    {
        var console = WithCluster(out var cluster);
        var first = Assert.Single(cluster.View.AllAgents.Take(1)).Id.Value;

        var intents = console.Press("3", "x", "p").Wishes();

        var act = Assert.IsType<Intent.Act>(Assert.Single(intents));
        Assert.Equal($"agents partition agent({first})", act.Line);
        Assert.True(cluster.Apply(new Command.Act(act.Line)).IsSuccess);
    }

    [Fact]
    public void An_action_on_many_targets_asks_for_confirmation_once()
    {
        var console = WithCluster(out _).Press("3", "*", "x", "p");

        Assert.Empty(console.Wishes());
        Assert.Contains("on 2 agents", console.Screen());
        var act = Assert.IsType<Intent.Act>(Assert.Single(console.Press("Enter").Wishes()));
        Assert.Matches("^agents partition agent\\(.+,.+\\)$", act.Line);
    }

    [Fact]
    public void Search_text_narrows_a_console_list_and_Escape_clears_it()
    {
        var console = WithCluster(out _).Press("3", "/").Type("agent-1").Press("Enter");

        Assert.Contains("1 of 2 agents · /agent-1", console.Screen());
        Assert.DoesNotContain("1 of 2", console.Press("Escape").Screen());
    }

    [Fact]
    public void An_action_typed_in_the_command_palette_is_sent_unchanged()
    {
        var console = WithCluster(out _).Press(":").Type("agents heal all").Press("Enter");

        Assert.Equal(
            new Intent.Act("agents heal all") { IsTyped = true }, Assert.Single(console.Wishes()));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_palette_finds_panes_by_a_few_letters()
    {
        var console = WithCluster(out _).Press(":").Type("agents").Press("Enter");

        Assert.Equal("Agents", console.App.Pane.Title);
    }

    [Fact]
    public void A_read_only_console_runs_no_action()
    {
        var console = WithCluster(out _);
        console.App.Context.IsReadOnly = true;

        Assert.Empty(console.Press("3", "x", "p").Wishes());
        Assert.Contains("read-only", console.Screen());
        Assert.EndsWith("read-only", console.Screen().Split('\n')[0]);
    }

    [Fact]
    public void The_result_of_an_action_is_shown_with_an_undo_hint()
    {
        var console = WithCluster(out var cluster);
        var line = $"agents partition agent({cluster.View.AllAgents.Take(1).Single().Id.Value})";

        console.Complete(line, cluster.Apply(new Command.Act(line)));
        console.Obey(cluster);

        Assert.Contains("press u to undo", console.Screen());
    }

    [Fact]
    public void The_console_hint_for_a_harmless_action_says_undoes_rather_than_heals()
    {
        var console = WithCluster(out var cluster);

        console.Complete("agents add", cluster.Apply(new Command.Act("agents add")));
        console.Obey(cluster);

        Assert.Contains("press u to undo", console.Screen());
    }

    [Fact]
    public void The_console_echoes_an_action_with_short_agent_ids_that_are_valid_input()
    {
        var console = WithCluster(out var cluster);
        var id = cluster.View.AllAgents.Take(1).Single().Id.Value;

        console.Complete("", cluster.Apply(new Command.Act($"agents kill agent({id})")));

        Assert.Contains("✓ agent S0 killed", console.Screen());
        Assert.True(cluster.Apply(new Command.Act("agents heal agent:S0")).IsSuccess);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void An_Alt_key_sequence_is_handled_as_Escape_and_then_the_key()
    {
        var console = WithCluster(out _).Press("3", "x", "Alt-4");

        Assert.Null(console.App.Context.Dialog);
        Assert.Equal("Tasks", console.App.Pane.Title);
    }

    [Fact]
    public void The_console_shows_why_an_action_was_refused()
    {
        var console = WithCluster(out var cluster);

        console.Complete("agents patrition all",
            cluster.Apply(new Command.Act("agents patrition all")));

        Assert.Contains("✖", console.Screen());
        Assert.Equal(Tone.Failed, console.App.Context.Status.Current?.Tone);
    }

    [Fact]
    public void A_long_notice_wraps_to_two_lines_without_losing_words()
    {
        var console = WithCluster(out _, 80, 24).Press("3");
        console.App.Context.Notify("✖ agent S3 is away: it was partitioned and returns in 60 s, or "
            + "at once by agents heal agent:S3");

        var screen = console.Screen();

        Assert.Contains("\n ✖ agent S3 is away: it was partitioned", screen);
        Assert.Matches("\n .*agents heal agent:S3\n", screen);
    }

    [Fact]
    public void The_force_state_form_lists_every_state_at_80x24()
    {
        var screen = new DrivenConsole(80, 24).Press("4", "f", "F").Screen();

        Assert.Contains("GONE_BY_OPERATOR", screen);
        Assert.Contains("KILLING", screen);
        Assert.Contains("UNREACHABLE", screen);
    }

    [Fact]
    public void A_confirmation_about_one_framework_uses_the_singular() => Assert.Contains(
        "1 connected framework loses its master", new DrivenConsole().Press("q").Screen());

    [Fact]
    public void The_task_detail_shows_the_state_history()
    {
        var console = new DrivenConsole(80, 24);
        console.Cluster.Act("ratio set send_task_staging=true");
        console.Framework.Launch(console.Framework.Offers.Last(), "web-2");
        console.Cluster.Advance(4);
        console.Refresh();

        Assert.Matches(
            "history STAGING [0-9.]+s → STARTING [0-9.]+s",
            console.Press("4", "Down").Screen());
        console.Press("f", "r");
        console.Cluster.Advance(1);
        console.Refresh();
        Assert.Matches("→ RUNNING 1.0s", console.Screen());
    }

    [Fact]
    public void Without_frameworks_q_quits_the_console_without_a_confirmation()
    {
        Assert.Equal(
            new Intent.Quit(), Assert.Single(WithCluster(out _).Press("q").Wishes()));
    }

    [Fact]
    public void Many_small_increments_in_the_Ratios_pane_add_up_without_rounding_error()
    {
        var console = WithCluster(out _).Press("6");
        for (var i = 0; i < 20; i++)
        {
            console.Press(">");
        }

        Assert.Equal(
            new Intent.Act("ratio set task_failed=0.02"), console.Wishes()[^1]);
        Assert.Contains(" 2% ", console.Screen());
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_Ratios_pane_never_lets_task_outcomes_sum_to_more_than_100_percent()
    {
        var console = WithCluster(out _).Press("6", "x", "o", "Down", "Right");

        Assert.Single(console.Wishes());
        Assert.Contains("the ratios add up to 100%", console.Screen());
    }

    [Fact]
    public void Suspending_the_console_takes_two_presses_of_Ctrl_Z()
    {
        var console = WithCluster(out _).Press("Ctrl-Z");
        Assert.Empty(console.Wishes());

        Assert.Equal(
            new Intent.Suspend(), Assert.Single(console.Press("Ctrl-Z").Wishes()));
    }

    [Fact]
    public void The_console_help_lists_the_shortcuts_of_the_pane_and_closes_on_Escape()
    {
        var console = WithCluster(out _).Press("3", "?", "Enter");

        Assert.Contains("help · 3 Agents", console.Screen());
        Assert.Contains("THIS PANE", console.Screen());
        Assert.DoesNotContain("THIS PANE", console.Press("Escape").Screen());
    }

    [Fact]
    public void Esc_returns_to_the_pane_where_Enter_was_pressed_even_after_a_detail_view()
    {
        using var console = new DrivenConsole().Press("3", "Enter", "x", "v", "d", "Esc");
        Assert.Equal("Tasks", console.App.Pane.Title);

        Assert.Equal("Agents", console.Press("Esc").App.Pane.Title);
    }

    [Fact]
    public void After_a_command_palette_search_Esc_clears_it_but_keeps_the_pane_open()
    {
        using var console = new DrivenConsole().Press("3", "4", ":").Type("web-1");

        console.Press("Enter", "Esc", "Esc");

        Assert.Equal(("Tasks", ""), (console.App.Pane.Title, console.App.Pane.Filter));
    }

    [Fact]
    public void Pressing_q_again_closes_the_quit_confirmation_dialog()
    {
        using var console = new DrivenConsole().Press("q");
        Assert.NotNull(console.App.Context.Dialog);

        console.Press("q");

        Assert.Null(console.App.Context.Dialog);
    }

    [Fact]
    public void A_menu_scrolls_if_it_does_not_fit()
    {
        using var console = new DrivenConsole(60, 15).Press("3", "x", "+", "Home");
        Assert.DoesNotContain("black hole", console.Screen());

        console.Press([.. Enumerable.Repeat("Down", 18)]);

        Assert.Contains("black hole", console.Screen());
    }

    [Fact]
    public void Marking_console_rows_shows_the_mark_even_on_the_row_under_the_cursor()
    {
        using var console = new DrivenConsole().Press("3");
        Assert.Contains("▸ S0", console.Screen());

        Assert.Contains("* S0", console.Press("*").Screen());
    }

    [Fact]
    public void After_a_remote_mock_restarts_the_console_offers_no_undo()
    {
        using var console = new DrivenConsole().Press("3", "x", "p");

        console.App.Context.BeginRun(7);

        Assert.DoesNotContain("to undo", console.Screen());
        Assert.Contains("seed 7", console.Press("?").Screen());
    }

    [Fact]
    public void Help_opens_over_a_detail_page_and_explains_the_symbols_of_the_theme()
    {
        using var console = new DrivenConsole().Press("4", "Enter", "?");
        Assert.Contains("help · 4 Tasks", console.Screen());

        Assert.Contains("● running  ◐ starting  ◌ ended", console.Type("starting").Screen());
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(20, 5)]
    [InlineData(40, 10)]
    [InlineData(80, 24)]
    [InlineData(200, 60)]
    public void Every_pane_draws_at_every_size(int width, int height)
    {
        var console = WithCluster(out _, width, height);
        foreach (var pane in console.App.Deck.Panes)
        {
            Assert.NotEmpty(console.Press($"{pane.Number}").Screen());
        }
    }

    [SampledTheory(1)]
    [InlineData(80, 24)]
    [InlineData(120, 35)]
    [InlineData(200, 60)]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_palette_and_the_help_open_at_every_size(int width, int height)
    {
        using var console = new DrivenConsole(width, height);

        Assert.Contains("framework", console.Press(":").Screen());
        Assert.Contains("THIS PANE", console.Press("Escape", "?", "Enter").Screen());
    }

    private static HeadlessConsole WithCluster(
        out ObservedCluster cluster, int width = 100, int height = 30)
    {
        var console = new HeadlessConsole(width, height);
        cluster = new ObservedCluster(new ClusterOptions(), Instant.Epoch);
        console.App.Update(cluster.View);
        return console;
    }
}
