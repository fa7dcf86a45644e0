namespace MesosMock.Console.Data;

/// <summary>Text and tones for active outages, faults and ratios, and for the conditions of
/// agents.</summary>
internal static class ActiveChangeText
{
    /// <summary>Red is for what has failed. What the user has switched on is only a cause.
    /// </summary>
    public static Tone ToneOf(ActiveChange item) => item switch
    {
        { Kind: ActiveChangeKind.Agent } => ToneOf(item.Condition),
        { Kind: ActiveChangeKind.Scheduler, EndLine: SchedulerActions.Restart } => Tone.Failed,
        _ => Tone.Changing,
    };

    public static Tone ToneOf(AgentCondition condition) => condition switch
    {
        AgentCondition.Well => Tone.Running,
        AgentCondition.Killed or AgentCondition.Gone => Tone.Failed,
        AgentCondition.Partitioned or AgentCondition.Disconnected => Tone.Unreachable,
        AgentCondition.Removed or AgentCondition.Replaced => Tone.Away,
        _ => Tone.Changing,
    };

    public static string SignOf(AgentCondition condition) => ToneOf(condition) switch
    {
        Tone.Running => ThemeMarks.Running,
        Tone.Failed => ThemeMarks.Failed,
        Tone.Unreachable => ThemeMarks.Unreachable,
        _ => IsInTransition(condition) ? ThemeMarks.Changing : ThemeMarks.Away,
    };

    public static string TitleOf(ActiveChange item) => item switch
    {
        { Kind: ActiveChangeKind.Agent } => $"{SignOf(item.Condition)} {item.Text}",
        { IsPause: true } => $"‖ {item.Text}",
        _ => item.Text,
    };

    /// <summary>The title of an active outage, fault or ratio, with its remaining time.</summary>
    public static string LineOf(ActiveChange item, Instant now) =>
        item.Until is null ? TitleOf(item) : $"{TitleOf(item)}, {TimeLeft(item.Until, now)}";

    public static string NoteOf(ActiveChange item, ObservedView? view) =>
        $"{item.Note}  {TimeLeft(item.Until, view?.Now ?? default)}".Trim();

    private static string TimeLeft(Instant? until, Instant now) =>
        until is { } end ? $"{SpanText.Countdown(end - now)} left" : "";

    private static bool IsInTransition(AgentCondition condition) =>
        condition is AgentCondition.Restarting or AgentCondition.Awaited or AgentCondition.Draining;
}
