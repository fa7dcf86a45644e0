using MesosMock.Load.Commands;

namespace MesosMock.EndToEndTests.Load;

public sealed class MeasuredPageTests : IDisposable
{
    private readonly string _path = Path.GetTempFileName();

    public void Dispose() => File.Delete(_path);

    [Theory]
    [InlineData("\n")]
    [InlineData("\r\n")]
    public void Only_the_table_after_its_comment_is_replaced(string lineEnd)
    {
        const string Page = "| own |\n\n<!-- measured: a -->\n\n| old |\n| 1 |\n\ntext\n| own |\n";
        File.WriteAllText(_path, Page.ReplaceLineEndings(lineEnd));
        var page = MeasuredPage.Read(_path, ["a"]);

        page.Replace("a", ["| new |"]);

        page.Save();
        Assert.Equal(Page.Replace("| old |\n| 1 |", "| new |"), File.ReadAllText(_path));
    }

    [Fact]
    public void A_page_without_a_place_for_a_table_is_refused()
    {
        var error = Assert.Throws<UsageException>(() => MeasuredPage.Read(_path, ["a"]));

        Assert.EndsWith("lacks <!-- measured: a -->", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_manual_has_a_place_for_every_table() => Assert.Null(Record.Exception(
        () => MeasuredPage.Read(
            Path.Combine(Pages.Root, "docs", "PERFORMANCE.md"), AllCommand.Tables)));
}
