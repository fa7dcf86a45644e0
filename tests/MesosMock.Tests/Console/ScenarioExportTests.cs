namespace MesosMock.Tests.Console;

/// <summary>Tests the console's keys and command that export a scenario file.</summary>
public sealed class ScenarioExportTests : IDisposable
{
    private readonly KeptJournal _journal = new();
    private readonly HeadlessConsole _console = new();

    public ScenarioExportTests()
    {
        var cluster = new TestCluster(TestCluster.Options(agents: 2), _journal);
        cluster.Act("heal");
        _console.App.Context.Sources.Journal = _journal;
        _console.App.Update(cluster.Cluster.View);
    }

    public void Dispose() => _console.Dispose();

    [SampledTheory(1)]
    [InlineData("scenario export a.toml", "a.toml")]
    [InlineData("scenario export \"a b.toml\"", "a b.toml")]
    public void The_scenario_export_command_of_the_console_takes_a_file_name(
        string line, string path)
    {
        var source = SourceOf(_console.Press(":").Type(line).Press("Enter"));

        Assert.Equal(path, source.Path);
        Assert.Empty(source.Marked);
    }

    [Fact]
    public void Without_a_file_name_the_scenario_export_command_asks_for_one()
    {
        _console.Press(":").Type("scenario export").Press("Enter");

        Assert.Contains("╡export all actions╞", _console.Screen());
    }

    [Fact]
    public void The_E_key_exports_the_marked_timeline_rows_as_a_scenario()
    {
        var action = _journal.Entries.Single(entry => entry.Kind == JournalKind.Action);

        var source = SourceOf(_console.Press("8", "End", "Space", "E", "Enter"));

        Assert.Equal("scenario.toml", source.Path);
        Assert.Equal([action.Sequence], source.Marked);
    }

    private static ScenarioSource SourceOf(HeadlessConsole console) =>
        Assert.IsType<Intent.Export>(Assert.Single(console.Wishes())).Source;
}
