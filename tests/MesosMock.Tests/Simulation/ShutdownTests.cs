using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests SHUTDOWN of an executor and its tasks.</summary>
public sealed class ShutdownTests
{
    [Fact]
    [Trait("Fact", "P-140")]
    public void SHUTDOWN_kills_the_tasks_like_KILL_and_the_executor_after_its_grace_period()
    {
        var story = Custom().Advance(TaskStory.UntilRunning);
        story.Clear();

        Shutdown(story, "e");
        story.Advance(4.9);
        Assert.Equal([TaskState.Killing, TaskState.Killed], story.States);
        Assert.DoesNotContain(story.Framework.Events, message => message.Failure is not null);
        story.Advance(0.1);

        var failure = Assert.Single(story.Framework.Events, message => message.Failure is not null);
        Assert.Equal(9, failure.Failure!.Status);
        story.AssertAllFree();
    }

    [Fact]
    public void After_SHUTDOWN_an_idle_executor_drops_launches_during_its_grace_period()
    {
        var story = Custom().Advance(TaskStory.UntilRunning);
        Shutdown(story, "e");
        story.Advance(3);
        var offer = story.Framework.Offers.Last(offer => offer.AgentId == story.AgentId);
        story.Clear();

        story.Framework.Accept(offer, TestFramework.LaunchOf(
            TaskStory.WithExecutor(TestFramework.TaskOf(offer, "u"))));

        Assert.Equal(
            (TaskState.Lost, TaskStatusReason.ExecutorTerminated, "Executor terminating"),
            (story.Last.State, story.Last.Reason, story.Last.Message));
    }

    [Fact]
    public void An_executor_that_ignores_SHUTDOWN_is_killed_after_its_grace_period()
    {
        var story = Custom().Advance(TaskStory.UntilRunning);
        story.Task.ExitAfterKill = TimeSpan.FromHours(1);
        story.Framework.Call(
            """
            {"type":"KILL","kill":{"task_id":{"value":"t"},
            "kill_policy":{"grace_period":{"nanoseconds":60000000000}}}}
            """);
        story.Clear();

        Shutdown(story, "e");
        story.Advance(4.9);
        Assert.Empty(story.Framework.Updates);
        story.Advance(0.1);

        Assert.Equal(
            (TaskState.Failed, TaskStatusSource.Agent, TaskStatusReason.ExecutorTerminated),
            (story.Last.State, story.Last.Source, story.Last.Reason));
        var failure = Assert.Single(story.Framework.Events, message => message.Failure is not null);
        Assert.Equal(9, failure.Failure!.Status);
        story.Advance(100);
        story.AssertAllFree();
    }

    [Fact]
    public void A_task_that_ignores_the_SHUTDOWN_of_its_executor_is_killed_after_3_seconds()
    {
        var story = Custom().Advance(TaskStory.UntilRunning);
        story.Task.ExitAfterKill = TimeSpan.FromHours(1);

        Shutdown(story, "e");
        story.Advance(2.9);
        Assert.Equal(TaskState.Killing, story.Last.State);
        story.Advance(0.1);

        Assert.Equal((TaskState.Killed, null), (story.Last.State, story.Last.Message));
    }

    [Fact]
    public void A_terminating_executor_refuses_new_tasks_and_ignores_KILL_and_SHUTDOWN()
    {
        var story = Custom().Advance(TaskStory.UntilRunning);
        story.Task.ExitAfterKill = TimeSpan.FromSeconds(2);
        Shutdown(story, "e");
        var offer = story.Framework.Offers.Last(offer => offer.AgentId == story.AgentId);
        story.Clear();
        story.Advance(1.1);

        story.Framework.Accept(offer, TestFramework.LaunchOf(
            TaskStory.WithExecutor(TestFramework.TaskOf(offer, "u"))));
        story.Framework.Kill("t");
        Shutdown(story, "e");
        story.Advance(1);

        Assert.Equal(
            [("u", TaskState.Lost), ("t", TaskState.Killed)],
            story.Framework.Updates.Select(status => (status.TaskId.Value, status.State)));
        var refused = story.Framework.Updates.First();
        Assert.Equal(
            ("Executor terminating", TaskStatusReason.ExecutorTerminated, TaskStatusSource.Agent),
            (refused.Message, refused.Reason, refused.Source));
        Assert.NotNull(refused.Uuid);
        story.Advance(3);
        story.AssertAllFree();
    }

    [Fact]
    public void SHUTDOWN_of_an_executor_fails_a_task_that_was_not_yet_delivered_to_it()
    {
        var story = Custom();

        Shutdown(story, "e");
        story.Advance(5);

        Assert.Equal(
            (TaskState.Failed, TaskStatusSource.Agent, TaskStatusReason.ExecutorTerminated),
            (story.Last.State, story.Last.Source, story.Last.Reason));
        Assert.Empty(story.Agent.Executors);
        story.AssertAllFree();
    }

    [Fact]
    [Trait("Fact", "P-128")]
    public void SHUTDOWN_kills_a_command_task_with_the_grace_period_of_its_kill_policy()
    {
        var story = new TaskStory([TaskStory.Killing]).Launch(task => task with
        {
            KillPolicy = new() { GracePeriod = new DurationInfo(60_000_000_000) },
        }).Advance(TaskStory.UntilRunning);
        story.Task.ExitAfterKill = TimeSpan.FromHours(1);

        Shutdown(story, "t");
        story.Advance(59);
        Assert.Equal(TaskState.Killing, story.Last.State);
        story.Advance(1);

        Assert.Equal(TaskState.Killed, story.Last.State);
        Assert.DoesNotContain(story.Framework.Events, message => message.Failure is not null);
    }

    [Fact]
    public void A_framework_removed_during_an_executor_SHUTDOWN_leaks_no_timer()
    {
        var story = Custom().Advance(TaskStory.UntilRunning);
        story.Task.ExitAfterKill = TimeSpan.FromHours(1);
        var before = story.Cluster.Simulator.Timers.Count;
        Shutdown(story, "e");

        story.Framework.Send(CallType.Teardown);

        Assert.True(story.Cluster.Simulator.Timers.Count <= before);
        story.Advance(100);
        Assert.Empty(story.Agent.Executors);
    }

    private static void Shutdown(TaskStory story, string executor) => story.Framework.Call(
        $$$$"""
        {"type":"SHUTDOWN","shutdown":{"agent_id":{"value":"M-S0"},
        "executor_id":{"value":"{{{{executor}}}}"}}}
        """);

    private static TaskStory Custom() =>
        new TaskStory([TaskStory.Killing], options: TaskStory.Options(CapacityMode.Finite))
            .Launch(TaskStory.WithExecutor);
}
