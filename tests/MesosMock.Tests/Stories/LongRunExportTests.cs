using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Stories;

/// <summary>A story that is listed can be exported, whatever has happened since.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class LongRunExportTests
{
    private static readonly FrameworkTraits Buggy = new(Bug.IgnoresDropped) { Backoff = _ => 0 };

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void Later_actions_leave_the_export_of_a_failed_story_as_it_was()
    {
        var run = new HandRun(Buggy);
        run.Act("fault add update.duplicate", 10);
        var story = run.Act("tasks force task(work-0) DROPPED", 150).Sequence;
        var before = StepsOf(run.Export(story));

        run.Act("heal", 0);
        for (var i = 0; i < KeptStories.StoriesMax; i++)
        {
            run.Act("offers withhold agent(S2)", 0);
            run.Act("offers release agent(S2)", 0);
        }

        for (var i = 0; i <= ActionLog.CountMax; i++)
        {
            Assert.True(run.Cluster.Apply(new Command.Act("time speed 1")).IsSuccess);
        }

        Assert.Equal(KeptStories.StoriesMax, run.Stories.Count);
        Assert.InRange(run.Cluster.View.ActionLog.Actions.Count, 1, ActionLog.CountMax);
        Assert.Contains("update.duplicate", before);
        Assert.Equal(before, StepsOf(run.Export(story)));
        Assert.Contains("so actions are missing", run.Export());
    }

    [Fact]
    public async Task Thousands_of_later_failures_leave_the_export_able_to_find_the_bug()
    {
        var run = new HandRun(Buggy);
        var story = run.Act("tasks force task(work-0) DROPPED", 150).Sequence;
        var before = StepsOf(run.Export(story));

        run.Act("ratio set task_failed=1 --every 1s", 0);
        while (run.Stories[^1].TasksHit <= ToldFailures.CountMax)
        {
            run.Wait(100);
        }

        run.Act("heal", 30);

        var export = run.Export(story);
        Assert.Contains("work-0 = [\"DROPPED\"]", before);
        Assert.Equal(before, StepsOf(export));
        await RepetitionExportTests.AssertTellsApartAsync(export, Buggy, new());
    }

    [Fact]
    public async Task An_export_offers_enough_agents_after_the_master_has_forgotten_the_tasks()
    {
        var cluster = TestCluster.Options(agents: 2).KeepingTasksRunning() with
        {
            CompletedTasksPerFrameworkMax = 1,
        };
        var buggy = new FrameworkTraits(Bug.KeepsReplacedTasks);
        var run = new HandRun(buggy, new MasterServerOptions { Cluster = cluster });
        var fullest = run.Cluster.Simulator.AgentTable.All.MaxBy(agent => agent.Tasks.Count)!;
        var line = $"agents partition agent:{fullest.Id.Value} --detect 1s --return-after 10s";
        var story = run.Act(line, 150).Sequence;
        Assert.Contains("placement = { agents = [\"S0\", \"S1\"] }", run.Export(story));

        run.Act("tasks force all FAILED --mode all", 30);

        var export = run.Export(story);
        Assert.DoesNotContain("placement", export);
        await RepetitionExportTests.AssertTellsApartAsync(export, buggy, new());
    }

    /// <summary>The comments also tell what has followed.</summary>
    private static string StepsOf(string export) => string.Join(
        '\n', export.Split('\n').Where(line => !line.TrimStart().StartsWith('#')));
}
