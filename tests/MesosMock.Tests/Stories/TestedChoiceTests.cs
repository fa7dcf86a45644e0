using System.Text;
using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Stories;

/// <summary>A replay or an export tests the framework of its story, or refuses and names it.
/// </summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class TestedChoiceTests
{
    private const string Copied = """
        {"slaves": [{"id": "old-S0", "hostname": "h0", "resources": {"cpus": 4, "mem": 4096}}],
         "frameworks": [{"id": "old-0000", "name": "marathon", "user": "root", "checkpoint": true,
           "failover_timeout": 604800, "tasks": [{"id": "lb.1", "name": "lb",
             "framework_id": "old-0000", "slave_id": "old-S0", "state": "TASK_RUNNING",
             "resources": {"cpus": 0.5, "mem": 64}}]}]}
        """;

    [Theory]
    [InlineData("tasks force task:blog-0 FAILED", true)]
    [InlineData("tasks force task:blog-0 FAILED", false)]
    [InlineData("tasks force task:blog-0 task:work-0 FAILED", true)]
    [InlineData("tasks force all FAILED", false)]
    public void The_failure_of_a_second_framework_is_neither_replayed_nor_exported(
        string line, bool hasProcess)
    {
        var run = new HandRun(Pair(Bug.None, blog: Bug.GivesUpAtFailure));
        run.Runner.ShowsProcess = hasProcess;
        var story = run.Act(line, 20);

        var remedy = hasProcess
            ? "start the mock with blog's command after --"
            : "start blog first, on a fresh cluster";
        var refusal = $"the failure is about blog, but only flawed would be tested; {remedy}";
        Assert.Equal(refusal, Write(run, story.Sequence).Problem);
        Assert.Equal(refusal, Write(run, story: null).Problem);
        var request = new FreshClusterRequest();
        Assert.Equal(refusal, request.Replay(run.Cluster.View, story: null));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void The_console_offers_no_replay_of_a_second_framework()
    {
        var console = new PlayedConsole(traits: Pair(Bug.None, blog: Bug.GivesUpAtFailure));
        console.Run.Runner.ShowsProcess = true;

        console.Run.Act("tasks force task:blog-0 FAILED", 130);

        Assert.Contains("start the mock with blog's command after --", console.Wait(0).Screen);
        Assert.DoesNotContain(". to replay", console.Screen);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public async Task The_story_of_the_first_framework_is_played_only_against_that_one()
    {
        var run = new HandRun(Pair(Bug.GivesUpAtFailure, blog: Bug.None));
        run.Act("tasks force task:work-0 task:blog-0 FAILED", 20);

        var text = run.ExportFailed();

        var blog = await HandRun.PlayAsync(text, BlogWith(Bug.None));
        Assert.Contains("under the name flawed; only blog has", blog.AbortReason);
        Assert.Equal(Verdict.Fail, (await HandRun.PlayAsync(text, Bug.GivesUpAtFailure)).Verdict);
        Assert.Equal(Verdict.Pass, (await HandRun.PlayAsync(text, Bug.None)).Verdict);
        Assert.Contains("It tests only flawed, although the failures also hit blog.", text);
    }

    [Theory]
    [InlineData("tasks force task:work-0 FAILED")]
    [InlineData("agents kill task:work-0 --detect 1s")]
    [InlineData("master failover")]
    public async Task An_export_finds_its_framework_if_another_one_subscribes_first(string line)
    {
        var run = new HandRun(Pair(Bug.None, blog: Bug.None));
        var story = run.Act(line, 90);

        var swapped = BlogWith(Bug.GivesUpAtFailure) with { Neighbour = new() };
        var result = await HandRun.PlayAsync(run.Export(story.Sequence), swapped);

        Assert.Equal(("flawed", Verdict.Pass), (result.Framework.Name, result.Verdict));
    }

    [Fact]
    public void A_passed_story_of_only_the_second_framework_is_refused_too()
    {
        var run = new HandRun(Pair(Bug.None, blog: Bug.None));

        var story = run.Act("tasks force task:blog-0 FAILED", 30);

        Assert.Equal("blog", TestedChoice.Of(run.Cluster.View, story.Sequence).Untested);
    }

    [Fact]
    public async Task An_export_of_all_actions_leaves_out_those_that_a_second_framework_has_passed()
    {
        var run = new HandRun(Pair(Bug.None, blog: Bug.None));
        run.Act("tasks force task:blog-0 FAILED", 30);
        run.Act("tasks force task:work-0 FAILED", 20);

        var text = run.Export();

        Assert.Contains("left out, since it has hit only blog", text);
        Assert.Equal(Verdict.Pass, (await HandRun.PlayAsync(text, Bug.None)).Verdict);
    }

    [Fact]
    public void A_framework_that_takes_a_new_name_at_each_start_is_no_second_framework()
    {
        var starts = 0;
        var run = new HandRun(new FrameworkTraits
        {
            Create = (master, traits, _) =>
                new FlawedFramework(master, traits with { Name = $"run-{++starts}" }, new()),
        });
        run.Runner.ShowsProcess = true;
        run.Wait(1);
        run.Runner.Stop(isPause: false);
        run.Wait(5);
        Assert.True(run.Runner.ContinueAsync().IsCompleted);
        run.Wait(25);

        var story = run.Act("tasks force task(work-0,framework=run-2) FAILED", 20);

        var choice = TestedChoice.Of(run.Cluster.View, story.Sequence);
        Assert.Equal(("run-2", null, null), (choice.Name, choice.StatedName, choice.Refusal));
    }

    [Theory]
    [InlineData(Bug.None, Verdict.Pass)]
    [InlineData(Bug.GivesUpAtFailure, Verdict.Fail)]
    internal async Task A_copied_framework_that_never_subscribes_is_not_under_test(
        Bug bug, Verdict verdict)
    {
        using var file = new MemoryStream(Encoding.UTF8.GetBytes(Copied));
        var state = SavedState.Read(file, withTasks: true);
        var options = new MasterServerOptions
        {
            Cluster = TestCluster.Options().KeepingTasksRunning() with
            {
                Agents = AgentGroups.Of(state.Agents, withIds: true),
            },
        };
        var run = new HandRun(new(bug), options, seconds: 0);
        Inherit(run.Cluster);
        run.Wait(25);
        var story = run.Act("tasks force task:work-0 FAILED", 20);
        var text = run.Export(story.Sequence);
        var replay = new SimulatedRunner(options, new(bug));
        Inherit(replay.Cluster);

        var result = await replay.PlayAsync(
            LiveReplay.Prepare(new("story", text), isSupervised: false), default);

        Assert.Equal(("flawed", verdict), (result.Framework.Name, result.Verdict));
        Assert.Contains("[told]", text);

        void Inherit(ObservedCluster cluster)
        {
            foreach (var part in state.Running)
            {
                cluster.Apply(new Command.Inherit(part));
            }
        }
    }

    private static (ScenarioText? Scenario, string Problem) Write(HandRun run, long? story) =>
        ScenarioWriter.Write(
            new("a.toml", run.Cluster.View, new HashSet<long>()) { Story = story });

    private static FrameworkTraits BlogWith(Bug bug) => new(bug)
    {
        Name = "blog",
        NameOf = work => work.Replace("work", "blog"),
        IdOf = (work, launch) => $"{work.Replace("work", "blog")}.{launch}",
    };

    private static FrameworkTraits Pair(Bug first, Bug blog) =>
        new(first) { Neighbour = BlogWith(blog) };
}
