using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Emulation;

/// <summary>Finds and removes the parts of a configuration that inject failures.</summary>
internal static class ConfiguredFailures
{
    private const double Slowest = 0.99;

    private static readonly TimeSpan LongJob = TimeSpan.FromMinutes(30);

    private static readonly TimeSpan RegistrationTimeout =
        new AgentGroupOptions().ExecutorRegistrationTimeout;

    private static readonly string Finished = EnumNames<TaskState>.ShortName(TaskState.Finished);

    // The share of lost tasks that return fails nothing by itself.
    private static readonly EmulationSetting[] Ratios =
    [
        .. EmulationSettings.All.Where(
            key => key is { Kind: EmulationSettingKind.Share, Name: not "task_lost_recovered" }),
    ];

    /// <summary>The failure ratios above 0.</summary>
    public static IReadOnlyList<SettingValue> RatiosOf(LiveOptions options)
    {
        var values = new EmulationValues(options.TaskState, options.Agent, options.Resources);
        var active = Ratios.Where(key => key.Share(values) > 0);
        return [.. active.Select(key => new SettingValue(key, key.Read(values)))];
    }

    /// <summary>Names the task rules and executor rules that fail tasks.</summary>
    public static IReadOnlyList<string> DescribeRules(LiveOptions options)
    {
        var ofTasks =
            from rule in options.TaskRules
            from end in rule.End
            where IsFailure(end)
            select $"{end.Key} = {new RatioValue.Share(end.Value)} for {rule.Match}";
        var ofExecutors =
            from rule in options.ExecutorRules ?? []
            where rule.CrashAfter is not null || rule.RunFor is not null || RegistersLate(rule)
            select $"executor_rule for {rule.Match}";
        return [.. ofTasks, .. ofExecutors];
    }

    public static bool MayFire(FaultOptions fault) =>
        fault is { IsArmed: true, DryRun: false, Probability: > 0 };

    public static bool HasRatiosOrRules(LiveOptions options) =>
        RatiosOf(options).Count > 0 || DescribeRules(options).Count > 0;

    public static bool HasAny(LiveOptions options) =>
        HasRatiosOrRules(options) || options.Faults.Any(MayFire);

    /// <summary>The same options, in which no ratio and no rule fails anything.</summary>
    public static LiveOptions WithoutRatiosAndRules(LiveOptions options)
    {
        var values = new EmulationValues(options.TaskState, options.Agent, options.Resources)
            .With(Ratios.Select(key => new SettingValue(key, new RatioValue.Share(0))));
        return options with
        {
            TaskState = values.Tasks,
            Agent = values.Agents,
            Resources = values.Resources,
            TaskRules = [.. options.TaskRules.Select(WithoutFailures)],
            ExecutorRules = [.. (options.ExecutorRules ?? []).Select(WithoutFailures)],
        };
    }

    private static bool IsFailure(KeyValuePair<string, double> end) =>
        end.Value > 0
        && EnumNames<TaskState>.TryParse(end.Key, out var state)
        && state != TaskState.Finished;

    private static bool RegistersLate(ExecutorRuleOptions rule) =>
        rule.RegisterAfter?.Sample(Slowest) > RegistrationTimeout;

    /// <summary>A task that the rule would always fail stays a job, but outlasts a test, since it
    /// has never finished.</summary>
    private static TaskRuleOptions WithoutFailures(TaskRuleOptions rule)
    {
        var share = rule.End.Where(IsFailure).Sum(end => end.Value);
        if (share == 0)
        {
            return rule;
        }

        var mayFinish = Math.Round(share, digits: 6) < 1;
        return rule with
        {
            RunFor = mayFinish ? rule.RunFor : DurationDistribution.Constant(LongJob),
            End = [KeyValuePair.Create(Finished, 1.0)],
            Reason = [],
        };
    }

    private static ExecutorRuleOptions WithoutFailures(ExecutorRuleOptions rule) => rule with
    {
        CrashAfter = null,
        RunFor = null,
        RegisterAfter = RegistersLate(rule) ? null : rule.RegisterAfter,
    };
}
