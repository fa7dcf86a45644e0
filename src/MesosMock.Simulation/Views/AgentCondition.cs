namespace MesosMock.Simulation.Views;

/// <summary>An agent's actual condition, the worst last. The master knows less: it sees both a
/// killed agent and a partitioned one as unreachable.</summary>
internal enum AgentCondition
{
    Well,
    Removed,
    Gone,

    /// <summary>The agent's host is back under a new id, and the master still lists the old one.
    /// </summary>
    Replaced,

    Withheld,
    Deactivated,
    Drained,
    Draining,

    /// <summary>The agent has not registered with a new master yet.</summary>
    Awaited,

    Restarting,
    Disconnected,
    Partitioned,
    Killed,
}

internal static class AgentConditions
{
    public static AgentCondition Of(AgentView agent, AgentOutageKind? outage) =>
        agent is { IsReplaced: true, Status: not (AgentStatus.Removed or AgentStatus.Gone) }
            ? AgentCondition.Replaced
            : OfId(agent, outage);

    public static AgentCondition Of(AgentOutageKind outage) => outage switch
    {
        AgentOutageKind.Killed => AgentCondition.Killed,
        AgentOutageKind.Partitioned => AgentCondition.Partitioned,
        _ => AgentCondition.Restarting,
    };

    public static bool IsOutage(AgentCondition condition) => condition is AgentCondition.Restarting
        or AgentCondition.Disconnected or AgentCondition.Partitioned or AgentCondition.Killed;

    /// <returns>Null unless an operator has drained or deactivated the agent.</returns>
    public static AgentCondition? FindDeactivation(AgentView agent) => agent switch
    {
        { Drain.IsComplete: true } => AgentCondition.Drained,
        { Drain: not null } => AgentCondition.Draining,
        { IsDeactivated: true } => AgentCondition.Deactivated,
        _ => null,
    };

    public static string WordOf(AgentCondition condition) => WordOf(TextTypes.WordOf(condition));

    /// <summary>The word that people see for an agent's state in JSON or in a selector.</summary>
    public static string WordOf(string state) =>
        state == TextTypes.WordOf(AgentCondition.Awaited) ? "reregistering" : state;

    /// <summary>The condition of the agent's id, whatever its host does by now.</summary>
    private static AgentCondition OfId(AgentView agent, AgentOutageKind? outage) => agent switch
    {
        { Status: AgentStatus.Removed } => AgentCondition.Removed,
        { Status: AgentStatus.Gone } => AgentCondition.Gone,
        _ when outage == AgentOutageKind.Killed => AgentCondition.Killed,
        { IsPartitioned: true } => AgentCondition.Partitioned,
        _ when outage is AgentOutageKind.Restarting or AgentOutageKind.LosingId =>
            AgentCondition.Restarting,
        { Status: AgentStatus.Unreachable } => AgentCondition.Partitioned,
        { Status: AgentStatus.Disconnected } => AgentCondition.Disconnected,
        { Status: AgentStatus.Awaited } => AgentCondition.Awaited,
        _ when FindDeactivation(agent) is { } deactivation => deactivation,
        { IsWithheld: true } => AgentCondition.Withheld,
        _ => AgentCondition.Well,
    };
}
