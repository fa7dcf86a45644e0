namespace MesosMock.Tests.ScenarioFiles;

/// <summary>The output of frameworks and tasks loses the escape sequences of ECMA-48.</summary>
public sealed class EscapeFilterTests
{
    [Theory]
    [InlineData("\e(B\e[m")] // tput sgr0 in xterm
    [InlineData("\e[m\u000f")] // tput sgr0 in tmux
    [InlineData("\e[38:2::1:2:3m\e[>4;2m\e[2 q\e[!p\e[200~\e[1@")]
    [InlineData("\e]0;títle\a\e]8;;file:///a\e\\")]
    [InlineData("\eP1$r\e\\\eXs\e\\\e^p\e\\\e_Ga=T\e\\")]
    [InlineData("\ePtmux;\e\e]52;c;YQ==\a\e\\")]
    [InlineData("\e#8\e$)C\e F\eM\e7\e=\ec")]
    [InlineData("\u009b1;2m\u009d0;title\u009c\u0090q\u009c\u008d")]
    [InlineData("\e[1\e[m\e]0;t\u0018\e[3\u001a")]
    public void Each_kind_of_sequence_is_removed(string sequences) =>
        AssertShown($"ready{sequences} to serve", "ready to serve");

    [Theory]
    [InlineData("\e")]
    [InlineData("\e(")]
    [InlineData("\e[1;")]
    [InlineData("\e]0;title")]
    public void An_unterminated_sequence_ends_with_its_line(string sequence) =>
        AssertShown($"one{sequence}\ntwo{sequence}", "one", "two");

    [Fact]
    public void A_character_that_no_sequence_can_have_stays() => AssertShown("\e世\e[1界", "世界");

    [Fact]
    public void A_sequence_may_be_longer_than_a_line() =>
        AssertShown($"a\e]52;c;{new string('Q', 2 * OutputLog.LineLengthMax)}\ab", "ab");

    private static void AssertShown(string output, params string[] expected)
    {
        var log = new OutputLog();
        foreach (var character in output)
        {
            log.Append($"{character}", isError: false);
        }

        log.Flush();

        Assert.Equal(expected, log.Lines.Select(line => line.Text));
        Assert.Equal(expected, TaskOutput.LinesOf(output));
        Assert.Equal(expected, output.Split('\n').Select(FailureText.Printable));
    }
}
