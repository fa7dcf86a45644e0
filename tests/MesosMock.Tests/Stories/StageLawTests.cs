using MesosMock.Tests.Grading;
using MesosMock.Tests.Judging;

namespace MesosMock.Tests.Stories;

/// <summary>The laws of the loop for batch frameworks whose bug is in one stage. A seed draws the
/// stages, the names, the placement, the run times, the bug and the failure.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class StageLawTests
{
    private const string Disconnect = "frameworks disconnect all";

    private static readonly string[] Failures =
    [
        "tasks force task(state=RUNNING) FAILED --mode one",
        "agents kill task(state=RUNNING) --mode one --detect 1s",
        "agents partition task(state=RUNNING) --mode one --detect 1s --return-after 30s",
        "ratio set task_failed=1 --for 14s",
        Disconnect,
    ];

    [SampledTheory(1, VerdictCases = 1)]
    [InlineData(1, 6, 1)]
    [InlineData(7, 20, 0.95)]
    [InlineData(27, 80, 0.95)]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task An_export_strikes_in_the_stage_of_its_story(
        int first, int count, double rightMin) =>
        (await PlayAsync(first, count)).AssertLaw(rightMin);

    [Fact]
    public async Task An_export_waits_for_its_job_although_another_one_takes_its_place()
    {
        var design = new JobDesign(JobHabit.CrashesAtFailure) { Stages = [2, 3], OddJob = 3 };
        var run = StartUntilStage(design, stage: 1, "2s", new Random(1), "");
        run.Act("tasks force task(sort-3) FAILED", 5);

        var backwards = TraitsOf(design with { GoesBackwards = true }, new Random(2));
        var result = await HandRun.PlayAsync(run.ExportFailed(), backwards);

        Assert.Equal(Verdict.Fail, result.Verdict);
        Assert.Empty(result.Unverified);
    }

    [Fact]
    public async Task An_export_takes_the_job_with_the_same_number_if_all_names_are_new()
    {
        var design = new JobDesign(JobHabit.CrashesAtFailure) { Stages = [2, 3], OddJob = 3 };
        var run = StartUntilStage(Named(4711), stage: 1, "10s", placement: null, "");
        run.Act("tasks force task(job-4711-3) FAILED", 5);

        var result = await HandRun.PlayAsync(run.ExportFailed(), Named(815).ToTraits());

        Assert.Equal(Verdict.Fail, result.Verdict);

        JobDesign Named(int process) =>
            design with { Naming = (_, job, _, n) => ($"job-{process}-{job}", $"{n}", "work") };
    }

    [Fact]
    public async Task An_export_expects_no_recovery_between_failures_that_came_in_another_order()
    {
        var design = new JobDesign(JobHabit.DropsFailed) { Stages = [1, 5], Workers = 5 };
        var run = StartUntilStage(design, 1, "20s +- 8s", new Random(1), "retries_jobs = true");
        run.Act("ratio set task_failed=1 --for 40s", 200);

        var text = run.ExportFailed();
        var mended = TraitsOf(design with { Habit = JobHabit.None }, new Random(2));

        Assert.DoesNotMatch("(?s)expect = .*tasks force", text);
        Assert.Equal(Verdict.Pass, (await HandRun.PlayAsync(text, mended)).Verdict);
    }

    [SampledTheory(1)]
    [InlineData("kind = 'queue'", "tasks force task(sort-31) FAILED")]
    [InlineData("kind = 'queue'", Disconnect)]
    [InlineData("healthy = 'count(task(state=RUNNING)) > 0'", "tasks force task(sort-31) FAILED")]
    [InlineData("healthy = 'count(task(state=RUNNING)) > 0'", Disconnect)]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task An_export_waits_for_a_late_stage_of_endless_work(string stated, string line)
    {
        var design =
            new JobDesign(JobHabit.CrashesAtFailure) { Stages = [30, int.MaxValue], OddStage = 1 };
        var run = StartUntilStage(design, stage: 1, "30s", placement: null, stated);
        run.Act(line, 10);

        var text = run.ExportFailed();
        var before = await HandRun.PlayAsync(text, design.ToTraits());
        var after = await HandRun.PlayAsync(text, (design with { OddStage = 2 }).ToTraits());

        Assert.Equal((Verdict.Fail, Verdict.Pass), (before.Verdict, after.Verdict));
    }

    [Theory]
    [InlineData(JobHabit.StopsAtFailure, Verdict.Fail)]
    [InlineData(JobHabit.None, Verdict.Pass)]
    internal async Task An_export_fails_if_an_earlier_failure_keeps_its_stage_from_coming(
        JobHabit habit, Verdict expected)
    {
        var design = new JobDesign(JobHabit.StopsAtFailure) { Stages = [3, 3], OddStage = 1 };
        var run = StartUntilStage(design, 0, "20s", placement: null, "retries_jobs = true");
        run.Act("tasks force task(map-1) FAILED", 30);
        run.Act("tasks force task(sort-4) FAILED", 140);

        var other = design with { Habit = habit, OddStage = null };
        var result = await HandRun.PlayAsync(run.Export(), other.ToTraits());

        Assert.Equal(expected, result.Verdict);
    }

    internal static async Task<LawTally> PlayAsync(int first, int count)
    {
        var tally = new LawTally();
        var played = 0;
        foreach (var seed in Enumerable.Range(first, count))
        {
            var random = new Random(seed);
            var naming = Draw([.. JobDesign.Namings.Keys]);
            var failure = Draw(Failures);
            var habit = Draw(JobHabit.CrashesAtFailure, JobHabit.DropsFailed);
            int[] stages = [random.Next(1, 12), random.Next(1, 6), random.Next(1, 4)];
            var stage = random.Next(1, stages.Length);
            var design = new JobDesign(failure == Disconnect ? JobHabit.CrashesAtFailure : habit)
            {
                Naming = JobDesign.Namings[naming],
                Stages = stages,
                OddStage = stage,
            };
            var placement = Draw(null, random);
            var stated = design.Habit == JobHabit.DropsFailed ? "retries_jobs = true" : "";
            var run = StartUntilStage(design, stage, Draw("12s", "10s +- 3s"), placement, stated);
            run.Wait(random.Next(4));
            run.Act(failure, 0);
            while (!DrawnLoop.IsRed(run) && run.Runner.Now < TimeSpan.FromMinutes(5))
            {
                run.Wait(1);
            }

            if (!DrawnLoop.IsRed(run))
            {
                continue;
            }

            played++;
            var text = run.ExportFailed();
            var mended = design with { Habit = JobHabit.None };
            tally.Add(
                await HandRun.PlayAsync(text, TraitsOf(design, placement)),
                await HandRun.PlayAsync(text, TraitsOf(mended, placement)),
                $"seed {seed}, {naming}, {design.Habit}, {failure}\n{text}");

            T Draw<T>(params T[] choices) => choices[random.Next(choices.Length)];
        }

        Assert.InRange(played, count * 2 / 3, count);
        return tally;
    }

    private static FrameworkTraits TraitsOf(JobDesign design, Random? placement) =>
        design.ToTraits() with { Placement = placement };

    private static HandRun StartUntilStage(
        JobDesign design, int stage, string runTime, Random? placement, string stated)
    {
        var file = $$"""
            seed = 1
            step = [{ wait = 'steady' }]
            [cluster]
            {{JobAccountTests.ClusterOf(runTime, stated)}}
            """;
        var scenario = ScenarioReader.Read("a.toml", file, ScenarioOverrides.None).Scenario;
        List<OwnJob> jobs = [];
        var traits = design.ToTraits(jobs) with { Placement = placement };
        var run = new HandRun(traits, scenario!.Server, seconds: 0);
        run.Runner.ShowsProcess = true;
        while (!jobs.Exists(job => job.Stage == stage && job.Launches > 0))
        {
            run.Wait(0.25);
        }

        run.AwaitRunningTask();
        return run;
    }
}
