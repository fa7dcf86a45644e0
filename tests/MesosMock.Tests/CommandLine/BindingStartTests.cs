namespace MesosMock.Tests.CommandLine;

/// <summary>Tests the command line with which a binding starts its mock.</summary>
public sealed class BindingStartTests
{
    [Theory]
    [InlineData("", true)]
    [InlineData("like_mesos = false", false)]
    public async Task The_file_of_a_binding_may_turn_like_mesos_off(string text, bool isLikeMesos)
    {
        var answer = await CommandLineHarness.InvokeAsync(
            ["--json", "--exit-with", "1", "--config", "-", "--like-mesos"], text);

        Assert.Equal(isLikeMesos, answer.Started?.Cluster.Capacity is CapacityMode.Finite);
    }
}
