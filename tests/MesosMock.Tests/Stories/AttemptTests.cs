using System.Text;
using System.Text.Json;
using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Stories;

/// <summary>A run that has missed its story does not count, and the next one starts afresh.
/// </summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class AttemptTests
{
    private const string Pair = """
        step = [
          { wait = "steady" },
          { do = "tasks force task(web-0) LOST", together = 2 },
          { expect = "steady" },
        ]
        cluster.mesos.agent_count = 1

        """;

    private const string Twice = """
        step = [
          { wait = "steady" },
          { do = "tasks force task(work-0) FAILED" },
          { after = "20s", do = "tasks force task(work-0) FAILED" },
          { expect = "steady" },
        ]

        """;

    private const string NoTwoTasks = "no two tasks ran at step 2, so none failed together";

    [Theory]
    [InlineData(PlacingFlaw.None, Verdict.Pass)]
    [InlineData(PlacingFlaw.RetriesOneTaskOfAnAgent, Verdict.Fail)]
    [Trait(Tier.Name, Tier.Fast)]
    internal async Task The_first_attempt_that_meets_the_story_is_final(
        PlacingFlaw flaw, Verdict expected)
    {
        var result = await PlayAsync(Pair, flaw, 1, 1, 2, 1);

        Assert.Equal(expected, result.Verdict);
        var text = $"attempt 3 of 5 counted, and the others did not: {NoTwoTasks}";
        Assert.EndsWith(text, TextReport.Summarize(result));
        Assert.EndsWith(text, LiveReplay.Conclude(result).Sentence);
        Assert.EndsWith(text, LiveReplay.Conclude(result).Summary);
    }

    [Fact]
    public async Task After_the_last_attempt_the_result_is_unclear_and_says_what_differed()
    {
        var result = await PlayAsync($"{Pair}attempts = 2", PlacingFlaw.None, 1, 1, 2);

        Assert.Equal(ExitCodes.Broken, ScenarioOutcome.Of([result]).ExitCode);
        Assert.EndsWith($"none of 2 attempts counted: {NoTwoTasks}", TextReport.Summarize(result));
    }

    [Fact]
    public async Task Each_report_says_which_attempt_has_counted()
    {
        var result = await PlayAsync(Pair, PlacingFlaw.None, 1, 2);
        var reports = new ScenarioReports([result], _ => new(["again"], []));

        var attempts = JsonDocument.Parse(Read(reports.WriteJson)).RootElement
            .GetProperty("scenarios")[0].GetProperty("attempts").EnumerateArray()
            .Select(one => $"{one.GetProperty("counted")} {one.GetProperty("difference")}");

        Assert.Equal([$"False {NoTwoTasks}", "True "], attempts);
        Assert.Contains("attempt 2 of 5 counted", Read(reports.WriteHtml));
        Assert.Matches(@"attempt\s+2\s+of\s+5\s+counted", Read(reports.WriteJUnit));

        static string Read(Action<Stream> write)
        {
            using var stream = new MemoryStream();
            write(stream);
            return Encoding.UTF8.GetString(stream.ToArray());
        }
    }

    [Theory]
    [InlineData("told.work-0 = ['FAILED']", Verdict.Unclear, 5)]
    [InlineData("told.work-0 = ['FAILED', 'FAILED']", Verdict.Fail, 1)]
    [InlineData("told.work-0 = ['FAILED']\nfailed.of_one_work = 2", Verdict.Fail, 1)]
    [InlineData("told.work-0 = ['FAILED']\nfailed.of_one_work = 3", Verdict.Fail, 1)]
    [InlineData("", Verdict.Fail, 1)]
    internal async Task Missing_work_fails_a_run_only_if_the_story_had_as_many_failures(
        string story, Verdict expected, int attempts)
    {
        var limited = new FrameworkTraits { FailuresMax = 2 };

        var result = await HandRun.PlayAsync(Twice + story, limited);

        Assert.Equal((expected, attempts), (result.Verdict, result.Scenario.Attempts.Number));
        Assert.Equal(expected == Verdict.Fail, result.HasFailure);
    }

    [Fact]
    public async Task Another_mistake_fails_a_run_although_it_had_too_many_failures()
    {
        var text = Twice.Replace("\n]", "\n{ expect = 'call(KILL)' }]") + "told.a = ['FAILED']";

        var result = await HandRun.PlayAsync(text, new FrameworkTraits { FailuresMax = 2 });

        Assert.Equal((Verdict.Fail, 1), (result.Verdict, result.Scenario.Attempts.Number));
    }

    [Fact]
    public async Task A_run_that_breaks_before_its_failure_is_final()
    {
        var text = Twice.Replace("wait = \"steady", "wait = \"call(KILL)") + "told.a = ['FAILED']";

        var result = await HandRun.PlayAsync(text, Bug.None);

        Assert.Equal((Verdict.Unclear, 1), (result.Verdict, result.Scenario.Attempts.Number));
    }

    [Theory]
    [InlineData("tasks kill task(nobody)", 5)]
    [InlineData("agents heal agent(S9)", 1)]
    public async Task Only_a_failure_that_finds_no_target_costs_an_attempt(
        string line, int attempts)
    {
        const string Second = "\"20s\", do = \"tasks force task(work-0) FAILED";
        var text = Twice.Replace(Second, $"\"20s\", do = \"{line}");

        var result = await HandRun.PlayAsync(text + "told.a = ['FAILED']", Bug.None);

        Assert.Equal(Verdict.Unclear, result.Verdict);
        Assert.Equal(attempts, result.Scenario.Attempts.Number);
        Assert.StartsWith("refused: ", result.Steps[2].Details[0]);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task A_later_attempt_that_breaks_is_not_said_to_count()
    {
        var result = await PlayAsync(Pair, PlacingFlaw.None, 1, 0);

        Assert.Equal(Verdict.Unclear, result.Verdict);
        Assert.StartsWith("this was attempt 2 of 5, and the first did not", result.AttemptText);
    }

    [Fact]
    public async Task After_an_attempt_without_a_pair_one_agent_fewer_is_offered()
    {
        const string Text = """
            step = [
              { wait = "steady" },
              { do = "agents gone task(work-0)", together = 2, placement.agents = ["a", "b", "c"] },
              { expect = "steady" },
            ]
            cluster.mesos.agent_count = 4
            """;

        // This framework spreads its three tasks in the same way each time.
        var result = await HandRun.PlayAsync(Text, Bug.None);

        Assert.Equal((Verdict.Pass, 2), (result.Verdict, result.Scenario.Attempts.Number));
    }

    [Theory]
    [InlineData("attempts = 0", "1 to 100")]
    [InlineData("attempts = 101", "1 to 100")]
    [InlineData("atempts = 2", "did you mean \"attempts\"")]
    public void A_wrong_number_of_attempts_is_refused(string line, string hint)
    {
        var loaded = ScenarioReader.Read("a.toml", Pair + line, ScenarioOverrides.None);

        Assert.Contains(hint, Assert.Single(loaded.Problems));
    }

    /// <param name="text">The file.</param>
    /// <param name="flaw">The framework's bug.</param>
    /// <param name="services">The number of its services in each attempt.</param>
    private static Task<ScenarioResult> PlayAsync(
        string text, PlacingFlaw flaw, params int[] services)
    {
        var left = new Queue<int>(services);
        return HandRun.PlayAsync(
            text,
            () => new PlacingDesign(Placing.AllAtOnce, left.Dequeue(), []).ToTraits(flaw, seed: 1));
    }
}
