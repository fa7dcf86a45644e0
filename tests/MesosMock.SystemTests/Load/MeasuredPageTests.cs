using MesosMock.Load.Commands;

namespace MesosMock.SystemTests.Load;

[Trait(Tier.Name, Tier.System)]
public sealed class MeasuredPageTests : IDisposable
{
    private readonly TemporaryFile _file = new();

    public void Dispose() => _file.Dispose();

    [Theory]
    [InlineData("\n")]
    [InlineData("\r\n")]
    public void Updating_benchmark_results_replaces_only_the_table_after_its_marker(string lineEnd)
    {
        const string Page = "| own |\n\n<!-- measured: a -->\n\n| old |\n| 1 |\n\ntext\n| own |\n";
        File.WriteAllText(_file.Path, Page.ReplaceLineEndings(lineEnd));
        var page = MeasuredPage.Read(_file.Path, ["a"]);

        page.Replace("a", ["| new |"]);

        page.Save();
        Assert.Equal(Page.Replace("| old |\n| 1 |", "| new |"), File.ReadAllText(_file.Path));
    }

    [Fact]
    public void A_docs_page_without_the_marker_for_a_benchmark_table_is_refused()
    {
        var error = Assert.Throws<UsageException>(() => MeasuredPage.Read(_file.Path, ["a"]));

        Assert.EndsWith("lacks <!-- measured: a -->", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_performance_page_has_a_marker_for_every_benchmark_table() =>
        Assert.Null(Record.Exception(
            () => MeasuredPage.Read(
                Path.Combine(Checkout.Root, "docs/results/PERFORMANCE.md"), AllCommand.Tables)));
}
