using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>Tests the recovery verdict for given sequences of observations of a
/// framework.</summary>
public sealed class RecoveryTests
{
    private static readonly Problem Missing = new(ProblemKind.WorkMissing, "a");

    // In a test case, each letter stands for one observation of the framework, after which ten
    // seconds pass.
    private static readonly Dictionary<char, Observation> Looks = new()
    {
        ['h'] = new(Holds: true),
        ['p'] = new(Holds: false, Missing),
        ['f'] = new(Holds: false, Missing with { IsFinal = true }),
        ['s'] = new(Holds: false, new Problem(ProblemKind.RecentChange, "a")),
        ['d'] = new(Holds: false, Missing, new Doubt(DoubtKind.NoRoom)),
        ['w'] = new(Holds: false, Missing, new Doubt(DoubtKind.MayWait)),
    };

    [Theory]
    [InlineData("ph", "Pass", true)]
    [InlineData("pph", "Weak", true)]
    [InlineData("ppp", "Open", false)]
    [InlineData("pppp", "Fail", true)]
    [InlineData("f", "Fail", true)]
    [InlineData("ppps", "Open", false)]
    [InlineData("pppss", "Fail", true)]
    [InlineData("ddddph", "Pass", true)]
    [InlineData("dddddd", "Unclear", false)]
    [InlineData("ddddddd", "Unclear", true)]
    [InlineData("wwwwwwwwww", "Unclear", false)]
    [InlineData("wwwwwwwwwwpppp", "Fail", true)]
    public void Time_with_an_unclear_verdict_does_not_count_towards_the_recovery_timeout(
        string looks, string verdict, bool isOver)
    {
        var simulator = new Cluster(new ClusterOptions(), Instant.Epoch).Simulator;
        var step = TimeSpan.FromSeconds(10);
        var recovery = new Recovery(new Limits(Prompt: step, Timeout: 3 * step), simulator);

        Judgement? last = null;
        foreach (var look in looks)
        {
            last = recovery.Decide(Looks[look]);
            simulator.Observers.RealTime.Now += step;
        }

        Assert.Equal((verdict, isOver), ($"{last!.Verdict}", recovery.IsOver));
    }

    [Theory]
    [InlineData("Skipped Pass", "Pass")]
    [InlineData("Pass Weak", "Weak")]
    [InlineData("Weak Unclear", "Unclear")]
    [InlineData("Unclear Fail NotApplicable", "Fail")]
    public void When_verdicts_are_combined_a_failure_outranks_all_others(
        string verdicts, string worst) =>
        Assert.Equal(worst, $"{Verdicts.Worst(verdicts.Split(' ').Select(Enum.Parse<Verdict>))}");

    [Theory]
    [InlineData(false, false, true)]
    [InlineData(true, false, false)]
    [InlineData(false, true, false)]
    public void A_failed_verdict_cannot_be_excused_if_there_was_a_crash_or_a_lint_error(
        bool crash, bool lint, bool isExcusable) =>
        Assert.Equal(isExcusable, Verdicts.IsExcusable(Verdict.Fail, crash, lint));

    [Theory]
    [InlineData("agents partition agent({agent}) --return-after 100s")]
    [InlineData("agents kill agent({agent}) --detect 100s")]
    [InlineData("agents restart agent({agent}) --down 100s")]
    [InlineData("agents new-id agent({agent}) --down 100s")]
    [InlineData("agents maintenance agent({agent}) --in 50s --for 50s")]
    [InlineData("frameworks no-offers all --for 100s")]
    [InlineData("master failover --gap 100s")]
    [InlineData("tasks crash-loop task({task}) --for 100s after=1s")]
    [InlineData("fault add agent.partition-return --target agent({agent}) return_after=100s")]
    [InlineData("fault add conn.reset flap=2 flap_every=100s")]
    public void A_framework_is_judged_recovered_only_after_the_injected_failure_has_ended(
        string line)
    {
        var run = new HandRun();

        var judgement = run.ExpectRecovery(30, line);

        Assert.True(judgement.HasRecovered, $"{judgement.Problem?.Text} {judgement.Doubt?.Text}");
        Assert.InRange((run.Cluster.Now - run.Stories[0].Time).TotalSeconds, 104, 135);
    }

    [Fact]
    public void A_stall_across_the_return_of_an_agent_does_not_count_as_calm_time()
    {
        var run = new HandRun();
        run.Act("agents partition agent({agent}) --return-after 8s", 0);
        var recovery = new Recovery(Limits.Of(new()), run.Cluster.Simulator) { AwaitsEnd = true };
        recovery.Decide(Looks['h']);

        run.Wait(20);
        var afterStall = recovery.Decide(Looks['h']).Verdict;
        run.Wait(5);
        var afterCalmTime = recovery.Decide(Looks['h']).Verdict;

        Assert.Equal((Verdict.Open, Verdict.Pass), (afterStall, afterCalmTime));
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("--return-after 60s", false)]
    public void A_steady_wait_does_not_end_a_partition_that_has_no_return_time(
        string time, bool lasts)
    {
        var run = new HandRun();
        run.Act($"agents partition agent({{agent}}) {time}", 0);

        var judgement = run.Ask(new() { HardTimeout = TimeSpan.FromMinutes(5) });

        Assert.True(judgement.HasRecovered);
        Assert.Equal(lasts, run.Cluster.View.AllAgents.Any(agent => agent.IsPartitioned));
        Assert.Equal(lasts, judgement.Unverified.Count == 1);
    }
}
