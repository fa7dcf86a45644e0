namespace MesosMock.Tests.Combinations;

/// <summary>Verdicts for frameworks, actions and harms that come together. To play other seeds, set
/// <c>MESOSMOCK_LAW_SEEDS</c> to the first one and their number, such as <c>1 50000</c>.</summary>
[LongTests]
public sealed class CombinationLawTests(Xunit.Abstractions.ITestOutputHelper output)
{
    [Fact]
    public Task The_law_holds_for_a_few_combinations() => AssertLawAsync(first: 1, count: 10);

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public Task The_law_holds_for_many_combinations()
    {
        var seeds = Environment.GetEnvironmentVariable("MESOSMOCK_LAW_SEEDS") ?? "11 2050";
        var numbers = Array.ConvertAll(seeds.Split(' '), int.Parse);
        return AssertLawAsync(numbers[0], numbers[1]);
    }

    /// <summary>Each case has once broken the law. A refused export has no verdict.</summary>
    [SampledTheory(3)]
    [Trait(Tier.Name, Tier.Fast)]

    // A harm after the first recovery, while the failure goes on.
    [InlineData("Weak", "Story Nothing 4; Replicas 28 Adds 10; 25 Partition 0 0")]
    [InlineData("Weak", "Story Nothing 4; Replicas 28 GivesUp 15; 25 Partition 0 0")]
    [InlineData(
        "Weak Weak", "Story Nothing 4; Replicas 25 GivesUp 14; 25 Partition 0 0, 15 Fail 0 0")]
    [InlineData("Weak", "Story Nothing 4; Replicas 32 Adds 23; 25 Ratio 0 0")]
    [InlineData("Weak", "Replay Nothing 4; Replicas 28 Adds 10; 25 Partition 0 0")]
    [InlineData("Weak", "Wait Nothing 4; Upgrade 31 Adds 26; 25 Fail 0 0")]

    // A condition with slack has its calm time.
    [InlineData("Fail", "HastyScenario Slack 4; Replicas 32 Crashes 0; 25 Fail 0 0")]

    // A second framework.
    [InlineData("", "Export Nothing 4; Replicas 38 None 0, Replicas 25 Crashes 0; 25 Fail 1 0")]
    [InlineData(
        "Pass", "Story Nothing 4; Replicas 87 None 0, Replicas 39 Crashes 0; 25 Disconnect 0 0")]
    [InlineData("Weak", "Wait Nothing 4; Replicas 49 None 0, Replicas 30 Adds 0; 25 Fail 1 0")]

    // A kept copy that a ratio ends, or that makes up for a scale-down.
    [InlineData(
        "Weak Weak",
        "Story Nothing 4; Replicas 13 KeepsCopy 0; 25 Ratio 0 1, 1 ShortPartition 0 1")]
    [InlineData(
        "Weak Weak Weak",
        "Story Nothing 4; ShrinkingPool 35 KeepsCopy 0; "
            + "25 Ratio 0 1, 28 Fail 0 2, 27 ShortPartition 0 0")]

    // A baseline that an upgrade, a scale-down or a new master has made too generous.
    [InlineData("Weak", "Story Nothing 4; Upgrade 36 Adds 0; 25 Fail 0 0")]
    [InlineData("Weak", "Story Nothing 4; ShrinkingPool 25 Adds 0; 25 Restart 0 0")]
    [InlineData(
        "Weak Weak",
        "Story Nothing 4; GrowingPool 40 GivesUp 18; 25 Failover 0 0, 12 Failover 0 0")]

    // A ratio's first hit comes after the crash.
    [InlineData(
        "Fail Open Open",
        "Story Nothing 4; Queue 26 Crashes 8; 25 Ratio 0 0, 0 Partition 0 0, 1 Ratio 0 1")]

    // A daemon.
    [InlineData("Weak", "Story Nothing 4; Daemon 0 None 0; 25 Kill 0 0")]
    [InlineData("Weak", "Export Nothing 4; Daemon 41 None 0; 25 Partition 0 0")]
    [InlineData(
        "Weak", "Replay Nothing 4; DaemonOfOneName 22 None 0; 25 Partition 0 0, 29 Fail 0 0")]
    [InlineData(
        "Weak", "Export Nothing 4; DaemonOfOneName 66 None 0; 25 Ratio 0 0, 0 Partition 0 0")]
    [InlineData(
        "Weak Weak", "Story Nothing 4; DaemonOfOneName 15 None 0; 25 Ratio 0 0, 12 Partition 0 0")]
    [InlineData(
        "Pass Pass Pass",
        "Story Slack 4; DaemonOfOneName 36 None 0; "
            + "25 Partition 0 0, 0 Disconnect 0 0, 22 Partition 0 0")]

    // A pool.
    [InlineData("Weak", "Story Nothing 4; ShrinkingPool 31 None 0; 25 Failover 0 0")]
    [InlineData(
        "Weak Weak", "Story Nothing 4; ShrinkingPool 26 None 0; 25 Restart 0 0, 1 Fail 0 0")]
    [InlineData("Weak", "Story Nothing 4; ShrinkingPool 55 None 0; 25 Partition 0 0")]
    [InlineData(
        "Weak", "Story Nothing 3; ShrinkingPool 54 None 0, Replicas 38 None 0; 25 Partition 1 2")]
    [InlineData(
        "Weak Weak", "Story Nothing 4; ShrinkingPool 42 None 0; 25 Partition 0 0, 22 Kill 0 0")]
    [InlineData(
        "Weak",
        "Replay Nothing 3; ShrinkingPool 40 None 0; "
            + "25 Kill 0 0, 27 Kill 0 0, 10 ShortPartition 0 0")]
    [InlineData(
        "Weak", "Replay Nothing 3; GrowingPool 25 None 0; 25 Disconnect 0 0, 9 Restart 0 1")]
    [InlineData("Weak", "Wait Nothing 4; ShrinkingPool 30 None 0; 25 Fail 0 0")]

    // An upgrade.
    [InlineData("Weak", "Story Nothing 4; Upgrade 31 None 0; 25 Failover 0 0")]
    [InlineData(
        "Weak Weak Weak",
        "Story Nothing 4; Upgrade 18 None 0; 25 Fail 0 0, 7 Fail 0 0, 3 Fail 0 0")]
    [InlineData("Pass", "Story Slack 4; Upgrade 18 None 0; 25 Ratio 0 0")]
    [InlineData("Pass", "HastyScenario Nothing 4; Upgrade 25 None 0; 25 Partition 0 0")]
    [InlineData(
        "Weak", "Scenario Replicas 4; Upgrade 19 None 0; 25 Fail 0 0, 14 Ratio 0 0, 1 Restart 0 0")]

    // A task that comes back amid an upgrade or a scale-down.
    [InlineData(
        "Pass Pass Pass",
        "Story Nothing 4; Upgrade 39 None 0; 25 Fail 0 0, 28 Fail 0 1, 0 ShortPartition 0 0")]
    [InlineData(
        "Weak Weak",
        "Story Nothing 4; ShrinkingPool 33 None 0; 25 ShortPartition 0 0, 2 Failover 0 0")]

    // A wait after a repair.
    [InlineData(
        "Weak", "Wait Nothing 4; Replicas 29 KeepsCopy 0; 25 Ratio 0 0, 4 ShortPartition 0 2")]
    [InlineData(
        "Weak",
        "Wait Nothing 4; ShrinkingPool 72 GivesUp 8; 25 Ratio 0 2, 13 Failover 0 0, 2 Ratio 0 2")]
    [InlineData(
        "Weak", "Wait Slack 4; Replicas 97 None 0, Replicas 29 Adds 0; 25 ShortPartition 0 0")]
    public async Task A_shrunk_combination_keeps_its_verdicts(string verdicts, string combination)
    {
        var trial = await CombinationLaw.TryAsync(Combination.Parse(combination));

        Assert.True(trial.Breach is null && trial.Verdicts == verdicts, $"{trial.Breach} {trial}");
    }

    [SampledTheory(1)]
    [Trait(Tier.Name, Tier.Fast)]
    [InlineData("Daemon 0 None 0; 25 Kill 0 0")]
    [InlineData("DaemonOfOneName 0 None 0; 25 Partition 0 0")]
    [InlineData("ShrinkingPool 30 None 0; 25 Fail 0 0")]
    [InlineData("ShrinkingPool 31 None 0; 25 Failover 0 0")]
    [InlineData("ShrinkingPool 49 None 0; 25 Ratio 0 0")]
    [InlineData("GrowingPool 25 None 0; 25 Disconnect 0 0")]
    [InlineData("Upgrade 31 None 0; 25 Failover 0 0")]
    public async Task The_statement_that_a_weak_story_names_gives_a_pass(string run)
    {
        var story = Combination.Parse($"Story Nothing 4; {run}");
        var weak = Assert.Single((await CombinationLaw.TryAsync(story)).Answers);
        var named = weak.Text.Split("if that is intended, set ")[1].Split(';')[0];
        var statement = named.Contains('=') ? named : $"{named} = true";

        var again = await CombinationLaw.TryAsync(story, statement);
        var replay = await CombinationLaw.TryAsync(story with { Asker = Asker.Replay }, statement);

        Assert.Equal("Weak Pass Pass", $"{weak.Verdict} {again.Verdicts} {replay.Verdicts}");
    }

    [Fact]
    public async Task A_weak_story_of_a_second_framework_names_no_key()
    {
        var combination = "Story Nothing 4; Replicas 0 None 0, Daemon 0 None 0; 25 Kill 1 0";

        var trial = await CombinationLaw.TryAsync(Combination.Parse(combination));

        Assert.Matches("^second: logd has one .*may be its design", trial.Answers.Single().Text);
    }

    private async Task AssertLawAsync(int first, int count)
    {
        var sweep = await Sweep.PlayAsync(first, count);

        output.WriteLine($"{sweep}");
        Assert.True(sweep.Breaches is [], $"{sweep}");
        Assert.InRange(sweep.Harmed, count / 10, count);
        Assert.InRange(sweep.ShareOfCorrect(Verdict.Pass), 0.7, 1);
        Assert.InRange(sweep.ShareOfCorrect(Verdict.Unclear), 0, 0.03);
    }
}
