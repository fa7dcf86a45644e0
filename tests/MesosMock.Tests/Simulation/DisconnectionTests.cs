using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using MasterEventType = MesosMock.Protocol.V1.Master.EventType;

namespace MesosMock.Tests.Simulation;

public class DisconnectionTests
{
    private readonly TestCluster _cluster = new();

    [Fact]
    [Trait("Fact", "S-102")]
    public void Teardown_sends_operator_events_for_each_task_and_then_the_framework()
    {
        var framework = _cluster.Subscribe();
        var offer = framework.Offers.First();
        framework.Accept(offer, TestFramework.LaunchOf(
            TestFramework.TaskOf(offer, "t-1"), TestFramework.TaskOf(offer, "t-2")));
        _cluster.Watch();

        framework.Send(CallType.Teardown);

        Assert.Equal(
            [
                MasterEventType.TaskUpdated,
                MasterEventType.TaskUpdated,
                MasterEventType.FrameworkRemoved,
            ],
            _cluster.Published.Select(message => message.Type));
        var status = _cluster.Published.First().TaskUpdated!.Status;
        Assert.Equal(TaskState.Killed, status.State);
        Assert.Equal(TaskStatusReason.FrameworkRemoved, status.Reason);
        Assert.Equal(TaskStatusSource.Master, status.Source);
        Assert.Equal("Framework M-0000 removed", _cluster.Short(status.Message!));
        Assert.Equal(TaskState.Killed, _cluster.Published.First().TaskUpdated!.State);
    }

    private static FrameworkInfo Patient() =>
        TestCluster.InfoOf("demo") with { FailoverTimeout = 60 };

    [Fact]
    public void Repeated_resubscription_of_a_framework_leaks_no_timers()
    {
        var info = Patient() with { FailoverTimeout = 1e9 };
        var framework = _cluster.Subscribe(info);
        framework.Decline(framework.Offers.Last(), 1e6);
        framework.Close();
        var before = _cluster.Simulator.Timers.Count;

        for (var times = 0; times < 100; times++)
        {
            var again = _cluster.Subscribe(info with { Id = framework.Id });
            again.Decline(again.Offers.Last(), 1e6);
            again.Close();
            _cluster.Advance(1);
        }

        Assert.Equal(before, _cluster.Simulator.Timers.Count);
    }
}
