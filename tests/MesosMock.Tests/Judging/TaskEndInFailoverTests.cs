using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>Tests actions on a task whose agent has not yet registered with the new master.
/// </summary>
public sealed class TaskEndInFailoverTests
{
    private const string Failover = "master failover --gap 5s";

    [SampledTheory(2)]
    [InlineData("tasks force task(name=work-1) FAILED", Bug.None, "Pass")]
    [InlineData("tasks force task(name=work-1) FAILED", Bug.IgnoresFailed, "Fail")]
    [InlineData("tasks force task({task}) FAILED", Bug.IgnoresFailed, "Fail")]
    [InlineData("tasks force task(replica=2) FAILED", Bug.IgnoresFailed, "Fail")]
    [InlineData("tasks crash task(state=RUNNING) --mode one", Bug.None, "Pass")]
    [InlineData("tasks crash task(state=RUNNING) --mode one", Bug.IgnoresFailed, "Fail")]
    [InlineData("tasks crash-loop task(name=work-1) --max 1", Bug.None, "Pass")]
    [InlineData("tasks crash-loop task(name=work-1) --max 1", Bug.IgnoresFailed, "Fail")]
    public async Task A_framework_must_replace_a_task_that_ends_while_no_master_leads(
        string line, Bug bug, string verdict)
    {
        var result = await HandRun.PlayAsync(
            $$"""
            cluster.like_mesos = true
            step = [
              { wait = "steady" },
              { do = ["{{Failover}}", "{{line}}"] },
              { expect = "steady", within = "90s" },
            ]
            """,
            bug);

        Assert.Equal(verdict, $"{result.Verdict}");
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public async Task The_story_and_the_export_of_an_ignored_end_blame_the_framework()
    {
        var run = new HandRun(Bug.IgnoresFailed);
        run.Act(Failover, 1);

        var story = run.Act("tasks force task(name=work-1) FAILED", 200);

        Assert.Equal("1 task still missing after 2 min: work-1", story.End);
        var export = run.ExportFailed();
        Assert.Equal(Verdict.Fail, (await HandRun.PlayAsync(export, Bug.IgnoresFailed)).Verdict);
        Assert.Equal(Verdict.Pass, (await HandRun.PlayAsync(export, Bug.None)).Verdict);
    }

    [Fact]
    public void The_story_of_an_end_stays_open_until_the_framework_has_replaced_the_task()
    {
        var run = new HandRun();
        run.Act("master failover --gap 20s", 1);

        var during = run.Act("tasks force task(name=work-1) FAILED", 15);
        var after = run.Wait(90);

        Assert.DoesNotContain("recovered", during.End);
        Assert.Contains("recovered", after.End);
    }
}
