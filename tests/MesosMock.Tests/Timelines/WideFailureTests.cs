using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Timelines;

/// <summary>Beyond its limits, the timeline accuses no correct framework.</summary>
public sealed class WideFailureTests
{
    private readonly TestCluster _cluster = new(
        TestCluster.Options(agents: 2, "cpus:100;mem:100000").KeepingTasksRunning(),
        new KeptJournal());

    private readonly TestFramework _fleet;

    public WideFailureTests()
    {
        _fleet = _cluster.Subscribe("fleet", null, FrameworkInfoCapabilityType.PartitionAware);
        _fleet.Acknowledges = true;
    }

    [Fact]
    public void A_stray_whose_loss_has_no_lane_did_not_run_twice_during_the_partition()
    {
        const int Count = 208;
        Launch(Count, generation: 1, agent: 0);
        _cluster.Act("agents partition agent(S0) --return-after 20s --detect 1s");
        _cluster.Advance(2);
        Launch(Count, generation: 2, agent: 1);

        _cluster.Advance(11);
        for (var i = 0; i < Count; i++)
        {
            _fleet.Kill($"app-{i}.1");
        }

        _cluster.Advance(5);

        AssertOnlyRecoveries(Count);
    }

    [Theory]
    [InlineData(1050)]
    [InlineData(1100)]
    public void A_task_whose_replacement_is_not_traced_is_not_missing(int count)
    {
        Launch(count, generation: 1, agent: 0);
        _cluster.Act("tasks force all FAILED --mode all");

        Launch(count, generation: 2, agent: 1);

        AssertOnlyRecoveries(count);
    }

    private void Launch(int count, int generation, int agent)
    {
        _fleet.Send(CallType.Revive);
        _cluster.Advance(1);
        var offer = _fleet.Offers.Last(one => one.AgentId == _cluster.AgentId(agent));
        var tasks = Enumerable.Range(0, count).Select(i =>
            TestFramework.TaskOf(offer, $"app-{i}.{generation}", "cpus:0.01;mem:1") with
            {
                Name = $"app-{i}",
            });
        _fleet.Accept(offer, TestFramework.LaunchOf([.. tasks]));
        _cluster.Advance(8);
    }

    private void AssertOnlyRecoveries(int running)
    {
        var timeline = _cluster.Observers.Timeline!.Read(); // the cluster has a journal
        var rows = new PictureRows(timeline, new(0, timeline.Seconds)).Arrange(countMax: 1000);

        Assert.Equal(running, _fleet.Record.TaskCounts.Living);
        Assert.All(
            rows.SkipLast(1),
            row => Assert.Matches("^(connected|back after|newly launched)", row.Note));
        Assert.Equal("not all are recorded", rows[^1].Note);
    }
}
