using System.Runtime.InteropServices;
using System.Runtime.Versioning;

namespace MesosMock.Hosting;

/// <summary>Handles the signals that matter for a console.</summary>
[UnsupportedOSPlatform("windows")]
internal sealed class ConsoleSignals : IDisposable
{
    private readonly PosixSignalRegistration[] _registrations;

    public ConsoleSignals(ConsoleHost host, Action stop)
    {
        _registrations =
        [
            Listen(PosixSignal.SIGTSTP, host.Suspend),
            Listen(PosixSignal.SIGCONT, host.Resume),
            Listen(PosixSignal.SIGQUIT, stop),

            // The UI library polls the size, and misses a terminal that was small only briefly.
            Listen(PosixSignal.SIGWINCH, host.Repaint),
        ];
    }

    public void Dispose()
    {
        foreach (var registration in _registrations)
        {
            registration.Dispose();
        }
    }

    private static PosixSignalRegistration Listen(PosixSignal signal, Action act) =>
        PosixSignalRegistration.Create(signal, context =>
        {
            context.Cancel = true;
            act();
        });
}
