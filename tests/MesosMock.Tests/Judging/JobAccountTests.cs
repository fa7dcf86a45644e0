using System.Text.RegularExpressions;
using MesosMock.Protocol.V1;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>The account of jobs says what the framework's own record says.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class JobAccountTests
{
    private const string One = "task(state=RUNNING) --mode one";

    private static readonly string[] Failures =
    [
        "tasks force task(state=RUNNING) FAILED --mode one",
        "tasks force task(state=RUNNING) LOST --mode one",
        "tasks force task(state=RUNNING) KILLED --mode one",
        "tasks force task(state=RUNNING) FAILED",
        $"agents partition {One} --detect 1s --return-after 12s",
        $"agents new-id {One}",
        "frameworks disconnect all",
        "master failover --gap 2s",
    ];

    private static readonly JobHabit[] Habits =
    [
        JobHabit.None, JobHabit.DropsFailed, JobHabit.RepeatsRetried, JobHabit.RepeatsAll,
        JobHabit.BeginsAgainWhenBack, JobHabit.CopiesWhenBack, JobHabit.Speculates,
        JobHabit.RecomputesStage, JobHabit.KeepsReturned, JobHabit.RetriesTwice,
    ];

    private static readonly string[] Statements =
    [
        "", "repeats_jobs = false", "repeats_jobs = true", "retries_jobs = false",
        "retries_jobs = true", "replaces_healthy_tasks = true", "gang_size = 3",
    ];

    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, 150)];

    [SampledTheory(1, VerdictCases = 16)]
    [MemberData(nameof(Seeds))]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_account_of_a_random_job_framework_equals_its_own_record(int seed)
    {
        var random = new Random(seed);
        var naming = Draw([.. JobDesign.Namings.Keys]);
        var design = new JobDesign(Draw(Habits))
        {
            Naming = JobDesign.Namings[naming],
            Stages = [.. Enumerable.Range(0, random.Next(1, 4)).Select(_ => random.Next(9, 15))],
            Workers = random.Next(3, 6),
            TriesMax = Draw([1, 2, 3, int.MaxValue]),
            Backoff = Draw([0, 2, 9]),
        };
        List<OwnJob> own = [];
        var run = new HandRun(design.ToTraits(own), OptionsOf("6s"), seconds: 2);

        List<string> done = [];
        for (var i = 0; i < 4; i++)
        {
            run.Runner.Wait(random.Next(1, 9));
            var line = Draw(Failures);
            done.AddRange(run.Cluster.Apply(new Command.Act(line)).IsSuccess ? [line] : []);
        }

        while (run.Runner.ExitCode is null)
        {
            run.Runner.Wait(5);
            Assert.True(run.Runner.Now < TimeSpan.FromMinutes(20), "the work has no end");
        }

        var jobs = run.Cluster.ViewForConsole().Tested!.Jobs!;
        var expected = (
            own.LongCount(job => job.Finished.Count > 0),
            own.LongCount(job => job.WasRetried),
            own.LongCount(job => job.IsLost),
            own.LongCount(job => job.Finished.Count > 1));
        Assert.NotEmpty(done);
        Assert.True(
            !jobs.AreAlike && expected == (jobs.Finished, jobs.Retried, jobs.Lost, jobs.Twice),
            $"{expected} by {naming}, {design}\n{jobs}\n{string.Join("; ", done)}");

        T Draw<T>(T[] values) => values[random.Next(values.Length)];
    }

    [SampledTheory(0, VerdictCases = 16)]
    [MemberData(nameof(Seeds))]
    public void A_pass_names_its_reason_if_more_jobs_are_lost_or_twice_than_before(int seed)
    {
        var random = new Random(seed);
        var design = new JobDesign(Draw([.. Habits, JobHabit.KeepsReturned]))
        {
            Naming = Draw([.. JobDesign.Namings.Values]),
            Stages = [random.Next(6, 20)],
            TriesMax = Draw([1, 2, int.MaxValue]),
            Backoff = Draw([0, 2, 9]),
            KillDelay = Draw([0, 3, 8]),
        };
        var options = OptionsOf(Draw(["6s", "14s", "30s"]), Draw(Statements));
        var run = new HandRun(design.ToTraits(), options, seconds: random.Next(3, 12));
        run.Runner.ShowsProcess = true;
        run.AwaitRunningTask();
        var before = run.Cluster.ViewForConsole().Tested!.Jobs!;
        var cut = $"agents partition {One} --detect 1s --return-after {random.Next(2, 40)}s";
        var failure = Draw([cut, Draw(Failures)]);

        var story = run.Act(failure, 500);

        var jobs = run.Cluster.ViewForConsole().Tested!.Jobs!;
        var named = (
            Twice: Regex.IsMatch(story.Summary, "finished twice, [a-z]"),
            Lost: Regex.IsMatch(story.Summary, "(is|are) lost, [a-z]"));
        var grown = (Twice: jobs.Twice > before.Twice, Lost: jobs.Lost > before.Lost);
        Assert.True(
            story.Verdict != Verdict.Pass || jobs.AreAlike || named == grown,
            $"{story.Summary}\n{JobsText.Of(jobs)}\n{failure}\n{design}\n{options.Cluster.Design}");
        Assert.True(story.Verdict != Verdict.Open, story.Summary);

        T Draw<T>(T[] values) => values[random.Next(values.Length)];
    }

    [Theory]
    [InlineData("job", 3)]
    [InlineData("job", 1)]
    [InlineData("task {0}", 3)]
    public void Jobs_that_cannot_be_told_apart_are_only_counted(string name, int workers)
    {
        var design = new JobDesign
        {
            Naming = (_, _, _, n) => (name.Replace("{0}", $"{n}"), $"{n}", "work"),
            Stages = [12],
            Workers = workers,
        };
        var run = new HandRun(design.ToTraits(), OptionsOf("6s"), seconds: 12);

        var story = run.Act(Failures[0], 120);

        var jobs = run.Cluster.ViewForConsole().Tested!.Jobs!;
        Assert.Equal((true, 12, 1), (jobs.AreAlike, jobs.FinishedTasks, jobs.FailedTasks));
        Assert.Empty(jobs.Listed);
        Assert.Equal(Verdict.Pass, story.Verdict);
        Assert.Equal([JudgementText.AlikeJobs], story.Judgement!.Unverified);
    }

    [Fact]
    public void A_lost_job_lists_its_launches_with_the_one_that_was_refused()
    {
        var run = new HandRun(new JobDesign().ToTraits(), OptionsOf("60s"), seconds: 5);

        run.Act("fault add call.status-noise call=accept", 0);
        run.Act("tasks force task(map-1) FAILED", 5);

        var job = Assert.Single(run.Cluster.ViewForConsole().Tested!.Jobs!.Listed);
        Assert.Equal(("map-1", JobFate.Lost, 1), (job.Name, job.Fate, job.Failures));
        Assert.Equal([TaskState.Failed, null], job.Launches.Select(launch => launch.State));
    }

    [Fact]
    public void Tasks_that_become_jobs_are_entered_with_their_past()
    {
        var run = new HandRun(new JobDesign().ToTraits(), OptionsOf("never"), seconds: 5);
        run.Act(Failures[0], 5);
        Assert.Null(run.Cluster.ViewForConsole().Tested!.Jobs);

        run.Act("expect set kind=queue", 1);

        var jobs = run.Cluster.ViewForConsole().Tested!.Jobs!;
        Assert.Equal((3, 1, 0), (jobs.RunningTasks, jobs.Retried, jobs.Lost));
    }

    [Theory]
    [InlineData(-1, 1)]
    [InlineData(0, 0)]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_finished_job_is_forgotten_once_the_stated_number_of_jobs_has_followed(
        int beyond, int repeats)
    {
        var design = new JobDesign(JobHabit.Periodic) { Stages = [2] };
        var run = new HandRun(design.ToTraits(), OptionsOf("6s"), seconds: 10);
        var accounts = run.Cluster.Observers.Jobs;
        var other = new JobAccount(accounts);

        for (var i = 0; i < JobAccounts.JobsMax + beyond - 1; i++)
        {
            accounts.Remember(new(other, default));
        }

        run.Wait(40);

        Assert.Equal(2 * repeats, run.Cluster.ViewForConsole().Tested!.Jobs!.Twice);
    }

    internal static MasterServerOptions OptionsOf(string runTime, string statement = "") =>
        new AgreementTests.Row(default, "heal", "", ClusterOf(runTime, statement)).Options;

    internal static string ClusterOf(string runTime, string statement) =>
        $"{AgreementTests.Roomy}\nrun_for = '{runTime}'\n[framework]\n{statement}";
}
