namespace MesosMock.Tests.Judging;

public sealed class ProgramTextTests
{
    [Theory]
    [InlineData("new\n--password\nzebra", "old\n-v", "runs \"new\", not \"old\"")]
    [InlineData("serve\nzebra", "serve\nokapi", "has another command than before")]
    [InlineData("DB=zebra", "serve", "has another command than before")]
    public void A_verdict_on_a_changed_command_quotes_no_argument_and_no_variable(
        string now, string earlier, string expected) =>
        Assert.Equal(expected, DifferenceText.OfProgram(now, earlier));
}
