namespace MesosMock.Tests.Stories;

/// <summary>However agents were made to fail, the export is no plain pass with a bug that needs two
/// tasks to fail together, and never red without it.</summary>
[LongTests]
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

    [SampledTheory(0, VerdictCases = 2)]
    [MemberData(nameof(Failures))]
    public async Task The_export_of_any_failure_of_agents_is_red_only_with_the_bug(
        string failure) =>
        (await LawOf(failure).PlayAsync(seeds: 4))
            .AssertLaw(rightMin: failure == OfSeveralAgents[0] ? 1 : 0.75);

    [Fact]
    public void The_law_has_each_action_and_fault_that_fails_agents()
    {
        var actions = ActionCatalogue.Infos.Where(one => one.FailsAgents).Select(one => one.Name);
        var faults = FaultCatalogue.All.Where(one => one.FailsAgents).Select(one => one.Id);

        var lines = string.Join('\n', OfOneAgent.Concat(OfSeveralAgents));

        Assert.All(actions.Concat(faults), name => Assert.Contains(name, lines));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public async Task The_export_of_a_launch_on_a_failed_agent_is_no_plain_pass_with_the_bug() =>
        (await LawOf("agents kill agent({B}) --detect 40s").PlayAsync(seeds: 4))
            .AssertLaw(rightMin: 0.5);

    internal static JointFailureLaw LawOf(string failure) =>
        new(failure) { HitsSeveralAgents = OfSeveralAgents.Contains(failure) };
}
