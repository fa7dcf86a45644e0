using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>Fast-forwarding through the idle rest of an outage, as a user's test does, changes no
/// verdict.</summary>
public sealed class IdleTimeTests
{
    private const string Partition = "agents partition agent({agent})";
    private const string Window = "agents maintenance agent({agent})";
    private const string LateDetection = "fault add agent.partition-return --target agent({agent})";

    private static readonly FrameworkDesign Replicas = new() { Replicas = 3 };

    [Theory]
    [InlineData(Partition, 10, 16)]
    [InlineData(LateDetection, 15, 22)]
    [InlineData(Window, 65, 76)]
    public void With_idle_time_skipped_a_correct_framework_gets_its_pass_verdict_quickly(
        string line, int min, int max)
    {
        var (verdict, seconds) = Play(Bug.None, line, Replicas, skips: true);

        Assert.Equal(Verdict.Pass, verdict);
        Assert.InRange(seconds, min, max);
    }

    [Fact]
    public void No_time_is_skipped_while_a_healthy_framework_waits_for_an_unreachable_task()
    {
        var design = new FrameworkDesign { Healthy = "count(task(state=RUNNING)) >= 0" };

        var (_, seconds) = Play(Bug.WaitsForUnreachable, Partition, design, skips: true);

        Assert.InRange(seconds, 60, 70);
    }

    [Fact]
    public void Skipping_idle_time_keeps_the_configured_wait_for_unreachable_tasks()
    {
        var design = Replicas with { UnreachableWait = TimeSpan.FromSeconds(30) };

        Assert.InRange(Play(Bug.None, Partition, design, skips: true).Seconds, 40, 45);
    }

    [Fact]
    public void Shortening_an_already_detected_partition_keeps_the_agent_return_time()
    {
        var run = new HandRun();
        run.Act($"{Partition} --detect 2s", seconds: 3);
        var due = OutageTimers.FindNext(run.Cluster.Simulator);

        run.Cluster.Apply(new Command.ShortenOutages(TimeSpan.FromSeconds(2)));

        Assert.NotNull(due);
        Assert.Equal(due, OutageTimers.FindNext(run.Cluster.Simulator));
    }

    [Fact]
    public void With_replicas_configured_a_steady_wait_adds_no_time_to_learn_their_count()
    {
        var options = SimulatedGrade.Quick().Stating(new() { Replicas = 4 }).Server;
        var run = new HandRun(new(Bug.None), options, seconds: 3);
        var start = run.Runner.Now;

        var judgement = run.Ask(new() { Timeout = TimeSpan.FromSeconds(4) });

        Assert.Equal(Verdict.Fail, judgement.Verdict);
        Assert.InRange((run.Runner.Now - start).TotalSeconds, 9, 12);
    }

    [SampledTheory(0, VerdictCases = 1)]
    [InlineData(Partition)]
    [InlineData(LateDetection)]
    [InlineData(Window)]
    public void Skipping_idle_time_changes_the_verdict_on_no_framework_bug(string line)
    {
        var results = (
            from bug in Enum.GetValues<Bug>()
            let slow = Play(bug, line, Replicas, skips: false).Verdict
            let quick = Play(bug, line, Replicas, skips: true).Verdict
            select (bug, slow, quick)).ToArray();

        Assert.Contains(results, result => result.slow == Verdict.Fail);
        Assert.Equal([], results.Where(result => result.slow != result.quick));
    }

    /// <returns>The verdict, which is skipped if the framework never gets steady.</returns>
    private static (Verdict Verdict, double Seconds) Play(
        Bug bug, string line, FrameworkDesign design, bool skips)
    {
        var options = SimulatedGrade.Quick().Stating(design).Server;
        var run = new HandRun(new(bug), options, seconds: 3) { SkipsIdleTime = skips };
        var question = new SteadyQuestion { Timeout = TimeSpan.FromMinutes(1), LintAfter = 0 };
        if (!run.Ask(question with { PrecedesAction = true }).HasRecovered)
        {
            return (Verdict.Skipped, 0);
        }

        var start = run.Runner.Now;
        var verdict = run.ExpectRecovery(seconds: 60, line).Verdict;
        return (verdict, (run.Runner.Now - start).TotalSeconds);
    }
}
