using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Grading;

/// <summary>The traits of a <see cref="FlawedFramework"/>.</summary>
internal sealed record FrameworkTraits(Bug Bug = Bug.None, Purpose Purpose = Purpose.Service)
{
    public string Name { get; init; } = "flawed";

    /// <summary>Starts the framework's process.</summary>
    public Func<SimulatedRunner, FrameworkTraits, FrameworkStore, FlawedClient> Create
    { get; init; } = (master, traits, store) => new FlawedFramework(master, traits, store);

    /// <summary>A second framework, which its user starts by hand beside this one; null for none.
    /// </summary>
    public FrameworkTraits? Neighbour { get; init; }

    /// <summary>The name of the framework's tasks; null if each task has its own.</summary>
    public string? TaskName { get; init; }

    /// <summary>Makes a task's name from the name of its work item.</summary>
    public Func<string, string> NameOf { get; init; } = work => work;

    /// <summary>Makes a task's id from the name of its work item and the number of the
    /// launch.</summary>
    public Func<string, int, string> IdOf { get; init; } = (work, launch) => $"{work}.{launch}";

    /// <summary>Makes a task's command from the name of its work item; null for one command.
    /// </summary>
    public Func<string, string>? CommandOf { get; init; }

    /// <summary>The seconds before a retry, by the number of the work item's failures; null for a
    /// pause that grows while tasks crash at their start.</summary>
    public Func<int, double>? Backoff { get; init; }

    /// <summary>At which failure of a work item the framework gives it up.</summary>
    public int FailuresMax { get; init; } = int.MaxValue;

    /// <summary>At which of all its failures the framework forgets to retry.</summary>
    public int? ForgottenFailure { get; init; }

    /// <summary>Says of each failure whether the framework forgets to retry.</summary>
    public Func<TaskStatusInfo, bool> Forgets { get; init; } = _ => false;

    /// <summary>Where the framework writes what it has done wrong; null for nowhere.</summary>
    public List<string>? Account { get; init; }

    public Design Design { get; init; }

    public JobHabits Habits { get; init; } = new();

    /// <summary>The only work item to which the test framework's task design and unhandled message
    /// apply; null for all.</summary>
    public string? OddWork { get; init; }

    /// <summary>The one work item whose task the framework never replaces; null for none.</summary>
    public string? ForgottenWork { get; init; }

    /// <summary>When the framework's user adds a further service; null for never.</summary>
    public (double At, string Work)? Deploys { get; init; }

    /// <summary>The work that the framework adds at its n-th failed task; null for none.</summary>
    public Func<int, string>? AddsAtFailure { get; init; }

    /// <summary>The work whose task the framework also kills when it finds its first stray; null
    /// for none.</summary>
    public string? KillsBesideStray { get; init; }

    /// <summary>Whether the framework launches its last work item first.</summary>
    public bool StartsBackwards { get; init; }

    /// <summary>Draws the one offer of each event that the framework uses; null if it uses all.
    /// </summary>
    public Random? Placement { get; init; }

    /// <summary>The one message that the framework does not handle; null for none.</summary>
    public Gap? Gap { get; init; }

    /// <summary>Whether the framework has the TASK_KILLING_STATE capability, and answers inverse
    /// offers.</summary>
    public bool HasExtras { get; init; }

    /// <summary>Whether the framework suppresses offers while it needs none.</summary>
    public bool Suppresses { get; init; }

    /// <summary>How many unneeded offers the framework neither keeps nor declines.</summary>
    public int ForgottenOffers { get; init; }

    /// <summary>Whether the framework's calls carry the id of its first stream.</summary>
    public bool KeepsFirstStreamId { get; init; }

    /// <summary>Seconds after which the framework kills a task, and runs the work again.</summary>
    public double TimeLimit { get; init; } = double.MaxValue;

    /// <summary>Whether the framework exits when its stream ends.</summary>
    public bool NeedsSupervisor { get; init; }

    /// <summary>The problem that makes the framework exit, and at which occurrence; null for
    /// none.</summary>
    public (Mishap Mishap, int Time)? DiesAt { get; init; }

    /// <summary>Whether the framework exits if another copy of it runs.</summary>
    public bool HasFixedPort { get; init; }

    /// <summary>State that all copies of the framework share; null if each mock gives its copy a
    /// folder.</summary>
    public FrameworkStore? SharedStore { get; init; }

    /// <summary>The finished work of a job, kept outside its folder until the job ends.</summary>
    public HashSet<string>? Checkpoint { get; init; }

    /// <summary>The <c>grade</c> check before which resetting the framework's state fails; null for
    /// none.</summary>
    public string? ResetFailsAt { get; init; }

    /// <summary>The seconds by which <see cref="Bug.RelaunchesLate"/> delays a relaunch.</summary>
    public double Lateness { get; init; } = 40;

    /// <summary>Seconds between the framework's initial task launches.</summary>
    public double Ramp { get; init; }

    public bool IsPartitionAware { get; init; } = true;

    /// <summary>Whether the framework acts as if the user had started it, so that the mock does not
    /// know its process.</summary>
    public bool IsByHand { get; init; }

    /// <summary>Whether the server finds the process behind a SUBSCRIBE, as on Linux.</summary>
    public bool IsProcessVisible { get; init; }

    /// <summary>What the mock finds in place of the framework's process; null for nothing.
    /// </summary>
    public ClientProcess? Relay { get; init; }

    /// <summary>How long the framework gets no CPU time after the first action.</summary>
    public TimeSpan StarvedFor { get; init; }

    /// <summary>A time after the first action in which the framework or the mock stands still; null
    /// for none.</summary>
    public Stall? Stall { get; init; }

    /// <summary>Whether the framework does nothing more once it has subscribed again.</summary>
    public bool HangsWhenBack { get; init; }

    /// <summary>Seconds from each start of the framework's process to its SUBSCRIBE.</summary>
    public double Boot { get; init; }

    /// <summary>Seconds from the end of the framework's stream to its next SUBSCRIBE.</summary>
    public double ReconnectPause { get; init; } = 0.5;

    /// <summary>Seconds for which a restarted framework waits for its previous process's lease to
    /// expire.</summary>
    public double Lease { get; init; }

    /// <summary>Seconds from the first subscription of a process to its first launch.</summary>
    public double WarmUp { get; init; }

    /// <summary>Seconds for which the framework waits for an unreachable task.</summary>
    public double Patience { get; init; }

    /// <summary>Seconds from one rolling update to the next.</summary>
    public double UpdateEvery { get; init; } = double.MaxValue;

    /// <summary>Seconds for which a new task of a rolling update runs beside the old one.</summary>
    public double Overlap { get; init; } = 2;

    /// <summary>Whether a rolling update kills its new task, and not the old one.</summary>
    public bool WithdrawsUpdates { get; init; }

    /// <summary>Seconds after which the framework closes a healthy stream.</summary>
    public double StreamLife { get; init; } = double.MaxValue;

    /// <summary>Whether the framework sends a KILL for a task that has failed.</summary>
    public bool KillsFailedTask { get; init; }

    /// <summary>A fake for the health probe of <c>--probe</c>; null for none. It returns null to
    /// simulate a hanging probe.</summary>
    public Func<SimulatedRunner, ProbeState?>? Probe { get; init; }

    public double WaitAtStart(FrameworkStore store) => store.Id is null ? Boot : Boot + Lease;
}

/// <param name="IsOfMock">Whether the mock stands still, and not the framework.</param>
/// <param name="After">Seconds from the first action to the stall.</param>
/// <param name="Lasts">The stall's seconds.</param>
internal sealed record Stall(bool IsOfMock, double After, double Lasts);

/// <summary>Problems that every HTTP client runs into.</summary>
public enum Mishap
{
    Redirect,
    RefusedSubscribe,
    RefusedCall,
    CutRecord,
    Silence,
}

/// <summary>The bugs that can be switched on in <see cref="FlawedFramework"/>; each is a few lines
/// of it or its base class.</summary>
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
    DropsIdAtAnyError,
    StaysWithRedirectTarget,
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
    IgnoresRescind,
    MovesToEmptyVolume,
    LeaksReservations,
    KillsTasksWhenSubscribed,
    DropsIdAtSilence,
    ExitsAfterItsReturn,
    CrashesAtUnknown,
    LeavesAfterReplacing,
    CrashesAtExecutorFailure,
    TearsDownAtSigterm,
    IgnoresOfferSize,

    // These bugs show only with tasks that come and go, or with several instances of one task.
    DropsFailedWork,
    ReplacesWithOtherApp,

    // These bugs show only with two simultaneous failures, or a crash at a particular moment.
    SavesLaunchAfterAccept,
    TrustsSavedLaunch,
    AcknowledgesBeforeSaving,
    ReconcilesOnlyImplicitly,
    ReconcilesOnlyExplicitly,
    DropsKillsAtReconnect,
    CancelsWaitingWorkAtDisconnect,
    LosesLaunchTimerAtReconnect,
    StopsLaunchingAfterReconnect,
    RemembersOneFailure,
    DropsIdAtBadRequest,
    HangsAtUnauthorized,

    // More bugs that need a coincidence, written by a language model that did not know the checks
    // of grade.
    SavesIdAtFirstUpdate,
    SavesOnlyLaunchedWork,
    SparesTaskWithoutReplacement,
    KillsOnlyWhatItRemembers,
    TakesReconciledTaskAsAlive,
    AsksOnlyOnce,
    CrashesAtEndOfUnknownTask,
    DropsIdAtBrokenHandshake,
    DropsRepeatedUpdates,
    CountsRepeatedFinish,

    // A second set of model-written bugs, written after the checks had been extended for the first.
    SavesOnlyItsFirstId,
    DropsIdWhenRefusedAtStart,
    HasNoHandshakeTimeout,
    RefusesStoreWithOpenLaunch,
    WaitsForEndedTaskToReconcile,
    StaysSuppressedAfterLostRevive,
    LosesGraceTimerAtRestart,
    TakesUnreachableTaskAsKilled,
    ClearsStoreBeforeTeardown,
    CountsJobsFromSavedWork,

    // A third set of model-written bugs.
    ExpungesUnknownTasks,
    OrdersUpdatesByTimestamp,
    CrashesAtSubscribeWithWaitingWork,
    TruncatesIdBeforeSubscribing,
    PinsRetryToItsAgent,
    SkipsRelaunchDuringRecovery,
    CrashesAtFailedAcknowledge,
    AdoptsUnknownTaskByName,
    LosesBackoffTimerAtRestart,
    RerunsJobFinishedWhileAway,
}

/// <summary>The state that outlives the framework's process.</summary>
internal sealed class FrameworkStore
{
    public FrameworkId? Id { get; set; }

    public bool HasWork { get; set; }

    public SavedWork Saved { get; set; } = new([], 0, 0);
}

/// <summary>The test framework's saved state: its work slots, and its counts of jobs and
/// launches.</summary>
internal sealed record SavedWork(IReadOnlyList<WorkSlot> Slots, int Jobs, int Launches)
{
    /// <summary>Whether a launch was begun, and nothing has been saved since.</summary>
    public bool HasOpenLaunch { get; init; }
}

/// <summary>One work item of the test framework, and the task that currently runs it. Times are
/// seconds.</summary>
internal sealed record WorkSlot(string Name)
{
    public TaskId? Task { get; set; }

    /// <summary>Whether an update for the slot's task has arrived.</summary>
    public bool IsConfirmed { get; set; }

    /// <summary>Whether a task has run on the slot's volume, which may still exist.</summary>
    public bool HasData { get; set; }

    /// <summary>Whether the agent with the slot's volume is gone for good.</summary>
    public bool HasLostVolume { get; set; }

    /// <summary>The id of the slot's last task, if that task has finished or was lost.</summary>
    public TaskId? EndedId { get; set; }

    /// <summary>The id of the slot's task that was last reported unreachable, until that task is
    /// back.</summary>
    public TaskId? UnreachableId { get; set; }

    /// <summary>The RESERVE whose status the slot waits for; null for none.</summary>
    public OperationId? Operation { get; set; }

    public bool IsReserved { get; set; }

    public AgentId? Agent { get; set; }

    public double LaunchedAt { get; set; }

    public double Pause { get; set; }

    public int Failures { get; set; }

    /// <summary>Without a task, when to launch; with a task, when to reconcile it.</summary>
    public double Due { get; set; }

    /// <summary>When the task's unanswered reconciliation was requested; null after an
    /// answer.</summary>
    public double? AskedAt { get; set; }

    /// <summary>Restores a saved work slot without its timers, which do not survive a restart of
    /// the framework.</summary>
    public static WorkSlot Restore(WorkSlot saved) => saved with { Due = 0, AskedAt = null };
}
