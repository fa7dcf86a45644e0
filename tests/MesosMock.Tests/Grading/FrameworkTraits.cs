using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Grading;

/// <summary>What a <see cref="FlawedFramework"/> is like.</summary>
internal sealed record FrameworkTraits(Bug Bug = Bug.None, Purpose Purpose = Purpose.Service)
{
    public string Name { get; init; } = "flawed";

    /// <summary>The name of its tasks; null if each has its own.</summary>
    public string? TaskName { get; init; }

    /// <summary>Whether the ids of its tasks say nothing about their work.</summary>
    public bool HasSerialIds { get; init; }

    /// <summary>The seconds of <see cref="Bug.RelaunchesLate"/>.</summary>
    public double Lateness { get; init; } = 40;

    /// <summary>Seconds from one piece of work to the next at its start.</summary>
    public double Ramp { get; init; }

    /// <summary>The jobs that are done, on disk until all are; null if it keeps none.</summary>
    public HashSet<string>? Checkpoint { get; init; }

    public bool IsPartitionAware { get; init; } = true;

    /// <summary>Whether the mock does not know its process.</summary>
    public bool IsByHand { get; init; }
}

/// <summary>What the framework does with three tasks at a time.</summary>
public enum Purpose
{
    Service,

    /// <summary>Six jobs, and then it exits.</summary>
    Batch,

    /// <summary>Jobs without an end.</summary>
    Queue,

    /// <summary>Six jobs when it is asked to, and then it stays.</summary>
    OnDemand,

    /// <summary>Nobody ever asks it.</summary>
    Idle,
}

/// <summary>Each is one line of <see cref="FlawedFramework"/>.</summary>
public enum Bug
{
    None,
    NeverAcknowledges,
    ReusesTaskIds,
    RelaunchesLate,
    NeverForgetsFailures,
    CrashesAtFinish,
    CrashesAtSecondEnd,
    ExitsSoonAfterItsStream,
    NeverReconciles,
    NeverResubscribes,
    RelaunchesWhenSubscribed,
    HasNoFailoverTimeout,
    QuitsAtThirdBreak,
    IgnoresHeartbeats,
    QuitsAtForbidden,
    ReplacesWhatIsUnanswered,
    QuitsAtFifthRefusal,
    ResubscribesWithoutPause,
    ForgetsItsId,
    FightsForItsId,
    InsistsOnRemovedId,
    KeepsReplacedTasks,
    WaitsForUnreachable,
    IgnoresGoneByOperator,
    IgnoresLossByRestart,
    StaysOnItsAgent,
    IgnoresKilled,
    RelaunchesWithoutPause,
    HammersOneAgent,
    IgnoresFailed,
    GivesUpAtFailure,
    IgnoresLost,
    HasNoLaunchTimeout,
    KillsOnlyOnce,
    CountsEachFailedUpdate,
    IgnoresOldUpdates,
    NeedsOptionalFields,
    CrashesAtUpdateAfterEnd,
    OverflowsItsQueue,
    ChokesOnUnknown,
    ChokesOnSplitRecords,
    IgnoresDropped,
    DropsWorkWithoutOffers,
    HoldsOffers,
    RepeatsLaunchBlindly,
}

/// <summary>What outlives the framework's process.</summary>
internal sealed class FrameworkStore
{
    public FrameworkId? Id { get; set; }

    public List<WorkSlot> Slots { get; } = [];

    public int Jobs { get; set; }

    public int Launches { get; set; }
}

/// <summary>A piece of work, and the launch that stands for it now. Times are seconds.</summary>
internal sealed class WorkSlot(string name)
{
    public string Name => name;

    public TaskId? Task { get; set; }

    /// <summary>The id of its last task, if that has finished or was lost.</summary>
    public TaskId? EndedId { get; set; }

    public AgentId? Agent { get; set; }

    public double LaunchedAt { get; set; }

    public double Pause { get; set; }

    /// <summary>Without a task, when to launch; with one, when to ask for it.</summary>
    public double Due { get; set; }

    /// <summary>When it was asked for without an answer; null after one.</summary>
    public double? AskedAt { get; set; }
}
