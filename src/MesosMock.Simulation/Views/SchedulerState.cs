namespace MesosMock.Simulation.Views;

/// <summary>The states of the framework's process.</summary>
internal enum SchedulerState
{
    Starting,
    Running,
    Paused,
    Killed,
    Exited,
}
