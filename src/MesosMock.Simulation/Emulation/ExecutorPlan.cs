using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Emulation;

/// <summary>
/// When an emulated executor registers, exits and answers, as set by its id, a rule of the
/// configuration, or labels.
/// </summary>
internal sealed record ExecutorPlan
{
    /// <summary>How long the executor waits without tasks before it exits; null for ever.</summary>
    public TimeSpan? IdleTimeout { get; init; }

    /// <summary>Time from the executor's launch until it registers with its agent.</summary>
    public DurationDistribution? RegisterAfter { get; init; }

    /// <summary>Time from the executor's launch until it exits with status 0, even if it still runs
    /// tasks.</summary>
    public DurationDistribution? RunFor { get; init; }

    /// <summary>Time from the executor's launch until it exits with status 1, even if it still runs
    /// tasks.</summary>
    public DurationDistribution? CrashAfter { get; init; }

    /// <summary>Whether the executor echoes each framework message back to the scheduler.</summary>
    public bool Echo { get; init; }

    /// <summary>Whether a custom executor reports TASK_STARTING.</summary>
    public bool SendsStarting { get; init; } = true;

    public ExecutorScript Script { get; init; } = ExecutorScript.Silent;
}

/// <summary>Determines an executor's behaviour at its launch: from the first executor rule that
/// matches its first task, then from the labels of executor and task.</summary>
internal sealed class ExecutorRules(ClusterOptions options)
{
    private readonly List<Rule> _rules = [.. options.ExecutorRules.Select(Parse)];

    /// <summary>Determines how an emulated executor will behave.</summary>
    /// <param name="executor">A custom or default executor.</param>
    /// <param name="first">The executor's first task.</param>
    /// <param name="simulator">Is notified of invalid labels.</param>
    public ExecutorPlan PlanOf(Executor executor, ClusterTask first, Simulator simulator)
    {
        var match = FindRule(first);
        var plan = match is null
            ? new ExecutorPlan { IdleTimeout = UsualIdleTimeout(executor, first) }
            : PlanFromRule(match.Options, executor, first) with { Script = match.Script };
        if (options.AllowTaskDirectives)
        {
            plan = ExecutorDirectives.Read(first, plan, simulator);
        }

        // The default executor decides by itself when it ends, and answers no messages
        // (src/launcher/default_executor.cpp, received).
        return executor.IsDefault ? plan with { IdleTimeout = TimeSpan.Zero, Echo = false } : plan;
    }

    /// <summary>How long the executor of a command task takes to register; null if not set.
    /// </summary>
    public DurationDistribution? RegisterAfterOf(ClusterTask task, Simulator simulator)
    {
        var byRule = FindRule(task)?.Options.RegisterAfter;
        if (!options.AllowTaskDirectives)
        {
            return byRule;
        }

        return ExecutorDirectives.Read(task, new(), simulator).RegisterAfter ?? byRule;
    }

    private Rule? FindRule(ClusterTask first) => _rules.Find(rule => rule.Selector.Matches(first));

    private static Rule Parse(ExecutorRuleOptions rule) =>
        new(Selector.Of(rule.Match), rule, ExecutorScript.FromRule(rule));

    private static ExecutorPlan PlanFromRule(
        ExecutorRuleOptions rule, Executor executor, ClusterTask first) => new()
        {
            IdleTimeout = IdleTimeoutOf(rule, executor, first),
            RegisterAfter = rule.RegisterAfter,
            RunFor = rule.RunFor,
            CrashAfter = rule.CrashAfter,
            Echo = rule.Echo,
            SendsStarting = rule.SendStarting,
        };

    private static TimeSpan? IdleTimeoutOf(
        ExecutorRuleOptions rule, Executor executor, ClusterTask first)
    {
        if (rule.IdleTimeout == ExecutorRuleOptions.Never)
        {
            return null;
        }

        return rule.IdleTimeout ?? UsualIdleTimeout(executor, first);
    }

    /// <summary>The default idle timeout. An executor named after its first task, such as Aurora's
    /// <c>thermos-web-1</c>, exits after that task. Any other waits for more tasks.</summary>
    private static TimeSpan? UsualIdleTimeout(Executor executor, ClusterTask first) =>
        HasWord(executor.Id.Value, first.Id.Value) ? TimeSpan.Zero : null;

    /// <summary>
    /// Whether a text contains a word that no letter or digit continues: <c>executor-10</c> is not
    /// named after the task <c>1</c>.
    /// </summary>
    private static bool HasWord(string text, string word)
    {
        if (word.Length == 0)
        {
            return false;
        }

        var start = text.IndexOf(word, StringComparison.Ordinal);
        while (start >= 0)
        {
            var end = start + word.Length;
            var startsWord = start == 0 || !char.IsLetterOrDigit(text[start - 1]);
            var endsWord = end == text.Length || !char.IsLetterOrDigit(text[end]);
            if (startsWord && endsWord)
            {
                return true;
            }

            start = text.IndexOf(word, start + 1, StringComparison.Ordinal);
        }

        return false;
    }

    private sealed record Rule(
        Selector Selector, ExecutorRuleOptions Options, ExecutorScript Script);
}

/// <summary>
/// Reads the plan in the labels of an executor and of its first task: <c>mesosmock.executor_</c>
/// and a key of <c>[[executor_rule]]</c>. An invalid label is logged and ignored.
/// </summary>
internal static class ExecutorDirectives
{
    /// <summary>The prefix of labels about executors; other labels are about the task.</summary>
    public const string Prefix = "mesosmock.executor_";

    public static ExecutorPlan Read(ClusterTask first, ExecutorPlan plan, Simulator simulator)
    {
        Labels?[] sources = [first.Executor?.Info.Labels, first.Info.Labels];
        foreach (var labels in sources)
        {
            foreach (var label in labels?.Items ?? [])
            {
                if (!label.Key.StartsWith(Prefix, StringComparison.Ordinal))
                {
                    continue;
                }

                var changed = Apply(plan, label.Key[Prefix.Length..], label.Value ?? "");
                if (changed is null)
                {
                    simulator.Warn($"Ignoring label {label.Key}={label.Value} of executor "
                        + $"{first.AgentExecutorId.Value}: "
                        + "allowed are executor_idle_timeout (duration or "
                        + "never), executor_register_after, executor_run_for, executor_crash_after "
                        + "(duration), executor_echo, executor_send_starting (true or false), "
                        + "executor_message.STATE, executor_send_message.STATE, "
                        + "executor_labels.KEY (text), "
                        + "executor_data.STATE (Base64)");
                }
                else
                {
                    plan = changed;
                }
            }
        }

        return plan;
    }

    private static ExecutorPlan? Apply(ExecutorPlan plan, string name, string value) => name switch
    {
        "idle_timeout" when DurationText.IsNone(value) => plan with { IdleTimeout = null },
        "idle_timeout" when DurationText.TryParse(value, out TimeSpan idle, out _) =>
            plan with { IdleTimeout = idle },
        "register_after" when Duration(value) is { } time => plan with { RegisterAfter = time },
        "run_for" when Duration(value) is { } time => plan with { RunFor = time },
        "crash_after" when Duration(value) is { } time => plan with { CrashAfter = time },
        "echo" when ParseBoolean(value) is { } isOn =>
            plan with { Echo = isOn },
        "send_starting" when ParseBoolean(value) is { } isOn =>
            plan with { SendsStarting = isOn },
        _ => ApplyToScript(plan, name, value),
    };

    private static ExecutorPlan? ApplyToScript(ExecutorPlan plan, string name, string value)
    {
        var script = plan.Script.With(name, value);
        return script is null ? null : plan with { Script = script };
    }

    private static DurationDistribution? Duration(string text) =>
        DurationText.TryParse(text, out DurationDistribution? duration, out _) ? duration : null;

    private static bool? ParseBoolean(string text)
    {
        var error = TextTypes.Boolean.Read(text, out var value);
        return error is null ? value : null;
    }
}
