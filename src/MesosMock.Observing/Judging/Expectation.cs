namespace MesosMock.Observing.Judging;

/// <summary>What the mock expects of a framework. <see cref="Of"/> is the only place that guesses
/// its kind, for stories, waits, checks, replays and exports alike.</summary>
internal sealed record Expectation
{
    private Expectation(FrameworkDesign stated, SeenWork seen)
    {
        Stated = stated;
        Seen = seen;
    }

    public FrameworkDesign Stated { get; }

    public SeenWork Seen { get; }

    public FrameworkKind Kind { get; private init; }

    /// <summary>Whether the user has stated the kind, or a number of replicas.</summary>
    public bool IsKindStated { get; private init; }

    /// <summary>Whether the kind is stated or implied, or an earlier run has found it. Otherwise it
    /// follows the tasks.</summary>
    public bool IsKindKnown { get; private init; }

    /// <summary>How many services the framework keeps running; 0 for other kinds.</summary>
    public int Services => Kind == FrameworkKind.Service ? Stated.Replicas ?? Seen.Services : 0;

    public TimeSpan Timeout => Stated.Timeout ?? Steadiness.RecoveryTimeout;

    public bool IsOfJobs => Kind is FrameworkKind.Batch or FrameworkKind.Queue;

    /// <summary>Whether even a task that the mock keeps running is a job.</summary>
    public bool AreAllTasksJobs => IsOfJobs && (IsKindKnown || Seen.IsFollowedByOtherWork);

    /// <summary>Whether jobs are expected, although the mock lets no task finish.</summary>
    public bool LacksRunTime => AreAllTasksJobs && Seen.CannotEnd;

    /// <summary>Whether tasks with a run time may be services all the same. They are if the user
    /// has stated replicas, and may be until one of them finishes.</summary>
    public bool MayTakeJobsAsServices => !AreAllTasksJobs
        && (Stated.Replicas is not null
            || !(Seen.HasFinishedJob || IsHealthStated || Stated.SpeaksOfJobs()
                || Stated.HasAppOfJobs()));

    /// <summary>Whether the framework may leave or exit with 0 once its work is done. No run can
    /// show that a queue will never end, so only a stated one must stay.</summary>
    public bool MayFinish =>
        Kind == FrameworkKind.Batch || (!IsKindStated && Kind != FrameworkKind.Service);

    public bool IsHealthStated => Stated.Healthy is not null || Seen.IsProbed;

    public static Expectation Of(FrameworkDesign stated, SeenWork seen)
    {
        var kind = stated.Kind ?? (stated.Replicas is null ? null : FrameworkKind.Service);
        var implied = FindImpliedKind(stated, seen);
        return new(stated, seen)
        {
            Kind = kind ?? implied ?? GuessKind(seen),
            IsKindStated = kind is not null,
            IsKindKnown = (kind ?? implied) is not null,
        };
    }

    /// <summary>The same expectation with the kind that an earlier run has found.</summary>
    public Expectation Inheriting(FrameworkKind kind) =>
        this with { Kind = kind, IsKindKnown = true };

    /// <summary>The table <c>[framework]</c> with which another run expects the same.</summary>
    public FrameworkDesign ToDesign()
    {
        var design = Stated.WithTimeout(Timeout);
        if (Kind == FrameworkKind.Queue && !IsKindStated && FindImpliedKind(Stated, Seen) == Kind)
        {
            return design;
        }

        // The kind batch would explain a flow of jobs that stops.
        if (Kind == FrameworkKind.Batch && !IsKindKnown && !AreAllTasksJobs && Seen.HasFlow)
        {
            return design;
        }

        if (IsOfJobs)
        {
            return design with { Kind = MayFinish ? FrameworkKind.Batch : FrameworkKind.Queue };
        }

        // A condition replaces the guessed count, also if it was stated after the failure.
        var isCountExpected =
            Services > 0 && !Seen.MayGrow && Stated.Healthy is null && !Stated.CountsAnApp();
        return isCountExpected ? design with { Replicas = Services } : design;
    }

    /// <summary>A user who states <c>retries_jobs</c> means all tasks, unless a task rule makes
    /// only some of them jobs. That key does not say whether the work ends.</summary>
    private static FrameworkKind? FindImpliedKind(FrameworkDesign stated, SeenWork seen)
    {
        if (!stated.SpeaksOfJobs() || seen.HasJobRule)
        {
            return null;
        }

        return seen.End == WorkEnd.Reached ? FrameworkKind.Batch : FrameworkKind.Queue;
    }

    private static FrameworkKind GuessKind(SeenWork seen)
    {
        if (seen.End == WorkEnd.Reached)
        {
            return FrameworkKind.Batch;
        }

        if (seen.HasOnlyJobs || seen.IsFollowedByOtherWork || seen.KeepsNoTasks)
        {
            return seen.End == WorkEnd.NotReached ? FrameworkKind.Queue : FrameworkKind.Batch;
        }

        return seen.Services > 0 ? FrameworkKind.Service : FrameworkKind.Idle;
    }
}

/// <summary>What a run has shown of a framework's work. It holds facts, and no guess.</summary>
/// <param name="Running">How many services ran before the failure, or else how many jobs.</param>
/// <param name="Services">How many services the framework keeps running.</param>
/// <param name="MayGrow">Whether it may not have launched all of them yet.</param>
/// <param name="HasOnlyJobs">Whether it has jobs, and no service.</param>
/// <param name="StartTime">The real time from its subscription to its last new service.</param>
internal sealed record SeenWork(
    int Running, int Services, bool MayGrow, bool HasOnlyJobs, TimeSpan StartTime)
{
    public static SeenWork None { get; } =
        new(Running: 0, Services: 0, MayGrow: false, HasOnlyJobs: false, TimeSpan.Zero);

    /// <summary>Whether it may have been amid its start. <see cref="MayGrow"/> also holds if its
    /// number of tasks has changed later.</summary>
    public bool IsStarting { get; init; }

    public WorkEnd End { get; init; }

    public bool HasFinishedJob { get; init; }

    /// <inheritdoc cref="JobFlow.HasFlowed"/>
    public bool HasFlow { get; init; }

    /// <inheritdoc cref="FinishedWork.IsFollowedByOtherWork"/>
    public bool IsFollowedByOtherWork { get; init; }

    /// <summary>Whether its tasks have never stayed the same, although none could finish.</summary>
    public bool KeepsNoTasks { get; init; }

    public bool HasAppOnEachAgent { get; init; }

    /// <inheritdoc cref="ClusterOptions.HasJobRule"/>
    public bool HasJobRule { get; init; }

    /// <inheritdoc cref="RunTimes.KeepsAllRunning"/>
    public bool CannotEnd { get; init; }

    public bool IsProbed { get; init; }

    /// <summary>What a cluster's options show before any task.</summary>
    public static SeenWork Of(ClusterOptions options) => None with
    {
        HasJobRule = options.HasJobRule,
        CannotEnd = RunTimes.KeepsAllRunning(options),
    };
}

/// <summary>Whether a framework's work has come to an end.</summary>
internal enum WorkEnd
{
    /// <summary>Nobody has waited for an end.</summary>
    Unknown,
    Reached,
    NotReached,
}
