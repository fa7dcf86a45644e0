using System.Runtime.InteropServices;

namespace MesosMock.Tests.Hosting;

public sealed class HangUpTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_closed_window_stops_the_run_and_only_on_Windows_the_handler_waits(bool isWindows)
    {
        using var stop = new CancellationTokenSource();
        Exception? error = null;
        var handler = new Thread(() =>
        {
            // A thread that is interrupted in advance throws as soon as it waits.
            using var interruption = stop.Token.Register(Thread.CurrentThread.Interrupt);
            var context = new PosixSignalContext(PosixSignal.SIGHUP);
            error = Record.Exception(() => HangUp.Handle(context, stop, isWindows));
        });

        handler.Start();
        handler.Join();

        Assert.True(stop.IsCancellationRequested);
        Assert.Equal(isWindows, error is ThreadInterruptedException);
    }
}
