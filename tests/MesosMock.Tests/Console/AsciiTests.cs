namespace MesosMock.Tests.Console;

/// <summary>Tests the console on ASCII-only terminals. The UI library's glyphs are process-wide, so
/// no other test may draw in parallel.</summary>
[Collection(nameof(AsciiTests))]
[CollectionDefinition(nameof(AsciiTests), DisableParallelization = true)]
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class AsciiTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void Every_pane_matches_its_ASCII_golden_file()
    {
        using var console = new HeadlessConsole(80, 24, isAscii: true);

        PaneGoldenTests.Verify("ascii-80x24", console, isColored: false);
    }

    [Theory]
    [InlineData(12, @"S2 +#\.\.\. \* \+ web-2\.0")]
    [InlineData(24, @"S2 +#\.\.\. \* \+\+")]
    [InlineData(500, @"S0 +>?:x::")]
    public void Each_size_of_the_board_has_ASCII_symbols(int agents, string line)
    {
        var cluster = new BoardCluster(agents);
        cluster.Mesos.Act($"agents kill agent(S{(agents > 100 ? 2 : 1)})");
        using var console = new HeadlessConsole(80, 24, isAscii: true);

        console.App.Update(cluster.View);

        Assert.Matches(line, console.Screen());

        // A question mark is also the symbol of the killed agent's tasks.
        var rest = console.Screen().Replace("? web-1.", "").Replace("killed ??", "");
        Assert.DoesNotContain("?", rest.Replace("? help", ""));
    }

    [Fact]
    public void In_ASCII_mode_console_panes_and_menus_use_only_ASCII_characters()
    {
        using var driven = new DrivenConsole();
        using var console = new HeadlessConsole(isAscii: true);
        console.App.Update(driven.Cluster.Cluster.View);
        foreach (var pane in console.App.Deck.Panes)
        {
            Assert.All(
                console.Press($"{pane.Number}").Screen(),
                letter => Assert.InRange(letter, '\n', '~'));
        }

        Assert.All(
            console.Press("3", "x").Screen(), letter => Assert.InRange(letter, '\n', '~'));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void Every_symbol_in_the_source_has_an_ASCII_replacement()
    {
        var symbols = SourceTree.Files
            .Where(file => file.Path.StartsWith("src/", StringComparison.Ordinal))
            .SelectMany(file => file.Lines)
            .Where(line => !System.Text.Ascii.IsValid(line))
            .SelectMany(line => line.EnumerateRunes().Where(rune => !rune.IsAscii))
            .ToHashSet();

        Assert.NotEmpty(symbols);
        Assert.All(symbols, symbol => Assert.NotEqual('?', AsciiFallbacks.Of(symbol)));
    }
}
