using System.Text.RegularExpressions;
using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Console;

/// <summary>The main verbs lead on a small screen, and each thing has one name.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class FirstReadingTests
{
    private const string Bar =
        " f fail/drop task  K kill agent  c partition  R ratio  u undo  ? help  q quit";

    [Theory]
    [InlineData("1")]
    [InlineData("3")]
    [InlineData("4")]
    [Trait(Tier.Name, Tier.Fast)]
    public void At_80_columns_the_key_bar_has_the_main_verbs(string pane) =>
        Assert.Equal(Bar, BarOf(new PlayedConsole().Press(pane).Screen));

    [Theory]
    [InlineData(40, "Home")]
    [InlineData(120, "Home Down Down")]
    [InlineData(120, "Home Down Down Enter")]
    public void The_key_bar_of_a_large_board_has_them_too(int agents, string keys)
    {
        var console = new BoardConsole(new(agents, racks: 4)).Press(keys).Press("Down");

        Assert.Equal(Bar, BarOf(console.Screen));
    }

    [Fact]
    public void The_failover_joins_the_key_bar_where_it_fits() =>
        Assert.Contains("u undo  m f master failover", BarOf(new PlayedConsole(100, 30).Screen));

    [Fact]
    public void A_wide_key_bar_has_the_longer_label() =>
        Assert.Contains("R failure ratio  u", BarOf(new PlayedConsole(220, 30).Screen));

    [Fact]
    public void A_key_has_one_order_in_all_panes()
    {
        var app = new PlayedConsole(bug: Bug.HoldsOffers).Terminal.App;
        var order = KeyBar.Choose(app, width: 500).ConvertAll(key => key.Name);
        foreach (var pane in app.Deck.Panes)
        {
            app.Show(pane);
            foreach (var width in (int[])[40, 80, 100, 200])
            {
                var keys = KeyBar.Choose(app, width);
                var names = keys.ConvertAll(key => key.Name);
                Assert.Equal(order.Where(names.Contains), names);
                Assert.Equal(["?", "q"], keys[^2..].Select(key => key.Key));
            }
        }
    }

    [Fact]
    public void The_menu_of_each_pane_leads_to_the_failover()
    {
        foreach (var pane in "1234567890")
        {
            var console = new PlayedConsole(bug: Bug.HoldsOffers).Press($"{pane} x #");

            Assert.Equal(["master failover"], console.Lines);
        }
    }

    [Fact]
    public void A_search_for_drop_leads_to_TASK_DROPPED()
    {
        var help = new PlayedConsole().Press("? d r o p");
        var palette = new PlayedConsole().Press(": d r o p Enter Enter");

        Assert.Matches("▸ f d +drops the task: TASK_DROPPED", help.Screen);
        Assert.Equal(["tasks force task(work-0.1) DROPPED"], palette.Lines);
    }

    [Fact]
    public void No_title_or_help_of_an_action_or_a_key_has_a_second_name_for_a_thing()
    {
        var texts = ActionCatalogue.Infos
            .SelectMany(info => info.Parameters.Select(one => one.Help).Append(info.Help)
                .Append(info.Title))
            .Concat(KeyTable.Rows().Select(row => row.Binding.Help))
            .Concat(MainKeys.Groups.SelectMany(group => group.Keys).Select(key => key.Verb))
            .Concat(RatioRow.All.SelectMany(row => new[] { row.Name, row.Meaning, row.Effect }))
            .Concat(Enum.GetValues<AgentCondition>().Select(AgentConditions.WordOf))
            .Select(text => Regex.Replace(text, @"drops? (a |the )?task\b(?!')", ""));

        Assert.All(texts, text => Assert.DoesNotMatch(
            @"\b([Cc]uts? off|away|[Hh]eal(s|ed)?|[Mm]ends?|[Dd]rop(s|ped)?)\b", text));
    }

    [Theory]
    [InlineData("c u")]
    [InlineData("c !")]
    [InlineData("R 2 0 Enter ! u")]
    [InlineData("c F a")]
    [InlineData("3 c x h")]
    [InlineData("x d")]
    [InlineData("x d u")]
    [InlineData("x d F a")]
    public void The_screen_after_an_action_has_no_second_name_for_a_thing(string keys)
    {
        var console = new PlayedConsole(120, 35).Press(keys).Wait(1);

        Assert.NotEmpty(console.Lines);
        Assert.DoesNotMatch(
            @"cut off|away|heal|mend|drop", console.Screen.Replace("fail/drop", ""));
    }

    [SampledTheory(1)]
    [InlineData(5, 100, 30)]
    [InlineData(12, 80, 24)]
    [InlineData(30, 80, 24)]
    [InlineData(120, 80, 24)]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_legend_has_each_symbol_of_the_board(int agents, int width, int height)
    {
        // Lines of frames and charts, and the levels of a bar that the legend shows by an example.
        const string Lines = "╭╮╰╯─│╔╗╚╝═║┌┐└┘╎┤┃┓┛┗┏…";
        var console = new BoardConsole(new(agents), width, height);
        var legend = ThemeMarks.ToPlain(string.Concat(BoardLegend.Rows));
        string[] failures =
        [
            "agents partition agent(S0)", "agents kill agent(S1)", "agents drain agent(S2)",
            "tasks force task(web-3.0) LOST", "agents restart agent(S4)",
            "master failover",
        ];

        var symbols = failures.SelectMany(line => console.Act(line).Board.Picture.Texts)
            .SelectMany(text => ThemeMarks.ToPlain(text.Text.Text))
            .Where(sign => !char.IsAscii(sign) && !Lines.Contains(sign))
            .Select(sign => sign switch
            {
                >= '▁' and <= '█' => '▆',
                >= '⠀' and <= '⣿' => '⣿',
                _ => sign,
            })
            .ToHashSet();

        Assert.InRange(symbols.Count, 5, 30);
        Assert.All(symbols, sign => Assert.Contains(sign, legend));
    }

    [Fact]
    public void The_first_screen_hides_what_is_zero_or_not_needed_yet()
    {
        var console = new PlayedConsole(120, 35);

        Assert.DoesNotMatch(
            @"Lint|time limit|verdict[s:]\W*\d| 0 (?!ms)[a-z]|export", console.Screen);
        Assert.Contains("9 Lint", new PlayedConsole(120, 35, Bug.HoldsOffers).Wait(400).Screen);
    }

    [Fact]
    public void A_narrow_status_line_keeps_what_is_active_and_the_worst_counts()
    {
        var console = new PlayedConsole(bug: Bug.IgnoresFailed);
        console.Run.Act("frameworks disconnect all", 30);
        console.Run.Act("tasks force task({task}) FAILED", 140);
        console.Run.Act("agents partition agent(S0)", 1);
        Assert.Contains("verdicts: 1 passed, 1 failed", console.Wait(0).Screen);

        console.Terminal.Resize(52, 24);

        Assert.Matches(@"\A.*S0 partitioned, 0:59 left +verdicts: 1 failed\n", console.Screen);
    }

    [Theory]
    [InlineData("c", "agents heal agent(S0)", "✓ S0 is back")]
    [InlineData("x u", "fault heal 1", "✓ ended: duplicate updates of ")]
    public void An_undo_by_its_released_name_has_the_words_of_the_screen(
        string keys, string line, string echo)
    {
        var console = new PlayedConsole().Press($"{keys} :");

        console.Terminal.Type(line).Press("Enter");

        Assert.Contains(echo, console.Wait(0).Screen);
        Assert.DoesNotContain("healed", console.Screen);
    }

    private static string BarOf(string screen) => screen.TrimEnd().Split('\n')[^1];
}
