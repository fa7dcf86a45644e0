using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Console;

/// <summary>A task's menu, or <c>expect set run_for.PATTERN</c>, makes some tasks jobs.</summary>
public sealed class JobPatternTests
{
    private static readonly FrameworkTraits Shop = new(Bug.None)
    {
        NameOf = work => work.EndsWith('0') ? "thumb-0" : work,
    };

    [Theory]
    [InlineData("thumb-17", "thumb-*")]
    [InlineData("17.web", "*.web")]
    [InlineData("my job (3)", "my?job??*?")]
    [InlineData("backup", "backup")]
    public void The_pattern_of_a_name_matches_it_and_is_a_valid_key(string name, string expected)
    {
        var pattern = NamedRunTime.PatternOf(WorkLikeness.AppOf(name));
        var cluster = new TestCluster();

        cluster.Act($"expect set run_for.{pattern}=5s");

        Assert.Equal(expected, pattern);
        Assert.True(new Glob(pattern).Matches(name));
        Assert.Equal($"task(name={pattern})", cluster.Simulator.Options.TaskRules[0].Match);
    }

    [Fact]
    public void The_menu_makes_jobs_of_the_tasks_like_the_selected_one_and_of_no_others()
    {
        var console = new PlayedConsole(traits: Shop);
        var before = console.Screen;

        var menu = console.Press("4 / t h u m b Enter x").Screen;
        var answer = console.Press("e 4 s Enter").Screen;
        var board = console.Press("1").Wait(1).Screen;
        console.Run.Act("tasks force task(name=thumb-0) FAILED", 20);

        var framework = Assert.Single(console.Run.Cluster.View.Frameworks);
        Assert.Contains("3/3 services", before);
        Assert.Contains("e  tasks like thumb-* are jobs…", menu);
        Assert.Equal(["expect set run_for.thumb-*=4s"], console.Lines);
        Assert.Contains("run time of tasks like thumb-*: 4s", answer);
        Assert.Matches(@"(?s)2/2 services.*jobs: ", board);
        Assert.Equal(
            ["thumb-0 Failed", "thumb-0 Finished"],
            framework.CompletedTasks.Select(task => $"{task.Info.Name} {task.State}").Order());
    }

    [Fact]
    public void The_run_time_never_makes_them_services_again()
    {
        var console = new PlayedConsole(traits: Shop);
        console.Run.Act("expect set run_for.thumb-*=1m", 2);

        console.Run.Act("expect set run_for.thumb-*=never", 0);

        Assert.Contains("3/3 services", console.Wait(1).Screen);
    }

    [Fact]
    public async Task A_finished_job_is_not_missed_in_a_story_nor_in_its_export_with_the_rule()
    {
        var run = new HandRun(Shop);
        run.Act("expect set run_for.thumb-*=9s", 1);
        run.Act("expect set run_for.thumb-*=4s", 20);

        var story = run.Act("tasks force task(name=work-1) FAILED", 20);
        var text = run.Export(story.Sequence);
        var result = await HandRun.PlayAsync(text, Shop);

        const string Rule =
            "[[cluster.task_rule]]\nmatch = \"task(name=thumb-*)\"\nrun_for = \"4s\"";
        Assert.Equal(2, text.Split("task_rule").Length);
        Assert.Contains(Rule, text);
        Assert.Equal((Verdict.Pass, Verdict.Pass), (story.Verdict, result.Verdict));
    }

    [Theory]
    [InlineData("")]
    [InlineData("like_mesos = true\n# mine\n[[task_rule]]\nmatch = 'all'\nrun_for = '1h'\n")]
    [InlineData("task_rule = [{ match = 'all', run_for = '1h' }]\n")]
    [InlineData("[[task_rule]]\nmatch = 'task(name=a-*)'\nexit_status = 3\n")]
    public void A_saved_rule_comes_first_and_only_once(string text)
    {
        using var file = new TemporaryFile(text);
        var cluster = new TestCluster();
        var saved = new SavedSettings(file.Path);

        foreach (var pair in new[] { "run_for.a-*=1s", "run_for.a-*=2s", "run_for.b*=never" })
        {
            cluster.Act($"expect set {pair}");
            saved.SaveExpectation(cluster.Simulator.Options.Changes);
        }

        var rules = ConfigurationLoader.Load(file.Path, []).Settings?.Cluster.TaskRules ?? [];
        var ofSome = rules.TakeWhile(rule => !RunTimes.CoversAll(rule))
            .Select(rule => (rule.Match, rule.RunFor is { } time ? RunTimes.Format(time) : null));
        Assert.Equal([("task(name=b*)", "never"), ("task(name=a-*)", "2s")], ofSome);
    }

    [Theory]
    [InlineData("run_for.=5s")]
    [InlineData("run_for.a,b=5s")]
    public void A_pattern_with_other_characters_is_refused(string pair) => Assert.Contains(
        "is not a pattern such as thumb-*",
        new TestCluster().Apply(new Command.Act($"expect set {pair}")).Body);
}
