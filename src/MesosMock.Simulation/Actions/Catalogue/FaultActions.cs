namespace MesosMock.Simulation.Actions;

internal sealed class FaultAction(string name, ActionRole role, string title, string help)
    : ClusterAction
{
    public const string Heal = "fault heal";
    private const string Number = "n";

    public static readonly FaultAction[] All =
    [
        new(
            "fault arm",
            ActionRole.Failure,
            "arm fault",
            "Arms the rule: it fires at its times or opportunities.")
        {
            AppliesTo = rule => rule.State != FaultState.Armed,
            Act = (rule, _) => rule.Arm(),
            Opposite = "fault disarm",
        },
        new(
            "fault fire",
            ActionRole.Failure,
            "fire fault",
            "Fires the rule now, or at its next opportunity, at any probability above 0.")
        {
            Act = (rule, details) => details.Count = rule.Fire(),
            Opposite = Heal,
        },
        new(
            "fault disarm",
            ActionRole.Repair,
            "disarm fault",
            "Stops the rule from firing; its effects stay.")
        {
            AppliesTo = rule => rule.State != FaultState.Disarmed,
            Act = (rule, _) => rule.Disarm(),
            Opposite = "fault arm",
        },
        new(
            Heal,
            ActionRole.Repair,
            "undo fault",
            "Stops the rule, and undoes its effects as far as possible.")
        {
            Act = (rule, _) => rule.Heal(),
        },
    ];

    public static readonly PlainAction List = new(new ActionInfo(
        "fault list", "list faults", "Lists the rules that are neither undone nor expired.")
    {
        Role = ActionRole.Query,
        Danger = Danger.None,
        IsQuestion = true,
    })
    {
        Act = context =>
        {
            context.Details.Rules =
            [
                .. from rule in context.Simulator.Faults.Rules
                   where !rule.IsOver
                   select new ListedRule(rule.Number, rule.Options.Fault, rule.State, rule.Fired),
            ];
            return ActionOutcome.Done;
        },
    };

    public override ActionInfo Info { get; } = new(name, title, help)
    {
        Role = role,
        Parameters = [Required(Number, ParameterType.Integer, "the rule's number")],
        Undo = UndoKind.Healing,
        DescribeIgnored = context => role == ActionRole.Failure && IsSwitchedOff(context)
            ? ActionSentence.OfField("probability", " is 0, so the fault has no effect")
            : null,
    };

    /// <summary>Whether the action applies to a fault rule that has not ended.</summary>
    public Func<FaultRule, bool> AppliesTo { get; init; } = _ => true;

    public required Action<FaultRule, ActionDetails> Act { get; init; }

    /// <summary>The action that undoes this action for the same rule; null for none.</summary>
    public string? Opposite { get; init; }

    public override ActionOutcome Run(ActionContext context)
    {
        var rule = context.Simulator.Faults.Find(context.Arguments.Integer(Number))!; // not refused
        context.Details.Name = rule.Name;
        Act(rule, context.Details);
        return ActionOutcome.Done with
        {
            UndoAction = Opposite is { } undo ? $"{undo} {rule.Number}" : null,
            Begun = role == ActionRole.Failure
                ? [new ActiveRule(rule.Number, IsOnlyArmed: Opposite != Heal)]
                : [],
        };
    }

    public static string WordOf(FaultState state) => state.ToString().ToLowerInvariant();

    public override ActionRefusal? WhyNot(ActionContext context)
    {
        var faults = context.Simulator.Faults;
        var number = context.Arguments.Integer(Number);
        var rule = faults.Find(number);
        if (rule is null)
        {
            var known = faults.Rules.Select(other => $"{other.Number}").ToArray();
            return ActionRefusal.Missing(
                $"there is no fault {number}{NearestName.Suggest($"{number}", known)}",
                NearestName.FindAll($"{number}", known));
        }

        if (rule.IsOver)
        {
            return ActionRefusal.Impossible(UndoText.OfOver(rule.Name));
        }

        return AppliesTo(rule)
            ? null
            : ActionRefusal.Impossible($"{WordOf(rule.State)} already: {rule.Name}");
    }

    private static bool IsSwitchedOff(ActionContext context) =>
        context.Simulator.Faults.Find(context.Arguments.Integer(Number))?.Options.Probability == 0;
}

/// <summary>The fault rules that affect targets which are to be healed.</summary>
/// <param name="context">The action that heals them.</param>
/// <param name="kind">Agents or frameworks.</param>
internal sealed class TargetFaults(ActionContext context, FaultTargetKind kind)
{
    public bool Affects(FaultSubject subject) => ActiveRules.Any(rule => rule.Concerns(subject));

    /// <summary>An undo heals no rule of its targets, since other actions have added them.
    /// </summary>
    public void NoteGoingOn(IEnumerable<FaultSubject> subjects) => context.Details.GoingOn.AddRange(
        from rule in ActiveRules
        where rule.IsActive && subjects.Any(subject => rule.Concerns(subject))
        select rule.Name);

    /// <summary>Heals the fault rules that affect only the targets being healed.</summary>
    public void Heal(IEnumerable<FaultSubject> subjects)
    {
        var healed = subjects.ToArray();
        var texts = healed.Select(subject => subject.Text).ToHashSet(StringComparer.Ordinal);
        foreach (var rule in ActiveRules.Where(ConcernsHealed).ToArray())
        {
            var goesOn = FaultTargets.All(kind, context.Simulator)
                .Any(subject => !texts.Contains(subject.Text) && rule.Concerns(subject));
            if (rule.IsActive)
            {
                var names = goesOn ? context.Details.GoingOn : context.Details.AlsoEnded;
                names.Add(rule.Name);
            }

            if (!goesOn)
            {
                rule.Heal();
            }
        }

        bool ConcernsHealed(FaultRule rule) => healed.Any(subject => rule.Concerns(subject));
    }

    private IEnumerable<FaultRule> ActiveRules => context.Simulator.Faults.Rules.Where(
        rule => rule.Definition.Target == kind && !rule.IsOver);
}
