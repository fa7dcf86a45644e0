using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Simulation.Faults;

/// <summary>An action on an already running task shows on the wire: for that task, or for its
/// replacement.</summary>
public sealed class RunningTaskTests
{
    private readonly TestCluster _cluster = new(TestCluster.Options() with
    {
        AllowTaskDirectives = true,
        TaskRules =
        [
            new()
            {
                Match = "task(*)",
                RunFor = DurationDistribution.Constant(TimeSpan.FromDays(1)),
            },
        ],
    });

    private readonly TestFramework _framework;

    public RunningTaskTests()
    {
        _framework = _cluster.Subscribe();
        _framework.Acknowledges = true;
        _cluster.Advance(1);
        Launch("web.1", "web");
        Launch("db.1", "db");
        _cluster.Advance(30);
    }

    [Fact]
    public void A_crash_loop_of_one_task_spares_the_others_and_hits_its_replacement()
    {
        string[] names = ["web", "db"];
        _cluster.Act("tasks crash-loop all --mode one");
        _cluster.Advance(6);
        var failed = Assert.Single(names, name => StateOf($"{name}.1") == TaskState.Failed);

        Launch($"{failed}.2", failed);
        _cluster.Advance(30);

        Assert.Equal(TaskState.Failed, StateOf($"{failed}.2"));
    }

    [Fact]
    public void A_crash_loop_fault_fails_the_task_and_each_of_its_replacements()
    {
        _cluster.Act("tasks crash-loop task(web.1)");
        _cluster.Advance(6);
        Assert.Equal(TaskState.Failed, StateOf("web.1"));

        foreach (var id in (string[])["web.2", "web.3"])
        {
            Launch(id, "web");
            _cluster.Advance(30);
            Assert.Equal(TaskState.Failed, StateOf(id));
        }

        Assert.Equal(TaskState.Running, StateOf("db.1"));
    }

    [Fact]
    public void A_crash_loop_spares_other_tasks_that_share_the_name()
    {
        Launch("job.1", "job");
        Launch("job.2", "job");
        _cluster.Advance(30);

        _cluster.Act("tasks crash-loop task(job.1)");
        Launch("job.3", "job");
        _cluster.Advance(60);

        Assert.Equal(TaskState.Failed, StateOf("job.1"));
        Assert.Equal(TaskState.Running, StateOf("job.2"));
        Assert.Equal(TaskState.Running, StateOf("job.3"));
    }

    [Theory]
    [InlineData("job.1", "job.2", "job.3", "job.4", "job.5")]
    [InlineData("1", "2", "3", "4", "5")]
    [InlineData("g", "h", "i", "j", "k")]
    public void If_tasks_share_a_name_a_crash_loop_fails_only_the_next_one_launched(
        string target, string other, string second, string third, string extra)
    {
        Launch(target, "job");
        Launch(other, "job");
        _cluster.Advance(30);

        _cluster.Act($"tasks crash-loop task({target}) after=1s");
        _cluster.Advance(2);
        Launch("db.2", "db");
        Launch(second, "job");
        _cluster.Advance(30);
        Launch(third, "job");
        Launch(extra, "job");
        _cluster.Advance(30);

        Assert.All([target, second, third], id => Assert.Equal(TaskState.Failed, StateOf(id)));
        Assert.All([other, extra, "db.2"], id => Assert.Equal(TaskState.Running, StateOf(id)));
    }

    [Fact]
    public void If_tasks_share_a_name_a_crash_loop_hits_only_those_with_the_same_id_prefix()
    {
        Launch("a.1", "job");
        Launch("b.1", "job");
        _cluster.Advance(30);

        _cluster.Act("tasks crash-loop task(a.1) after=1s");
        _cluster.Advance(2);
        Launch("b.2", "job");
        Launch("a.2", "job");
        _cluster.Advance(30);

        Assert.Equal((TaskState.Running, TaskState.Failed), (StateOf("b.2"), StateOf("a.2")));
    }

    [Fact]
    public void Undoing_a_crash_loop_before_its_first_crash_leaves_the_task_running()
    {
        _cluster.Act("tasks crash-loop task(web.1) after=3s");
        _cluster.Advance(2);
        _cluster.Act("undo");

        _cluster.Advance(60);

        Assert.Equal(TaskState.Running, StateOf("web.1"));
    }

    [Fact]
    public void Health_flapping_starts_at_once_and_undo_leaves_the_task_healthy()
    {
        _cluster.Act("tasks flap-health task(web.1) period=2s");
        Assert.Equal([false], HealthOf("web.1"));

        _cluster.Advance(5);
        Assert.Equal([false, true, false], HealthOf("web.1"));

        _cluster.Act("undo");
        _cluster.Advance(60);
        Assert.Equal([false, true, false, true], HealthOf("web.1"));
        Assert.Empty(HealthOf("db.1"));
    }

    [Fact]
    public void Health_flapping_set_by_a_label_resumes_after_an_undo()
    {
        Launch("own.1", "own", new Label { Key = "mesosmock.health", Value = "flap:1m" });
        _cluster.Act("tasks flap-health task(own.1) period=2s");
        _cluster.Act("undo");
        var before = HealthOf("own.1").Count();

        _cluster.Advance(300);

        Assert.InRange(HealthOf("own.1").Count() - before, 4, 6);
    }

    [Theory]
    [InlineData("fault fire 1")]
    [InlineData("fault disarm 1", "fault arm 1")]
    public void The_health_flap_fault_does_not_hit_a_task_whose_health_already_flaps(
        params string[] lines)
    {
        _cluster.Act("tasks flap-health all");

        Array.ForEach(lines, line => _cluster.Act(line));

        Assert.Equal([false], HealthOf("web.1"));
        Assert.Equal([false], HealthOf("db.1"));
    }

    [Fact]
    public void A_fault_rule_limited_to_two_tasks_keeps_the_same_two_when_it_is_rearmed()
    {
        Launch("cache.1", "cache");
        _cluster.Advance(30);
        _cluster.Act("fault add task.health-flap mode=2 period=1h");

        _cluster.Act("fault disarm 1");
        _cluster.Act("fault arm 1");

        Assert.Equal([1, 1, 0], new[] { "web.1", "db.1", "cache.1" }.Select(
            id => HealthOf(id).Count()));
    }

    [Fact]
    public void Firing_a_fault_rule_manually_hits_one_task_and_considers_no_other()
    {
        _cluster.Act("fault add task.crash-loop probability=0.000001");
        var rule = _cluster.Simulator.Faults.Rules[0];
        Assert.Equal((2, 0), (rule.Opportunities, rule.Fired));

        _cluster.Act("fault fire 1");

        Assert.Equal((3, 1), (rule.Opportunities, rule.Fired));
    }

    [Fact]
    public void A_rearmed_crash_loop_fault_still_hits_the_replacements_of_ended_tasks()
    {
        _cluster.Act("tasks crash-loop task(web.1,db.1) after=\"uniform(1s,20s)\"");
        while (StateOf("web.1") == StateOf("db.1"))
        {
            _cluster.Advance(0.1);
        }

        _cluster.Act("fault disarm 1");
        _cluster.Act("undo");
        Launch("web.2", "web");
        Launch("db.2", "db");
        _cluster.Advance(60);

        Assert.Equal((TaskState.Failed, TaskState.Failed), (StateOf("web.2"), StateOf("db.2")));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_crash_loop_follows_a_task_with_random_ids_whose_name_is_shared_or_is_its_id(
        bool hasSharedName)
    {
        string[] ids =
        [
            .. Enumerable.Range(1, 3)
                .Select(one => $"shop.instance-{one}f2a9c1e-7b4d-41ee-b962-0242ac120002._app.1"),
        ];
        string NameOf(string id) => hasSharedName ? "shop" : id;
        Launch(ids[0], NameOf(ids[0]));
        Launch(ids[1], NameOf(ids[1]));
        _cluster.Advance(30);
        _cluster.Act($"tasks crash-loop task({ids[0]})");
        _cluster.Advance(30);

        Launch(ids[2], NameOf(ids[2]));
        _cluster.Advance(30);

        Assert.Equal([TaskState.Failed, TaskState.Running, TaskState.Failed], ids.Select(StateOf));
    }

    [Fact]
    public void The_tasks_stick_action_stalls_the_next_launch_with_the_same_task_name()
    {
        var effect = _cluster.Act("tasks stick task(web.1)");
        Assert.EndsWith("when it is launched again", effect, StringComparison.Ordinal);

        Launch("web.2", "web");
        Launch("db.2", "db");
        _cluster.Advance(300);

        Assert.Empty(UpdatesOf("web.2"));
        Assert.Equal(TaskState.Running, StateOf("db.2"));
        Assert.Equal(TaskState.Running, StateOf("web.1"));
    }

    [Fact]
    public void The_tasks_drop_action_drops_only_the_next_launch_with_the_same_task_name()
    {
        var effect = _cluster.Act("tasks drop task(web.1) --next launch");
        Assert.StartsWith("the next launch of task web.1 ", effect, StringComparison.Ordinal);

        foreach (var id in (string[])["db.2", "web.2", "web.3"])
        {
            Launch(id, id[..^2]);
        }

        _cluster.Advance(30);

        Assert.Empty(UpdatesOf("web.2"));
        Assert.Equal(TaskState.Running, StateOf("web.3"));
        Assert.Equal(TaskState.Running, StateOf("db.2"));
    }

    [Theory]
    [InlineData("tasks stick")]
    [InlineData("tasks drop")]
    public void An_action_on_the_next_launch_hits_a_replacement_with_a_new_name(string action)
    {
        Launch("lone-1", "lone-1");
        _cluster.Advance(30);

        _cluster.Act($"{action} task(lone-1)");
        _cluster.Act("tasks force task(lone-1) FAILED");
        _cluster.Advance(1);
        Launch("lone-2", "lone-2");
        _cluster.Advance(30);

        Assert.DoesNotContain(UpdatesOf("lone-2"), update => update.State == TaskState.Running);
    }

    private void Launch(string id, string name, params Label[] labels)
    {
        var offer = _framework.Offers.Last();
        var task = TestFramework.TaskOf(offer, id) with
        {
            Name = name,
            Labels = new() { Items = [.. labels] },
        };
        var reply = _framework.Accept([offer.Id], [TestFramework.LaunchOf(task)], refuseSeconds: 0);
        Assert.True(reply.IsSuccess, reply.Body);
        _cluster.Advance(2);
    }

    private IEnumerable<TaskStatusInfo> UpdatesOf(string id) =>
        _framework.Updates.Where(update => update.TaskId.Value == id);

    private TaskState StateOf(string id) => UpdatesOf(id).Last().State;

    private IEnumerable<bool?> HealthOf(string id) => UpdatesOf(id)
        .Where(update => update.Reason == TaskStatusReason.TaskHealthCheckStatusUpdated)
        .Select(update => update.Healthy);
}
