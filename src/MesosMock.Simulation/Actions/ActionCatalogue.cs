namespace MesosMock.Simulation.Actions;

/// <summary>
/// All actions on the cluster. The control API, the command line, the console, undo and the
/// documentation all read this list.
/// </summary>
internal static class ActionCatalogue
{
    private static readonly ClusterAction[] Actions =
    [
        .. AgentAction.All,
        ReconfigureAgents.Action,
        MaintenanceAction.Action,
        AgentAction.Oversubscribe,
        new AddAgents(),
        AgentAction.Heal,
        .. TaskAction.All,
        .. ProcessActions.All,
        .. ReadinessActions.All,
        .. HealthActions.All,
        .. OfferAction.All,
        .. AgentAction.OnOffers,
        new ShortageAction(),
        .. FrameworkAction.All,
        .. SchedulerActions.All,
        ClusterActions.FailOverMaster,
        new SetRatios(),
        .. RatioLines.Actions,
        new SetExpectation(),
        SetExpectation.Save,
        new AddFault(),
        .. FaultAction.All,
        FaultAction.List,
        .. FaultShortcut.All(),
        .. MessageActions.All,
        .. ClusterActions.All,
        .. BreakActions.All,
        new HealAllAction(),
        new UndoAction(),
    ];

    private static readonly Dictionary<string, ClusterAction> ByName =
        Actions.ToDictionary(action => action.Info.Name, StringComparer.Ordinal);

    /// <summary>All actions of the catalogue, in the order in which they are shown.</summary>
    public static IReadOnlyList<ActionInfo> Infos { get; } =
        [.. Actions.Select(action => action.Info)];

    /// <summary>Finds the catalogue's action that a line of the action language names.</summary>
    /// <param name="line">A line of the action language; it is not run.</param>
    /// <param name="hitsMany">Whether the line may affect more than one target.</param>
    /// <returns>The entry of the line's action; null if the line is invalid.</returns>
    public static ActionInfo? Read(string line, out bool hitsMany)
    {
        ActionLineParser.Parse(line, out var parsed);
        hitsMany = parsed is not null && MayHitMany(parsed);
        return parsed?.Action.Info;
    }

    public static ClusterAction? Find(string name) => ByName.GetValueOrDefault(name);

    private static bool MayHitMany(ParsedAction parsed)
    {
        if (parsed.Action.Info.Targets is not { } kind)
        {
            return false;
        }

        var namesOneTarget = parsed.Selectors.Count == 1 && parsed.Selectors[0].NamesOne(kind);
        return !namesOneTarget;
    }
}

/// <summary>Describes an action: one entry of the catalogue.</summary>
/// <param name="Name">Noun and verb, such as <c>agents partition</c>.</param>
/// <param name="Title">A few words for a menu, which name the action's object.</param>
/// <param name="Help">One sentence.</param>
internal sealed record ActionInfo(string Name, string Title, string Help)
{
    /// <summary>The kind of the action's targets; null if it needs no selector.</summary>
    public TargetKind? Targets { get; init; }

    /// <summary>A second target kind that the action's selector may name, such as an offer standing
    /// for its agent; or null.</summary>
    public TargetKind? TargetsToo { get; init; }

    /// <summary>The action's parameters; positional ones first, in their order.</summary>
    public IReadOnlyList<ActionParameter> Parameters { get; init; } = [];

    /// <summary>
    /// Whether the action takes <c>key=value</c> pairs whose keys it checks itself.
    /// </summary>
    public bool TakesPairs { get; init; }

    /// <summary>How dangerous the action is.</summary>
    public Danger Danger { get; init; } = Danger.Reversible;

    /// <summary>Whether the action can be undone.</summary>
    public UndoKind Undo { get; init; }

    /// <summary>Why the action cannot be undone; null if that is obvious.</summary>
    public string? WhyNoUndo { get; init; }

    /// <summary>Whether the action changes nothing, so that there is nothing to undo.</summary>
    public bool IsQuestion { get; init; }

    /// <summary>Whether a console asks for parameters first, because the action does little without
    /// them.</summary>
    public bool AsksFirst { get; init; }

    /// <summary>The action's shortcut key in the console's chaos menu; null for none.</summary>
    public char? Key { get; init; }

    /// <summary>What the action is for, such as a failure or a repair. Every action of the
    /// catalogue must set it.</summary>
    public ActionRole Role { get; init; }

    /// <summary>Whether the action can take all tasks of its agents at once.</summary>
    public bool FailsAgents
    {
        get => field || Role == ActionRole.AgentFailure;
        init;
    }

    /// <summary>Whether the action can disturb a framework, or help it.</summary>
    public bool HasStory => Role is ActionRole.Failure or ActionRole.AgentFailure
        or ActionRole.Repair or ActionRole.Adjustment or ActionRole.HeldMessage;

    /// <summary>Says which parameter of a line has no effect beside the others, before the action
    /// runs; null for none.</summary>
    public Func<ActionContext, ActionSentence?> DescribeIgnored { get; init; } = _ => null;

    /// <summary>Whether the cluster stays changed, so that later stories depend on it.</summary>
    public bool IsPermanent { get; init; }

    /// <summary>Whether a grading check uses the action only to restore the cluster's
    /// capacity.</summary>
    public bool RestoresCapacity { get; init; }

    /// <summary>Whether the action only keeps resources out of offers, which a framework does not
    /// notice until it needs some.</summary>
    public bool WithholdsOffers { get; init; }

    /// <summary>Whether the action's agents return by themselves, also if the line names no time
    /// for that.</summary>
    public bool ReturnsByDefault { get; init; }

    /// <summary>Whether the action only schedules a window in which its agents are down.</summary>
    public bool SchedulesOutage { get; init; }

    /// <summary>Whether the action only stops the cluster for inspection, or resumes it.</summary>
    public bool IsDebugging { get; init; }

    /// <summary>Whether the chaos menu lists the action under "more".</summary>
    public bool IsRare { get; init; }

    /// <summary>Whether the console's menu lists the action. If false, only the control API still
    /// lists its shortcut key.</summary>
    public bool IsInMenu { get; init; } = true;

    /// <summary>The feature that the running mock must have for menus to list the action.</summary>
    public RunFeature Needs { get; init; }

    /// <summary>Common industry terms for the action, separated by commas.</summary>
    public string Keywords { get; init; } = "";

    /// <summary>The arguments that a search in the console proposes for the action; empty if the
    /// defaults will do.</summary>
    public string Example { get; init; } = "";

    /// <summary>Named failures that the action causes with certain arguments.</summary>
    public IReadOnlyList<ActionCase> Cases { get; init; } = [];

    /// <summary>The first word of the name, such as <c>agents</c> or <c>undo</c>.</summary>
    public string Noun => Name.Split(' ')[0];

    /// <summary>Whether the action accepts targets of a kind.</summary>
    public bool Takes(TargetKind? kind) =>
        kind is not null && (Targets == kind || TargetsToo == kind);
}

/// <summary>Arguments of an action, and common industry terms for the failure that they
/// cause.</summary>
internal sealed record ActionCase(string Arguments, string Keywords);

/// <summary>An action of the catalogue: its description and its code.</summary>
internal abstract class ClusterAction
{
    public abstract ActionInfo Info { get; }

    /// <summary>Runs the action, which <see cref="WhyNot"/> has not refused. It may still be
    /// refused, and has then changed nothing.</summary>
    public abstract ActionOutcome Run(ActionContext context);

    /// <summary>
    /// Why the action would be refused now; null if it would not, or if only running it can tell.
    /// Changes nothing.
    /// </summary>
    public virtual ActionRefusal? WhyNot(ActionContext context) => null;

    /// <summary>Like <see cref="WhyNot"/>, for an action that is only checked and not run.
    /// </summary>
    public virtual ActionRefusal? Check(ActionContext context) => WhyNot(context);

    /// <summary>
    /// What the action would do now, in a few words such as <c>restarts S2: 4 tasks run on</c>;
    /// null if that is uncertain, or it would be refused. Changes nothing and makes no random draw.
    /// </summary>
    public virtual string? ForecastOf(ActionContext context) => null;

    public static ActionParameter Required(string name, ParameterType type, string help) =>
        new(name, type, help) { IsPositional = true, IsRequired = true };
}

/// <summary>An action without targets.</summary>
internal sealed class PlainAction(ActionInfo info) : ClusterAction
{
    public override ActionInfo Info => info;

    /// <summary>Why the action is not possible now; null if it is.</summary>
    public Func<ActionContext, ActionSentence?> Refuse { get; init; } = _ => null;

    public required Func<ActionContext, ActionOutcome> Act { get; init; }

    public override ActionRefusal? WhyNot(ActionContext context) =>
        ActionRefusal.FromReason(Refuse(context));

    public override ActionOutcome Run(ActionContext context) => Act(context);
}

/// <summary>How dangerous an action is. Only a console asks for a confirmation.</summary>
internal enum Danger
{
    /// <summary>The action breaks nothing.</summary>
    None,

    /// <summary>The action's damage can be healed.</summary>
    Reversible,

    /// <summary>The action ends tasks permanently; frameworks usually launch others.</summary>
    Lasting,

    /// <summary>The action's damage is permanent.</summary>
    Final,
}

/// <summary>Whether an action can be undone.</summary>
internal enum UndoKind
{
    /// <summary>The action cannot be undone, since frameworks have been told of a final
    /// outcome.</summary>
    None,

    /// <summary>Undo repairs the cluster, but events sent in the meantime cannot be taken
    /// back.</summary>
    Healing,

    /// <summary>The action is undone completely, as if it had never run.</summary>
    Exact,
}
