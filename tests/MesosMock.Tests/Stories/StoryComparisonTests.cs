using MesosMock.Protocol.V1;
using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Stories;

/// <summary>A run that has not met the failures of its story is no pass.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class StoryComparisonTests
{
    private const string Steps = """
        step = [
          { wait = "steady", within = "60s" },
          { do = "tasks force task(work-0) FAILED" },
          { expect = "steady", within = "60s" },
        ]

        [told]

        """;

    [Theory]
    [InlineData("work-0 = ['FAILED']")]
    [InlineData("'a name of another run' = ['FAILED']")]
    [InlineData("")]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task A_run_passes_if_it_meets_all_failures_of_the_story(string told)
    {
        var result = await HandRun.PlayAsync(Steps + told, Bug.None);

        Assert.Equal(Verdict.Pass, result.Verdict);
    }

    [Theory]
    [InlineData("work-0 = ['FAILED', 'FAILED']", "told 2 FAILED for work-0, and now 1 FAILED")]
    [InlineData("work-0 = ['LOST']", "told 1 LOST for work-0, and now 1 FAILED")]
    [InlineData("a = ['FAILED']\nb = ['FAILED']", "told 1 FAILED for b, and now nothing")]
    public async Task A_run_with_fewer_or_other_failures_names_the_difference(
        string told, string difference)
    {
        var result = await HandRun.PlayAsync(Steps + told, Bug.None);

        Assert.Equal(Verdict.Unclear, result.Verdict);
        Assert.EndsWith(difference, result.AbortReason);
        Assert.EndsWith(difference, LiveReplay.Conclude(result).Sentence);
    }

    [Theory]
    [InlineData("LOST", "UNREACHABLE", true)]
    [InlineData("LOST", "DROPPED", true)]
    [InlineData("LOST", "GONE", true)]
    [InlineData("LOST", "GONE_BY_OPERATOR", true)]
    [InlineData("LOST", "UNKNOWN", true)]
    [InlineData("LOST RUNNING", "UNREACHABLE RUNNING", true)]
    [InlineData("LOST", "UNREACHABLE GONE_BY_OPERATOR", true)]
    [InlineData("LOST", "FAILED", false)]
    [InlineData("DROPPED", "UNREACHABLE", false)]
    public void TASK_LOST_is_the_same_failure_as_a_state_that_replaces_it(
        string unaware, string aware, bool isSame)
    {
        var expected = isSame ? Likeness.Same : Likeness.TooLittle;

        Assert.Equal((expected, expected), (Compare(unaware, aware), Compare(aware, unaware)));

        static Likeness Compare(string inStory, string inRun)
        {
            var states = string.Join("', '", inStory.Split(' '));
            var story = ScenarioReader.Read(
                "a.toml", $"{Steps}web = ['{states}']", ScenarioOverrides.None).Scenario!;
            var told = inRun.Replace("_", "").Split(' ')
                .Select(state => Enum.Parse<TaskState>(state, ignoreCase: true))
                .Select(state => new ToldFailure("shop", 1, "web.1", state, IsService: true)
                {
                    Agent = "S0",
                });
            return StoryComparison.Compare(story, [.. told], hits: [], steps: []).Likeness;
        }
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(true, true)]
    [Trait(Tier.Name, Tier.Fast)]
    public void More_lost_tasks_explain_a_missing_task_but_no_smaller_flow(
        bool isOfFlow, bool counts)
    {
        var text = Steps.Replace("FAILED\" }", "FAILED\", together = 1 }") + "a = ['FAILED']";
        var story = ScenarioReader.Read("a.toml", text, ScenarioOverrides.None).Scenario!;
        var hit = new StepHit(story.Steps[1], Tasks: 2, AgentsWithTasks: 1, HasPair: true)
        {
            Harm = new(Tasks: 2, Agents: 0),
        };
        var kind = isOfFlow ? ProblemKind.FewerJobs : ProblemKind.WorkMissing;
        var problem = new Problem(kind, "shop") { Found = 2, Expected = 3 };
        StepResult[] steps =
        [
            new(story.Steps[1], "", new(Verdict.Pass)),
            new(story.Steps[2], "", new(Verdict.Fail, problem)),
        ];

        var match = StoryComparison.Compare(story, told: [], [hit], steps);

        Assert.Equal(counts, match.LetsCount(isGreen: false));
    }

    [Fact]
    public async Task An_export_passes_after_the_framework_has_gained_PARTITION_AWARE()
    {
        var run = new HandRun(new FrameworkTraits { IsPartitionAware = false });
        run.Act("agents partition agent:{agent} --detect 1s --return-after 20s", 90);

        var result = await HandRun.PlayAsync(run.Export(), Bug.None);

        Assert.Contains("\"LOST\"", run.Export());
        Assert.Equal((Verdict.Pass, 1), (result.Verdict, result.Scenario.Attempts.Number));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task A_difference_hides_no_failure()
    {
        var result = await HandRun.PlayAsync(Steps + "work-0 = ['LOST']", Bug.IgnoresFailed);

        Assert.Equal(Verdict.Fail, result.Verdict);
    }

    [Theory]
    [InlineData("work-0 = ['DROPED']", "DROPPED")]
    [InlineData("work-0 = 2", "a list of task states")]
    public void A_mistake_in_the_table_is_refused_with_its_line(string told, string hint)
    {
        var loaded = ScenarioReader.Read("a.toml", Steps + told, ScenarioOverrides.None);

        var problem = Assert.Single(loaded.Problems);
        Assert.StartsWith("a.toml:8: told: work-0: ", problem);
        Assert.Contains(hint, problem);
    }

    [Fact]
    public async Task An_agent_with_tasks_that_look_alike_is_exported_with_their_number()
    {
        var traits = new FrameworkTraits(Bug.KeepsReplacedTasks)
        {
            NameOf = _ => "web",
            IdOf = (_, launch) => $"{launch}",
        };
        var run = new HandRun(traits, agents: 2);
        var fullest = run.Cluster.View.AllAgents.MaxBy(agent => agent.Tasks.Count)!;

        var story = run.Act($"agents partition agent:{fullest.Id.Value} --return-after 20s", 150);
        var text = run.ExportFailed();

        Assert.Equal(Guess.None, story.Judgement?.Problem?.Guess);
        Assert.Contains("together = 2", text);
        Assert.Equal(Verdict.Fail, (await HandRun.PlayAsync(text, traits)).Verdict);
        var mended = await HandRun.PlayAsync(text, traits with { Bug = Bug.None });
        Assert.Equal(Verdict.Pass, mended.Verdict);
    }

    [Fact]
    public void A_ratio_names_the_work_that_a_retry_limit_has_given_up_before_it_fails()
    {
        var run = new HandRun(new FrameworkTraits { FailuresMax = 2 });
        run.Act("ratio set task_failed=1 --every 20s", 0);

        var stories = Enumerable.Range(0, 600).Select(_ => run.Wait(1)).ToList();

        var lastPass = stories.Last(story => story.Judgement?.Verdict == Verdict.Pass);
        var lastOpen = stories.Last(story => story.Outcome == StoryOutcome.Open);
        Assert.Contains("still missing", lastPass.End);
        Assert.Contains("3 tasks still missing", lastOpen.End);
        Assert.Equal(StoryOutcome.Failed, stories[^1].Outcome);
    }

    [Fact]
    public async Task An_export_hits_the_retry_of_a_job_beside_services_before_it_can_finish()
    {
        const string File = """
            step = [{ wait = 'steady' }]
            [cluster]
            like_mesos = true
            mesos.agent_count = 5
            emulation.task_state = { ratio_task_failed = 1, every_task_failed = 'never' }
            task_rule = [{ match = 'task(work-1)', run_for = '20s' }]
            """;
        var scenario = ScenarioReader.Read("a.toml", File, ScenarioOverrides.None).Scenario;
        var traits = new FrameworkTraits { FailuresMax = 2, Backoff = _ => 1 };
        var text = new HandRun(traits, scenario!.Server, seconds: 120).ExportFailed();

        var result = await HandRun.PlayAsync(text, traits);

        Assert.Matches("""after = "\d(\.\d)?s", when = .*tasks force""", text);
        Assert.Equal(ProblemKind.JobGivenUp, result.Judgement.Difference?.Kind);
        Assert.Equal(Verdict.Unclear, result.Verdict);
    }

    [Fact]
    public async Task An_export_repeats_the_earlier_failures_that_a_retry_limit_has_counted()
    {
        var traits = new FrameworkTraits { FailuresMax = 3 };
        var run = new HandRun(traits);
        run.Act("tasks force task(work-1) FAILED", 100);
        run.Act("tasks force task(work-2) FAILED", 100);
        run.Act("tasks force task(work-1) FAILED", 100);
        run.Act("tasks force task(work-1) FAILED", 130);

        var text = run.ExportFailed();

        Assert.Contains(
            "[told]\nwork-1 = [\"FAILED\", \"FAILED\", \"FAILED\"]\nwork-2 = [\"FAILED\"]\n\n",
            text);
        Assert.Equal(Verdict.Fail, (await HandRun.PlayAsync(text, traits)).Verdict);
        Assert.Equal(Verdict.Pass, (await HandRun.PlayAsync(text, Bug.None)).Verdict);
    }
}
