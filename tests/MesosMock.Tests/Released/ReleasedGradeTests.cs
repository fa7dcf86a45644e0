using System.Text.Json;
using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Released;

/// <summary>The scenario files and baseline files that people keep from earlier releases, and the
/// reports they read.</summary>
public sealed class ReleasedGradeTests
{
    [Theory]
    [InlineData("demand", 5, 6)]
    [InlineData("exported", 4)]
    [InlineData("failover", 6, 7)]
    [InlineData("nightly", 3, 4)]
    [InlineData("rack", 6, 7)]
    [InlineData("soak", 5)]
    public void A_scenario_of_an_earlier_release_loads_with_all_steps_and_no_warning(
        string name, params int[] stepsOldestFirst)
    {
        var files = ReleasesThatChanged(name).Select(release => Load(release, name)).ToArray();

        Assert.Empty(files.SelectMany(file => file.Problems.Concat(file.Warnings)));
        var steps = files.Select(file => file.Scenario?.AllSteps.Count() ?? 0);
        Assert.Equal(stepsOldestFirst, steps.Distinct());
    }

    [Theory]
    [InlineData("failover", Bug.None, "pass")]
    [InlineData("failover", Bug.RelaunchesWhenSubscribed, "fail")]
    [InlineData("rack", Bug.None, "pass")]
    [InlineData("rack", Bug.KeepsReplacedTasks, "fail")]
    public async Task A_scenario_file_of_an_earlier_release_still_gives_the_same_verdict(
        string name, Bug bug, string expected)
    {
        foreach (var release in ReleasesThatChanged(name))
        {
            var result = await PlayAsync(release, name, bug);

            Assert.Equal(expected, ScenarioResult.WordOf(result.Verdict));
        }
    }

    [Theory]
    [MemberData(nameof(ReleasedFiles.ReleasesSinceSecond), MemberType = typeof(ReleasedFiles))]
    public async Task A_baseline_file_of_an_earlier_release_still_excuses_its_failure(
        string release)
    {
        var grade = await GradeAsync();
        var problems = new List<string>();

        var baseline = Baseline.Load(ReleasedFiles.PathOf(release, "baseline.toml"), problems);

        Assert.Empty(problems);
        Assert.Equal((1, 0), (grade.ExitCode, (grade with { Baseline = baseline }).ExitCode));
        Assert.Equal("it stores nothing on disk", baseline.Entries["scheduler-restart"].Because);
    }

    [Theory]
    [MemberData(nameof(ReleasedFiles.ReleasesSinceSecond), MemberType = typeof(ReleasedFiles))]
    public async Task The_JSON_grade_report_keeps_all_fields_of_earlier_releases(string release)
    {
        var reports = new GradeReports(await GradeAsync());

        Assert.Empty(LostFields(release, "grade-report.json", reports.WriteJson));
    }

    [Theory]
    [MemberData(nameof(ReleasedFiles.ReleasesSinceSecond), MemberType = typeof(ReleasedFiles))]
    public async Task The_JSON_scenario_report_keeps_all_fields_of_earlier_releases(string release)
    {
        var result = await PlayAsync(release, "rack", Bug.KeepsReplacedTasks);

        var reports = new ScenarioReports(
            [result with { Scenario = result.Scenario with { File = "rack.toml" } }],
            _ => ["mesosmock"]);

        Assert.Empty(LostFields(release, "scenario-report.json", reports.WriteJson));
    }

    /// <summary>One release for each distinct version of a scenario file.</summary>
    private static IEnumerable<string> ReleasesThatChanged(string name) => ReleasedFiles.All
        .Where(release => File.Exists(ReleasedFiles.PathOf(release, $"scenarios/{name}.toml")))
        .DistinctBy(release => ReleasedFiles.Read(release, $"scenarios/{name}.toml"));

    private static LoadedScenario Load(string release, string name) => ScenarioReader.Load(
        ReleasedFiles.PathOf(release, $"scenarios/{name}.toml"), ScenarioOverrides.None);

    private static Task<ScenarioResult> PlayAsync(string release, string name, Bug bug)
    {
        var scenario = Load(release, name).Scenario;
        Assert.NotNull(scenario);
        return new SimulatedRunner(scenario.Server, new(bug))
            .PlayAsync(scenario, CancellationToken.None);
    }

    private static Task<GradeResult> GradeAsync() => SimulatedGrade.RunAsync(
        new(Bug.ForgetsItsId), SimulatedGrade.Only("scheduler-restart"));

    private static IEnumerable<string> LostFields(string release, string file, Action<Stream> write)
    {
        using var today = new MemoryStream();
        write(today);
        return FieldsOf(JsonElement.Parse(ReleasedFiles.Read(release, file)))
            .Except(FieldsOf(JsonElement.Parse(today.ToArray())));
    }

    /// <summary>The path and the type of each value in a JSON report. The values are not compared,
    /// since texts and times may change.</summary>
    private static IEnumerable<string> FieldsOf(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Object => value.EnumerateObject()
            .SelectMany(field => FieldsOf(field.Value).Select(path => $"/{field.Name}{path}")),
        JsonValueKind.Array => value.EnumerateArray().SelectMany(FieldsOf).Append(": list"),
        JsonValueKind.True or JsonValueKind.False => [": boolean"],
        var kind => [$": {kind}"],
    };
}
