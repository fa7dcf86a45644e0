using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Journal;

/// <summary>A cluster with a framework that launches and kills only what a test tells it to.
/// </summary>
internal sealed class WorkWorld
{
    private TestFramework? _framework;

    public WorkWorld(ClusterOptions? options = null) =>
        Cluster = new(options ?? TestCluster.Options(agents: 2).KeepingTasksRunning(), Journal);

    public KeptJournal Journal { get; } = new();

    public TestCluster Cluster { get; }

    public TestFramework Framework => _framework ?? Subscribe();

    /// <summary>Subscribes the test framework, with its framework id if it already has
    /// one.</summary>
    public TestFramework Subscribe(string name = "web")
    {
        var info = TestCluster.InfoOf(name, null, FrameworkInfoCapabilityType.PartitionAware);
        _framework = Cluster.Subscribe(info with { Id = _framework?.Id, FailoverTimeout = 3600 });
        _framework.Acknowledges = true;
        return _framework;
    }

    /// <summary>Launches a task, and lets the time pass until it runs.</summary>
    public void Launch(string id, string name, int agent = 0)
    {
        Framework.Send(CallType.Revive);
        Cluster.Advance(1);
        var offer = Framework.Offers.Last(one => one.AgentId == Cluster.AgentId(agent));
        Framework.Accept(
            offer, TestFramework.LaunchOf(TestFramework.TaskOf(offer, id) with { Name = name }));
        Cluster.Advance(7);
        Assert.Equal(TaskState.Running, Framework.Record.Tasks.Find(new(id))?.State);
    }

    /// <summary>Runs an action, and lets a few seconds pass.</summary>
    public void Act(string line)
    {
        Cluster.Act(line);
        Cluster.Advance(3);
    }
}
