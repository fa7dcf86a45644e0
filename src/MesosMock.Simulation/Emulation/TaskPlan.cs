using System.Collections.Immutable;
using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Emulation;

/// <summary>
/// How a task's lifecycle differs from the ratios and delays, as set by a rule of the
/// configuration, the task's own labels, or a fault. The ratios and delays decide the rest.
/// </summary>
internal sealed record TaskPlan
{
    /// <summary>The duration that stands for never: half of TimeSpan.MaxValue, which outlasts any
    /// simulation and cannot overflow.</summary>
    public static readonly TimeSpan Never = TimeSpan.MaxValue / 2;

    /// <summary>Time from TASK_STAGING to TASK_STARTING.</summary>
    public DurationDistribution? Staging { get; init; }

    public DurationDistribution? RunFor { get; init; }

    /// <summary>The probabilities of this task's terminal states; the remainder is TASK_FINISHED.
    /// Null if the global ratios decide.</summary>
    public ImmutableArray<(TaskState State, double Share)>? Ends { get; init; }

    /// <summary>The status reasons that override the default ones, by task state.</summary>
    public ImmutableArray<(TaskState State, TaskStatusReason Reason)> Reasons { get; init; } = [];

    /// <summary>The exit status of the task's command if it fails; null for 1.</summary>
    public int? ExitStatus { get; init; }

    /// <summary>Time from TASK_RUNNING during which the task's check fails.</summary>
    public DurationDistribution? ReadyAfter { get; init; }

    /// <summary>How long the task's process takes to exit after SIGTERM.</summary>
    public TimeSpan? ExitAfterKill { get; init; }

    /// <summary>Whether the task gets no SIGKILL after its grace period.</summary>
    public bool IgnoresGrace { get; init; }

    public TaskState KilledAs { get; init; } = TaskState.Killed;

    /// <summary>Whether the task's health checks fail from the start.</summary>
    public bool FailsHealthChecks { get; init; }

    /// <summary>A stack of intervals at which the task's health toggles. Only the last applies; the
    /// one before takes over when it is removed.</summary>
    public ImmutableArray<DurationDistribution> HealthFlaps { get; init; } = [];

    /// <summary>The current period at which the task's health toggles; null if it does not
    /// toggle.</summary>
    public DurationDistribution? HealthFlapPeriod => HealthFlaps.LastOrDefault();

    /// <summary>The fault rule that has chosen the task's end, and the plan from before; null for
    /// none.</summary>
    public (int Rule, TaskPlan? Former)? OfFault { get; init; }

    /// <summary>Maps a uniform random draw to the task's terminal state; null if the global ratios
    /// decide.</summary>
    public TaskState? Choose(double draw) => Ends is { } ends
        ? TaskOutcomes.ChooseAmong(draw, ends.AsSpan(), otherwise: TaskState.Finished)
        : null;

    /// <summary>The status reason that the task's plan sets for a state; null for the default
    /// reason.</summary>
    public TaskStatusReason? ReasonOf(TaskState end) => Reasons
        .Where(one => one.State == end)
        .Select(one => (TaskStatusReason?)one.Reason)
        .FirstOrDefault();
}

/// <summary>Determines a task's planned lifecycle at its launch: from the first matching task rule,
/// then from the task's labels.</summary>
internal sealed class TaskRules(ClusterOptions options)
{
    private readonly List<Rule> _rules =
        [.. options.TaskRules.Select(rule => new Rule(Selector.Of(rule.Match), PlanOf(rule)))];

    /// <summary>Gives a newly launched task its planned behaviour, if that differs from the usual
    /// lifecycle.</summary>
    public void Apply(ClusterTask task, Simulator simulator)
    {
        task.Plan = FindPlan(task);
        if (options.AllowTaskDirectives)
        {
            task.Plan = TaskDirectives.Read(task, task.Plan, simulator);
        }

        if (task.Plan?.ExitAfterKill is { } exit)
        {
            task.ExitAfterKill = exit;
        }
    }

    /// <returns>Null if no rule gives the task a run time.</returns>
    public DurationDistribution? RunTimeOf(ClusterTask task) => FindPlan(task)?.RunFor;

    private TaskPlan? FindPlan(ClusterTask task)
    {
        var plan = _rules.Find(rule => rule.Match.Matches(task))?.Plan;
        if (plan is null || !OnlyAddsDetails(plan))
        {
            return plan;
        }

        // A task rule that sets no run time and no outcome takes them from the next matching rule,
        // which may keep tasks running.
        var next = _rules.Find(rule => !OnlyAddsDetails(rule.Plan) && rule.Match.Matches(task));
        return plan with { RunFor = next?.Plan.RunFor, Ends = next?.Plan.Ends };
    }

    private static bool OnlyAddsDetails(TaskPlan plan) =>
        plan is { RunFor: null, Ends: null }
        && (plan.ReadyAfter is not null || plan.ExitStatus is not null);

    private static TaskPlan PlanOf(TaskRuleOptions rule)
    {
        var ends = rule.End.Select(end => (Parse<TaskState>(end.Key), end.Value));
        var reasons = rule.Reason.Select(
            reason => (Parse<TaskState>(reason.Key), Parse<TaskStatusReason>(reason.Value)));
        return new TaskPlan
        {
            RunFor = rule.RunFor,
            ExitStatus = rule.ExitStatus,
            ReadyAfter = rule.ReadyAfter,
            Ends = rule.End.Count == 0 ? null : [.. ends],
            Reasons = [.. reasons],
        };
    }

    private static T Parse<T>(string text)
        where T : struct, Enum
    {
        Invariant.Holds(EnumNames<T>.TryParse(text, out var value));
        return value;
    }

    private sealed record Rule(Selector Match, TaskPlan Plan);
}

/// <summary>
/// Reads the plan in a task's labels: <c>mesosmock.run_for</c>, <c>.end</c>, <c>.reason</c>,
/// <c>.staging</c>, <c>.exit_after_kill</c>, <c>.exit_status</c>, <c>.ready_after</c> and
/// <c>.health</c>. An invalid label is logged and ignored.
/// </summary>
internal static class TaskDirectives
{
    private const string Prefix = "mesosmock.";

    public static TaskPlan? Read(ClusterTask task, TaskPlan? plan, Simulator simulator)
    {
        TaskState? end = null;
        foreach (var label in task.Info.Labels?.Items ?? [])
        {
            if (!IsTaskDirective(label.Key))
            {
                continue;
            }

            var name = label.Key[Prefix.Length..];
            var changed = Apply(plan ?? new TaskPlan(), name, label.Value ?? "", ref end);
            if (changed is null)
            {
                simulator.Warn($"Ignoring label {label.Key}={label.Value} of task {task.Id.Value}: "
                    + "allowed are run_for, staging, exit_after_kill (duration or never), end (a "
                    + "state), reason, health (flap:DURATION or sick), ready_after (duration), "
                    + "exit_status (1 to 255)");
            }
            else
            {
                plan = changed;
            }
        }

        return plan;
    }

    private static TaskPlan? Apply(TaskPlan plan, string name, string value, ref TaskState? end)
    {
        switch (name)
        {
            case "run_for" when Duration(value) is { } runFor:
                return plan with { RunFor = runFor };
            case "staging" when Duration(value) is { } staging:
                return plan with { Staging = staging };
            case "exit_after_kill" when DurationText.IsNone(value):
                return plan with { ExitAfterKill = TaskPlan.Never };
            case "exit_after_kill" when Duration(value) is { IsConstant: true } exit:
                return plan with { ExitAfterKill = exit.Sample(0) };
            case "exit_status" when TextTypes.Integer(1, 255).Read(value, out var status) is null:
                return plan with { ExitStatus = status };
            case "ready_after" when Duration(value) is { } readyAfter:
                return plan with { ReadyAfter = readyAfter };
            case "health" when FlapPeriod(value) is { } period:
                return plan with { HealthFlaps = [period] };
            case "health" when value == "sick":
                return plan with { FailsHealthChecks = true };
            case "end" when EndState(value) is { } state:
                end = state;
                var reasonsForState = plan.Reasons.Select(earlier => (state, earlier.Reason));
                return plan with
                {
                    Ends = [(state, Share: 1)],
                    Reasons = [.. reasonsForState],
                };
            case "reason" when EnumNames<TaskStatusReason>.TryParse(value, out var reason):
                // If no label has set the task's terminal state yet, the reason is stored for
                // TASK_FAILED. A later label that sets the state keeps the reason.
                return plan with { Reasons = [(end ?? TaskState.Failed, reason)] };
            default:
                return null;
        }
    }

    private static bool IsTaskDirective(string key) =>
        key.StartsWith(Prefix, StringComparison.Ordinal)
        && !key.StartsWith(ExecutorDirectives.Prefix, StringComparison.Ordinal);

    /// <summary>The period in a text such as <c>flap:10s</c>; null for other texts.</summary>
    private static DurationDistribution? FlapPeriod(string text)
    {
        const string FlapPrefix = "flap:";
        var isFlap = text.StartsWith(FlapPrefix, StringComparison.Ordinal);
        return isFlap ? Duration(text[FlapPrefix.Length..]) : null;
    }

    private static TaskState? EndState(string text)
    {
        if (!EnumNames<TaskState>.TryParse(text, out var state))
        {
            return null;
        }

        var isEnd = state.IsTerminal() || state == TaskState.Unreachable;
        return isEnd ? state : null;
    }

    private static DurationDistribution? Duration(string text) =>
        DurationText.TryParse(text, out DurationDistribution? duration, out _) ? duration : null;
}

internal static class TaskOutcomes
{
    /// <summary>
    /// Chooses a task's terminal state. The ratios are shares of all tasks, but dropped tasks never
    /// get here, so the draw is rescaled to keep the configured shares overall.
    /// </summary>
    public static TaskState Choose(double draw, TaskStateOptions ratios)
    {
        var shareNotDropped = 1 - ratios.RatioTaskDropped;
        var scaledDraw = draw * shareNotDropped;
        ReadOnlySpan<(TaskState State, double Ratio)> shares =
        [
            (TaskState.Failed, ratios.RatioTaskFailed),
            (TaskState.Gone, ratios.RatioTaskGone),
            (TaskState.GoneByOperator, ratios.RatioTaskGoneByOperator),
            (TaskState.Unreachable, ratios.RatioTaskUnreachable),
            (TaskState.Lost, ratios.RatioTaskLost),
        ];
        return ChooseAmong(scaledDraw, shares, otherwise: TaskState.Finished);
    }

    /// <summary>Chooses a terminal state from mutually exclusive probabilities; the remainder is
    /// TASK_FINISHED.</summary>
    public static T ChooseAmong<T>(
        double draw, ReadOnlySpan<(T Outcome, double Share)> shares, T otherwise)
    {
        foreach (var (outcome, share) in shares)
        {
            if (draw < share)
            {
                return outcome;
            }

            draw -= share;
        }

        return otherwise;
    }
}
