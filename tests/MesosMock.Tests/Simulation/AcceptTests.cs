using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Simulation;

/// <summary>How several tasks of one ACCEPT affect each other.</summary>
public sealed class AcceptTests
{
    private readonly TestCluster _cluster = new();
    private readonly TestFramework _framework;

    public AcceptTests() => _framework = _cluster.Subscribe();

    [Fact]
    [Trait("Fact", "S-133")]
    public void An_ACCEPT_without_offer_ids_gives_its_task_TASK_LOST()
    {
        _framework.Accept([], [TestFramework.LaunchOf(Task("t"))]);

        var update = Assert.Single(_framework.Updates);
        Assert.Equal(
            (TaskState.Lost, "Task launched with invalid offers: No offers specified"),
            (update.State, update.Message));
    }

    [Fact]
    [Trait("Fact", "S-147")]
    public void An_invalid_task_does_not_affect_another_task_of_the_same_ACCEPT()
    {
        Accept(TestFramework.LaunchOf(Task("bad") with { Resources = [] }, Task("good")));
        _cluster.Advance(1);

        Assert.Equal(
            [("bad", TaskState.Error), ("good", TaskState.Starting)],
            _framework.Updates.Select(update => (update.TaskId.Value, update.State)));
    }

    [Fact]
    [Trait("Fact", "S-148")]
    public void A_malformed_resource_fails_its_whole_LAUNCH_before_tasks_are_validated()
    {
        var negative = _cluster.Read<Resource>(
            """{"name":"cpus","type":"SCALAR","scalar":{"value":-1}}""");

        Accept(
            TestFramework.LaunchOf(Task("invalid") with { Resources = [] }),
            TestFramework.LaunchOf(
                Task("malformed") with { Resources = [negative] }, Task("good")));

        const string Malformed =
            "Resource 'cpus:-1' is invalid: Invalid scalar resource: value <= 0";
        Assert.Equal(
            [("malformed", Malformed), ("good", Malformed), ("invalid", "Task uses no resources")],
            _framework.Updates.Select(update => (update.TaskId.Value, update.Message)));
        Assert.All(_framework.Updates, update => Assert.Equal(TaskState.Error, update.State));
    }

    [Fact]
    [Trait("Fact", "S-158")]
    public void A_custom_executor_may_omit_its_framework_id_and_its_resources()
    {
        var executor = TaskStory.CustomExecutor with { Resources = [] };

        Accept(TestFramework.LaunchOf(Task("t") with { Command = null, Executor = executor }));
        _cluster.Advance(1);

        Assert.Equal(TaskState.Starting, _framework.Updates.Single().State);
    }

    private void Accept(params OfferOperation[] operations) =>
        _framework.Accept(_framework.Offers.First(), operations);

    private TaskInfo Task(string id) => TestFramework.TaskOf(_framework.Offers.First(), id);
}
