namespace MesosMock.Simulation.Configuration;

/// <summary>
/// The defaults of a Mesos master's flags (src/master/constants.hpp, src/master/flags.cpp).
/// </summary>
internal static class MasterConstants
{
    /// <summary>The default and minimum time that agents have to re-register after a failover:
    /// MIN_AGENT_REREGISTER_TIMEOUT.</summary>
    public static readonly TimeSpan ReregisterTimeout = TimeSpan.FromMinutes(10);

    /// <summary>How long the master waits for an agent to answer a ping:
    /// DEFAULT_AGENT_PING_TIMEOUT.</summary>
    public static readonly TimeSpan PingTimeout = TimeSpan.FromSeconds(15);

    /// <summary>How many missed pings in a row make an agent unreachable:
    /// DEFAULT_MAX_AGENT_PING_TIMEOUTS.</summary>
    public const int PingTimeoutsMax = 5;

    /// <summary>The minimum for an offer: Mesos's MIN_CPUS or MIN_MEM.</summary>
    public const string MinAllocatable = "cpus:0.01|mem:32";

    /// <summary>The size limit for a regular expression in offer constraints, in RE2 instructions:
    /// DEFAULT_OFFER_CONSTRAINTS_RE2_MAX_PROGRAM_SIZE.</summary>
    public const int RegexProgramSizeMax = 100;
}
