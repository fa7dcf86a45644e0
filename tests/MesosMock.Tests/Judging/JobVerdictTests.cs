using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>The table of verdicts on jobs holds alike in a story, its export, a scenario and a
/// test's wait.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class JobVerdictTests
{
    private const string Fail = "tasks force task(state=RUNNING) FAILED --mode one";
    private const string FailAll = "tasks force task(state=RUNNING) FAILED";
    private const string Loop = "tasks crash-loop task(map-1) after=1s --for 15s";
    private const string Disconnect = "frameworks disconnect all";
    private const string Failover = "master failover --gap 10s";
    private const string Cut = "agents partition task(state=RUNNING) --mode one --detect 1s";
    private const string ShortCut = $"{Cut} --return-after 8s";
    private const string Kill = "agents kill task(state=RUNNING) --mode one --detect 1s";
    private const string Retries = "retries_jobs = true";
    private const string Once = "repeats_jobs = false";
    private const string Repeats = "repeats_jobs = true";

    private static readonly JobDesign Periodic = new(JobHabit.Periodic) { Stages = [3] };
    private static readonly JobDesign Relaunching = new(JobHabit.KeepsReturned) { Backoff = 9 };
    private static readonly JobDesign Limited = new() { TriesMax = 3 };
    private static readonly JobDesign Dropping = new(JobHabit.DropsFailed);

    private static readonly JobDesign RarePipeline =
        Periodic with { Stages = [3, 3], Period = 3600, TriesMax = 1 };

    private static readonly Dictionary<string, Case> Cases = new()
    {
        ["retried"] = new(new(), Fail, "Pass"),
        ["retried, as stated"] = new(new(), Fail, "Pass", $"{Retries}\n{Once}"),
        ["retried after other jobs"] = new(new() { Backoff = 15 }, Fail, "Pass"),
        ["retried long after other jobs"] = new(new() { Backoff = 60 }, Fail, "Pass"),
        ["retried long after other jobs, as stated"] =
            new(new() { Backoff = 60 }, Fail, "Pass", Retries),
        ["a failover"] = new(new(), Failover, "Pass", Once),
        ["dropped"] = new(Dropping, Fail, "Unclear WorkMissing"),
        ["dropped with its agent"] = new(Dropping, Kill, "Unclear WorkMissing"),
        ["dropped, against the statement"] = new(Dropping, Fail, "Fail WorkMissing", Retries),
        ["dropped, as stated"] = new(Dropping, Fail, "Pass", "retries_jobs = false"),
        ["the queue stops"] = new(new(JobHabit.StopsAtFailure), Fail, "Fail WorkMissing"),
        ["the retry runs again"] = new(new(JobHabit.RepeatsRetried), Fail, "Fail JobRepeated"),
        ["a long retry runs again"] =
            new(new(JobHabit.RepeatsRetried), Fail, "Fail JobRepeated", Once) { RunTime = 40 },
        ["the retry may run again"] = new(new(JobHabit.RepeatsRetried), Fail, "Pass", Repeats),
        ["two retries"] = new(new(JobHabit.RetriesTwice), Fail, "Fail HealthyTaskCopied"),
        ["it begins again"] = new(new(JobHabit.BeginsAgainWhenBack), Failover, "Fail JobRepeated"),
        ["copies"] =
            new(new(JobHabit.CopiesWhenBack), Disconnect, "Fail HealthyTaskCopied", Repeats)
            {
                RunTime = 40,
            },
        ["its jobs are killed as strays"] =
            new(new(JobHabit.KillsJobsWhenBack), Disconnect, "Unclear JobAbandoned", Retries)
            {
                RunTime = 40,
            },
        ["copies that outlast the time limit"] =
            new(new(JobHabit.CopiesWhenBack), Disconnect, "Fail HealthyTaskCopied", Retries)
            {
                RunTime = 600,
            },
        ["many copies"] =
            new(new(JobHabit.CopiesWhenBack) { Copies = 3 }, Disconnect, "Fail"),
        ["each new job twice"] =
            new(new(JobHabit.DoublesNewJobsWhenBack), Disconnect, "Fail HealthyTaskCopied"),
        ["always twice"] = new(new(JobHabit.RepeatsAll), Fail, "Pass"),
        ["always twice, against the statement"] =
            new(new(JobHabit.RepeatsAll), Fail, "Fail JobRepeated", Once),
        ["a returned job is kept"] =
            new(new(JobHabit.KeepsReturned), $"{Cut} --return-after 8s", "Fail WorkTwice", Retries)
            {
                RunTime = 50,
            },
        ["a returned job is launched again"] =
            new(Relaunching, ShortCut, "Fail WorkTwice") { RunTime = 50 },
        ["a returned job is launched again, and then killed"] =
            new(new() { Backoff = 9, KillDelay = 5 }, ShortCut, "Pass", Once) { RunTime = 50 },
        ["a returned job is killed"] =
            new(new(), $"{Cut} --return-after 8s", "Pass", Once) { RunTime = 50 },
        ["a returned job is killed and dropped"] =
            new(Dropping, ShortCut, "Unclear WorkMissing", "kind = 'queue'") { RunTime = 50 },
        ["a returned job is killed and dropped, against the statement"] =
            new(Dropping, ShortCut, "Fail WorkMissing", Retries) { RunTime = 50 },
        ["a returned job is killed and dropped, as stated"] =
            new(Dropping, ShortCut, "Pass", "retries_jobs = false") { RunTime = 50 },
        ["a returned job is killed before its retry"] =
            new(new() { Backoff = 15 }, ShortCut, "Pass", Retries) { RunTime = 50 },
        ["a returned job is killed after its retry"] =
            new(new(), ShortCut, "Pass", Retries) { RunTime = 50 },
        ["a returned job is adopted"] =
            new(new(JobHabit.KeepsReturned) { TriesMax = 1 }, ShortCut, "Pass", Retries)
            {
                RunTime = 50,
            },
        ["finished behind a partition"] = new(new(), $"{Cut} --return-after 20s", "Pass", Once),
        ["periodic"] = new(Periodic with { Period = 10 }, Failover, "Pass"),
        ["periodic, as stated"] = new(Periodic with { Period = 25 }, Failover, "Pass", Repeats),
        ["periodic for the first time"] =
            new(Periodic, "master failover --gap 45s", "Unclear JobRepeated") { RunTime = 30 },
        ["periodic and rare, without retries"] =
            new(Periodic with { Period = 3600, TriesMax = 1 }, FailAll, "Unclear WorkMissing")
            {
                Stated = "kind = 'queue'",
                RunTime = 40,
            },
        ["a retry limit"] = new(Limited, Loop, "Unclear JobGivenUp", Retries) { RunTime = 40 },
        ["a speculative copy"] =
            new(new(JobHabit.Speculates), Fail, "Unclear HealthyTaskCopied", Once),
        ["a stage is computed again"] =
            new(new(JobHabit.RecomputesStage), Kill, "Fail JobRepeated", Once),
        ["a batch framework ends"] = new(new() { Stages = [12] }, Fail, "Pass"),
        ["a batch framework drops its last jobs"] =
            new(Dropping with { Stages = [3] }, FailAll, "Fail") { RunTime = 40 },
        ["a batch framework gives up"] =
            new(Limited with { Stages = [3] }, Loop, "Unclear JobGivenUp") { RunTime = 40 },
        ["it stays idle at its retry limit"] =
            new(Periodic with { Period = 3600, TriesMax = 3 }, Loop, "Unclear JobGivenUp")
            {
                RunTime = 40,
            },
    };

    // These depend on how far the work has come at the failure, so only a story plays them.
    private static readonly Dictionary<string, Case> Lookalikes = new()
    {
        ["idle and healthy"] =
            new(RarePipeline, FailAll, "Unclear", "healthy = 'count(task(state=RUNNING)) <= 3'")
            {
                RunTime = 14,
            },
        ["stopped and unhealthy"] =
            new(new(JobHabit.StopsAtFailure), FailAll, "Fail")
            {
                Stated = "healthy = 'event(UPDATE, state=FINISHED)'",
            },
        ["idle until its next period"] =
            new(RarePipeline, FailAll, "Unclear", Repeats) { RunTime = 14 },
        ["twice from the first job on"] =
            new(new(JobHabit.RepeatsAll), Fail, "Unclear") { RunTime = 20 },
        ["twice only since the failure"] =
            new(new(JobHabit.RepeatsAll) { Stages = [9, 99], OddStage = 1 }, Fail, "Fail"),
        ["a periodic job beside a queue"] =
            new(new(JobHabit.FirstJobIsPeriodic) { Period = 22 }, Fail, "Unclear"),
        ["a returned job is launched again just before its end"] =
            new(Relaunching, ShortCut, "Unclear") { RunTime = 32 },
        ["a returned job is launched again just before its end, against the statement"] =
            new(Relaunching, ShortCut, "Fail", Once) { RunTime = 32 },
        ["a job that has finished behind a partition is launched again"] =
            new(Relaunching, ShortCut, "Unclear", Once),
        ["a job that has finished behind a partition is launched again, without a statement"] =
            new(Relaunching, ShortCut, "Pass"),
        ["a returned job is launched again, against both statements"] =
            new(Relaunching, ShortCut, "Fail", $"{Once}\nretries_jobs = false") { RunTime = 50 },
        ["a returned job has nearly finished"] =
            new(new(JobHabit.KeepsReturned), $"{Cut} --return-after 8s", "Pass") { RunTime = 32 },
    };

    public static TheoryData<string> Names => [.. Cases.Keys];

    public static TheoryData<string> LookalikeNames => [.. Lookalikes.Keys];

    [SampledTheory(1, VerdictCases = 14, WithBug = "the queue stops")]
    [MemberData(nameof(Names))]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task All_ways_of_judging_jobs_give_the_verdict_of_the_table(string name)
    {
        var row = Cases[name];
        var lines = row.Failure.Split(';');
        var run = row.Start();
        Array.ForEach(lines, line => run.Act(line, 0));
        var story = run.Wait(170);
        var export = run.Export();

        var test = row.Start();
        var action = test.Journal.Last + 1;
        Array.ForEach(lines, line => test.Act(line, 0));
        Judgement[] judgements =
        [
            story.Judgement!,
            await PlayAsync(export, row),
            await PlayAsync(row.Scenario, row),
            test.Ask(new() { Timeout = TimeSpan.FromMinutes(2), Action = action }),
        ];

        var verdicts = judgements
            .Select(one => $"{one.Verdict} {(one.Problem ?? one.Difference)?.Kind}").ToList();
        Assert.True(
            verdicts.TrueForAll(one => one.StartsWith(row.Expected, StringComparison.Ordinal)),
            $"{string.Join(" | ", verdicts)}; {story.End}\n{export}");
    }

    [Theory]
    [MemberData(nameof(LookalikeNames))]
    public void A_broken_queue_fails_and_a_design_that_resembles_it_does_not(string name)
    {
        var row = Lookalikes[name];

        var story = row.Start().Act(row.Failure, 170);

        Assert.Equal(row.Expected, $"{story.Verdict}");
    }

    [Theory]
    [InlineData(
        "dropped", "^map-[0-9]+ did not run again. Does it .* apps.map.retries_jobs = true$")]
    [InlineData("always twice", "^recovered after .*; .*jobs finished twice, as without a")]
    [InlineData(
        "finished behind a partition", "1 job finished twice, since the first run seemed lost")]
    [InlineData("dropped, as stated", "^as expected; 1 job is lost, as retries_jobs = false")]
    [InlineData("a retry limit", "^map-1 did not run again after 3 tries")]
    public void A_story_names_the_job_and_the_key_or_the_count(string name, string end) =>
        Assert.Matches(end, Cases[name].Start().Act(Cases[name].Failure, 150).End);

    [Theory]
    [InlineData("finished behind a partition", @"^1 job finished twice: map-\d+$")]
    [InlineData("always twice", @"finished twice.*: map-\d+, map-\d+")]
    public void A_step_of_a_story_names_the_jobs_that_finished_twice(string name, string step)
    {
        var story = Cases[name].Start().Act(Cases[name].Failure, 70);

        Assert.Matches(step, story.Steps.Single(one => one.Text.Contains("finished twice")).Text);
    }

    [Theory]
    [InlineData(JobHabit.None, "Pass")]
    [InlineData(JobHabit.DropsFailed, "Unclear")]
    [InlineData(JobHabit.RepeatsRetried, "Fail")]
    public async Task The_story_of_a_ratio_and_its_export_follow_the_table(
        JobHabit habit, string expected)
    {
        var row = new Case(new(habit) { Backoff = 2 }, Fail, expected);
        var run = row.Start();

        var story = run.Act("ratio set ratio_task_failed=0.2", 150);
        var export = run.Export(story.Sequence);
        var replay = await PlayAsync(export, row);

        Assert.False(
            habit == JobHabit.DropsFailed
            && story.Steps.Any(step => step.Kind == StoryStepKind.Recovered));
        Assert.True(
            $"{story.Verdict} {replay.Verdict}" == $"{expected} {expected}",
            $"{story.Verdict} {replay.Verdict} {story.End}\n{export}");
    }

    [Theory]
    [InlineData(JobHabit.None, "Pass")]
    [InlineData(JobHabit.FailsAfterTeardown, "Fail")]
    public async Task An_export_waits_for_the_exit_code_that_follows_the_last_retry(
        JobHabit habit, string expected)
    {
        var row = new Case(new() { Stages = [3] }, Fail, expected, Retries) { RunTime = 40 };
        var run = row.Start();
        run.Act(Fail, 60);

        var changed = row with { Design = row.Design with { Habit = habit } };
        var result = await HandRun.PlayAsync(run.Export(), changed.Design.ToTraits());

        Assert.Equal(expected, $"{result.Verdict}");
    }

    [Theory]
    [InlineData(25, 0, "Pass", false)]
    [InlineData(25, 1, "Fail", false)]
    [InlineData(3600, 0, "Pass", true)]
    public async Task A_test_waits_for_a_late_exit_or_says_that_it_has_not_seen_one(
        int delay, int code, string expected, bool isUnverified)
    {
        var design = new JobDesign(JobHabit.FailsAfterTeardown)
        {
            Stages = [3],
            ExitDelay = delay,
            LateExitCode = code,
        };
        var row = new Case(design, Fail, expected, Retries) { RunTime = 40 };
        var run = row.Start();
        var began = run.Runner.Now;

        var wait = run.ExpectRecovery(120, Fail);
        var scenario = await PlayAsync(row.Scenario, row);

        Assert.InRange((run.Runner.Now - began).TotalSeconds, 60, 90);
        Assert.All([wait, scenario], one => Assert.Equal(
            (expected, isUnverified),
            ($"{one.Verdict}", one.Unverified.Contains(JudgementText.Exits))));
    }

    [SampledTheory(1)]
    [InlineData(int.MaxValue, JobHabit.None, true, "Pass")]
    [InlineData(3, JobHabit.Periodic, true, "Fail")]
    [InlineData(3, JobHabit.Periodic, false, "Unclear")]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task A_batch_job_that_hangs_at_its_retry_limit_fails_if_its_usual_end_is_known(
        int tries, JobHabit habit, bool isKnown, string expected)
    {
        var design = new JobDesign(habit) { Stages = [3], Period = 3600, TriesMax = tries };
        var scenario = $$"""
            step = [
              { when = 'count(task(state=RUNNING)) == 3', do = '{{Loop}}' },
              { expect = 'steady', within = '2m' },
            ]
            {{(isKnown ? "job = { finishes = 3, exit_code = 0 }" : "")}}
            [cluster]
            {{JobAccountTests.ClusterOf("20s", "kind = 'batch'")}}
            """;

        var result = await HandRun.PlayAsync(scenario, design.ToTraits());

        Assert.Equal(expected, $"{result.Verdict}");
    }

    [Fact]
    public void A_story_counts_down_to_unclear_and_never_calls_a_lost_job_recovered()
    {
        var run = Cases["dropped"].Start();

        var early = run.Act(Fail, 10);
        var later = Enumerable.Range(0, 130).Select(_ => run.Wait(1)).ToList();

        Assert.InRange(early.TimeLeft!.Value.TotalSeconds, 110, 112);
        Assert.All(later, story => Assert.DoesNotContain("recovered", story.Summary));
        Assert.Equal(Verdict.Unclear, later[^1].Verdict);
    }

    [Theory]
    [InlineData(0, "2s")]
    [InlineData(20, "2s")]
    [InlineData(20, "30s")]
    public void A_periodic_pipeline_is_no_queue_that_begins_again(int wait, string gap)
    {
        var run = new Case(Periodic with { Stages = [1, 1, 1], Period = 60 }, Fail, "").Start();
        run.Wait(wait);

        var story = run.Act($"master failover --gap {gap}", 100);

        Assert.True(story.Judgement!.HasRecovered, story.End);
        Assert.Equal(3, run.Cluster.ViewForConsole().Tested!.Jobs!.Twice);
    }

    [Theory]
    [InlineData(JobHabit.None, "Pass")]
    [InlineData(JobHabit.DropsFailed, "Fail")]
    public async Task A_stated_queue_is_judged_even_if_the_scenario_has_not_waited_for_steady(
        JobHabit habit, string expected)
    {
        var row = new Case(new(habit), Fail, expected, $"kind = 'queue'\n{Retries}");
        var scenario = row.Scenario.Replace("{ wait = 'steady', within = '60s' },", "");

        Assert.Equal(expected, $"{(await PlayAsync(scenario, row)).Verdict}");
    }

    [Fact]
    public void A_story_shows_the_launch_beside_a_job_that_has_come_back()
    {
        var story = Cases["a returned job is launched again"].Start().Act(ShortCut, 70);

        Assert.Contains(story.Steps, step => step.Text.Contains(" launched map-"));
    }

    [Theory]
    [InlineData("a returned job is kept", true)]
    [InlineData("a returned job is launched again just before its end", true)]
    [InlineData("a job that has finished behind a partition is launched again", true)]
    [InlineData("dropped", false)]
    public void Without_a_time_limit_a_late_reaction_to_a_job_costs_no_verdict(
        string name, bool isOver)
    {
        var row = Cases.GetValueOrDefault(name) ?? Lookalikes[name];
        var run = row.Start();
        run.Act(DebuggerTests.Off, 0);

        var story = run.Act(row.Failure, 300);
        var withLimits = run.Act("expect set timeout=auto", 10);

        Assert.Equal(isOver ? Verdict.Pass : Verdict.Open, story.Verdict);
        Assert.Equal(story.Verdict, withLimits.Verdict);
    }

    [Fact]
    public void A_lost_job_does_not_count_against_the_next_test()
    {
        var run = Cases["dropped"].Start();

        var first = run.ExpectRecovery(10, Fail);
        var second = run.ExpectRecovery(60, Disconnect);

        Assert.Equal((Verdict.Unclear, Verdict.Pass), (first.Verdict, second.Verdict));
    }

    [Fact]
    public void A_job_that_one_failure_has_repeated_does_not_excuse_the_next()
    {
        var run = Cases["the retry runs again"].Start();

        var first = run.Act(Fail, 40);
        run.AwaitRunningTask();
        var second = run.Act(Fail, 40);

        Assert.Equal((Verdict.Fail, Verdict.Fail), (first.Verdict, second.Verdict));
    }

    private static async Task<Judgement> PlayAsync(string scenario, Case row)
    {
        var result = await HandRun.PlayAsync(scenario, row.Design.ToTraits());
        return result.Steps.Last(step => step.Verdict == result.Verdict).Judgement;
    }

    private sealed record Case(
        JobDesign Design, string Failure, string Expected, string Stated = "")
    {
        public int RunTime { get; init; } = 6;

        public string Scenario => $$"""
            seed = 1
            step = [
              { wait = 'steady', within = '60s' },
              { after = '5s', when = 'count(task(state=RUNNING)) > 0', do = ['{{Lines}}'] },
              { expect = 'steady', within = '35s', late = '125s' },
            ]
            [cluster]
            {{JobAccountTests.ClusterOf($"{RunTime}s", Stated)}}
            """;

        private string Lines => Failure.Replace(";", "', '");

        public HandRun Start()
        {
            var scenario = ScenarioReader.Read("a.toml", Scenario, ScenarioOverrides.None).Scenario;
            var run = new HandRun(Design.ToTraits(), scenario!.Server, seconds: 0);
            run.Runner.ShowsProcess = true;
            run.Wait(18);
            run.AwaitRunningTask();
            return run;
        }
    }
}
