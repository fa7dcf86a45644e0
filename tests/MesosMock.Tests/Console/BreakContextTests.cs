using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Console;

/// <summary>The last messages and the framework's output beside a message at a breakpoint.
/// </summary>
public sealed class BreakContextTests
{
    private readonly FakeTraffic _traffic = new();

    [Theory]
    [InlineData(80, 24, "(?s)\"type\": \"KILL\".*\n║ ─ Last messages")]
    [InlineData(120, 35, @"▾ \{ +─ Last messages")]
    public void They_stand_beside_the_message_or_below_it(int width, int height, string layout)
    {
        using var console = StopAtKill(width, height);

        var screen = Show(console, "web-2 has failed");

        Assert.Matches(layout, screen);
        Assert.Matches(
            "(?s)UPDATE FAILED  web-2.*ACKNOWLEDGE  web-2.*Output of the.*web-2 has failed"
                + ".*; deliver",
            screen);
    }

    [Fact]
    public void The_newest_lines_stay_in_sight_whole_and_as_text()
    {
        using var console = StopAtKill(80, 24);
        _ = Show(console, "first");
        _traffic.Add(new() { IsCall = true, Message = Call(CallType.Revive) });
        for (var i = 0; i < 200; i++)
        {
            var heartbeat = new Event { Type = EventType.Heartbeat };
            _traffic.Add(new() { Message = new TrafficMessage.ToScheduler(heartbeat) });
        }

        var old = Enumerable.Repeat("old", 200);
        var screen = Show(console, [.. old, $"\e[2J{new string('x', 80)} the end"]);

        Assert.Matches("(?s)REVIVE.*the end", screen);
        Assert.DoesNotContain('\e', screen);
    }

    [Fact]
    public void An_event_that_was_held_and_delivered_is_listed_once()
    {
        using var console = StopAtKill(120, 35);
        var failure = new TrafficMessage.ToScheduler(new() { Type = EventType.Failure });
        var held = Interference.AtBreakpoint(InterferenceKind.Held);
        _traffic.Add(new() { Message = failure, Interference = held });
        _traffic.Add(new() { Message = failure });

        Assert.Single(Show(console).Split('\n'), row => row.Contains("FAILURE"));
    }

    [Fact]
    public void The_page_fills_a_terminal_that_has_grown()
    {
        using var console = StopAtKill(80, 24);
        _ = console.Screen();

        console.Resize(200, 50);

        var rows = console.Screen().Split('\n');
        Assert.Contains("stopped at", rows[2]);
        Assert.Contains("; deliver", rows[46]);
    }

    [Fact]
    public void Without_a_command_the_output_says_why_it_is_empty()
    {
        using var console = StopAtKill(80, 24);

        Assert.Contains("has not started a command after --", console.Screen());
    }

    private static TrafficMessage.OfScheduler Call(CallType type) => new(new() { Type = type });

    private static string Show(DrivenConsole console, params string[] lines)
    {
        var output = lines.Select((text, at) => new OutputLine(at + 1, OutputSource.Stdout, text));
        console.Cluster.Cluster.Observers.Scheduler.Update(
            SchedulerConsoleTests.Running with { Output = [.. output] });
        console.Refresh();
        return console.Screen();
    }

    private DrivenConsole StopAtKill(int width, int height)
    {
        var console = new DrivenConsole(width, height);
        console.App.Context.Sources.Traffic = _traffic;
        console.Cluster.Act("break call(KILL)");
        console.Framework.Kill("web-1");
        console.Refresh();
        return console;
    }
}
