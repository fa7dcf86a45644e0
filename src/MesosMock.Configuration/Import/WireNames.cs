namespace MesosMock.Configuration.Import;

/// <summary>Names in a state that the wire still spells the old way.</summary>
internal static class WireNames
{
    /// <summary>The word in old names of flags.</summary>
    public const string Agent = "slave";

    public const string Agents = "slaves";

    public const string RecoveredAgents = "recovered_slaves";

    public const string AgentId = "slave_id";

    /// <summary>Counts of agents, which are in the lists as well.</summary>
    public static readonly IReadOnlyList<string> AgentCounts =
        ["activated_slaves", "deactivated_slaves", "unreachable_slaves"];
}
