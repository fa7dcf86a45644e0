namespace MesosMock.Tests.Stories;

/// <summary>However tasks were made to fail while their agents stayed, the export is no plain pass
/// with a bug that needs two of them to fail together, and never red without it.</summary>
[LongTests]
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

    [SampledTheory(0, VerdictCases = 2)]
    [MemberData(nameof(Failures))]
    public Task The_export_of_any_failure_of_tasks_is_red_only_with_the_bug(string failure) =>
        AssertLawAsync(LawOf(failure), IsOneAction(failure) ? 0.75 : 0.5);

    [SampledTheory(0, VerdictCases = 1)]
    [InlineData("tasks kill task({A1},{A2})", false)]
    [InlineData("tasks force task(agent={A}) LOST", false)]
    [InlineData("tasks crash task({A1})", false)]
    [InlineData("tasks force task(state=RUNNING) LOST --mode 2", true)]
    public Task The_export_of_unlike_services_is_red_only_with_the_bug(string line, bool isWide) =>
        AssertLawAsync(new(line) { HasUnlikeServices = true, HitsSeveralAgents = isWide });

    [SampledTheory(0, VerdictCases = 1)]
    [InlineData("tasks force task({A1},{A2}) LOST")]
    [InlineData("agents kill agent({A}) --detect 1s")]
    [InlineData("fault add agent.gone-by-operator --at 2s")]
    [InlineData("ratio set agent_gone=0.3 agent_interval=3s; ratio reset")]
    [InlineData("[[cluster.fault]]\nfault = 'agent.gone-by-operator'\nat = '36s'; "
        + "offers withhold agent({Z})")]
    public Task The_export_of_all_actions_is_red_only_with_the_bug(string failure) =>
        AssertLawAsync(new(failure) { ExportsAllActions = true });

    [SampledTheory(0, VerdictCases = 1)]
    [InlineData("ratio set task_lost=0.3 --for 30s")]
    [InlineData("tasks crash-loop task({A1},{A2}) --for 20s")]
    public Task The_export_of_single_failures_says_if_it_may_pass_with_the_bug(string failure) =>
        AssertLawAsync(new(failure) { HitsSeveralAgents = true }, rightMin: 0.5);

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

    internal static JointFailureLaw LawOf(string failure) =>
        new(failure) { HitsSeveralAgents = OfSeveralAgents.Contains(failure) };

    /// <summary>No step puts the tasks of two actions on one agent. So with such a bug, half of the
    /// results may only say what they have not verified.</summary>
    private static bool IsOneAction(string failure) => !failure.Contains(';');

    private static async Task AssertLawAsync(JointFailureLaw law, double rightMin = 0.75) =>
        (await law.PlayAsync(seeds: 4)).AssertLaw(rightMin);
}
