namespace MesosMock.Simulation.Emulation;

/// <summary>Finds settings of <c>[emulation]</c> whose effect another setting cancels.</summary>
internal static class IgnoredSettings
{
    /// <summary>A sentence for each changed setting that nothing uses. A file gets none, since its
    /// times and amounts may be meant for ratios that an action sets.</summary>
    /// <param name="changed">The settings to look at.</param>
    /// <param name="values">All settings, after the change.</param>
    public static IEnumerable<ActionSentence> Find(
        IReadOnlyList<EmulationSetting> changed, EmulationValues values)
    {
        foreach (var setting in changed)
        {
            if (FindCause(setting, values) is { } others)
            {
                yield return DescribeIdle(setting.Name, others);
            }
        }

        var concernsPartitions = changed.Any(setting =>
            setting.Name is "agent_partitioned" or "delay_agent_detected" or "delay_agent_return");
        if (concernsPartitions && DescribeUnnoticedPartitions(values.Agents) is not null)
        {
            var detection = $"{values.Agents.DelayAgentDetected}";
            yield return OfUnnoticed(detection, "delay_agent_return");
        }
    }

    /// <summary>A sentence if no drawn partition lasts until the master detects it; else null.
    /// </summary>
    public static string? DescribeUnnoticedPartitions(AgentEmulationOptions agents) =>
        agents.RatioAgentPartitioned > 0
        && agents.DelayAgentReturn.IsAlwaysBelow(agents.DelayAgentDetected.Sample(0))
            ? "a partitioned agent is back before the master notices, which takes "
                + $"{agents.DelayAgentDetected}; raise delay_agent_return "
                + $"from {agents.DelayAgentReturn}"
            : null;

    /// <param name="detection">How long the master takes to notice a partition.</param>
    /// <param name="length">The parameter or setting with the partition's length.</param>
    public static ActionSentence OfUnnoticed(string detection, string length) =>
        $"the agent is back before the master notices, which takes {detection}; "
        + $"raise \"{SettingText.FindLabel(length) ?? FieldText.LabelOf(length)}\"";

    private static ActionSentence DescribeIdle(string setting, string[] others)
    {
        var cause = others is []
            ? "while all ratios of agents are 0%"
            : $"until you raise {string.Join(" or ", others.Select(FieldText.SubjectOf))}";
        return ActionSentence.OfField(setting, $" has no effect {cause}");
    }

    /// <returns>The settings that cancel this one, since they are 0; none for all ratios of agents,
    /// and null if it has an effect.</returns>
    private static string[]? FindCause(EmulationSetting setting, EmulationValues values)
    {
        var (tasks, agents, resources) = values;
        var returning =
            agents.RatioAgentPartitioned + agents.RatioAgentRestarted + agents.RatioAgentNewId;
        return setting.Name switch
        {
            "delay_task_lost_recovered" when tasks.RatioTaskLostRecovered == 0 =>
                ["task_lost_recovered"],
            "agent_interval" when agents.RatioSum == 0 => [],
            "delay_agent_return" when returning == 0 =>
                ["agent_partitioned", "agent_restarted", "agent_new_id"],
            "resources_interval" or "delay_resources_return" when resources.RatioLost == 0 =>
                ["resources_lost"],
            "competitor_cpus" or "competitor_mem" when resources.Competitors == 0 =>
                ["competitors"],
            _ => null,
        };
    }
}
