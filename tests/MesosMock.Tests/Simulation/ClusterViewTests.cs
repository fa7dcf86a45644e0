using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests the snapshot that all readers of the cluster use.</summary>
public sealed class ClusterViewTests
{
    [Fact]
    public void The_View_command_returns_the_cluster_view()
    {
        var cluster = new TestCluster();

        var reply = cluster.Apply(new Command.View());

        var view = Assert.IsType<ReplyContent.View>(reply.Content).Cluster;
        Assert.Equal(200, reply.Status);
        Assert.Equal(cluster.Cluster.MasterId, view.Master.Info.Id);
        Assert.Equal(cluster.Now, view.Now);
        Assert.Single(view.Agents);
    }

    [Fact]
    public void A_cluster_snapshot_shows_used_offered_and_free_resources()
    {
        var cluster = new TestCluster(TestCluster.Options(
            agents: 2, resources: "cpus:4;mem:100", capacity: CapacityMode.Finite));
        var framework = cluster.Subscribe("demo", ["dev"]);
        framework.Launch(framework.Offers.First(), "t", "cpus:1;mem:10");

        var view = cluster.Cluster.View;

        var task = view.FindFramework(framework.Id)!.Tasks.Single();
        var agent = view.FindAgent(task.AgentId)!;
        Assert.Equal(TaskState.Staging, task.State);
        Assert.Same(task, agent.Tasks.Single());
        Assert.Equal(("dev", "cpus:1; mem:10"), Text(agent.UsedByRole));
        Assert.Equal("cpus:3; mem:90", agent.Unallocated.Text);
        Assert.Equal("cpus:4; mem:100", agent.Total.Text);
        var other = view.Agents.Single(one => one != agent);
        Assert.Equal(("dev", "cpus:4; mem:100"), Text(other.OfferedByRole));
        Assert.Equal("{}", other.Unallocated.Text);
        var role = view.Roles.Single();
        Assert.Equal(
            ("dev", "cpus:1; mem:10", "cpus:4; mem:100"),
            (role.Name, role.Used.Text, role.Offered.Text));
    }

    [Fact]
    public void A_cluster_snapshot_links_a_fault_to_replacement_tasks_and_has_launch_times()
    {
        var cluster = new TestCluster();
        var framework = cluster.Subscribe("demo");
        framework.Acknowledges = true;
        Launch("web.1", "web");
        cluster.Act("tasks stick task:web.1");
        cluster.Act("tasks force task:web.1 FAILED");
        var launched = cluster.Now;

        Launch("web.2", "web");
        Launch("db.1", "db");
        var view = cluster.Cluster.View;
        var tasks = view.FindFramework(framework.Id)!.Tasks;
        Assert.Equal(
            [("web.2", true), ("db.1", false)],
            tasks.Select(task => (task.Id.Value, view.Faults.Single().IsFor(task, view))));
        Assert.Equal(launched, tasks[0].LaunchedAt);

        void Launch(string id, string name)
        {
            var offer = framework.Offers.Last();
            framework.Accept(offer, TestFramework.LaunchOf(
                TestFramework.TaskOf(offer, id) with { Name = name }));
            cluster.Advance(6);
        }
    }

    [Fact]
    public void A_repeated_task_state_keeps_the_time_when_it_was_first_reached()
    {
        var cluster = new TestCluster();
        var framework = cluster.Subscribe("demo");
        framework.Acknowledges = true;
        framework.Launch(framework.Offers.First(), "t");
        cluster.Advance(7);
        var before = TheTask();
        Assert.Equal(TaskState.Running, before.State);

        cluster.Advance(1);
        cluster.Act("tasks force task(t) RUNNING");
        cluster.Advance(0.1);

        var after = TheTask();
        Assert.NotEqual(before.Statuses[^1].Timestamp, after.Statuses[^1].Timestamp);
        Assert.Equal(before.ReachedAt(1), after.ReachedAt(1));

        cluster.Act("tasks force task(t) STARTING");
        cluster.Advance(0.1);

        Assert.Equal(before.ReachedAt(1), TheTask().ReachedAt(1));
        Assert.Equal(TheTask().Statuses[2].Timestamp, TheTask().ReachedAt(2).UnixSeconds);

        TaskView TheTask() => cluster.Cluster.View.FindFramework(framework.Id)!.Tasks.Single();
    }

    [Fact]
    public void A_cluster_snapshot_never_changes_after_it_was_taken()
    {
        var cluster = new TestCluster(TestCluster.Options(agents: 3));
        var framework = cluster.Subscribe("demo", ["dev"]);
        framework.Acknowledges = true;
        framework.Launch(framework.Offers.First(), "t");
        cluster.Advance(2);
        var view = cluster.Cluster.View;
        var before = ViewText.Of(view);
        Assert.Contains("State: Starting", before, StringComparison.Ordinal);

        cluster.Advance(30);
        framework.Send(MesosMock.Protocol.V1.Scheduler.CallType.Suppress);
        cluster.Apply(new Command.DrainAgent(cluster.AgentId(0), null, MarkGone: false));
        cluster.Apply(new Command.LoseAgent(cluster.AgentId(1), "gone away"));
        cluster.Apply(new Command.MarkAgentGone(cluster.AgentId(2)));
        framework.Send(MesosMock.Protocol.V1.Scheduler.CallType.Teardown);

        Assert.Equal(before, ViewText.Of(view));
        Assert.NotEqual(before, ViewText.Of(cluster.Cluster.View));
    }

    [Fact]
    public void One_change_rebuilds_a_bounded_number_of_objects_in_the_cluster_snapshot()
    {
        var cluster = new TestCluster(TestCluster.Options(agents: 50));
        var frameworks = Enumerable.Range(0, 4)
            .Select(number => cluster.Subscribe($"demo-{number}", ["dev"])).ToArray();
        foreach (var framework in frameworks)
        {
            foreach (var offer in framework.Offers.ToArray())
            {
                framework.Launch(offer, $"t-{offer.AgentId.Value}");
            }
        }

        cluster.Advance(2);
        var before = Entities(cluster.Cluster.View);
        var tasks = before.OfType<TaskView>().Count();
        Assert.Equal(200, tasks);

        frameworks[0].Acknowledge(frameworks[0].Updates.Last());
        Assert.Empty(New(before, cluster));
        frameworks[0].Kill(frameworks[0].Updates.Last().TaskId.Value);
        cluster.Advance(0);
        var made = New(before, cluster);

        // Only three snapshots are created anew: of the killed task, its agent and its framework.
        Assert.Equal(3, made.Count);
        Assert.Single(made.OfType<TaskView>());
        Assert.Single(made.OfType<AgentView>());
        Assert.Single(made.OfType<FrameworkView>());
    }

    [Theory]
    [InlineData("suppress", 0)]
    [InlineData("deactivate", 1)]
    [InlineData("break", 1)]
    [InlineData("drain", 1)]
    public void A_change_of_the_cluster_shows_in_the_next_cluster_snapshot(
        string change, int changedAgents)
    {
        var cluster = new TestCluster(TestCluster.Options(agents: 2));
        var framework = cluster.Subscribe("demo", ["dev"]);
        foreach (var offer in framework.Offers.ToArray())
        {
            framework.Decline(offer, 1000);
        }

        var before = ViewText.Of(cluster.Cluster.View);
        var old = Entities(cluster.Cluster.View);
        switch (change)
        {
            case "suppress":
                framework.Send(MesosMock.Protocol.V1.Scheduler.CallType.Suppress);
                break;
            case "deactivate":
                cluster.Apply(new Command.SetAgentActive(cluster.AgentId(0), IsActive: false));
                break;
            case "break":
                cluster.Apply(new Command.BreakAgent(cluster.AgentId(0)));
                break;
            default:
                cluster.Apply(new Command.DrainAgent(cluster.AgentId(0), null, MarkGone: false));
                break;
        }

        Assert.NotEqual(before, ViewText.Of(cluster.Cluster.View));
        Assert.Equal(changedAgents, New(old, cluster).OfType<AgentView>().Count());
    }

    [Fact]
    public void Unreachable_gone_and_unregistered_agents_stay_in_the_cluster_snapshot()
    {
        var cluster = new TestCluster(TestCluster.Options(agents: 4));
        cluster.Apply(new Command.LoseAgent(cluster.AgentId(0), "gone away"));
        cluster.Apply(new Command.MarkAgentGone(cluster.AgentId(1)));
        cluster.Apply(new Command.UnregisterAgent(cluster.AgentId(2)));

        var view = cluster.Cluster.View;

        Assert.Equal(
            [
                AgentStatus.Unreachable,
                AgentStatus.Gone,
                AgentStatus.Removed,
                AgentStatus.Registered,
            ],
            view.AllAgents.Select(agent => agent.Status));
        Assert.Equal(cluster.AgentId(3), view.Agents.Single().Id);
        Assert.Equal(cluster.Now, view.UnreachableAgents.Single().UnreachableAt);
    }

    [Fact]
    public void Unreachable_tasks_can_be_looked_up_by_their_agent()
    {
        var cluster = new TestCluster(TestCluster.Options(agents: 2));
        var framework = cluster.Subscribe(
            "demo", null, FrameworkInfoCapabilityType.PartitionAware);
        foreach (var offer in framework.Offers.ToArray())
        {
            framework.Launch(offer, $"on-{offer.AgentId.Value}");
        }

        cluster.Apply(new Command.LoseAgent(cluster.AgentId(1), "health check timed out"));

        var view = cluster.Cluster.View;
        Assert.Empty(view.FindAgent(cluster.AgentId(1))!.Tasks);
        var lost = Assert.Single(view.FindUnreachableTasks(cluster.AgentId(1)));
        Assert.Equal(
            (TaskState.Unreachable, $"on-{cluster.AgentId(1).Value}"), (lost.State, lost.Id.Value));
        Assert.Empty(view.FindUnreachableTasks(cluster.AgentId(0)));
    }

    [Fact]
    public void A_removed_framework_is_seen_among_the_completed_ones()
    {
        var cluster = new TestCluster();
        var framework = cluster.Subscribe("demo", ["dev"]);
        framework.Launch(framework.Offers.First(), "t");
        framework.Send(MesosMock.Protocol.V1.Scheduler.CallType.Teardown);

        var view = cluster.Cluster.View;

        Assert.Empty(view.Frameworks);
        var completed = view.CompletedFrameworks.Single();
        Assert.Equal(cluster.Now, completed.UnregisteredAt);
        Assert.Equal(TaskState.Killed, completed.CompletedTasks.Single().State);
        Assert.False(completed.IsConnected);
    }

    private static (string Role, string Text) Text(IReadOnlyList<RoleResourcesView> parts)
    {
        var part = Assert.Single(parts);
        return (part.Role, part.Resources.Text);
    }

    private static List<object> New(HashSet<object> before, TestCluster cluster) =>
        [.. Entities(cluster.Cluster.View).Where(view => !before.Contains(view))];

    private static HashSet<object> Entities(ClusterView view)
    {
        var entities = new HashSet<object>(ReferenceEqualityComparer.Instance);
        foreach (var framework in view.Frameworks)
        {
            entities.Add(framework);
            entities.UnionWith(framework.Tasks);
            entities.UnionWith(framework.CompletedTasks);
            entities.UnionWith(framework.UnreachableTasks);
            entities.UnionWith(framework.Offers);
            entities.UnionWith(framework.Executors);
        }

        entities.UnionWith(view.AllAgents);
        return entities;
    }
}
