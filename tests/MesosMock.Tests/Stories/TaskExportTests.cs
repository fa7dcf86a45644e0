using static MesosMock.Tests.Stories.PlacingDesign;

namespace MesosMock.Tests.Stories;

/// <summary>The export of failed tasks does no more than its story, and says if it does less.
/// </summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class TaskExportTests
{
    private static readonly PlacingDesign Three = new(Placing.OneAtATime, Services: 3, []);

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task A_step_on_two_services_leaves_other_work_on_their_agents_alone()
    {
        const string Text = """
            step = [
              { wait = "steady" },
              { do = "tasks kill task(api,store)", together = 2, placement.agents = ["S0", "S1"] },
            ]
            cluster.mesos.agent_count = 3
            """;
        var design = Three with { HasUnlikeServices = true };

        var results = await Task.WhenAll(Enumerable.Range(1, 8)
            .Select(seed => HandRun.PlayAsync(Text, design.ToTraits(PlacingFlaw.None, seed))));

        var steps = results.Select(result => result.Steps[1].Facts).ToList();
        Assert.All(steps, facts => Assert.Single(facts[^1].Tasks.DistinctBy(task => task.Agent)));
        var hit = steps.SelectMany(facts => facts).SelectMany(facts => facts.Tasks);
        Assert.Equal(["api", "store"], hit.Select(task => task.Name).Distinct().Order());
    }

    [Fact]
    public void Tasks_that_failed_without_harm_are_only_named()
    {
        var run = new HandRun(Three.ToTraits(PlacingFlaw.None, 1), agents: 1);

        run.Act("tasks kill task(web-0,web-1)", 60);

        Assert.DoesNotMatch("together|placement|failed =", run.Export());
    }

    [Fact]
    public void The_export_of_a_failed_story_counts_the_failures_of_one_agent()
    {
        var run = new HandRun(Three.ToTraits(PlacingFlaw.RetriesOneTaskOfAnAgent, 1), agents: 1);

        run.Act("tasks force all LOST", 200);

        Assert.Contains("\nfailed = { on_one_agent = 3 }\n", run.ExportFailed());
    }

    [Theory]
    [InlineData("on_one_agent = 2", "")]
    [InlineData("on_one_agent = 3", "3 failed tasks of one agent (this run had 2)")]
    [InlineData("of_one_work = 2", "2 failures of the same work (this run had 1)")]
    [InlineData("agents = 2", "2 agents with failed tasks (this run had 1)")]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task A_pass_says_which_count_of_the_story_it_lacks(string count, string clause)
    {
        var text = $$"""
            step = [{ wait = "steady" }, { do = "tasks force task(web-0,web-1) LOST" }]
            failed = { {{count}} }
            cluster.mesos.agent_count = 1
            """;

        var result = await HandRun.PlayAsync(text, Three.ToTraits(PlacingFlaw.None, 1));

        Assert.Equal(Verdict.Pass, result.Verdict);
        Assert.Equal(clause, string.Concat(result.Unverified).Replace("that it survives ", ""));
    }

    [Theory]
    [InlineData("failed.agent = 2", "did you mean")]
    [InlineData("failed.agents = 0", "agents")]
    [InlineData("failed = 2", "table")]
    public void A_wrong_count_is_refused(string line, string hint)
    {
        var text = $"step = [{{ wait = 'steady' }}]\n{line}";

        var loaded = ScenarioReader.Read("a.toml", text, ScenarioOverrides.None);

        Assert.Contains(hint, Assert.Single(loaded.Problems));
    }

    [Fact]
    public async Task An_export_of_all_actions_lasts_until_a_kept_fault_has_fired()
    {
        const string Faults = """
            [[cluster.fault]]
            fault = "agent.gone-by-operator"
            target = "task(web-0)"
            at = "200s"
            [[cluster.fault]]
            fault = "master.failover"
            at = "210s"
            """;
        var run = new HandRun(Three.ToTraits(PlacingFlaw.None, 1), OptionsOf("20s", Faults));
        run.Act("tasks kill task(web-2)", 240);
        run.Act("tasks kill task(web-1)", 30);

        var result = await HandRun.PlayAsync(run.Export(), Three.ToTraits(PlacingFlaw.None, 2));

        Assert.Contains("master.failover", result.Framework.Faults);
    }
}
