using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests KILL, from unknown tasks to tasks that resist being killed.</summary>
public sealed class KillTests
{
    [Theory]
    [Trait("Fact", "S-169")]
    [InlineData(null, 3)]
    [InlineData(10.0, 10)]
    public void A_task_that_ignores_SIGTERM_is_killed_after_its_grace_period(
        double? given, double grace)
    {
        var story = new TaskStory([TaskStory.Killing], options: TaskStory.OverHttp())
            .Launch().Advance(TaskStory.UntilRunning);
        story.Task.ExitAfterKill = TimeSpan.FromHours(1);

        story.Framework.Call(KillOf(given));
        story.Advance(grace - 0.1);
        Assert.Equal(TaskState.Killing, story.Last.State);
        story.Advance(0.2);

        Assert.Equal(TaskState.Killed, story.Last.State);
        Assert.Equal("Command terminated with signal Killed", story.Last.Message);
    }

    [Fact]
    [Trait("Fact", "P-141")]
    public void A_Docker_task_that_ignores_SIGTERM_is_killed_after_five_seconds()
    {
        // src/docker/executor.cpp, killTask
        var story = new TaskStory([TaskStory.Killing]).Launch(task => task with
        {
            Container = new() { Type = ContainerInfoType.Docker, Docker = new() { Image = "i" } },
        }).Advance(TaskStory.UntilRunning);
        story.Task.ExitAfterKill = TimeSpan.FromHours(1);

        story.Framework.Call(KillOf(null));
        story.Advance(4.9);
        Assert.Equal(TaskState.Killing, story.Last.State);
        story.Advance(0.1);

        Assert.Equal(TaskState.Killed, story.Last.State);
    }

    [Fact]
    [Trait("Fact", "S-169")]
    public void A_second_KILL_can_shorten_the_grace_period()
    {
        var story = new TaskStory([TaskStory.Killing], options: TaskStory.OverHttp())
            .Launch().Advance(TaskStory.UntilRunning);
        story.Task.ExitAfterKill = TimeSpan.FromHours(1);

        story.Framework.Call(KillOf(20));
        story.Framework.Call(KillOf(30));
        story.Advance(6);
        Assert.Equal(TaskState.Killing, story.Last.State);
        story.Framework.Call(KillOf(5));
        story.Advance(0);

        Assert.Equal(TaskState.Killed, story.Last.State);
        Assert.Single(story.States, TaskState.Killing);
    }

    [Fact]
    [Trait("Fact", "S-169")]
    public void A_second_KILL_cannot_lengthen_the_grace_period()
    {
        var story = new TaskStory([]).Launch().Advance(TaskStory.UntilRunning);
        story.Task.ExitAfterKill = TimeSpan.FromHours(1);

        story.Framework.Call(KillOf(20));
        story.Framework.Call(KillOf(30));
        story.Advance(20);

        Assert.Equal(TaskState.Killed, story.Last.State);
    }

    [Fact]
    public void Killing_an_ended_but_unacknowledged_task_sends_no_new_update()
    {
        var story = new TaskStory([], acknowledges: false).Launch().Advance(250);
        story.Clear();

        var reply = story.Framework.Kill("t");

        Assert.Equal(202, reply.Status);
        Assert.Empty(story.Framework.Events);
    }

    [Fact]
    public void A_task_fails_when_its_max_completion_time_is_over()
    {
        var story = new TaskStory([TaskStory.Killing]).Launch(task => task with
        {
            MaxCompletionTime = new() { Nanoseconds = 30_000_000_000 },
        }).Advance(130);
        Assert.Equal(TaskState.Running, story.Last.State);

        story.Advance(2);

        Assert.Equal([TaskState.Starting, TaskState.Running, TaskState.Failed], story.States);
        Assert.Equal(TaskStatusReason.MaxCompletionTimeReached, story.Last.Reason);
        Assert.Equal("Command terminated with signal Terminated", story.Last.Message);
    }

    [Fact]
    public void A_healthy_task_reports_its_health_once()
    {
        var story = new TaskStory([]).Launch(task => task with
        {
            HealthCheck = new() { Command = new() { Value = "true" }, DelaySeconds = 4 },
        }).Advance(104);
        Assert.Null(story.Last.Healthy);

        story.Advance(60);

        Assert.Equal([TaskState.Starting, TaskState.Running, TaskState.Running], story.States);
        Assert.True(story.Last.Healthy);
        Assert.Equal(TaskStatusReason.TaskHealthCheckStatusUpdated, story.Last.Reason);
    }

    [Fact]
    [Trait("Fact", "P-125")]
    public void Every_update_of_a_task_with_a_CheckInfo_carries_a_check_status()
    {
        var story = new TaskStory([]).Launch(task => task with
        {
            Check = new()
            {
                Type = CheckInfoType.Command,
                Command = new() { Command = new() { Value = "true" } },
                DelaySeconds = 4,
            },
            HealthCheck = new() { Command = new() { Value = "true" }, DelaySeconds = 6 },
        }).Advance(104);
        Assert.NotNull(story.Last.CheckStatus);
        Assert.Null(story.Last.CheckStatus.Command!.ExitCode);

        story.Advance(2);
        Assert.Equal(0, story.Last.CheckStatus!.Command!.ExitCode);
        Assert.Equal(TaskStatusReason.TaskCheckStatusUpdated, story.Last.Reason);
        story.Advance(2);

        Assert.Equal(0, story.Last.CheckStatus!.Command!.ExitCode);
        Assert.True(story.Last.Healthy);
        story.Reconcile();
        Assert.True(story.Last.Healthy);
        story.Advance(100);
        Assert.Equal(TaskState.Finished, story.Last.State);
        Assert.Null(story.Last.Healthy);
    }

    private static Call KillOf(double? grace) => new()
    {
        Type = CallType.Kill,
        Kill = new()
        {
            TaskId = new("t"),
            KillPolicy = grace is { } seconds
                ? new() { GracePeriod = new() { Nanoseconds = (long)(seconds * 1e9) } }
                : null,
        },
    };
}
