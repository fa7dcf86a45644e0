using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests RECONCILE and RECONCILE_OPERATIONS.</summary>
public sealed class ReconciliationTests
{
    [Fact]
    [Trait("Fact", "S-202")]
    [Trait("Fact", "S-203")]
    public void Known_task_is_reconciled_whatever_agent_the_request_names()
    {
        foreach (var agent in new[] { "M-S0", "M-S1", "M-S99" })
        {
            var story = new TaskStory([TaskStory.Aware]).Launch().Advance(TaskStory.UntilRunning);
            story.Clear();

            story.Framework.Call(
                "{\"type\":\"RECONCILE\",\"reconcile\":{\"tasks\":[{\"task_id\":{\"value\":\"t\"},"
                + $"\"agent_id\":{{\"value\":\"{agent}\"}}}}]}}}}");

            var status = Assert.Single(story.Framework.Updates);
            Assert.Equal(TaskState.Running, status.State);
            Assert.Equal("Reconciliation: Latest task state", status.Message);
            Assert.Equal(TaskStatusReason.Reconciliation, status.Reason);
            Assert.Equal(TaskStatusSource.Master, status.Source);
            Assert.Equal(story.AgentId, status.AgentId);
            Assert.Null(status.Uuid);
            Assert.Null(status.ExecutorId);
            Assert.NotNull(status.ContainerStatus);
        }
    }

    [Fact]
    [Trait("Fact", "S-204")]
    [Trait("Fact", "S-205")]
    public void Reconciliation_reports_TASK_UNREACHABLE_only_if_the_call_names_the_agent()
    {
        var story = new TaskStory([TaskStory.Aware]).Launch().Advance(TaskStory.UntilRunning);
        story.Lose();
        var since = story.Framework.Updates.Last().UnreachableTime;

        story.Advance(5);
        story.Reconcile();
        Assert.Equal(TaskState.Unreachable, story.Last.State);
        Assert.Equal("Reconciliation: Task is unreachable", story.Last.Message);
        Assert.Equal(since, story.Last.UnreachableTime);
        story.Reconcile(withAgent: false);

        Assert.Equal(TaskState.Unknown, story.Last.State);
        Assert.Null(story.Last.UnreachableTime);
        Assert.Null(story.Last.AgentId);
    }
}
