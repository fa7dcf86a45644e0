using System.Text.Json;
using System.Text.RegularExpressions;
using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Console;

/// <summary>The line of each framework on the board, and the marks on tasks that run twice.
/// </summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class HealthLineTests
{
    private const string Fail = "tasks force task({task}) FAILED";
    private const string Cut = "agents partition agent({agent}) --detect 1s --return-after 20s";

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_steady_framework_shows_a_time_limit_only_if_the_user_has_set_it()
    {
        var console = new PlayedConsole();
        Assert.Matches("✓ flawed  3/3 services +history", console.Screen);

        console.Run.Act("expect set timeout=20s", 0);

        Assert.Contains("3/3 services  time limit 20 s", console.Wait(0).Screen);
    }

    [Fact]
    public void A_correct_framework_turns_amber_and_then_says_how_fast_it_has_recovered()
    {
        var console = new PlayedConsole();

        var missing = Act(console, 0.2);
        Assert.Matches(@"◐ flawed  2/3 services  work-0 missing, fails in 2:0\d", missing);
        var screen = console.Wait(20).Screen;

        var story = Assert.Single(console.Run.Stories);
        var time = SpanText.Tenths(story.RecoveredAfter!.Value);
        Assert.Contains($"✓ flawed  3/3 services  recovered in {time}", screen);
        Assert.DoesNotContain("recovered in", console.Wait(125).Screen);
    }

    [Fact]
    public void A_problem_turns_red_when_a_pass_is_out_of_reach_and_stays_so_after_the_verdict()
    {
        var console = new PlayedConsole(bug: Bug.IgnoresFailed);

        Assert.Contains("◐ flawed  2/3 services  work-0 missing for 28 s", Act(console, 28));
        Assert.Contains("✖ flawed  2/3 services  work-0 missing for 32 s", console.Wait(4).Screen);
        console.Wait(290);
        Assert.Contains("✖ flawed  2/3 services  work-0 missing for 5 min", console.Screen);
        Assert.Equal(Verdict.Fail, Assert.Single(console.Run.Stories).Verdict);
    }

    [Fact]
    public void A_later_pass_does_not_hide_what_is_still_missing()
    {
        var console = new PlayedConsole(bug: Bug.IgnoresFailed);
        Act(console, 140);

        var later = console.Run.Act("tasks force task({task}) LOST", 30);

        Assert.Equal(Verdict.Pass, later.Verdict);
        Assert.Contains("✖ flawed  2/3 services  work-0 missing", console.Wait(0).Screen);
    }

    [Theory]
    [InlineData(3, @"2 work-0\.\d +twice")]
    [InlineData(12, @"■.*2 work-0\.\d")]
    public void Both_copies_of_a_task_are_marked_until_one_is_gone(int agents, string mark)
    {
        var broken = new PlayedConsole(bug: Bug.KeepsReplacedTasks, agents: agents);
        var correct = new PlayedConsole(agents: agents);

        broken.Run.Act(Cut, 200);
        correct.Run.Act(Cut, 200);

        var screen = broken.Wait(0).Screen;
        Assert.Matches(@"✖ flawed  4/3 services  work-0 runs twice for \d min", screen);
        Assert.Equal(2, Regex.Count(screen, mark));
        Assert.Contains("▸2 work-0", broken.Press("n").Screen);
        Assert.DoesNotMatch("twice", correct.Wait(0).Screen);
    }

    [Fact]
    public async Task A_framework_with_a_new_id_keeps_one_line_and_its_old_tasks_are_marked()
    {
        var console = new PlayedConsole(bug: Bug.ForgetsItsId);

        console.Run.Runner.Stop(isPause: false);
        await console.Wait(1).Run.Runner.ContinueAsync();

        var screen = console.Wait(60).Screen;
        Assert.Contains("✖ flawed  6/3 services  has a new id, and left its tasks behind", screen);
        Assert.Equal(6, Regex.Count(screen, @"2 work-\d\.\d+ +twice"));
        Assert.DoesNotContain("✓ flawed", screen);
    }

    [Fact]
    public void A_large_framework_has_a_line_at_each_moment_after_it_has_killed_a_healthy_task()
    {
        var cluster = new BoardCluster(20, tasksEach: 100);
        cluster.Mesos.Apply(new Command.Act("agents restart agent(S0)"));
        cluster.Framework.Kill("web-1.0");
        cluster.Mesos.Advance(2);
        var offer = cluster.Framework.Offers.Last();
        var task = TestFramework.TaskOf(offer, "web-1.0", "cpus:0.02;mem:8");
        cluster.Framework.Accept(offer, TestFramework.LaunchOf(task));

        for (var step = 0; step < 400; step++)
        {
            cluster.Mesos.Advance(0.1);
            Assert.Single(cluster.View.Health);
        }

        var story = Assert.Single(cluster.View.Stories);
        Assert.Equal(ProblemKind.HealthyTaskKilled, story.Judgement?.Problem?.Kind);
    }

    [Fact]
    public async Task The_control_API_has_the_facts_and_the_words_of_the_line()
    {
        var console = new BoardConsole(new(3));
        console.Cluster.Mesos.Act("tasks force task(web-0.0) FAILED");
        var screen = console.Wait(5).Screen;
        using var endpoints = new EndpointHarness(console.Cluster.Mesos);

        var (_, state) = await endpoints.AskAsync("/mesosmock/v1/state?only=health");

        var health = JsonDocument.Parse(state).RootElement.GetProperty("health");
        var line = Assert.Single(health.EnumerateArray());
        string[] members = ["name", "state", "running", "expected"];
        Assert.Equal(
            "shop recovering 5 6", string.Join(' ', members.Select(line.GetProperty)));
        Assert.StartsWith("5/6 services, web-0.0 missing for 5 s", $"{line.GetProperty("text")}");
        Assert.Contains("◐ shop  5/6 services  web-0.0 missing for 5 s", screen);
    }

    [Fact]
    public void A_copy_does_not_fill_the_place_of_a_missing_service()
    {
        var console = new BoardConsole(new(3));
        var framework = console.Cluster.Framework;
        console.Cluster.Mesos.Act("tasks force task(web-0.0) FAILED");
        console.Wait(2);

        var offer = framework.Offers.Last();
        var copy = TestFramework.TaskOf(offer, "web-1.0-again", "cpus:0.02;mem:8");
        framework.Accept(offer, TestFramework.LaunchOf(copy with { Name = "web-1.0" }));

        var screen = console.Wait(10).Screen;
        Assert.Contains("shop  5/6 services  1 missing, and web-1.0 runs twice", screen);
    }

    [Fact]
    public void A_copy_that_has_failed_a_story_is_not_missed_after_a_restart_has_killed_it()
    {
        var console = new BoardConsole(new(3));
        var (mesos, framework) = (console.Cluster.Mesos, console.Cluster.Framework);
        mesos.Act("offers rescind all");
        console.Wait(2);
        var offer = framework.Offers.Last();
        var copy = TestFramework.TaskOf(offer, "web-1.0-again", "cpus:0.02;mem:8");
        framework.Accept(offer, TestFramework.LaunchOf(copy with { Name = "web-1.0" }));
        Assert.Contains("✖ shop  7/6 services", console.Wait(200).Wait(10).Screen);

        framework.Close();
        console.Wait(1);
        var fixedOne = mesos.Subscribe(framework.Record.Info with { Id = framework.Id });
        fixedOne.Acknowledges = true;
        fixedOne.Kill("web-1.0-again");

        Assert.Contains("shop  6/6 services", console.Wait(3).Wait(1).Screen);
    }

    [Fact]
    public void An_exit_turns_the_line_red_without_a_story()
    {
        var console = new PlayedConsole();
        var watch = console.Run.Cluster.Observers.Scheduler;
        watch.Update(SchedulerConsoleTests.Running);

        console.Run.Runner.Stop(isPause: false);
        watch.Update(SchedulerConsoleTests.Running with
        {
            State = SchedulerState.Exited,
            ExitCode = 1,
        });

        Assert.Contains("✖ flawed  exited with code 1", console.Wait(1).Screen);
        Assert.Empty(console.Run.Stories);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_framework_that_stops_a_task_by_itself_stays_green()
    {
        var console = new BoardConsole(new(3));

        console.Cluster.Framework.Kill("web-0.0");

        Assert.Matches("✓ shop  5/5 services +history", console.Wait(10).Screen);
    }

    [Fact]
    public void A_batch_job_that_has_left_is_neither_green_nor_red() => Assert.Contains(
        "◌ flawed  left by a TEARDOWN",
        JobsConsoleTests.Start(new(Purpose: Purpose.Batch)).Wait(30).Screen);

    [Fact]
    public void If_the_lines_do_not_fit_the_troubled_ones_stay_and_one_line_counts_the_others()
    {
        var console = new BoardConsole(new(3));
        Array.ForEach(["one", "two"], name => console.Cluster.Mesos.Subscribe(name));
        var third = console.Cluster.Mesos.Subscribe("three");
        console.Wait(1);

        console.Cluster.Mesos.Apply(new Command.StreamClosed(third.StreamId));
        var screen = console.Wait(1).Screen;

        Assert.Matches(@"[◐✖] three .*\n.*\+2 frameworks  ✓ 2", screen);
    }

    private static string Act(PlayedConsole console, double seconds)
    {
        console.Run.Act(Fail, seconds);
        return console.Wait(0).Screen;
    }
}
