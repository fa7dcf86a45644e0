using MesosMock.Protocol.V1;

namespace MesosMock.Simulation.Actions;

/// <summary>
/// Words what an action has done, from typed facts, once for the console, <c>ctl</c>, the journal
/// and the web page. The other classes of this folder are its parts. No text has the syntax of an
/// action line.
/// </summary>
internal static class ActionText
{
    /// <summary>The title of an action's question and of its story, such as <c>partition agent S3
    /// for 30s</c>.</summary>
    public static string TitleOf(ParsedAction line, ActionDetails details)
    {
        if (details.Settings is { } change && line.Action is SetRatios)
        {
            return SettingText.TitleOf(change);
        }

        return DescribeDeed(line, details) + FieldText.DescribeGiven(line);
    }

    /// <summary>What a question says about the undo of an action that is hard to take back.
    /// </summary>
    /// <param name="action">The action.</param>
    /// <param name="undoKey">The key or the button that undoes it.</param>
    public static string WarnOf(ActionInfo action, string undoKey) => action switch
    {
        { Undo: UndoKind.None } => "This cannot be undone.",
        { SchedulesOutage: true } => $"Press {undoKey} to end the window; lost tasks stay lost.",
        { Name: "agents kill" } =>
            $"A killed agent stays down until you press {undoKey} to undo this.",
        _ => $"You can undo this with {undoKey}, but tasks that have ended do not return.",
    };

    /// <summary>The answer to an action that has just run, with its remarks.</summary>
    public static string AnswerOf(
        ParsedAction line, ActionDetails details, ActionFacts facts, Instant now)
    {
        List<string> parts = [AnswerText.Of(line, details, facts, now)];
        if (details is { AlsoEnded: not [], HasEndedOutage: true })
        {
            parts.Add($"ended, too: {List(details.AlsoEnded)}");
        }

        if (details.GoingOn is not [])
        {
            parts.Add($"still active: {List(details.GoingOn)}");
        }

        if (details.LeftOut > 0 && line.Action.Info.Role != ActionRole.Repair)
        {
            parts.Add($"{details.LeftOut:N0} left out");
        }

        parts.AddRange(details.Remarks.Select(remark => WordRemark(remark, line)));
        return string.Join("; ", parts);
    }

    /// <summary>Says which key helps after a refusal.</summary>
    /// <param name="remedy">What helps.</param>
    /// <param name="key">The key that the user has for it.</param>
    public static string OfRemedy(Remedy remedy, string key) => remedy switch
    {
        Remedy.EndFailure => $"press {key} to end that",
        Remedy.ListActive => $"press {key} for what is still active",
        Remedy.ResumeTime => $"press {key} to go on",
        _ => $"for another update, press {key} and the right arrow, and set "
            + $"\"{FieldText.LabelOf(TaskAction.Illegal)}\"",
    };

    /// <summary>Names a few things, and counts the rest.</summary>
    public static string List(IReadOnlyList<string> names, string separator = ", ")
    {
        const int NamedMax = 3;
        var named = string.Join(separator, names.Take(NamedMax));
        return names.Count > NamedMax ? $"{named}{separator}{names.Count - NamedMax} more" : named;
    }

    /// <summary>The parameters of a fault have no labels. Behind a shortcut, the user has seen only
    /// those that the line has as pairs.</summary>
    private static string WordRemark(ActionSentence remark, ParsedAction line) => line switch
    {
        { Action: FaultShortcut, Pairs: [] } when remark.Field is { } field =>
            $"{FieldText.LabelOf(field)} has no effect here",
        { Action: FaultShortcut or AddFault } => remark.Text,
        _ => remark.FormText,
    };

    public static string DescribeDeed(ParsedAction line, ActionDetails details)
    {
        // Only a run names its rule or its breakpoint.
        var hasRun = details.Name is not "";
        var info = line.Action.Info;
        var targets = details.Targets.Long;
        var given = line.Arguments;
        var verb = info.Name.Split(' ')[^1];
        return info.Name switch
        {
            _ when line.Action is FaultShortcut => FaultShortcutText.TitleOf(line, details.Targets),
            "agents new-id" => $"give {targets} a new id",
            "agents gone" => $"mark {targets} as gone",
            "agents maintenance" => $"schedule maintenance of {targets}",
            "agents oversubscribe" => $"set the revocable resources of {targets}",
            "agents add" => $"add {(targets is "" ? "agents" : targets)}",
            "agents heal" or "frameworks heal" => $"undo the failures of {targets}",
            TaskAction.ForceName => DescribeForce(given.State(TaskAction.State), targets),
            "tasks message" => $"send a message from {targets}",
            "tasks disconnect" => $"end the executor's stream of {targets}",
            "tasks unready" or "tasks ready" or "tasks unhealthy" or "tasks healthy" =>
                $"make {targets} {verb}",
            "offers withhold" or "offers release" => $"{verb} the offers of {targets}",
            ShortageAction.Name when ShortageAction.IsEnd(line) => "end the resource shortage",
            ShortageAction.Name => $"resource shortage of {FieldText.PercentOf(line)}",
            "frameworks reset" => $"reset the connection of {targets}",
            "frameworks no-offers" => $"stop offers to {targets}",
            "frameworks error" => $"send ERROR to {targets}",
            "frameworks expire" => $"expire the failover timeout of {targets}",
            "master failover" => "fail the master over",
            "fault add" when hasRun => $"add {details.Name}",
            FaultAction.Heal when hasRun => $"undo {details.Name}",
            "fault arm" or "fault fire" or "fault disarm" when hasRun => $"{verb} {details.Name}",
            "messages send" => given.Has(MessageActions.Json) ? "edit message" : "send message",
            BreakActions.Noun when hasRun => $"break at {details.Name}",
            _ when info.Targets is not null => $"{verb} {targets}",
            _ => info.Title.TrimEnd('…'),
        };
    }

    private static string DescribeForce(TaskState state, string targets) => state switch
    {
        TaskState.Failed => $"fail {targets}",
        TaskState.Dropped => $"drop {targets}",
        _ => $"set {targets} to {EnumNames<TaskState>.ShortName(state)}",
    };
}
