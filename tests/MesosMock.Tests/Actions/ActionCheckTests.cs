namespace MesosMock.Tests.Actions;

/// <summary>Checking all action lines of a console menu in advance blocks the cluster no longer
/// than checking one line.</summary>
public sealed class ActionCheckTests
{
    private const int Tasks = 5_000;

    [Fact]
    public void Validating_actions_with_the_same_targets_looks_them_up_once()
    {
        var cluster = new TestCluster(TestCluster.Options(resources: "cpus:5000;mem:5000"));
        var framework = cluster.Subscribe(
            "demo",
            roles: null,
            MesosMock.Protocol.V1.FrameworkInfoCapabilityType.TaskKillingState);
        cluster.Advance(1);
        var offer = framework.Offers.First();
        _ = framework.Accept(offer, TestFramework.LaunchOf([.. Enumerable.Range(0, Tasks)
            .Select(i => TestFramework.TaskOf(offer, $"web-{i}", "cpus:0.1;mem:1"))]));
        string[] lines = [.. ChaosMenus.States.Select(one => $"tasks force all {one.State}")];
        _ = Collected(cluster, lines);

        // Each search for all tasks allocates a list, so the allocated bytes show the number of
        // searches.
        var once = Collected(cluster, lines[..1]);
        Assert.InRange(once, Tasks * IntPtr.Size, long.MaxValue);
        Assert.InRange(Collected(cluster, lines), once, 2 * once);
    }

    private static long Collected(TestCluster cluster, string[] lines)
    {
        var before = GC.GetAllocatedBytesForCurrentThread();
        var refusals = cluster.Cluster.FindRefusals(lines);
        var bytes = GC.GetAllocatedBytesForCurrentThread() - before;
        Assert.All(refusals, Assert.Null);
        return bytes;
    }
}
