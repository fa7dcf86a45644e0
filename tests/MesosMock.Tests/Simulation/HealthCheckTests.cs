using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Simulation;

/// <summary>What happens to unhealthy tasks (src/checks/health_checker.cpp, and taskHealthUpdated
/// of the executors in src/launcher). The tasks are running after 102 s.</summary>
public sealed class HealthCheckTests
{
    private const string Sick = "1h";

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    [Trait("Fact", "P-121")]
    [Trait("Fact", "P-123")]
    public void A_task_whose_health_checks_fail_too_often_in_a_row_is_killed(bool knowsKilling)
    {
        FrameworkInfoCapabilityType[] capabilities = knowsKilling ? [TaskStory.Killing] : [];
        var story = Launch(new() { ConsecutiveFailures = 2 }, capabilities).Advance(120);
        Assert.True(story.Last.Healthy);
        story.Clear();

        story.Cluster.Act($"tasks flap-health task(t) period={Sick}");
        Assert.Empty(story.Framework.Updates);
        story.Advance(30);

        Assert.Equal(
            [
                (TaskState.Running, false), (TaskState.Running, false),
                .. knowsKilling ? [(TaskState.Killing, null)] : ((TaskState, bool?)[])[],
                (TaskState.Killed, false),
            ],
            story.Framework.Updates.Select(status => (status.State, status.Healthy)));
        Assert.All(story.Framework.Updates.Take(2), status => Assert.Equal(
            TaskStatusReason.TaskHealthCheckStatusUpdated, status.Reason));
        Assert.Equal(
            (null, "Command terminated with signal Terminated"),
            (story.Last.Reason, story.Last.Message));
    }

    [Fact]
    [Trait("Fact", "P-122")]
    [Trait("Fact", "P-124")]
    public void Health_check_failures_in_the_grace_period_do_not_count_before_a_success()
    {
        var story = Launch(new() { DelaySeconds = 0, GracePeriodSeconds = 25 }, label: "sick");

        story.Advance(130);
        Assert.Equal((TaskState.Running, null), (story.Last.State, story.Last.Healthy));
        story.Advance(2);
        Assert.Equal((TaskState.Running, false), (story.Last.State, story.Last.Healthy));
        story.Advance(20);

        Assert.Equal(TaskState.Killed, story.Last.State);
    }

    [Fact]
    [Trait("Fact", "P-121")]
    public void A_successful_health_check_resets_the_failure_count()
    {
        // Two health checks fail in each unhealthy period of 20 s, and three in a row would kill
        // the task.
        var story = Launch(new(), label: "flap:20s").Advance(200);

        Assert.Equal(
            [true, false, false, true, false, false, true],
            story.Framework.Updates
                .Where(status => status.Reason == TaskStatusReason.TaskHealthCheckStatusUpdated)
                .Select(status => status.Healthy!.Value));
        Assert.Equal(TaskState.Running, story.Last.State);
    }

    [Fact]
    [Trait("Fact", "P-135")]
    public void An_unhealthy_task_of_a_pod_ends_its_whole_group_as_unhealthy()
    {
        var story = new TaskStory([], options: TaskStory.Options());
        var offer = story.Framework.Offers.First();
        var sick = TestFramework.TaskOf(offer, "sick") with { HealthCheck = CheckOf(new()) };
        var executor = new ExecutorInfo
        {
            Type = ExecutorInfoType.Default,
            ExecutorId = new("pod"),
            FrameworkId = story.Framework.Id,
            Resources = TestFramework.ResourcesOf("cpus:0.1;mem:32;disk:10"),
        };
        story.Framework.Accept(
            offer,
            GroupOf(executor, sick, TestFramework.TaskOf(offer, "well")),
            GroupOf(executor, TestFramework.TaskOf(offer, "other")));
        story.Advance(120);

        story.Cluster.Act($"tasks flap-health task(sick) period={Sick}");
        story.Advance(100);

        Assert.Equal(
            [("other", TaskState.Finished), ("sick", TaskState.Killed), ("well", TaskState.Killed)],
            story.Framework.Updates.Where(status => status.State.IsTerminal())
                .Select(status => (status.TaskId.Value, status.State)).Order());
        Assert.All(
            story.Framework.Updates.Where(status => status.State.IsTerminal()),
            status => Assert.False(status.Healthy));
    }

    private static OfferOperation GroupOf(ExecutorInfo executor, params TaskInfo[] tasks) => new()
    {
        Type = OfferOperationType.LaunchGroup,
        LaunchGroup = new() { Executor = executor, TaskGroup = new() { Tasks = [.. tasks] } },
    };

    private static HealthCheck CheckOf(HealthCheck check) =>
        check with { Type = HealthCheckType.Command, Command = new() { Value = "true" } };

    private static TaskStory Launch(
        HealthCheck check, FrameworkInfoCapabilityType[]? capabilities = null, string? label = null)
    {
        var options = TaskStory.Options() with { AllowTaskDirectives = true };
        return new TaskStory(capabilities ?? [], options: options).Launch(task => task with
        {
            HealthCheck = CheckOf(check),
            Labels = label is null
                ? null
                : new() { Items = [new() { Key = "mesosmock.health", Value = label }] },
        });
    }
}
