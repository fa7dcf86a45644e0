namespace MesosMock.Tests.Console;

/// <summary>Tests the console's agent map, which draws each agent's tasks over time.</summary>
public sealed class AgentMapTests
{
    [Fact]
    public void The_agent_map_shows_the_worst_task_state_of_each_second()
    {
        using var console = new DrivenConsole(100, 24).Press("3", "M");
        for (var second = 0; second < 8; second++)
        {
            console.Cluster.Advance(1);
            console.Refresh();
        }

        Assert.Contains("THE LAST SECONDS", console.Screen());
        Assert.Matches("S0 .*● registered +█ .*◐+█+ *║", console.Screen());

        console.Press("4", "f", "f", "3");
        console.Cluster.Advance(1);
        console.Refresh();
        Assert.Matches("S0 .*◐+█+✖ *║", console.Screen());

        Assert.DoesNotContain("THE LAST SECONDS", console.Press("Esc").Screen());
    }

    [Fact]
    public void An_action_on_the_agent_map_of_the_console_applies_to_the_selected_agent()
    {
        using var console = new DrivenConsole(100, 24).Press("3", "M", "Down", "x", "i");

        Assert.StartsWith("agents deactivate agent(", Assert.Single(console.Answers).Line);
        Assert.Contains("S1", console.Answers[0].Reply.Body);
        Assert.Matches("▸ S1 .*deactivated", console.Screen());
    }
}
