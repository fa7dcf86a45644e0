using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>A condition means what it reads like, or says that it has matched nothing.</summary>
public sealed class ConditionMeaningTests
{
    [Theory]
    [InlineData("count(task(FAILED)) > 0", "task(state=FAILED)")]
    [InlineData("count(task(TASK_LOST)) > 0", "task(state=TASK_LOST)")]
    [InlineData("count(task(name=db and state=FAILED)) > 0", "task(name=db,state=FAILED)")]
    [InlineData("count(task(name=db state=FAILED)) > 0", "task(name=db,state=FAILED)")]
    [InlineData("count(agent(rack=a;state=active)) > 0", "agent(rack=a,state=active)")]
    [InlineData("count(volume(role=db && used=true)) > 0", "volume(role=db,used=true)")]
    [InlineData("copies(task(name==db)) > 1", "task(name=db)")]
    [InlineData("missing(task(RUNNING)) > 0", "task(state=RUNNING)")]
    [InlineData("event(UPDATE, name=db and state=FAILED)", "name=db,state=FAILED")]
    [InlineData("call(KILL, task==db.1)", "task=db.1")]
    public void Plain_syntax_in_a_value_is_refused_with_the_right_spelling(
        string condition, string spelling)
    {
        Assert.False(WaitExpression.TryParse(condition, out _, out var error));

        Assert.Contains(spelling, error);
    }

    [Theory]
    [InlineData("count(task(\"FAILED\")) > 0")]
    [InlineData("count(task(name=FAILED)) > 0")]
    [InlineData("count(task(failed-jobs)) > 0")]
    [InlineData("count(task(name=research and development)) > 0")]
    [InlineData("event(UPDATE, detail=*exit and state=x*)")]
    public void A_name_that_only_looks_like_syntax_is_still_accepted(string condition) =>
        Assert.True(WaitExpression.TryParse(condition, out _, out var error), error);

    [SampledTheory(2)]
    [InlineData("never = 'event(UPDATE, task=work-0, state=FAILED)'", "name=work-0")]
    [InlineData("never = 'event(UPDATE, name=work-0.1, state=LOST)'", "task=work-0.1")]
    [InlineData("never = 'event(UPDATE, name=wrok-0)'", "name=work-0")]
    [InlineData("never = 'call(KILL, framework=flawd)'", "framework=flawed")]
    [InlineData("never = 'count(task(wrok-0)) > 0'", "task(work-0)")]
    [InlineData("never = 'count(task(id=work-0)) > 0'", "name=work-0")]
    [InlineData("never = 'copies(task(wrok-1)) > 1'", "task(work-1)")]
    [InlineData("never = 'count(framework(flawd)) > 1'", "framework(flawed)")]
    [InlineData("expect = 'count(task(wrok-0)) == 0'", "task(work-0)")]
    [InlineData("expect = 'not event(UPDATE, name=wrok-0)'", "name=work-0")]
    public async Task A_selector_that_has_matched_nothing_says_what_was_probably_meant(
        string step, string meant)
    {
        var result = await PlayAsync(step);

        Assert.Equal(Verdict.Pass, result.Verdict);
        Assert.Contains($"did you mean {meant}?", Assert.Single(result.Unverified));
    }

    [Theory]
    [InlineData("never = 'event(UPDATE, name=work-0, state=FAILED)'", "Fail")]
    [InlineData("never = 'call(ACCEPT, name=work-0)'", "Fail")]
    [InlineData("never = 'call(ACKNOWLEDGE, name=work-0)'", "Fail")]
    [InlineData("never = 'event(UPDATE, name=work-1, state=FAILED)'", "Pass")]
    [InlineData("never = 'call(ACCEPT, name=work-1)'", "Pass")]
    [InlineData("never = 'call(KILL, name=work-0)'", "Pass")]
    [InlineData("never = 'count(task(work-1,state=FAILED)) > 0'", "Pass")]
    [InlineData("never = 'call(TEARDOWN)'", "Pass")]
    public async Task A_condition_with_a_known_name_is_decided_without_a_note(
        string step, string verdict)
    {
        var result = await PlayAsync(step);

        Assert.Equal(verdict, $"{result.Verdict}");
        Assert.Empty(result.Unverified);
    }

    [Theory]
    [InlineData(Bug.None, "count(task(state=RUNNING)) == 3", "Pass")]
    [InlineData(Bug.IgnoresFailed, "count(task(state=RUNNING)) >= 3", "Fail")]
    [InlineData(Bug.IgnoresFailed, "count(task(framework=*,state=RUNNING)) >= 3", "Pass")]
    public void Healthy_counts_only_the_tested_framework_unless_it_names_others(
        Bug bug, string healthy, string verdict)
    {
        // The test framework also tries the offers that the competitor has left too small.
        var text = $$"""
            step = [{ wait = 'steady' }]
            framework.healthy = '{{healthy}}'
            cluster.like_mesos = true
            cluster.emulation.resources = { competitors = 1, competitor_cpus = 1 }
            cluster.lint.ignore = ['LAUNCH-INVALID']
            """;
        var options = ScenarioReader.Read("a.toml", text, ScenarioOverrides.None).Scenario!.Server;

        var judgement = new HandRun(new(bug), options)
            .ExpectRecovery(30, "tasks force task(work-0) FAILED");

        Assert.Equal(verdict, $"{judgement.Verdict}");
    }

    [Fact]
    public void Healthy_does_not_count_another_framework_of_the_same_name()
    {
        var options = TestCluster.Options(agents: 2).KeepingTasksRunning() with
        {
            Design = new() { Healthy = "count(task(state=RUNNING)) == 1" },
        };
        var cluster = new TestCluster(options);
        foreach (var task in new[] { "a", "b" })
        {
            var framework = cluster.Subscribe("twin");
            framework.Acknowledges = true;
            cluster.Advance(10);
            framework.Launch(framework.Offers.Last(), task);
            framework.Send(MesosMock.Protocol.V1.Scheduler.CallType.Suppress);
        }

        cluster.Advance(20);

        Assert.Equal(2, cluster.Cluster.View.Frameworks.Sum(framework => framework.Tasks.Count));
        Assert.Null(cluster.Observers.Health!.FindUnmet());
    }

    [Fact]
    public async Task An_expect_of_not_steady_fails_a_framework_that_stays_steady()
    {
        var result = await PlayAsync("expect = 'not steady', within = '2s'");

        Assert.Equal(Verdict.Fail, result.Steps[1].Verdict);
    }

    [Theory]
    [InlineData("", "Unclear")]
    [InlineData("{ expect = 'event(FAILURE)' },", "Pass")]
    public async Task The_loss_of_an_empty_agent_is_a_test_only_if_its_event_is_expected(
        string step, string verdict)
    {
        var result = await HandRun.PlayAsync(
            $$"""
            cluster.like_mesos = true
            step = [
              { wait = 'steady', within = '60s' },
              { do = ['agents add', 'agents gone agent(S2)'] }, {{step}}
              { expect = 'steady' },
            ]
            """,
            Bug.None);

        Assert.Equal(verdict, $"{result.Verdict}");
    }

    private static Task<ScenarioResult> PlayAsync(string step) => HandRun.PlayAsync(
        $$"""
        cluster.like_mesos = true
        step = [
          { wait = 'steady', within = '60s' },
          { {{step}} },
          { do = 'tasks force task(work-0) FAILED' },
          { expect = 'steady' },
        ]
        """,
        Bug.None);
}
