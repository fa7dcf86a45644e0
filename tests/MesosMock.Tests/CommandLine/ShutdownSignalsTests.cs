using System.Runtime.InteropServices;

namespace MesosMock.Tests.CommandLine;

/// <summary>Which signals stop a run cleanly, and which end the process at once.</summary>
public sealed class ShutdownSignalsTests
{
    /// <summary>timeout(1) sends its signal twice: to the process, and to its group.</summary>
    [Theory]
    [InlineData(0.1, false)]
    [InlineData(1, true)]
    public void A_second_shutdown_signal_forces_an_exit_unless_both_arrive_together(
        double seconds, bool endsProcess)
    {
        var time = new FakeTimeProvider();
        using var signals = new ShutdownSignals(time);
        PosixSignalContext first = new(PosixSignal.SIGTERM), second = new(PosixSignal.SIGTERM);

        signals.Handle(first);
        time.Advance(TimeSpan.FromSeconds(seconds));
        signals.Handle(second);

        Assert.True(first.Cancel && signals.Token.IsCancellationRequested);
        Assert.Equal(endsProcess, !second.Cancel);
    }

    [Fact]
    public void The_process_exits_twenty_seconds_after_SIGTERM_even_if_shutdown_hangs()
    {
        var time = new FakeTimeProvider();
        List<int> exits = [];
        using var signals = new ShutdownSignals(time) { Exit = exits.Add };
        time.Advance(TimeSpan.FromHours(1));

        signals.Handle(new(PosixSignal.SIGTERM));
        time.Advance(TimeSpan.FromSeconds(19));
        Assert.Empty(exits);
        time.Advance(TimeSpan.FromSeconds(1));

        Assert.Equal([ExitCodes.Interrupted], exits);
    }
}
