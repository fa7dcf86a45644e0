using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>What a verdict advises for <c>[framework]</c> can be typed into a running mock.
/// </summary>
public sealed class StatedKeyTests
{
    private const string TwoRun = "healthy=\"count(task(state=RUNNING)) >= 2\"";
    private const string ThreeRun = "healthy=\"count(task(state=RUNNING)) >= 3\"";

    [Fact]
    public void The_action_and_the_form_take_every_key_of_the_table()
    {
        var rows = ConfigurationReport.RowsOf(section => DesignReader.Read(section, new()));
        var keys = rows.Select(row => row.Key).Append(RunTimes.Key).Order().ToList();
        using var console = new DrivenConsole().Press("V");

        var form = Assert.IsType<Form>(console.App.Context.Dialog);

        Assert.Equal(keys, ExpectationKey.All.Select(key => key.Name).Order());

        // The help of the run time names no key.
        var named = form.Fields.SelectMany(field => field.Help.Split("config key: ").Skip(1));
        Assert.Equal(keys, named.Append(RunTimes.Key).Order());
    }

    [Fact]
    public void Each_line_that_a_verdict_advises_is_taken_as_printed()
    {
        foreach (var guess in Enum.GetValues<Guess>().Except([Guess.None]))
        {
            var problem =
                new Problem(ProblemKind.WorkMissing, "f") { Guess = guess, Found = 1, App = "web" };
            var line = JudgementText.GuessOf(problem)[^1].Split("[framework] ")[1];
            var cluster = new TestCluster();

            cluster.Act($"expect set {line}");

            Assert.Contains(line, DesignReader.LinesOf(cluster.Simulator.Options.Design));
        }
    }

    [Theory]
    [InlineData("retries_jobs=on", "retries failed jobs: yes")]
    [InlineData("retries_jobs=yes", "retries failed jobs: yes")]
    [InlineData("replaces_healthy_tasks=No", "may replace healthy tasks: no")]
    [InlineData("replicas=3", "number of services: 3; kind of framework: service")]
    [InlineData("kind=batch", "kind of framework: batch")]
    [InlineData("kind=batch", "batch; number of services: not set", "replicas=3")]
    [InlineData("kind=auto replicas=3", "kind of framework: not set; number of services: 3")]
    public void The_answer_names_every_key_that_changes(
        string values, string expected, string before = "kind=queue")
    {
        var cluster = new TestCluster();
        cluster.Act($"expect set {before}");

        Assert.EndsWith(expected, cluster.Act($"expect set {values}"));
    }

    [SampledTheory(1)]
    [InlineData("timeout=30s", TwoRun, "Pass")]
    [InlineData("timeout=30s", ThreeRun, "Fail")]
    [InlineData(ThreeRun, TwoRun, "Pass")]
    [InlineData(TwoRun, "healthy=auto", "Fail")]
    public async Task A_new_condition_applies_to_the_open_story_and_to_its_export(
        string before, string value, string expected)
    {
        var run = new HandRun(Bug.IgnoresFailed);
        run.Act($"expect set {before}", 15);
        run.Act(AgreementTests.Fail, 1);

        var story = run.Act($"expect set {value}", 140);
        var result = await HandRun.PlayAsync(run.Export(story.Sequence), Bug.IgnoresFailed);

        Assert.Equal((expected, expected), ($"{story.Verdict}", $"{result.Verdict}"));
    }

    [SampledTheory(1)]
    [InlineData("count(task(Web,state=RUNNING)) >= 2")]
    [InlineData("\"count(task(Web,state=RUNNING)) >= 2\"")]
    public void The_form_keeps_the_spelling_of_a_condition(string text)
    {
        using var console = new DrivenConsole().Press("V");

        console.Press([.. Enumerable.Repeat("Tab", 6)]).Type(text).Press("Enter");

        Assert.Equal(text.Trim('"'), console.Cluster.Simulator.Options.Design.Healthy);
    }
}
