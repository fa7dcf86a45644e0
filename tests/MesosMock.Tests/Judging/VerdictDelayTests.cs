using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>What the verdict on a steady framework still waits for.</summary>
public sealed class VerdictDelayTests
{
    [Theory]
    [InlineData(9, "Open")]
    [InlineData(10, "Pass final")]
    public void A_running_job_delays_a_pass_only_until_the_timeout_of_the_caller(
        int second, string expected)
    {
        var question = HistoryText.QuestionOf("wait") with { Patience = TimeSpan.FromSeconds(10) };
        var history = new HealthHistory();
        history.Add(HistoryText.ReadPoll("0 healthy changed") with { WatchesJobs = true });
        history.Add(HistoryText.ReadPoll($"{second} healthy") with { WatchesJobs = true });

        var decision = Recovery.Decide(history, question);

        Assert.Equal(expected, HistoryText.Describe(decision));
    }

    [Fact]
    public void A_wait_names_the_running_jobs_and_then_counts_down_to_the_verdict()
    {
        var options = JobAccountTests.OptionsOf("20s", "kind = 'queue'");
        var run = new HandRun(new(Purpose: Purpose.Queue), options, seconds: 10);
        var framework = run.Cluster.Simulator.FrameworkTable.Known.Single();
        var judge = new Judge(framework, new(), run.Cluster.Observers, new());
        judge.AssumeBaseline(learnsWork: true);
        judge.OnAction();

        judge.Poll(HostFacts.Unknown);
        var whileRunning = judge.Jobs.DescribeWatch();
        run.Wait(20);
        judge.Poll(HostFacts.Unknown);

        Assert.Equal("it waits for the end of 3 jobs, at most 2:00", whileRunning);
        Assert.Equal("the verdict comes in 0:05", judge.Jobs.DescribeWatch());
    }

    [Theory]
    [InlineData(Design.Task, true)]
    [InlineData(Design.Database, false)]
    public void An_outage_is_not_shortened_while_a_task_has_reserved_resources(
        Design design, bool isShortened)
    {
        var run = new HandRun(new() { Design = design }, JobAccountTests.OptionsOf("never"));

        Assert.Equal(isShortened, ShortensOutageOfSpareAgent(run));
    }

    [Theory]
    [InlineData("replicas = 3", true)]
    [InlineData("kind = 'queue'", false)]
    public void An_outage_is_shortened_for_tasks_with_a_run_time_if_they_are_stated_replicas(
        string statement, bool isShortened)
    {
        var run = new HandRun(new(), JobAccountTests.OptionsOf("30m", statement));

        Assert.Equal(isShortened, ShortensOutageOfSpareAgent(run));
    }

    private static bool ShortensOutageOfSpareAgent(HandRun run)
    {
        Assert.True(run.Ask(new()).HasRecovered);
        var simulator = run.Cluster.Simulator;
        var used = simulator.FrameworkTable.Known.Single().Tasks.Select(task => task.Agent);
        var spare = simulator.AgentTable.All.Except(used).First();
        run.Act($"agents partition agent:{SelectorMatcher.ShortIdOf(spare)}", 0);

        var idle = new IdleTime(run.Cluster.Observers);
        return Enumerable.Range(0, 30).Any(_ =>
        {
            run.Wait(1);
            return idle.Track() is not null;
        });
    }
}
