namespace MesosMock.Simulation.Actions;

/// <summary>
/// An action on selected targets. Targets to which it does not apply now are left out; if none is
/// left, it is refused with the reason of the first.
/// </summary>
internal abstract class TargetedAction<T>(
    ActionInfo info, Func<T, string> idOf, Func<T, string> nameOf) : ClusterAction
    where T : class
{
    public sealed override ActionInfo Info => info;

    /// <summary>Why the action does not apply to a target now; null if it does.</summary>
    public Func<T, ActionContext, ActionSentence?> Refuse { get; init; } = (_, _) => null;

    /// <summary>
    /// What the action would do to its targets, such as <c>restarts S2: 4 tasks run on</c>; null if
    /// that is uncertain.
    /// </summary>
    public Func<IReadOnlyList<T>, ActionContext, string?> Forecast { get; init; } = (_, _) => null;

    /// <summary>Notes the details of the answer that the action would change. Called before it
    /// acts.</summary>
    public Action<IReadOnlyList<T>, ActionContext> Prepare { get; init; } = (_, _) => { };

    /// <summary>Whether the action would leave a target as it is, and is accepted all the same.
    /// </summary>
    public Func<T, ActionContext, bool> LeavesAsItIs { get; init; } = (_, _) => false;

    public Action<T, ActionContext> Act { get; init; } = (_, _) => { };

    /// <summary>Acts on all targets at once. If set, it replaces <see cref="Act"/>.</summary>
    public Action<IReadOnlyList<T>, ActionContext>? ActOnAll { get; init; }

    /// <summary>What the action has just switched on at a target; null for nothing.</summary>
    public Func<T, ActionContext, ActionEffect?> EffectOn { get; init; } = (_, _) => null;

    /// <summary>The action that undoes this action for the same targets; null for none.</summary>
    public Func<ActionContext, string?> UndoneBy { get; init; } = _ => null;

    private TargetKind Kind => Info.Targets!.Value; // it has targets

    /// <summary>A target's stable name for random selection. Ids of offers and frameworks would not
    /// do, since they depend on the order of calls.</summary>
    private string DrawKeyOf(T target) => target switch
    {
        Offer offer => $"{offer.Agent.Index} {offer.Framework.Info.Name}",
        Framework framework => framework.Info.Name,
        ClusterTask task => task.DrawKey,
        _ => idOf(target),
    };

    public sealed override ActionOutcome Run(ActionContext context)
    {
        var found = context.FindTargets<T>(Kind).Found;
        var eligible = found.Where(target => Refuse(target, context) is null)
            .Where(target => IsMeant(target, context))
            .ToArray();
        var targets = context.Pick(eligible, DrawKeyOf);
        var facts = CollectFacts(targets) with
        {
            ChangesNothing = targets.All(target => LeavesAsItIs(target, context)),
        };
        var isPicked = targets.Count < eligible.Length || context.Line.Mode.Count is not null;
        var mayFailTogether = Info.FailsAgents || context.Line.EndsTasks;
        if (isPicked || mayFailTogether || context.Line.Selectors.All(one => one.IsExact))
        {
            facts = Identify(facts, targets, context);
        }

        var skipped = found.Count - eligible.Length;
        context.Details.LeftOut = context.Line.Mode == TargetMode.All ? skipped : 0;
        context.Details.Targets = TargetNames.Of(Kind, targets, context);
        context.Simulator.Observers.OnTargetsChosen(targets);
        Prepare(targets, context);
        var act = ActOnAll ?? ActOnEach;
        act(targets, context);

        var undo = UndoneBy(context);
        return ActionOutcome.Done with
        {
            Facts = facts,
            Touched = [.. targets.Select(target => new TouchedTarget(Kind, idOf(target)))],
            UndoAction = undo is null
                ? null
                : $"{undo} {SelectorWriter.Write(Kind, targets.Select(SelectorNameOf))}",
            Effects = undo is null ? [] : CollectEffects(targets, context),
        };
    }

    public sealed override ActionRefusal? WhyNot(ActionContext context)
    {
        var (found, refusal) = context.FindTargets<T>(Kind);
        if (refusal is not null)
        {
            return refusal;
        }

        var appliesToAny = found.Any(target => Refuse(target, context) is null);
        if (!appliesToAny)
        {
            return ActionRefusal.FromReason(Refuse(found[0], context));
        }

        if (context.Undone is null)
        {
            return null;
        }

        // The action that this line undoes may act only on targets that refuse the line.
        var meant = found.Where(target => IsMeant(target, context)).ToArray();
        return meant.Any(target => Refuse(target, context) is null)
            ? null
            : ActionRefusal.FromReason(meant.Select(one => Refuse(one, context)).FirstOrDefault()
                ?? "its targets are gone");
    }

    public sealed override string? ForecastOf(ActionContext context)
    {
        var found = context.FindTargets<T>(Kind).Found;
        var eligible = found.Where(target => Refuse(target, context) is null).ToArray();
        var areTargetsCertain = eligible.Length > 0 && context.Line.Mode.TakesAll(eligible.Length);
        return areTargetsCertain && CanForecast(eligible) ? Forecast(eligible, context) : null;
    }

    /// <summary>Collects the facts about the targets, before the action changes them.</summary>
    protected virtual ActionFacts CollectFacts(IReadOnlyList<T> targets) => ActionFacts.None;

    /// <inheritdoc cref="ActionFacts.WithTargets"/>
    protected virtual ActionFacts Identify(
        ActionFacts facts, IReadOnlyList<T> targets, ActionContext context) =>
        facts.WithTargets(targets, context.Simulator);

    /// <summary>The name that selects this target in an action line.</summary>
    protected virtual string SelectorNameOf(T target) => nameOf(target);

    /// <summary>Whether there are few enough targets to predict the action's effect
    /// quickly.</summary>
    protected virtual bool CanForecast(IReadOnlyList<T> targets) => true;

    /// <summary>An undo spares the targets whose failure is not that of the undone action.
    /// </summary>
    private static bool IsMeant(T target, ActionContext context) =>
        context.Undone is not { IsUndoneByTarget: true } undone
        || undone.FindEffectOn(target) is not null;

    private ActionEffect[] CollectEffects(IReadOnlyList<T> targets, ActionContext context) =>
    [
        .. from target in targets
           let effect = EffectOn(target, context)
           where effect is not null
           select effect with { Target = target },
    ];

    private void ActOnEach(IReadOnlyList<T> targets, ActionContext context)
    {
        foreach (var target in targets)
        {
            Act(target, context);
        }
    }
}
