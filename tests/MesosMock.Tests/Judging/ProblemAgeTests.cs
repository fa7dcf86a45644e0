using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Judging;

[Trait(Tier.Name, Tier.Verdicts)]
public sealed class ProblemAgeTests
{
    [Fact]
    public void The_board_counts_the_age_of_an_unacknowledged_update_from_its_first_delivery()
    {
        var run = new HandRun(new(Bug.NeverAcknowledges), seconds: 50);

        var view = run.Cluster.ViewForConsole();

        var health = Assert.Single(view.Health);
        var oldest = run.Cluster.Simulator.PendingStatuses.Views[0];
        Assert.Equal(ProblemKind.UpdateUnacknowledged, health.Problem?.Kind);
        Assert.True(oldest.TimesSentAgain > 0);
        Assert.Equal(oldest.Since, health.Since);
    }
}
