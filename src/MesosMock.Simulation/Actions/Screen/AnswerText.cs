using System.Diagnostics;
using System.Globalization;

namespace MesosMock.Simulation.Actions;

/// <summary>Says what an action has done, without its remarks.</summary>
internal static class AnswerText
{
    public static string Of(
        ParsedAction line, ActionDetails details, ActionFacts facts, Instant now)
    {
        var info = line.Action.Info;
        return info.Noun switch
        {
            _ when line.Action is FaultShortcut =>
                FaultShortcutText.AnswerOf(line, details, facts.WaitsForLaunch),
            "agents" => OfAgents(line, details) + DescribeWait(details),
            "tasks" => OfTasks(line, details),
            "offers" or "resources" => OfOffers(line, details),
            "frameworks" => OfFrameworks(line, details),
            "fault" => OfFault(line, details),
            "messages" or BreakActions.Noun => OfMessages(line, details, now),
            "time" => OfTime(line, details, facts),
            UndoAction.Name when facts.ChangesNothing =>
                UndoText.OfOver(details.Undone!.Result.Title), // an undo has run
            UndoAction.Name => UndoText.AnswerOf(details) + DescribeWait(details),
            _ => OfCluster(line, details, facts),
        };
    }

    /// <summary>Says whether a stopped cluster has gone on.</summary>
    public static string OfGoingOn(ActionDetails details) =>
        details.NextStop is { } next ? $"stopped again at {next.Title}" : "time goes on";

    private static string OfAgents(ParsedAction line, ActionDetails details)
    {
        var given = line.Arguments;
        var agents = details.Targets.Long;
        var tasks = Counts.Of(details.Tasks, "task");
        var hit = $"{tasks}, {Counts.Of(details.Offers, "offer")} affected";
        return line.Action.Info.Name switch
        {
            "agents kill" => $"{agents} killed; {hit}",
            "agents partition" => given.OptionalDistribution(AgentAction.ReturnAfter) is { } time
                ? $"{agents} partitioned, back in {time}; {hit}"
                : $"{agents} partitioned until undone; {hit}",
            "agents restart" => $"{agents} restarting, back in {Down()}; {hit}",
            "agents new-id" => $"{agents} restarting, back in {Down()} under a new id; {hit}",
            "agents reconfigure" =>
                $"{agents} restarting, {DescribeComeback(details, Down())}; {hit}",
            "agents gone" => $"{agents} marked gone; {hit}",
            "agents drain" => $"{agents} draining; {hit}",
            "agents deactivate" => $"{agents} deactivated; {hit}",
            "agents reactivate" => $"{agents} reactivated",
            "agents remove" => $"{agents} removed; {hit}",
            "agents maintenance" => $"{agents} scheduled to go down in {given.Words("in")} for "
                + $"{given.Words("for")}{DescribeNeighbours(details)}; {hit}",
            "agents oversubscribe" =>
                $"revocable resources of {agents}: {given.Required(AgentAction.Revocable)}",
            "agents add" => $"{agents} added",
            "agents heal" when details.HasEndedOutage => UndoText.DescribeReturn(details.Targets),
            "agents heal" => DescribeEnded(details),
            _ => throw NoWords(line),
        };

        string Down() => given.Words(AgentParameters.Down.Name);
    }

    private static string DescribeEnded(ActionDetails details) => details.AlsoEnded is []
        ? $"no failure of {details.Targets.Long} was left to end"
        : $"ended: {ActionText.List(details.AlsoEnded)}";

    private static string DescribeWait(ActionDetails details) =>
        details.AwaitsLeader ? " (as soon as a master leads)" : "";

    private static string DescribeNeighbours(ActionDetails details) =>
        details.AgentsOnSameMachine > 0
            ? $", with {Counts.Of(details.AgentsOnSameMachine, "agent")} on the same machine"
            : "";

    private static string DescribeComeback(ActionDetails details, string down)
    {
        var comeback = details.Comeback!; // the action has run
        if (comeback.Refusal is not { } refusal)
        {
            return comeback.KeepIds switch
            {
                true => $"back in {down} with the same id",
                false => $"back in {down} under a new id",
                null => $"back in {down}",
            };
        }

        var who = details.Targets.Count == 1 ? "it" : $"{comeback.Refusing:N0} of them";
        var remedy = comeback switch
        {
            { NewIdHelps: false } => "",
            { AdditivePolicyHelps: true } =>
                " (the policy additive, a reboot or a new id lets it start)",
            _ => " (a reboot or a new id lets it start)",
        };
        return $"but {who} will refuse to start: {refusal}{remedy}";
    }

    private static string OfTasks(ParsedAction line, ActionDetails details)
    {
        var tasks = details.Targets.Long;
        return line.Action.Info.Name switch
        {
            TaskAction.ForceName => DescribeForce(line, tasks, details.State),
            "tasks kill" => $"{tasks} killed",
            "tasks message" => $"{tasks} sent a message",
            "tasks crash" => $"{tasks} crashed",
            "tasks pause" => $"{tasks} paused{FieldText.DescribeLength(line)}",
            ProcessActions.Resume => $"{tasks} resumed",
            "tasks disconnect" => $"{tasks} lost the executor's stream",
            "tasks unready" => $"{tasks} made unready{FieldText.DescribeLength(line)}",
            ReadinessActions.Ready => $"{tasks} made ready",
            HealthActions.Unhealthy => $"{tasks} made unhealthy",
            HealthActions.Healthy => $"{tasks} made healthy",
            _ => throw NoWords(line),
        };
    }

    private static string DescribeForce(ParsedAction line, string tasks, string state)
    {
        var given = line.Arguments;
        var delay = given.Has(TaskAction.After) ? $" after {given.Words(TaskAction.After)}" : "";
        var rate = given.Has(TaskAction.Rate)
            ? $", {Number(given.Number(TaskAction.Rate))} each second"
            : "";
        return $"{tasks} forced to {state}{delay}{rate}";
    }

    private static string OfOffers(ParsedAction line, ActionDetails details)
    {
        var given = line.Arguments;
        var names = details.Targets;
        return line.Action.Info.Name switch
        {
            "offers rescind" when given.Flag(OfferAction.Silent) =>
                $"{names.Long} withdrawn without a RESCIND",
            "offers rescind" => $"{names.Long} rescinded",
            "offers expire" when given.Duration(OfferAction.After) > TimeSpan.Zero =>
                $"{names.Long} will expire in {given.Words(OfferAction.After)}, unless answered",
            "offers expire" => $"{names.Long} expired",
            "offers withhold" => $"no new offers from {names.Long}",
            "offers release" => UndoText.DescribeOffersFrom(names),
            ShortageAction.Name when ShortageAction.IsEnd(line) => UndoText.ShortageHasEnded,
            ShortageAction.Name =>
                $"shortage of {FieldText.PercentOf(line)}{FieldText.DescribeLength(line)}; "
                + $"{Counts.Of(details.Offers, "offer")} rescinded; running tasks stay",
            _ => throw NoWords(line),
        };
    }

    private static string OfFrameworks(ParsedAction line, ActionDetails details)
    {
        var frameworks = details.Targets.Long;
        var killed = $"{Counts.Of(details.Tasks, "task")} killed";
        return line.Action.Info.Name switch
        {
            "frameworks disconnect" => $"{frameworks} disconnected",
            "frameworks reset" => $"connection of {frameworks} reset",
            "frameworks no-offers" =>
                $"no new offers to {frameworks}{FieldText.DescribeLength(line)}",
            "frameworks error" => $"{frameworks} got ERROR, and lost the connection",
            "frameworks expire" => $"failover timeout of {frameworks} expired; {killed}",
            "frameworks remove" => $"{frameworks} removed; {killed}",
            "frameworks heal" when details.HasEndedOutage =>
                UndoText.DescribeOffersTo(details.Targets),
            "frameworks heal" => DescribeEnded(details),
            _ => throw NoWords(line),
        };
    }

    private static string OfFault(ParsedAction line, ActionDetails details)
    {
        var fault = details.Name;
        return line.Action.Info.Name switch
        {
            "fault add" => $"{fault} added{FieldText.DescribeLength(line)}: "
                + FaultCatalogue.Find(line.Arguments.Required(AddFault.Id))?.Title,
            "fault arm" => $"armed: {fault}",
            "fault fire" when details.Count > 0 =>
                $"fired on {Counts.Of(details.Count, "target")}: {fault}",
            "fault fire" => $"fires at its next opportunity: {fault}",
            "fault disarm" => $"disarmed: {fault}",
            FaultAction.Heal => $"ended: {fault}",
            "fault list" => ListRules(details.Rules),
            _ => throw NoWords(line),
        };
    }

    private static string ListRules(IReadOnlyList<ListedRule> rules) => rules is []
        ? "no faults"
        : string.Join("; ", rules.Select(rule =>
            $"{rule.Number} {rule.Fault} {FaultAction.WordOf(rule.State)}, fired {rule.Fired}"));

    private static string OfMessages(ParsedAction line, ActionDetails details, Instant now)
    {
        var message = details.Messages is [var first, ..] ? first.Title : "";
        var goingOn = details.GoesOn ? $"; {OfGoingOn(details)}" : "";
        return line.Action.Info.Name switch
        {
            "messages list" => ListMessages(details, now),
            "messages send" when line.Arguments.Has(MessageActions.Json) =>
                $"{message} sent on, changed",
            "messages send" => $"{message} sent on",
            "messages drop" => $"{message} lost",
            BreakActions.Step => $"{message} delivered",
            BreakActions.Noun => $"breakpoint set at {details.Name}",
            BreakActions.Clear when details.Name is "" =>
                $"{Counts.Of(details.Count, "breakpoint")} removed{goingOn}",
            BreakActions.Clear => UndoText.DescribeRemovedBreakpoint(details),
            _ => throw NoWords(line),
        };
    }

    private static string ListMessages(ActionDetails details, Instant now)
    {
        var lines = details.Messages.Select(
            held => $"{held.Number} {held.Title}, held {SpanText.Rough(now - held.Since)}");
        var unlisted = details.Count - details.Messages.Count;
        var more = unlisted > 0 ? $"; and {unlisted} more" : "";
        return details.Count == 0 ? "no messages are held" : string.Join("; ", lines) + more;
    }

    private static string OfTime(ParsedAction line, ActionDetails details, ActionFacts facts)
    {
        var jump = $"time jumps by {DurationText.Format(facts.TimeJump)}";
        return line.Action.Info.Name switch
        {
            "time pause" => "time is paused",
            BreakActions.StopTime => "time is paused, and so are the framework's time limits",
            BreakActions.ResumeTime => OfGoingOn(details),
            "time step" => jump,
            "time next" => $"{jump} to the next event",
            "time speed" => DescribeSpeed(line.Arguments.Number(ClusterActions.Factor), details),
            _ => throw NoWords(line),
        };
    }

    public static string DescribeSpeed(double speed, ActionDetails details)
    {
        var runs = details.Clock.IsPaused ? "time is paused, and goes on" : "time runs";
        return $"{runs} at {Number(speed)}x (was {Number(details.Clock.Speed)}x)";
    }

    private static string OfCluster(ParsedAction line, ActionDetails details, ActionFacts facts)
    {
        var given = line.Arguments;
        var leader = details.NextLeader is { } number ? $"master {number}" : "another master";
        var ratios = details.KeepsRatios ? "; ratios stay as set" : "";
        return line.Action.Info.Name switch
        {
            "master failover" =>
                $"no master for {given.Words(ClusterActions.Gap)}, then {leader} leads",
            SchedulerActions.Restart => "the framework's process starts again",
            SchedulerActions.Kill => "the framework's process is killed",
            SchedulerActions.Pause => "the framework's process is paused",
            SchedulerActions.Resume => "the framework's process goes on",
            SchedulerActions.Replay or ClusterActions.Reset => "a fresh cluster starts",
            _ when details.Settings is { } change => SettingText.AnswerOf(change),
            RatioLines.Reset => "all ratios are as configured already",
            "ratio save" => "the lasting ratios are in the configuration file",
            SetExpectation.Name => string.Join("; ", details.Expected.Select(FieldText.Describe)),
            SetExpectation.SaveName => "the changed values are in the configuration file",
            "record start" =>
                $"the journal is recorded in {given.Required(ClusterActions.FileName)}",
            "record stop" => UndoText.RecordIsComplete,
            HealAllAction.Name =>
                (facts.ChangesNothing ? "nothing to undo" : "failures undone") + ratios,
            _ => throw NoWords(line),
        };
    }

    private static string Number(double number) => number.ToString(CultureInfo.InvariantCulture);

    private static UnreachableException NoWords(ParsedAction line) =>
        new($"The action {line.Action.Info.Name} has no answer.");
}
