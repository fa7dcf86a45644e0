using System.Globalization;

namespace MesosMock.Simulation.Actions;

/// <summary>Says what an undo would do, and what it has done.</summary>
internal static class UndoText
{
    public const string ShortageHasEnded = "the resource shortage has ended";
    public const string RecordIsComplete = "the record is complete";

    /// <summary>What the undo of an active action would do, such as <c>bring S3 back</c>.</summary>
    public static string LabelOf(PastAction past, Simulator simulator)
    {
        var details = past.Details;
        var failures = past.FindEndable();
        var names = NameTargets(past, failures).Short;
        return past.Info.Name switch
        {
            "agents kill" when failures.Exists(HidesOutage) => $"undo the kill of {names}",
            "agents kill" or "agents partition" or "agents restart" => $"bring {names} back",
            "agents drain" => $"end the drain of {names}",
            "agents deactivate" => $"reactivate {names}",
            "agents maintenance" => $"end the maintenance of {names}",
            "agents add" => $"remove {names}",
            "offers withhold" => $"offer {names} again",
            "frameworks no-offers" => $"resume offers to {names}",
            "tasks pause" => $"resume {names}",
            "tasks unready" => $"make {names} ready",
            HealthActions.Unhealthy => $"make {names} healthy",
            ShortageAction.Name => "end the shortage",
            SchedulerActions.Kill => "start the framework",
            SchedulerActions.Pause => "resume the framework",
            "master failover" => "end the failover",
            "fault arm" => $"disarm {details.Name}",
            "record start" => "stop the record",
            "time pause" or BreakActions.StopTime => "resume time",
            "time speed" =>
                string.Create(CultureInfo.InvariantCulture, $"return to {details.Clock.Speed}x"),
            BreakActions.Noun => "remove the breakpoint",
            _ when details.Settings is { } change => SettingText.UndoLabelOf(
                change.Keys,
                simulator.SettingOverrides.Without(ActiveSetting.EntriesOf(failures)).Active),
            _ => $"end {details.Name}",
        };

        bool HidesOutage(ActiveFailure kill) =>
            kill.Target is Agent agent && simulator.AgentOutages.FindEarlier(agent) is not null;
    }

    /// <summary>The same for a narrow key bar, such as <c>undo kill</c>.</summary>
    public static string BriefLabelOf(PastAction past) => past.Info.Name switch
    {
        "agents kill" or SchedulerActions.Kill => "undo kill",
        "agents partition" => "undo partition",
        "agents restart" => "undo restart",
        "agents drain" => "undo drain",
        "master failover" => "end failover",
        ShortageAction.Name => "end shortage",
        "time pause" or BreakActions.StopTime => "resume time",
        _ when past.Details.Settings is not null => "undo ratio",
        _ => past.Result.Facts.RuleAdded is null ? "undo" : "undo fault",
    };

    /// <param name="details">The facts of an undo that has just run.</param>
    public static string AnswerOf(ActionDetails details)
    {
        var past = details.Undone!; // an undo has run
        var targets = details.Targets.Count > 0 ? details.Targets : past.Details.Targets;
        var names = targets.Short;
        var are = targets.Verb("is", "are");
        var still = details.StillIn is { } condition ? AgentConditions.WordOf(condition) : null;
        var but = $"but {(targets.Count == 1 ? "it is" : "some are")} still {still}";
        return past.Info.Name switch
        {
            "agents kill" when still is not null => $"the kill of {names} is undone, {but}",
            "agents partition" when still is not null =>
                $"the partition of {names} has ended, {but}",
            "agents restart" when still is not null => $"the restart of {names} has ended, {but}",
            "agents drain" when still is not null => $"the drain of {names} has ended, {but}",
            "agents deactivate" when still is not null =>
                $"the deactivation of {names} has ended, {but}",
            "agents kill" or "agents partition" or "agents restart" => DescribeReturn(targets),
            "agents drain" or "agents deactivate" => $"{names} {are} active again",
            "agents reactivate" => $"{names} {are} deactivated again",
            "agents maintenance" => $"the maintenance of {names} has ended",
            "agents add" => $"{names} {are} removed again",
            "offers withhold" => DescribeOffersFrom(targets),
            "offers release" => $"no new offers from {targets.Long}",
            "frameworks no-offers" => DescribeOffersTo(targets),
            "tasks pause" => $"{names} {targets.Verb("runs", "run")} again",
            "tasks unready" => $"{names} {are} ready again",
            HealthActions.Unhealthy => $"{names} {are} healthy again",
            ShortageAction.Name => ShortageHasEnded,
            SchedulerActions.Kill => "the framework's process starts again",
            SchedulerActions.Pause => "the framework's process goes on",
            "master failover" => "the failover has ended: a master leads",
            "fault arm" => $"disarmed: {details.Name}",
            "fault disarm" => $"armed: {details.Name}",
            "record start" => RecordIsComplete,
            "time pause" or BreakActions.StopTime => AnswerText.OfGoingOn(details),
            BreakActions.ResumeTime => "time is paused again",
            "time speed" => AnswerText.DescribeSpeed(past.Details.Clock.Speed, details),
            BreakActions.Noun => DescribeRemovedBreakpoint(details),
            _ when details.Settings is { } change => SettingText.AnswerOf(change),
            _ => $"ended: {details.Name}",
        };
    }

    /// <summary>The answer of the key or the button that undoes all failures.</summary>
    /// <param name="plan">What it has run.</param>
    /// <param name="key">The key, whose next press ends the rest; null for the button.</param>
    /// <returns>Null if the answer of <c>heal</c> says it all.</returns>
    public static string? OfAll(HealPlan plan, string? key)
    {
        if (plan.Left is not [])
        {
            var rest =
                key is null ? "the configuration's ratios stay" : $"press {key} again to end";
            return $"failures undone; {rest}: {ActionText.List([.. plan.Left])}";
        }

        string[] ended = [.. plan.Ended.Select(step => step.Text)];
        return ended is [] ? null : $"all is undone, including: {ActionText.List(ended)}";
    }

    public static string OfOver(string title) => $"\"{title}\" is over already";

    public static string DescribeReturn(TargetNames agents) =>
        $"{agents.Short} {agents.Verb("is", "are")} back";

    public static string DescribeOffersFrom(TargetNames agents) =>
        $"{agents.Short} {agents.Verb("is", "are")} offered again";

    public static string DescribeOffersTo(TargetNames frameworks) =>
        $"{frameworks.Short} {frameworks.Verb("gets", "get")} offers again";

    public static string DescribeRemovedBreakpoint(ActionDetails details)
    {
        var removed = $"breakpoint at {details.Name} removed";
        return details.GoesOn ? $"{removed}; {AnswerText.OfGoingOn(details)}" : removed;
    }

    /// <summary>Names the targets of those failures of an action that are left.</summary>
    public static TargetNames NameTargets(PastAction past, IEnumerable<ActiveFailure> left)
    {
        var all = past.Details.Targets;
        object[] targets = [.. left.Select(failure => failure.Target).OfType<object>()];
        return past.Info.Targets is { } kind && targets.Length > 0 && targets.Length != all.Count
            ? TargetNames.Of(kind, targets)
            : all;
    }
}
