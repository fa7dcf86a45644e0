using MesosMock.Protocol;

namespace MesosMock.Simulation.Configuration;

/// <summary>What the user has stated about the framework under test: the table
/// <c>[framework]</c>. Null means that a key is not stated. Only observers read it.</summary>
internal sealed record FrameworkDesign
{
    public const string Table = "framework";
    public const string HealthyKey = "healthy";
    public const string KindKey = "kind";
    public const string ReplicasKey = "replicas";
    public const string GangSizeKey = "gang_size";
    public const string ReplacesHealthyTasksKey = "replaces_healthy_tasks";
    public const string RetriesJobsKey = "retries_jobs";
    public const string RepeatsJobsKey = "repeats_jobs";
    public const string UnreachableWaitKey = "unreachable_wait";
    public const string CalmTimeKey = "calm_time";
    public const string TimeoutKey = "timeout";
    public const string HealthyAllowed = "a condition such as \"count(task(state=RUNNING)) >= 3\"";
    public const int CountMax = 1_000_000;

    /// <summary>The value of a key that leaves the matter to the mock.</summary>
    public const string Unstated = "auto";

    /// <summary>The value of <c>timeout</c> that turns the time limits off.</summary>
    public const string Never = "never";

    public static readonly TimeSpan CalmTimeDefault = TimeSpan.FromSeconds(5);
    public static readonly TimeSpan CalmTimeMin = TimeSpan.FromMilliseconds(100);
    public static readonly TimeSpan CalmTimeMax = TimeSpan.FromMinutes(2);
    public static readonly TimeSpan TimeoutMin = TimeSpan.FromSeconds(4);
    public static readonly TimeSpan TimeoutMax = TimeSpan.FromHours(1);

    /// <summary>A wait expression that is true when the framework is healthy. It replaces the
    /// comparison of the tasks before and after a failure.</summary>
    public string? Healthy { get; init; }

    public FrameworkKind? Kind { get; init; }

    /// <summary>How many tasks a service keeps running.</summary>
    public int? Replicas { get; init; }

    /// <summary>How many tasks the framework restarts when one fails, including the failed
    /// task.</summary>
    public int? GangSize { get; init; }

    /// <summary>Whether the framework kills running tasks, or launches their work again, without
    /// any failure.</summary>
    public bool? ReplacesHealthyTasks { get; init; }

    /// <summary>Whether the framework relaunches a job that has failed or was lost.</summary>
    public bool? RetriesJobs { get; init; }

    /// <summary>Whether the framework runs a job again after that has finished.</summary>
    public bool? RepeatsJobs { get; init; }

    /// <summary>How long the framework waits before it replaces an unreachable task.</summary>
    public TimeSpan? UnreachableWait { get; init; }

    /// <summary>How long the framework must stay healthy to count as recovered.</summary>
    public TimeSpan CalmTime { get; init; } = CalmTimeDefault;

    /// <summary>How long the framework may take to recover, excluding the time for which it must
    /// then stay healthy. It is also null with <see cref="HasNoTimeLimit"/>, so that whatever must
    /// end uses its default.</summary>
    public TimeSpan? Timeout { get; init; }

    /// <summary>Whether <c>timeout</c> is <c>never</c>.</summary>
    public bool HasNoTimeLimit { get; init; }

    /// <summary>What is stated about single apps, with one entry for each, by name.</summary>
    public Repeated<AppStatement> Apps { get; init; }

    /// <summary>The values of <c>timeout</c>, in the form of <see cref="WithTimeout"/>.</summary>
    public static TextType<TimeSpan> TimeoutType => field ??= TextTypes
        .DurationBetween(TimeoutMin, TimeoutMax)
        .Or(Never, limit => (TimeSpan?)limit)
        .To(limit => limit ?? TimeSpan.MaxValue);

    public static string FormatTimeout(TimeSpan limit) =>
        limit == TimeSpan.MaxValue ? Never : DurationText.Format(limit);

    /// <summary>The value of <c>timeout</c>, in the form of <see cref="WithTimeout"/>.</summary>
    public TimeSpan? FindStatedTimeout() => HasNoTimeLimit ? TimeSpan.MaxValue : Timeout;

    /// <param name="limit">Null for unstated, and the longest time for <c>never</c>.</param>
    public FrameworkDesign WithTimeout(TimeSpan? limit) => limit == TimeSpan.MaxValue
        ? this with { Timeout = null, HasNoTimeLimit = true }
        : this with { Timeout = limit, HasNoTimeLimit = false };

    /// <summary>The same for a test, which must end.</summary>
    public FrameworkDesign WithTimeLimit() => this with { HasNoTimeLimit = false };

    /// <summary>Whether the framework's healthy state must be learned by observation, because none
    /// is configured.</summary>
    public bool NeedsLearning() => Healthy is null && Replicas is null;

    /// <summary>All that is stated about an app: its own keys, else those for all apps.</summary>
    public AppDesign Of(string app) => OfOnly(app).Over(new()
    {
        GangSize = GangSize,
        ReplacesHealthyTasks = ReplacesHealthyTasks,
        UnreachableWait = UnreachableWait,
        RetriesJobs = RetriesJobs,
        RepeatsJobs = RepeatsJobs,
    });

    /// <summary>Whether the keys of a statement hold for its app.</summary>
    public bool Includes(AppStatement statement) =>
        statement.Keys.Over(Of(statement.App)) == Of(statement.App);

    /// <summary>The same with a further statement, whose keys replace earlier ones.</summary>
    public FrameworkDesign With(AppStatement statement) =>
        WithApp(statement.App, statement.Keys.Over);

    /// <summary>The same with a change of the keys of one app.</summary>
    public FrameworkDesign WithApp(string app, Func<AppDesign, AppDesign> change)
    {
        var all = Apps.Where(one => one.App != app).Append(new(app, change(Find(app))));
        var stated = all.Where(one => one.Keys != AppDesign.None);

        // In a fixed order, the same statements make equal designs.
        return this with { Apps = [.. stated.OrderBy(one => one.App, StringComparer.Ordinal)] };
    }

    /// <summary>Whether an app has <c>replicas</c>, which a count of all tasks may contradict.
    /// </summary>
    public bool CountsAnApp() => Apps.Any(one => one.Keys.Replicas is not null);

    public bool SpeaksOfJobs() => RetriesJobs is not null || RepeatsJobs is not null;

    /// <summary>Whether an app has a key that only jobs have.</summary>
    public bool HasAppOfJobs() => Apps.Any(one => one.Keys
        is not { RetriesJobs: null, RepeatsJobs: null, MaxAttempts: null, ConstantFlow: null });

    private AppDesign OfOnly(string app) => Find(app).Over(Find(AppDesign.All));

    private AppDesign Find(string app) =>
        Apps.FirstOrDefault(one => one.App == app)?.Keys ?? AppDesign.None;
}

/// <summary>A framework's kind of workload, which decides what <c>steady</c> means.</summary>
internal enum FrameworkKind
{
    /// <summary>The framework keeps a number of tasks running.</summary>
    Service,

    /// <summary>The framework has work that finishes.</summary>
    Batch,

    /// <summary>The framework runs no task.</summary>
    Idle,

    /// <summary>The framework keeps running jobs, from a queue or on a schedule.</summary>
    Queue,
}
