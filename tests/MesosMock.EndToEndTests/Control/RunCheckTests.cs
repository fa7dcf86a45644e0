using System.Text.Json.Nodes;

namespace MesosMock.EndToEndTests.Control;

/// <summary>The verdicts of <c>run_check</c>. The checks wait for time limits in real time, so each
/// test plays both of its cases at once.</summary>
[Trait(Tier.Name, Tier.Native)]
public sealed class RunCheckTests
{
    private static readonly string[] NoRelaunch = ["--bug", "no-relaunch"];

    [LinuxFact(Linux.Processes)]
    public async Task A_grading_check_injects_nothing_until_the_configured_replicas_are_running()
    {
        var answers = await Task.WhenAll(
            RunAsync("task-failed", "replicas = 8"),
            RunAsync("task-failed", "replicas = 9, timeout = '4s'"));

        AssertVerdicts(answers, "pass", "unclear");
        Assert.DoesNotContain("tasks force", $"{answers[1]["report"]}");
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_grading_check_fails_if_lost_tasks_are_not_back_by_the_configured_timeout()
    {
        var answers = await Task.WhenAll(
            RunAsync("away-reconcile-cut", "replicas = 8, timeout = '2m'"),
            RunAsync("away-reconcile-cut", "replicas = 8, timeout = '4s'", NoRelaunch));

        AssertVerdicts(answers, "pass", "fail");
    }

    [LinuxFact(Linux.Processes)]
    public async Task A_grading_check_fails_if_no_relaunch_follows_a_configured_unreachable_wait()
    {
        const string Stated = "replicas = 8, timeout = '4s'";

        var answers = await Task.WhenAll(
            RunAsync("agent-dies", Stated, NoRelaunch),
            RunAsync("agent-dies", $"{Stated}, unreachable_wait = '1s'", NoRelaunch));

        AssertVerdicts(answers, "unclear", "fail");
    }

    [LinuxFact(Linux.Processes)]
    public async Task With_a_health_expression_grading_requires_a_finished_task_to_be_replaced()
    {
        const string Stated = "healthy = 'count(task(state=RUNNING)) >= 8'";

        var answers = await Task.WhenAll(
            RunAsync("task-finished", Stated),
            RunAsync("task-finished", $"{Stated}, timeout = '4s'", NoRelaunch));

        AssertVerdicts(answers, "pass", "fail");
    }

    private static async Task<JsonNode> RunAsync(string check, string stated, params string[] bug)
    {
        await using var mock = await DrivenMock.StartAsync(
            $"framework = {{ calm_time = '1s', {stated} }}",
            ["--like-mesos", "--config", "-", .. DrivenMock.Demo, .. bug]);
        return await mock.AskAsync("checks/run", new() { ["check"] = check });
    }

    private static void AssertVerdicts(JsonNode[] answers, params string[] expected) => Assert.True(
        answers.Select(answer => $"{answer["verdict"]}").SequenceEqual(expected),
        string.Join('\n', answers.Select(answer => answer["error"] ?? answer)));
}
