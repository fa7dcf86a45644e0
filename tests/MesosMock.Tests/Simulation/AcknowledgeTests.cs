using MesosMock.Protocol.V1;
using static MesosMock.Simulation.Master.MasterCounter;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests ACKNOWLEDGE and missing acknowledgements, and also the calls MESSAGE and
/// REQUEST.</summary>
public sealed class AcknowledgeTests
{
    private static readonly Bytes SomeUuid =
        new([1, 2, 3, 4, 5, 6, 0x40, 8, 9, 10, 11, 12, 13, 14, 15, 16]);

    [Fact]
    [Trait("Fact", "S-177")]
    public void An_acknowledgement_with_a_wrong_uuid_does_not_complete_a_terminal_task()
    {
        var story = new TaskStory([]).Launch().Advance(TaskStory.UntilRunning);
        story.Framework.Acknowledges = false;
        story.Advance(100);

        story.Framework.Acknowledge(story.Last with { Uuid = SomeUuid });

        Assert.Equal(TaskState.Finished, story.Task.State);
        Assert.Empty(story.Framework.Record.CompletedTasks);
    }

    [Fact]
    public void A_task_keeps_no_second_copy_of_an_acknowledged_uuid()
    {
        var story = new TaskStory([], acknowledges: false).Launch().Advance(1);
        var sent = story.Last.Uuid.GetValueOrDefault();

        story.Framework.Acknowledge(story.Last with { Uuid = new Bytes(sent.Span) });

        Assert.Equal(sent, story.Task.AcknowledgedUuid);
        Assert.True(story.Task.AcknowledgedUuid.Span.Overlaps(sent.Span));
    }

    [Fact]
    public void The_master_forwards_a_resent_update_of_a_task_that_it_has_already_removed()
    {
        var story = new TaskStory([]).Launch().Advance(TaskStory.UntilRunning);
        story.Framework.Acknowledges = false;
        story.Advance(100);
        var end = story.Last;
        story.Agent.IsPartitioned = true;
        story.Framework.Acknowledge(end);
        Assert.Empty(story.Framework.Record.Tasks);
        story.Clear();

        story.Return();

        Assert.Equal(end, Assert.Single(story.Framework.Updates));
    }

    [Fact]
    [Trait("Fact", "S-176")]
    [Trait("Fact", "P-131")]
    public void Unacknowledged_update_is_sent_again_at_growing_intervals()
    {
        var story = new TaskStory([], acknowledges: false).Launch().Advance(1);
        var first = TestCluster.Json(story.Last);
        var last = story.Now;
        var waits = new List<double>();
        while (waits.Count < 9)
        {
            story.Framework.Events.Clear();
            story.Advance(1);
            if (story.Framework.Updates.Any())
            {
                waits.Add((story.Now - last).TotalSeconds);
                last = story.Now;
                Assert.Equal(first, TestCluster.Json(story.Last));
            }
        }

        Assert.Equal([10, 20, 40, 80, 160, 320, 600, 600, 600], waits);
    }

    [Fact]
    [Trait("Fact", "S-177")]
    public void An_acknowledgement_with_a_wrong_uuid_does_not_stop_update_retries()
    {
        var story = new TaskStory([], acknowledges: false)
            .Launch().Advance(TaskStory.UntilStarting);
        var wrong = story.Last with { Uuid = SomeUuid };
        story.Clear();

        var reply = story.Framework.Acknowledge(wrong);
        story.Advance(10);

        Assert.Equal(202, reply.Status);
        Assert.Equal([TaskState.Starting], story.States);
        Assert.Equal(1, story.Cluster.Simulator.Metrics[ValidStatusUpdateAcknowledgements]);
    }

    [Fact]
    [Trait("Fact", "S-178")]
    public void Acknowledgement_for_an_unregistered_or_disconnected_agent_is_invalid()
    {
        var story = new TaskStory([], acknowledges: false)
            .Launch().Advance(TaskStory.UntilStarting);
        var starting = story.Last;

        story.Framework.Acknowledge(starting with { AgentId = story.Cluster.AgentId(7) });
        story.Break();
        var reply = story.Framework.Acknowledge(starting);

        Assert.Equal(202, reply.Status);
        Assert.Equal(2, story.Cluster.Simulator.Metrics[InvalidStatusUpdateAcknowledgements]);
        Assert.Equal(0, story.Cluster.Simulator.Metrics[ValidStatusUpdateAcknowledgements]);
        Assert.Equal(2, story.Cluster.Simulator.Metrics[MessagesStatusUpdateAcknowledgement]);
    }

    [Fact]
    public void Acknowledgement_before_any_update_is_invalid()
    {
        var story = new TaskStory([]).Launch();

        story.Framework.Acknowledge(new()
        {
            TaskId = new("t"),
            State = TaskState.Running,
            AgentId = story.AgentId,
            Uuid = SomeUuid,
        });

        Assert.Equal(1, story.Cluster.Simulator.Metrics[InvalidStatusUpdateAcknowledgements]);
    }

    [Fact]
    public void With_acknowledgements_off_all_updates_arrive_and_none_stays_pending()
    {
        var story = new TaskStory(
            [],
            acknowledges: false,
            options: TaskStory.Options() with { RequireAcknowledgement = false });

        story.Launch().Advance(210);

        Assert.Equal([TaskState.Starting, TaskState.Running, TaskState.Finished], story.States);
        Assert.Empty(story.Agent.Tasks);
        Assert.Empty(story.Framework.Record.Tasks);
    }
}
