using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Views;

/// <summary>The master in charge of the cluster. Immutable; a failover creates another
/// one.</summary>
/// <param name="Info">Id, address, hostname, port, version and capabilities.</param>
/// <param name="StartedAt">When the master started.</param>
/// <param name="ElectedAt">When the master became the leader.</param>
internal sealed record MasterView(MasterInfo Info, Instant StartedAt, Instant ElectedAt)
{
    /// <summary>All masters, by their numbers.</summary>
    public IReadOnlyList<MasterStatus> All { get; init; } = [];
}

/// <summary>One of the masters of a cluster.</summary>
/// <param name="Number">The master's number, from 1; unchanged by a restart.</param>
/// <param name="Info">The master's id, which a restart changes, and its address.</param>
/// <param name="State">The master's state.</param>
/// <param name="Leader">The number of the master that this master considers the leader; null for
/// none.</param>
/// <param name="Place">The master's position in the election, from 0; null if it is not a
/// candidate.</param>
internal sealed record MasterStatus(
    int Number, MasterInfo Info, MasterState State, int? Leader, int? Place);

/// <summary>The state of a master.</summary>
internal enum MasterState
{
    /// <summary>The master leads.</summary>
    Leading,

    /// <summary>The master is elected, and still reads the registry.</summary>
    Recovering,

    /// <summary>The master redirects to the leader, if it knows one.</summary>
    Following,

    /// <summary>The master's process has ended.</summary>
    Down,

    /// <summary>The master has not noticed that another one leads now.</summary>
    Deposed,
}
