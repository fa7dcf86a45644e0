using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Simulation;

/// <summary>What an emulated custom executor says in its updates.</summary>
public sealed class ExecutorScriptTests
{
    private const string Rule = """
        [[executor_rule]]
        match = "all"
        send_starting = false
        message = { task_finished = "done" }
        data = { FINISHED = "b2s=" }
        labels = { wallTime = "1.5" }
        """;

    [Fact]
    public void Without_an_executor_rule_the_final_update_of_an_executor_has_no_message()
    {
        var story = new TaskStory([]).Launch(TaskStory.WithExecutor).Advance(202);

        Assert.Equal([TaskState.Starting, TaskState.Running, TaskState.Finished], story.States);
        Assert.Null(story.Last.Message);
    }

    [Fact]
    public void An_executor_rule_sets_the_states_and_update_fields_that_an_executor_sends()
    {
        var story = StoryOf(Rule).Launch(TaskStory.WithExecutor).Advance(202);

        Assert.Equal(
            [(TaskState.Running, null), (TaskState.Finished, "done")],
            story.Framework.Updates.Select(status => (status.State, status.Message)));
        Assert.Equal("ok"u8.ToArray(), story.Last.Data?.Span.ToArray());
        Assert.All(
            story.Framework.Updates, status => Assert.Equal("1.5", status.Labels?.Items[0].Value));
    }

    [Fact]
    public void An_executor_rule_can_send_a_MESSAGE_event_before_a_given_status_update()
    {
        var story = StoryOf(Rule + "\nsend_message = { FINISHED = 'bye' }");

        story.Launch(TaskStory.WithExecutor).Advance(202);

        var events = story.Framework.Events;
        var sent = Assert.Single(events, one => one.Message is not null);
        Assert.Equal("bye"u8.ToArray(), sent.Message?.Data.Span.ToArray());
        Assert.Equal(TaskState.Finished, events[events.IndexOf(sent) + 1].Update?.Status.State);
    }

    [Theory]
    [InlineData("omit=data", false)]
    [InlineData("", true)]
    public void The_sparse_update_fault_omits_the_data_field_only_if_told_to(
        string omit, bool hasData)
    {
        var story = StoryOf(Rule);
        story.Cluster.Act($"fault add update.sparse {omit}");

        story.Launch(TaskStory.WithExecutor).Advance(202);

        Assert.Equal((TaskState.Finished, hasData), (story.Last.State, story.Last.Data.HasValue));
    }

    [Fact]
    public void An_executor_rule_does_not_change_the_updates_of_the_command_executor()
    {
        var story = StoryOf(Rule).Launch().Advance(202);

        Assert.Equal("Command exited with status 0", story.Last.Message);
        Assert.Null(story.Last.Labels);
    }

    [Fact]
    public void A_label_of_the_first_task_sets_the_status_message_that_its_executor_sends()
    {
        Label label = new() { Key = "mesosmock.executor_message.finished", Value = "mine" };
        Labels labels = new() { Items = [label] };
        var options = TaskStory.Options() with { AllowTaskDirectives = true };

        var story = new TaskStory([], options: options)
            .Launch(task => TaskStory.WithExecutor(task with { Labels = labels }))
            .Advance(202);

        Assert.Equal("mine", story.Last.Message);
    }

    [Fact]
    public void An_agent_waits_for_the_configured_executor_registration_timeout()
    {
        var cluster = Load("""
            [[agents]]
            count = 1
            executor_registration_timeout = "5s"
            [[executor_rule]]
            match = "all"
            register_after = "6s"
            """).Settings!.Server.Cluster;
        var options = TaskStory.Options() with
        {
            Agents = cluster.Agents,
            ExecutorRules = cluster.ExecutorRules,
        };

        var story = new TaskStory([], options: options).Launch(TaskStory.WithExecutor).Advance(5);

        Assert.Equal("Executor did not register within 5secs", story.Last.Message);
    }

    [Theory]
    [InlineData("data = { FINISHED = '?' }", "Base64")]
    [InlineData("message = { LOST = 'x' }", "is not a state that an executor reports")]
    public void An_invalid_executor_rule_is_reported(
        string line, string expected) => Assert.Contains(
        expected, Assert.Single(Load($"[[executor_rule]]\nmatch = 'all'\n{line}").Problems));

    private static LoadedConfiguration Load(string text)
    {
        using var file = new TemporaryFile(text);
        return ConfigurationLoader.Load(file.Path, []);
    }

    private static TaskStory StoryOf(string text) => new([], options: TaskStory.Options() with
    {
        ExecutorRules = Load(text).Settings!.Server.Cluster.ExecutorRules,
    });
}
