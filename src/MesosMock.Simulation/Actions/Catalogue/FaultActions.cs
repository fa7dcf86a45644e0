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
            Act = (rule, _) =>
            {
                rule.Arm();
                return "armed";
            },
            UndoneBy = "fault disarm",
        },
        new(
            "fault fire",
            ActionRole.Failure,
            "fire fault",
            "Fires the rule now, or at its next opportunity, at any probability above 0.")
        {
            Act = (rule, details) =>
            {
                var targetCount = rule.Fire();
                details.Count = targetCount;
                return targetCount > 0
                    ? $"fired on {Counts.Of(targetCount, "target")}"
                    : "fires at its next opportunity";
            },
            UndoneBy = Heal,
        },
        new(
            "fault disarm",
            ActionRole.Repair,
            "disarm fault",
            "Stops the rule from firing; its effects stay.")
        {
            AppliesTo = rule => rule.State != FaultState.Disarmed,
            Act = (rule, _) =>
            {
                rule.Disarm();
                return "disarmed";
            },
            UndoneBy = "fault arm",
        },
        new(
            Heal,
            ActionRole.Repair,
            "undo fault",
            "Stops the rule, and undoes its effects as far as possible.")
        {
            Act = (rule, _) =>
            {
                rule.Heal();
                return "healed";
            },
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
            var rules = context.Simulator.Faults.Rules.Where(rule => !rule.IsOver)
                .Select(rule => $"{rule.Number} {rule.Options.Fault} "
                    + $"{rule.State.ToString().ToLowerInvariant()}, fired {rule.Fired}")
                .ToArray();
            return ActionOutcome.Done(rules.Length > 0 ? string.Join("; ", rules) : "no faults");
        },
    };

    public override ActionInfo Info { get; } = new(name, title, help)
    {
        Role = role,
        Parameters = [Required(Number, ParameterType.Integer, "the rule's number")],
        Undo = UndoKind.Healing,
        DescribeIgnored = context => role == ActionRole.Failure && IsSwitchedOff(context)
            ? new(
                "the rule has no effect with probability=0",
                new SentenceFacts.OfField("probability", " is 0, so the fault has no effect"))
            : null,
    };

    /// <summary>Whether the action applies to a fault rule that has not ended.</summary>
    public Func<FaultRule, bool> AppliesTo { get; init; } = _ => true;

    /// <summary>Applies the action to a fault rule, and returns the result text that follows the
    /// rule's number.</summary>
    public required Func<FaultRule, ActionDetails, string> Act { get; init; }

    /// <summary>The action that undoes this action for the same rule; null for none.</summary>
    public string? UndoneBy { get; init; }

    public override ActionOutcome Run(ActionContext context)
    {
        var rule = context.Simulator.Faults.Find(context.Arguments.Integer(Number))!; // not refused
        context.Details.Name = rule.Name;
        var effect = Act(rule, context.Details);
        return ActionOutcome.Done($"fault {rule.Number} {effect}") with
        {
            UndoAction = UndoneBy is { } undo ? $"{undo} {rule.Number}" : null,
            Effects = role == ActionRole.Failure ? [EffectOf(rule, UndoneBy == Heal)] : [],
        };
    }

    /// <param name="rule">A rule that an action has added, armed or fired.</param>
    /// <param name="endsByHealing">Whether the action's undo heals it, and not only disarms it.
    /// </param>
    public static ActionEffect EffectOf(FaultRule rule, bool endsByHealing)
    {
        // The history must not keep a rule that the engine has dropped, with all its tasks.
        var faults = rule.Simulator.Faults;
        var number = rule.Number;
        return new(() => faults.Find(number) is { IsActive: true } found
            && (endsByHealing || found.State != FaultState.Disarmed));
    }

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

        var state = rule.State.ToString().ToLowerInvariant();
        var facts = new SentenceFacts.OfRule(rule.Name, rule.IsOver ? null : state);
        return !rule.IsOver && AppliesTo(rule)
            ? null
            : ActionRefusal.Impossible($"fault {number} is {state}").With(facts);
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

    /// <summary>Heals the fault rules that affect only the targets being healed. An undo heals
    /// none, since other actions have added them.</summary>
    /// <returns>A text about the rules that stay active, since they also affect other
    /// targets.</returns>
    public string Heal(IEnumerable<FaultSubject> subjects)
    {
        var healed = subjects.ToArray();
        var texts = healed.Select(subject => subject.Text).ToHashSet(StringComparer.Ordinal);
        var remaining = new List<int>();
        foreach (var rule in ActiveRules.Where(ConcernsHealed).ToArray())
        {
            var concernsOthers = FaultTargets.All(kind, context.Simulator)
                .Any(subject => !texts.Contains(subject.Text) && rule.Concerns(subject));
            if (concernsOthers)
            {
                remaining.Add(rule.Number);
            }

            var goesOn = concernsOthers || context.Undone is not null;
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

        return remaining.Count switch
        {
            0 => "",
            1 => $"; fault {remaining[0]} concerns others and goes on",
            _ => $"; {remaining.Count} faults concern others and go on",
        };

        bool ConcernsHealed(FaultRule rule) => healed.Any(subject => rule.Concerns(subject));
    }

    private IEnumerable<FaultRule> ActiveRules => context.Simulator.Faults.Rules.Where(
        rule => rule.Definition.Target == kind && !rule.IsOver);
}
