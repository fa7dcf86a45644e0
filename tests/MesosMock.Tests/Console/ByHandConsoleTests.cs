using System.Net;
using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Console;

/// <summary>How the console leads a user who starts the framework by hand, at 80x24.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class ByHandConsoleTests : IDisposable
{
    private const string Url = "http://127.0.0.1:45678";
    private const string OffersReset = "stop your framework, press Ctrl-R, and start it again";
    private const string HasComeBack = "shop has come back with its id of an earlier cluster";

    private readonly HeadlessConsole _console = new(80, 24);
    private TestCluster _cluster = new(TestCluster.Options(agents: 2), new KeptJournal());

    public ByHandConsoleTests() => _console.App.Context.Sources.Url = Url;

    public void Dispose() => _console.Dispose();

    [SampledTheory(1)]
    [InlineData("")]
    [InlineData("agents partition agent:S0")]
    [InlineData("ratio set task_lost=0.1")]
    [InlineData("fault add kill.lost")]
    [InlineData("master failover")]
    [Trait(Tier.Name, Tier.Fast)]
    public void Without_a_framework_the_panel_says_how_to_connect_whatever_is_active(string line)
    {
        var options = TestCluster.Options(agents: 2);
        options = options with { TaskState = options.TaskState with { RatioTaskFailed = 0.2 } };
        _cluster = new(options, new KeptJournal());
        if (line is not "")
        {
            _cluster.Act(line);
        }

        var screen = Show(after: 1);

        Assert.NotEmpty(_cluster.Cluster.View.Stories);
        Assert.Contains($"Point your framework at {Url}", screen);
        Assert.Contains($"{Url}/api/v1/scheduler", screen);
        Assert.Equal(line is not "", screen.Contains("pending", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("127.0.0.1", "start the mock with --ip 0.0.0.0")]
    [InlineData("0.0.0.0", "http://(?!127)")]
    public void The_panel_says_how_a_container_reaches_the_mock(string address, string advice)
    {
        var hosts = MesosMock.Server.Common.UrlHost.FromOutside(IPAddress.Parse(address));
        _console.App.Context.Facts = new() { OuterHosts = hosts };

        Assert.Matches($"from a container or another host: {advice}", Show(after: 1));
    }

    [Fact]
    public void A_stopped_framework_is_offered_the_address_and_a_fresh_cluster()
    {
        var framework = Subscribe();
        Assert.DoesNotContain("Ctrl-R", Show(after: 5));

        framework.Close();
        Assert.DoesNotContain("Ctrl-R", Show(after: 1));

        Assert.Contains($"Start it again at {Url}. Press Ctrl-R to start over", Show(after: 4));
    }

    [Fact]
    public void A_framework_that_waits_for_a_leader_is_not_taken_for_stopped()
    {
        Subscribe();
        Show(after: 5);

        _cluster.Act("master failover --gap 1m");
        Show(after: 1);

        Assert.DoesNotContain("Start it again", Show(after: 10));
    }

    [Fact]
    public void A_restart_with_a_new_id_is_offered_a_fresh_cluster_until_the_next_action()
    {
        Subscribe().Close();
        Subscribe();
        Assert.Contains(OffersReset, Show(after: 1));

        _cluster.Act("agents add");

        Assert.DoesNotContain("Ctrl-R", Show(after: 1));
    }

    [Fact]
    public void Two_frameworks_side_by_side_are_no_restart()
    {
        Subscribe();
        Subscribe();

        Assert.DoesNotContain("Ctrl-R", Show(after: 1));
    }

    [Fact]
    public void A_framework_after_the_two_dashes_gets_no_advice_on_restarts()
    {
        _cluster.Observers.Scheduler.Update(SchedulerConsoleTests.Running);
        Subscribe().Close();
        Subscribe();

        Assert.DoesNotContain("Ctrl-R", Show(after: 1));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_framework_of_an_earlier_cluster_is_named_until_the_user_goes_on_with_it()
    {
        var framework = Subscribe();
        Assert.DoesNotContain(HasComeBack, Show(after: 1));

        _cluster.Observers.Scheduler.Origin = new(Resets: 1, [framework.Id]);
        Assert.Contains(HasComeBack, Show(after: 1));

        _cluster.Act("agents add");
        Assert.DoesNotContain(HasComeBack, Show(after: 1));
    }

    [Theory]
    [InlineData(Bug.GivesUpAtFailure)]
    [InlineData(Bug.IgnoresFailed)]
    public void A_failure_offers_its_replay_and_no_output_since_the_mock_has_none(object bug)
    {
        var console = new PlayedConsole(bug: (Bug)bug);
        console.Run.Act("tasks force task({task}) FAILED", 140);

        Assert.Contains(". to replay the failure, or Ctrl-R to start over", console.Wait(0).Screen);
        Assert.Contains(". to replay the failure", console.Press("4").Screen);
        Assert.DoesNotContain("its output", console.Screen);
        Assert.Equal(
            ["scheduler replay", "cluster reset --keep"], console.Press(". Ctrl-R y").Lines);
    }

    [Fact]
    public async Task A_failure_during_a_stop_by_hand_offers_its_replay()
    {
        var console = new PlayedConsole(bug: Bug.ExpungesUnknownTasks, agents: 4);
        console.Run.Runner.Stop(isPause: false);
        console.Run.Wait(1);
        console.Run.Act("agents remove agent({agent})", 1);
        await console.Run.Runner.ContinueAsync();

        var screen = console.Wait(140).Screen;

        Assert.Contains("fail: ", screen);
        Assert.Contains("E export as a test", console.Press("W").Screen);
        Assert.Contains("to replay", screen);
    }

    [Fact]
    public void A_replay_after_a_reset_first_says_that_the_failure_is_gone()
    {
        _cluster.Observers.Scheduler.Origin = new(Resets: 1, EarlierFrameworks: []);
        Show(after: 1);

        _console.Press(".");

        Assert.Contains("there is no failure to replay", Show(after: 0));
    }

    [Fact]
    public void Without_a_time_limit_a_lasting_problem_says_how_to_get_a_verdict()
    {
        var console = new PlayedConsole(bug: Bug.IgnoresFailed);
        console.Run.Act("expect set timeout=never", 0);
        console.Run.Act("tasks force task({task}) FAILED", 200);
        Assert.Contains("V to set a time limit", console.Wait(0).Screen);

        console.Press("V Ctrl-U 5 s Enter").Wait(20);

        Assert.Equal(Verdict.Fail, console.Run.Stories[^1].Verdict);
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(1, 0)]
    public void A_reset_takes_earlier_failures_off_the_screen_but_a_replay_does_not(
        int resets, int failures)
    {
        var failed = new PlayedConsole(bug: Bug.GivesUpAtFailure);
        failed.Run.Act("tasks force task({task}) FAILED", 140);
        var verdicts = failed.Wait(0).Terminal.App.Context.Verdicts;
        var fresh = new HandRun().Cluster;
        fresh.Observers.Scheduler.Origin = new(resets, EarlierFrameworks: []);

        verdicts.Update(fresh.View, runs: []);

        Assert.Equal(failures, verdicts.Unopened.Count);
    }

    private TestFramework Subscribe()
    {
        _cluster.Advance(0.1);
        return _cluster.Subscribe(TestCluster.InfoOf("shop") with { FailoverTimeout = 3600 });
    }

    private string Show(double after)
    {
        _cluster.Advance(after);
        _console.Obey(_cluster.Apply, _cluster.Cluster);
        return _console.Screen();
    }
}
