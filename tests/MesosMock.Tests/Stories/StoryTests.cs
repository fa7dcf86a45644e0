using MesosMock.Protocol.V1.Scheduler;
using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Stories;

public sealed class StoryTests
{
    private const string Fail = "tasks force task({task}) FAILED";
    private const string Cut = "agents partition agent({agent})";

    [Fact]
    public void The_story_for_a_partition_lasts_until_the_agent_has_returned()
    {
        var run = new HandRun();

        Assert.Equal("unclear: the master still waits for S0", run.Act(Cut, 0.5).End);
        Assert.Equal(StoryOutcome.Recovering, run.Wait(2).Outcome);
        var story = run.Wait(70);

        Golden.Verify("Stories/partition.txt", Describe(story));
    }

    [Fact]
    public void An_agent_change_summary_keeps_resources_and_task_ids_with_a_colon_whole()
    {
        Assert.Equal("lost cpus:1; mem:64", AgentChange.LostResources("cpus:1; mem:64").Summary);
        Assert.EndsWith("of task web:1", AgentChange.LostEndOfTask("web:1").Summary);
    }

    [Theory]
    [InlineData("failover", "master failover", 40)]
    [InlineData("silence", "frameworks silence all", 100)]
    [InlineData("drain", "agents drain agent({agent})", 20)]
    public void The_stories_for_various_actions_match_their_golden_files(
        string name, string line, double seconds) =>
        Golden.Verify($"Stories/{name}.txt", Describe(new HandRun().Act(line, seconds)));

    [Fact]
    public void A_correct_framework_is_not_judged_failed_when_many_actions_overlap()
    {
        var run = new HandRun();
        run.Act(Fail, 0.1);
        for (var i = 0; i < 9; i++)
        {
            run.Act("agents add", 0.1);
        }

        Assert.Equal(StoryOutcome.Recovered, run.Wait(30).Outcome);
        Assert.DoesNotContain(run.Stories, story => story.Outcome == StoryOutcome.Failed);
    }

    [Fact]
    public void The_verdict_stays_open_if_a_user_action_ends_the_duplicate_task()
    {
        var run = new HandRun(Bug.KeepsReplacedTasks);
        Assert.EndsWith("S0 has yet to return", run.Act(Cut, 20).End);
        run.Wait(80);

        run.Act("tasks force task(work-0.1) FINISHED", 20);

        Assert.Equal(StoryOutcome.Open, run.Stories[0].Outcome);
        Assert.StartsWith("when the next action came, the same work still", run.Stories[0].End);
    }

    [Theory]
    [InlineData("ratio set task_failed=0.5 for 10s --every never")]
    [InlineData("fault add kill.lost --for 10s")]
    public void An_action_that_affects_no_framework_gets_an_unclear_verdict(string line) =>
        Assert.Equal("unclear: nothing was hit", new HandRun().Act(line, 30).End);

    [Fact]
    public void Setting_a_failure_ratio_again_replaces_only_its_own_story()
    {
        var run = new HandRun();

        run.Act("ratio set task_failed=0.2", 0);
        run.Act("ratio set task_failed=0.3", 0);
        run.Act("ratio set task_lost=0.1", 0);

        Assert.Equal(
            ["ratio set task_failed=0.3", "ratio set task_lost=0.1"],
            run.Stories.Select(story => story.Line));
    }

    [Theory]
    [InlineData(Bug.None, "Pass")]
    [InlineData(Bug.IgnoresFailed, "Fail")]
    public void A_ratio_that_is_stepped_down_to_0_ends_the_story_that_it_has_hit(
        Bug bug, string verdict)
    {
        var run = new HandRun(bug);
        run.Act("ratio set task_failed=0.9 --every 10s", 11);

        run.Act("ratio set task_failed=0.02 --every 10s", 0.5);
        run.Act("ratio set task_failed=0.01 --every 10s", 0.5);
        run.Act("ratio set task_failed=0", 200);

        var story = Assert.Single(run.Cluster.View.StoriesByLastAction);
        Assert.Equal(verdict, $"{story.Verdict}");
        Assert.Equal("stop failing tasks", story.Repair?.Title);
    }

    [Fact]
    public void An_action_suggested_for_an_agent_with_tasks_keeps_the_original_options()
    {
        var run = new HandRun();
        run.Act("agents add", 0);

        var story = run.Act("agents partition agent(S3) --return-after 90s", 0);

        Assert.Matches(@"^agents partition agent\(S[0-2]\) .*(90s|1m30s)", story.Suggestion?.Line);
    }

    [Fact]
    public void A_fault_rule_that_has_never_fired_does_not_excuse_a_failing_framework()
    {
        var run = new HandRun(Bug.IgnoresFailed);
        run.Act("fault add kill.lost", 0);

        Assert.NotNull(run.Act(Fail, 30).OpenProblem);
    }

    [Fact]
    public void A_framework_with_only_batch_jobs_is_not_blamed_for_leaving_when_done()
    {
        var cluster = new TestCluster(TestCluster.Options(agents: 2), new KeptJournal());
        var framework = cluster.Subscribe("batch");
        cluster.Act("agents add");

        framework.Send(CallType.Teardown);
        cluster.Advance(60);

        Assert.Equal(StoryOutcome.Unharmed, Assert.Single(cluster.Cluster.View.Stories).Outcome);
    }

    /// <summary>Compares a story's verdict with a scenario's on the same cluster, 70 s after the
    /// action.</summary>
    [SampledTheory(0, VerdictCases = 1)]
    [InlineData(Fail)]
    [InlineData("agents kill agent({agent})")]
    [InlineData("agents partition agent({agent}) --return-after 20s")]
    [InlineData("frameworks disconnect all")]
    public async Task A_story_says_recovered_exactly_if_a_scenario_reaches_steady(
        string line)
    {
        var text = $$"""
            step = [
              { wait = "steady", within = "60s" },
              { do = "{{line}}" },
              { after = "70s", expect = "steady", within = "1s" },
            ]
            [cluster.mesos]
            agent_count = 4
            """;
        foreach (var bug in Enum.GetValues<Bug>().Except([Bug.NeverAcknowledges]))
        {
            var scenario = ScenarioReader.Read("a.toml", text, ScenarioOverrides.None).Scenario!;
            var runner = new SimulatedRunner(scenario.Server, new(bug));

            var result = await runner.PlayAsync(scenario, default);

            var story = runner.Cluster.View.Stories.Single();
            var isSteady = story.End.Contains("recovered") || story.End.Contains("no harm");
            Assert.True(
                isSteady == (result.Verdict is Verdict.Pass or Verdict.Weak),
                $"{bug}: {result.Verdict}; {story.End}");
        }
    }

    [Fact]
    public void A_framework_crash_is_attributed_to_the_right_action_if_another_follows()
    {
        var run = new HandRun(Bug.CrashesAtUnknown);
        run.Act("fault add wire.unknown --for 9s kind=event-type", 0);
        run.Act("tasks force task({task}) RUNNING", 0);

        run.Act("agents add", 130);

        Assert.StartsWith("flawed still not subscribed", run.Stories[1].End);
    }

    [Fact]
    public async Task A_grade_check_fails_a_framework_that_dies_before_the_second_fault()
    {
        var traits = new FrameworkTraits(Bug.CrashesAtUnknown) { IsByHand = true };

        var grade = await SimulatedGrade.RunAsync(traits, SimulatedGrade.Only("unknown-event"));

        Assert.Equal("unknown-event dead", SimulatedGrade.NotPassed(grade));
    }

    [Fact]
    public void A_recovery_verdict_is_marked_unverified_if_tasks_cannot_be_told_apart()
    {
        var traits = new FrameworkTraits { TaskName = "same", IdOf = (_, launch) => $"{launch}" };

        Assert.EndsWith(
            $"running; not verified: {JudgementText.SameWork}",
            new HandRun(traits).Act(Fail, 20).End);
        Assert.EndsWith("running", new HandRun().Act(Fail, 20).End);
    }

    [Fact]
    public void A_broken_framework_is_still_judged_failed_when_many_actions_overlap()
    {
        var run = new HandRun(Bug.IgnoresFailed);
        run.Act(Fail, 1);
        for (var i = 0; i < 12; i++)
        {
            run.Act("agents add", 1);
        }

        run.Wait(130);

        Assert.Equal(StoryOutcome.Failed, run.Stories[0].Outcome);
    }

    [Theory]
    [InlineData(Bug.None, "recovered after")]
    [InlineData(Bug.KillsTasksWhenSubscribed, "flawed killed a healthy task: work-1.2, work-2.3")]
    public void The_verdict_reports_healthy_tasks_that_a_framework_killed_in_a_recovery(
        Bug bug, string end)
    {
        var run = new HandRun(bug);
        run.Act(Fail, 2);

        Assert.StartsWith(end, run.Act("frameworks reset all", 20).End);
    }

    [Fact]
    public void A_story_stays_open_and_says_which_call_the_linter_waits_for()
    {
        var story = new HandRun(Bug.NeverReconciles).Act("master failover", 46);

        Assert.Matches(@"^no RECONCILE yet, \d\d s of 2 min; recovered after", story.End);
        Assert.Equal(StoryOutcome.Open, story.Outcome);
    }

    [Fact]
    public void A_story_marks_events_in_a_silenced_stream_as_not_delivered()
    {
        var run = new HandRun(Bug.IgnoresHeartbeats);
        run.Act("frameworks silence all", 1);

        var story = run.Act(Fail, 1);

        Assert.StartsWith("not told: ", story.Steps[0].Text);
        Assert.Contains("has not noticed the silence yet, 2 s of 80 s", run.Stories[0].End);
    }

    [Fact]
    public void Stories_refer_to_each_other_only_if_their_failures_overlap()
    {
        var run = new HandRun();
        var alone = run.Act(Fail, 14).Sequence;
        var first = run.Act("agents kill agent({agent})", 2).Sequence;

        var second = run.Act(Fail, 20);

        Assert.Equal(
            [(alone, ""), (first, $"{second.Sequence}"), (second.Sequence, $"{first}")],
            run.Stories.Select(story => (story.Sequence, string.Join(',', story.Overlaps))));
        Assert.Contains(second.Steps, step => step.IsCaused);
        Assert.All(
            second.Steps.Where(step => step.IsCaused),
            step => Assert.Contains("1 task FAILED: ", step.Text));
    }

    [Fact]
    public void An_action_on_a_hundred_agents_is_summarised_in_one_short_story()
    {
        var run = new HandRun(new(), agents: 200);

        var story = run.Act("agents partition all --mode 100", 10);

        Assert.Single(run.Stories);
        Assert.StartsWith("100 agents are marked unreachable: S", story.Steps[0].Text);
        Assert.InRange(story.Steps.Count, 1, 8);
    }

    [Theory]
    [InlineData("tasks stick task({task})", "waits for the next launch")]
    [InlineData("agents partition agent(S7)", "no task runs on S7")]
    public void For_an_action_that_affects_no_task_the_mock_suggests_one_that_does(
        string line, string reason)
    {
        var run = new HandRun(new(), agents: 8);

        var suggestion = run.Act(line, 6).Suggestion;

        Assert.Contains(reason, suggestion?.Reason);
        var story = run.Act(suggestion!.Line, 2);
        Assert.True(story.Told is not [] || story.Judgement?.Problem?.Tasks is [_, ..], story.End);
    }

    [Fact]
    public void Refused_actions_and_clock_actions_get_no_story()
    {
        var run = new HandRun();

        run.Cluster.Apply(new Command.Act("agents kill agent(S9)"));
        run.Act("time speed 2", 1);

        Assert.Empty(run.Stories);
    }

    [Fact]
    public void Batch_tasks_that_finish_do_not_delay_the_recovery_verdict()
    {
        var days = DurationDistribution.Constant(TimeSpan.FromDays(9));
        var world = new Journal.WorkWorld(TestCluster.Options(agents: 2) with
        {
            TaskRules = [new() { Match = "task(web*)", RunFor = days }],
        });
        world.Launch("web.1", "web");
        world.Launch("batch-1.1", "batch-1");

        world.Act("tasks force task(web.1) FAILED");
        world.Launch("batch-2.1", "batch-2");
        var before = world.Cluster.Cluster.View.Stories[0].End;
        world.Launch("web.2", "web");
        world.Cluster.Advance(6);

        Assert.Equal("1 task still missing after 11 s: web", before);
        Assert.StartsWith("recovered after 18.0 s", world.Cluster.Cluster.View.Stories[0].End);
    }

    private static string Describe(ActionStory story) => string.Join('\n', story.Steps
        .Select(step => $"+{step.After.TotalSeconds:0.0} {step.Kind}"
            + $"{(step.IsCaused ? ", caused" : "")}: {step.Text}")
        .Prepend(story.Title).Append($"{story.Outcome}: {story.End}\n"));
}
