namespace MesosMock.Simulation;

/// <summary>Names in which the wire still says "slave".</summary>
internal static class WireNames
{
    /// <summary>The libprocess name of an agent's process.</summary>
    public const string AgentProcess = "slave(1)";

    /// <summary>The `path` of an offer's url (src/master/master.cpp, Master::offer).</summary>
    public const string OfferUrlPath = "/" + AgentProcess;

    /// <summary>The word for agents in the path of the endpoint that lists them, and in sandbox
    /// paths.</summary>
    public const string Agents = "slaves";

    /// <summary>The word for an agent in the metric names of sources and reasons.</summary>
    public const string AgentInMetrics = "slave";

    /// <summary>The word for an agent in the field names of the v0 API.</summary>
    public const string OldAgentWord = "slave";

    public const string AgentsPath = "/master/" + Agents;

    /// <summary>The query parameter that selects one agent.</summary>
    public const string AgentParameter = "slave_id";

    /// <summary>The name of the HTTP form field with an agent's id.</summary>
    public const string AgentFormKey = "slaveId";

    public const string RecoveredAgents = "recovered_slaves";

    public const string AgentMetrics = "slave/";

    /// <summary>The path of an agent's log in its <c>/files</c> endpoints.</summary>
    public const string AgentLog = "/slave/log";

    public static ReadOnlySpan<byte> AgentId => "slave_id"u8;

    public static ReadOnlySpan<byte> AgentIds => "slave_ids"u8;

    public static ReadOnlySpan<byte> ActivatedAgents => "activated_slaves"u8;

    public static ReadOnlySpan<byte> DeactivatedAgents => "deactivated_slaves"u8;

    public static ReadOnlySpan<byte> UnreachableAgents => "unreachable_slaves"u8;

    /// <summary>The variable in which an executor finds its agent's id.</summary>
    internal const string AgentIdVariable = "MESOS_SLAVE_ID";

    /// <summary>The environment variable in which an executor finds its agent's libprocess
    /// PID.</summary>
    internal const string AgentProcessVariable = "MESOS_SLAVE_PID";

    /// <summary>The start of the reasons about agents in the v0 API, and so in logs.</summary>
    internal const string AgentReasonPrefix = "REASON_SLAVE_";
}
