using System.Diagnostics;
using System.Runtime.InteropServices;

namespace MesosMock.Server.Processes;

/// <summary>
/// Process 1 has to reap orphans. .NET does that by reaping every child, which loses the exit
/// statuses of tasks. So process 1 only reaps and passes signals on, and its child is the mock.
/// </summary>
internal static class InitProcess
{
    /// <summary>Runs this program again with the same arguments.</summary>
    /// <returns>The child's exit code, or 128 plus the signal that has ended it.</returns>
    public static int Run()
    {
        // Unlike the arguments of Main, these arguments begin with the assembly if dotnet runs it.
        var arguments = File.ReadAllText("/proc/self/cmdline").Split('\0')[1..^1];
        using var mock = Process.Start(Environment.ProcessPath!, arguments); // Linux has the path
        var id = mock.Id;

        // Forward signals to the child process. A terminal also signals the child directly, but the
        // child treats two signals at once as one.
        using var hangUp = Forward(PosixSignal.SIGHUP, Posix.SignalHangUp, id);
        using var interrupt = Forward(PosixSignal.SIGINT, Posix.SignalInterrupt, id);
        using var quit = Forward(PosixSignal.SIGQUIT, Posix.SignalQuit, id);
        using var terminate = Forward(PosixSignal.SIGTERM, Posix.SignalTerminate, id);
        mock.WaitForExit();
        return mock.ExitCode;
    }

    private static PosixSignalRegistration Forward(PosixSignal signal, int number, int child) =>
        PosixSignalRegistration.Create(signal, context =>
        {
            context.Cancel = true;
            Posix.Signal(child, number);
        });
}
