namespace MesosMock.Simulation.Emulation;

/// <summary>One value that may change at runtime: a ratio, time, amount or switch.</summary>
/// <param name="Name">The setting's name in lines and answers, such as <c>task_failed</c>.</param>
/// <param name="Kind">The kind of value.</param>
/// <param name="IsShare">Whether the setting is one of the ratios that exclude each other.</param>
/// <param name="Read">Reads the setting from the given values.</param>
/// <param name="Write">Returns the given values with this setting replaced.</param>
internal sealed record EmulationSetting(
    string Name,
    EmulationSettingKind Kind,
    bool IsShare,
    Func<EmulationValues, RatioValue> Read,
    Func<EmulationValues, RatioValue, EmulationValues> Write)
{
    public const int CountMax = 10_000;
    public const double AmountMax = 1e9;

    private const string RatioPrefix = "ratio_";
    private const string DelayPrefix = "delay_";
    private const string TaskPrefix = "task_";

    private static readonly TextType<int> CountType = TextTypes.Integer(0, CountMax);
    private static readonly TextType<double> AmountType = TextTypes.Number(0, AmountMax);
    private static readonly TextType<TimeSpan> IntervalType =
        TextTypes.DurationFrom(TimeSpan.FromMilliseconds(1));

    /// <summary>
    /// The setting's key in the configuration's tables, such as <c>ratio_task_failed</c>.
    /// </summary>
    public string ConfigurationName { get; init; } =
        Kind == EmulationSettingKind.Share ? RatioPrefix + Name : Name;

    public EmulationTable Table { get; init; }

    public string FullKey => Table switch
    {
        EmulationTable.Agent => $"emulation.agent.{ConfigurationName}",
        EmulationTable.Resources => $"emulation.resources.{ConfigurationName}",
        _ => $"emulation.task_state.{ConfigurationName}",
    };

    /// <summary>The key of a ratio of tasks that says how often it hits the services.</summary>
    public string IntervalKey => $"every_{Name}";

    public string FullIntervalKey => $"emulation.task_state.{IntervalKey}";

    public bool IsOfAgents => Table == EmulationTable.Agent;

    public bool IsOfResources => Table == EmulationTable.Resources;

    /// <summary>Whether the setting is the share of tasks that end in some state.</summary>
    public bool EndsTasks => IsShare && Table == EmulationTable.TaskState;

    /// <summary>The setting's allowed values, for error messages.</summary>
    public string Allowed => Kind switch
    {
        EmulationSettingKind.Share => "a fraction from 0 to 1",
        EmulationSettingKind.Delay => DurationText.DistributionAllowed,
        EmulationSettingKind.Interval => IntervalType.Allowed,
        EmulationSettingKind.Count => CountType.Allowed,
        EmulationSettingKind.Amount => AmountType.Allowed,
        _ => "true, false",
    };

    /// <summary>
    /// Whether a name means this setting: <c>failed</c> also means <c>task_failed</c>, and
    /// <c>starting</c> also means <c>delay_task_starting</c>. Where both fit, the ratio comes
    /// first.
    /// </summary>
    public bool IsCalled(string written)
    {
        switch (Kind)
        {
            case EmulationSettingKind.Share:
                return written == RatioPrefix + Name
                    || written == Name
                    || written == WithoutTaskPrefix(Name);
            case EmulationSettingKind.Delay:
                var withoutDelay = Name[DelayPrefix.Length..];
                var shortName = WithoutTaskPrefix(withoutDelay);
                return written == Name
                    || written == withoutDelay
                    || written == shortName
                    || written == DelayPrefix + shortName;
            default:
                return written == Name;
        }
    }

    public RatioValue? Parse(string text)
    {
        switch (Kind)
        {
            case EmulationSettingKind.Share:
                return RatioText.TryParse(text, out var share) ? new RatioValue.Share(share) : null;
            case EmulationSettingKind.Delay:
                var isDelay = DurationText.TryParse(text, out DurationDistribution? delay, out _);
                return isDelay ? new RatioValue.Delay(delay!) : null; // parsed above
            case EmulationSettingKind.Interval:
                return IntervalType.Read(text, out var interval) is null
                    ? new RatioValue.Delay(DurationDistribution.Constant(interval))
                    : null;
            case EmulationSettingKind.Count:
                var isCount = CountType.Read(text, out var count) is null;
                return isCount ? new RatioValue.Amount(count, IsWhole: true) : null;
            case EmulationSettingKind.Amount:
                var isAmount = AmountType.Read(text, out var amount) is null;
                return isAmount ? new RatioValue.Amount(amount, IsWhole: false) : null;
            default:
                var error = TextTypes.Boolean.Read(text, out var isOn);
                return error is null ? new RatioValue.Switch(isOn) : null;
        }
    }

    public double Share(EmulationValues ratios) => ((RatioValue.Share)Read(ratios)).Value;

    /// <summary>The value with which the setting changes nothing: 0 for a ratio, and else the
    /// configured one.</summary>
    public RatioValue UsualIn(ClusterOptions options) => Kind == EmulationSettingKind.Share
        ? new RatioValue.Share(0)
        : Read(EmulationValues.Of(options));

    public bool IsUsual(RatioValue value, ClusterOptions options) =>
        value.ToString() == UsualIn(options).ToString();

    /// <summary>Defines a ratio setting in <c>[emulation.task_state]</c>.</summary>
    public static EmulationSetting OfTasks(
        string name,
        bool isShare,
        Func<TaskStateOptions, double> read,
        Func<TaskStateOptions, double, TaskStateOptions> write) => new(
            name,
            EmulationSettingKind.Share,
            isShare,
            ratios => new RatioValue.Share(read(ratios.Tasks)),
            (ratios, value) => ratios with
            {
                Tasks = write(ratios.Tasks, ((RatioValue.Share)value).Value),
            });

    /// <summary>Defines a delay setting in <c>[emulation.task_state]</c>.</summary>
    public static EmulationSetting OfDelay(
        string name,
        Func<TaskStateOptions, DurationDistribution> read,
        Func<TaskStateOptions, DurationDistribution, TaskStateOptions> write) => new(
            DelayPrefix + name,
            EmulationSettingKind.Delay,
            IsShare: false,
            ratios => new RatioValue.Delay(read(ratios.Tasks)),
            (ratios, value) => ratios with
            {
                Tasks = write(ratios.Tasks, ((RatioValue.Delay)value).Value),
            });

    /// <summary>Defines an on/off setting in <c>[emulation.task_state]</c>.</summary>
    public static EmulationSetting OfSwitch(
        string name,
        Func<TaskStateOptions, bool> read,
        Func<TaskStateOptions, bool, TaskStateOptions> write) => new(
            name,
            EmulationSettingKind.Switch,
            IsShare: false,
            ratios => new RatioValue.Switch(read(ratios.Tasks)),
            (ratios, value) => ratios with
            {
                Tasks = write(ratios.Tasks, ((RatioValue.Switch)value).IsOn),
            });

    /// <summary>Defines a failure ratio in <c>[emulation.agent]</c>; these failures exclude each
    /// other.</summary>
    public static EmulationSetting OfAgents(
        string name,
        Func<AgentEmulationOptions, double> read,
        Func<AgentEmulationOptions, double, AgentEmulationOptions> write) => new(
            name,
            EmulationSettingKind.Share,
            IsShare: true,
            ratios => new RatioValue.Share(read(ratios.Agents)),
            (ratios, value) => ratios with
            {
                Agents = write(ratios.Agents, ((RatioValue.Share)value).Value),
            })
        {
            Table = EmulationTable.Agent,
        };

    private static string WithoutTaskPrefix(string name) =>
        name.StartsWith(TaskPrefix, StringComparison.Ordinal) ? name[TaskPrefix.Length..] : name;
}

/// <summary>All emulation settings that may change at runtime.</summary>
internal static class EmulationSettings
{
    // These settings come first in configuration files, in the order that MesosMock's predecessor
    // used.
    private static readonly string[] FirstInFiles =
    [
        "delay_task_staging", "delay_task_starting", "delay_task_next_state", "task_failed",
        "task_error", "task_dropped", "task_gone", "task_gone_by_operator", "task_unreachable",
        "task_lost", "task_lost_recovered",
    ];

    /// <summary>The basic emulation settings: all task settings, and the agents' failure
    /// ratios.</summary>
    public static IReadOnlyList<EmulationSetting> Basic { get; } =
    [
        EmulationSetting.OfTasks(
            "task_failed",
            isShare: true,
            options => options.RatioTaskFailed,
            (options, value) => options with { RatioTaskFailed = value }),
        EmulationSetting.OfTasks(
            "task_dropped",
            isShare: true,
            options => options.RatioTaskDropped,
            (options, value) => options with { RatioTaskDropped = value }),
        EmulationSetting.OfTasks(
            "task_lost",
            isShare: true,
            options => options.RatioTaskLost,
            (options, value) => options with { RatioTaskLost = value }),
        EmulationSetting.OfTasks(
            "task_gone",
            isShare: true,
            options => options.RatioTaskGone,
            (options, value) => options with { RatioTaskGone = value }),
        EmulationSetting.OfTasks(
            "task_gone_by_operator",
            isShare: true,
            options => options.RatioTaskGoneByOperator,
            (options, value) => options with { RatioTaskGoneByOperator = value }),
        EmulationSetting.OfTasks(
            "task_unreachable",
            isShare: true,
            options => options.RatioTaskUnreachable,
            (options, value) => options with { RatioTaskUnreachable = value }),
        EmulationSetting.OfTasks(
            "task_error",
            isShare: false,
            options => options.RatioTaskError,
            (options, value) => options with { RatioTaskError = value }),
        EmulationSetting.OfTasks(
            "task_lost_recovered",
            isShare: false,
            options => options.RatioTaskLostRecovered,
            (options, value) => options with { RatioTaskLostRecovered = value }),
        EmulationSetting.OfDelay(
            "task_staging",
            options => options.DelayTaskStaging,
            (options, value) => options with { DelayTaskStaging = value }),
        EmulationSetting.OfDelay(
            "task_starting",
            options => options.DelayTaskStarting,
            (options, value) => options with { DelayTaskStarting = value }),
        EmulationSetting.OfDelay(
            "task_next_state",
            options => options.DelayTaskNextState,
            (options, value) => options with { DelayTaskNextState = value }),
        EmulationSetting.OfDelay(
            "task_lost_recovered",
            options => options.DelayTaskLostRecovered,
            (options, value) => options with { DelayTaskLostRecovered = value }),
        EmulationSetting.OfSwitch(
            "send_task_staging",
            options => options.SendTaskStaging,
            (options, value) => options with { SendTaskStaging = value }),
        EmulationSetting.OfSwitch(
            "follow_capabilities",
            options => options.FollowCapabilities,
            (options, value) => options with { FollowCapabilities = value }),
        EmulationSetting.OfAgents(
            "agent_killed",
            options => options.RatioAgentKilled,
            (options, value) => options with { RatioAgentKilled = value }),
        EmulationSetting.OfAgents(
            "agent_partitioned",
            options => options.RatioAgentPartitioned,
            (options, value) => options with { RatioAgentPartitioned = value }),
        EmulationSetting.OfAgents(
            "agent_restarted",
            options => options.RatioAgentRestarted,
            (options, value) => options with { RatioAgentRestarted = value }),
        EmulationSetting.OfAgents(
            "agent_new_id",
            options => options.RatioAgentNewId,
            (options, value) => options with { RatioAgentNewId = value }),
        EmulationSetting.OfAgents(
            "agent_gone",
            options => options.RatioAgentGone,
            (options, value) => options with { RatioAgentGone = value }),
    ];

    public static IReadOnlyList<EmulationSetting> All { get; } =
        [.. Basic, .. ClusterSettings.AgentTimes, .. ClusterSettings.Resources];

    /// <summary>The basic settings in the order of the configuration's tables.</summary>
    public static IReadOnlyList<EmulationSetting> InFiles { get; } =
        [.. Basic.OrderBy(PositionInFiles)];

    public static IReadOnlyList<string> Names { get; } = [.. All.Select(key => key.Name)];

    public static EmulationSetting? Find(string written) =>
        All.FirstOrDefault(key => key.IsCalled(written.Replace('-', '_')));

    private static int PositionInFiles(EmulationSetting setting)
    {
        var position = Array.IndexOf(FirstInFiles, setting.Name);
        return position >= 0 ? position : int.MaxValue;
    }
}

internal enum EmulationSettingKind
{
    /// <summary>A setting whose value is a fraction from 0 to 1.</summary>
    Share,

    /// <summary>A setting whose value is a duration, or a distribution of durations.</summary>
    Delay,

    /// <summary>A setting that is on or off.</summary>
    Switch,

    /// <summary>A setting whose value is a constant duration above 0.</summary>
    Interval,

    /// <summary>A setting whose value is a whole number.</summary>
    Count,

    /// <summary>A setting whose value is an amount of a resource.</summary>
    Amount,
}

/// <summary>The tables below <c>[emulation]</c>.</summary>
internal enum EmulationTable
{
    TaskState,
    Agent,
    Resources,
}

/// <summary>The settings of tasks, agents and resources together.</summary>
/// <param name="Tasks">How tasks run and end.</param>
/// <param name="Agents">How agents fail by themselves.</param>
/// <param name="Resources">Which resources vanish, and who competes for them.</param>
internal sealed record EmulationValues(
    TaskStateOptions Tasks, AgentEmulationOptions Agents, ResourceEmulationOptions Resources)
{
    // The rounding tolerance for a sum of ratios: twenty times 0.05 is slightly more than 1.
    private const double Tolerance = 1e-9;

    public static EmulationValues Defaults { get; } = new(new(), new(), new());

    public bool IsValid => FitsInOne(Tasks.EndRatioSum) && FitsInOne(Agents.RatioSum);

    public static EmulationValues Of(ClusterOptions options) =>
        new(options.TaskState, options.Agent, options.Resources);

    public EmulationValues With(IEnumerable<SettingValue> changes) =>
        changes.Aggregate(this, (values, change) => change.Key.Write(values, change.Value));

    /// <summary>Whether a sum of ratios that exclude each other is valid: at most 1.</summary>
    public static bool FitsInOne(double sum) => sum <= 1 + Tolerance;
}

internal readonly record struct SettingValue(EmulationSetting Key, RatioValue Value);
