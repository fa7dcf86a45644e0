using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Journal;

/// <summary>Tests that histories with large entries keep fewer of them.</summary>
public sealed class HistorySizeTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Verdicts)]
    public void A_test_reads_only_the_newest_of_large_calls_and_tasks()
    {
        var cluster = new TestCluster(TestCluster.Options(agents: 12));
        var history = new CallHistory(cluster.Simulator);
        cluster.Observers.History = history;
        var framework = cluster.Subscribe();
        cluster.Advance(1);
        var command = new CommandInfo { Value = new string('x', 10_000_000) };

        foreach (var (index, offer) in framework.Offers.ToList().Index())
        {
            var task = TestFramework.TaskOf(offer, $"t{index}") with { Command = command };
            framework.Accept(offer, TestFramework.LaunchOf(task));
        }

        Assert.Equal(["t9", "t10", "t11"], history.Tasks.Select(task => task.Id.Value));
        Assert.Equal(
            [CallType.Subscribe, CallType.Accept, CallType.Accept, CallType.Accept],
            history.Calls.Select(call => call.Type));
    }

    [Fact]
    public void Actions_with_many_targets_push_out_only_those_that_are_over()
    {
        var cluster = new TestCluster();
        cluster.Act("agents deactivate agent:S0");
        var history = cluster.Simulator.Actions.History;
        var first = history.Undoable.Single();
        var result = first.Result with { Touched = new TouchedTarget[50_000] };

        for (var i = 0; i < 10; i++)
        {
            history.Add(new PastAction(first.Info, result, ActionOutcome.Done, cluster.Simulator));
        }

        Assert.Equal([result, result, first.Result], history.Undoable.Select(past => past.Result));
    }

    [Fact]
    public void Only_the_newest_of_long_task_names_are_remembered()
    {
        var names = new TaskNames();
        var name = new string('x', 1_000_000);

        for (var i = 0; i < 100; i++)
        {
            names.Remember(new TaskLabel($"t{i}", name));
        }

        Assert.Equal(["t96", "t97", "t98", "t99"], names.Remembered.Select(one => one.Id).Order());
    }
}
