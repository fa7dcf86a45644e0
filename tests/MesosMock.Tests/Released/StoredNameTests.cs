using MesosMock.Tests.Grading;
using MesosMock.Tests.ScenarioFiles;

namespace MesosMock.Tests.Released;

/// <summary>Names that stand in users' baselines, scenarios and reports, although the help shows
/// others.</summary>
public sealed class StoredNameTests
{
    [Fact]
    public async Task A_wildcard_pattern_also_matches_the_former_id_of_a_renamed_grade_check()
    {
        var older = await CommandLineHarness.InvokeAsync(["grade", "--list", "--only", "pea*"]);

        Assert.Equal(0, older.Code);
        Assert.Contains("baseline", older.Output);
    }

    [Theory]
    [InlineData("peace")]
    [InlineData("baseline")]
    public void A_baseline_file_accepts_both_ids_of_a_renamed_check_and_writes_the_old_one(
        string id)
    {
        using var file = new TemporaryFile($"{id}.verdict = 'weak'");
        List<string> problems = [];

        var known = MesosMock.Scenarios.Grading.Baseline.Load(file.Path, problems);

        Assert.Empty(problems);
        Assert.True(known.Has(CheckCatalogue.Baseline));
        Assert.Contains("[peace]", known.WriteInto(""));
    }

    [Fact]
    public async Task JSON_and_JUnit_grade_reports_keep_the_old_id_of_a_renamed_check()
    {
        var grade = await SimulatedGrade.RunAsync(new(), SimulatedGrade.Only("baseline"));
        using var stream = new MemoryStream();

        new GradeReports(grade).WriteJson(stream);
        new GradeReports(grade).WriteJUnit(stream);

        var text = System.Text.Encoding.UTF8.GetString(stream.ToArray());
        Assert.Contains("\"id\": \"peace\"", text);
        Assert.Contains("name=\"peace\"", text);
    }

    [Theory]
    [InlineData("level", "", true)]
    [InlineData("replicas", "", true)]
    [InlineData("replicas", "variables.replicas = 3", false)]
    public void A_scenario_may_define_its_own_variable_named_replicas(
        string name, string variables, bool isBuiltIn)
    {
        var text = $$"""
            {{variables}}
            step = [{ do = 'heal' }, { expect = 'count(task(*)) == {{{name}}}' }]
            """;

        var problems = ScenarioReader.Read("a.toml", text, ScenarioOverrides.None).Problems;

        Assert.Equal(isBuiltIn ? 1 : 0, problems.Count);
        Assert.All(problems, problem => Assert.Contains("before the first do", problem));
    }

    /// <summary>Two tasks run, so the built-in variable is 2, and the file's own is 5.</summary>
    [Theory]
    [InlineData("", "== {level}")]
    [InlineData("", "== {level} and count(task(*)) == {replicas}")]
    [InlineData("variables.replicas = 5", "== {level} and count(task(*)) < {replicas}")]
    [InlineData("variables.level = 5", "== {replicas} and count(task(*)) < {level}")]
    public void In_a_stored_scenario_level_is_the_number_of_replicas(string keys, string condition)
    {
        var stage = new TestHost(
            $$"""
            { wait = "steady" },
            { repeat = 1, step = [{ expect = "count(task(*)) {{condition}}" }] },
            """,
            keys);
        stage.World.Launch("a.1", "a");
        stage.World.Launch("b.1", "b", agent: 1);

        Assert.Matches("^(pass ?)+: 0$", stage.Finish());
    }

    [Theory]
    [InlineData("", "{replicas} {{level}} ${level}")]
    [InlineData("{ let = { level = 'count(agent(*))' } },", "{level} {{level}} ${level}")]
    [InlineData("{ wait = 'steady', id = 'level' },", "{level} {{level}} ${level}")]
    public void Only_the_built_in_level_of_a_stored_scenario_is_migrated(
        string firstStep, string expected)
    {
        const string Step = "{ expect = 'steady', because = '{level} {{level}} ${level}' }";
        using var file = new TemporaryFile($"step = [{firstStep} {Step}]");

        var loaded = ScenarioReader.Load(file.Path, ScenarioOverrides.None);

        Assert.Empty(loaded.Problems);
        Assert.Equal(expected, loaded.Scenario!.Steps[^1].Because);
    }

    [Fact]
    public void A_stored_scenario_keeps_its_own_variable_patience()
    {
        using var file = new TemporaryFile(
            "variables.patience = '2m'\nstep = [{ expect = 'steady', within = '{patience}' }]");
        var overrides = new Dictionary<string, string> { ["patience"] = "5s" };

        var loaded = ScenarioReader.Load(file.Path, new(overrides, Seed: null));

        Assert.Equal(TimeSpan.FromSeconds(5), loaded.Scenario!.Steps[0].Within);
    }

    [Theory]
    [InlineData("overview", "board")]
    [InlineData("pane Overview", "pane board")]
    [InlineData("overview /overview", "board /overview")]
    [InlineData("tasks /overview", "tasks /overview")]
    [InlineData("scenario overview", "scenario overview")]
    public void In_stored_keys_the_pane_overview_is_the_board(string stored, string expected)
    {
        using var file = new TemporaryFile($"[keys]\nF2 = '{stored}'\n");

        var loaded = KeyLines.Check(ConfigurationLoader.Load(file.Path, []));

        Assert.Empty(loaded.Warnings);
        Assert.Equal(expected, Assert.Single(loaded.Settings!.Console.Keys).Value);
    }
}
