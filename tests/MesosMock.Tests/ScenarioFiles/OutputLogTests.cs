namespace MesosMock.Tests.ScenarioFiles;

public sealed class OutputLogTests
{
    private readonly OutputLog _log = new();

    [Fact]
    public void Interleaved_stdout_and_stderr_of_a_framework_are_logged_as_whole_lines()
    {
        _log.Append("one ", isError: false);
        _log.Append("error\r\nunfinished", isError: true);
        _log.Append("line\n", isError: false);
        _log.Flush();

        Assert.Equal(["error", "one line", "unfinished"], _log.Lines.Select(line => line.Text));
    }

    [Fact]
    public void Terminal_escape_sequences_are_stripped_from_framework_output()
    {
        _log.Append("\e[31mred\e[0m\t\e]0;title\a\n", isError: false);

        Assert.Equal("red    ", Assert.Single(_log.Lines).Text);
    }

    [Fact]
    public void Framework_output_without_line_breaks_is_limited_in_line_length_and_count()
    {
        for (var i = 0; i < OutputLog.LinesMax; i++)
        {
            _log.Append(new string('x', 2 * OutputLog.LineLengthMax), isError: false);
        }

        Assert.Equal(OutputLog.LinesMax, _log.Lines.Count);
        Assert.All(_log.Lines, line => Assert.Equal(OutputLog.LineLengthMax, line.Text.Length));
    }
}
