namespace MesosMock.Tests.ScenarioFiles;

public sealed class OutputLogTests
{
    private readonly OutputLog _log = new();

    [Fact]
    public void Pieces_of_two_streams_become_whole_lines()
    {
        _log.Append("one ", isError: false);
        _log.Append("error\r\nunfinished", isError: true);
        _log.Append("line\n", isError: false);
        _log.Flush();

        Assert.Equal(["error", "one line", "unfinished"], _log.Lines.Select(line => line.Text));
    }

    [Fact]
    public void No_sequence_for_a_terminal_is_left()
    {
        _log.Append("\e[31mred\e[0m\t\e]0;title\a\n", isError: false);

        Assert.Equal("red    ·]0;title·", Assert.Single(_log.Lines).Text);
    }

    [Fact]
    public void A_flood_without_a_line_end_is_bounded()
    {
        for (var i = 0; i < OutputLog.LinesMax; i++)
        {
            _log.Append(new string('x', 2 * OutputLog.LineLengthMax), isError: false);
        }

        Assert.Equal(OutputLog.LinesMax, _log.Lines.Count);
        Assert.All(_log.Lines, line => Assert.Equal(OutputLog.LineLengthMax, line.Text.Length));
    }
}
