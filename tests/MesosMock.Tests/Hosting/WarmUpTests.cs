namespace MesosMock.Tests.Hosting;

public sealed class WarmUpTests
{
    [Fact]
    public void The_warm_up_gets_as_far_as_the_replay_of_a_failure() =>
        Assert.Contains("DROPPED", WarmUp.Run()?.Body);
}
