using System.Text.RegularExpressions;
using MesosMock.Protocol.V1;
using MesosMock.Tests.Grading;
using static MesosMock.Tests.Stories.PlacingDesign;

namespace MesosMock.Tests.Stories;

/// <summary>An export brings about that two tasks share an agent, in a cluster with room to spread
/// them. A seed draws the work, the use of offers, the bug and the moment.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class SharedAgentLawTests
{
    [SampledTheory(0, VerdictCases = 1)]
    [InlineData(1, 6, 1)]
    [InlineData(7, 90, 0.95)]
    public async Task An_export_is_red_only_with_the_bug(int first, int count, double rightMin) =>
        (await PlayAsync(first, count)).AssertLaw(rightMin);

    [Fact]
    public async Task An_export_cannot_pass_if_the_framework_lets_no_tasks_share_an_agent()
    {
        var design = new PlacingDesign(Placing.OneAtATime, Services: 3, Stages: []);
        var text = Export(design, PlacingFlaw.RetriesOneTaskOfAnAgent, "20s", 20, earlier: null)!;
        var spread = design with { Placing = Placing.OneForEachAgent };

        var mended = await HandRun.PlayAsync(text, spread.ToTraits(PlacingFlaw.None, 1));
        var broken =
            await HandRun.PlayAsync(text, spread.ToTraits(PlacingFlaw.SendsNoReviveAtFailure, 1));

        Assert.Equal(Verdict.Unclear, mended.Verdict);
        Assert.StartsWith("no agent ran two tasks at step 3;", mended.AbortReason);
        Assert.Equal(Verdict.Fail, broken.Verdict);
    }

    [Fact]
    public async Task A_fix_that_spreads_jobs_passes_once_the_placement_is_deleted_as_advised()
    {
        var design = new PlacingDesign(Placing.OneAtATime, Services: 0, Stages: [3]);
        var text = Export(design, PlacingFlaw.RetriesOneTaskOfAnAgent, "20s", 8, earlier: null)!;
        var fix = (design with { Placing = Placing.OneForEachAgent }).ToTraits(PlacingFlaw.None, 1);

        var before = await HandRun.PlayAsync(text, fix);
        var after = await HandRun.PlayAsync(Regex.Replace(text, ", placement = {.*?}", ""), fix);

        Assert.Contains("delete placement", Describe(before));
        Assert.Equal((Verdict.Unclear, Verdict.Pass), (before.Verdict, after.Verdict));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task A_step_for_several_tasks_cannot_pass_with_only_one()
    {
        const string Text = """
            step = [
              { wait = "steady" },
              { do = "agents kill task(web-0) --detect 1s", together = 2 },
              { expect = "steady" },
            ]
            cluster.mesos.agent_count = 3
            """;
        var design = new PlacingDesign(Placing.OneAtATime, Services: 1, Stages: []);

        var result = await HandRun.PlayAsync(Text, design.ToTraits(PlacingFlaw.None, 1));

        Assert.Equal(Verdict.Unclear, result.Verdict);
        Assert.StartsWith("no two tasks ran at step 2", result.AbortReason);
    }

    [Fact]
    public async Task A_placement_holds_in_each_round_of_a_repeat()
    {
        const string Text = """
            step = [
              { wait = "steady" },
              { repeat = 4, step = [
                { do = "agents gone task(web-0)", together = 2, placement.agents = ["S0"] },
                { expect = "steady", within = "60s" },
              ] },
            ]
            cluster.mesos.agent_count = 20
            """;
        var design = new PlacingDesign(Placing.OneAtATime, Services: 2, Stages: []);

        var result = await HandRun.PlayAsync(Text, design.ToTraits(PlacingFlaw.None, 1));

        Assert.True(result.Verdict == Verdict.Pass, Describe(result));
    }

    [Fact]
    public async Task A_step_for_two_agents_moves_no_task_and_cannot_pass_if_one_has_all()
    {
        const string Text = """
            step = [
              { wait = "steady" },
              { do = "agents gone task(web-0)", together = [2, 1], placement.agents = ["S0"] },
              { expect = "steady", within = "60s" },
            ]
            cluster.mesos.agent_count = 3
            """;
        var design = new PlacingDesign(Placing.OnHeldOffers, Services: 3, Stages: []);

        var result = await HandRun.PlayAsync(Text, design.ToTraits(PlacingFlaw.None, 1));

        Assert.Equal("no two agents ran tasks at step 2", result.Miss);
        Assert.Single(result.Steps[1].Facts);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task Jobs_that_begin_after_the_stated_replicas_are_no_surplus()
    {
        const string Text = """
            step = [
              { wait = "steady" },
              { after = "5s", do = "tasks force task(web-0) FAILED" },
              { expect = "steady" },
            ]
            framework.replicas = 2
            cluster.like_mesos = true
            cluster.task_rule = [{ match = "task(job-*)", run_for = "20s" }]
            """;
        var design = new PlacingDesign(Placing.OneAtATime, Services: 2, [Endless]);

        var result = await HandRun.PlayAsync(Text, design.ToTraits(PlacingFlaw.None, 1));

        Assert.Equal(Verdict.Pass, result.Verdict);
    }

    [Fact]
    public async Task A_scenario_that_ends_before_its_placement_offers_all_agents_again()
    {
        const string Text = """
            step = [
              { wait = "count(task(agent=S0)) == 1" },
              { do = "agents kill agent(S9)" },
              { do = "agents kill agent(S0)", together = 2, placement.agents = ["S0"] },
            ]
            cluster.mesos.agent_count = 3
            """;
        var scenario = ScenarioReader.Read("a.toml", Text, ScenarioOverrides.None).Scenario!;
        var design = new PlacingDesign(Placing.OneForEachAgent, Services: 3, Stages: []);
        var runner = new SimulatedRunner(scenario.Server, design.ToTraits(PlacingFlaw.None, 1));

        var result = await runner.PlayAsync(scenario, default);
        runner.Wait(10);

        Assert.Equal(Verdict.Unclear, result.Verdict);
        Assert.Equal(3, runner.Cluster.Count(Selector.Of("task(*)")));
    }

    [Fact]
    public void A_disconnection_beside_services_waits_for_the_stage_and_not_for_each_job()
    {
        var design = new PlacingDesign(Placing.AllAtOnce, Services: 1, [6, Endless]);
        var run = new HandRun(design.ToTraits(PlacingFlaw.None, 1), OptionsOf("20s"), 120);

        var story = run.Act("frameworks disconnect all", 30);

        Assert.Contains("\"count(task(state=FINISHED)) >= 6\"", run.Export(story.Sequence));
    }

    internal static async Task<LawTally> PlayAsync(int first, int count)
    {
        var tally = new LawTally();
        var played = 0;
        foreach (var seed in Enumerable.Range(first, count))
        {
            var random = new Random(seed);
            var placing = Draw(Placing.OneAtATime, Placing.AllAtOnce, Placing.OnHeldOffers);
            int[] stages = [random.Next(7, 20), random.Next(2, 6)];
            var design = Draw<PlacingDesign>(
                new(placing, random.Next(2, 6), []),
                new(placing, random.Next(1, 4), [Endless]),
                new(placing, random.Next(1, 4), stages),
                new(placing, 0, [Endless]),
                new(placing, 0, stages));

            // A held offer, or the offer after a job's end, makes up for a REVIVE.
            var needsRevive = placing != Placing.OnHeldOffers && design.Stages is [];
            var flaws = Enum.GetValues<PlacingFlaw>()[1..^1];
            var flaw = Draw(needsRevive ? flaws : flaws[..^1]);
            var earlier = design.Services > 0 ? Draw(null, "tasks force task(web-0) FAILED") : null;
            var from = design.Stages.Length == 2 ? stages[0] * 6 : random.Next(3, 90);
            var text = Export(design, flaw, Draw("20s", "20s +- 6s"), from, earlier);
            if (text is null)
            {
                continue;
            }

            played++;
            foreach (var other in Enumerable.Range(seed * 1000, 2))
            {
                tally.Add(
                    await HandRun.PlayAsync(text, design.ToTraits(flaw, other)),
                    await HandRun.PlayAsync(text, design.ToTraits(PlacingFlaw.None, other)),
                    $"seed {seed}, {placing}, {design.Services} services, {flaw}\n{text}");
            }

            T Draw<T>(params T[] choices) => choices[random.Next(choices.Length)];
        }

        Assert.InRange(played, count * 2 / 3, count);
        return tally;
    }

    private static string Describe(ScenarioResult result) =>
        $"{result.Verdict} ({LiveReplay.Conclude(result).Sentence})";

    /// <summary>Exports the first run in which a killed agent with several tasks shows the bug.
    /// </summary>
    private static string? Export(
        PlacingDesign design, PlacingFlaw flaw, string runTime, int from, string? earlier)
    {
        var options = OptionsOf(runTime);
        var runs = Enumerable.Range(from, 15).Select(Break);
        return runs.FirstOrDefault(DrawnLoop.IsRed)?.ExportFailed();

        HandRun Break(int seed)
        {
            var run = new HandRun(design.ToTraits(flaw, seed), options, from);
            run.Runner.ShowsProcess = true;
            if (design is { Services: > 0, Stages: [_, _] })
            {
                // A framework that stays after its last job looks like a queue that has stopped.
                run.Act("expect set apps.*.constant_flow=false", 0);
            }

            if (earlier is not null)
            {
                run.Act(earlier, 20);
            }

            for (var i = 0; i < 10 && FindShared(run) is null; i++)
            {
                run.Wait(4);
            }

            if (FindShared(run) is { } agent)
            {
                run.Act($"agents kill agent:{agent.Id.Value} --detect 1s", 80);
            }

            return run;
        }
    }

    private static Agent? FindShared(HandRun run) => run.Cluster.Simulator.AgentTable.All
        .FirstOrDefault(agent => agent.Tasks.Count(task => task.State == TaskState.Running) > 1);
}
