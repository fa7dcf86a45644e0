namespace MesosMock.Simulation.Actions;

internal sealed class UndoAction : ClusterAction
{
    /// <summary>What screens say if only an undo of all failures is left to undo.</summary>
    public const string AllAreUndone = "all failures are undone already";

    private const string IfLast = "if-last";
    private const string Number = "seq";
    private const string Nothing = "there is nothing to undo";
    private const string NumberMissing = $"--{IfLast} needs the number of an action";

    public override ActionInfo Info { get; } = new(
        "undo",
        "undo",
        "Undoes the last action, or the one with this number. If that fails, it says why, and the "
        + "next undo takes the action before. Events that were already sent are not taken back.")
    {
        Role = ActionRole.Repair,
        StoryTitle = (_, _) => "undo",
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

    /// <summary>With <c>--if-last</c>, the action is undone only if no other came after it.
    /// </summary>
    public override ActionRefusal? WhyNot(ActionContext context)
    {
        if (context.Arguments.OptionalInteger(Number) is not { } sequence)
        {
            return context.Arguments.Flag(IfLast) ? ActionRefusal.Bad(NumberMissing) : null;
        }

        var history = context.Simulator.Actions.History;
        if (history.Find(sequence) is not { } found)
        {
            return ActionRefusal.Missing($"there is no action {sequence} to undo");
        }

        if (found.IsDone)
        {
            return ActionRefusal.Impossible($"action {sequence} is undone, or an undo itself");
        }

        if (context.Arguments.Flag(IfLast) && history.FindNewer(sequence) is { } newer)
        {
            var reason = $"{newer.Result.Line} ({newer.Result.Sequence}) was done since "
                + $"{found.Result.Line} ({sequence}); "
                + $"undo {sequence} takes back that one all the same";
            return ActionRefusal.Impossible(reason);
        }

        return Refuse(found, context);
    }

    /// <summary>Also checks that there is something to undo. A run finds that out itself, and then
    /// says why.</summary>
    public override ActionRefusal? Check(ActionContext context)
    {
        var candidates = context.Simulator.Actions.History.Undoable;
        var hasCandidate =
            context.Arguments.Has(Number) || candidates.Any(past => CanUndo(past, context));
        return WhyNot(context) ?? (hasCandidate ? null : ActionRefusal.Impossible(Nothing));
    }

    public override ActionOutcome Run(ActionContext context) =>
        context.Arguments.OptionalInteger(Number) is { } sequence
            ? Undo(context.Simulator.Actions.History.Find(sequence)!, context) // not refused
            : UndoLast(context);

    /// <summary>
    /// Undoes the last action. If that is irreversible, this undo says so and only the next skips
    /// it: a user who undoes a mistake does not expect an older action to change.
    /// </summary>
    private static ActionOutcome UndoLast(ActionContext context)
    {
        var refused = new List<PastAction>();
        ActionRefusal? firstRefusal = null;
        foreach (var past in context.Simulator.Actions.History.Undoable.ToArray())
        {
            if (firstRefusal is not null && CanUndo(past, context))
            {
                refused.ForEach(action => action.IsSkipped = true);
                return firstRefusal.Within(
                    reason => $"{reason}; undo again takes back {past.Result.Line}");
            }

            var outcome = Undo(past, context);
            if (outcome.Refusal is not { } refusal)
            {
                return outcome;
            }

            firstRefusal ??= refusal;
            refused.Add(past);
        }

        if (firstRefusal is not null && refused[0].Info.Name == HealAllAction.Name)
        {
            firstRefusal = firstRefusal with { ShownMessage = AllAreUndone };
        }

        return firstRefusal?.Within(reason => $"{Nothing}: {reason}")
            ?? ActionRefusal.Impossible(Nothing);
    }

    /// <summary>A scenario undoes a failure by its number. It must go on if the framework has
    /// rightly replaced the task that was unhealthy, unready or paused.</summary>
    private static bool HasEndedWithTasks(PastAction past, ActionContext context)
    {
        var simulator = context.Simulator;
        var isByNumber = context.Arguments.Has(Number) && !context.Arguments.Flag(IfLast);
        var targets = past.Result.Touched;
        return isByNumber && !simulator.Options.IsOfRecordUpTo8 && targets.Count > 0
            && targets.All(target => target.Kind == TargetKind.Task && !Runs(target.Id));

        bool Runs(string id) => simulator.FrameworkTable.Known.Any(framework =>
            framework.Tasks.Find(new(id)) is { Stage: TaskStage.Running, Kill: null });
    }

    private static ActionOutcome Undo(PastAction past, ActionContext context)
    {
        if (Refuse(past, context) is { } refusal)
        {
            return refusal;
        }

        var line = past.Result.UndoAction!; // not refused, so not null
        var outcome = context.Simulator.Actions.Run(line, context.Sequence);
        if (outcome.Refusal is not null && HasEndedWithTasks(past, context))
        {
            outcome = ActionOutcome.Unchanged("its tasks have ended");
        }

        if (outcome.Refusal is { } impossible)
        {
            return RefuseForNow(past, impossible);
        }

        past.IsDone = true;
        var undone = $"undone: {past.Info.Title.TrimEnd('…')}";
        return ActionOutcome.Done($"undid {past.Result.Line}: {outcome.Effect}") with
        {
            ShownEffect = outcome.IsShownBriefly ? undone : $"{undone}; {outcome.ShownEffect}",
            Facts = new ActionFacts
            {
                UndoneLine = past.Result.Line,
                NeedsSupervisor = outcome.Facts.NeedsSupervisor,
                ChangesNothing = outcome.Facts.ChangesNothing,
            },
            Touched = outcome.Touched,
        };
    }

    /// <summary>Why an action cannot be undone; null if no obstacle is known before the
    /// attempt.</summary>
    private static ActionRefusal? Refuse(PastAction past, ActionContext context)
    {
        var line = past.Result.Line;
        if (past.Result.UndoAction is not { } undoLine)
        {
            var why = ActionRefusal.FromReason(words => words.WhyNoUndo(past.Info));
            return why?.Within(reason => $"{line} cannot be undone: {reason}")
                ?? ActionRefusal.Impossible($"{line} cannot be undone");
        }

        if (past.IsInEffect is not null && !past.IsInEffect())
        {
            return ActionRefusal.Impossible($"{line} is over already");
        }

        var refusalsByLine = context.Simulator.Actions.Check(undoLine);
        var refusal = refusalsByLine.Single();
        return refusal is null || HasEndedWithTasks(past, context)
            ? null
            : RefuseForNow(past, refusal);
    }

    private static ActionRefusal RefuseForNow(PastAction past, ActionRefusal ofUndoLine) =>
        ofUndoLine.Within(reason => $"{past.Result.Line} cannot be undone now: {reason}");

    private static bool CanUndo(PastAction past, ActionContext context) =>
        Refuse(past, context) is null;
}

internal sealed class HealAllAction(string name, string help) : ClusterAction
{
    public const string Name = "heal";
    public const string ReleasedName = "panic";

    public static HealAllAction Current { get; } = new(
        Name,
        "Undoes the failures of agents and frameworks and all faults, sends held messages, ends "
        + "temporary ratios and a shortage, and resumes time at 1x. Gone agents, permanent ratios "
        + "without --every, drains and deactivations stay.");

    /// <summary>The older name of <c>heal</c> is an action of its own, so that journals and record
    /// files keep the word that was sent.</summary>
    public static HealAllAction Released { get; } = new(ReleasedName, $"An older name of {Name}.");

    public override ActionInfo Info { get; } = new(name, "undo all failures", help)
    {
        Role = ActionRole.Repair,
        StoryTitle = (_, _) => "undo all failures",
        Danger = Danger.None,
        Key = '!',
        Keywords = "panic, reset all, fix, stop",
    };

    public override ActionOutcome Run(ActionContext context)
    {
        var done = new List<string>();
        var touched = new List<TouchedTarget>();
        var simulator = context.Simulator;
        AddCount(done, simulator.Breakpoints.Remove(number: null), "breakpoint", "removed");
        AddCount(done, simulator.Messages.SendAll(), "held message", "sent on");
        AddCount(done, simulator.Faults.HealAll().Count, "fault", "healed and disarmed");
        HealAgents(simulator, done, touched);
        HealFrameworks(simulator, done, touched);
        HealChecks(simulator, done);
        AddCount(done, simulator.RealTasks?.Host.ResumeAll() ?? 0, "paused program", "resumed");
        if (simulator.ResourcePressure.Shortage is not null)
        {
            simulator.ResourcePressure.EndShortage();
            done.Add(ShortageAction.Ended);
        }

        var overrides = simulator.SettingOverrides;
        AddCount(done, overrides.EndTemporaries(), "temporary ratio", "ended");
        AddCount(done, overrides.EndServiceRatios(), "ratio", "for services ended");
        if (simulator.Clock.IsPaused || simulator.Clock.Speed != 1)
        {
            simulator.SetClock(new ClockState(Speed: 1, IsPaused: false));
            done.Add("time runs at 1x");
        }

        var facts = new ActionFacts { ChangesNothing = done is [] };
        EmulationSetting[] changed = [.. overrides.PermanentlyChanged];
        if (changed.Length > 0)
        {
            var ratios = RatioLines.Of(changed, overrides.Lasting);
            done.Add($"ratios stay as set: {ratios} (ratio reset)");
        }

        var effect = done.Count > 0 ? string.Join("; ", done) : "nothing to heal";
        var shown = facts.ChangesNothing ? "nothing to undo" : "failures undone";
        return ActionOutcome.Done(effect) with
        {
            ShownEffect = changed.Length > 0 ? $"{shown}; ratios stay as set" : shown,
            Touched = touched,
            Facts = facts,
        };
    }

    private static void AddCount(List<string> done, int count, string noun, string what)
    {
        if (count > 0)
        {
            done.Add($"{Counts.Of(count, noun)} {what}");
        }
    }

    private static void HealAgents(
        Simulator simulator, List<string> done, List<TouchedTarget> touched)
    {
        if (MaintenanceAction.CallOff(simulator.AgentTable.All, simulator) is { } calledOff)
        {
            done.Add(calledOff);
        }

        var unreachable = simulator.AgentTable.All.Where(AgentAction.CanReturn).ToArray();
        foreach (var agent in unreachable)
        {
            simulator.Agents.Return(agent);
        }

        var withheld = simulator.AgentTable.All.Where(agent => agent.IsWithheld).ToArray();
        foreach (var agent in withheld)
        {
            AgentAction.Release(agent, simulator);
        }

        Report(unreachable, "healed");
        Report(withheld, "released");

        void Report(Agent[] agents, string what)
        {
            if (agents.Length > 0)
            {
                done.Add($"{Counts.Of(agents, SelectorMatcher.ShortIdOf, "agent")} {what}");
                touched.AddRange(agents.Select(
                    agent => new TouchedTarget(TargetKind.Agent, agent.Id.Value)));
            }
        }
    }

    private static void HealChecks(Simulator simulator, List<string> done)
    {
        var tasks = simulator.AgentTable.All.SelectMany(agent => agent.Tasks);
        var unready = tasks.Where(ReadinessActions.CanMakeReady).ToArray();
        foreach (var task in unready)
        {
            simulator.TaskChecks.CheckNow(task, readyAt: simulator.Now);
        }

        AddCount(done, unready.Length, "task", "made ready");

        var unhealthy = simulator.TaskChecks.MadeUnhealthy.ToList();
        unhealthy.ForEach(simulator.TaskChecks.Heal);
        AddCount(done, unhealthy.Count, "task", "made healthy");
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
