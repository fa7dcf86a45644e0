namespace MesosMock.Tests.Simulation;

/// <summary>Consecutive launches share their equal parts in memory, and nothing else.</summary>
public sealed class LastLaunchTests
{
    [Fact]
    public void Consecutive_tasks_reuse_one_resource_object_only_if_resources_are_equal()
    {
        var cluster = new TestCluster(TestCluster.Options(agents: 3));
        var framework = cluster.Subscribe(TestCluster.InfoOf("demo"));
        var offers = framework.Offers.ToArray();

        framework.Launch(offers[0], "a", "cpus:1;mem:64");
        framework.Launch(offers[1], "b", "cpus:1;mem:64");
        framework.Launch(offers[2], "c", "cpus:2;mem:64");

        var tasks = framework.Record.Tasks.Select(task => task.View).ToArray();
        Assert.Same(tasks[0].Resources, tasks[1].Resources);
        Assert.Equal([1, 1, 2], tasks.Select(task => task.Record.Resources[0].Scalar?.Value));
        Assert.Equal(offers.Select(one => one.AgentId), tasks.Select(task => task.Info.AgentId));
    }

    [Fact]
    public void A_resource_object_reused_by_tasks_is_serialized_with_the_requested_role()
    {
        var sent = TestFramework.ResourcesOf("cpus:1");
        var view = new ResourcesView(ResourceSet.FromWire(sent)) { IsShared = true };
        string?[] roles = ["web", "web", "batch", null];

        var written = roles.Select(role => role is null ? view.ToWire() : view.AsSent(sent, role))
            .Select(resources => resources[0].AllocationInfo?.Role);

        Assert.Equal(roles, written);
    }
}
