namespace MesosMock.Simulation.Master;

/// <summary>A host with its disk. It keeps its reservations and persistent volumes when its agent
/// gets a new id (src/slave/slave.cpp, Slave::recover).</summary>
internal sealed class AgentHost
{
    /// <summary>The newest agent that has started on the disk.</summary>
    public required Agent Agent { get; set; }
}
