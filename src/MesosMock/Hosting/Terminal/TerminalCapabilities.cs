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
        if (readVariable("COLORTERM") is "truecolor" or "24bit"
            || term.EndsWith("-direct", StringComparison.Ordinal)
            || TrueColorPrograms.Contains(readVariable("TERM_PROGRAM")))
        {
            return ColorDepth.TrueColor;
        }

        if (term.Contains("256color", StringComparison.Ordinal))
        {
            return ColorDepth.Indexed256;
        }

        var isMono = term.Contains("mono", StringComparison.Ordinal)
            || term.StartsWith("vt", StringComparison.Ordinal);
        return isMono ? ColorDepth.Mono : ColorDepth.Ansi16;
    }

    public static bool IsAscii(Func<string, string?> readVariable)
    {
        if (OperatingSystem.IsWindows())
        {
            return false;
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
}
