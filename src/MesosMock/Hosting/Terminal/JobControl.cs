using System.Globalization;

namespace MesosMock.Hosting;

/// <summary>Finds out whether a shell would continue this process after Ctrl-Z. Without one, as
/// under <c>ssh -t</c> or in a container, a stopped process stays stopped.</summary>
internal static class JobControl
{
    private const int SigTstp = 20;

    // A shell that controls jobs ignores SIGTSTP; sshd and init do not. Bit 0 stands for signal 1.
    private const ulong SigTstpMask = 1UL << (SigTstp - 1);

    /// <summary>Whether a shell with job control runs this process, according to Linux's /proc;
    /// false if that cannot be read.</summary>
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
