namespace MesosMock.Tests.Combinations;

/// <summary>Verdicts for frameworks, actions and harms that come together. To play other seeds, set
/// <c>MESOSMOCK_LAW_SEEDS</c> to the first one and their number, such as <c>1 50000</c>.
/// <c>MESOSMOCK_LAW_SHRINK=0</c> turns shrinking off, and <c>MESOSMOCK_LAW_PLAY</c> takes one
/// combination or seed, whose stories are printed.</summary>
[LongTests]
public sealed class CombinationLawTests(Xunit.Abstractions.ITestOutputHelper output)
{
    [Fact]
    public Task The_law_holds_for_a_few_combinations() => AssertLawAsync(first: 1, count: 10);

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public Task The_law_holds_for_some_combinations() => AssertLawAsync(first: 11, count: 60);

    [Fact]
    [Trait(Tier.Name, Tier.Sweeps)]
    public Task The_law_holds_for_many_combinations()
    {
        var seeds = Environment.GetEnvironmentVariable("MESOSMOCK_LAW_SEEDS") ?? "71 1990";
        var numbers = Array.ConvertAll(seeds.Split(' '), int.Parse);
        return AssertLawAsync(numbers[0], numbers[1]);
    }

    [Fact]
    public async Task One_combination_is_printed_with_its_steps()
    {
        var text = Environment.GetEnvironmentVariable("MESOSMOCK_LAW_PLAY")
            ?? "Story Nothing 4; Replicas 0 None 0; 25 Fail 0 0";
        var combination = int.TryParse(text, out var seed)
            ? Combination.Draw(seed)
            : Combination.Parse(text);

        var law = await CombinationLaw.TryAsync(combination);

        output.WriteLine($"{combination}\n{law.Describe()}");
        Assert.Empty(law.Breaches);
    }

    /// <summary>Each case has once broken the law. A refused export has no verdict.</summary>
    [SampledTheory(3)]
    [Trait(Tier.Name, Tier.Fast)]

    // A harm after the first recovery, while the failure goes on.
    [InlineData("Unclear", "Story Nothing 4; Replicas 28 Adds 10; 25 Partition 0 0")]
    [InlineData("Unclear", "Story Nothing 4; Replicas 28 GivesUp 15; 25 Partition 0 0")]
    [InlineData(
        "Unclear Unclear",
        "Story Nothing 4; Replicas 25 GivesUp 14; 25 Partition 0 0, 15 Fail 0 0")]
    [InlineData("Unclear", "Story Nothing 4; Replicas 32 Adds 23; 25 Ratio 0 0")]
    [InlineData("Unclear", "Replay Nothing 4; Replicas 28 Adds 10; 25 Partition 0 0")]
    [InlineData("Unclear", "Wait Nothing 4; Upgrade 31 Adds 26; 25 Fail 0 0")]

    // A condition with slack has its calm time.
    [InlineData("Fail", "HastyScenario Slack 4; Replicas 32 Crashes 0; 25 Fail 0 0")]

    // A second framework.
    [InlineData("", "Export Nothing 4; Replicas 38 None 0, Replicas 25 Crashes 0; 25 Fail 1 0")]
    [InlineData(
        "Pass", "Story Nothing 4; Replicas 87 None 0, Replicas 39 Crashes 0; 25 Disconnect 0 0")]
    [InlineData("Unclear", "Wait Nothing 4; Replicas 49 None 0, Replicas 30 Adds 0; 25 Fail 1 0")]
    [InlineData("Unclear", "Wait Nothing 4; Queue 29 None 0, Queue 75 LeaksSlot 0; 25 Fail 1 0")]

    // A kept copy that a ratio ends, or that makes up for a scale-down.
    [InlineData(
        "Unclear Unclear",
        "Story Nothing 4; Replicas 13 KeepsCopy 0; 25 Ratio 0 1, 1 ShortPartition 0 1")]
    [InlineData(
        "Unclear Unclear Fail",
        "Story Nothing 4; ShrinkingPool 35 KeepsCopy 0; "
            + "25 Ratio 0 1, 28 Fail 0 2, 27 ShortPartition 0 0")]

    // A baseline that an upgrade, a scale-down or a new master has made too generous.
    [InlineData("Unclear", "Story Nothing 4; Upgrade 36 Adds 0; 25 Fail 0 0")]
    [InlineData("Unclear", "Story Nothing 4; ShrinkingPool 25 Adds 0; 25 Restart 0 0")]
    [InlineData(
        "Unclear Unclear",
        "Story Nothing 4; GrowingPool 40 GivesUp 18; 25 Failover 0 0, 12 Failover 0 0")]

    // A ratio's first hit comes after the crash.
    [InlineData(
        "Fail Fail Fail",
        "Story Nothing 4; Queue 26 Crashes 8; 25 Ratio 0 0, 0 Partition 0 0, 1 Ratio 0 1")]

    // A daemon.
    [InlineData("Unclear", "Story Nothing 4; Daemon 0 None 0; 25 Kill 0 0")]
    [InlineData("Unclear", "Export Nothing 4; Daemon 41 None 0; 25 Partition 0 0")]
    [InlineData(
        "Unclear", "Replay Nothing 4; DaemonOfOneName 22 None 0; 25 Partition 0 0, 29 Fail 0 0")]
    [InlineData(
        "Unclear", "Export Nothing 4; DaemonOfOneName 66 None 0; 25 Ratio 0 0, 0 Partition 0 0")]
    [InlineData(
        "Unclear Unclear",
        "Story Nothing 4; DaemonOfOneName 15 None 0; 25 Ratio 0 0, 12 Partition 0 0")]
    [InlineData(
        "Pass Pass Pass",
        "Story Slack 4; DaemonOfOneName 36 None 0; "
            + "25 Partition 0 0, 0 Disconnect 0 0, 22 Partition 0 0")]

    // A pool.
    [InlineData("Unclear", "Story Nothing 4; ShrinkingPool 31 None 0; 25 Failover 0 0")]
    [InlineData(
        "Unclear Unclear", "Story Nothing 4; ShrinkingPool 26 None 0; 25 Restart 0 0, 1 Fail 0 0")]
    [InlineData("Unclear", "Story Nothing 4; ShrinkingPool 55 None 0; 25 Partition 0 0")]
    [InlineData(
        "Unclear",
        "Story Nothing 3; ShrinkingPool 54 None 0, Replicas 38 None 0; 25 Partition 1 2")]
    [InlineData(
        "Unclear Unclear",
        "Story Nothing 4; ShrinkingPool 42 None 0; 25 Partition 0 0, 22 Kill 0 0")]
    [InlineData(
        "Unclear",
        "Replay Nothing 3; ShrinkingPool 35 None 0; "
            + "25 Kill 0 0, 27 Kill 0 0, 10 ShortPartition 0 0")]
    [InlineData(
        "Unclear", "Replay Nothing 3; GrowingPool 25 None 0; 25 Disconnect 0 0, 9 Restart 0 1")]
    [InlineData("Unclear", "Wait Nothing 4; ShrinkingPool 30 None 0; 25 Fail 0 0")]

    // An upgrade.
    [InlineData("Unclear", "Story Nothing 4; Upgrade 31 None 0; 25 Failover 0 0")]
    [InlineData(
        "Unclear Unclear Unclear",
        "Story Nothing 4; Upgrade 18 None 0; 25 Fail 0 0, 7 Fail 0 0, 3 Fail 0 0")]
    [InlineData("Pass", "Story Slack 4; Upgrade 18 None 0; 25 Ratio 0 0")]
    [InlineData("Unclear", "HastyScenario Nothing 4; Upgrade 25 None 0; 25 Partition 0 0")]
    [InlineData(
        "Unclear",
        "Scenario Replicas 4; Upgrade 19 None 0; 25 Fail 0 0, 14 Ratio 0 0, 1 Restart 0 0")]

    // A task that comes back amid an upgrade or a scale-down.
    [InlineData(
        "Pass Pass Pass",
        "Story Nothing 4; Upgrade 39 None 0; 25 Fail 0 0, 28 Fail 0 1, 0 ShortPartition 0 0")]
    [InlineData(
        "Unclear Unclear",
        "Story Nothing 4; ShrinkingPool 33 None 0; 25 ShortPartition 0 0, 2 Failover 0 0")]

    // A wait after a repair.
    [InlineData(
        "Unclear", "Wait Nothing 4; Replicas 29 KeepsCopy 0; 25 Ratio 0 0, 4 ShortPartition 0 2")]
    [InlineData(
        "Unclear",
        "Wait Nothing 4; ShrinkingPool 72 GivesUp 8; 25 Ratio 0 2, 13 Failover 0 0, 2 Ratio 0 2")]
    [InlineData(
        "Unclear", "Wait Slack 4; Replicas 97 None 0, Replicas 29 Adds 0; 25 ShortPartition 0 0")]

    // A wait after `heal`, which has ended the failure amid which a healthy task was restarted.
    [InlineData(
        "Unclear",
        "Wait Nothing 5; SeveralApps 0 Relaunches 9; "
            + "25 EndlessPartition 0 0, 6 Disconnect 0 0, 18 Heal 0 0")]
    [InlineData(
        "Unclear Unclear Unclear",
        "StoryAndWait Nothing 5; SeveralApps 0 Relaunches 9; "
            + "25 EndlessPartition 0 0, 6 Disconnect 0 0, 18 Heal 0 0")]

    // Nothing goes on after the replacement.
    [InlineData("Unclear", "Story Nothing 4; Queue 0 Stalls 0; 25 Fail 0 4")]
    [InlineData("Fail", "Story Nothing 4; Replicas 0 Hangs 0; 25 Fail 0 0")]
    [InlineData("Fail", "Story Nothing 4; Replicas 0 StopsOffers 0; 25 Disconnect 0 0")]
    [InlineData("Fail Fail", "StoryAndWait AllAppKeys 4; Queue 56 Stalls 0; 25 Ratio 0 0")]

    // Copies that nothing had called for, before a failover.
    [InlineData(
        "Unclear Unclear",
        "Story Nothing 4; OneName 22 EveryOffer 0; 25 Fail 0 0, 3 Failover 0 0")]

    // A replacement fails just when its task comes back.
    [InlineData(
        "Pass",
        "Replay Nothing 3; SeveralApps 24 None 0, OneName 44 None 0; "
            + "25 Ratio 0 0, 0 ShortPartition 0 0")]

    // A wrong replacement, or none.
    [InlineData("Unclear", "Story Nothing 4; Replicas 0 NoCommand 0; 25 Fail 0 0")]
    [InlineData("Unclear", "Wait Nothing 3; ServicesAndJobs 0 Forgets 0; 25 Kill 0 0")]

    // A later action hides no harm.
    [InlineData(
        "Fail Fail", "StoryAndWait Nothing 4; ServicesAndJobs 34 RepeatsJob 0; 25 Ratio 0 0")]
    [InlineData(
        "Fail", "Wait Nothing 3; ShrinkingPool 25 None 0, Queue 26 RepeatsJob 0; 25 Ratio 1 0")]
    [InlineData(
        "Unclear",
        "HastyScenario Nothing 4; SeveralApps 22 EveryOffer 0; "
            + "25 Partition 0 0, 2 Fail 0 0, 23 Failover 0 0")]

    // A stated flow counts before the jobs have shown their pace.
    [InlineData("Fail", "HastyScenario ConstantFlow 4; Queue 42 Stalls 0; 25 Fail 0 0")]
    [InlineData(
        "Fail", "Scenario ConstantFlow 4; ServicesAndJobs 25 LeaksSlot 0; 25 ShortPartition 0 0")]
    [InlineData("Pass", "HastyScenario ConstantFlow 4; Queue 42 None 0; 25 Fail 0 0")]
    [InlineData(
        "Fail", "Replay ConstantFlow 4; ServicesAndJobs 51 Stalls 0; 25 EndlessPartition 0 4")]

    // A statement counts after a failed task, too.
    [InlineData("Fail", "Story GangSize 4; Replicas 0 RestartsAll 0; 25 Fail 0 0")]
    [InlineData("Fail", "Story ReplacesHealthyTasks 4; Replicas 0 EveryOffer 0; 25 Fail 0 0")]
    public async Task A_shrunk_combination_keeps_its_verdicts(string verdicts, string combination)
    {
        var law = await CombinationLaw.TryAsync(Combination.Parse(combination));

        Assert.True(
            law.Breaches.Count == 0 && law.Verdicts == verdicts,
            $"{string.Join(", ", law.Breaches)} {law}");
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
    [InlineData("Gang 0 None 0; 25 Fail 0 0")]
    public async Task The_statement_that_an_unclear_story_names_gives_a_pass(string run)
    {
        var story = Combination.Parse($"Story Nothing 4; {run}");
        var unclear = Assert.Single(await new CombinationRun(story).PlayAsync());
        Assert.True(unclear.Question is not null, $"{unclear}");
        string[] keys = [unclear.Question.Yes.Line];

        var again = await new CombinationRun(story) { Keys = keys }.PlayAsync();
        var replay = await new CombinationRun(story with { Asker = Asker.Replay }) { Keys = keys }
            .PlayAsync();

        Assert.Equal([Verdict.Pass, Verdict.Pass], again.Concat(replay).Select(one => one.Verdict));
    }

    [Fact]
    public async Task An_unclear_story_of_a_second_framework_asks_nothing()
    {
        var combination = "Story Nothing 4; Replicas 0 None 0, Daemon 0 None 0; 25 Kill 1 0";

        var answers = await new CombinationRun(Combination.Parse(combination)).PlayAsync();

        Assert.True(answers is [{ Verdict: Verdict.Unclear, Question: null }], $"{answers[0]}");
    }

    private async Task AssertLawAsync(int first, int count)
    {
        var sweep = new Sweep(Environment.GetEnvironmentVariable("MESOSMOCK_LAW_SHRINK") != "0");

        await sweep.PlayAsync(first, count);

        output.WriteLine($"{sweep}");
        Assert.False(sweep.HasBreach, $"{sweep}");
        Assert.True(sweep.Harmed >= count / 4, $"{sweep}");
        Assert.True(sweep.ShareOf(Excuse.Doubt) <= 0.1, $"{sweep}");
    }
}
