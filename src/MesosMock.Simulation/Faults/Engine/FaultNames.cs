namespace MesosMock.Simulation.Faults;

/// <summary>Names a fault for people. The number of its rule is only for action lines.</summary>
internal static class FaultNames
{
    /// <summary>Users know a failover as an action, and not as the fault that carries it out.
    /// </summary>
    public static string Of(string id) =>
        id == MasterFailover.Id ? "master failover" : $"fault {id}";

    /// <param name="id">The fault's id.</param>
    /// <param name="targets">The names of a rule's targets; empty for none.</param>
    public static string Of(string id, string targets) =>
        targets is "" ? Of(id) : $"{Of(id)} on {targets}";
}
