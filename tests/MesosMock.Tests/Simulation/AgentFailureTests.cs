using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests agents that disconnect, are marked unreachable, re-register, or are removed
/// permanently.</summary>
public sealed class AgentFailureTests
{
    [Theory]
    [Trait("Fact", "S-187")]
    [Trait("Fact", "S-188")]
    [InlineData(true, TaskState.Unreachable)]
    [InlineData(false, TaskState.Lost)]
    internal void An_unreachable_agent_causes_a_task_update_and_then_a_FAILURE_event(
        bool isAware, TaskState state)
    {
        var story = new TaskStory(isAware ? [TaskStory.Aware] : [])
            .Launch().Advance(TaskStory.UntilRunning);
        story.Clear();

        story.Lose();

        var events = story.Framework.Events.Where(message => message.Rescind is null).ToArray();
        Assert.Equal(
            [EventType.Update, EventType.Failure],
            events.Select(message => message.Type!.Value));
        Assert.Equal(state, story.Last.State);
        Assert.Equal(TaskStatusSource.Master, story.Last.Source);
        Assert.Equal(TaskStatusReason.AgentRemoved, story.Last.Reason);
        Assert.Equal("health check timed out", story.Last.Message);
        Assert.Equal(story.Now.UnixNanoseconds, story.Last.UnreachableTime!.Value.Nanoseconds);
        Assert.Null(story.Last.Uuid);
        Assert.Null(story.Last.ExecutorId);
        Assert.Equal(story.AgentId, events[1].Failure!.AgentId);
        Assert.Null(events[1].Failure!.ExecutorId);
        Assert.Null(events[1].Failure!.Status);
    }

    [Fact]
    public void A_task_of_a_returning_agent_keeps_its_health_and_check_status()
    {
        var story = new TaskStory([]).Launch(task => task with
        {
            Check = new()
            {
                Type = CheckInfoType.Command,
                Command = new() { Command = new() { Value = "true" } },
            },
            HealthCheck = new() { Command = new() { Value = "true" } },
        }).Advance(TaskStory.UntilRunning + 60);
        story.Lose();

        story.Return();

        Assert.Equal(TaskStatusReason.AgentReregistered, story.Last.Reason);
        Assert.NotNull(story.Last.ContainerStatus);
        Assert.True(story.Last.Healthy);
        Assert.Equal(0, story.Last.CheckStatus!.Command!.ExitCode);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void An_agent_back_from_unreachable_gets_a_new_registration_time(
        bool isShort)
    {
        // src/master/master.cpp, Master::__reregisterSlave and ___reregisterSlave.
        var story = new TaskStory([TaskStory.Aware]).Launch().Advance(TaskStory.UntilRunning);
        var start = story.Agent.RegisteredAt;
        (isShort ? (Action)story.Break : story.Lose)();
        story.Advance(10);

        story.Return();

        Assert.Equal(isShort ? start : story.Now, story.Agent.RegisteredAt);
        Assert.Equal(story.Now, story.Agent.ReregisteredAt);
        Assert.Equal(
            [TaskState.Starting, TaskState.Running],
            story.Task.Statuses.Select(status => status.State));
        Assert.All(story.Task.Statuses, status => Assert.NotNull(status.Uuid));
    }

    [Fact]
    public void A_returning_agent_reports_task_statuses_that_the_master_never_received()
    {
        // src/slave/slave.cpp, Executor::updateTaskState.
        var story = new TaskStory([TaskStory.Aware], acknowledges: false)
            .Launch().Advance(TaskStory.UntilStarting);
        story.Lose();
        story.Advance(150);
        story.Cluster.Watch();

        story.Return();

        var task = story.Cluster.Published.First(told => told.TaskAdded is not null).TaskAdded!;
        Assert.Equal(
            [TaskState.Starting, TaskState.Running],
            task.Task.Statuses.Select(status => status.State));
    }

    [Fact]
    public void An_unacknowledged_ended_task_on_a_lost_agent_keeps_its_terminal_state()
    {
        var story = new TaskStory([TaskStory.Aware]).Launch().Advance(TaskStory.UntilRunning);
        story.Framework.Acknowledges = false;
        story.Advance(100);
        story.Cluster.Watch();
        story.Clear();

        story.Lose();

        Assert.Equal(TaskState.Unreachable, story.Last.State);
        var told = Assert.Single(story.Cluster.Published).TaskUpdated!;
        Assert.Equal(TaskState.Unreachable, told.Status.State);
        Assert.Equal(TaskState.Finished, told.State);
        Assert.Equal(
            TaskState.Finished, Assert.Single(story.Framework.Record.UnreachableTasks).State);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Losing_an_agent_with_a_lost_task_keeps_resource_accounting_correct(bool isFound)
    {
        var story = new TaskStory([TaskStory.Aware], options: Finite() with
        {
            TaskState = TaskStory.Options().TaskState with
            {
                RatioTaskLost = 1,
                RatioTaskLostRecovered = 1,
            },
        }).Launch().Advance(isFound ? 150 : 202);
        Assert.Equal(isFound ? TaskState.Running : TaskState.Lost, story.Last.State);
        story.Lose();
        story.Advance(100);
        Assert.Single(story.States, state => state is TaskState.Unreachable or TaskState.Lost);

        story.Return();
        story.Advance(1);

        Assert.Equal(isFound ? 0 : 1, story.Framework.Record.Tasks.Count);
        Assert.Empty(story.Framework.Record.UnreachableTasks);
        story.Framework.Send(CallType.Teardown);
        Assert.Empty(story.Agent.Tasks);
        story.AssertAllFree();
    }

    [Fact]
    public void A_lost_task_that_recovers_resends_its_unacknowledged_update()
    {
        var story = new TaskStory([], acknowledges: false, options: Finite() with
        {
            TaskState = new()
            {
                SendTaskStaging = false,
                RatioTaskLost = 1,
                RatioTaskLostRecovered = 1,
            },
        }).Launch().Advance(12);
        Assert.Equal(TaskState.Lost, story.Last.State);
        story.Clear();

        story.Advance(10);

        Assert.Equal([TaskState.Running, TaskState.Starting], story.States);
    }

    [Fact]
    public void A_returning_agent_keeps_no_tasks_of_a_framework_removed_while_it_was_away()
    {
        var story = new TaskStory([TaskStory.Aware], options: Finite() with
        {
            UnreachableTasksPerFrameworkMax = 0,
        }).Launch().Advance(TaskStory.UntilRunning);
        story.Lose();
        story.Framework.Send(CallType.Teardown);

        story.Return();
        story.Advance(200);

        Assert.Empty(story.Agent.Tasks);
        story.AssertAllFree();
    }

    private static ClusterOptions Finite() => TaskStory.Options(CapacityMode.Finite);
}
