using System.Globalization;

namespace MesosMock.Simulation.Actions;

/// <summary>Says what a ratio does, such as <c>failing 20% of jobs</c>. A state with a share, such
/// as <c>FAILED 20%</c>, would read as a result.</summary>
/// <param name="Part">Such as <c>failing 20%</c>.</param>
/// <param name="Whole">Such as <c>of jobs</c>; ratios that have the same can share it.</param>
internal sealed record RatioCause(string Part, string Whole)
{
    public string Text => $"{Part} {Whole}";
}

/// <summary>The words for ratios, delays and switches.</summary>
internal static class SettingText
{
    private const string Jobs = "jobs";
    private const string Launches = "launches";
    private const string Agents = "agents";

    // Jobs are hit for as long as a short ratio lasts.
    private const string ServicesOnce = " (services: once)";

    private static readonly Dictionary<string, RatioWords> Ratios = new(StringComparer.Ordinal)
    {
        ["task_failed"] = new("fail", "failing", "fail", Jobs),
        ["task_dropped"] = new("drop", "dropping", "dropped", Launches) { IsPassive = true },
        ["task_lost"] = new("lose", "losing", "lost", Jobs) { IsPassive = true },
        ["task_gone"] = new("end", "ending", "end", Jobs) { Rest = " as GONE" },
        ["task_gone_by_operator"] =
            new("end", "ending", "end", Jobs) { Rest = " as GONE_BY_OPERATOR" },
        ["task_unreachable"] = new("make", "making", "become", Jobs) { Rest = " unreachable" },
        ["task_error"] = new("refuse", "refusing", "refused", Launches)
        {
            IsPassive = true,
            Rest = " with ERROR",
        },
        ["task_lost_recovered"] = new("bring back", "bringing back", "come back", "lost tasks"),
        ["agent_killed"] = new("kill", "killing", "killed", Agents) { IsPassive = true },
        ["agent_partitioned"] =
            new("partition", "partitioning", "partitioned", Agents) { IsPassive = true },
        ["agent_restarted"] = new("restart", "restarting", "restart", Agents),
        ["agent_new_id"] = new("give new ids to", "giving new ids to", "get a new id", Agents),
        ["agent_gone"] =
            new("mark", "marking", "marked", Agents) { IsPassive = true, Rest = " as gone" },
        ["resources_lost"] = new("take", "taking", "taken", "free resources") { IsPassive = true },
    };

    private static readonly Dictionary<string, string> Labels = new(StringComparer.Ordinal)
    {
        ["task_failed"] = "tasks get FAILED",
        ["task_dropped"] = "tasks get DROPPED",
        ["task_lost"] = "tasks get LOST",
        ["task_gone"] = "tasks get GONE",
        ["task_gone_by_operator"] = "tasks get GONE_BY_OPERATOR",
        ["task_unreachable"] = "tasks get UNREACHABLE",
        ["task_error"] = "tasks get ERROR at launch",
        ["task_lost_recovered"] = "LOST tasks come back",
        ["agent_killed"] = "agents are killed",
        ["agent_partitioned"] = "agents are partitioned",
        ["agent_restarted"] = "agents restart",
        ["agent_new_id"] = "agents get a new id",
        ["agent_gone"] = "agents are marked gone",
        ["agent_interval"] = "agent ratios apply every",
        ["delay_agent_detected"] = "agents are unreachable after",
        ["delay_agent_return"] = "an agent's outage lasts",
        ["delay_agent_registration"] = "agents first register after",
        ["delay_task_staging"] = "tasks are STAGING after",
        ["delay_task_starting"] = "STAGING lasts",
        ["delay_task_next_state"] = "STARTING lasts",
        ["delay_task_lost_recovered"] = "LOST tasks come back after",
        ["send_task_staging"] = "send TASK_STAGING",
        ["follow_capabilities"] = "LOST unless PARTITION_AWARE",
        ["resources_lost"] = "random resource shortage",
        ["resources_interval"] = "time between shortages",
        ["delay_resources_return"] = "resources return after",
        ["competitors"] = "competing frameworks",
        ["competitor_cpus"] = "CPUs that each one wants",
        ["competitor_mem"] = "MB that each one wants",
    };

    /// <summary>The name of a setting's row in the pane of ratios; null for another name.</summary>
    public static string? FindLabel(string setting) => Labels.GetValueOrDefault(setting);

    public static string LabelOf(string setting) => Labels[setting];

    /// <summary>The start of a story's step, which goes on with the agents.</summary>
    public static string DescribeHit(string ratio) => $"the ratio \"{FindLabel(ratio)}\" hits";

    public static string Percent(double share) =>
        string.Create(CultureInfo.InvariantCulture, $"{share * 100:0.##}%");

    /// <summary>A value for display; ratios in percent.</summary>
    public static string TextOf(RatioValue value) => value switch
    {
        RatioValue.Share share => Percent(share.Value),
        RatioValue.Switch { IsOn: var isOn } => isOn ? "on" : "off",
        _ => value.ToString(),
    };

    /// <summary>A setting that is no ratio, such as <c>tasks are STAGING after 5s</c>.</summary>
    public static string Describe(EmulationSetting setting, RatioValue value)
    {
        var joint = value is RatioValue.Delay ? " " : ": ";
        return $"{LabelOf(setting.Name)}{joint}{TextOf(value)}";
    }

    /// <param name="ratio">A ratio.</param>
    /// <param name="share">Its value.</param>
    /// <param name="every">How often it hits services; null if it does not.</param>
    /// <param name="agentInterval">The time between two draws for agents.</param>
    /// <param name="length">How long the value lasts in all; null for good.</param>
    public static RatioCause CauseOf(
        EmulationSetting ratio,
        double share,
        TimeSpan? every,
        TimeSpan agentInterval,
        TimeSpan? length)
    {
        var words = Ratios[ratio.Name];
        var whole = words.Whole;
        var rest = words.Rest;
        if (length <= every)
        {
            whole = "tasks";
            rest += ServicesOnce;
        }
        else if (every is { } time)
        {
            whole = $"tasks every {DurationText.Format(time)}";
        }
        else if (ratio.IsOfAgents && length <= agentInterval)
        {
            whole += " once";
        }
        else if (ratio.IsOfAgents)
        {
            var isMinute = agentInterval == TimeSpan.FromMinutes(1);
            whole += isMinute ? "/min" : $"/{DurationText.Format(agentInterval)}";
        }

        return new($"{words.Doing} {Percent(share)}", $"of {whole}{rest}");
    }

    /// <summary>Such as <c>fail 30% of tasks</c>.</summary>
    public static string TitleOf(SettingChange change)
    {
        // With "for" alone, the one hit of a short ratio would read as an outage of that length.
        var isShort = change.Keys.All(key => change.Length <= IntervalOf(key, change));
        var lengthOfTitle = (isShort, change.Keys.Any(key => key.EndsTasks)) switch
        {
            (true, true) => DescribeLength(change) + ServicesOnce,
            (true, false) => " once",
            _ => DescribeLength(change),
        };
        if (!AreEndsOfTasks(change))
        {
            var titles = change.Keys.Select(key => TitleOf(key, change));
            return ActionText.List([.. titles]) + lengthOfTitle;
        }

        var (ends, errors) = SharesOfTasks(change.After);
        return ends + errors == 0
            ? "stop failing tasks"
            : $"hit {DescribeHits(change)}{lengthOfTitle}";
    }

    /// <summary>Such as <c>30% of tasks fail, every 10s (was 0%)</c>.</summary>
    public static string AnswerOf(SettingChange change)
    {
        if (!AreEndsOfTasks(change))
        {
            return ActionText.List([.. change.Keys.Select(key => AnswerOf(key, change))], "; ");
        }

        var (ends, errors) = SharesOfTasks(change.After);
        var was = $"(was {Percent(SharesOfTasks(change.Before).Ends)})";
        return ends + errors == 0
            ? $"tasks are no longer hit {was}"
            : $"{DescribeHits(change)} are hit{DescribeTimes(change, change.Every, Jobs)} {was}";
    }

    /// <summary>What the undo of a change would do, such as <c>stop failing tasks</c>.</summary>
    public static string UndoLabelOf(IReadOnlyList<EmulationSetting> keys, EmulationValues after)
    {
        if (keys is not [var key])
        {
            var endsAll = keys.All(one => one.Read(after) is RatioValue.Share { Value: 0 });
            return endsAll ? "end the ratios" : "restore the ratios";
        }

        var value = key.Read(after);
        return value is RatioValue.Share { Value: 0 }
            ? DescribeStop(key)
            : $"return to {TextOf(value)}";
    }

    private static string TitleOf(EmulationSetting key, SettingChange change)
    {
        var value = key.Read(change.After);
        if (value is not RatioValue.Share { Value: var share })
        {
            return Describe(key, value);
        }

        var words = Ratios[key.Name];
        return share == 0
            ? DescribeStop(key)
            : $"{words.Do} {Percent(share)} of {WholeOf(key, change)}{words.Rest}";
    }

    private static string AnswerOf(EmulationSetting key, SettingChange change)
    {
        var value = key.Read(change.After);
        var was = $"(was {TextOf(key.Read(change.Before))})";
        var end = $"{DescribeLength(change)} {was}";
        if (value is not RatioValue.Share { Value: var share })
        {
            return Describe(key, value) + end;
        }

        var words = Ratios[key.Name];
        var are = words.IsPassive ? "are " : "";
        var happening = words.Happening + words.Rest;
        if (share == 0)
        {
            return $"{AllOf(key)} {are}no longer {happening}{end}";
        }

        var others = key.EndsTasks ? words.Whole : null;
        var times = DescribeTimes(change, IntervalOf(key, change), others);
        return $"{Percent(share)} of {WholeOf(key, change)} {are}{happening}{times} {was}";
    }

    /// <returns>Null unless the setting is a ratio that hits at an interval.</returns>
    private static TimeSpan? IntervalOf(EmulationSetting key, SettingChange change) => key switch
    {
        _ when key.Read(change.After) is not RatioValue.Share { Value: > 0 } => null,
        { IsOfAgents: true } => change.After.Agents.Interval,
        { IsOfResources: true } => change.After.Resources.Interval,
        _ => key.EndsTasks ? change.Every : null,
    };

    /// <summary>Says when a ratio hits. One that is over before its second interval hits once.
    /// </summary>
    /// <param name="change">The change.</param>
    /// <param name="interval">The time between two hits; null for none.</param>
    /// <param name="others">What a ratio of tasks hits besides services; null for another ratio.
    /// </param>
    private static string DescribeTimes(SettingChange change, TimeSpan? interval, string? others)
    {
        if (interval is not { } time)
        {
            return DescribeLength(change);
        }

        if (change.Length is not { } length || length > time)
        {
            return $", every {DurationText.Format(time)}{DescribeLength(change)}";
        }

        // Its one hit may be over.
        if (change.IsResumed)
        {
            return DescribeLength(change);
        }

        return others is null
            ? $" once; the ratio ends in {DurationText.Format(length)}"
            : $": running services once, {others} for the next {DurationText.Format(length)}";
    }

    private static string DescribeStop(EmulationSetting ratio) =>
        $"stop {Ratios[ratio.Name].Doing} {AllOf(ratio)}{Ratios[ratio.Name].Rest}";

    private static string AllOf(EmulationSetting ratio) =>
        ratio.EndsTasks ? "tasks" : Ratios[ratio.Name].Whole;

    private static string WholeOf(EmulationSetting ratio, SettingChange change) =>
        change.Every is null ? Ratios[ratio.Name].Whole : AllOf(ratio);

    private static string DescribeLength(SettingChange change) =>
        change.Length is { } time ? $" for {DurationText.Format(time)}" : "";

    /// <summary>Whether the change is about more ratios of tasks than a line has room for.
    /// </summary>
    private static bool AreEndsOfTasks(SettingChange change) =>
        change.Keys.Count > 2 && change.Keys.All(key => key.EndsTasks || key.Name == "task_error");

    /// <summary>A launch gets ERROR before any other end is drawn, so the shares do not add up.
    /// </summary>
    private static (double Ends, double Errors) SharesOfTasks(EmulationValues values) =>
        (values.Tasks.EndRatioSum, values.Tasks.RatioTaskError);

    private static string DescribeHits(SettingChange change)
    {
        var (ends, errors) = SharesOfTasks(change.After);
        var tasks = $"{Percent(ends)} of {(change.Every is null ? Jobs : "tasks")}";
        return errors > 0 ? $"{tasks} and {Percent(errors)} of {Launches}" : tasks;
    }

    /// <param name="Do">What the ratio does, as an order: <c>drop</c>.</param>
    /// <param name="Doing">The same while it goes on: <c>dropping</c>.</param>
    /// <param name="Happening">What happens to its targets: <c>dropped</c>.</param>
    /// <param name="Whole">What it is a part of, unless it also hits services.</param>
    private sealed record RatioWords(string Do, string Doing, string Happening, string Whole)
    {
        /// <summary>Whether <see cref="Happening"/> needs "are" before it.</summary>
        public bool IsPassive { get; init; }

        /// <summary>The words that end each of its phrases.</summary>
        public string Rest { get; init; } = "";
    }
}
