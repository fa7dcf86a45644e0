namespace MesosMock.Tests.Simulation;

/// <summary>Tests what <c>[master] version</c> changes in the messages.</summary>
public sealed class MesosVersionTests
{
    [Theory]
    [InlineData("1", 0, 0)]
    [InlineData("1.2.3", 0, 1)]
    [InlineData("1.4.3", 0, 3)]
    [InlineData("1.5", 1, 3)]
    [InlineData("1.7.3", 1, 5)]
    [InlineData("1.8.1", 1, 6)]
    [InlineData("1.9.0", 3, 7)]
    [InlineData("1.10.0", 3, 8)]
    public void The_master_and_the_agents_list_the_capabilities_of_their_version(
        string version, int ofMaster, int ofAgent)
    {
        var cluster = new TestCluster(TestCluster.Options() with { Version = version });

        var framework = cluster.Subscribe(TestCluster.InfoOf("old"));
        var view = cluster.Cluster.View;

        var subscribed = framework.Events.First(one => one.Subscribed is not null).Subscribed!;
        Assert.Equal(ofMaster, subscribed.MasterInfo!.Capabilities.Count);
        Assert.Equal(ofAgent, AgentMessage.Of(view.Agents[0], view.Options).Capabilities.Count);
    }
}
