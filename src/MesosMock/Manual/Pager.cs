using System.ComponentModel;
using System.Diagnostics;
using System.Text;

namespace MesosMock.Manual;

/// <summary>Shows a long text in the user's pager.</summary>
internal static class Pager
{
    // A shell's exit code if the program is not found.
    private const int NotFound = 127;

    /// <summary>Whether a pager has got the terminal, and so decides what Ctrl-C does.</summary>
    public static bool HasStarted { get; private set; }

    /// <returns>Whether the text was shown; false if there is no pager.</returns>
    public static bool TryShow(string text)
    {
        var command = Environment.GetEnvironmentVariable("PAGER") ?? "less";
        if (OperatingSystem.IsWindows() || string.IsNullOrWhiteSpace(command))
        {
            return false;
        }

        var start = new ProcessStartInfo("sh", ["-c", $"exec 2>/dev/null; {command}"])
        {
            RedirectStandardInput = true,
            StandardInputEncoding = new UTF8Encoding(encoderShouldEmitUTF8Identifier: false),
        };

        // less ends by itself if the text fits on the screen, and at Ctrl-C.
        start.Environment.TryAdd("LESS", "FRXK");
        start.Environment.TryAdd("LESSCHARSET", "utf-8");
        try
        {
            using var pager = Process.Start(start)!; // a program that cannot be started throws
            HasStarted = true;
            Feed(pager, text);
            pager.WaitForExit();
            return pager.ExitCode != NotFound;
        }
        catch (Win32Exception)
        {
            // There is no shell to run the pager; the caller prints the text instead.
            return false;
        }
    }

    private static void Feed(Process pager, string text)
    {
        try
        {
            using var input = pager.StandardInput;
            input.Write(text);
        }
        catch (IOException)
        {
            // The user has left the pager before the end of the text.
        }
    }
}
