using System.Text.RegularExpressions;

namespace MesosMock.SystemTests.Terminal;

/// <summary>A terminal is sent only colours and characters that it supports.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class TerminalColorTests
{
    [TheoryWith("tmux")]
    [InlineData("TERM=xterm-256color", "", "256")]
    [InlineData("TERM=xterm-256color COLORTERM=truecolor", "", "true")]
    [InlineData("TERM=xterm-256color COLORTERM=truecolor NO_COLOR=1", "", "")]
    [InlineData("TERM=linux", "", "16")]
    [InlineData("TERM=vt100", "", "")]
    [InlineData("TERM=xterm", "--color true", "true")]
    [InlineData("TERM=xterm", "--color 256", "256")]
    [InlineData("TERM=xterm-256color", "--color 16", "16")]
    [InlineData("TERM=xterm-256color", "--color mono", "")]
    public async Task The_console_uses_the_colour_depth_of_the_terminal(
        string variables, string options, string expected)
    {
        var sent = await RecordAsync($"-u COLORTERM {variables}", options);

        var kinds = Regex.Matches(sent, @"\e\[([0-9;]*)m").Select(match => match.Groups[1].Value)
            .Select(codes => codes.Contains("8;2;", StringComparison.Ordinal) ? "true"
                : codes.Contains("8;5;", StringComparison.Ordinal) ? "256"
                : Regex.IsMatch(codes, "(^|;)(3|4|9|10)[0-7](;|$)") ? "16"
                : "")
            .Where(kind => kind.Length > 0).Distinct();
        Assert.Equal(expected, string.Join(' ', kinds));
    }

    [TheoryWith("tmux")]
    [InlineData("LC_ALL=C", "")]
    [InlineData("LC_ALL= LANG=de_DE.ISO-8859-1", "")]
    [InlineData("LC_ALL=C.UTF-8", "--ascii")]
    public async Task The_console_sends_only_ASCII_to_an_ASCII_terminal(
        string variables, string options)
    {
        var sent = await RecordAsync(variables, options);

        Assert.True(System.Text.Ascii.IsValid(sent));
    }

    /// <summary>All that the terminal was sent while the console was open.</summary>
    private static async Task<string> RecordAsync(string variables, string options)
    {
        await using var screen = await TmuxScreen.OpenAsync();
        var file = Path.Combine(screen.Folder, "sent");
        await screen.RecordAsync(file);
        await screen.StartMockAsync(options, variables);
        await screen.PressAsync("3");
        await screen.WaitForAsync("mesos-agent-1");
        await screen.PressAsync("q");
        await screen.WaitUntilLeftAsync();
        var sent = await File.ReadAllTextAsync(file);
        var start = sent.IndexOf("\e[?1049h", StringComparison.Ordinal);
        return sent[start..sent.LastIndexOf("\e[?1049l", StringComparison.Ordinal)];
    }
}
