namespace MesosMock.Tests.Simulation;

/// <summary>What a framework is advised that acknowledges rightly, but late.</summary>
public sealed class LateAcknowledgementTests
{
    [Fact]
    public void Acknowledging_both_copies_of_a_retried_update_is_no_wrong_acknowledgement()
    {
        var cluster = new TestCluster(TestCluster.Options(agents: 1));
        var framework = cluster.Subscribe("demo");
        framework.Acknowledges = false;
        cluster.Advance(1);
        framework.Launch(framework.Offers.First(), "t");
        cluster.Advance(14);
        var copies = framework.Updates.ToList();

        copies.ForEach(copy => framework.Acknowledge(copy));

        var wait = Assert.Single(cluster.Simulator.PendingStatuses.Views);
        Assert.Equal(2, copies.Count);
        Assert.StartsWith("Call ACKNOWLEDGE", WaitWords.Advise(wait, cluster.Now));
    }
}
