using MesosMock.Load.Rows;

namespace MesosMock.SystemTests.Load;

[Trait(Tier.Name, Tier.System)]
public sealed class LoadFiguresTests
{
    [Fact]
    public void A_server_that_has_stalled_gives_an_error_and_no_rate()
    {
        var figures = new LoadFigures(
            Seconds: 2, new Tally(), new LaunchTimes(), HungCalls: 0, 0, default, 0);

        var error = Assert.Throws<TimeoutException>(() => figures.PerSecond(LoadUnit.Task));

        Assert.StartsWith("a server has stalled: no task in 2 s", error.Message);
    }
}
