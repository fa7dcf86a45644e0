namespace MesosMock.Simulation.Actions;

internal sealed class UndoAction : ClusterAction
{
    public const string Name = "undo";

    private const string IfLast = "if-last";
    private const string Number = "seq";
    private const string Nothing = "nothing to undo";
    private const string NumberMissing = $"--{IfLast} needs the number of an action";

    public override ActionInfo Info { get; } = new(
        Name,
        "undo",
        "Undoes the last action, or the one with this number. If that fails, it says why, and the "
        + "next undo takes the action before. Events that were already sent are not taken back.")
    {
        Role = ActionRole.Repair,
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
            return RefuseAsOver(found);
        }

        if (context.Arguments.Flag(IfLast) && history.FindNewer(sequence) is { } newer)
        {
            var reason = new ActionSentence(
                $"\"{newer.Result.Title}\" was done since \"{found.Result.Title}\"");
            return ActionRefusal.FromReason(
                reason.WithHint($"; undo {sequence} takes back that one all the same"));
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
        return WhyNot(context) ?? (hasCandidate ? null : RefuseAll(last: null));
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
                return ActionRefusal.Impossible(
                    $"{firstRefusal.Message}; the next undo takes back \"{past.Result.Title}\"");
            }

            var outcome = Undo(past, context);
            if (outcome.Refusal is not { } refusal)
            {
                return outcome;
            }

            firstRefusal ??= refusal;
            refused.Add(past);
        }

        return RefuseAll(firstRefusal);
    }

    /// <param name="last">Why the last action is not undone; null without an action.</param>
    public static ActionRefusal RefuseAll(ActionRefusal? last) =>
        ActionRefusal.Impossible(last is null ? Nothing : $"{Nothing}: {last.Message}");

    public static ActionRefusal RefuseAsOver(PastAction past) =>
        ActionRefusal.Impossible(UndoText.OfOver(past.Result.Title));

    public static ActionRefusal RefuseAsFinal(PastAction past)
    {
        var why = past.Info.WhyNoUndo is { } reason ? $": {reason}" : "";
        return ActionRefusal.Impossible($"\"{past.Result.Title}\" cannot be undone{why}");
    }

    /// <summary>A scenario undoes a failure by its number. It must go on if the framework has
    /// rightly replaced the task that was unhealthy, unready or paused.</summary>
    private static bool HasEndedWithTasks(PastAction past, ActionContext context)
    {
        var simulator = context.Simulator;
        var isByNumber = context.Arguments.Has(Number) && !context.Arguments.Flag(IfLast);
        var targets = past.Result.Touched;
        return isByNumber && targets.Count > 0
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

        var outcome = past.HasBegunFailures
            ? EndFailures(past, context)
            : context.Simulator.Actions.Run(past.Result.UndoAction!, context); // not refused
        if (outcome.Refusal is { } impossible)
        {
            return RefuseForNow(past, impossible.Sentence.FormText);
        }

        past.IsDone = true;
        context.Details.Undone = past;
        return ActionOutcome.Done with
        {
            Facts = new ActionFacts
            {
                UndoneLine = past.Result.Line,
                NeedsSupervisor = outcome.Facts.NeedsSupervisor,
                ChangesNothing = outcome.Facts.ChangesNothing,
            },
            Touched = outcome.Touched,
        };
    }

    private static ActionOutcome EndFailures(PastAction past, ActionContext context)
    {
        if (past.FindEndable() is not [var first, ..] all)
        {
            return ActionOutcome.Unchanged;
        }

        object[] targets = [.. all.Select(failure => failure.Target).OfType<object>()];
        if (targets is not [])
        {
            context.Details.Targets = UndoText.NameTargets(past, all);
            context.Simulator.Observers.OnTargetsChosen(targets);
        }

        first.End(all, context);
        return ActionOutcome.Done with { Touched = [.. targets.Select(TouchedTarget.Of)] };
    }

    /// <summary>Why an action cannot be undone; null if no obstacle is known before the
    /// attempt.</summary>
    private static ActionRefusal? Refuse(PastAction past, ActionContext context)
    {
        if (past.Result.UndoAction is not { } undoLine)
        {
            return RefuseAsFinal(past);
        }

        if (past.IsInEffect?.Invoke() is false && !past.IsActive)
        {
            return RefuseAsOver(past);
        }

        if (!past.HasBegunFailures)
        {
            var refusal = context.Simulator.Actions.Check(undoLine).Single();
            return refusal is null ? null : RefuseForNow(past, refusal.Sentence.FormText);
        }

        if (past.FindEndable() is not [var first, ..] all)
        {
            return HasEndedWithTasks(past, context) ? null : RefuseAsOver(past);
        }

        return first.WhyNoEnd(all, context) is { } reason ? RefuseForNow(past, reason) : null;
    }

    private static ActionRefusal RefuseForNow(PastAction past, string reason) =>
        past is { WasActive: true, IsActive: false }
            ? RefuseAsOver(past)
            : ActionRefusal.Impossible($"cannot undo \"{past.Result.Title}\" now: {reason}");

    private static bool CanUndo(PastAction past, ActionContext context) =>
        Refuse(past, context) is null;
}
