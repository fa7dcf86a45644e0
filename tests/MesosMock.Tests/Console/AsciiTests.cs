namespace MesosMock.Tests.Console;

/// <summary>Tests the console on ASCII-only terminals. The UI library's glyphs are process-wide, so
/// no other test may draw in parallel.</summary>
[Collection(nameof(AsciiTests))]
[CollectionDefinition(nameof(AsciiTests), DisableParallelization = true)]
public sealed class AsciiTests
{
    [Fact]
    public void Every_pane_matches_its_ASCII_golden_file()
    {
        using var console = new HeadlessConsole(80, 24, isAscii: true);

        PaneGoldenTests.Verify("ascii-80x24", console, isColored: false);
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
}
