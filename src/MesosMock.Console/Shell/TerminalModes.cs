namespace MesosMock.Console.Shell;

/// <summary>Escape sequences that reset the terminal when the console closes.</summary>
internal static class TerminalModes
{
    /// <summary>
    /// Turns off everything that a console may have turned on: synchronized frames, bracketed
    /// paste, mouse, keyboard modes, colours, alternate screen, and application cursor keys.
    /// </summary>
    public const string Off =
        "\u001b[?2026l\u001b[?2004l\u001b[?1006l\u001b[?1015l\u001b[?1003l\u001b[?1002l\u001b[<u"
        + "\u001b[?7h\u001b[0m"
        + "\u001b[?25h\u001b[?1049l\u001b[?1l\u001b>";
}
