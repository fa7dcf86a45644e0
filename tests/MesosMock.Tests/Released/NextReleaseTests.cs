using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Released;

/// <summary>Writes those files of a release that need the program's internals. They go beside the
/// test assembly, from where <c>packaging/guard</c> takes them.</summary>
public sealed class NextReleaseTests
{
    private static readonly string Folder = Path.Combine(AppContext.BaseDirectory, "next-release");

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public async Task The_lists_of_the_next_release_have_lines()
    {
        foreach (var list in CurrentLists.Names)
        {
            var lines = await CurrentLists.ReadAsync(list);

            var path = Write($"all/{list}", lines.Distinct());

            Assert.True(File.ReadLines(path).Count() > 1, list);
        }
    }

    [Theory]
    [InlineData("actions")]
    [InlineData("openapi")]
    [InlineData("state")]
    public async Task The_documents_of_the_next_release_are_JSON(string name)
    {
        var text = await ReleasedControlApiTests.ReadCurrentAsync($"{name}.json");

        var path = Write($"all/{name}.json", [text.TrimEnd()]);

        Assert.NotNull(System.Text.Json.Nodes.JsonNode.Parse(await File.ReadAllTextAsync(path)));
    }

    [Theory]
    [InlineData("all-keys.toml", null)]
    [InlineData("example-values.toml", "config.example.toml")]
    public void The_configurations_of_the_next_release_load(string name, string? source)
    {
        var file = source is null ? null : Path.Combine(Checkout.Root, source);
        var rows = ConfigurationLoader.Load(file, []).Rows;

        var lines =
            from row in rows
            let dot = row.Path.LastIndexOf('.')
            group $"{row.Path[(dot + 1)..]} = {row.Value}" by row.Path[..Math.Max(dot, 0)]
            into table
            orderby table.Key.Length > 0
            from line in table.Key.Length > 0 ? table.Prepend($"\n[{table.Key}]") : table
            select line;
        var path = Write($"release/{name}", lines);

        Assert.Empty(ConfigurationLoader.Load(path, []).Problems);
    }

    [Fact]
    public void The_themes_of_the_next_release_are_described()
    {
        var themes = Directory.GetFiles(Path.Combine(Checkout.Root, "themes"), "*.toml").Order();

        var path = Write("release/themes.txt", themes.SelectMany(ReleasedThemeTests.Describe));

        Assert.NotEmpty(File.ReadLines(path));
    }

    [Fact]
    public async Task The_baseline_of_the_next_release_loads()
    {
        var grade = await ReleasedGradeTests.GradeAsync();
        var because = $"because = \"{ReleasedGradeTests.Because}\"";
        var problems = new List<string>();

        var text = Baseline.None.After(grade).WriteInto("").Replace("because = \"\"", because);
        Baseline.Load(Write("release/baseline.toml", [text.TrimEnd()]), problems);

        Assert.Empty(problems);
    }

    [Fact]
    public void The_export_of_the_next_release_loads()
    {
        var run = new HandRun(Bug.IgnoresDropped);
        run.Act("tasks force task({task}) DROPPED", 125);

        var path = Write("release/exported.toml", [run.ExportFailed().TrimEnd()]);

        Assert.Empty(ScenarioReader.Load(path, ScenarioOverrides.None).Problems);
    }

    private static string Write(string name, IEnumerable<string> lines)
    {
        var file = new FileInfo(Path.Combine(Folder, name));
        file.Directory!.Create(); // the path is no root
        File.WriteAllText(file.FullName, string.Join('\n', lines) + "\n");
        return file.FullName;
    }
}
