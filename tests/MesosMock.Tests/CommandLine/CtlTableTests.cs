namespace MesosMock.Tests.CommandLine;

public sealed class CtlTableTests
{
    private const string Master = "11111111-0000-4000-8000-000000000000";
    private const string Next = "22222222-0000-4000-8000-000000000000";

    [Theory]
    [InlineData($"{Next}-0001", "0001")]
    [InlineData($"{Next}-0000", $"{Next}-0000")]
    public void Tables_of_ctl_shorten_ids_only_if_the_short_ids_are_still_distinct(
        string id, string expected)
    {
        using var output = new StringWriter { NewLine = "\n" };
        var context = new CommandContext(() => Stream.Null, output, output, null!); // runs no mock
        var json = $$"""{"frameworks":[{"id":"{{Master}}-0000"},{"id":"{{id}}"}]}""";

        new CtlPrinter(context, IsJson: false, _ => "")
            .Print(new("frameworks", null), new(200, json, null));

        Assert.EndsWith($" {expected}", output.ToString().TrimEnd());
    }

    [Theory]
    [InlineData("agents", """{"state":"awaited","used":"{}"}""", "reregistering  -")]
    [InlineData("agents", """{"partitioned":true,"draining":false}""", "yes          no")]
    [InlineData("faults", """{"state":"healed"}""", "undone")]
    [InlineData("actions", """{"undo":"healing"}""", "yes")]
    [InlineData("no_offers", """{"cause":"agent_away","text":"S1 is killed"}""", "S1 is killed")]
    public void Tables_of_ctl_have_the_words_of_the_screen(string part, string row, string cells)
    {
        using var output = new StringWriter { NewLine = "\n" };
        var context = new CommandContext(() => Stream.Null, output, output, null!); // runs no mock

        new CtlPrinter(context, IsJson: false, _ => "")
            .Print(new("state", null), new(200, $$"""{"{{part}}":[{{row}}]}""", null));

        Assert.EndsWith($"\n  {cells}\n", output.ToString());
    }

    [Fact]
    public void Tables_of_ctl_are_aligned_by_columns()
    {
        using var output = new StringWriter { NewLine = "\n" };
        var context = new CommandContext(() => Stream.Null, output, output, null!); // runs no mock
        const string Json = """{"tasks":[{"id":"订单","n":1},{"id":"q\u0301\u200b","n":2}]}""";

        new CtlPrinter(context, IsJson: false, _ => "")
            .Print(new("tasks", null), new(200, Json, null));

        Assert.Equal("tasks: 2\n  ID    N\n  订单  1\n  q\u0301     2\n", output.ToString());
    }
}
