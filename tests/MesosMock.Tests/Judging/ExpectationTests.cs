using System.Text.RegularExpressions;
using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

/// <summary>What the mock expects, and how <c>expect set</c> changes it.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class ExpectationTests
{
    private const string Fail = AgreementTests.Fail;

    private static readonly DurationDistribution RunTimeOfJob =
        DurationDistribution.Constant(TimeSpan.FromMinutes(1));

    private static readonly SeenWork Services = SeenWork.None with { Services = 3 };
    private static readonly SeenWork Jobs = SeenWork.None with { HasOnlyJobs = true };

    private static readonly Dictionary<string, (FrameworkDesign, SeenWork, string)> Rows = new()
    {
        ["no task"] = (new(), SeenWork.None, "Idle: expects the framework back within 2 min"),
        ["services"] = (new(), Services, "Service: expects 3 services back within 2 min"),
        ["a stated number"] = (
            new() { Replicas = 1, Timeout = TimeSpan.FromSeconds(10) },
            Jobs,
            "Service: expects 1 service back within 10 s"),
        ["jobs"] = (new(), Jobs, "Batch: expects jobs to go on within 2 min"),
        ["endless jobs"] = (
            new(),
            Jobs with { End = WorkEnd.NotReached },
            "Queue: expects jobs to go on within 2 min"),
        ["other work follows"] = (
            new(),
            Services with { IsFollowedByOtherWork = true },
            "Batch: expects jobs to go on within 2 min"),
        ["stated retries"] = (
            new() { RetriesJobs = true },
            Services,
            "Queue: expects failed jobs retried within 2 min"),
        ["stated retries, and an end"] = (
            new() { RetriesJobs = true },
            Services with { End = WorkEnd.Reached },
            "Batch: expects failed jobs retried within 2 min"),
        ["a stated kind outranks a guess"] = (
            new() { Kind = FrameworkKind.Service },
            Services with { IsFollowedByOtherWork = true },
            "Service: expects 3 services back within 2 min"),
    };

    public static TheoryData<string> Names => [.. Rows.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_expectation_follows_from_what_is_stated_and_what_was_seen(string name)
    {
        var (stated, seen, expected) = Rows[name];

        var expectation = Expectation.Of(stated, seen);
        var inherited = Expectation.Of(expectation.ToDesign(), seen);

        Assert.Equal(expected, $"{expectation.Kind}: {ExpectationText.Of(expectation)}");
        Assert.Equal(ExpectationText.Of(expectation), ExpectationText.Of(inherited));
    }

    [Fact]
    public void Only_one_file_guesses_the_kind_of_a_framework()
    {
        var choosers = SourceTree.Files.Where(file => !file.IsTest
            && Regex.IsMatch(
                file.Syntax.ToString(), @"(\s\?|\s:|return|=>)\s+FrameworkKind\.\w+\s*[:;,]"));

        // The other two only pass on what the user has stated.
        Assert.Equal(
            [nameof(Expectation), "GradeOptions", nameof(LivePlay)],
            choosers.Select(file => file.Name).Order());
    }

    [Theory]
    [InlineData(Bug.None, "Pass")]
    [InlineData(Bug.IgnoresFailed, "Fail")]
    public async Task A_new_time_limit_applies_to_the_open_story_and_to_its_export(
        Bug bug, string expected)
    {
        var run = new HandRun(bug);
        run.Act(Fail, 3);

        var story = run.Act("expect set timeout=30s", 35);
        var text = run.Export(story.Sequence);
        var result = await HandRun.PlayAsync(text, bug);

        Assert.Equal((expected, expected), ($"{story.Verdict}", $"{result.Verdict}"));
        Assert.Single(run.Stories);
        Assert.DoesNotContain("expect set", text);
        Assert.InRange(result.Duration, TimeSpan.Zero, TimeSpan.FromSeconds(75));
    }

    [Theory]
    [InlineData("replicas=2", "Pass")]
    [InlineData("replicas=3", "Fail")]
    public void A_new_number_of_services_applies_to_the_open_story(string value, string expected)
    {
        var run = new HandRun(Bug.IgnoresFailed);
        run.Act(Fail, 15);

        var story = run.Act($"expect set {value}", 130);

        Assert.Equal(expected, $"{story.Verdict}");
    }

    [Theory]
    [InlineData(Bug.None, "Pass")]
    [InlineData(Bug.DropsFailedWork, "Fail")]
    public async Task Running_tasks_become_jobs_that_finish_and_are_judged_as_such(
        Bug bug, string expected)
    {
        var traits = new FrameworkTraits(bug, Purpose.Queue);
        var run = new HandRun(traits);

        run.Act("expect set run_for=5s retries_jobs=true timeout=40s", 7);
        var finished = run.Cluster.Simulator.FrameworkTable.Known.Single().CompletedTasks.Count;
        run.AwaitRunningTask();
        var story = run.Act(Fail, 70);
        var result = await HandRun.PlayAsync(run.Export(story.Sequence), traits);

        Assert.Equal(3, finished);
        Assert.Equal((expected, expected), ($"{story.Verdict}", $"{result.Verdict}"));
    }

    [Theory]
    [InlineData(Purpose.Service, "Service")]
    [InlineData(Purpose.Queue, "Batch")]
    public void Work_that_is_followed_by_other_work_is_no_service(
        Purpose purpose, string expected)
    {
        var traits = new FrameworkTraits(Purpose: purpose) { CommandOf = work => $"run {work}" };
        var run = new HandRun(traits);

        var story = run.Act("tasks force task({task}) FINISHED", 130);

        Assert.Equal(expected, $"{run.Cluster.ViewForConsole().FindExpectation()?.Kind}");
        Assert.Equal(Verdict.Pass, story.Verdict);
    }

    [Fact]
    public void A_job_that_follows_a_finished_service_does_not_hide_its_loss()
    {
        var options = TestCluster.Options() with
        {
            TaskRules = [new() { Match = "task(job-*)", RunFor = RunTimeOfJob }],
        };
        var cluster = new TestCluster(options.KeepingTasksRunning(), new KeptJournal());
        var framework = cluster.Subscribe(TestCluster.InfoOf("f", null));
        framework.Acknowledges = true;
        Launch("web");

        cluster.Act("tasks force task:web FINISHED");
        Launch("job-1");

        Assert.Equal(1, cluster.Cluster.ViewForConsole().FindExpectation()?.Services);

        void Launch(string name)
        {
            framework.Send(CallType.Revive);
            cluster.Advance(1);
            var offer = framework.Offers.Last();
            var task = TestFramework.TaskOf(offer, name) with
            {
                Name = name,
                Command = new() { Value = name },
            };
            framework.Accept(offer, TestFramework.LaunchOf(task));
            cluster.Advance(15);
        }
    }

    [Theory]
    [InlineData("timeout=soon", "timeout: ")]
    [InlineData("timeout=9s kind=servce", "did you mean")]
    [InlineData("timeout=9s replicas=0", "replicas: ")]
    [InlineData("timeout=9s run_for=-1s", "run_for: ")]
    [InlineData("timout=9s", "did you mean")]
    [InlineData("kind=queue replicas=3", "only a service has replicas")]
    [InlineData("", "needs KEY=VALUE")]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_wrong_value_gets_one_line_and_changes_nothing(string values, string expected)
    {
        var cluster = new TestCluster();
        var before = cluster.Simulator.Options;

        var reply = cluster.Apply(new Command.Act($"expect set {values}"));

        Assert.False(reply.IsSuccess);
        Assert.Contains(expected, reply.Body, StringComparison.OrdinalIgnoreCase);
        Assert.DoesNotContain('\n', reply.Body);
        Assert.Same(before, cluster.Simulator.Options);
    }

    [Fact]
    public void A_change_outlasts_a_reload_of_the_configuration()
    {
        var cluster = new TestCluster();
        var configured = LiveOptions.Of(cluster.Simulator.Options);
        cluster.Act("expect set run_for=5s timeout=9s");

        cluster.Apply(new Command.Reconfigure(configured));

        var options = cluster.Simulator.Options;
        Assert.Equal(TimeSpan.FromSeconds(9), options.Design.Timeout);
        Assert.Equal("5s", RunTimes.Format(RunTimes.Find(options.TaskRules)!));
    }

    [Fact]
    public void The_countdown_ends_when_the_linter_will_make_the_story_fail()
    {
        var run = new HandRun(Bug.KeepsReplacedTasks);
        var open = run.Act("agents partition agent({agent}) --detect 1s --return-after 20s", 30);

        var left = Assert.NotNull(open.TimeLeft).TotalSeconds;
        var before = run.Wait(left - 2).Outcome;
        var after = run.Wait(4).Outcome;

        Assert.Equal((StoryOutcome.Disturbed, StoryOutcome.Failed), (before, after));
    }

    [Theory]
    [InlineData(Bug.RelaunchesLate, Fail)]
    [InlineData(Bug.NeverReconciles, "master failover")]
    public async Task The_export_of_a_weak_story_exits_with_1_by_its_printed_command(
        Bug bug, string failure)
    {
        var run = new HandRun(bug);
        run.Act(failure, 140);

        var text = run.ExportFailed();
        ScenarioResult[] unchanged = [await HandRun.PlayAsync(text, bug)];
        ScenarioResult[] mended = [await HandRun.PlayAsync(text, Bug.None)];

        Assert.Contains("--fail-on warning", text);
        Assert.Equal(0, ScenarioOutcome.Of(unchanged).ExitCode);
        Assert.Equal(1, ScenarioOutcome.Of(unchanged, Verdict.Weak).ExitCode);
        Assert.Equal(0, ScenarioOutcome.Of(mended, Verdict.Weak).ExitCode);
    }
}
