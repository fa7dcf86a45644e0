using System.ComponentModel;
using System.Diagnostics;

namespace MesosMock.Hosting;

/// <summary>Copies text to the clipboard, if there is one.</summary>
internal static class Clipboard
{
    // The programs that can copy to the clipboard. tmux ignores OSC 52 by default, but its own
    // command always works.
    private static readonly string[][] Programs =
    [
        ["tmux", "load-buffer", "-w", "-"],
        ["wl-copy"],
        ["xclip", "-selection", "clipboard"],
        ["pbcopy"],
    ];

    // The console stands still for this long if a program hangs.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    private static string? _file;

    /// <summary>Copies a text to the clipboard.</summary>
    /// <returns>Where the text went, in a few words; or null, and why it went nowhere.</returns>
    public static (string? Place, string Problem) Copy(string text)
    {
        if (OperatingSystem.IsWindows() && WindowsClipboard.TrySet(text))
        {
            return ("to the clipboard", "");
        }

        foreach (var program in Programs)
        {
            if (IsUsable(program[0]) && TryPipeTo(program, text, Patience))
            {
                return (program[0] == "tmux" ? "to tmux's buffer" : "to the clipboard", "");
            }
        }

        try
        {
            // Only the user can read the clipboard's fallback file: a copied call or event may
            // contain a task's secrets.
            _file ??= Path.GetTempFileName();
            File.WriteAllText(_file, text);
            return ($"to {_file}", "");
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException
            or ArgumentOutOfRangeException)
        {
            // Neither the clipboard nor the fallback file works; the console shows the error.
            return (null, $"no temporary file can be written: {UserFile.CauseOf(error)}");
        }
    }

    /// <summary>Whether a program has taken a text and ended well in time. Those that serve the
    /// clipboard leave a child for that, so one that still runs has copied nothing yet.</summary>
    public static bool TryPipeTo(string[] program, string text, TimeSpan patience)
    {
        var start = new ProcessStartInfo(program[0], program[1..])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        try
        {
            using var process = Process.Start(start);
            if (process is null)
            {
                return false;
            }

            // A long text fills the pipe of a program that does not read.
            var input = process.StandardInput;
            var writing = Task.Factory.StartNew(
                () => TryWrite(input, text),
                CancellationToken.None,
                TaskCreationOptions.LongRunning,
                TaskScheduler.Default);
            if (!process.WaitForExit(patience))
            {
                process.Kill(entireProcessTree: true);
                return false;
            }

            return process.ExitCode == 0 && writing.Wait(patience) && writing.Result;
        }
        catch (Win32Exception)
        {
            // This clipboard program is missing: try the next one.
            return false;
        }
    }

    private static bool TryWrite(StreamWriter input, string text)
    {
        try
        {
            input.Write(text);
            input.Dispose();
            return true;
        }
        catch (Exception error) when (error is IOException or ObjectDisposedException)
        {
            // The program has ended without the whole text.
            return false;
        }
    }

    private static bool IsUsable(string program) => program switch
    {
        "tmux" => IsSet("TMUX"),
        "wl-copy" => IsSet("WAYLAND_DISPLAY"),
        "xclip" => IsSet("DISPLAY"),
        _ => OperatingSystem.IsMacOS(),
    };

    private static bool IsSet(string variable) =>
        Environment.GetEnvironmentVariable(variable) is { Length: > 0 };
}
