using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Console;

/// <summary>A name takes the same room on the screen as an ASCII name of as many columns.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class WideTextTests
{
    public static TheoryData<string, string> Names => new()
    {
        { "订单", "QQQQ" },
        { "⌚🚀", "QQQQ" },
        { "ｱ𝐀", "QQ" },
        { "q\u0301q\u0323\u0308", "QQ" },
    };

    [SampledTheory(1)]
    [MemberData(nameof(Names))]
    [Trait(Tier.Name, Tier.Fast)]
    public void Names_shift_nothing_on_cards_rows_tiles_and_cells(string name, string ascii)
    {
        foreach (var agents in new[] { 3, 12, 24, 200 })
        {
            Assert.Equal(Draw(ascii, agents), Draw(name, agents).Replace(name, ascii));
        }

        static string Draw(string prefix, int agents) =>
            new BoardConsole(new(agents, prefix: prefix)).Press("Down Down").Screen;
    }

    [SampledTheory(0, VerdictCases = 1)]
    [InlineData("订", "QQ", 2, 120)]
    [InlineData("q\u0301", "Q", 30, 80)]
    public void Names_shift_nothing_in_panes_and_dialogs(
        string letter, string ascii, int count, int width)
    {
        var expected = Play(ascii);
        var actual = Play(letter);

        string[] steps = ["1", "x", "Esc W", "Enter", "Esc Esc 2", "3", "4", "d", "Esc 5", "8 z"];
        Assert.All(steps, keys =>
        {
            var wanted = RowsOf(expected.Press(keys).Screen);
            var shown = RowsOf(actual.Press(keys).Screen.Replace(letter, ascii));
            Assert.All(wanted.Zip(shown), rows => Assert.Equal(rows.First, rows.Second));
        });

        // A wide character is blank if a dialog's frame covers half of it.
        static string[] RowsOf(string screen) => screen.Replace("Q║", " ║").Split('\n');

        PlayedConsole Play(string part)
        {
            var name = string.Concat(Enumerable.Repeat(part, count));
            var traits = new FrameworkTraits(Bug.IgnoresFailed)
            {
                Name = name,
                NameOf = work => $"{name}-{work}",
                IdOf = (work, launch) => $"{name}-{work}.{launch}",
            };
            var console = new PlayedConsole(width, traits: traits);
            console.Run.Act("tasks force all FAILED", 5);
            return console.Wait(0);
        }
    }

    [Theory]
    [InlineData("tasq\u0301.toml", "tasq\u0301.toml")]
    [InlineData("บริการที่-1", "บริการที่-1")]
    [InlineData("qend\e[D\e[D\e[D\u0301-", "q\u0301-end")]
    public void Typed_accents_keep_the_order_of_a_field(string typed, string shown)
    {
        using var console = new HeadlessConsole();

        console.Receive($":{typed}");

        Assert.Contains($": {shown} ", console.Screen());
    }

    [Fact]
    public void A_filter_finds_a_name_that_is_shown_without_its_variation_selector()
    {
        var traits = new FrameworkTraits(Bug.IgnoresFailed) { NameOf = work => $"❤\uFE0F{work}" };
        var console = new PlayedConsole(120, traits: traits);

        var screen = console.Wait(0).Press("4 / ❤ \uFE0F Enter").Screen;

        Assert.Matches(@"4 Tasks ─ [1-9]", screen);
    }

    [Theory]
    [InlineData("订单服务订单服务-1", "订单…务-1")]
    [InlineData("🚀🚀🚀🚀🚀🚀-1", "🚀🚀…🚀-1")]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_cut_id_keeps_its_end_and_splits_no_character(string id, string expected) =>
        Assert.Equal(expected, IdText.FitAmong(id, 10, []));

    [Theory]
    [InlineData("订单", "订单  |")]
    [InlineData("\u0301a", "·\u0301a    |")]
    [InlineData("a\u2028b", "a·b   |")]
    public void A_line_is_padded_by_columns(string text, string expected) =>
        Assert.Equal(expected, new TextLine().Add(text).PadTo(6).Add('|').ToString());
}
