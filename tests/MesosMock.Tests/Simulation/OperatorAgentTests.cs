using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests operator calls about agents and frameworks, and their effects.</summary>
public sealed class OperatorAgentTests
{
    private const string Ok = "";

    [Fact]
    [Trait("Fact", "O-107")]
    public void DRAIN_AGENT_refuses_a_max_grace_period_that_is_a_JSON_string()
    {
        var isRead = MesosMock.Protocol.WireCodec.TryRead<MesosMock.Protocol.V1.Master.Call>(
            """
            {"type":"DRAIN_AGENT","drain_agent":
             {"agent_id":{"value":"a"},"max_grace_period":"600s"}}
            """u8,
            MesosMock.Protocol.WireFormat.Json,
            out _,
            out var error);

        Assert.False(isRead);
        Assert.Contains(
            "Not expecting a JSON string for field 'max_grace_period'",
            error.Detail,
            StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Fact", "O-110")]
    [Trait("Fact", "O-113")]
    public void DRAIN_AGENT_kills_tasks_within_its_max_grace_period()
    {
        var story = new TaskStory([]).Launch().Advance(TaskStory.UntilRunning);

        story.Cluster.Operate(
            """
            {"type":"DRAIN_AGENT","drain_agent":
             {"agent_id":{"value":"M-S0"},"max_grace_period":{"seconds":3,"nanos":5}}}
            """);
        var early = Ask(story.Cluster, "REACTIVATE_AGENT", "reactivate_agent");
        var drain = story.Agent.Drain!; // just begun
        story.Advance(10);

        Assert.Equal((400, "Agent is still in the DRAINING state"), early);
        Assert.Equal(TimeSpan.FromSeconds(3), drain.MaxGracePeriod);
        Assert.Equal(
            (TaskState.Killed, TaskStatusReason.AgentDraining),
            (story.Last.State, story.Last.Reason));
        Assert.True(story.Agent.Drain is { IsComplete: true });
    }

    [Theory]
    [Trait("Fact", "O-117")]
    [Trait("Fact", "O-118")]
    [Trait("Fact", "O-119")]
    [Trait("Fact", "O-120")]
    [Trait("Fact", "O-122")]
    [InlineData(true, TaskState.GoneByOperator, TaskStatusReason.AgentRemovedByOperator)]
    [InlineData(false, TaskState.Lost, TaskStatusReason.AgentRemoved)]
    internal void Marking_an_agent_gone_ends_its_tasks(
        bool isAware, TaskState state, TaskStatusReason reason)
    {
        var story = new TaskStory(isAware ? [TaskStory.Aware] : []);
        story.Cluster.Watch();
        story.Launch().Advance(TaskStory.UntilRunning);

        var first = Ask(story.Cluster, "MARK_AGENT_GONE", "mark_agent_gone");
        var second = Ask(story.Cluster, "MARK_AGENT_GONE", "mark_agent_gone");

        var last = story.Last;
        Assert.Equal(((200, Ok), (200, Ok)), (first, second));
        Assert.Equal(
            (state, reason, TaskStatusSource.Master, "Agent has been marked gone"),
            (last.State, last.Reason, last.Source, last.Message));
        Assert.Equal(
            isAware ? (0, 1) : (1, 0),
            (story.Framework.Record.UnreachableTasks.Count,
                story.Framework.Record.CompletedTasks.Count));
        Assert.Equal(
            story.AgentId, story.Framework.Events.Single(it => it.Failure is not null)
                .Failure!.AgentId); // just found
        Assert.DoesNotContain(story.Cluster.Published, it => it.AgentRemoved is not null);
    }

    [Fact]
    [Trait("Fact", "O-121")]
    public void Tasks_of_an_unreachable_agent_that_is_marked_gone_are_completed()
    {
        var story = new TaskStory([TaskStory.Aware]).Launch().Advance(TaskStory.UntilRunning);
        story.Cluster.Apply(new MesosMock.Simulation.Command.LoseAgent(story.AgentId, "gone"));

        Ask(story.Cluster, "MARK_AGENT_GONE", "mark_agent_gone");

        Assert.Equal(TaskState.GoneByOperator, story.Last.State);
        Assert.Empty(story.Framework.Record.UnreachableTasks);
        Assert.Single(story.Framework.Record.CompletedTasks);
    }

    private static (int Status, string Body) Ask(
        TestCluster cluster, string type, string body) =>
        cluster.Ask(
            $$$$"""{"type":"{{{{type}}}}","{{{{body}}}}":{"agent_id":{"value":"M-S0"}}}""");
}
