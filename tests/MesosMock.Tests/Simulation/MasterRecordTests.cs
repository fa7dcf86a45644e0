using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests which data from calls a master stores, and which it discards.</summary>
public sealed class MasterRecordTests
{
    private const string StartMaintenance =
        """{"type":"START_MAINTENANCE","start_maintenance":{"machines":[{"hostname":"h"}]}}""";

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 0)]
    public void The_unreachable_task_metrics_count_only_tasks_in_TASK_UNREACHABLE(
        bool isAware, int expected)
    {
        var story = new TaskStory(isAware ? [TaskStory.Aware] : [])
            .Launch().Advance(TaskStory.UntilRunning);

        story.Lose();

        Assert.Equal([expected, expected], UnreachableGauges(story));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void The_unreachable_task_metrics_exclude_the_tasks_of_a_gone_agent(bool isLostFirst)
    {
        var story = new TaskStory(isLostFirst ? [TaskStory.Aware] : [])
            .Launch().Advance(TaskStory.UntilRunning);
        if (isLostFirst)
        {
            story.Lose();
        }

        story.Apply(new Command.MarkAgentGone(story.AgentId));

        Assert.Equal([0, 0], UnreachableGauges(story));
    }

    [Fact]
    public void The_master_reports_the_resources_of_a_task_as_the_framework_sent_them()
    {
        var story = new TaskStory([]).Launch(task => task with
        {
            Resources = [Scalar("cpus", 0.12345), Scalar("disk", 0), Scalar("cpus", 0.1)],
        });

        var shown = story.Task.View.Record.Resources;

        Assert.Equal([0.12345, 0, 0.1], shown.Select(one => one.Scalar!.Value.Value));
        Assert.All(shown, one => Assert.Null(one.Role));
        Assert.All(shown, one => Assert.Equal(story.Task.Role, one.AllocationInfo?.Role));
    }

    [Fact]
    public void GET_OPERATIONS_shows_an_operation_with_the_allocation_role_of_its_offer()
    {
        var cluster = new TestCluster();
        var framework = cluster.Subscribe("demo", ["dev"]);

        framework.Accept(framework.Offers.First(), Reserve(allocation: null));

        var operation = Assert.Single(OperatorAnswers.Operations(cluster.Cluster.View).Operations);
        Assert.Equal("dev", operation.Info.Reserve!.Resources[0].AllocationInfo?.Role);
    }

    [Fact]
    public void A_RESERVE_with_an_empty_allocation_info_is_refused_as_unallocated()
    {
        var framework = new TestCluster().Subscribe("demo", ["dev"]);

        framework.Accept(framework.Offers.First(), Reserve(allocation: new()));

        Assert.StartsWith(
            "A reserve operation was attempted on unallocated resource cpus(allocated: )",
            framework.OperationUpdates.Single().Message,
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_task_with_an_empty_allocation_info_is_refused_as_unallocated()
    {
        var story = new TaskStory([]).Launch(
            task => task with { Resources = [Scalar("cpus", 1) with { AllocationInfo = new() }] });

        Assert.EndsWith(
            "The resources are not allocated to a role",
            story.Last.Message,
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(-1, false)]
    [InlineData(-0.5, true)]
    public void A_negative_memory_limit_of_a_task_wraps_around_to_a_huge_one(
        double limit, bool isRefused)
    {
        var story = new TaskStory([])
            .Launch(task => task with { Limits = [new("mem", new(limit))] });

        Assert.Equal(isRefused, story.States.Contains(TaskState.Error));
    }

    [Fact]
    public void A_role_still_lists_a_framework_that_left_it_but_has_a_task_in_that_role()
    {
        var cluster = new TestCluster();
        var framework = cluster.Subscribe("demo", ["dev"]);
        framework.Launch(framework.Offers.First(), "t");

        cluster.Subscribe(framework.Record.Info with { Roles = ["other"] });

        Assert.Equal(
            [framework.Id],
            cluster.Cluster.View.Roles.Single(role => role.Name == "dev").FrameworkIds);
    }

    [Fact]
    public void GET_AGENTS_shows_a_recovered_agent_with_checkpoint_set_to_true()
    {
        var story = new TaskStory([]);

        story.Cluster.Act("master failover");
        story.Advance(5);

        var agents = OperatorAnswers.Agents(story.Cluster.Cluster.View).RecoveredAgents;
        Assert.Equal([true, true], agents.Select(agent => agent.Checkpoint));
    }

    [Fact]
    public void GET_FRAMEWORKS_shows_a_recovered_framework_without_registration_times()
    {
        var story = new TaskStory([]).Launch().Advance(TaskStory.UntilStarting);

        story.Cluster.Act("master failover");
        story.Advance(65);

        var shown = OperatorAnswers.Frameworks(story.Cluster.Cluster.View).Frameworks.Single();
        Assert.Equal((null, null), (shown.RegisteredTime, shown.ReregisteredTime));
    }

    [Fact]
    public void A_master_failover_clears_the_estimated_drain_start_time_of_an_agent()
    {
        var story = new TaskStory([]);
        story.Drain();
        Assert.NotNull(Draining().EstimatedDrainStartTime);

        story.Cluster.Act("master failover");
        story.Advance(65);

        Assert.Null(Draining().EstimatedDrainStartTime);

        MesosMock.Protocol.V1.Master.GetAgentsResponseAgent Draining() =>
            OperatorAnswers.Agents(story.Cluster.Cluster.View).Agents
                .Single(agent => agent.DrainInfo is not null);
    }

    [Theory]
    [InlineData(false, "is not in DRAINING mode and cannot be brought down")]
    [InlineData(true, "is not part of a maintenance schedule")]
    public void The_master_remembers_a_machine_of_a_past_maintenance_until_a_failover(
        bool failsOver, string expected)
    {
        var cluster = new TestCluster();
        Schedule(
            cluster,
            """{"machine_ids":[{"hostname":"h"}],"unavailability":{"start":{"nanoseconds":1}}}""");
        Schedule(cluster, "");
        if (failsOver)
        {
            cluster.Act("master failover");
            cluster.Advance(65);
        }

        var reply = cluster.Operate(StartMaintenance);

        Assert.EndsWith(expected, reply.Body, StringComparison.Ordinal);
    }

    private static IEnumerable<double> UnreachableGauges(TaskStory story) =>
        from metric in story.Cluster.Metrics()
        where metric.Key == "master/tasks_unreachable"
            || metric.Key.EndsWith("/tasks/active/task_unreachable", StringComparison.Ordinal)
        select metric.Value;

    private static Resource Scalar(string name, double amount) =>
        new() { Name = name, Type = ValueKind.Scalar, Scalar = new(amount), Role = "*" };

    private static OfferOperation Reserve(ResourceAllocationInfo? allocation) => new()
    {
        Type = OfferOperationType.Reserve,
        Id = new("o"),
        Reserve = new()
        {
            Resources =
            [
                Scalar("cpus", 1) with
                {
                    Role = "dev", Reservation = new(), AllocationInfo = allocation,
                },
            ],
        },
    };

    private static void Schedule(TestCluster cluster, string windows) => cluster.Operate($$"""
        {"type":"UPDATE_MAINTENANCE_SCHEDULE",
         "update_maintenance_schedule":{"schedule":{"windows":[{{windows}}]} } }
        """);
}
