using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Simulation.Faults;

/// <summary><c>launch.lost</c> loses a task group as a whole.</summary>
public sealed class LostGroupTests
{
    private readonly TestCluster _cluster = new(TestCluster.Options().KeepingTasksRunning());
    private readonly TestFramework _framework;

    public LostGroupTests()
    {
        _framework = _cluster.Subscribe();
        _framework.Acknowledges = true;
        _cluster.Advance(1);
    }

    [SampledTheory(1)]
    [InlineData("--max 1", 0)]
    [InlineData("--target task(b-*)", 0)]
    [InlineData("--max 1 known_to_master=true", 2)]
    [InlineData("--target task(b-*) known_to_master=true", 2)]
    public void A_lost_launch_fault_that_fires_once_loses_exactly_one_whole_task_group(
        string rule, int listed)
    {
        _cluster.Act($"fault add launch.lost {rule}");

        LaunchGroup("a-1", "b-1");
        Assert.Equal(listed, _framework.Record.Tasks.Count);
        LaunchGroup("c-1", "d-1");

        Assert.Equal(1, _cluster.Simulator.Faults.Rules[0].Fired);
        Assert.Equal(
            ["c-1", "d-1"],
            _framework.Updates.Select(update => update.TaskId.Value).Distinct().Order());
    }

    [Fact]
    public void RECONCILE_reports_each_task_of_a_lost_group_launch_that_the_master_knows()
    {
        _cluster.Act("fault add launch.lost --max 1 known_to_master=true");
        LaunchGroup("a-1", "b-1");

        _framework.Call(new Call { Type = CallType.Reconcile, Reconcile = new() });
        _cluster.Advance(30);

        Assert.Empty(_framework.Record.Tasks);
        Assert.Equal(2, _framework.Updates.DistinctBy(update => update.TaskId).Count());
    }

    private void LaunchGroup(params string[] ids)
    {
        var offer = _framework.Offers.Last();
        var tasks = ids.Select(id => TestFramework.TaskOf(offer, id));
        var launch = new OfferOperation
        {
            Type = OfferOperationType.LaunchGroup,
            LaunchGroup = new()
            {
                Executor = new()
                {
                    Type = ExecutorInfoType.Default,
                    ExecutorId = new($"executor-{ids[0]}"),
                    FrameworkId = _framework.Id,
                    Resources = TestFramework.ResourcesOf("cpus:0.1;mem:32;disk:10"),
                },
                TaskGroup = new() { Tasks = [.. tasks] },
            },
        };
        _framework.Accept([offer.Id], [launch], refuseSeconds: 0);
        _cluster.Advance(30);
    }
}
