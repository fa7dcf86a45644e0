using System.Globalization;

namespace MesosMock.Simulation.Actions;

internal sealed class UndoAction : ClusterAction
{
    private const string Number = "seq";
    private const string IfLast = "if-last";
    private const string Nothing = "there is nothing to undo";
    private const string NumberMissing = $"--{IfLast} needs the number of an action";

    public override ActionInfo Info { get; } = new(
        "undo",
        "undo or heal",
        "Undoes the last action, or the one with this number. If that fails, it says why, and the "
        + "next undo takes the action before. Events that were already sent are not taken back.")
    {
        Parameters =
        [
            new(Number, ParameterType.Integer, "the action's number in the journal")
            {
                IsPositional = true,
            },
            new(
                IfLast,
                ParameterType.Flag,
                "only if no other action has run since that one"),
        ],
        Danger = Danger.None,
        Key = 'u',
    };

    public override string? WhyNot(ActionContext context)
    {
        if (context.Arguments.Text(Number) is { } text)
        {
            return Find(NumberIn(text), context, out var found)?.Message
                ?? Refuse(found!, context); // not refused
        }

        if (context.Arguments.Flag(IfLast))
        {
            return NumberMissing;
        }

        return context.Simulator.Actions.History.Undoable.Any(past => Refuse(past, context) is null)
            ? null
            : Nothing;
    }

    public override ActionOutcome Run(ActionContext context) =>
        context.Arguments.Text(Number) is { } text ? TakeBack(NumberIn(text), context)
            : context.Arguments.Flag(IfLast) ? ActionRefusal.Bad(NumberMissing)
            : TakeBackLast(context);

    private static ActionOutcome TakeBack(long sequence, ActionContext context) =>
        Find(sequence, context, out var found) ?? Try(found!, context); // not refused

    /// <summary>Finds the action; with <c>--if-last</c> only if none came after it.</summary>
    private static ActionRefusal? Find(
        long sequence, ActionContext context, out PastAction? found)
    {
        var history = context.Simulator.Actions.History;
        if (history.Find(sequence, out found) is { } refusal)
        {
            return refusal;
        }

        return context.Arguments.Flag(IfLast) && history.FindNewer(sequence) is { } newer
            ? ActionRefusal.Impossible(
                $"{newer.Result.Line} ({newer.Result.Sequence}) was done since "
                    + $"{found!.Result.Line} ({sequence}); " // not refused, so there
                    + $"undo {sequence} takes back that one all the same")
            : null;
    }

    /// <summary>
    /// An action that cannot be undone is only skipped after that was reported: a user who undoes a
    /// mistake does not expect an older action to change.
    /// </summary>
    private static ActionOutcome TakeBackLast(ActionContext context)
    {
        var passed = new List<PastAction>();
        var told = "";
        foreach (var past in context.Simulator.Actions.History.Undoable.ToArray())
        {
            if (passed.Count > 0 && Refuse(past, context) is null)
            {
                passed.ForEach(action => action.IsSkipped = true);
                return ActionRefusal.Impossible(
                    $"{told}; undo again takes back {past.Result.Line}");
            }

            var outcome = Try(past, context);
            if (outcome.Refusal is not { } refusal)
            {
                return outcome;
            }

            told = passed.Count == 0 ? refusal.Message : told;
            passed.Add(past);
        }

        return ActionRefusal.Impossible(told.Length == 0 ? Nothing : $"{Nothing}: {told}");
    }

    private static ActionOutcome Try(PastAction past, ActionContext context)
    {
        if (Refuse(past, context) is { } reason)
        {
            return ActionRefusal.Impossible(reason);
        }

        var line = past.Result.UndoAction!; // not refused, so not null
        var outcome = context.Simulator.Actions.Run(line, context.Sequence);
        if (outcome.Refusal is { } impossible)
        {
            return ActionRefusal.Impossible(
                $"{past.Result.Line} cannot be undone now: {impossible.Message}");
        }

        past.IsDone = true;
        return ActionOutcome.Done($"undid {past.Result.Line}: {outcome.Effect}") with
        {
            Touched = outcome.Touched,
        };
    }

    /// <summary>Why an action cannot be undone; null if only trying can tell.</summary>
    private static string? Refuse(PastAction past, ActionContext context) =>
        past.Result.UndoAction is not { } line
            ? $"{past.Result.Line} cannot be undone"
                + (past.Info.WhyNoUndo is { } why ? $": {why}" : "")
        : past.IsInEffect?.Invoke() is false ? $"{past.Result.Line} is over already"
        : context.Simulator.Actions.Check(line) is [{ } reason]
            ? $"{past.Result.Line} cannot be undone now: {reason}"
        : null;

    private static long NumberIn(string text) => long.Parse(text, CultureInfo.InvariantCulture);
}

internal sealed class PanicAction : ClusterAction
{
    public override ActionInfo Info { get; } = new(
        "panic",
        "heal all",
        "Heals all faults, agents and frameworks, sends held messages, ends temporary ratios and "
        + "resumes time at 1x. Permanent ratios, drains and deactivations stay.")
    {
        Danger = Danger.None,
        Key = '!',
    };

    public override ActionOutcome Run(ActionContext context)
    {
        var done = new List<string>();
        var touched = new List<TouchedTarget>();
        var sent = context.Simulator.Messages.SendAll();
        if (sent > 0)
        {
            done.Add($"{Counts.Of(sent, "held message")} sent on");
        }

        var healed = context.Simulator.Faults.HealAll();
        if (healed.Count > 0)
        {
            done.Add($"{Counts.Of(healed.Count, "fault")} healed and disarmed");
        }

        HealAgents(context.Simulator, done, touched);
        HealFrameworks(context.Simulator, done, touched);
        if (context.Simulator.RealTasks?.Host.ResumeAll() is > 0 and var resumed)
        {
            done.Add($"{Counts.Of(resumed, "paused program")} resumed");
        }

        var temporary = context.Simulator.SettingOverrides.EndTemporaries();
        if (temporary > 0)
        {
            done.Add($"{Counts.Of(temporary, "temporary ratio")} ended");
        }

        if (context.Simulator.Clock is { IsPaused: true } or { Speed: not 1 })
        {
            context.Simulator.SetClock(new(1, IsPaused: false));
            done.Add("time runs at 1x");
        }

        EmulationSetting[] set = [.. context.Simulator.SettingOverrides.PermanentlyChanged];
        if (set.Length > 0)
        {
            var ratios = RatioLines.Of(set, context.Simulator.SettingOverrides.Lasting);
            done.Add($"ratios stay as set: {ratios} (ratio reset)");
        }

        return ActionOutcome.Done(
            done.Count > 0 ? string.Join("; ", done) : "nothing was wrong") with
        {
            Touched = touched,
        };
    }

    private static void HealAgents(
        Simulator simulator, List<string> done, List<TouchedTarget> touched)
    {
        var unreachable = simulator.AgentTable.All
            .Where(agent => agent.IsPresent && !agent.IsReachable).ToArray();
        foreach (var agent in unreachable)
        {
            simulator.Agents.Return(agent);
        }

        var withheld = simulator.AgentTable.All.Where(agent => agent.IsWithheld).ToArray();
        foreach (var agent in withheld)
        {
            AgentAction.Release(agent, simulator);
        }

        Tell(unreachable, "healed");
        Tell(withheld, "released");

        void Tell(Agent[] agents, string what)
        {
            if (agents.Length > 0)
            {
                done.Add($"{Counts.Of(agents, SelectorMatcher.ShortIdOf, "agent")} {what}");
                touched.AddRange(agents.Select(
                    agent => new TouchedTarget(TargetKind.Agent, agent.Id.Value)));
            }
        }
    }

    private static void HealFrameworks(
        Simulator simulator, List<string> done, List<TouchedTarget> touched)
    {
        var starved = simulator.FrameworkTable.Known.Where(known => known.IsStarved).ToArray();
        foreach (var framework in starved)
        {
            FrameworkAction.ResumeOffers(framework, simulator);
            touched.Add(new(TargetKind.Framework, framework.Id.Value));
        }

        if (starved.Length > 0)
        {
            done.Add($"{Counts.Of(starved, known => known.Info.Name, "framework")} offered again");
        }
    }
}
