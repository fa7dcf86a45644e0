using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Released;

/// <summary>The scenario files and baseline files that people keep from earlier
/// releases.</summary>
public sealed class ReleasedGradeTests
{
    internal const string Because = "it stores nothing on disk";

    public static TheoryData<string> Baselines => [.. ReleasedFiles.ThatChanged("baseline.toml")];

    public static TheoryData<string> Exports => [.. ReleasedFiles.ThatChanged("exported.toml")];

    [Theory]
    [InlineData("demand", 5, 6)]
    [InlineData("failover", 6, 7)]
    [InlineData("nightly", 3, 4)]
    [InlineData("rack", 6, 7)]
    [InlineData("soak", 5)]
    public void A_scenario_of_an_earlier_release_loads_with_all_steps_and_no_warning(
        string name, params int[] stepsOldestFirst)
    {
        var path = $"samples/scenarios/{name}.toml";

        var files = ReleasedFiles.ThatChanged(path).Select(one => Load(one, path)).ToArray();

        Assert.Empty(files.SelectMany(file => file.Problems.Concat(file.Warnings)));
        var steps = files.Select(file => file.Scenario?.AllSteps.Count() ?? 0);
        Assert.Equal(stepsOldestFirst, steps.Distinct());
    }

    [SampledTheory(1)]
    [InlineData("failover", Bug.None, "pass")]
    [InlineData("failover", Bug.RelaunchesWhenSubscribed, "fail")]
    [InlineData("rack", Bug.None, "pass")]
    [InlineData("rack", Bug.KeepsReplacedTasks, "fail")]
    public async Task A_scenario_file_of_an_earlier_release_still_gives_the_same_verdict(
        string name, Bug bug, string expected)
    {
        var path = $"samples/scenarios/{name}.toml";
        foreach (var release in ReleasedFiles.ThatChanged(path))
        {
            var result = await PlayAsync(release, path, bug);

            Assert.Equal(expected, ScenarioResult.WordOf(result.Verdict));
        }
    }

    [SampledTheory(1)]
    [MemberData(nameof(Exports))]
    public async Task An_export_of_an_earlier_release_still_finds_its_bug(string release)
    {
        // One export is of the Python sample, whose tasks have other names.
        var text = ReleasedFiles.Read(release, "exported.toml").Replace("web-0", "work-0");

        var correct = await HandRun.PlayAsync(text, Bug.None);
        var buggy = await HandRun.PlayAsync(text, Bug.IgnoresDropped);

        Assert.Equal("pass", ScenarioResult.WordOf(correct.Verdict));
        Assert.Equal("fail", ScenarioResult.WordOf(buggy.Verdict));
    }

    [Theory]
    [MemberData(nameof(Baselines))]
    public async Task A_baseline_file_of_an_earlier_release_still_excuses_its_failure(
        string release)
    {
        var grade = await GradeAsync();
        var problems = new List<string>();

        var baseline = Baseline.Load(ReleasedFiles.PathOf(release, "baseline.toml"), problems);

        Assert.Empty(problems);
        Assert.Equal(
            (1, 0),
            (grade.Outcome.ExitCode, (grade with { Baseline = baseline }).Outcome.ExitCode));
        Assert.Equal(Because, baseline.Entries["scheduler-restart"].Because);
    }

    internal static Task<ScenarioResult> PlayAsync(string release, string name, Bug bug)
    {
        var scenario = Load(release, name).Scenario;
        Assert.NotNull(scenario);
        return new SimulatedRunner(scenario.Server, new(bug))
            .PlayAsync(scenario, CancellationToken.None);
    }

    internal static Task<GradeResult> GradeAsync() => SimulatedGrade.RunAsync(
        new(Bug.ForgetsItsId), SimulatedGrade.Only("scheduler-restart"));

    private static LoadedScenario Load(string release, string name) =>
        ScenarioReader.Load(ReleasedFiles.PathOf(release, name), ScenarioOverrides.None);
}
