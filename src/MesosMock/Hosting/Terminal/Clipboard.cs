using System.ComponentModel;
using System.Diagnostics;
using System.Text;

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
        ["clip.exe"],
    ];

    private static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(300);

    private static string? _file;

    /// <summary>Copies a text to the clipboard.</summary>
    /// <returns>Where the text went, in a few words; or null, and why it went nowhere.</returns>
    public static (string? Place, string Problem) Copy(string text)
    {
        foreach (var program in Programs)
        {
            if (IsUsable(program[0]) && TryPipeTo(program, text))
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

    private static bool IsUsable(string program) => program switch
    {
        "tmux" => IsSet("TMUX"),
        "wl-copy" => IsSet("WAYLAND_DISPLAY"),
        "xclip" => IsSet("DISPLAY"),
        "pbcopy" => OperatingSystem.IsMacOS(),
        _ => OperatingSystem.IsWindows(),
    };

    private static bool IsSet(string variable) =>
        Environment.GetEnvironmentVariable(variable) is { Length: > 0 };

    private static bool TryPipeTo(string[] program, string text)
    {
        var start = new ProcessStartInfo(program[0], program[1..])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,

            // clip.exe takes the console's code page unless the text has this byte order mark.
            StandardInputEncoding = program[0] == "clip.exe" ? Encoding.Unicode : null,
        };
        try
        {
            using var process = Process.Start(start);
            process?.StandardInput.Write(text);
            process?.StandardInput.Dispose();

            // A program that still runs may be serving the clipboard.
            return process is not null && (!process.WaitForExit(Patience) || process.ExitCode == 0);
        }
        catch (Exception error) when (error is Win32Exception or IOException)
        {
            // This clipboard program is missing or failed: try the next one.
            return false;
        }
    }
}
