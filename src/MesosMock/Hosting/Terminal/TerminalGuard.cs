using System.ComponentModel;
using System.Diagnostics;

namespace MesosMock.Hosting;

/// <summary>
/// A shell in the background that restores the terminal if this process is killed, for example by
/// SIGKILL. It waits for the end of a pipe that closes with this process.
/// </summary>
internal sealed class TerminalGuard : IDisposable
{
    // The shell script that restores the terminal if the mock dies. It ignores signals that end or
    // stop the whole job, and exits on a line of input. If the input ends without one, it prints
    // the escapes in $1 and restores the settings in $2.
    private const string Script =
        "trap '' HUP INT QUIT TERM TSTP TTIN TTOU; read -r word && exit 0; "
        + "printf '%b' \"$1\" >/dev/tty; stty \"$2\" </dev/tty || stty sane </dev/tty";

    private readonly Process _shell;

    private TerminalGuard(Process shell) => _shell = shell;

    /// <summary>Starts the shell that restores the terminal if this process is killed.</summary>
    /// <param name="settings">The settings to restore, as <c>stty -g</c> prints them.</param>
    /// <returns>The guard; null if there is no shell.</returns>
    public static TerminalGuard? Start(string settings)
    {
        var modesOff = TerminalModes.AllOff.Replace("\e", "\\033");
        var shell = StartShell(Script, "mesosmock-guard", modesOff, settings);
        return shell is null ? null : new TerminalGuard(shell);
    }

    /// <summary>Asks <c>stty</c> for the settings, whose format differs between systems.</summary>
    /// <returns>The settings; null if there is no shell or no terminal.</returns>
    public static string? ReadSettings()
    {
        using var shell = StartShell("stty -g </dev/tty");
        var settings = shell?.StandardOutput.ReadLine();
        return string.IsNullOrEmpty(settings) ? null : settings;
    }

    /// <summary>Ends the guard shell without making it restore the terminal.</summary>
    public void Dispose()
    {
        try
        {
            _shell.StandardInput.Write("ok\n");
            _shell.StandardInput.Dispose();
        }
        catch (IOException)
        {
            // The shell that guards the terminal has already exited.
        }

        _shell.Dispose();
    }

    private static Process? StartShell(string script, params string[] arguments)
    {
        var start = new ProcessStartInfo("/bin/sh", ["-c", script, .. arguments])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        try
        {
            return Process.Start(start);
        }
        catch (Win32Exception)
        {
            // The console works without the shell that restores the terminal; only SIGKILL then
            // leaves the terminal in a bad state.
            return null;
        }
    }
}
