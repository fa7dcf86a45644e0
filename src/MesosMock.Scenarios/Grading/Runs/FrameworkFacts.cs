using MesosMock.Protocol.V1;
using Finding = MesosMock.Observing.Lint.Finding;

namespace MesosMock.Scenarios.Grading;

/// <summary>The facts that <c>grade</c> has learned about a framework before injecting any
/// fault.</summary>
/// <param name="Kind">The kind of framework.</param>
/// <param name="How">How the kind was determined.</param>
internal sealed record FrameworkFacts(FrameworkKind Kind, string How)
{
    // A framework's own wait below this is ignored, since the default time limits already allow for
    // it.
    private static readonly TimeSpan LongWaitMin = TimeSpan.FromSeconds(10);

    /// <summary>The typical framework for which <c>--show</c> writes a check: all steps apply to
    /// it.</summary>
    public static FrameworkFacts Typical { get; } = new(FrameworkKind.Service, "")
    {
        Seen = new SeenFramework(
            new FrameworkInfo
            {
                Name = "",
                User = "",
                Capabilities = [new() { Type = FrameworkInfoCapabilityType.PartitionAware }],
            },
            Replicas: 3,
            Naming: null)
        {
            HasProcess = true,
            HasSpareAgent = true,
        },
        SurvivesRestart = true,
    };

    /// <summary>Placeholder facts for a <c>grade</c> run that was interrupted before it learned
    /// about the framework.</summary>
    public static FrameworkFacts Unknown { get; } =
        new(FrameworkKind.Service, "") { AbortReason = "interrupted" };

    /// <summary>The framework as seen at the end of the fault-free baseline check.</summary>
    public SeenFramework Seen { get; init; } = SeenFramework.None;

    /// <summary>Whether the framework runs tasks only after the command of <c>--work</c>.</summary>
    public bool NeedsWork { get; init; }

    /// <summary>How long a batch framework takes without faults, from its first running task.
    /// </summary>
    public TimeSpan JobTime { get; init; }

    /// <summary>Whether a batch framework launches further tasks after its first has ended.
    /// </summary>
    public bool HasWaves { get; init; }

    /// <summary>Why no check can run; null if checks can run.</summary>
    public string? AbortReason { get; init; }

    /// <summary>The lint rules that the framework breaks without any fault, with their
    /// severities.</summary>
    public IReadOnlyDictionary<string, Severity> BaselineRules { get; init; } =
        new Dictionary<string, Severity>();

    /// <summary>The types of the calls that the framework made without any fault.</summary>
    public IReadOnlyList<string> Calls { get; init; } = [];

    /// <summary>False once the framework has not replaced a failed task.</summary>
    public bool ReplacesTasks { get; init; } = true;

    /// <summary>Whether it has not retried a failed job, which may be its design.</summary>
    public bool MaySkipRetries { get; init; }

    /// <summary>A job that ran twice without any failure, although the user has stated that none
    /// does; null for none.</summary>
    public Problem? ForbiddenRepeat { get; init; }

    public bool IsOfJobs => Kind is FrameworkKind.Queue or FrameworkKind.Batch;

    /// <summary>Whether the framework has tasks, and surely still runs after some steps of a check,
    /// unlike a batch framework.</summary>
    public bool OutlastsSteps => Kind is FrameworkKind.Service or FrameworkKind.Queue;

    /// <summary>Whether the framework is known to survive a restart of its process.</summary>
    public bool SurvivesRestart { get; init; }

    /// <summary>Whether the framework is known to kill healthy tasks without any fault, as a cron
    /// with a time limit does.</summary>
    public bool HasTimeLimit { get; init; }

    /// <summary>How long a rolling update may keep the framework from being steady.</summary>
    public TimeSpan RolloutTime { get; init; }

    /// <summary>Tasks restarted for each failure, including the failed task; null until that is
    /// stated or learned.</summary>
    public int? KnownGangSize { get; init; }

    /// <summary>Whether it is only seen to be a gang, which may also be a bug.</summary>
    public bool IsGangAsked { get; init; }

    public int GangSize => KnownGangSize ?? 1;

    public bool IsGang => GangSize > 1;

    /// <summary>How often the framework has resubscribed, or killed a new copy of a healthy task,
    /// while nothing was broken.</summary>
    public int Flaps { get; init; }

    /// <summary>How long a new process takes to subscribe, as when it waits for a lease; zero if
    /// it is quick.</summary>
    public TimeSpan SubscribeTime { get; init; }

    /// <summary>How long a new process takes from subscribing to its first task; zero if it is
    /// quick.</summary>
    public TimeSpan FirstTaskTime { get; init; }

    /// <inheritdoc cref="GradePlan.HasStatePerMock"/>
    public bool HasStatePerMock { get; init; }

    /// <summary>Whether a batch framework is known to skip work that it already did on another
    /// mock.</summary>
    public bool SharesCheckpoint { get; init; }

    /// <summary>The category of task that a check should target; null for any.</summary>
    public TaskSort? Victim { get; init; }

    /// <summary>
    /// Whether the framework must replace a task that finishes. With several task categories, or in
    /// a pod, the task may be a job that only the mock keeps running.
    /// </summary>
    public bool MustReplaceFinished => Seen.HasStatedHealth || Seen.Sorts is [{ IsInPod: false }];

    public bool HasProcess => Seen.HasProcess;

    public bool IsPartitionAware => Seen.Info is { } info && info.Capabilities.Any(
        capability => capability.Type == FrameworkInfoCapabilityType.PartitionAware);

    /// <summary>A description of the framework, such as <c>a service: keeps 6 tasks
    /// running</c>.</summary>
    public string Text => Kind switch
    {
        _ when ReferenceEquals(this, Unknown) => "not yet known",
        _ when AbortReason is not null => "never steady",
        FrameworkKind.Queue => "a queue: its tasks come and go",
        FrameworkKind.Service when Seen.HasStatedHealth => "a service",
        FrameworkKind.Service =>
            $"a service: keeps {Counts.Of(Seen.Replicas ?? 0, "task")} running",
        FrameworkKind.Batch => DescribeJob(),
        _ => "idle: runs no task",
    };

    public static Dictionary<string, Severity> WorstSeverityByRule(IEnumerable<Finding> findings) =>
        findings
            .GroupBy(finding => finding.Rule, finding => finding.Severity)
            .ToDictionary(severities => severities.Key, severities => severities.Max());

    /// <summary>A measured wait in whole seconds; zero if it is too short to matter.</summary>
    public static TimeSpan KeepIfLong(TimeSpan wait) =>
        wait < LongWaitMin ? TimeSpan.Zero : Durations.RoundUpToSeconds(wait);

    public FrameworkFacts With(FrameworkDesign stated)
    {
        var facts = this with { KnownGangSize = stated.GangSize };
        return stated.ReplacesHealthyTasks is true ? facts.ReplacingHealthyTasks(stated) : facts;
    }

    public FrameworkFacts ReplacingHealthyTasks(FrameworkDesign stated) => this with
    {
        HasTimeLimit = true,
        RolloutTime = (stated.Timeout ?? Steadiness.RecoveryTimeout) / 2,
    };

    /// <summary>Adds the learned facts to the framework design that the user stated.</summary>
    public FrameworkDesign AddTo(FrameworkDesign stated)
    {
        var hasReplicas = Kind == FrameworkKind.Service
            && Seen is { HasStatedHealth: false, Replicas: > 0 };
        return stated with
        {
            Kind = Kind,
            Replicas = hasReplicas ? Seen.Replicas : stated.Replicas,
            GangSize = IsGangAsked ? stated.GangSize : KnownGangSize,
            ReplacesHealthyTasks = HasTimeLimit ? true : stated.ReplacesHealthyTasks,
        };
    }

    /// <summary>Adds what a single-failure check has shown of the framework's design, such as how
    /// many tasks it restarts when one fails.</summary>
    public FrameworkFacts LearnDesign(CheckResult result)
    {
        if ((result.FirstSort ?? result) is not { HasRecovered: true, Played: { } played })
        {
            return this;
        }

        if (result.Check == CheckCatalogue.TaskFailed && KnownGangSize is null)
        {
            var failedAt = played.Timeline.FirstFailure?.At;
            var killed = played.Timeline.Lanes
                .Count(lane => lane.GotKillWhileLive && lane.Stretches[0].From <= failedAt);

            // The other tasks of a pod are killed anyway, so with pods it takes more kills to infer
            // gang scheduling.
            var killedMin = Seen.HasPods ? Math.Max(1, (Seen.Replicas ?? 0) - 1) : 1;
            return this with
            {
                KnownGangSize = killed >= killedMin ? killed + 1 : 1,
                IsGangAsked = result is { IsAsked: true, HasReplacedHealthyTask: true },
            };
        }

        if (result.Check == CheckCatalogue.Restart)
        {
            var wait = played.Steps.First(step => step.Step.AwaitedEvent == "SUBSCRIBED").Duration;
            return this with { SubscribeTime = Durations.Max(SubscribeTime, KeepIfLong(wait)) };
        }

        return this;
    }

    /// <summary>Why a check does not apply; null if it does, or if only trying can tell.</summary>
    public string? FindUnmetNeed(Needs needs) => needs switch
    {
        Needs.Nothing => null,
        _ when Kind == FrameworkKind.Idle && NeedsWork =>
            "it ran no task, though it got work; --config can give it the agents that it needs",
        _ when Kind == FrameworkKind.Idle =>
            "it ran no task; --work can give it some, and --config the agents that it needs",
        _ when needs.HasFlag(Needs.Service) && Kind != FrameworkKind.Service =>
            "a job that finishes is no failure",
        Needs.Restart or Needs.Signals or Needs.Sigterm when !HasProcess =>
            "its process was not started by mesosmock",
        Needs.Executor when !Seen.HasCustomExecutors => "it has no custom executor",
        Needs.Operations when !Seen.HasOperations => "it asks for the status of no operation",
        Needs.Start or Needs.Operations when NeedsWork => "it launches nothing at its start",
        Needs.Signals when OperatingSystem.IsWindows() => "Windows cannot suspend a process",
        Needs.Sigterm when OperatingSystem.IsWindows() => "Windows has no SIGTERM",
        Needs.Restart or Needs.Sigterm when !HasFailoverTimeout() => "its failover_timeout is 0",
        _ => null,
    };

    private bool HasFailoverTimeout() => Seen.Info is { FailoverTimeout: > 0 };

    private string DescribeJob()
    {
        var tasks = Counts.Of(Seen.Job.Finished.Count, "task");
        var end = Seen.Job.ExitCode is { } code ? $"exits with {code}" : "stays";
        return $"a batch framework: finishes {tasks} in {Watch.Text(JobTime)} and {end}";
    }
}
