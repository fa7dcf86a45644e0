using MesosMock.Tests.Grading;
using MesosMock.Tests.Judging;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Timelines;

/// <summary>The timeline of a running cluster, and its bounds.</summary>
public sealed class TimelineHistoryTests
{
    [Fact]
    public void Tasks_to_which_nothing_happens_have_no_lane()
    {
        var timeline = TimelineOf(new HandRun().Cluster);

        Assert.Equal(LaneKind.Stream, Assert.Single(timeline.Lanes).Kind);
        Assert.Equal(3, timeline.QuietTasks);
    }

    [Fact]
    public void A_master_failover_troubles_the_stream_and_no_agent_or_task()
    {
        var run = new HandRun();

        run.Act("master failover", 60);

        var stream = Assert.Single(TimelineOf(run.Cluster).Lanes);
        var phases = stream.Stretches.Select(stretch => stretch.Phase);
        Assert.Equal([Phase.Well, Phase.Away, Phase.Well], phases);
    }

    [Fact]
    public void The_lane_of_an_agent_shows_that_it_was_there_before_a_master_failover()
    {
        var run = new HandRun();
        run.Act("master failover", 60);

        run.Act("agents kill agent({agent})", 10);

        var lane = Assert.Single(TimelineOf(run.Cluster).Lanes, one => one.Kind == LaneKind.Agent);
        Assert.Equal((0, Phase.Well), (lane.Stretches[0].From, lane.Stretches[0].Phase));
    }

    [Fact]
    public void A_framework_that_returns_without_its_id_keeps_its_lane_which_says_so()
    {
        var cluster = new TestCluster(TestCluster.Options(agents: 1), new KeptJournal());
        cluster.Subscribe("shop");
        cluster.Advance(1);
        cluster.Act("frameworks disconnect all");
        cluster.Advance(1);

        cluster.Subscribe("shop");

        var rows = new PictureRows(TimelineOf(cluster.Cluster), new(0, 20)).Arrange(countMax: 5);
        Assert.Equal("back with a new id", Assert.Single(rows).Note);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void The_tasks_of_an_agent_that_misses_a_failover_do_not_seem_to_run_on()
    {
        var run = new HandRun(Bug.NeverReconciles);
        run.Act("master failover", 0);
        run.Act("agents kill all", 20 * 60);

        var tasks = TimelineOf(run.Cluster).Lanes.Where(lane => lane.Kind == LaneKind.Task);

        Assert.Equal(3, tasks.Count(lane => lane.Stretches[^1].Phase != Phase.Well));
    }

    [Fact]
    public void A_teardown_is_no_failure_of_its_tasks()
    {
        var run = new HandRun(Bug.LeavesAfterReplacing);

        run.Act("tasks force task({task}) FAILED", 60);

        var rows = new PictureRows(TimelineOf(run.Cluster), new(0, 100)).Arrange(countMax: 9);
        Assert.Equal(3, rows.Count(row => row.Note == "killed on request"));
        Assert.Single(rows.SelectMany(row => row.Ends), end => end.IsFailure);
    }

    [Fact]
    public void A_moment_after_the_snapshot_gets_a_window_that_can_be_drawn()
    {
        var view = new HandRun().Cluster.ViewForConsole();

        var window = TimeWindows.Around(view.Now + TimeSpan.FromMinutes(10), view);

        Assert.NotEmpty(new PictureRows(view.Timeline!, window).Arrange(countMax: 5)[0].Bars);
    }

    [Fact]
    public void A_lane_that_a_reader_has_does_not_change()
    {
        var run = new HandRun(Bug.WaitsForUnreachable);
        run.Act("agents partition agent({agent}) --return-after 20s", 10);
        var earlier = TimelineOf(run.Cluster);
        var counts = earlier.Lanes.Select(lane => lane.Stretches.Count).ToList();

        run.Wait(30);

        Assert.Equal(counts, earlier.Lanes.Select(lane => lane.Stretches.Count));
        Assert.NotEqual(counts, TimelineOf(run.Cluster).Lanes.Select(lane => lane.Stretches.Count));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void Thousands_of_failed_tasks_with_long_names_stay_within_the_bounds()
    {
        var cluster = new TestCluster(TestCluster.Options(agents: 1), new KeptJournal());
        var framework = cluster.Subscribe("many");
        framework.Acknowledges = true;
        for (var round = 0; round < 15; round++)
        {
            cluster.Advance(10);
            var offer = framework.Offers.Last();
            framework.Accept(offer, [.. Enumerable.Range(0, 150).Select(number =>
                TestFramework.LaunchOf(TestFramework.TaskOf(
                    offer, $"{round}-{number}-{new string('x', 150)}", "cpus:0.001;mem:1")))]);
            cluster.Act("tasks force all FAILED");
        }

        var timeline = TimelineOf(cluster.Cluster);

        var tasks = timeline.Lanes.Where(lane => lane.Kind == LaneKind.Task).ToList();
        Assert.InRange(tasks.Count, WorkLanes.TasksMax / 2, 2 * WorkLanes.TasksMax);
        Assert.All(tasks, lane => Assert.True(lane.Name.Length <= TimelineHistory.NameLengthMax));
        Assert.Contains(tasks, lane => lane.Name.StartsWith("14-", StringComparison.Ordinal));
        Assert.True(timeline.IsIncomplete);
    }

    [Theory]
    [InlineData(300, 299, 1)]
    [InlineData(1700, 0, WorkLanes.MissingMax)]
    public void A_wide_loss_has_rows_for_tasks_that_stay_missing(int lost, int replaced, int rows)
    {
        var names = Enumerable.Range(0, lost).Select(number => $"web-{number}").ToList();
        var run = new ScriptedRun().Play(
            $"tasks-per-offer {lost}; resources cpus:0.01,mem:1", Launch(names, "old"));
        Assert.Equal(lost, run.Framework.ListedTasks.Count());
        var lostAt = TimelineOf(run.Hand.Cluster).Seconds;
        run.Play("tasks force all LOST --mode all; wait 2");

        if (replaced > 0)
        {
            run.Play(Launch(names.Take(replaced), "new"));
        }

        var missing = TimelineOf(run.Hand.Cluster).Lanes
            .Where(lane => lane.Kind == LaneKind.Task)
            .GroupBy(lane => lane.Work, (_, lanes) => lanes.Last().Stretches)
            .Where(stretches => stretches[^1].Phase == Phase.Ended)
            .ToList();
        Assert.Equal(rows, missing.Count);
        Assert.All(missing, stretches => Assert.Equal(
            (Phase.Well, lostAt), (stretches[^2].Phase, stretches[^1].From)));

        static string Launch(IEnumerable<string> names, string id) =>
            $"launch {string.Join(' ', names.Select(name => $"{name}@{name}.{id}"))}";
    }

    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void A_long_crash_loop_does_not_displace_a_missing_service()
    {
        var run = new HandRun(Bug.IgnoresFailed);
        run.Act("tasks force task({task}) FAILED", 1);
        var missing = TimelineOf(run.Cluster).Lanes[^1].Name;

        for (var i = 0; i < WorkLanes.TasksMax; i++)
        {
            Assert.True(run.Cluster.Apply(new Command.Act("tasks force all LOST")).IsSuccess);
            run.Runner.Wait(2);
        }

        var lanes = TimelineOf(run.Cluster).Lanes;
        Assert.Contains(lanes, lane => lane.Name == missing);
        Assert.InRange(lanes.Count, WorkLanes.TasksPerWorkMax, 3 * WorkLanes.TasksPerWorkMax);
    }

    [Fact]
    public void A_remote_console_draws_the_same_picture()
    {
        var console = new PlayedConsole(bug: Bug.KeepsReplacedTasks);
        console.Run.Act("agents partition agent({agent}) --return-after 20s", 40);
        var local = console.Wait(0).Press("8").Screen;
        var snapshot = new ClusterSnapshot { View = console.Run.Cluster.ViewForConsole() };
        byte[] bytes = [.. new SnapshotWriter().Write(snapshot).SelectMany(one => one.ToArray())];
        List<ClusterSnapshot> received = [];

        new SnapshotReader().Read(bytes, received);
        console.Terminal.App.Update(Assert.Single(received).View);

        Assert.Contains("2 copies for", local);
        Assert.Equal(local, console.Screen);
    }

    private static Timeline TimelineOf(ObservedCluster cluster) =>
        cluster.ViewForConsole().Timeline!;
}
