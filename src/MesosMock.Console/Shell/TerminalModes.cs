namespace MesosMock.Console.Shell;

/// <summary>The one list of what is switched on in a terminal while the console is open. The
/// window's title is not among it: the console never sets one.</summary>
internal static class TerminalModes
{
    /// <summary>Reports clicks and drags, but not every move, as the UI library would.</summary>
    public const string MouseOn = "\e[?1003l\e[?1002h\e[?1006h";

    public const string MouseOff = "\e[?1003l\e[?1002l\e[?1015l\e[?1006l";

    /// <summary>Ends the application mode of cursor keys and keypad, which .NET turns on when it
    /// first uses the terminal, and never turns off.</summary>
    public const string ApplicationKeysOff = "\e[?1l\e>";

    /// <summary>Narrows the library's flags of the kitty keyboard protocol: text comes as text, and
    /// releases are not reported. The release of q could otherwise land at the prompt.</summary>
    public const string KeyPressesOnly = "\e[=5u";

    /// <summary>Most terminals return to the shape that their user has configured, but xterm to a
    /// blinking block (ctlseqs, DECSCUSR).</summary>
    public const string ResetCursorShape = "\e[0 q";

    /// <summary>Text that is too long for its row ends there (ctlseqs, DECAWM).</summary>
    public const string WrapOff = "\e[?7l";

    public const string WrapOn = "\e[?7h";

    /// <summary>Comes before the UI library turns off its own modes. It erases the picture, since
    /// GNU screen and the Linux console have no alternate screen by default.</summary>
    public const string Closing = OwnOff + "\e[H\e[J";

    /// <summary>For endings in which the UI library turns nothing off. After the library, this
    /// would take the shell's keyboard flags from their stack.</summary>
    public const string AllOff =
        OwnOff + ResetCursorShape + EndOfLink + BracketedPasteOff + PopKeyboardFlags + MainScreen
        + ShowCursor;

    private const string OwnOff = MouseOff + ApplicationKeysOff + WrapOn + PlainText;
    private const string PlainText = "\e[0m";
    private const string EndOfLink = "\e]8;;\a";
    private const string BracketedPasteOff = "\e[?2004l";
    private const string PopKeyboardFlags = "\e[<u";
    private const string MainScreen = "\e[?1049l";
    private const string ShowCursor = "\e[?25h";
}
