namespace MesosMock.Tests.Journal;

/// <summary>The journal names a caller that the master no longer knows.</summary>
public sealed class CallerNameTests
{
    [Theory]
    [InlineData("master failover --gap 0s", true)]
    [InlineData("master failover --gap 0s", false)]
    [InlineData("frameworks expire all", true)]
    public void A_refused_call_has_the_name_of_its_framework_and_not_the_id(
        string line, bool hasTask)
    {
        var journal = new KeptJournal();
        var cluster = new TestCluster(TestCluster.Options(agents: 1), journal);
        var framework = cluster.Subscribe("shop");
        cluster.Advance(1);
        if (hasTask)
        {
            framework.Launch(framework.Offers.First(), "t");
        }

        cluster.Act(line);

        framework.Kill("t");

        var refusal = Assert.Single(journal.Entries, entry => entry.Kind == JournalKind.Refusal);
        Assert.Equal("shop", refusal.Framework);
    }
}
