using System.Globalization;

namespace MesosMock.Hosting;

/// <summary>Finds out whether a shell would continue this process after Ctrl-Z. Without one, as
/// under <c>ssh -t</c> or in a container, a stopped process stays stopped.</summary>
internal static class JobControl
{
    // SIGTSTP in a mask of signals. A shell that controls jobs ignores it; sshd and init do not.
    private const ulong TerminalStop = 1UL << 19;

    /// <summary>Reads the processes of Linux; false if that is not possible.</summary>
    public static bool HasShell()
    {
        try
        {
            // The shell is the parent of the group's first process, and is in the same session.
            var own = StatusOf("self");
            var leader = StatusOf(FieldOf(own, "NSpgid"));
            var parent = StatusOf(FieldOf(leader, "PPid"));
            var ignored = ulong.Parse(
                FieldOf(parent, "SigIgn"), NumberStyles.HexNumber, CultureInfo.InvariantCulture);
            return FieldOf(parent, "NSsid") == FieldOf(own, "NSsid")
                && (ignored & TerminalStop) != 0;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException
            or FormatException)
        {
            // The first process of a container has no parent to read. Going on is always safe.
            return false;
        }
    }

    private static string[] StatusOf(string process) =>
        File.ReadAllLines($"/proc/{process}/status");

    private static string FieldOf(string[] status, string name) =>
        Array.Find(status, line => line.StartsWith($"{name}:", StringComparison.Ordinal))
            ?.Split('\t')[1] ?? throw new FormatException($"{name} is missing");
}
