using MesosMock.Tests.Grading;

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
            step = [{ do = 'panic' }, { expect = 'count(task(*)) == {{{name}}}' }]
            """;

        var problems = ScenarioReader.Read("a.toml", text, ScenarioOverrides.None).Problems;

        Assert.Equal(isBuiltIn ? 1 : 0, problems.Count);
        Assert.All(problems, problem => Assert.Contains("before the first do", problem));
    }
}
