using MesosMock.Tests.Grading;
using static MesosMock.Tests.Stories.PlacingDesign;

namespace MesosMock.Tests.Stories;

/// <summary>The export of failed agents does no more and no less than its story.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class AgentExportTests
{
    private const string Partition =
        "fault add agent.partition-return --target task(web-0) detect=1s return_after=never";

    private static FrameworkTraits Spreading =>
        new PlacingDesign(Placing.OneForEachAgent, Services: 3, []).ToTraits(PlacingFlaw.None, 1);

    [Theory]
    [InlineData(Partition + " --at 1s; fault heal 1", "--for 9s")]
    [InlineData(Partition + " --at 1s; undo", "--for 9s")]
    [InlineData(Partition + " --armed=false; fault fire 1; fault heal 1", "--for 10s")]
    [InlineData(Partition + " --probability 0.999", "--probability 1")]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_repeated_fault_fires_and_heals_as_its_rule_did(string lines, string option)
    {
        var run = new HandRun(Spreading, OptionsOf("20s"));

        Array.ForEach(lines.Split("; "), line => run.Act(line, 10));

        Assert.Contains(option, run.Export(run.Stories.First(one => one.Told is not []).Sequence));
    }

    [Fact]
    public void A_users_timed_fault_keeps_the_faults_of_the_configuration()
    {
        var options = OptionsOf("20s", "[[cluster.fault]]\nfault = 'kill.lost'");
        var run = new HandRun(Spreading, options);

        var story = run.Act($"{Partition} --at 1s", 30);

        Assert.Contains("fault = \"kill.lost\"", run.Export(story.Sequence));
    }

    [Theory]
    [InlineData(
        "agents kill task(web-0) --detect 60s",
        "fault add agent.gone-by-operator target=task(web-0)")]
    [InlineData("agents restart task(web-0)", "agents gone task(web-0)")]
    public async Task Two_failures_of_the_same_agent_hit_no_other_one(string first, string second)
    {
        var text = $$"""
            step = [
              { wait = "steady" },
              { do = "{{first}}", together = 3, placement.agents = ["S0"] },
              { after = "10s", do = "{{second}} --mode all", together = 3, within = "1s" },
              { expect = "event(UPDATE, state=GONE_BY_OPERATOR) == 3 and event(FAILURE) == 1" },
            ]
            cluster.mesos.agent_count = 3
            """;
        var design = new PlacingDesign(Placing.OneAtATime, Services: 3, Stages: []);

        var result = await HandRun.PlayAsync(text, design.ToTraits(PlacingFlaw.None, 1));

        Assert.True(result.Verdict == Verdict.Pass, LiveReplay.Conclude(result).Sentence);
        Assert.Empty(result.Steps[1].Details);
    }

    [Fact]
    public async Task A_run_does_not_count_if_an_earlier_step_has_taken_the_agent_of_a_later_one()
    {
        var design = new PlacingDesign(Placing.OneAtATime, Services: 1, Stages: []);
        var run = new HandRun(design.ToTraits(PlacingFlaw.None, 1), agents: 3);
        var empty = run.Cluster.Simulator.AgentTable.All.First(agent => agent.Tasks.Count == 0);
        run.Act("agents kill task(web-0) --detect 5s", 1);
        run.Act($"agents kill agent:{empty.Id.Value} --detect 1s", 60);

        var results = await Task.WhenAll(Enumerable.Range(1, 8).Select(
            seed => HandRun.PlayAsync(run.Export(), design.ToTraits(PlacingFlaw.None, seed))));

        Assert.All(results, result => Assert.Equal(Verdict.Pass, result.Verdict));
        var misses = results.SelectMany(result => result.Scenario.Attempts.Misses);
        Assert.Contains(misses, miss => miss.Difference == "step 4 found nothing to hit");
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task A_further_agent_that_is_back_gets_no_later_action_on_the_named_one()
    {
        const string Text = """
            step = [
              { wait = "steady" },
              { do = "agents partition agent(S0)", together = 3 },
              { after = "2s", do = "agents heal agent(S0)" },
              { after = "2s", do = "agents gone agent(S0)" },
              { after = "100s", expect = "event(FAILURE) == 1" },
            ]
            cluster.mesos.agent_count = 3
            """;

        var result = await HandRun.PlayAsync(Text, Spreading);

        Assert.Contains("it hit 3 agents", result.Steps[1].Details[0]);
        Assert.Equal(Verdict.Pass, result.Verdict);
    }
}
