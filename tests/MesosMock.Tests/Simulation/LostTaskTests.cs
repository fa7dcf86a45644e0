using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Simulation;

/// <summary>A task that is lost by a random draw after running for 100 s, and is back after 10
/// s.</summary>
public sealed class LostTaskTests
{
    private const double UntilLost = 202;

    [Theory]
    [InlineData(5)]
    [InlineData(50)]
    public void A_recovered_task_holds_its_resources_again_after_an_agent_outage(double away)
    {
        var story = Story(CapacityMode.Finite).Launch(All).Advance(UntilLost);

        story.Lose();
        story.Advance(away);
        story.Return();
        story.Advance(20);

        Assert.Equal(TaskState.Running, story.Last.State);
        Assert.True(story.Task.HoldsResources);
        Assert.False(story.Agent.Unallocated.Scalar("cpus") > 0);
    }

    [Fact]
    public void Health_checks_of_a_lost_task_resume_when_it_recovers()
    {
        var story = Story(CapacityMode.Infinite).Launch(task => task with
        {
            HealthCheck = new()
            {
                Type = HealthCheckType.Command,
                Command = new() { Value = "true" },
                DelaySeconds = 105,
            },
            MaxCompletionTime = new DurationInfo(150_000_000_000),
        }).Advance(UntilLost);

        story.Advance(8.5);
        Assert.Equal(TaskState.Lost, story.Last.State);
        story.Advance(1);
        Assert.Equal(
            (TaskState.Running, TaskStatusReason.TaskHealthCheckStatusUpdated, true),
            (story.Last.State, story.Last.Reason, story.Last.Healthy));
        story.Advance(40);

        Assert.Equal(
            (TaskState.Failed, TaskStatusReason.MaxCompletionTimeReached),
            (story.Last.State, story.Last.Reason));
    }

    [Fact]
    public void The_status_list_of_a_task_that_is_repeatedly_lost_and_found_stays_short()
    {
        var story = Story(CapacityMode.Infinite).Launch().Advance(UntilLost);

        for (var times = 0; times < 120; times++)
        {
            story.Advance(110);
        }

        var task = story.Framework.Record.Tasks.Concat(story.Framework.Record.UnreachableTasks)
            .Single();
        Assert.InRange(task.Statuses.Count, 1, 4);
        Assert.Equal(story.Last.Timestamp, task.Statuses[^1].Timestamp);
    }

    private static TaskInfo All(TaskInfo task) => task with
    {
        Resources = TestFramework.ResourcesOf("cpus:4;mem:4096;disk:10000;ports:[31000-32000]"),
    };

    private static TaskStory Story(CapacityMode capacity)
    {
        var options = TaskStory.Options(capacity);
        return new([], options: options with
        {
            TaskState = options.TaskState with
            {
                RatioTaskLost = 1,
                RatioTaskLostRecovered = 1,
            },
        });
    }
}
