namespace MesosMock.Simulation.Faults;

/// <summary>Names a fault for people. The number of its rule is only for action lines.</summary>
internal static class FaultNames
{
    /// <summary>Users know a failover as an action, and not as the fault that carries it out.
    /// </summary>
    public static string Of(string id) =>
        id == MasterFailover.Id ? "master failover" : $"fault {id}";
}
