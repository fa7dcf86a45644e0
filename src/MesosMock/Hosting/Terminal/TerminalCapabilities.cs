namespace MesosMock.Hosting;

/// <summary>Detects what the terminal supports from the environment.</summary>
internal static class TerminalCapabilities
{
    private static readonly string[] TrueColorPrograms =
        ["iTerm.app", "WezTerm", "ghostty", "vscode", "Hyper"];

    /// <summary>Explains why no console can be opened here.</summary>
    /// <param name="term">The variable TERM.</param>
    /// <returns>The reason; null if a console is possible.</returns>
    public static string? FindProblem(string? term)
    {
        if (System.Console.IsInputRedirected || System.Console.IsOutputRedirected)
        {
            return "there is no terminal";
        }

        if (OperatingSystem.IsWindows())
        {
            return null;
        }

        if (JobControl.AccessTo(NativeTerminal.StandardInput) == TerminalAccess.Background)
        {
            return "the process is in the background";
        }

        return term switch
        {
            null or "" => "TERM is not set",
            "dumb" => "TERM is dumb",
            _ => null,
        };
    }

    public static ColorDepth ColorsOf(Func<string, string?> readVariable)
    {
        // NO_COLOR turns colours off if it has any non-empty value (no-color.org).
        if (!string.IsNullOrEmpty(readVariable("NO_COLOR")))
        {
            return ColorDepth.Mono;
        }

        if (OperatingSystem.IsWindows())
        {
            return ColorDepth.TrueColor;
        }

        var term = readVariable("TERM") ?? "";
        if (IsLinuxConsole(readVariable))
        {
            return ColorDepth.Ansi16;
        }

        if (IsGnuScreen(readVariable))
        {
            // It inherits COLORTERM, but reads 38;2;31;145;64 as five codes, of which 31 is red.
            // Without 256color in TERM, it may reduce the colours itself, and turn amber into red.
            var has256 = term.Contains("256color", StringComparison.Ordinal);
            return has256 ? ColorDepth.Indexed256 : ColorDepth.Ansi16;
        }

        var claimsTrueColor = readVariable("COLORTERM") is "truecolor" or "24bit"
            || term.EndsWith("-direct", StringComparison.Ordinal)
            || TrueColorPrograms.Contains(readVariable("TERM_PROGRAM"));
        return claimsTrueColor ? ColorDepth.TrueColor : DepthOf(term);
    }

    /// <summary>Whether this is a text console of the Linux kernel, whose fonts lack most symbols.
    /// GNU screen calls it <c>screen.linux</c>.</summary>
    public static bool IsLinuxConsole(Func<string, string?> readVariable) =>
        readVariable("TERM")?.Split('-')[0] is "linux" or "screen.linux";

    public static bool IsAscii(Func<string, string?> readVariable)
    {
        if (OperatingSystem.IsWindows())
        {
            return false;
        }

        if (IsLinuxConsole(readVariable))
        {
            return true;
        }

        string[] localeVariables = ["LC_ALL", "LC_CTYPE", "LANG"];
        foreach (var name in localeVariables)
        {
            if (readVariable(name) is { Length: > 0 } locale)
            {
                return !locale.Contains("UTF-8", StringComparison.OrdinalIgnoreCase)
                    && !locale.Contains("UTF8", StringComparison.OrdinalIgnoreCase);
            }
        }

        return true;
    }

    private static bool IsGnuScreen(Func<string, string?> readVariable)
    {
        // sudo and ssh drop STY. tmux may call itself screen, too.
        var isNamedScreen = readVariable("TERM")?.Split('-', '.')[0] == "screen";
        return !string.IsNullOrEmpty(readVariable("STY"))
            || (isNamedScreen && string.IsNullOrEmpty(readVariable("TMUX")));
    }

    /// <summary>256 colours, unless the name is that of a terminal with fewer.</summary>
    private static ColorDepth DepthOf(string term) => term.Split('-') switch
    {
        var parts when parts.Contains("256color") => ColorDepth.Indexed256,
        [.., "mono" or "m"] or [['v', 't', >= '0' and <= '9', ..], ..] => ColorDepth.Mono,
        [.., "color" or "8color" or "16color" or "88color"] => ColorDepth.Ansi16,
        ["ansi" or "cons25" or "cygwin" or "Eterm" or "rxvt" or "sun" or "wsvt25", ..] =>
            ColorDepth.Ansi16,
        _ => ColorDepth.Indexed256,
    };
}
