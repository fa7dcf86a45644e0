namespace MesosMock.Tests.Console;

/// <summary>The marks of a list end with the action on the marked rows.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class MarkTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_key_after_an_action_on_marked_rows_acts_on_the_selected_row()
    {
        var console = new BoardConsole(new(3)).Press("3 Down Space Space K y Home K y");

        Assert.Equal(["agents kill agent(S1,S2)", "agents kill agent(S0)"], console.Lines);
    }

    [Theory]
    [InlineData("2 Space c")]
    [InlineData("2 Space r Enter")]
    [InlineData("2 Space x d")]
    [InlineData("3 Space r")]
    [InlineData("3 * r Enter")]
    [InlineData("3 * c Enter")]
    [InlineData("3 * f f Enter")]
    [InlineData("3 * x P Enter Enter")]
    [InlineData("3 c Down Space x v . Enter")]
    [InlineData("4 * f f Enter")]
    [InlineData("4 Space x f f")]
    [InlineData("4 Space K y")]
    [InlineData("5 Space r")]
    [InlineData("5 Space x e")]
    public void An_action_on_marked_rows_removes_the_marks(string keys)
    {
        var console = new BoardConsole(new(3)).Press(keys);

        Assert.NotEmpty(console.Lines);
        Assert.Null(console.Terminal.App.Pane.MarkedSelector);
    }

    [Theory]
    [InlineData("3 * K Esc")]
    [InlineData("3 * x p n")]
    [InlineData("3 * x Esc ,")]
    [InlineData("3 * K Esc 1 c 3")]
    public void A_cancelled_question_or_another_action_keeps_the_marks(string keys) =>
        Assert.Contains("3 marked", new BoardConsole(new(3)).Press(keys).Screen);
}
