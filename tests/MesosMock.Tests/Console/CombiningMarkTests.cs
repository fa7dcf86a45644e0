using System.Text.RegularExpressions;

namespace MesosMock.Tests.Console;

/// <summary>Terminals disagree on the width of combining marks, so their rows are written whole.
/// </summary>
public sealed class CombiningMarkTests : ITerminalKeeper
{
    private readonly BoardCluster _cluster = new(agents: 1, tasksEach: 1, prefix: "किताब-");
    private readonly HeadlessConsole _console;
    private string _written = "";

    public CombiningMarkTests()
    {
        _console = new(80, 24, terminal: this);
        Write(after: 0);
        _console.Press("4");
        Write(after: 0);
    }

    bool ITerminalKeeper.CanWrite => true;

    [Fact]
    public void A_changed_row_with_a_mark_is_written_whole_and_without_wrapping()
    {
        var written = Write(after: 1);

        Assert.Matches(@"\e\[\?7l.*║▸ *किताब-0\.0[^\e]*RUNNING[^\e]*║.*\e\[\?7h", written);
        Assert.Empty(Write(after: 0));
    }

    [Fact]
    public void A_row_that_has_lost_its_marks_is_written_whole()
    {
        var row = Array.FindIndex(_console.Screen().Split('\n'), text => text.Contains('▸'));

        // The new task comes first by its name.
        _cluster.Framework.Launch(_cluster.Framework.Offers.Last(), "a");

        Assert.Matches($@"\e\[{row + 1};1H║ +a [^\e]*║", Write(after: 0));
    }

    bool ITerminalKeeper.TryWrite(string text)
    {
        _written += text;
        return true;
    }

    public void Dispose() => _console.Dispose();

    /// <returns>What the terminal has got since the last call, without the styles.</returns>
    private string Write(double after)
    {
        _cluster.Mesos.Advance(after);
        _console.Obey(_cluster.Mesos.Apply, _cluster.Mesos.Cluster);
        _console.Screen();
        var text = Regex.Replace(_written, @"\e\[[\d;]*m", "");
        _written = "";
        return text;
    }
}
