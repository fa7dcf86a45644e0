using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Released;

/// <summary>Spellings from earlier releases that still work, although the help no longer shows
/// them.</summary>
public sealed class OlderWordTests
{
    [Fact]
    public async Task Older_spellings_of_grade_options_work_like_the_current_ones()
    {
        var older = await CommandLineHarness.InvokeAsync(
            "grade --show peace --patience 40s --level 3 --fail-on weak --json a".Split(' '));
        var current = await CommandLineHarness.InvokeAsync(
            "grade --show baseline --timeout 40s --replicas 3 --fail-on warning".Split(' '));

        Assert.Equal((0, current.Output), (older.Code, older.Output));
        Assert.Contains("variables.timeout = '45s'", older.Output);
    }

    [Fact]
    public async Task A_wildcard_pattern_also_matches_the_former_id_of_a_renamed_grade_check()
    {
        var older = await CommandLineHarness.InvokeAsync(["grade", "--list", "--only", "pea*"]);

        Assert.Equal(0, older.Code);
        Assert.Contains("baseline", older.Output);
    }

    [Theory]
    [InlineData("", "7s")]
    [InlineData("variables.patience = '1s'", "45s")]
    public async Task The_old_patience_variable_sets_the_timeout_unless_the_scenario_has_both(
        string own, string timeout)
    {
        var shown = await CommandLineHarness.InvokeAsync(
            ["grade", "--show", "baseline", "--timeout", "40s"]);
        using var file = new TemporaryFile($"{own}\n{shown.Output}");
        var values = new Dictionary<string, string> { ["patience"] = "7s" };

        var loaded = ScenarioReader.Load(file.Path, new(values, Seed: null));
        var check = await CommandLineHarness.InvokeAsync(
            ["scenario", "check", file.Path, "--set", "patience=7s"]);

        Assert.Equal((0, timeout), (check.Code, loaded.Scenario?.Variables["timeout"]));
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
        Assert.Contains("[peace]", known.Write());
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
            step = [{ do = 'panic' }, { expect = 'count(task(*)) == {{{name}}}' }]
            """;

        var problems = ScenarioReader.Read("a.toml", text, ScenarioOverrides.None).Problems;

        Assert.Equal(isBuiltIn ? 1 : 0, problems.Count);
        Assert.All(problems, problem => Assert.Contains("before the first do", problem));
    }
}
