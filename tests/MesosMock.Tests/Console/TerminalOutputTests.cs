using System.Text.RegularExpressions;
using MesosMock.Tests.Grading;
using MesosMock.Tests.Stories;

namespace MesosMock.Tests.Console;

/// <summary>The terminal gets the cells that have changed, and no others.</summary>
public sealed class TerminalOutputTests : ITerminalKeeper
{
    private readonly HandRun _run = new(new(Bug.None), agents: 3);
    private readonly HeadlessConsole _console;
    private string _written = "";
    private bool _isReading = true;

    public TerminalOutputTests()
    {
        _console = new(80, 24, terminal: this);
        Assert.Contains("mesos-agent-0", Write(after: 0));
    }

    bool ITerminalKeeper.CanWrite => true;

    [Fact]
    public void A_second_of_a_steady_board_writes_the_clocks_and_no_frame()
    {
        var written = Write(after: 1);

        Assert.Matches(@"\d", written);
        Assert.DoesNotMatch("[a-z]{2}|[─│═║]", written);
        Assert.Empty(Write(after: 0));
    }

    [Fact]
    public void A_cleared_screen_gets_each_cell_again()
    {
        _console.DrawAnew();

        Assert.Contains("mesos-agent-0", Write(after: 0));
    }

    [Fact]
    public void The_frame_after_one_that_the_terminal_did_not_read_has_each_cell()
    {
        _isReading = false;
        Write(after: 1);
        _isReading = true;

        Assert.Contains("mesos-agent-0", Write(after: 1));
    }

    bool ITerminalKeeper.TryWrite(string text)
    {
        _written += text;
        return _isReading;
    }

    public void Dispose() => _console.Dispose();

    /// <returns>The characters that the terminal has got since the last call.</returns>
    private string Write(double after)
    {
        _run.Wait(after);
        _console.Obey(_run.Cluster.Apply, _run.Cluster);
        _console.Screen();
        var text = Regex.Replace(_written, @"\e\[[\d;?]*[A-Za-z]", "");
        _written = "";
        return text;
    }
}
