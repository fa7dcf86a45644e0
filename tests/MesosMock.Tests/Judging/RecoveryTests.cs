using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>Tests how verdicts combine, and when a recovery has its verdict.</summary>
public sealed class RecoveryTests
{
    [Theory]
    [InlineData("Skipped Pass", "Pass")]
    [InlineData("Pass Weak", "Weak")]
    [InlineData("Weak Unclear", "Unclear")]
    [InlineData("Unclear Fail NotApplicable", "Fail")]
    public void When_verdicts_are_combined_a_failure_outranks_all_others(
        string verdicts, string worst) =>
        Assert.Equal(worst, $"{Verdicts.Worst(verdicts.Split(' ').Select(Enum.Parse<Verdict>))}");

    [Theory]
    [InlineData(Verdict.Fail, "disturbance", Verdict.Unclear)]
    [InlineData(Verdict.Fail, "disturbance crash", Verdict.Fail)]
    [InlineData(Verdict.Fail, "disturbance linter", Verdict.Fail)]
    [InlineData(Verdict.Fail, "help warning", Verdict.Fail)]
    [InlineData(Verdict.Pass, "disturbance", Verdict.Pass)]
    [InlineData(Verdict.Pass, "help", Verdict.Unclear)]
    [InlineData(Verdict.Pass, "warning", Verdict.Weak)]
    [InlineData(Verdict.Pass, "warning disturbance", Verdict.Unclear)]
    [InlineData(Verdict.Pass, "lapse disturbance", Verdict.Fail)]
    [InlineData(Verdict.Unclear, "warning", Verdict.Weak)]
    [InlineData(Verdict.Skipped, "disturbance help", Verdict.Skipped)]
    internal void A_mistake_always_counts_and_an_outside_cause_hides_no_crash_or_error(
        Verdict before, string seen, Verdict after)
    {
        var circumstances = new Circumstances
        {
            Finding = seen.Contains("warning") ? Severity.Warning : null,
            HasLapse = seen.Contains("lapse"),
            HasCrashed = seen.Contains("crash"),
            HasLintError = seen.Contains("linter"),
            Disturbance = seen.Contains("disturbance") ? Doubt.NextAction : null,
            Help = seen.Contains("help") ? Doubt.NextAction : null,
        };

        var weighed = Verdicts.Weigh(new(before), circumstances);

        Assert.Equal(after, weighed.Judgement.Verdict);
    }

    [SampledTheory(1)]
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

    [Theory]
    [InlineData("", true)]
    [InlineData("--return-after 60s", false)]
    public void A_steady_wait_does_not_end_a_partition_that_has_no_return_time(
        string time, bool lasts)
    {
        var run = new HandRun();
        run.Act($"agents partition agent({{agent}}) {time}", 0);

        var judgement = run.Ask(new() { OwnTimeout = TimeSpan.FromMinutes(5) });

        Assert.True(judgement.HasRecovered);
        Assert.Equal(lasts, run.Cluster.View.AllAgents.Any(agent => agent.IsPartitioned));
        Assert.Equal(lasts, judgement.Unverified.Count == 1);
    }
}
