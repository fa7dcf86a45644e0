using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests failures that affect a task group, a quota, or an agent that already has an
/// outage.</summary>
public sealed class SecondTroubleTests
{
    private const string Kill = "agents kill agent:S0 --detect 0s";
    private const string Reboot = "agents reconfigure agent:S0 --reboot --down 2s";

    [Fact]
    public void A_sidecar_that_fails_to_launch_never_runs_and_ends_its_pod()
    {
        var story = PodWith(new()
        {
            Match = "task(side)",
            End = [new("FAILED", 1)],
            Reason = [new("FAILED", "REASON_CONTAINER_LAUNCH_FAILED")],
        });

        Assert.Equal(
            [TaskState.Starting, TaskState.Starting, TaskState.Failed, TaskState.Killed],
            story.States.Order());
        Assert.All(
            story.Framework.Updates, one => Assert.Equal(TaskStatusSource.Executor, one.Source));
    }

    [Fact]
    public void A_task_rule_that_drops_a_sidecar_drops_its_whole_pod()
    {
        var story = PodWith(new() { Match = "task(side)", End = [new("DROPPED", 1)] });

        Assert.Equal([TaskState.Dropped, TaskState.Dropped], story.States);
    }

    [Theory]
    [InlineData(0, "fault add task.stuck-staging target=task:side parameters.for=3s then=failed")]
    [InlineData(0, "tasks force task:side DROPPED")]
    [InlineData(2, "tasks force task:side FAILED --reason CONTAINER_LAUNCH_FAILED")]
    public void All_tasks_of_a_pod_end_if_one_of_them_fails_to_launch_for_any_reason(
        double after, string line)
    {
        var story = LaunchPod(new([TaskStory.Aware])).Advance(after);

        story.Cluster.Act(line);
        story.Advance(10);

        Assert.Equal(2, story.States.Count(state => state.IsTerminal()));
    }

    [Fact]
    public void The_duplicate_id_fault_refuses_a_whole_pod_that_reuses_task_ids()
    {
        var story = LaunchPod(new([])).Advance(210);
        story.Cluster.Act("fault add launch.duplicate-id");

        LaunchPod(story);

        Assert.Equal([TaskState.Error, TaskState.Error], story.States.TakeLast(2));
    }

    [Fact]
    public void The_offer_drought_fault_also_withholds_offers_when_a_quota_is_set()
    {
        var story = new TaskStory([], options: TaskStory.Options(CapacityMode.Finite));
        var reply = story.Cluster.Operate("""
            {"type":"UPDATE_QUOTA","update_quota":{"quota_configs":[
              {"role":"other","limits":{"cpus":{"value":1}}}]}}
            """);
        story.Cluster.Act("fault add offer.drought parameters.for=30s");
        story.Advance(1).Cluster.Act("offers rescind all");
        story.Clear();

        Assert.True(reply.IsSuccess);
        Assert.Empty(story.Advance(20).Framework.Offers);
        Assert.NotEmpty(story.Advance(20).Framework.Offers);
    }

    [Theory]
    [InlineData(Kill, Reboot)]
    [InlineData("agents partition agent:S0 --detect 0s", Reboot)]
    [InlineData("agents partition agent:S0 --detect 1m", Reboot)]
    [InlineData(Reboot, "agents heal agent:S0")]
    public void A_rebooted_agent_keeps_its_id_but_loses_its_tasks(string first, string second)
    {
        var story = new TaskStory([TaskStory.Aware]).Launch().Advance(TaskStory.UntilRunning);

        story.Cluster.Act(first);
        story.Advance(1).Cluster.Act(second);
        story.Advance(70);

        Assert.True(story.Agent.IsReachable);
        Assert.Equal(TaskState.Failed, story.Last.State);
    }

    [Theory]
    [InlineData("new-id", "heal", "agent S0 has come back under a new id")]
    [InlineData("new-id", "new-id", "agent S0 has come back under a new id")]
    [InlineData("drain", "restart", "agent S0 is killed")]
    public void An_action_on_a_lost_agent_is_refused_with_the_actual_reason(
        string first, string second, string reason)
    {
        var story = new TaskStory([]);
        story.Cluster.Act(Kill);
        story.Advance(1).Cluster.Act($"agents {first} agent:S0");

        var reply = story.Advance(10).Cluster.Apply(new Command.Act($"agents {second} agent:S0"));

        Assert.Contains(reason, reply.Body);
    }

    /// <summary>Launches the tasks <c>main</c> and <c>side</c> on the first agent.</summary>
    internal static TaskStory LaunchPod(TaskStory story)
    {
        var offer = story.Framework.Offers.Last(one => one.AgentId == story.AgentId);
        var main = TestFramework.TaskOf(offer, "main");
        story.Framework.Accept(offer, new OfferOperation
        {
            Type = OfferOperationType.LaunchGroup,
            LaunchGroup = new()
            {
                Executor = new()
                {
                    Type = ExecutorInfoType.Default,
                    ExecutorId = new("pod"),
                    FrameworkId = story.Framework.Id,
                    Resources = TestFramework.ResourcesOf("cpus:0.1;mem:32;disk:10"),
                },
                TaskGroup = new() { Tasks = [main, TestFramework.TaskOf(offer, "side")] },
            },
        });
        return story;
    }

    private static TaskStory PodWith(TaskRuleOptions rule)
    {
        var options = TaskStory.Options() with { TaskRules = [rule] };
        return LaunchPod(new([TaskStory.Aware], options: options)).Advance(300);
    }
}
