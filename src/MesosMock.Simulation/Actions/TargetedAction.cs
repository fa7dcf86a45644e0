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

    /// <summary>The failure that the action has just begun at a target; null for none.</summary>
    public Func<T, ActionContext, ActiveFailure?> Begins { get; init; } = (_, _) => null;

    /// <summary>The action that begins again what this one ends; null for none.</summary>
    public string? Opposite { get; init; }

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
        var eligible = found.Where(target => Refuse(target, context) is null).ToArray();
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

        var begun = targets.Select(one => Begins(one, context)).OfType<ActiveFailure>().ToArray();
        var undo = begun.FirstOrDefault()?.EndAction ?? Opposite;
        return ActionOutcome.Done with
        {
            Facts = facts,
            Touched = [.. targets.Select(target => new TouchedTarget(Kind, idOf(target)))],
            UndoAction = undo is null
                ? null
                : $"{undo} {SelectorWriter.Write(Kind, targets.Select(SelectorNameOf))}",
            Begun = begun,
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
        return appliesToAny ? null : ActionRefusal.FromReason(Refuse(found[0], context));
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

    private void ActOnEach(IReadOnlyList<T> targets, ActionContext context)
    {
        foreach (var target in targets)
        {
            Act(target, context);
        }
    }
}
