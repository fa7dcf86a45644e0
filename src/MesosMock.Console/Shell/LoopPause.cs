namespace MesosMock.Console.Shell;

/// <summary>The pause between two turns of the console's loop: short while the user types, and
/// until the next input while nothing happens.</summary>
internal sealed class LoopPause(ITerminalKeeper terminal, TimeProvider time)
{
    public static readonly TimeSpan IdleTimeMax = TimeSpan.FromMilliseconds(100);

    // For this time after a key, more keys or a double click are likely.
    private static readonly TimeSpan BusyTime = TimeSpan.FromSeconds(1);

    // The pause in that time. With 10 ms, keys were a tenth slower to show.
    private static readonly TimeSpan BusyPause = TimeSpan.FromMilliseconds(3);

    private long _lastInputAt;

    /// <param name="awaitsView">Whether a snapshot is about to come.</param>
    public void Wait(bool awaitsView)
    {
        if (time.GetElapsedTime(_lastInputAt) < BusyTime)
        {
            Thread.Sleep(BusyPause);
        }
        else if (awaitsView)
        {
            Thread.Sleep(ITerminalKeeper.TurnInterval / 2);
        }
        else if (terminal.WaitForInput(IdleTimeMax))
        {
            _lastInputAt = time.GetTimestamp();
        }
    }
}
