namespace MesosMock.Tests.Stories;

/// <summary>However agents were made to fail, the export is red with a bug that needs two tasks to
/// fail together, and green without it.</summary>
public sealed class AgentFailureLawTests
{
    private const string Configured = "[[cluster.fault]]";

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

    [Fact]
    public Task A_pass_says_that_no_replacement_went_to_a_failed_agent_as_in_the_story() =>
        new JointFailureLaw(Find("mass-loss"))
        {
            HitsSeveralAgents = true,
            LeavesCountsToChance = true,
        }.AssertAsync(seeds: 1, first: 106);

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public Task The_export_of_a_launch_on_a_failed_agent_is_red_only_with_the_bug() =>
        new JointFailureLaw("agents kill agent({B}) --detect 40s").AssertAsync(seeds: 4);

    private static Task AssertLawAsync(string failure, int seeds, int first = 1) =>
        new JointFailureLaw(failure) { HitsSeveralAgents = OfSeveralAgents.Contains(failure) }
            .AssertAsync(seeds, first);

    private static string Find(string part) =>
        OfSeveralAgents.Concat(OfOneAgent).Single(failure => failure.Contains(part));
}
