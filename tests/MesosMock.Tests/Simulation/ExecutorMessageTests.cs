using System.Text;
using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests MESSAGE from frameworks to executors, and back.</summary>
public sealed class ExecutorMessageTests
{
    private static readonly ExecutorRuleOptions Echo = new() { Match = "all", Echo = true };

    [Fact]
    [Trait("Fact", "P-139")]
    public void An_executor_echoes_a_framework_message_if_an_executor_rule_says_so()
    {
        var story = Story(Echo).Launch(TaskStory.WithExecutor).Advance(TaskStory.UntilStarting);

        Send(story, "e");

        var answer = Assert.Single(MessagesOf(story));
        Assert.Equal(
            (story.AgentId, new ExecutorId("e"), "hi"),
            (answer.AgentId, answer.ExecutorId, Encoding.UTF8.GetString(answer.Data.Span)));
    }

    [Fact]
    [Trait("Fact", "P-139")]
    public void Built_in_executors_and_those_without_a_rule_ignore_framework_messages()
    {
        var custom = Story().Launch(TaskStory.WithExecutor).Advance(TaskStory.UntilStarting);
        var command = Story(Echo).Launch().Advance(TaskStory.UntilStarting);

        Send(custom, "e");
        Send(command, "t");

        Assert.Empty(MessagesOf(custom).Concat(MessagesOf(command)));
    }

    [Fact]
    public void An_executor_that_has_not_registered_gets_no_framework_message()
    {
        // src/slave/slave.cpp, Slave::schedulerMessage
        var story = Story(Echo with
        {
            RegisterAfter = DurationDistribution.Constant(TimeSpan.FromSeconds(10)),
        }).Launch(TaskStory.WithExecutor).Advance(9);

        Send(story, "e");
        Assert.Empty(MessagesOf(story));
        story.Advance(1);
        Send(story, "e");

        Assert.Single(MessagesOf(story));
    }

    [Fact]
    [Trait("Fact", "P-139")]
    public void An_executor_message_to_a_disconnected_framework_is_lost()
    {
        // src/master/master.cpp, Master::executorMessage
        var story = Story().Launch(TaskStory.WithExecutor);
        story.Framework.Close();

        story.Apply(new Command.ExecutorMessage(
            story.Framework.Id, story.AgentId, new("e"), new Bytes("hi"u8.ToArray())));

        Assert.Empty(MessagesOf(story));
        Assert.Equal(
            (0, 1),
            (story.Cluster.Metrics()["master/valid_executor_to_framework_messages"],
                story.Cluster.Metrics()["master/invalid_executor_to_framework_messages"]));
    }

    [Fact]
    public void The_tasks_message_action_makes_an_executor_send_a_framework_message()
    {
        var story = Story().Launch(TaskStory.WithExecutor).Advance(TaskStory.UntilRunning);

        var effect = story.Cluster.Act("tasks message task(t) '{\"load\": 0.5}'");

        Assert.Equal("task t sent a message", effect);
        Assert.Equal(
            "{\"load\": 0.5}", Encoding.UTF8.GetString(MessagesOf(story).Single().Data.Span));
    }

    [Fact]
    public void The_tasks_message_action_is_refused_if_no_message_would_arrive()
    {
        var command = Story().Launch().Advance(TaskStory.UntilRunning);
        Assert.Equal(
            "task t has an executor of Mesos, which sends no messages", Refusal(command));

        var custom = Story().Launch(TaskStory.WithExecutor);
        Assert.Equal("executor e does not run", Refusal(custom));

        custom.Advance(TaskStory.UntilRunning).Framework.Close();
        Assert.Equal(
            "framework demo is not connected, so it would be lost", Refusal(custom));
    }

    private static string Refusal(TaskStory story)
    {
        var reply = story.Cluster.Apply(new Command.Act("tasks message task(t) hi"));
        Assert.Equal(409, reply.Status);
        return reply.Body;
    }

    private static IEnumerable<MessageEvent> MessagesOf(TaskStory story) =>
        story.Framework.Events.Select(message => message.Message).OfType<MessageEvent>();

    private static void Send(TaskStory story, string executor)
    {
        var reply = story.Framework.Call(new Call
        {
            Type = CallType.Message,
            Message = new()
            {
                AgentId = story.AgentId,
                ExecutorId = new(executor),
                Data = new Bytes("hi"u8.ToArray()),
            },
        });
        Assert.Equal(202, reply.Status);
    }

    private static TaskStory Story(params ExecutorRuleOptions[] rules) =>
        new([], options: TaskStory.Options() with { ExecutorRules = rules });
}
