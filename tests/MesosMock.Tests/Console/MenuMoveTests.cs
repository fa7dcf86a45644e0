namespace MesosMock.Tests.Console;

/// <summary>The letters that move in lists move in menus, too.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class MenuMoveTests
{
    [Theory]
    [InlineData("4 x j j k", 1)]
    [InlineData("4 f j k", 0)]
    [InlineData("3 x j j j k k", 1)]
    [InlineData("x j Down k", 1)]
    [InlineData("3 y j j k", 1)]
    [InlineData("2 x j k", 0)]
    [InlineData("2 x Down Down k", 1)]
    [InlineData("4 x j k Enter Down k", 0)]
    public void After_j_has_moved_in_a_menu_k_moves_back(string keys, int selected)
    {
        var console = new BoardConsole(new(2)).Press(keys);

        Assert.Empty(console.Lines);
        Assert.Equal(selected, MenuOf(console).Selected);
    }

    [Theory]
    [InlineData("4 x k")]
    [InlineData("4 x Down Down k")]
    [InlineData("4 x j Esc x k")]
    [InlineData("4 x j Enter")]
    public void A_task_is_killed_by_Enter_or_by_k_without_an_earlier_j(string keys) =>
        Assert.Equal(["tasks kill task(web-0.0)"], new BoardConsole(new(2)).Press(keys).Lines);

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_menu_shows_k_beside_its_entry_only_while_k_runs_it()
    {
        var console = new BoardConsole(new(2)).Press("4 x");
        Assert.Contains("k  kill task", console.Screen);

        var screen = console.Press("j").Screen;

        Assert.Contains("   kill task", screen);
        Assert.Contains("j and k move now. Press Enter to choose.", screen);
    }

    [Fact]
    public void A_long_list_of_active_faults_leaves_j_and_k_for_moving()
    {
        var console = new BoardConsole(new(11));
        for (var i = 0; i < 11; i++)
        {
            console.Act($"agents black-hole agent(S{i})", seconds: 0);
        }

        console.Press("F j j k");

        Assert.Equal(1, MenuOf(console).Selected);
        Assert.Empty(console.Lines);
    }

    [Theory]
    [InlineData("a=key down,f=key up", "a a f", 1)]
    [InlineData("Ctrl-N=key down", "Ctrl-N Ctrl-N", 2)]
    [InlineData("j=key none", "j", 0)]
    [InlineData("j=time pause", "j", 0)]
    public void A_menu_moves_by_the_keys_of_the_configuration(
        string table, string keys, int selected)
    {
        var console = new BoardConsole(new(2)).Press("4 x");
        var context = console.Terminal.App.Context;
        var pairs = table.Split(',').Select(pair => pair.Split('='));
        context.Facts = context.Facts with
        {
            Keys = pairs.ToDictionary(pair => pair[0], pair => pair[1]),
        };

        console.Press(keys);

        Assert.Empty(console.Lines);
        Assert.StartsWith("actions on", MenuOf(console).Title, StringComparison.Ordinal);
        Assert.Equal(selected, MenuOf(console).Selected);
    }

    private static Menu MenuOf(BoardConsole console) =>
        Assert.IsType<Menu>(console.Terminal.App.Context.Dialog);
}
