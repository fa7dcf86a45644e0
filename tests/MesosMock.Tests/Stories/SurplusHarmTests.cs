using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Stories;

/// <summary>A run hits no more than its story, or else its failure does not count. The framework
/// always puts work-0 and work-2 on one agent, and work-1 on the other.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class SurplusHarmTests
{
    private const string BlamedInPair = "agents gone task(work-0) task(work-1)";
    private const string BlamedAlone = "agents gone task(work-1) task(work-0)";
    private const string TwoAgents = "it hit 2 agents, the story only 1";

    private const string Partition =
        "agents partition task(work-1) task(work-0) --detect 1s --return-after 10s";

    [SampledTheory(1)]
    [InlineData(BlamedInPair)]
    [InlineData("tasks force task(work-0) task(work-1) LOST")]
    [InlineData("fault add agent.gone-by-operator --target task:work-2,work-1 --mode all")]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task One_agent_will_do_if_the_blamed_task_has_a_similar_neighbour(string line)
    {
        var mended = await HandRun.PlayAsync(FileOf(line), () => Replacing(2));
        var flawed = await HandRun.PlayAsync(FileOf(line), () => Replacing(1));

        Assert.Equal((Verdict.Pass, 1), OutcomeOf(mended));
        Assert.Equal((Verdict.Fail, 1), OutcomeOf(flawed));
        Assert.Contains("the loss of work-1", Assert.Single(mended.Unverified));
    }

    [Fact]
    public async Task No_task_stands_in_for_an_unlike_one()
    {
        var traits = new FrameworkTraits { NameOf = work => work == "work-1" ? "db" : work };
        var text = FileOf("agents gone task(work-0) task(db)");

        var flawed = await HandRun.PlayAsync(text, traits with { ForgottenWork = "work-1" });

        Assert.Equal(Verdict.Fail, flawed.Verdict);
        Assert.Equal((Verdict.Pass, 1), OutcomeOf(await HandRun.PlayAsync(text, traits)));
    }

    [Theory]
    [InlineData(BlamedAlone)]
    [InlineData(Partition)]
    [InlineData("agents gone task(work-0) agent(S0,S1)")]
    public async Task A_failure_after_more_agents_does_not_count_and_says_so(string line)
    {
        var result = await HandRun.PlayAsync(FileOf(line), () => Replacing(2));

        Assert.Equal((Verdict.Unclear, 5), OutcomeOf(result));
        Assert.EndsWith("make a new export", LiveReplay.Conclude(result).Sentence);
        Assert.Contains(TwoAgents, TextReport.Summarize(result));
        Assert.Contains(TwoAgents, LiveReplay.Conclude(result).Summary);
    }

    [Theory]
    [InlineData(BlamedAlone, TwoAgents)]
    [InlineData(BlamedInPair, null)]
    public async Task The_panel_learns_of_a_surplus_while_the_run_waits(string line, string? note)
    {
        var file = ScenarioReader.Read("a.toml", FileOf(line), ScenarioOverrides.None);
        var scenario = Assert.IsType<Scenario>(file.Scenario);
        List<ScenarioProgress> seen = [];
        var runner = new SimulatedRunner(scenario.Server, new()) { Watcher = seen.Add };

        await runner.PlayAsync(scenario, default);

        Assert.Equal(note, seen.Last(progress => progress.Wait is not null).Surplus);
    }

    [Fact]
    public async Task After_too_many_agents_the_pair_and_the_blamed_task_are_hit_in_turn()
    {
        var text = FileOf(BlamedAlone);
        var forgetful = new FrameworkTraits { ForgottenWork = "work-1" };

        var correct = await HandRun.PlayAsync(text, Bug.None);
        var ofPair = await HandRun.PlayAsync(text, () => Replacing(1));
        var ofBlamed = await HandRun.PlayAsync(text, forgetful);

        Assert.Equal((Verdict.Pass, 1), OutcomeOf(correct));
        Assert.Equal((Verdict.Fail, 2), OutcomeOf(ofPair));
        Assert.Equal((Verdict.Fail, 3), OutcomeOf(ofBlamed));
    }

    [Theory]
    [InlineData(2, Bug.None, "it hit 3 tasks, the story only 2")]
    [InlineData(3, Bug.CrashesAtSecondEnd, "it hit 3 tasks, the story only 2")]
    [InlineData(1, Bug.None, null)]
    public async Task One_task_more_explains_only_one_missing_task_or_an_exit(
        int replaced, Bug bug, string? miss)
    {
        var text = FileOf("agents new-id task(work-0)", agents: 1) + "\nattempts = 1";

        var result = await HandRun.PlayAsync(text, Replacing(replaced) with { Bug = bug });

        Assert.Equal((miss, miss is null), (result.Miss, result.HasFailure));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task More_agents_do_not_excuse_a_task_that_runs_twice()
    {
        var result = await HandRun.PlayAsync(FileOf(Partition), Bug.KeepsReplacedTasks);

        Assert.Equal((Verdict.Fail, 1), OutcomeOf(result));
    }

    [Fact]
    public async Task A_surplus_excuses_no_failure_that_came_before_it()
    {
        const string Earlier = "{ do = 'tasks force task(work-2) LOST' }, { expect = 'steady' }, ";
        var text = FileOf(BlamedAlone).Replace("{ do", Earlier + "{ do");

        var result = await HandRun.PlayAsync(text, () => Replacing(0));

        Assert.Equal((Verdict.Fail, 1), OutcomeOf(result));
    }

    [Fact]
    public async Task A_spared_task_is_hit_in_the_next_attempt_if_the_story_has_failed_it_twice()
    {
        const string Later = "{ after = '20s', do = 'tasks force task(work-1) LOST' }, ";
        var text = FileOf(BlamedInPair).Replace("{ expect", Later + "{ expect")
            .Replace("b = [", "b = ['LOST', ");

        var result = await HandRun.PlayAsync(text, Bug.None);

        Assert.Equal((Verdict.Pass, 2), OutcomeOf(result));
    }

    [Fact]
    public async Task A_file_without_a_story_hits_all_that_it_names()
    {
        var text = FileOf(BlamedInPair).Replace("told =", "# told =");

        var result = await HandRun.PlayAsync(text, () => Replacing(2));

        Assert.Equal((Verdict.Fail, 1), OutcomeOf(result));
    }

    [Fact]
    public async Task The_export_of_an_agent_with_one_task_knows_when_it_has_hit_two()
    {
        var run = new HandRun(Replacing(0));
        run.Act("agents gone task(work-0)", 20);
        var text = run.ExportFailed();
        var crowded = text.Replace("count = 3", "count = 2");

        var mended = await HandRun.PlayAsync(crowded, () => Replacing(1));
        var flawed = await HandRun.PlayAsync(crowded, () => Replacing(0));

        Assert.Contains("it hit 2 tasks, the story only 1", mended.AttemptText);
        Assert.Equal((Verdict.Unclear, Verdict.Fail), (mended.Verdict, flawed.Verdict));
    }

    private static (Verdict, int Attempts) OutcomeOf(ScenarioResult result) =>
        (result.Verdict, result.Scenario.Attempts.Number);

    /// <summary>A framework that replaces so many tasks in all.</summary>
    private static FrameworkTraits Replacing(int tasks)
    {
        var failures = 0;
        return new() { Forgets = _ => ++failures > tasks };
    }

    private static string FileOf(string line, int agents = 2) => $$"""
        step = [{ wait = "steady" }, { do = "{{line}}", together = 2 }, { expect = "steady" }]
        told = { a = ["LOST"], b = ["LOST"] }
        cluster.mesos.agent_count = {{agents}}
        """;
}
