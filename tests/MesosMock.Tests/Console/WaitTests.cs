namespace MesosMock.Tests.Console;

/// <summary>The console explains what the cluster waits for a framework to do, where a user would
/// look for it.</summary>
public sealed class WaitTests
{
    [Fact]
    public void The_console_shows_a_missing_acknowledgement_on_the_board_and_at_the_task()
    {
        using var console = new DrivenConsole(120, 30);
        console.Framework.Acknowledges = false;
        console.Framework.Launch(console.Framework.Offers.Last(), "web-2");
        console.Cluster.Advance(13);
        console.Refresh();

        var board = console.Screen();
        Assert.Matches("web-2 waits for ACKNOWLEDGE of TASK_STARTING \\(1[0-9] s\\)", board);
        Assert.Contains("Call ACKNOWLEDGE with the agent_id, task_id and uuid", board);

        var task = console.Press("4", "End").Screen();
        Assert.Contains("web-2 waits for ACKNOWLEDGE of TASK_STARTING", task);
        Assert.Contains("Call ACKNOWLEDGE with", console.Press("Enter").Screen());
    }

    [Fact]
    public void Console_menus_and_confirmation_prompts_say_what_an_action_is_going_to_do()
    {
        using var console = new DrivenConsole(120, 30).Press("3", "x");
        Assert.Contains("1 task of demo", console.Screen());

        Assert.Contains("1 task of demo", console.Press("k").Screen());
    }
}
