using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Tests.Console;

/// <summary>Tests the console keys that set, step through and remove breakpoints.</summary>
[Trait(Tier.Name, Tier.Verdicts)]
public sealed class BreakKeyTests : IDisposable
{
    private readonly DrivenConsole _console = new(80, 24);

    private ConsoleContext Context => _console.App.Context;

    private ObservedView View => _console.Cluster.Cluster.View;

    public void Dispose() => _console.Dispose();

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void A_breakpoint_hit_shows_the_stopped_call_in_the_console_with_key_hints()
    {
        BreakKeys.At(View.Frameworks[0].Tasks[0], Context);
        _console.Press("4");

        Kill();

        var screen = _console.Screen();
        Assert.Contains("stopped at KILL web-1 of demo", screen);
        Assert.Contains("; deliver · , go on · x edit or lose", screen);
    }

    [Fact]
    public void A_closed_breakpoint_dialog_stays_closed_until_the_b_key_reopens_it()
    {
        StopAtKill();

        Assert.Contains("press b to open KILL", _console.Press("Esc").Screen());
        Assert.Null(Context.Dialog);
        Assert.Contains("stopped at KILL", _console.Press("b").Screen());
    }

    [Fact]
    public void A_breakpoint_hit_does_not_interrupt_typing()
    {
        _console.Cluster.Act("break call(KILL)");
        _console.Press(":");

        Kill();

        Assert.IsType<Palette>(Context.Dialog);
        _console.Press("Esc");
        Assert.IsType<HeldMessagePage>(Context.Dialog);
    }

    [Theory]
    [InlineData(",", 1)]
    [InlineData("; u", 0)]
    [InlineData("!", 0)]
    [InlineData("F a", 0)]
    public void The_breakpoint_dialog_of_the_console_closes_when_the_cluster_resumes(
        string keys, int inForce)
    {
        StopAtKill();

        _console.Press(keys.Split(' '));

        Assert.Null(Context.Dialog);
        Assert.Equal(inForce, View.ActiveChanges.Count);
    }

    [Fact]
    public void The_breakpoint_key_toggles_a_breakpoint_on_the_selected_traffic_message()
    {
        var update = _console.Framework.Events.First(sent => sent.Type == EventType.Update);
        var record = new TrafficRecord { Message = new TrafficMessage.ToScheduler(update) };

        BreakKeys.At(record, Context);
        _console.Press("4");
        var set = Assert.Single(View.ActiveChanges);
        BreakKeys.At(record, Context);
        _console.Press("4");

        Assert.Equal("breakpoint at UPDATE TASK_STARTING", set.Text);
        Assert.Empty(View.ActiveChanges);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Fast)]
    public void With_no_message_at_a_breakpoint_the_step_key_advances_time_by_one_second()
    {
        _console.Press(";", ",", ",");

        Assert.Equal(
            ["time stop", "time step 1s", "time resume", "time stop"],
            _console.Answers.Select(answer => answer.Line));
    }

    private void StopAtKill()
    {
        _console.Press("3", "b").Type("call(KILL)").Press("Enter");
        Kill();
        Assert.IsType<HeldMessagePage>(Context.Dialog);
    }

    private void Kill()
    {
        _console.Framework.Kill("web-1");
        _console.Refresh();
    }
}
