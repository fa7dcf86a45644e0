namespace MesosMock.Simulation.Configuration;

/// <summary>
/// The defaults of a Mesos master's flags (src/master/constants.hpp, src/master/flags.cpp).
/// </summary>
internal static class MasterConstants
{
    /// <summary>MIN_AGENT_REREGISTER_TIMEOUT, which is the default too.</summary>
    public static readonly TimeSpan ReregisterTimeout = TimeSpan.FromMinutes(10);

    /// <summary>DEFAULT_AGENT_PING_TIMEOUT.</summary>
    public static readonly TimeSpan PingTimeout = TimeSpan.FromSeconds(15);

    /// <summary>DEFAULT_MAX_AGENT_PING_TIMEOUTS.</summary>
    public const int PingTimeoutsMax = 5;

    /// <summary>The minimum for an offer: Mesos's MIN_CPUS or MIN_MEM.</summary>
    public const string MinAllocatable = "cpus:0.01|mem:32";

    /// <summary>
    /// DEFAULT_OFFER_CONSTRAINTS_RE2_MAX_PROGRAM_SIZE, in RE2 instructions.
    /// </summary>
    public const int RegexProgramSizeMax = 100;
}
