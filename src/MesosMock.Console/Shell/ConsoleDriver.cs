using Terminal.Gui.Drivers;

namespace MesosMock.Console.Shell;

/// <summary>Chooses the terminal driver for the UI library.</summary>
internal static class ConsoleDriver
{
    /// <summary>The UI library's terminal driver for an operating system; null for its
    /// default.</summary>
    public static string? Choose(bool isWindows, bool isLinux)
    {
        if (isWindows)
        {
            return null;
        }

        // Terminal.Gui 2.5.0, UnixRawModeHelper: the ANSI driver gives tcgetattr 56 bytes, and
        // macOS writes 72. The other driver leaves termios to .NET.
        return isLinux ? DriverRegistry.Names.ANSI : DriverRegistry.Names.DOTNET;
    }
}
