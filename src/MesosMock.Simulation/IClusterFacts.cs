using System.Diagnostics.CodeAnalysis;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation;

/// <summary>
/// All that an observer may ask of a cluster. It has the master's tables, but none of the parts
/// that act: those only answer named questions, so that nothing here can send or set a timer.
/// </summary>
internal interface IClusterFacts
{
    Instant Started { get; }

    Instant Now { get; }

    ClockState Clock { get; }

    /// <inheritdoc cref="Breakpoints.IsStopped"/>
    bool IsAtBreakpoint { get; }

    ClusterOptions Options { get; }

    IMasterFacts Masters { get; }

    FrameworkTable FrameworkTable { get; }

    AgentTable AgentTable { get; }

    IOfferFacts Offers { get; }

    PendingStatuses PendingStatuses { get; }

    TargetFinder Targets { get; }

    /// <inheritdoc cref="Inheritance.OnVolumes"/>
    IReadOnlyList<ClusterTask> InheritedOnVolumes { get; }

    IJournalFacts Journal { get; }

    ActionHistory PastActions { get; }

    IFaultFacts Faults { get; }

    TaskStateOptions Ratios { get; }

    ISettingFacts SettingOverrides { get; }

    /// <summary>The resource shortage; null without one.</summary>
    Shortage? Shortage { get; }

    /// <inheritdoc cref="TaskChecks.MadeUnhealthy"/>
    IEnumerable<ClusterTask> MadeUnhealthy { get; }

    bool IsMadeUnhealthy(ClusterTask task);

    /// <summary>The maintenance window of an agent's machine; null if none is scheduled.</summary>
    Unavailability? FindWindow(Agent agent);

    /// <summary>Whether the mock itself reads a stream, in place of a scheduler.</summary>
    bool IsInternal(string streamId);

    /// <summary>Whether an action line would be accepted now. It is not run.</summary>
    bool WouldAccept(string line);

    /// <summary>Describes tasks so that another run can find them.</summary>
    IReadOnlyList<TaskIdentity> Identify(IEnumerable<ClusterTask> tasks);
}

/// <summary>What <see cref="LeaderElection"/> tells observers.</summary>
internal interface IMasterFacts
{
    bool HasLeader { get; }

    bool IsElectionBlocked { get; }

    bool IsRecovering { get; }

    bool IsAwaitingAgents { get; }

    Instant? GivesUpAt { get; }

    bool RefusesCallsOf(Framework framework);
}

/// <summary>What <see cref="OfferTable"/> and the allocator tell observers.</summary>
internal interface IOfferFacts
{
    /// <summary>The ids of the leading master; another object after a failover.</summary>
    IdGenerator Ids { get; }

    bool TryFind(OfferId id, [NotNullWhen(true)] out Offer? offer);

    /// <inheritdoc cref="Allocator.FreeOf"/>
    ResourceSet FreeOf(Agent agent);

    /// <inheritdoc cref="Allocator.FindCause"/>
    NoOfferCause? FindCause(RoleSubscription role, Agent agent);

    /// <param name="findRefusals">The last refused calls of a framework.</param>
    OfferReasons Explain(Func<Framework, IEnumerable<FrameworkRefusal>> findRefusals);
}

/// <summary>What <see cref="JournalWriter"/> tells observers.</summary>
internal interface IJournalFacts
{
    bool IsKept { get; }

    long Last { get; }

    /// <inheritdoc cref="TimerQueue.Cause"/>
    long CurrentCause { get; }

    TaskNames TaskNames { get; }

    JournalEntry? Find(long sequence);

    /// <summary>The entry that a command gets, even if no journal is kept.</summary>
    JournalEntry Describe(Command command);
}

/// <summary>What <see cref="FaultRules"/> tells observers.</summary>
internal interface IFaultFacts
{
    IReadOnlyList<FaultRule> Rules { get; }

    bool MayHitLaunches { get; }

    bool ShapesStreams { get; }

    /// <inheritdoc cref="StreamFaults.IsSilent"/>
    bool IsSilent(string? streamId);
}

/// <summary>What <see cref="SettingOverrides"/> tells observers.</summary>
internal interface ISettingFacts
{
    EmulationValues Active { get; }

    IReadOnlyList<ServiceDraws> ServiceDraws { get; }

    Timer? FindDraws(EmulationSetting ratio);
}
