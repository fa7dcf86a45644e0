using MesosMock.Protocol.V1;
using MesosMock.Tests.Grading;
using static MesosMock.Tests.Stories.PlacingDesign;

namespace MesosMock.Tests.Stories;

/// <summary>However agents were made to fail, the export is red with a bug that needs two tasks to
/// fail together, and green without it.</summary>
public sealed class AgentFailureLawTests
{
    private const string Configured = "[[cluster.fault]]";

    // {A} is the fullest agent, {B} the next one, and {Z} an empty one.
    private static readonly string[] OfOneAgent =
    [
        "agents partition agent({A}) --detect 1s --return-after 20s",
        "agents restart agent({A})",
        "agents new-id agent({A})",
        "agents gone agent({A})",
        "agents drain agent({A})",
        "agents remove agent({A})",
        "agents reconfigure agent({A}) --new-id",
        "agents maintenance agent({A}) --in 1s --for 10s",
        "agents kill agent({A},{Z}) --detect 1s",
        "agents kill agent({A}*) --detect 1s",
        "agents kill all --mode one --detect 1s",
        "agents deactivate agent({A}); agents kill agent({A}) --detect 1s",
        "agents kill agent({A}) --detect 1s; agents gone agent({A})",
        "fault add agent.partition-return --target agent({A}) detect=1s return_after=20s",
        "fault add agent.return-new-id --target agent({A}) return_after=2s",
        "fault add agent.restart --target agent({A})",
        "fault add agent.gone-by-operator",
        "fault add agent.gone-by-operator --target agent({A}) --at 2s",
        "fault add agent.gone-by-operator --armed=false; fault fire 1",
        "fault add agent.partition-return --every 2s --max 1 detect=1s return_after=never; undo",
        "tasks crash task(agent={A}) --mode one",
        "agents kill agent({A}) --detect 60s; fault add agent.gone-by-operator target=agent({A})",
        $"{Configured}\nfault = 'agent.gone-by-operator'\nat = '32s'",
        $"{Configured}\nfault = 'agent.gone-by-operator'\narmed = false; fault fire 1",
        "fault add agent.gone-by-operator --armed=false; wait; fault fire 1",
    ];

    private static readonly string[] OfSeveralAgents =
    [
        "agents kill agent({A},{B}) --detect 1s",
        "agents kill agent({A}*,{B}*,{Z}*) --detect 1s",
        "agents kill all --mode 50% --detect 1s",
        "agents partition all --detect 1s --return-after 10s",
        "agents partition agent({A},{B}) --detect 1s; agents heal agent({A},{B})",
        "agents partition agent({A},{B}) --detect 1s; agents heal agent({A})",
        "agents kill agent({A}) --detect 8s; agents kill agent({B}) --detect 4s",
        "agents kill agent({B}) --detect 8s; agents kill agent({A}) --detect 4s",
        "agents gone agent({B}); agents gone agent({A})",
        "ratio set agent_gone=0.3 --for 70s",
        "fault add agent.gone-by-operator --every 1s --max 3",
        "fault add agents.mass-loss percent=0.5 rate=0.1s return=never",
        $"{Configured}\nfault = 'agent.gone-by-operator'\nat = '32s'\nmode = '3'",
    ];

    public static TheoryData<string> Failures => [.. OfSeveralAgents, .. OfOneAgent];

    public static TheoryData<string, int> RareStories => new()
    {
        // The story has told of a task that was hit by chance.
        { Find("heal agent({A},{B})"), 25 },
        { Find("agent.restart"), 115 },

        // The first step takes or spreads the pair of the second.
        { Find("agents gone agent({B})"), 101 },
        { Find("agents gone agent({B})"), 122 },
        { Find("agent({A}) --detect 8s"), 125 },
        { Find("--detect 60s"), 101 },
        { Find("--every 1s"), 215 },

        // A moved job is dropped, and [told] has a return.
        { Find("heal agent({A})"), 202 },

        // The verdict names a task other than the open ones.
        { Find("--every 1s"), 123 },
        { Find("return_after=20s"), 102 },
    };

    [Fact]
    public Task The_export_of_two_killed_agents_is_red_only_with_the_bug() =>
        AssertLawAsync(OfSeveralAgents[0], seeds: 4);

    [Theory]
    [MemberData(nameof(Failures))]
    [Trait(Tier.Name, Tier.Verdicts)]
    public Task The_export_of_any_failure_of_agents_is_red_only_with_the_bug(string failure) =>
        AssertLawAsync(failure, seeds: 4);

    [Fact]
    public void The_law_has_each_action_and_fault_that_fails_agents()
    {
        var actions = ActionCatalogue.Infos.Where(one => one.FailsAgents).Select(one => one.Name);
        var faults = FaultCatalogue.All.Where(one => one.FailsAgents).Select(one => one.Id);

        var lines = string.Join('\n', OfOneAgent.Concat(OfSeveralAgents));

        Assert.All(actions.Concat(faults), name => Assert.Contains(name, lines));
    }

    [Theory]
    [MemberData(nameof(RareStories))]
    [Trait(Tier.Name, Tier.Verdicts)]
    public Task The_export_of_a_rare_story_is_red_only_with_the_bug(string failure, int seed) =>
        AssertLawAsync(failure, seeds: 1, first: seed);

    private static async Task AssertLawAsync(string failure, int seeds, int first = 1)
    {
        List<string> broken = [];
        var played = 0;
        foreach (var seed in Enumerable.Range(first, seeds))
        {
            var random = new Random((seed * 1000) + failure.Length);
            var placing = Draw(Placing.OneAtATime, Placing.AllAtOnce, Placing.OnHeldOffers);
            var design = Draw<PlacingDesign>(
                new(placing, random.Next(2, 4), []),
                new(placing, random.Next(3, 6), []),
                new(placing, random.Next(1, 4), [Endless]),
                new(placing, 0, [Endless]),
                new(placing, 0, [3, 4]));
            var flaw = OfSeveralAgents.Contains(failure) && seed % 2 == 0
                ? PlacingFlaw.RetriesTasksOfOneAgent
                : PlacingFlaw.RetriesOneTaskOfAnAgent;
            var runs = Enumerable.Range(seed * 100, 30)
                .Select(other => Break(design, flaw, other, failure));
            if (runs.OfType<HandRun>().FirstOrDefault(DrawnLoop.IsRed) is not { } run)
            {
                continue;
            }

            played++;
            var text = run.ExportFailed();
            foreach (var other in Enumerable.Range(seed * 1000, 3))
            {
                var before = await HandRun.PlayAsync(text, TraitsOf(design, failure, flaw, other));
                var mended = TraitsOf(design, failure, PlacingFlaw.None, other);
                var after = await HandRun.PlayAsync(text, mended);

                // A job that had to be moved has had one more try.
                var mayBeRetryLimit = flaw == PlacingFlaw.RetriesTasksOfOneAgent
                    && before is { Verdict: Verdict.Unclear, AbortReason: { } reason }
                    && reason.EndsWith("more often than in the story", StringComparison.Ordinal);
                var isCaught = before.Verdict == Verdict.Fail || mayBeRetryLimit;
                if (!isCaught || after.Verdict != Verdict.Pass)
                {
                    broken.Add($"seed {seed}, {placing}, {design.Services} services, {flaw}: "
                        + $"unchanged {Describe(before)}; mended {Describe(after)}\n{text}");
                }
            }

            T Draw<T>(params T[] choices) => choices[random.Next(choices.Length)];
        }

        Assert.True(broken is [], string.Join('\n', broken));
        Assert.InRange(played, 1, seeds);
    }

    // Only a framework without checkpointing loses tasks at a restart.
    private static FrameworkTraits TraitsOf(
        PlacingDesign design, string failure, PlacingFlaw flaw, int seed) =>
        (design with { SharesExecutors = failure.Contains("crash") }).ToTraits(flaw, seed) with
        {
            Bug = failure.Contains("restart") ? Bug.IgnoresLossByRestart : Bug.None,
        };

    private static string Find(string part) =>
        OfSeveralAgents.Concat(OfOneAgent).Single(failure => failure.Contains(part));

    private static string Describe(ScenarioResult result) =>
        $"{result.Verdict} ({LiveReplay.Conclude(result).Sentence})";

    /// <returns>Null if the tasks are placed so that the bug cannot show.</returns>
    private static HandRun? Break(PlacingDesign design, PlacingFlaw flaw, int seed, string failure)
    {
        var isConfigured = failure.StartsWith(Configured, StringComparison.Ordinal);
        var options = OptionsOf("20s", isConfigured ? failure.Split("; ")[0] : "");
        var run = new HandRun(TraitsOf(design, failure, flaw, seed), options, seconds: 30);
        run.Runner.ShowsProcess = true;
        var agents = run.Cluster.Simulator.AgentTable.All.OrderByDescending(CountRunning).ToList();
        if (flaw == PlacingFlaw.RetriesOneTaskOfAnAgent && CountRunning(agents[0]) < 2)
        {
            return null;
        }

        var lines = failure.Replace("{A}", SelectorMatcher.ShortIdOf(agents[0]))
            .Replace("{B}", SelectorMatcher.ShortIdOf(agents[1]))
            .Replace("{Z}", SelectorMatcher.ShortIdOf(agents[^1]));
        foreach (var line in lines.Split("; ").Skip(isConfigured ? 1 : 0))
        {
            if (line == "wait")
            {
                run.Wait(84);
            }
            else
            {
                run.Act(line, 4);
            }
        }

        run.Wait(170);
        return run;
    }

    private static int CountRunning(Agent agent) =>
        agent.Tasks.Count(task => task.State == TaskState.Running);
}
