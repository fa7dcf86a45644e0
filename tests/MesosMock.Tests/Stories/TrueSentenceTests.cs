using MesosMock.Tests.Grading;

namespace MesosMock.Tests.Stories;

/// <summary>A story says only what has happened.</summary>
public sealed class TrueSentenceTests
{
    public static TheoryData<string> FaultActions =>
        [.. FaultShortcut.All().Select(action => action.Info.Name)];

    [Theory]
    [InlineData("web-0", "shop sent KILL for unknown task web-0", true)]
    [InlineData("web-0.0", "shop sent KILL for web-0.0", false)]
    public void A_KILL_is_only_sent_and_one_for_an_unknown_id_says_so(
        string id, string step, bool isInTimeline)
    {
        var console = new BoardConsole(new(3), 120, 35);
        console.Terminal.App.Context.Sources.Journal = console.Cluster.Journal;
        console.Act("tasks force task(web-2.0) FAILED");

        console.Cluster.Framework.Kill(id);

        Assert.Contains(console.Cluster.View.Stories[0].Steps, one => one.Text == step);
        var timeline = console.Wait(1).Press("8 z").Screen;
        Assert.Equal(isInTimeline, timeline.Contains(step));
    }

    [Fact]
    public void A_story_says_what_had_been_missing_before_its_action()
    {
        const string Note = "1 task had been missing before this action";
        var cluster = new BoardCluster(3);

        cluster.Mesos.Act("tasks force task(web-0.0) FAILED");
        cluster.Mesos.Advance(10);
        cluster.Mesos.Act("tasks force task(web-1.0) FAILED");
        cluster.Mesos.Advance(10);

        Assert.Equal(
            [false, true],
            cluster.View.Stories.Select(story => story.Steps.Any(step => step.Text == Note)));
    }

    [Fact]
    public void A_story_leaves_out_the_launches_of_a_framework_that_it_has_not_hit()
    {
        var cluster = new BoardCluster(3);
        cluster.Mesos.Act("tasks force task(web-0.0) FAILED");
        var other = cluster.Mesos.Subscribe("etl");
        cluster.Mesos.Advance(2);

        other.Launch(other.Offers.Last(), "load-1", "cpus:0.02;mem:8");
        cluster.Mesos.Advance(5);

        Assert.Contains(other.Updates, update => update.TaskId.Value == "load-1");
        Assert.DoesNotContain(cluster.View.Stories[0].Steps, step => step.Text.Contains("load-1"));
    }

    [Theory]
    [MemberData(nameof(FaultActions))]
    public void The_title_of_a_fault_counts_only_the_targets_that_its_mode_takes(string action)
    {
        var cluster = new BoardCluster(4, tasksEach: 1);
        Array.ForEach(["two", "three", "four"], name => cluster.Mesos.Subscribe(name));
        var words = action switch
        {
            "tasks drop" => "all --next update",
            _ => "all",
        };

        var reply = cluster.Mesos.Apply(new Command.Act($"{action} {words} --mode 2"));

        Assert.True(reply.IsSuccess, reply.Body);
        Assert.Matches("2 of 4 (agents|tasks|frameworks)", cluster.View.Stories[^1].Title);
    }

    [Fact]
    public void A_black_hole_of_one_agent_is_not_one_of_all() => Assert.StartsWith(
        "make 1 of 3 agents a black hole",
        new HandRun().Act("agents black-hole all --mode one --for 5s", 1).Title);

    [Theory]
    [InlineData(0, "the machine is not down yet")]
    [InlineData(60, "the maintenance window begins in 0:55")]
    public void A_posted_window_that_has_begun_waits_for_the_machine(int delay, string end)
    {
        var run = new HandRun();
        var agent = run.Cluster.Simulator.AgentTable.All.First(one => one.Tasks.Count > 0);
        var start = run.Cluster.Now + TimeSpan.FromSeconds(delay);
        var window = new MesosMock.Protocol.V1.Maintenance.Window
        {
            MachineIds = [MaintenancePlan.MachineOf(agent)],
            Unavailability = new() { Start = start.ToTimeInfo() },
        };

        run.Cluster.Apply(new Command.Operator(new()
        {
            Type = MesosMock.Protocol.V1.Master.CallType.UpdateMaintenanceSchedule,
            UpdateMaintenanceSchedule = new() { Schedule = new() { Windows = [window] } },
        }));

        Assert.Equal(end, run.Wait(5).End);
    }

    [Fact]
    public void A_task_that_was_launched_into_an_announced_window_is_named_as_such()
    {
        var cluster = new BoardCluster(1, tasksEach: 1);
        cluster.Mesos.Apply(new Command.Act("agents maintenance all --in 30s --for 10s"));
        cluster.Mesos.Advance(10);
        var offer = cluster.Framework.Offers.Last();
        Assert.NotNull(offer.Unavailability);

        var task = TestFramework.TaskOf(offer, "late");
        cluster.Framework.Accept(offer, TestFramework.LaunchOf(task));
        cluster.Mesos.Advance(30);

        var steps = cluster.View.Stories[0].Steps.Select(step => step.Text);
        Assert.Equal(
            ["shop had launched late on an offer that announced the window"],
            steps.Where(text => text.Contains("announced")));
    }

    [Theory]
    [InlineData(
        "Unhandled exception. Oops|   at A.First()"
            + "|--- End of stack trace from previous location ---|   at A.Second()|   at A.Third()",
        "Unhandled exception. Oops|   at A.First()")]
    [InlineData(
        "Exception: outer|\tat a.Main.run(Main.java:3)|\tat a.Main.main(Main.java:9)"
            + "|Caused by: inner|\tat a.B.c(B.java:1)|\t... 2 more",
        "Exception: outer|\tat a.Main.run(Main.java:3)|Caused by: inner|\tat a.B.c(B.java:1)")]
    [InlineData(
        "panic: nil map|goroutine 1 [running]:|main.update(0x1)|\t/src/main.go:12 +0x1d"
            + "|main.main()|\t/src/main.go:5 +0x2",
        "panic: nil map|\t/src/main.go:12 +0x1d")]
    [InlineData(
        "  File \"a.py\", line 3, in run|    self.go()|    ^^^^^|KeyError: 1",
        "  File \"a.py\", line 3, in run|    self.go()|KeyError: 1")]
    public void A_crash_shows_its_error_and_the_frame_that_raised_it(string output, string shown)
    {
        var lines = output.Split('|')
            .Select((text, number) => new OutputLine(number, OutputSource.Stderr, text));

        Assert.Equal(shown.Split('|'), CrashLines.Choose(lines));
    }

    [Fact]
    public void A_name_that_is_a_command_line_leaves_the_steps_their_room()
    {
        const string Name = "python3 /opt/scheduler/main.py --queue nightly --retries 3";
        var console = new PlayedConsole(160, 30, traits: new() { Name = Name }).Press("f f");

        Assert.Matches("told python3 .{10,17}: 1 task FAILED", console.Wait(1).Screen);
    }

    [Fact]
    public void The_timeline_draws_the_work_that_was_away_for_longest_first()
    {
        var traits = new FrameworkTraits { Backoff = failures => failures > 1 ? 20 : 0 };
        var run = new HandRun(traits);
        run.Act("tasks force task(work-1) FAILED", 10);
        run.Act("tasks force task(work-1,state=RUNNING) FAILED", 30);
        run.Act("tasks force task(work-2) FAILED", 15);
        var view = run.Cluster.ViewForConsole();

        var rows = new PictureRows(view.Timeline!, TimeWindows.Recent(view)).Arrange(3);

        Assert.Equal("work-1", rows[1].Label);
    }
}
