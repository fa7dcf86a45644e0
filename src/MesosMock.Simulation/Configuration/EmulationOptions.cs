using System.Text.Json.Serialization;

namespace MesosMock.Simulation.Configuration;

/// <summary>How tasks run and end: the table <c>[emulation.task_state]</c>.</summary>
public sealed record TaskStateOptions
{
    /// <summary>Time from the launch until the task is staging.</summary>
    /// <value>0 s and above. Default 0 s.</value>
    public DurationDistribution DelayTaskStaging { get; init; } =
        DurationDistribution.Constant(TimeSpan.Zero);

    /// <summary>Time from staging until the task is starting.</summary>
    /// <value>0 s and above. Default 1 s.</value>
    public DurationDistribution DelayTaskStarting { get; init; } =
        DurationDistribution.Constant(TimeSpan.FromSeconds(1));

    /// <summary>Time from starting to running, and from running to the end.</summary>
    /// <value>0 s and above. Default 5 s.</value>
    public DurationDistribution DelayTaskNextState { get; init; } =
        DurationDistribution.Constant(TimeSpan.FromSeconds(5));

    /// <summary>Time from TASK_LOST until a task that recovers runs again.</summary>
    /// <value>0 s and above. Default 10 s.</value>
    public DurationDistribution DelayTaskLostRecovered { get; init; } =
        DurationDistribution.Constant(TimeSpan.FromSeconds(10));

    /// <summary>Share of tasks that end as TASK_FAILED.</summary>
    /// <value>0 to 1; see <see cref="EndRatioSum"/>. Default 0.</value>
    public double RatioTaskFailed { get; init; }

    /// <summary>Share of launches that are answered with TASK_ERROR; drawn separately.</summary>
    /// <value>0 to 1. Default 0.</value>
    public double RatioTaskError { get; init; }

    /// <summary>Share of tasks that are TASK_DROPPED before they start.</summary>
    /// <value>0 to 1; see <see cref="EndRatioSum"/>. Default 0.</value>
    public double RatioTaskDropped { get; init; }

    /// <summary>Share of tasks that end as TASK_GONE.</summary>
    /// <value>0 to 1; see <see cref="EndRatioSum"/>. Default 0.</value>
    public double RatioTaskGone { get; init; }

    /// <summary>Share of tasks that end as TASK_GONE_BY_OPERATOR.</summary>
    /// <value>0 to 1; see <see cref="EndRatioSum"/>. Default 0.</value>
    public double RatioTaskGoneByOperator { get; init; }

    /// <summary>Share of tasks that become TASK_UNREACHABLE.</summary>
    /// <value>0 to 1; see <see cref="EndRatioSum"/>. Default 0.</value>
    public double RatioTaskUnreachable { get; init; }

    /// <summary>Share of tasks that become TASK_LOST.</summary>
    /// <value>0 to 1; see <see cref="EndRatioSum"/>. Default 0.</value>
    public double RatioTaskLost { get; init; }

    /// <summary>Share of lost tasks that run again later; drawn separately.</summary>
    /// <value>0 to 1. Default 0.</value>
    public double RatioTaskLostRecovered { get; init; }

    /// <summary>
    /// Whether the master sends an UPDATE with TASK_STAGING when a task enters that state.
    /// Differs from Mesos when true: a real master sends none.
    /// </summary>
    /// <value>Default true.</value>
    public bool SendTaskStaging { get; init; } = true;

    /// <summary>
    /// Whether the ratios' DROPPED, GONE, GONE_BY_OPERATOR and UNREACHABLE become TASK_LOST for
    /// frameworks without PARTITION_AWARE. For rules, faults and forced states they always do.
    /// </summary>
    /// <value>Default false: the drawn state is sent as it is.</value>
    public bool FollowCapabilities { get; init; }

    /// <summary>
    /// Sum of the shares that exclude each other: failed, dropped, lost, gone, gone by operator
    /// and unreachable.
    /// </summary>
    /// <value>0 to 1; the rest of the tasks finish.</value>
    public double EndRatioSum =>
        RatioTaskFailed + RatioTaskDropped + RatioTaskLost
        + RatioTaskGone + RatioTaskGoneByOperator + RatioTaskUnreachable;

    /// <summary>How often the ratios hit the running services; null if none states that.</summary>
    [JsonInclude]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    internal ServiceIntervals? Intervals { get; init; }

    /// <returns>Null if no interval is stated for the ratio.</returns>
    internal TimeSpan? FindInterval(string ratio) =>
        Intervals?.ByRatio.TryGetValue(ratio, out var interval) is true ? interval : null;

    internal TaskStateOptions WithInterval(string ratio, TimeSpan interval)
    {
        var byRatio = Intervals?.ByRatio.ToDictionary() ?? [];
        byRatio[ratio] = interval;
        return this with { Intervals = new(byRatio) };
    }

    /// <summary>Whether a ratio decides how a task's run time ends. That of TASK_DROPPED applies
    /// before a task starts.</summary>
    internal bool NeedsRunTimes() => EndRatioSum > RatioTaskDropped;
}

/// <summary>How agents fail by themselves: the table <c>[emulation.agent]</c>.</summary>
public sealed record AgentEmulationOptions
{
    /// <summary>Time between random draws that decide whether an agent fails.</summary>
    /// <value>1 ms and above. Default 60 s.</value>
    public TimeSpan Interval { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>Probability per agent and interval that its process dies permanently.</summary>
    /// <value>0 to 1; see <see cref="RatioSum"/>. Default 0.</value>
    public double RatioAgentKilled { get; init; }

    /// <summary>Probability per agent and interval that it is partitioned.</summary>
    /// <value>0 to 1; see <see cref="RatioSum"/>. Default 0.</value>
    public double RatioAgentPartitioned { get; init; }

    /// <summary>Probability per agent and interval that it restarts.</summary>
    /// <value>0 to 1; see <see cref="RatioSum"/>. Default 0.</value>
    public double RatioAgentRestarted { get; init; }

    /// <summary>Probability per agent and interval that it returns with a new id.</summary>
    /// <value>0 to 1; see <see cref="RatioSum"/>. Default 0.</value>
    public double RatioAgentNewId { get; init; }

    /// <summary>Probability per agent and interval that it is marked gone.</summary>
    /// <value>0 to 1; see <see cref="RatioSum"/>. Default 0.</value>
    public double RatioAgentGone { get; init; }

    /// <summary>Time until the master notices an agent's outage.</summary>
    /// <value>0 s and above. Default 1 s.</value>
    public DurationDistribution DelayAgentDetected { get; init; } =
        DurationDistribution.Constant(TimeSpan.FromSeconds(1));

    /// <summary>Time until an agent returns from an outage.</summary>
    /// <value>0 s and above. Default 60 s.</value>
    public DurationDistribution DelayAgentReturn { get; init; } =
        DurationDistribution.Constant(TimeSpan.FromSeconds(60));

    /// <summary>Time from the start until an agent registers for the first time.</summary>
    /// <value>0 s and above. Default 0 s.</value>
    public DurationDistribution DelayAgentRegistration { get; init; } =
        DurationDistribution.Constant(TimeSpan.Zero);

    /// <summary>Sum of the probabilities of agent failures; they exclude each other.</summary>
    /// <value>0 to 1.</value>
    public double RatioSum =>
        RatioAgentKilled + RatioAgentPartitioned + RatioAgentRestarted
        + RatioAgentNewId + RatioAgentGone;
}

/// <summary>
/// Which resources vanish, and which background frameworks compete for them: the table
/// <c>[emulation.resources]</c>. Either makes <see cref="CapacityMode.Finite"/> the default.
/// </summary>
public sealed record ResourceEmulationOptions
{
    /// <summary>Share of the cluster's free resources that vanishes each interval.</summary>
    /// <value>0 to 1. Default 0.</value>
    public double RatioLost { get; init; }

    /// <summary>Time between two losses of free resources.</summary>
    /// <value>1 ms and above. Default 60 s.</value>
    public TimeSpan Interval { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>Time until lost resources are back.</summary>
    /// <value>0 s and above. Default 60 s.</value>
    public DurationDistribution DelayReturn { get; init; } =
        DurationDistribution.Constant(TimeSpan.FromSeconds(60));

    /// <summary>Number of background frameworks that take offers by fair sharing.</summary>
    /// <value>0 to 10000. Default 0.</value>
    public int Competitors { get; init; }

    /// <summary>CPUs that each background framework wants.</summary>
    /// <value>0 and above; 0 for all that the framework is offered. Default 0.</value>
    public double CompetitorCpus { get; init; }

    /// <summary>Memory that each background framework wants.</summary>
    /// <value>MB, 0 and above; 0 for all that the framework is offered. Default 0.</value>
    public double CompetitorMem { get; init; }

    internal bool NeedsFiniteCapacity() => RatioLost > 0 || Competitors > 0;
}

/// <summary>A rule for tasks that match a selector: one <c>[[task_rule]]</c> table.</summary>
public sealed record TaskRuleOptions
{
    /// <summary>The selector that chooses the tasks to which the task rule applies.</summary>
    /// <value>Not empty.</value>
    public required string Match { get; init; }

    /// <summary>How long a task that matches the task rule runs.</summary>
    /// <value>Default null: as <see cref="TaskStateOptions.DelayTaskNextState"/>.</value>
    public DurationDistribution? RunFor { get; init; }

    /// <summary>The probabilities of a matching task's terminal states, by state name without
    /// <c>TASK_</c>.</summary>
    /// <value>Each 0 to 1, sum at most 1; the rest finish. Default none: settings decide.</value>
    public IReadOnlyList<KeyValuePair<string, double>> End { get; init; } = [];

    /// <summary>The status reason for each terminal state, by state name without
    /// <c>TASK_</c>.</summary>
    /// <value>Names as <c>REASON_CONTAINER_LIMITATION_MEMORY</c>. Default none.</value>
    public IReadOnlyList<KeyValuePair<string, string>> Reason { get; init; } = [];

    /// <summary>Exit status of a command that fails.</summary>
    /// <value>1 to 255. Default null: 1.</value>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? ExitStatus { get; init; }

    /// <summary>Time from TASK_RUNNING during which the task's <c>check</c> fails.</summary>
    /// <value>Default null: the check passes at once.</value>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DurationDistribution? ReadyAfter { get; init; }
}

/// <summary>
/// A rule for executors whose first task matches a selector: one <c>[[executor_rule]]</c> table.
/// </summary>
public sealed record ExecutorRuleOptions
{
    /// <summary>The <see cref="IdleTimeout"/> of an executor that waits for ever.</summary>
    public static readonly TimeSpan Never = TimeSpan.MaxValue;

    /// <summary>The selector that an executor's first task must match for the executor rule to
    /// apply.</summary>
    /// <value>Not empty.</value>
    public required string Match { get; init; }

    /// <summary>Time without tasks after which a custom executor exits.</summary>
    /// <value>0 s and above, or <see cref="Never"/>. Default null: 0 s for an executor whose id
    /// contains the id of its first task, else never.</value>
    public TimeSpan? IdleTimeout { get; init; }

    /// <summary>Time from an executor's launch until it registers with its agent.</summary>
    /// <value>Default null: none. The agent kills the executor after
    /// <see cref="AgentGroupOptions.ExecutorRegistrationTimeout"/>.</value>
    public DurationDistribution? RegisterAfter { get; init; }

    /// <summary>Time after which an executor exits with code 0, even if it still runs
    /// tasks.</summary>
    /// <value>Default null: the executor has no planned exit.</value>
    public DurationDistribution? RunFor { get; init; }

    /// <summary>Time after which an executor exits with code 1, even if it still runs
    /// tasks.</summary>
    /// <value>Default null: the executor does not crash.</value>
    public DurationDistribution? CrashAfter { get; init; }

    /// <summary>Whether a custom executor echoes each framework message back to the
    /// scheduler.</summary>
    /// <value>Default false.</value>
    public bool Echo { get; init; }

    /// <summary>Whether a custom executor sends TASK_STARTING before TASK_RUNNING.</summary>
    /// <value>Default true.</value>
    public bool SendStarting { get; init; } = true;

    /// <summary>The <c>message</c> of a custom executor's updates, by the name of their state
    /// without <c>TASK_</c>.</summary>
    /// <value>Default none.</value>
    public IReadOnlyList<KeyValuePair<string, string>> Message { get; init; } = [];

    /// <summary>The <c>data</c> of a custom executor's updates, by the name of their state without
    /// <c>TASK_</c>.</summary>
    /// <value>Each in Base64. Default none.</value>
    public IReadOnlyList<KeyValuePair<string, string>> Data { get; init; } = [];

    /// <summary>The <c>labels</c> of all updates of a custom executor.</summary>
    /// <value>Default none.</value>
    public IReadOnlyList<KeyValuePair<string, string>> Labels { get; init; } = [];

    /// <summary>The text of a MESSAGE that a custom executor sends before it reports a state, by
    /// the name of that state without <c>TASK_</c>.</summary>
    /// <value>Default none.</value>
    public IReadOnlyList<KeyValuePair<string, string>> SendMessage { get; init; } = [];
}

/// <summary>A rule for a fault: one <c>[[fault]]</c> table.</summary>
public sealed record FaultOptions
{
    /// <summary>Id of the fault in the catalogue, such as <c>update.duplicate</c>.</summary>
    /// <value>Not empty.</value>
    public required string Fault { get; init; }

    /// <summary>Selector of the fault's targets.</summary>
    /// <value>Default null: everything that the fault applies to.</value>
    public string? Target { get; init; }

    /// <summary>How many of the selected targets the fault affects each time it fires.</summary>
    /// <value><c>one</c>, <c>all</c>, a count, or a share. Default <c>one</c>.</value>
    public string Mode { get; init; } = "one";

    /// <summary>Probability that the fault fires at each opportunity.</summary>
    /// <value>0 to 1. Default 1.</value>
    public double Probability { get; init; } = 1;

    /// <summary>Simulated time since the start when the fault fires by itself.</summary>
    /// <value>0 s and above. Default null: no scheduled time.</value>
    public TimeSpan? At { get; init; }

    /// <summary>Simulated time between firings.</summary>
    /// <value>Default null: not periodic.</value>
    public DurationDistribution? Every { get; init; }

    /// <summary>How many opportunities the fault skips before it may first fire.</summary>
    /// <value>0 and above. Default 0.</value>
    public int Skip { get; init; }

    /// <summary>The maximum number of times that the fault fires.</summary>
    /// <value>1 and above. Default null: no limit.</value>
    public int? Max { get; init; }

    /// <summary>Time after a firing in which the fault does not fire.</summary>
    /// <value>0 s and above. Default 0 s.</value>
    public TimeSpan Cooldown { get; init; }

    /// <summary>Time after which the fault ends by itself.</summary>
    /// <value>Default null: the fault stays until it is undone.</value>
    public TimeSpan? For { get; init; }

    /// <summary>Whether the fault is a dry run: its firings are written to the journal but have no
    /// effect.</summary>
    /// <value>Default false.</value>
    public bool DryRun { get; init; }

    /// <summary>Whether the fault is armed from the start.</summary>
    /// <value>Default true.</value>
    public bool IsArmed { get; init; } = true;

    /// <summary>The fault's own parameters as text, in the order of the file.</summary>
    /// <value>Default none.</value>
    public IReadOnlyList<KeyValuePair<string, string>> Parameters { get; init; } = [];
}
