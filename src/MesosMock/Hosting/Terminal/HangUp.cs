using System.Runtime.InteropServices;

namespace MesosMock.Hosting;

/// <summary>Makes a closed terminal (SIGHUP) end a run cleanly, as Ctrl-C does. By default SIGHUP
/// ends the process at once, without reports, and leaves port files and keys behind.</summary>
/// <param name="stop">Ends the run; must outlive this object.</param>
internal sealed class HangUp(CancellationTokenSource stop) : IDisposable
{
    // Longer than the 5 s that Windows gives a process whose window is closed.
    private static readonly TimeSpan CloseTimeMax = TimeSpan.FromSeconds(20);

    private readonly PosixSignalRegistration _registration = PosixSignalRegistration.Create(
        PosixSignal.SIGHUP, context => Handle(context, stop, OperatingSystem.IsWindows()));

    public static void Handle(
        PosixSignalContext context, CancellationTokenSource stop, bool isWindows)
    {
        context.Cancel = true;
        try
        {
            stop.Cancel();
        }
        catch (ObjectDisposedException)
        {
            // A SIGHUP handler may still run after it was unregistered and the command has ended.
        }

        // On Windows, SIGHUP is CTRL_CLOSE_EVENT, and the process ends when this handler returns.
        // The main thread ends it sooner, once the reports are written.
        if (isWindows)
        {
            Thread.Sleep(CloseTimeMax);
        }
    }

    public void Dispose() => _registration.Dispose();
}
