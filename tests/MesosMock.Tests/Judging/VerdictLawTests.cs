using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;
using static MesosMock.Tests.Judging.AgreementTests;

namespace MesosMock.Tests.Judging;

/// <summary>The laws of verdicts, for random frameworks and failures in a simulated cluster.
/// </summary>
public sealed class VerdictLawTests
{
    private static readonly Bug[] LawBugs =
    [
        Bug.None, Bug.None, Bug.KeepsReplacedTasks, Bug.IgnoresFailed, Bug.IgnoresLost,
        Bug.NeverResubscribes, Bug.IgnoresGoneByOperator, Bug.StopsLaunchingAfterReconnect,
    ];

    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, 40)];

    [SampledTheory(0, VerdictCases = 7)]
    [MemberData(nameof(Seeds))]
    public async Task With_equal_limits_all_ways_of_judging_agree_on_a_random_failure(int seed)
    {
        var row = RandomRow(new Random(seed));

        var (judgements, _) = await JudgeInAllWaysAsync(row);

        var verdicts = judgements.Select(judgement => judgement.Verdict).Distinct();
        Assert.True(verdicts.Count() == 1, $"{row.Bug}, {row.Failure}: {Tell(judgements)}");
    }

    [SampledTheory(0, VerdictCases = 7)]
    [MemberData(nameof(Seeds))]
    public async Task A_stall_of_the_mock_or_the_framework_turns_no_verdict_into_its_opposite(
        int seed)
    {
        var random = new Random(seed);
        var row = RandomRow(random);
        var stall = new Stall(
            IsOfMock: random.Next(2) == 0,
            After: random.NextDouble() * (row.Lasts + 3),
            Lasts: random.GetItems([1.0, 4, 9, 25], 1)[0]);

        await AssertStallKeepsVerdictAsync(row, stall);
    }

    [SampledTheory(1)]
    [InlineData(Bug.KeepsReplacedTasks, true, 8, 0.5, 8)]
    [InlineData(Bug.KeepsReplacedTasks, false, 3, 1.2, 8)]
    [InlineData(Bug.None, true, 8, 0.5, 8)]
    [InlineData(Bug.None, false, 3, 1.2, 8)]
    public Task A_stall_across_a_whole_outage_turns_no_verdict_into_its_opposite(
        Bug bug, bool isOfMock, int outage, double after, double lasts)
    {
        var cluster = $"{Roomy}\nframework = {{ replicas = 3, calm_time = '1s' }}";
        var row = new Row(bug, $"{Cut} --detect 1s --return-after {outage}s", "", cluster)
        {
            Lasts = outage + 1,
        };

        return AssertStallKeepsVerdictAsync(row, new(isOfMock, after, lasts));
    }

    [SampledTheory(0, VerdictCases = 9)]
    [MemberData(nameof(Seeds))]
    public async Task An_added_assertion_never_improves_the_verdict_of_a_scenario(int seed)
    {
        var random = new Random(seed);
        var row = RandomRow(random);
        if (seed % 4 == 0)
        {
            row = row with { Failure = "fault add kill.lost" };
        }

        string[] assertions =
        [
            "{ never = 'call(TEARDOWN)' },",
            "{ never = 'lint(error)' },",
            "{ expect = 'count(agent(*)) > 0' },",
            "{ expect = 'event(OFFERS)', within = '2m' },",
            "{ expect = 'count(task(state=RUNNING)) > 0' },",
        ];
        var lines = row.Scenario.Split('\n').ToList();
        var closing = lines.FindIndex(line => line.Contains("expect = 'steady'"));
        lines.Insert(closing + random.Next(2), random.GetItems(assertions, 1)[0]);
        var stricter = string.Join('\n', lines);

        var before = (await PlayAsync(row, row.Scenario)).Verdict;
        var after = (await PlayAsync(row, stricter)).Verdict;

        Assert.True(Verdicts.Worst([before, after]) == after, $"{before}, {after}\n{stricter}");
    }

    [Theory]
    [InlineData("")]
    [InlineData("{ never = 'call(TEARDOWN)' },")]
    public async Task A_fault_that_hits_late_fails_a_buggy_framework_with_or_without_a_never(
        string never)
    {
        var result = await HandRun.PlayAsync(
            $$"""
            framework.replicas = 3
            cluster.like_mesos = true
            step = [
              { wait = 'steady' }, {{never}}
              { do = 'fault add task.crash-loop --at 20s --for 30s --target task(work-0)' },
              { expect = 'steady' },
            ]
            """,
            Bug.IgnoresFailed);

        Assert.Equal(Verdict.Fail, result.Verdict);
    }

    private static async Task AssertStallKeepsVerdictAsync(Row row, Stall stall)
    {
        var usual = new HandRun(row.Traits, row.Options, seconds: 0).ExpectRecovery(120, row.Lines);

        var (judgements, _) = await JudgeInAllWaysAsync(row with { Stall = stall });

        Assert.True(
            judgements.All(
                one => one.HasRecovered == usual.HasRecovered || one.Verdict == Verdict.Unclear),
            $"{row.Bug}, {row.Failure}, {stall}: {usual.Verdict} became {Tell(judgements)}");
    }

    private static Row RandomRow(Random random)
    {
        var bug = random.GetItems(LawBugs, 1)[0];
        var outage = random.Next(6, 40);
        var (failure, lasts) = random.Next(8) switch
        {
            0 => (Fail, 0),
            1 => ("tasks force task({task}) LOST", 0),
            2 => ("agents gone agent({agent})", 0),
            3 => ($"{Fail};{Disconnect}", 0),
            4 => ($"{Fail};master failover --gap {outage}s", outage),
            5 => ($"agents restart agent({{agent}}) --down {outage}s", outage),
            _ => ($"{Cut} --detect 1s --return-after {outage}s", outage + 1),
        };
        var statement = random.Next(2) == 0 ? "framework.replicas = 3" : "";
        return new(bug, failure, Expected: "", $"{Roomy}\n{statement}") { Lasts = lasts };
    }
}
