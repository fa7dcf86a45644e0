namespace MesosMock.Simulation.Actions;

/// <summary>Parameters that several actions on agents share.</summary>
internal static class AgentParameters
{
    /// <summary>The time that the master takes to detect a lost agent. Without this parameter the
    /// configuration decides.</summary>
    public static ActionParameter Detect { get; } =
        new("detect", ParameterType.Duration, "time until the master marks it unreachable")
        {
            Range = "delay_agent_detected without it",
        };

    public static ActionParameter Down { get; } =
        new("down", ParameterType.Duration, "time until the agent is back") { Default = "5s" };

    public static TimeSpan DownOf(ActionContext context) => context.Arguments.Duration(Down.Name);

    public static TimeSpan DetectionOf(ActionContext context)
    {
        if (context.Arguments.OptionalDuration(Detect.Name) is { } given)
        {
            return given;
        }

        var draw = context.Simulator.Random.Uniform("agent_detected", 0, context.Occurrence);
        return context.Simulator.AgentRatios.DelayAgentDetected.Sample(draw);
    }

    /// <summary>A note if a partition is sure to end before the master detects it; else null.
    /// </summary>
    public static ActionSentence? DescribeLateDetection(ActionContext context)
    {
        const string Unnoticed = "the agent is back before the master notices";
        if (context.Arguments.OptionalDistribution(AgentAction.ReturnAfter) is not { } absence
            || DetectionIfCertain(context) is not { } detection
            || !absence.IsAlwaysBelow(detection))
        {
            return null;
        }

        var time = DurationText.Format(detection);
        return context.Arguments.Has(Detect.Name)
            ? ActionSentence.OfField(Detect.Name, $" has no effect: {Unnoticed}")
            : IgnoredSettings.OfUnnoticed(time, AgentAction.ReturnAfter);
    }

    /// <summary>How long the master takes to detect the lost agent; null if that time is
    /// random.</summary>
    public static TimeSpan? DetectionIfCertain(ActionContext context)
    {
        if (context.Arguments.OptionalDuration(Detect.Name) is { } given)
        {
            return given;
        }

        var configured = context.Simulator.AgentRatios.DelayAgentDetected;
        return configured.IsConstant ? configured.Sample(0) : null;
    }
}
