namespace MesosMock.Simulation.Emulation;

/// <summary>One value that may change at runtime: a ratio, a delay or a switch.</summary>
/// <param name="Name">Its name in lines and answers, such as <c>task_failed</c>.</param>
/// <param name="Kind">The kind of value.</param>
/// <param name="IsShare">Whether it is one of the ratios that exclude each other.</param>
/// <param name="Read">Reads it from the given values.</param>
/// <param name="Write">Returns the given values with this one replaced.</param>
internal sealed record EmulationSetting(
    string Name,
    EmulationSettingKind Kind,
    bool IsShare,
    Func<EmulationValues, RatioValue> Read,
    Func<EmulationValues, RatioValue, EmulationValues> Write)
{
    private const string RatioPrefix = "ratio_";
    private const string DelayPrefix = "delay_";
    private const string TaskPrefix = "task_";

    /// <summary>
    /// The setting's key in the configuration's tables, such as <c>ratio_task_failed</c>.
    /// </summary>
    public string ConfigurationName =>
        Kind == EmulationSettingKind.Share ? RatioPrefix + Name : Name;

    public string FullKey =>
        $"emulation.{(IsOfAgents ? "agent" : "task_state")}.{ConfigurationName}";

    /// <summary>Whether the setting belongs to <c>[emulation.agent]</c>, not to tasks.</summary>
    public bool IsOfAgents => Name.StartsWith("agent_", StringComparison.Ordinal);

    /// <summary>The allowed values, for messages.</summary>
    public string Allowed => Kind switch
    {
        EmulationSettingKind.Share => "a fraction from 0 to 1",
        EmulationSettingKind.Delay => DurationText.DistributionAllowed,
        _ => "true, false",
    };

    /// <summary>
    /// Whether a name means this setting: <c>failed</c> also means <c>task_failed</c>, and
    /// <c>starting</c> also means <c>delay_task_starting</c>. Where both fit, the ratio comes
    /// first.
    /// </summary>
    public bool IsCalled(string written) => Kind switch
    {
        EmulationSettingKind.Share => written == ConfigurationName || IsShort(written, Name),
        EmulationSettingKind.Delay => written == Name
            || IsShort(written, Name[DelayPrefix.Length..])
            || IsShort(written, Name[DelayPrefix.Length..], DelayPrefix),
        _ => written == Name,
    };

    public RatioValue? Parse(string text) => Kind switch
    {
        EmulationSettingKind.Share =>
            RatioText.TryParse(text, out var share)
                ? new RatioValue.Share(share)
                : null,
        EmulationSettingKind.Delay =>
            DurationText.TryParse(text, out DurationDistribution? delay, out _)
                ? new RatioValue.Delay(delay!) // parsed above
                : null,
        _ => TextTypes.Boolean.Read(text, out var isOn) is null
            ? new RatioValue.Switch(isOn)
            : null,
    };

    public double Share(EmulationValues ratios) => ((RatioValue.Share)Read(ratios)).Value;

    /// <summary>A ratio of <c>[emulation.task_state]</c>.</summary>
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

    /// <summary>A delay of <c>[emulation.task_state]</c>.</summary>
    public static EmulationSetting OfDelay(
        string name,
        Func<TaskStateOptions, DurationDistribution> read,
        Func<TaskStateOptions, DurationDistribution, TaskStateOptions> write) => new(
            DelayPrefix + name,
            EmulationSettingKind.Delay,
            false,
            ratios => new RatioValue.Delay(read(ratios.Tasks)),
            (ratios, value) => ratios with
            {
                Tasks = write(ratios.Tasks, ((RatioValue.Delay)value).Value),
            });

    /// <summary>A switch of <c>[emulation.task_state]</c>.</summary>
    public static EmulationSetting OfSwitch(
        string name,
        Func<TaskStateOptions, bool> read,
        Func<TaskStateOptions, bool, TaskStateOptions> write) => new(
            name,
            EmulationSettingKind.Switch,
            false,
            ratios => new RatioValue.Switch(read(ratios.Tasks)),
            (ratios, value) => ratios with
            {
                Tasks = write(ratios.Tasks, ((RatioValue.Switch)value).IsOn),
            });

    /// <summary>A ratio of <c>[emulation.agent]</c>; all of them exclude each other.</summary>
    public static EmulationSetting OfAgents(
        string name,
        Func<AgentEmulationOptions, double> read,
        Func<AgentEmulationOptions, double, AgentEmulationOptions> write) => new(
            name,
            EmulationSettingKind.Share,
            true,
            ratios => new RatioValue.Share(read(ratios.Agents)),
            (ratios, value) => ratios with
            {
                Agents = write(ratios.Agents, ((RatioValue.Share)value).Value),
            });

    /// <summary>Whether a word is a name with or without <c>task_</c>.</summary>
    private static bool IsShort(string written, string name, string prefix = "") =>
        written == prefix + name
        || (name.StartsWith(TaskPrefix, StringComparison.Ordinal)
            && written == prefix + name[TaskPrefix.Length..]);
}

/// <summary>All values that may change at runtime.</summary>
internal static class EmulationSettings
{
    // The order of the original tool's file; all others follow.
    private static readonly string[] FirstInFiles =
    [
        "delay_task_staging", "delay_task_starting", "delay_task_next_state", "task_failed",
        "task_error", "task_dropped", "task_gone", "task_gone_by_operator", "task_unreachable",
        "task_lost", "task_lost_recovered",
    ];

    public static IReadOnlyList<EmulationSetting> All { get; } =
    [
        EmulationSetting.OfTasks(
            "task_failed", true, r => r.RatioTaskFailed, (r, v) => r with { RatioTaskFailed = v }),
        EmulationSetting.OfTasks(
            "task_dropped",
            true,
            r => r.RatioTaskDropped,
            (r, v) => r with { RatioTaskDropped = v }),
        EmulationSetting.OfTasks(
            "task_lost", true, r => r.RatioTaskLost, (r, v) => r with { RatioTaskLost = v }),
        EmulationSetting.OfTasks(
            "task_gone", true, r => r.RatioTaskGone, (r, v) => r with { RatioTaskGone = v }),
        EmulationSetting.OfTasks(
            "task_gone_by_operator",
            true,
            r => r.RatioTaskGoneByOperator,
            (r, v) => r with { RatioTaskGoneByOperator = v }),
        EmulationSetting.OfTasks(
            "task_unreachable",
            true,
            r => r.RatioTaskUnreachable,
            (r, v) => r with { RatioTaskUnreachable = v }),
        EmulationSetting.OfTasks(
            "task_error", false, r => r.RatioTaskError, (r, v) => r with { RatioTaskError = v }),
        EmulationSetting.OfTasks(
            "task_lost_recovered",
            false,
            r => r.RatioTaskLostRecovered,
            (r, v) => r with { RatioTaskLostRecovered = v }),
        EmulationSetting.OfDelay(
            "task_staging", r => r.DelayTaskStaging, (r, v) => r with { DelayTaskStaging = v }),
        EmulationSetting.OfDelay(
            "task_starting", r => r.DelayTaskStarting, (r, v) => r with { DelayTaskStarting = v }),
        EmulationSetting.OfDelay(
            "task_next_state",
            r => r.DelayTaskNextState,
            (r, v) => r with { DelayTaskNextState = v }),
        EmulationSetting.OfDelay(
            "task_lost_recovered",
            r => r.DelayTaskLostRecovered,
            (r, v) => r with { DelayTaskLostRecovered = v }),
        EmulationSetting.OfSwitch(
            "send_task_staging", r => r.SendTaskStaging, (r, v) => r with { SendTaskStaging = v }),
        EmulationSetting.OfSwitch(
            "follow_capabilities",
            r => r.FollowCapabilities,
            (r, v) => r with { FollowCapabilities = v }),
        EmulationSetting.OfAgents(
            "agent_killed", r => r.RatioAgentKilled, (r, v) => r with { RatioAgentKilled = v }),
        EmulationSetting.OfAgents(
            "agent_partitioned",
            r => r.RatioAgentPartitioned,
            (r, v) => r with { RatioAgentPartitioned = v }),
        EmulationSetting.OfAgents(
            "agent_restarted",
            r => r.RatioAgentRestarted,
            (r, v) => r with { RatioAgentRestarted = v }),
        EmulationSetting.OfAgents(
            "agent_new_id", r => r.RatioAgentNewId, (r, v) => r with { RatioAgentNewId = v }),
        EmulationSetting.OfAgents(
            "agent_gone", r => r.RatioAgentGone, (r, v) => r with { RatioAgentGone = v }),
    ];

    /// <summary>All settings in the order of the configuration's tables.</summary>
    public static IReadOnlyList<EmulationSetting> InFiles { get; } =
        [.. All.OrderBy(key => Array.IndexOf(FirstInFiles, key.Name) is >= 0 and var place
            ? place
            : int.MaxValue)];

    public static IReadOnlyList<string> Names { get; } = [.. All.Select(key => key.Name)];

    public static EmulationSetting? Find(string written) =>
        All.FirstOrDefault(key => key.IsCalled(written.Replace('-', '_')));
}

internal enum EmulationSettingKind
{
    /// <summary>A fraction from 0 to 1.</summary>
    Share,

    /// <summary>A duration, or a distribution of them.</summary>
    Delay,

    /// <summary>On or off.</summary>
    Switch,
}

/// <summary>The settings of tasks and of agents together.</summary>
/// <param name="Tasks">How tasks run and end.</param>
/// <param name="Agents">How agents fail by themselves.</param>
internal sealed record EmulationValues(TaskStateOptions Tasks, AgentEmulationOptions Agents)
{
    // Twenty steps of 0.05 add up to slightly more than 1.
    private const double Tolerance = 1e-9;

    public bool IsValid => FitsInOne(Tasks.EndRatioSum) && FitsInOne(Agents.RatioSum);

    public EmulationValues With(IEnumerable<SettingValue> changes) =>
        changes.Aggregate(this, (values, change) => change.Key.Write(values, change.Value));

    /// <summary>Whether a sum of ratios that exclude each other is valid: at most 1.</summary>
    public static bool FitsInOne(double sum) => sum <= 1 + Tolerance;
}

internal readonly record struct SettingValue(EmulationSetting Key, RatioValue Value);
