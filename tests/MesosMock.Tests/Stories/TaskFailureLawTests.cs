namespace MesosMock.Tests.Stories;

/// <summary>However tasks were made to fail while their agents stayed, the export is red with a bug
/// that needs two of them to fail together, and green without it.</summary>
public sealed class TaskFailureLawTests
{
    private static readonly string[] OfOneAgent =
    [
        "tasks force task({A1},{A2}) LOST",
        "tasks force task({A1}) task({A2}) LOST --rate 2/s",
        "tasks force task({A1},{A2}) KILLED --after 1s",
        "tasks force task(agent={A}) LOST",
        "tasks force agent({A}) LOST",
        "tasks kill task({A1},{A2})",
        "tasks kill task(agent={A}) --mode 2",
        "tasks crash task(agent={A}) --mode one",
        "tasks crash task(agent={A})",
        "tasks force task({A1}) LOST; tasks force task({A2}) LOST",
        "tasks kill task({A2}); tasks kill task({A1})",
        "tasks force task({A1}) LOST; agents gone agent({A})",
        "tasks force task({A1},{A2}) LOST; tasks kill task({B1})",
        "[[cluster.executor_rule]]\nmatch = 'task(*)'\ncrash_after = '35s'",
    ];

    private static readonly string[] OfSeveralAgents =
    [
        "tasks force task({A1},{A2},{B1}) LOST",
        "tasks force task({A1}) LOST; tasks force task({B1}) LOST",
        "tasks force task({B1}) LOST; agents gone agent({A})",
        "agents gone agent({A}); tasks force task({B1}) LOST",
        "tasks force all LOST",
        "tasks force task(state=RUNNING) LOST --mode 2",
        "tasks force task(web-*,job-*) LOST",
        "tasks kill task(agent={A}) task(agent={B})",
        "tasks crash task(state=RUNNING)",
    ];

    public static TheoryData<string> Failures => [.. OfOneAgent, .. OfSeveralAgents];

    [Fact]
    public Task The_export_of_two_lost_tasks_is_red_only_with_the_bug() =>
        new JointFailureLaw(OfOneAgent[0]).AssertAsync(seeds: 2);

    [Theory]
    [MemberData(nameof(Failures))]
    [Trait(Tier.Name, Tier.Verdicts)]
    public Task The_export_of_any_failure_of_tasks_is_red_only_with_the_bug(string failure) =>
        new JointFailureLaw(failure)
        {
            HitsSeveralAgents = OfSeveralAgents.Contains(failure),
            MayHitRetry = failure.Contains("; agents") || failure.Contains("executor_rule"),
        }.AssertAsync(seeds: 4);

    [Theory]
    [InlineData("tasks kill task({A1},{A2})", false)]
    [InlineData("tasks force task(agent={A}) LOST", false)]
    [InlineData("tasks crash task({A1})", false)]
    [InlineData("tasks force task({A1}) LOST; tasks kill task({A2})", false)]
    [InlineData("tasks force task({A1}) LOST; tasks kill task({B1})", true)]
    [InlineData("tasks force task(state=RUNNING) LOST --mode 2", true)]
    [Trait(Tier.Name, Tier.Verdicts)]
    public Task The_export_of_unlike_services_is_red_only_with_the_bug(string line, bool isWide) =>
        new JointFailureLaw(line) { HasUnlikeServices = true, HitsSeveralAgents = isWide }
            .AssertAsync(seeds: 4);

    [Theory]
    [InlineData("tasks force task(web-*,job-*) LOST")]
    [InlineData("tasks crash task(state=RUNNING)")]
    [Trait(Tier.Name, Tier.Verdicts)]
    public Task The_export_of_a_group_demands_only_its_blamed_job(string failure) =>
        new JointFailureLaw(failure) { HitsSeveralAgents = true }.AssertAsync(seeds: 1, first: 116);

    [Theory]
    [InlineData("tasks force task({A1},{A2}) LOST")]
    [InlineData("agents kill agent({A}) --detect 1s")]
    [InlineData("fault add agent.gone-by-operator --at 2s")]
    [InlineData("ratio set agent_gone=0.3 agent_interval=3s; ratio reset")]
    [InlineData("[[cluster.fault]]\nfault = 'agent.gone-by-operator'\nat = '36s'; "
        + "offers withhold agent({Z})")]
    [Trait(Tier.Name, Tier.Verdicts)]
    public Task The_export_of_all_actions_is_red_only_with_the_bug(string failure) =>
        new JointFailureLaw(failure) { ExportsAllActions = true }.AssertAsync(seeds: 4);

    [Theory]
    [InlineData("ratio set task_lost=0.3 --for 30s")]
    [InlineData("tasks crash-loop task({A1},{A2}) --for 20s")]
    [Trait(Tier.Name, Tier.Verdicts)]
    public Task The_export_of_single_failures_says_if_it_may_pass_with_the_bug(string failure) =>
        new JointFailureLaw(failure) { HitsSeveralAgents = true, LeavesCountsToChance = true }
            .AssertAsync(seeds: 4);

    [Fact]
    public void The_law_has_each_action_that_ends_tasks()
    {
        var lines = ActionCatalogue.Infos.Select(info => $"{info.Name} all {info.Example}");

        var ending = lines.Select(ActionLines.Parse).OfType<ParsedAction>()
            .Where(action => action.EndsTasks);

        var tried = OfOneAgent.Where(line => line[0] != '[')
            .Select(line => string.Join(' ', line.Split(' ')[..2]));
        Assert.Equal(ending.Select(one => one.Action.Info.Name).ToHashSet(), tried.ToHashSet());
    }
}
