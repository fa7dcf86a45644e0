using System.Globalization;
using System.Runtime.InteropServices;

namespace MesosMock.Hosting;

/// <summary>This process as a job of a shell.</summary>
internal static class JobControl
{
    private const int SigTstp = 20;
    private const int SigTtou = 22;
    private const nint Ignored = 1;

    // A shell that controls jobs ignores SIGTSTP; sshd and init do not. Bit 0 stands for signal 1.
    private const ulong SigTstpMask = 1UL << (SigTstp - 1);

    /// <summary>Whether this process may use the terminal of a file descriptor.</summary>
    public static TerminalAccess AccessTo(int file)
    {
        if (OperatingSystem.IsWindows())
        {
            return TerminalAccess.Foreground;
        }

        // The group is read first: a terminal that goes between the two calls has none.
        var group = NativeTerminal.GetForegroundGroup(file);
        if (!NativeTerminal.IsTerminal(file))
        {
            return TerminalAccess.Gone;
        }

        // Under su -c the terminal is usable, but is not the controlling one, and tells no group.
        var hasOtherOwner = group > 0 && group != NativeTerminal.GetOwnGroup();
        return hasOtherOwner ? TerminalAccess.Background : TerminalAccess.Foreground;
    }

    /// <summary>Keeps .NET from setting up the terminal again at each SIGCONT. After <c>bg</c>,
    /// that would write escape sequences, and stop the job with SIGTTOU.</summary>
    /// <returns>The registration; null on Windows.</returns>
    public static IDisposable? ContinueQuietly() => OperatingSystem.IsWindows()
        ? null
        : PosixSignalRegistration.Create(PosixSignal.SIGCONT, context => context.Cancel = true);

    /// <summary>Ignores SIGTTOU. After <c>bg</c>, <c>dotnet run</c> causes it for the whole job,
    /// and catches only its own. The mock would stay stopped, even after <c>fg</c>.</summary>
    public static void KeepRunningInBackground()
    {
        if (!OperatingSystem.IsWindows() && !System.Console.IsInputRedirected)
        {
            NativeTerminal.SetSignalHandler(SigTtou, Ignored);
        }
    }

    /// <summary>Whether a shell would continue this process after Ctrl-Z, according to Linux's
    /// /proc. Under <c>ssh -t</c> or in a container, a stopped process stays stopped.</summary>
    public static bool HasShell()
    {
        try
        {
            // A job-control shell would be the parent of the process group's leader, and in the
            // same session.
            var own = StatusOf("self");
            var leader = StatusOf(FieldOf(own, "NSpgid"));
            var parent = StatusOf(FieldOf(leader, "PPid"));
            var ignored = ulong.Parse(
                FieldOf(parent, "SigIgn"), NumberStyles.HexNumber, CultureInfo.InvariantCulture);
            var isInSameSession = FieldOf(parent, "NSsid") == FieldOf(own, "NSsid");
            var controlsJobs = (ignored & SigTstpMask) != 0;
            return isInSameSession && controlsJobs;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException
            or FormatException)
        {
            // A container's first process has no parent to inspect. Assuming no shell, and so not
            // suspending, is always safe.
            return false;
        }
    }

    private static string[] StatusOf(string process) =>
        File.ReadAllLines($"/proc/{process}/status");

    private static string FieldOf(string[] status, string name)
    {
        var field = status.FirstOrDefault(
            line => line.StartsWith($"{name}:", StringComparison.Ordinal));
        if (field is null)
        {
            throw new FormatException($"{name} is missing");
        }

        // A tab separates the name from the value.
        return field.Split('\t')[1];
    }
}
