namespace MesosMock.Tests.Console;

/// <summary>The task list shows what happened to each task.</summary>
public sealed class TasksPaneTests
{
    [Fact]
    public void A_failed_task_keeps_its_row_in_the_Tasks_pane_for_ten_seconds()
    {
        using var console = new DrivenConsole();
        console.Framework.Launch(console.Framework.Offers.Last(), "web-2");
        console.Refresh();

        console.Press("4", "f", "f", "Down");
        Pass(console, 9);
        Assert.Matches("(?s)web-1 .*✖ FAILED.*web-2 ", console.Screen());

        Pass(console, 2);
        Assert.DoesNotMatch("║.*web-1 .*FAILED", console.Screen());
    }

    [SampledTheory(1)]
    [InlineData("time speed 10", 10)]
    [InlineData("time speed 0.1", 0.1)]
    [InlineData("time pause", 0)]
    public void The_Tasks_pane_keeps_an_ended_task_for_ten_real_seconds_at_any_clock_speed(
        string line, double speed)
    {
        using var console = new DrivenConsole()
            .Press("4", "f", "f").Type($":{line}").Press("Enter");

        Pass(console, 9, speed);
        Assert.DoesNotContain("no longer listed", console.Screen());

        Pass(console, 2, speed);
        Assert.Contains("no tasks · the selected row is no longer", console.Screen());

        console.Type(":time speed 100").Press("Enter");
        Assert.Contains("no tasks · the selected row is no longer", console.Screen());
    }

    [Fact]
    public void The_Tasks_pane_says_when_a_search_matches_only_ended_tasks()
    {
        using var console = new DrivenConsole().Press("4", "f", "f");
        console.Framework.Launch(console.Framework.Offers.Last(), "web-2");
        Pass(console, 11);

        console.Press("/").Type("web-1").Press("Enter");

        Assert.Contains("1 ended task matches; press a to see ended tasks", console.Screen());
        Assert.Matches("web-1 .*FAILED", console.Press("a").Screen());
    }

    private static void Pass(DrivenConsole console, double seconds, double speed = 1)
    {
        console.Time.Advance(TimeSpan.FromSeconds(seconds));
        console.Cluster.Advance(seconds * speed);
        console.Refresh();
    }
}
