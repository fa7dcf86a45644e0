using System.Runtime.InteropServices;

namespace MesosMock.Hosting;

/// <summary>Makes a closed terminal (SIGHUP) end a run cleanly, as Ctrl-C does. By default SIGHUP
/// ends the process at once, without reports, and leaves port files and keys behind.</summary>
/// <param name="stop">Ends the run; must outlive this object.</param>
internal sealed class HangUp(CancellationTokenSource stop) : IDisposable
{
    private readonly PosixSignalRegistration _registration =
        PosixSignalRegistration.Create(PosixSignal.SIGHUP, context =>
        {
            context.Cancel = true;
            try
            {
                stop.Cancel();
            }
            catch (ObjectDisposedException)
            {
                // A SIGHUP handler may still run after it was unregistered and the command has
                // ended.
            }
        });

    public void Dispose() => _registration.Dispose();
}
