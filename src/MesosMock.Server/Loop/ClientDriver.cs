using MesosMock.Observing.Stories;

namespace MesosMock.Server.Loop;

/// <summary>Watches the process of a framework that the user has started, and tells the observers
/// when it has ended. Only the loop's current runner may call this class.</summary>
internal sealed class ClientDriver(ManualStops stops, RealTime time)
{
    private static readonly TimeSpan PollPause = TimeSpan.FromMilliseconds(100);

    private TimeSpan _nextPollAt;

    /// <param name="command">The turn's command; null for none.</param>
    public void BeginTurn(Command? command)
    {
        var isDue = time.Now >= _nextPollAt || command is Command.Subscribe;
        if (stops.Watched is not { } process || !isDue)
        {
            return;
        }

        _nextPollAt = time.Now + PollPause;
        if (!ClientProcesses.IsRunning(process))
        {
            stops.Ended = process;
        }
    }
}
