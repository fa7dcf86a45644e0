namespace MesosMock.Simulation;

/// <summary>
/// The log level that the master reports (3rdparty/libprocess/src/logging.cpp, Logging::set_level).
/// It has no effect on what is logged.
/// </summary>
internal sealed class LoggingLevel
{
    private readonly Reversion _reversion = new();

    public uint Current { get; private set; }

    /// <summary>Sets the master's logging level temporarily. Setting it again restarts the
    /// duration.</summary>
    public void Set(uint level, TimeSpan duration, Simulator simulator)
    {
        Current = level;
        simulator.Timers.Set(_reversion, simulator.Now + duration);
    }

    private sealed class Reversion : Timer
    {
        public override void Fire(Simulator simulator) => simulator.LoggingLevel.Current = 0;
    }
}
