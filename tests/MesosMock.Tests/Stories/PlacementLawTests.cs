using MesosMock.Protocol.V1;
using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Stories;

/// <summary>The export of an agent's failure gives the same result wherever the framework places
/// its tasks. Each run takes a random offer of each event.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class PlacementLawTests
{
    public enum Flaw
    {
        ForgetsOneWork,
        ForgetsAll,
        RemembersOneFailure,
        ReplacesOneTaskOfAnAgent,
        CrashesAtSecondFailure,
    }

    public static TheoryData<Flaw> Flaws => [.. Enum.GetValues<Flaw>()];

    [SampledTheory(1)]
    [MemberData(nameof(Flaws))]
    [Trait(Tier.Name, Tier.Fast)]
    public Task An_export_of_a_killed_agent_is_red_only_with_the_bug_in_a_few_runs(Flaw flaw) =>
        AssertLawAsync(flaw, agents: 2, runs: 4);

    [SampledTheory(0, VerdictCases = 1)]
    [MemberData(nameof(Flaws))]
    public Task An_export_of_a_killed_agent_is_red_only_with_the_bug_in_twenty_runs(Flaw flaw) =>
        AssertLawAsync(flaw, agents: 3, runs: 20);

    [Fact]
    public async Task An_export_hits_the_replacement_of_an_earlier_failure_on_any_agent()
    {
        var run = StartWithSharedAgent(flaw: null, agents: 2, "tasks force task(work-1) KILLED");
        var story = run.Act("agents kill task(work-1) --detect 1s", 30);

        var text = run.Export(story.Sequence);

        Assert.Contains("work-1 = [\"KILLED\", \"UNREACHABLE\"]", text);
        foreach (var seed in Enumerable.Range(100, 6))
        {
            var result = await HandRun.PlayAsync(text, TraitsOf(flaw: null, seed));
            Assert.True(result.Verdict == Verdict.Pass, LiveReplay.Conclude(result).Sentence);
        }
    }

    [Fact]
    public void A_failed_story_names_only_the_task_of_its_agent_that_is_still_missing()
    {
        var run = StartWithSharedAgent(Flaw.ForgetsOneWork, agents: 2);

        var story = run.Act("agents kill task(work-1) --detect 1s", 80);

        Assert.Equal(Verdict.Fail, story.Verdict);
        Assert.Matches("^1 task still missing .*: work-1$", story.End);
    }

    [Fact]
    public async Task A_step_hits_more_agents_for_spread_tasks_and_says_so()
    {
        const string Text = """
            step = [
              { wait = "steady", within = "60s" },
              { do = "agents kill task(work-0) --detect 1s", together = 3 },
              { expect = "steady", within = "60s" },
            ]
            cluster.mesos.agent_count = 3
            """;

        var result = await HandRun.PlayAsync(Text, Bug.None);

        Assert.Equal(Verdict.Pass, result.Verdict);
        Assert.Contains(
            "the tasks were spread, so it hit 3 agents, and added 2", result.Steps[1].Details);
        Assert.Contains("none had two", Assert.Single(result.Unverified));
    }

    [Theory]
    [InlineData("do = 'master failover', together = 2", "needs one failure of agents")]
    [InlineData("do = ['agents kill all', 'heal'], together = 2", "needs one failure of agents")]
    [InlineData("do = 'agents kill agent({agent})', together = 0", "together")]
    [InlineData("do = 'agents kill all --mode one', together = 2", "needs --mode all")]
    [InlineData("do = 'fault add agent.restart', together = 2", "needs --mode all")]
    [InlineData("do = 'fault add agent.restart --at 1s', together = 2", "needs one failure")]
    [InlineData("do = 'agents kill all', together = [0, 0]", "needs 1 to")]
    [InlineData("do = 'agents kill all', together = [2, 'many']", "together")]
    [InlineData("do = 'tasks force all RUNNING', together = 2", "needs one failure")]
    [InlineData("do = 'agents kill all', placement.agents = ['S0']", "placement needs together")]
    [InlineData("do = 'agents kill all', together = 2, placement.agents = []", "at least one")]
    [InlineData("do = 'agents kill all', together = 2, placement.agent = ['S0']", "did you mean")]
    [InlineData("do = 'agents kill all', together = 2, placement.from_job = 2", "agents")]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_wrong_number_or_action_for_together_is_refused(string step, string hint)
    {
        var loaded =
            ScenarioReader.Read("a.toml", $"step = [{{ {step} }}]", ScenarioOverrides.None);

        Assert.Contains(hint, Assert.Single(loaded.Problems));
    }

    private static async Task AssertLawAsync(Flaw flaw, int agents, int runs)
    {
        var run = StartWithSharedAgent(flaw, agents);
        run.Act("agents kill task(work-1) --detect 1s", 70);
        var text = run.ExportFailed();

        List<(Verdict, Verdict)> verdicts = [];
        foreach (var seed in Enumerable.Range(100, runs))
        {
            var withBug = await HandRun.PlayAsync(text, TraitsOf(flaw, seed));
            var mended = await HandRun.PlayAsync(text, TraitsOf(flaw: null, seed));
            Assert.True(withBug.Miss is null, withBug.AttemptText);
            verdicts.Add((withBug.Verdict, mended.Verdict));
        }

        Assert.True(
            verdicts.TrueForAll(pair => pair == (Verdict.Fail, Verdict.Pass)),
            $"{string.Join(' ', verdicts)}\n{text}");
    }

    /// <summary>The first run in which work-1 shares its agent with exactly one task.</summary>
    private static HandRun StartWithSharedAgent(Flaw? flaw, int agents, string? earlier = null)
    {
        return Enumerable.Range(1, 50).Select(Start).First(run =>
            run.Cluster.Simulator.Targets.Agents(Selector.Of("task(work-1)"))[0].Tasks.Count == 2);

        HandRun Start(int seed)
        {
            var run = new HandRun(TraitsOf(flaw, seed), agents);
            run.Runner.ShowsProcess = true;
            run.Act("expect set timeout=60s", 0);
            if (earlier is not null)
            {
                run.Act(earlier, 30);
            }

            return run;
        }
    }

    private static FrameworkTraits TraitsOf(Flaw? flaw, int seed)
    {
        HashSet<AgentId?> lostAgents = [];
        var traits = new FrameworkTraits { Placement = new Random(seed), Backoff = _ => 2 };
        return flaw switch
        {
            Flaw.ForgetsOneWork => traits with { ForgottenWork = "work-1" },
            Flaw.ForgetsAll => traits with { FailuresMax = 1 },
            Flaw.RemembersOneFailure => traits with { Bug = Bug.RemembersOneFailure },
            Flaw.ReplacesOneTaskOfAnAgent =>
                traits with { Forgets = status => !lostAgents.Add(status.AgentId) },
            Flaw.CrashesAtSecondFailure => traits with { Bug = Bug.CrashesAtSecondEnd },
            _ => traits,
        };
    }
}
