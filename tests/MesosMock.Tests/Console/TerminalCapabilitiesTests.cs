namespace MesosMock.Tests.Console;

/// <summary>The variables that real terminals set choose colours and symbols.</summary>
public sealed class TerminalCapabilitiesTests
{
    [Theory]
    [InlineData("TERM=xterm-256color STY=7.pts-0 COLORTERM=truecolor", ColorDepth.Indexed256)]
    [InlineData("TERM=screen STY=7.pts-0 TERM_PROGRAM=iTerm.app", ColorDepth.Ansi16)]
    [InlineData("TERM=screen.xterm-256color COLORTERM=truecolor", ColorDepth.Indexed256)]
    [InlineData("TERM=screen-256color TMUX=socket COLORTERM=truecolor", ColorDepth.TrueColor)]
    [InlineData("TERM=xterm-kitty", ColorDepth.Indexed256)]
    [InlineData("TERM=xterm-ghostty", ColorDepth.Indexed256)]
    [InlineData("TERM=alacritty", ColorDepth.Indexed256)]
    [InlineData("TERM=foot", ColorDepth.Indexed256)]
    [InlineData("TERM=vte", ColorDepth.Indexed256)]
    [InlineData("TERM=rxvt-unicode-256color", ColorDepth.Indexed256)]
    [InlineData("TERM=rxvt-unicode", ColorDepth.Ansi16)]
    [InlineData("TERM=xterm-16color", ColorDepth.Ansi16)]
    [InlineData("TERM=linux COLORTERM=truecolor", ColorDepth.Ansi16)]
    [InlineData("TERM=vt220", ColorDepth.Mono)]
    [InlineData("TERM=xterm-mono", ColorDepth.Mono)]
    public void A_terminal_gets_256_colours_unless_it_is_known_to_have_more_or_fewer(
        string variables, object expected)
    {
        var depth = TerminalCapabilities.ColorsOf(ReaderOf(variables));

        Assert.Equal(OperatingSystem.IsWindows() ? ColorDepth.TrueColor : expected, depth);
    }

    [Theory]
    [InlineData("linux", true)]
    [InlineData("screen.linux", true)]
    [InlineData("screen", false)]
    public void The_Linux_console_gets_ASCII_also_in_a_UTF8_locale(string term, bool expected)
    {
        var isAscii = TerminalCapabilities.IsAscii(ReaderOf($"TERM={term} LANG=C.UTF-8"));

        Assert.Equal(expected && !OperatingSystem.IsWindows(), isAscii);
    }

    private static Func<string, string?> ReaderOf(string variables) => variables.Split(' ')
        .Select(variable => variable.Split('='))
        .ToDictionary(parts => parts[0], parts => parts[1])
        .GetValueOrDefault;
}
