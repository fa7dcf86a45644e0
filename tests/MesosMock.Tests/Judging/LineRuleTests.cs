using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Judging;

/// <summary>What a framework's line of health says in uncommon situations.</summary>
public sealed class LineRuleTests
{
    private readonly TestCluster _cluster =
        new(TestCluster.Options().KeepingTasksRunning(), new KeptJournal());

    private IReadOnlyList<FrameworkHealth> Lines => _cluster.Cluster.ViewForConsole().Health;

    [Fact]
    public void A_job_that_has_run_twice_does_not_hide_the_next_failure()
    {
        var run = new ScriptedRun("repeats_jobs = false");
        run.Play("launch a.1 b.1; finish a.1; disconnect; launch a.2; wait 30");
        Assert.Equal(ProblemKind.JobRepeated, run.Line.Problem?.Kind);

        run.Play("fail b.1; wait 2");

        Assert.Equal(ProblemKind.WorkMissing, run.Line.Problem?.Kind);
    }

    [Fact]
    public void A_problem_keeps_its_age_across_a_broken_stream()
    {
        var run = new ScriptedRun().Play("launch web.1 api.1; wait 20");
        run.Play("fail web.1; wait 1; launch web.2 web.3; wait 10");
        var before = run.Line;

        run.Play("disconnect");

        Assert.Equal(ProblemKind.WorkTwice, run.Line.Problem?.Kind);
        Assert.Equal(before.Since, run.Line.Since);
    }

    [Theory]
    [InlineData(0.05, 4)]
    [InlineData(1, 1)]
    public void A_problem_that_ends_at_once_does_not_replace_the_last_recovery(
        double gap, double shown)
    {
        var first = StartService("a");
        var info = first.Record.Info with { Id = first.Id };

        foreach (var seconds in new[] { 4, gap })
        {
            _cluster.Act("frameworks disconnect all");
            _cluster.Advance(seconds);
            Assert.NotNull(Lines[0].Problem);
            _cluster.Subscribe(info);
            Wait(seconds: 2);
        }

        Assert.Equal(TimeSpan.FromSeconds(shown), Lines[0].RecoveredIn);
    }

    [Fact]
    public void A_removed_framework_keeps_its_line_while_its_story_is_open()
    {
        StartService("a");
        _cluster.Act("frameworks remove all");
        Wait(seconds: 1);

        _cluster.Subscribe("b");

        Assert.Equal(["a", "b"], Lines.Select(line => line.Name));
    }

    [Fact]
    public void A_line_in_a_large_cluster_notices_a_closed_stream_without_a_story()
    {
        var frameworks = Enumerable.Range(0, 10).Select(i => _cluster.Subscribe($"f{i}")).ToList();
        Assert.Null(Lines[0].Problem);

        frameworks[0].Close();
        Wait(seconds: 1);

        Assert.NotNull(Lines[0].Problem);
    }

    [Fact]
    public void Only_the_framework_that_owes_a_recovery_is_silent_and_only_until_its_next_call()
    {
        var hit = StartService("a");
        var other = _cluster.Subscribe("b");
        Wait(seconds: 1);
        other.Send(CallType.Suppress);
        other.Offers.ToList().ForEach(offer => other.Decline(offer));
        other.Call("""{"type":"RECONCILE","reconcile":{"tasks":[{"task_id":{"value":"x"}}]}}""");
        hit.Acknowledges = false;
        _cluster.Act("tasks force task:web FAILED");
        Wait(seconds: 8);
        Assert.Equal([true, false], Lines.Select(line => line.SilentFor is not null));

        hit.Send(CallType.Revive);

        Assert.Null(Lines[0].SilentFor);
    }

    [Fact]
    public void A_task_that_is_only_being_killed_gets_no_countdown()
    {
        var line = new FrameworkHealth(new("id"), "a", HealthState.Recovering)
        {
            TimeLeft = TimeSpan.FromSeconds(90),
        };
        var missing = line with { Problem = new(ProblemKind.WorkMissing, "a") };
        var changing = line with { Problem = new(ProblemKind.TaskChanging, "a") };

        Assert.Equal(", fails in 1:30", HealthText.OutlookOf(missing));
        Assert.Equal("", HealthText.OutlookOf(changing));
    }

    private TestFramework StartService(string name)
    {
        var framework = _cluster.Subscribe(TestCluster.InfoOf(name) with { FailoverTimeout = 60 });
        framework.Acknowledges = true;
        Wait(seconds: 1);
        framework.Launch(framework.Offers.First(), "web");
        Wait(seconds: 20);
        return framework;
    }

    /// <summary>Lets time pass with a console that reads the lines.</summary>
    private void Wait(int seconds)
    {
        for (var i = 0; i < 4 * seconds; i++)
        {
            _cluster.Advance(0.25);
            Assert.NotEmpty(Lines);
        }
    }
}
