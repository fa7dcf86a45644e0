using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests command, custom and default executors.</summary>
public sealed class ExecutorTests
{
    [Fact]
    [Trait("Fact", "S-213")]
    [Trait("Fact", "S-217")]
    [Trait("Fact", "P-127")]
    [Trait("Fact", "P-138")]
    public void An_executor_crash_sends_a_FAILURE_event_and_TASK_FAILED_for_its_task()
    {
        var story = Custom().Advance(TaskStory.UntilRunning);
        story.Clear();

        End(story, "e", 256);

        Assert.Equal(
            [EventType.Failure, EventType.Update],
            story.Framework.Events.Select(message => message.Type!.Value));
        Assert.Equal(TaskState.Failed, story.Last.State);
        Assert.Equal(TaskStatusSource.Agent, story.Last.Source);
        Assert.Equal(TaskStatusReason.ExecutorTerminated, story.Last.Reason);
        Assert.Equal("Executor terminated", story.Last.Message);
        Assert.NotNull(story.Last.Uuid);
        var failure = story.Framework.Events[0].Failure!;
        Assert.Equal(
            (story.AgentId, new ExecutorId("e"), 256),
            (failure.AgentId!.Value, failure.ExecutorId!.Value, failure.Status!.Value));
        Assert.Empty(story.Framework.Record.Executors);
        Assert.Empty(story.Agent.Executors);
        story.AssertAllFree();
    }

    [Fact]
    public void A_default_executor_that_dies_causes_one_FAILURE_with_its_exit_status()
    {
        var story = Group("a", "b").Advance(TaskStory.UntilRunning);
        story.Clear();

        End(story, "e", 9);

        Assert.Equal([TaskState.Failed, TaskState.Failed], story.States);
        var failure = Assert.Single(story.Framework.Events, message => message.Failure is not null);
        Assert.Equal(9, failure.Failure!.Status);
        story.AssertAllFree();
    }

    [Fact]
    [Trait("Fact", "P-129")]
    [Trait("Fact", "P-133")]
    public void The_default_executor_exits_when_its_last_task_ends()
    {
        var story = Group("a", "b").Advance(TaskStory.UntilRunning);
        story.Clear();

        story.Advance(100);

        Assert.Equal([TaskState.Finished, TaskState.Finished], story.States);
        Assert.All(
            story.Framework.Updates,
            status => Assert.Equal(new ExecutorId("e"), status.ExecutorId));
        Assert.Equal(0, Assert.Single(
            story.Framework.Events, message => message.Failure is not null).Failure!.Status);
        story.AssertAllFree();
    }

    [Fact]
    public void Killing_a_task_ends_its_whole_group()
    {
        var story = Group("a", "b").Advance(TaskStory.UntilRunning);
        story.Clear();

        story.Framework.Kill("a");
        story.Advance(1);

        Assert.Equal([TaskState.Killed, TaskState.Killed], story.States);
    }

    [Fact]
    public void A_task_group_killed_right_after_its_launch_never_reaches_its_executor()
    {
        var story = Group("a", "b");

        story.Framework.Kill("b");

        Assert.Equal(["a", "b"], story.Framework.Updates.Select(status => status.TaskId.Value));
        Assert.All(story.Framework.Updates, status => Assert.Equal(
            "A task within the task group was killed before delivery to the executor",
            status.Message));
    }

    [Fact]
    [Trait("Fact", "S-215")]
    public void The_next_offer_lists_the_executor_running_on_the_agent()
    {
        var story = Custom();
        story.Clear();

        story.Advance(10);

        var offer = story.Framework.Offers.First(offer => offer.AgentId == story.AgentId);
        Assert.Equal([new ExecutorId("e")], offer.ExecutorIds);
    }

    [Fact]
    [Trait("Fact", "S-216")]
    public void A_second_task_on_an_executor_does_not_use_the_executor_resources_again()
    {
        var story = Custom().Advance(10);
        var offer = story.Framework.Offers.Last(offer => offer.AgentId == story.AgentId);
        var before = story.Agent.Unallocated.Add(ResourcesOf(offer));

        story.Framework.Accept(offer, TestFramework.LaunchOf(
            TaskStory.WithExecutor(TestFramework.TaskOf(offer, "u"))));

        var used = before.Subtract(story.Agent.Unallocated);
        Assert.Equal(ResourceSetText.Parse("cpus:0.5;mem:64").Resources, used);
    }

    [Fact]
    public void Resources_of_executors_count_as_used_again_when_their_agent_returns()
    {
        var story = Custom().Advance(TaskStory.UntilRunning);
        story.Lose();
        Assert.Empty(story.Framework.Record.Executors);

        story.Return();

        Assert.Single(story.Framework.Record.Executors);
        End(story, "e", 0);
        story.AssertAllFree();
    }

    [Fact]
    public void A_task_group_with_a_duplicate_task_id_is_refused_as_a_whole()
    {
        var story = Group("a", "b", "a");

        Assert.Equal([TaskState.Error, TaskState.Error, TaskState.Error], story.States);
        Assert.All(story.Framework.Updates, status => Assert.Equal(
            (TaskStatusReason.TaskGroupInvalid, "Task 'a' is invalid: Task has duplicate ID: a"),
            (status.Reason, status.Message)));
        story.AssertAllFree();
    }

    [Fact]
    public void A_group_with_tasks_in_different_states_is_killed_as_a_whole()
    {
        var story = Group("a", "b").Advance(TaskStory.UntilStarting);
        var late = story.Framework.Record.Tasks.Find(new("b"))!; // launched
        late.Stage = TaskStage.Staging;
        story.Clear();

        story.Framework.Kill("b");
        story.Advance(1);

        Assert.Equal(
            ["b", "a"], story.Framework.Updates.Select(status => status.TaskId.Value).Distinct());
        Assert.Equal([TaskState.Killed, TaskState.Killed], story.States);
        story.AssertAllFree();
    }

    [Fact]
    public void Message_of_an_executor_reaches_its_framework()
    {
        var story = Custom();

        story.Apply(new Command.ExecutorMessage(
            story.Framework.Id, story.AgentId, new("e"), new Bytes("hi"u8.ToArray())));

        Assert.Equal("e", story.Framework.Events[^1].Message!.ExecutorId.Value);
    }

    private static ResourceSet ResourcesOf(Offer offer) =>
        ResourceSet.FromWire(offer.Resources);

    private static void End(TaskStory story, string executor, int status) => story.Apply(
        new Command.EndExecutor(story.Framework.Id, story.AgentId, new(executor), status));

    private static TaskStory Finite() => new([], options: TaskStory.Options(CapacityMode.Finite));

    private static TaskStory Custom() => Finite().Launch(TaskStory.WithExecutor);

    private static TaskStory Group(params string[] tasks)
    {
        var story = Finite();
        var offer = story.Framework.Offers.First(offer => offer.AgentId == story.AgentId);
        story.Framework.Accept(offer, new OfferOperation
        {
            Type = OfferOperationType.LaunchGroup,
            LaunchGroup = new()
            {
                Executor = new()
                {
                    Type = ExecutorInfoType.Default,
                    ExecutorId = new("e"),
                    FrameworkId = story.Framework.Id,
                    Resources = TestFramework.ResourcesOf("cpus:0.1;mem:32;disk:10"),
                },
                TaskGroup = new()
                {
                    Tasks = [.. tasks.Select(id => TestFramework.TaskOf(offer, id))],
                },
            },
        });
        return story;
    }
}
