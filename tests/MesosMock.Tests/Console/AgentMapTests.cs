namespace MesosMock.Tests.Console;

/// <summary>The agents as a picture of their tasks through time.</summary>
public sealed class AgentMapTests
{
    [Fact]
    public void Each_second_shows_the_worst_that_the_tasks_of_an_agent_met()
    {
        using var console = new DrivenConsole(100, 24).Press("3", "M");
        for (var second = 0; second < 8; second++)
        {
            console.Cluster.Advance(1);
            console.Refresh();
        }

        Assert.Contains("THE LAST SECONDS", console.Screen());
        Assert.Matches("S0 .*● registered +█ .*▒+█+ *║", console.Screen());

        console.Press("4", "f", "f", "3");
        console.Cluster.Advance(1);
        console.Refresh();
        Assert.Matches("S0 .*▒+█+✖ *║", console.Screen());

        Assert.DoesNotContain("THE LAST SECONDS", console.Press("Esc").Screen());
    }

    [Fact]
    public void What_is_done_on_the_map_hits_the_agent_that_is_selected_there()
    {
        using var console = new DrivenConsole(100, 24).Press("3", "M", "Down", "x", "i");

        Assert.StartsWith("agents deactivate agent(", Assert.Single(console.Answers).Line);
        Assert.Contains("S1", console.Answers[0].Reply.Body);
        Assert.Matches("▸ S1 .*deactivated", console.Screen());
    }
}
