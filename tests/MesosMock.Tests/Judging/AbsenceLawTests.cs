using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;
using static MesosMock.Tests.Judging.AgreementTests;

namespace MesosMock.Tests.Judging;

/// <summary>A failure counts, whether or not the framework was there to hear of it.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class AbsenceLawTests
{
    private const string Remove = "agents remove agent({agent})";
    private const string Warning = "The framework had disconnected, but here it stays";

    // The linter would fail a framework that comes back with a new id.
    private const string Cluster =
        $"{Roomy}\nframework.timeout = '60s'\nlint.ignore = ['SUB-NEW-ID']";

    private static readonly MasterServerOptions Options =
        new Row(Bug.None, Fail, "", Cluster).Options;

    // RECON-MISSING would show the bug without any failure.
    private static readonly MasterServerOptions Unlinted =
        new Row(Bug.None, Fail, "", Cluster.Replace("SUB-NEW-ID", "RECON-MISSING")).Options;

    private static readonly FrameworkTraits Forgetful = new() { Forgets = _ => true };

    public static TheoryData<string> Failures =>
    [
        Remove,
        "ratio set task_failed=1 --every 1m --for 2s",
        "agents maintenance agent({agent}) --in 1s --for 2s",
        "tasks crash-loop task({task}) after=1s --max 1",
        .. ActionCatalogue.Infos
            .Where(action => action.Role == ActionRole.AgentFailure
                || action is { Targets: TargetKind.Task, Danger: Danger.Lasting })
            .Select(ReachTests.LineOf),
        .. FaultCatalogue.All.Where(fault => fault.FailsAgents)
            .Select(fault => $"fault add {fault.Id} --target agent(S3)"),
    ];

    [SampledTheory(1, VerdictCases = 6)]
    [MemberData(nameof(Failures))]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_failure_has_the_same_verdict_if_the_framework_is_away(string failure)
    {
        foreach (var traits in new[] { new FrameworkTraits(), Forgetful })
        {
            var heard = new HandRun(traits, Options).Act(failure, 200);
            var run = new HandRun(traits with { ReconnectPause = 8 }, Options);
            run.Act(Disconnect, 1);

            var unheard = run.Act(failure, 200);
            var stopped = PlayWhileStopped(traits, failure, seconds: 7).Wait(200);

            Assert.All([unheard, stopped], story => Assert.True(
                (heard.Verdict, heard.TasksHit) == (story.Verdict, story.TasksHit),
                $"{heard.TasksHit}: {heard.End}\n{story.TasksHit}: {story.End}"));
        }
    }

    [Theory]
    [InlineData(Design.Task, Bug.None, Verdict.Pass)]
    [InlineData(Design.Task, Bug.ExpungesUnknownTasks, Verdict.Fail)]
    [InlineData(Design.Task, Bug.NeverReconciles, Verdict.Fail)]
    [InlineData(Design.Task, Bug.ReconcilesOnlyImplicitly, Verdict.Fail)]
    [InlineData(Design.Pod, Bug.None, Verdict.Pass)]
    [InlineData(Design.Gang, Bug.None, Verdict.Unclear)]
    [InlineData(Design.Executor, Bug.None, Verdict.Pass)]
    [InlineData(Design.Executor, Bug.NeverReconciles, Verdict.Fail)]
    internal void A_framework_that_its_user_has_stopped_is_judged_from_its_return(
        Design design, Bug bug, Verdict expected)
    {
        var run = PlayWhileStopped(new(bug) { Design = design }, Remove, seconds: 100);
        var away = run.Stories[0];

        var back = run.Wait(100);

        Assert.Equal(DoubtKind.NoFramework, away.Judgement?.Doubt?.Kind);
        Assert.True(back.Verdict == expected, back.End);
    }

    [Fact]
    public void A_new_framework_gets_no_verdict_for_the_failure_of_an_absent_one()
    {
        var run = PlayWhileStopped(new(Bug.ForgetsItsId), Remove, seconds: 1);

        var old = run.Wait(30);
        var next = run.Act(Disconnect, 30);

        Assert.True(old.Verdict == Verdict.Unclear, old.End);
        Assert.Equal(Verdict.Pass, next.Verdict);
    }

    [SampledTheory(0, VerdictCases = 5)]
    [MemberData(nameof(Failures))]
    public async Task An_export_stops_the_framework_as_its_user_has(string failure)
    {
        var run = PlayWhileStopped(new(Bug.NeverReconciles), failure, seconds: 7, Unlinted);
        var story = run.Wait(200);

        var export = run.Export(story.Sequence);
        var buggy = await HandRun.PlayAsync(export, Bug.NeverReconciles);
        var mended = await HandRun.PlayAsync(export, Bug.None);

        Assert.Contains("do = \"restart\"", export);
        Assert.True(story.Verdict != Verdict.Fail || buggy.Verdict == Verdict.Fail, export);
        Assert.True(story.Verdict == Verdict.Unclear || mended.Verdict == Verdict.Pass, export);
    }

    [Fact]
    public async Task Two_failures_share_a_stop()
    {
        var run = new HandRun(new(Bug.NeverReconciles), Unlinted);
        run.Runner.Stop(isPause: false);
        run.Wait(20);
        run.Act(Remove, 2);
        run.Act(Fail, 200);
        await run.Runner.ContinueAsync();
        run.Wait(80);

        var export = run.ExportFailed();
        var refusal = new FreshClusterRequest().Replay(run.Cluster.View, story: null);

        var stop = Assert.Single(export.Split('\n'), line => line.Contains("do = \"restart\""));
        Assert.Contains("down = \"203", stop);
        Assert.DoesNotContain(Warning, export);
        Assert.Equal(Verdict.Fail, (await HandRun.PlayAsync(export, Bug.NeverReconciles)).Verdict);
        Assert.Null(refusal);
    }

    [Theory]
    [InlineData(1, "down = \"21")]
    [InlineData(10, "down = \"2.1s")]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task A_stop_lasts_as_long_in_real_time_as_in_its_story(double speed, string down)
    {
        var options = Options with { Cluster = Options.Cluster with { Speed = speed } };
        var run = new HandRun(new(), options);
        run.Runner.Stop(isPause: false);
        run.Wait(1);
        run.Act(Remove, 10);
        run.Act("time step 1m", 10);
        await run.Runner.ContinueAsync();
        run.Wait(10);

        Assert.Contains(down, run.Export());
    }

    [Fact]
    public void A_stop_before_the_story_does_not_prevent_its_replay()
    {
        var run = PlayWhileStopped(new(), "tasks force task(work-1) FAILED", seconds: 1);
        run.Wait(30);
        var story = run.Act("tasks force task(work-1) FAILED", 30).Sequence;

        Assert.Null(new FreshClusterRequest().Replay(run.Cluster.View, story));
    }

    [Theory]
    [InlineData(0, false)]
    [InlineData(80, true)]
    public void An_export_restarts_no_framework_that_was_only_slow_to_subscribe(
        double seconds, bool warns)
    {
        var run = new HandRun(Forgetful with { ReconnectPause = seconds + 5 }, Options);
        run.Act(Disconnect, seconds);

        var export = run.Export(run.Act(Remove, 80).Sequence);

        Assert.DoesNotContain("do = \"restart\"", export);
        Assert.Equal(warns, export.Contains(Warning));
    }

    /// <summary>Stops the framework as in an IDE, and starts it again after a failure.</summary>
    private static HandRun PlayWhileStopped(
        FrameworkTraits traits, string failure, double seconds, MasterServerOptions? options = null)
    {
        var run = new HandRun(traits, options ?? Options);
        run.Runner.Stop(isPause: false);
        run.Wait(1);
        run.Act(failure, seconds);
        Assert.True(run.Runner.ContinueAsync().IsCompleted);
        return run;
    }
}
