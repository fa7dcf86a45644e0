namespace MesosMock.Tests.Judging;

/// <summary>When a framework may leave or exit, and when that is final.</summary>
public sealed class LeavingRuleTests
{
    [Theory]
    [InlineData(false, 2, true)]
    [InlineData(true, 2, false)]
    [InlineData(true, 40, true)]
    public void Leaving_with_work_undone_is_final_unless_an_exit_code_may_follow(
        bool hasProcess, int seconds, bool isFinal)
    {
        var run = new ScriptedRun();
        var usual = new JobOutcome([new("a", WasLost: false)], ExitCode: null);
        var settings = new JudgeSettings { Kind = FrameworkKind.Batch, Job = usual };
        var judge = new Judge(run.Framework, settings, run.Observers, new HealthHistory());

        run.Play($"teardown; wait {seconds}");
        judge.Poll(new() { HasProcess = hasProcess });

        Assert.Equal(ProblemKind.WorkUnfinished, judge.Problem?.Kind);
        Assert.Equal(isFinal, judge.Problem?.IsFinal);
    }

    [Theory]
    [InlineData(401, 1, true)]
    [InlineData(401, 0, false)]
    [InlineData(503, 1, false)]
    public void A_framework_may_exit_with_an_error_after_a_401(int status, int code, bool mayExit)
    {
        var run = new ScriptedRun().Play("launch web.1");
        var judge = new Judge(run.Framework, new(), run.Observers, new HealthHistory());

        run.Play($"fault add call.status-noise status={status}; wait 10");

        Assert.NotNull(Assert.Single(run.Simulator.Faults.Rules).LastFiredAt);
        Assert.Equal(mayExit, judge.AllowsExit(code));
    }

    [Theory]
    [InlineData("fail a.1", "Pass")]
    [InlineData("disconnect", "Fail Left")]
    public void A_framework_without_retries_may_leave_running_jobs_only_after_one_has_failed(
        string failure, string expected)
    {
        var run = new ScriptedRun("retries_jobs = false").Play("launch a.1=a b.1=b; wait 20");

        run.Play(failure, "wait 1; teardown; wait 30");

        Assert.Equal(expected, run.Outcome);
    }

    [Theory]
    [InlineData(WorkEnd.Reached, FrameworkKind.Batch)]
    [InlineData(WorkEnd.Unknown, null)]
    internal void An_export_adds_a_kind_to_stated_retries_only_if_the_work_has_ended(
        WorkEnd end, FrameworkKind? kind)
    {
        var seen = SeenWork.None with { End = end };

        var design = Expectation.Of(new() { RetriesJobs = true }, seen).ToDesign();

        Assert.Equal(kind, design.Kind);
    }
}
