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
            Act = rule =>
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
            Act = rule =>
            {
                var targetCount = rule.Fire();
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
            Act = rule =>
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
            Act = rule =>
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
            ? "the rule has no effect with probability=0"
            : null,
    };

    /// <summary>Whether the action applies to a fault rule that has not ended.</summary>
    public Func<FaultRule, bool> AppliesTo { get; init; } = _ => true;

    /// <summary>Applies the action to a fault rule, and returns the result text that follows the
    /// rule's number.</summary>
    public required Func<FaultRule, string> Act { get; init; }

    /// <summary>The action that undoes this action for the same rule; null for none.</summary>
    public string? UndoneBy { get; init; }

    /// <returns>The rule that a line of this action names; null if there is none.</returns>
    public static FaultRule? FindRule(ParsedAction line, Simulator simulator) =>
        simulator.Faults.Find(line.Arguments.Integer(Number));

    public override ActionOutcome Run(ActionContext context)
    {
        var rule = FindRule(context.Line, context.Simulator)!; // not refused, so found
        var effect = Act(rule);
        var isHeal = Info.Name == Heal;
        return ActionOutcome.Done($"fault {rule.Number} {effect}") with
        {
            ShownEffect = isHeal
                ? $"fault {rule.Number} undone"
                : $"{context.ShowRule(rule.Number)} {effect}",
            IsShownBriefly = isHeal,
            UndoAction = UndoneBy is { } undo ? $"{undo} {rule.Number}" : null,
        };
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

        return !rule.IsOver && AppliesTo(rule)
            ? null
            : ActionRefusal.Impossible(
                $"fault {number} is {rule.State.ToString().ToLowerInvariant()}");
    }

    private static bool IsSwitchedOff(ActionContext context) =>
        context.Simulator.Faults.Find(context.Arguments.Integer(Number))?.Options.Probability == 0;
}

/// <summary>The fault rules that affect targets which are to be healed.</summary>
/// <param name="simulator">The simulator.</param>
/// <param name="kind">Agents or frameworks.</param>
internal sealed class TargetFaults(Simulator simulator, FaultTargetKind kind)
{
    public bool Affects(FaultSubject subject) => ActiveRules.Any(rule => rule.Concerns(subject));

    /// <summary>Heals the fault rules that affect only the targets being healed.</summary>
    /// <returns>A text about the rules that stay active, since they also affect other
    /// targets.</returns>
    public string Heal(IEnumerable<FaultSubject> subjects)
    {
        var healed = subjects.ToArray();
        var names = healed.Select(subject => subject.Text).ToHashSet(StringComparer.Ordinal);
        var remaining = new List<int>();
        foreach (var rule in ActiveRules.Where(ConcernsHealed).ToArray())
        {
            var concernsOthers = FaultTargets.All(kind, simulator)
                .Any(subject => !names.Contains(subject.Text) && rule.Concerns(subject));
            if (concernsOthers)
            {
                remaining.Add(rule.Number);
            }
            else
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

    private IEnumerable<FaultRule> ActiveRules => simulator.Faults.Rules.Where(
        rule => rule.Definition.Target == kind && !rule.IsOver);
}

/// <summary>An action that injects one fault of the catalogue by adding an armed fault rule for the
/// action's targets.</summary>
/// <param name="info">Describes the action, without its parameters. Its keywords default to those
/// of the fault.</param>
/// <param name="fault">The id of the fault.</param>
/// <param name="own">Parameters of the fault that have a place in the line.</param>
internal sealed class FaultShortcut(
    ActionInfo info, string fault, params ActionParameter[] own) : ClusterAction
{
    private const string For = "for";
    private const string Max = "max";
    private const string Next = "next";
    private const string Timeout = "timeout";

    private static readonly Dictionary<string, string> FaultsByMessage = new(StringComparer.Ordinal)
    {
        ["launch"] = "launch.lost",
        ["kill"] = "kill.lost",
        ["update"] = "update.lost",
    };

    public override ActionInfo Info { get; } = info with
    {
        Role = ActionRole.Failure,
        Keywords = info.Keywords is "" ? DefinitionOf(fault).Keywords : info.Keywords,
        Parameters =
        [
            .. info.Parameters,
            .. own,
            new(For, ParameterType.Duration, "time until the rule ends by itself"),
            new(Max, ParameterType.Integer, "maximum number of firings")
            {
                Default = HasNext(info) ? "1" : null,
            },
        ],
        TakesPairs = true,
        Undo = UndoKind.Healing,
        Help = $"{info.Help} Further keys go to the fault {DescribeFaults(info, fault)}.",
    };

    public override ActionOutcome Run(ActionContext context)
    {
        var launched = FindLaunched(context);
        var id = FaultIdOf(context);
        var line = $"fault add {id} {WriteTargets(context)}";

        if (context.Arguments.Text(Timeout) is { } timeout)
        {
            line += $" parameters.{For}={ActionLexer.Quote(timeout)} then=failed";
        }
        else if (context.Arguments.Text(For) is { } time && NeedsDuration(id, context))
        {
            // The fault gets the same duration as its fault rule, so that both end together.
            line += $" parameters.{For}={ActionLexer.Quote(time)}";
        }

        var names = Info.Parameters.Select(parameter => parameter.Name);
        foreach (var name in names.Except([Next, Timeout]))
        {
            if (context.Arguments.Text(name) is { } value)
            {
                line += $" {name}={ActionLexer.Quote(value)}";
            }
        }

        foreach (var (name, value) in context.Line.Pairs)
        {
            line += $" {name}={ActionLexer.Quote(value)}";
        }

        var outcome =
            context.Simulator.Actions.Run(line, context.Sequence, context.HidesRuleNumber);
        if (launched is [])
        {
            return outcome;
        }

        var works = string.Join(", ", launched.Select(task => task.Info.Name).Distinct().Order());
        var when = $"for the next launch of {works}";
        return outcome with
        {
            Effect = $"{when}: {outcome.Effect}",
            ShownEffect = $"{when}: {outcome.ShownEffect}",
            Facts = outcome.Facts with { WaitsForLaunch = true },
        };
    }

    /// <summary>Agents and frameworks must exist before the action. A fault rule for tasks is
    /// mostly meant for tasks that are launched later.</summary>
    public override ActionRefusal? WhyNot(ActionContext context) => info.Targets switch
    {
        TargetKind.Agent => context.FindTargets<Agent>(TargetKind.Agent).Refusal,
        TargetKind.Framework => context.FindTargets<Framework>(TargetKind.Framework).Refusal,
        _ => null,
    };

    public static IEnumerable<FaultShortcut> All() =>
    [
        new(
            new ActionInfo(
                "tasks duplicate",
                "duplicate updates",
                "Sends the task's updates more than once.")
            {
                StoryTitle = (targets, _) => $"duplicate updates of {targets}",
                Targets = TargetKind.Task,
                Key = 'u',
            },
            "update.duplicate"),
        new(
            new ActionInfo(
                "tasks stick",
                "stall task's next start",
                "Keeps the task in TASK_STAGING: a slow pull.")
            {
                StoryTitle = (targets, _) => $"stall the start of {targets}",
                Targets = TargetKind.Task,
                Key = 's',
                Keywords = "slow image pull, stuck, pending task",
            },
            "task.stuck-staging",
            new ActionParameter(
                Timeout, ParameterType.Duration, "time until the registration timeout fails it")),
        new(
            new ActionInfo(
                "tasks drop",
                "lose a message about the task…",
                "Loses the task's next launch, KILL or update on its way. The task itself stays as "
                + "it is.")
            {
                StoryTitle = (targets, _) => $"lose a message of {targets}",
                Targets = TargetKind.Task,
                Key = 'd',
                Parameters =
                [
                    new(Next, ParameterType.Word, "the message to lose")
                    {
                        Default = "launch",
                        Range = string.Join('|', FaultsByMessage.Keys),
                    },
                ],
                Keywords = "packet loss, message loss",
            },
            FaultsByMessage["launch"]),
        new(
            new ActionInfo(
                "tasks ignore-kill",
                "ignore task's KILL",
                "Loses the framework's KILL for the task.")
            {
                StoryTitle = (targets, _) => $"ignore KILL for {targets}",
                Targets = TargetKind.Task,
                Key = 'z',
            },
            "kill.lost"),
        new(
            new ActionInfo(
                "tasks hold",
                "hold updates back",
                "Holds the task's updates until later updates have overtaken them.")
            {
                StoryTitle = (targets, _) => $"hold updates of {targets}",
                IsRare = true,
                Targets = TargetKind.Task,
                Key = 'o',
            },
            "update.reorder"),
        new(
            new ActionInfo(
                "tasks crash-loop",
                "crash-loop task",
                "Makes the task fail soon after each start.")
            {
                Targets = TargetKind.Task,
                Key = 'c',
            },
            "task.crash-loop"),
        new(
            new ActionInfo(
                "tasks flap-health",
                "flap task's health",
                "Makes the task alternate between healthy and unhealthy.")
            {
                StoryTitle = (targets, _) => $"flap the health of {targets}",
                IsRare = true,
                Targets = TargetKind.Task,
                Key = 'h',
            },
            "task.health-flap"),
        new(
            new ActionInfo(
                "agents black-hole",
                "make agent a black hole",
                "Makes every launch on the agent fail at once.")
            {
                IsRare = true,
                Targets = TargetKind.Agent,
                Key = 'b',
            },
            "agent.black-hole"),
        new(
            new ActionInfo(
                "frameworks throttle",
                "throttle connection",
                "Slows the framework's stream down.")
            {
                IsRare = true,
                Targets = TargetKind.Framework,
                Key = 't',
            },
            "conn.slow"),
        new(
            new ActionInfo(
                "frameworks silence",
                "silence connection",
                "Keeps the framework's stream open, but sends nothing on it.")
            {
                Targets = TargetKind.Framework,
                Key = 's',
            },
            "conn.silent"),
        new(
            new ActionInfo(
                "messages hold",
                "hold messages…",
                "Holds the framework's events and calls.")
            {
                StoryTitle = (targets, _) => $"hold messages of {targets}",
                Targets = TargetKind.Framework,
                Key = 'm',

                // Not in the console's menu, where breakpoints are the way to hold messages.
                IsInMenu = false,
                Keywords = "intercept, delay",
            },
            "message.held",
            new("type", ParameterType.Text, "types to hold, such as UPDATE,KILL; default: all"),
            new("task", ParameterType.Text, "only messages about these tasks, such as web-*")),
    ];

    /// <summary>Writes the mode and target arguments of the fault rule to add.</summary>
    private string WriteTargets(ActionContext context)
    {
        if (PickTasks(context) is { Count: > 0 } tasks)
        {
            var picked = SelectorWriter.Write(TargetKind.Task, tasks.Select(task => task.Id.Value));
            return $"mode=all target={ActionLexer.Quote(picked)}";
        }

        // Leave out the selector "all", which has no target kind: a fault rule without a target
        // already applies to everything.
        var targets = context.Line.Selectors
            .Where(selector => selector.Kind is not null)
            .Select(selector => $" target={ActionLexer.Quote(selector.ToString())}");
        return $"mode={context.Line.Mode}{string.Concat(targets)}";
    }

    /// <summary>If the action asks for a number of tasks, they are picked now, since a fault rule
    /// follows only the replacements of its targets.</summary>
    /// <returns>No tasks if the rule is to select tasks as they appear.</returns>
    private IReadOnlyList<ClusterTask> PickTasks(ActionContext context)
    {
        var definition = DefinitionOf(FaultIdOf(context));
        if (!definition.AffectsReplacements || context.Line.Mode.Count is not { } count)
        {
            return [];
        }

        var tasks = context.FindTargets<ClusterTask>(TargetKind.Task).Found
            .Where(task => task.Stage != TaskStage.Ended && definition.CanStillAffect(task))
            .ToArray();
        return tasks.Length < count ? [] : context.Pick(tasks, task => task.DrawKey);
    }

    /// <summary>The targets, if the fault comes too late for all of them, and so is aimed at their
    /// replacements; else none.</summary>
    private IReadOnlyList<ClusterTask> FindLaunched(ActionContext context)
    {
        var selectsExistingTasks = info.Targets == TargetKind.Task
            && context.Line.Selectors.All(selector => selector.SelectsExistingTasks);
        if (!selectsExistingTasks)
        {
            return [];
        }

        var found = context.FindTargets<ClusterTask>(TargetKind.Task).Found;
        var definition = DefinitionOf(FaultIdOf(context));
        return found.Any(task => task.Stage == TaskStage.Ended || definition.CanStillAffect(task))
            ? []
            : found;
    }

    private string FaultIdOf(ActionContext context) =>
        context.Arguments.Text(Next) is { } next ? FaultsByMessage[next] : fault;

    private static FaultDefinition DefinitionOf(string id) =>
        FaultCatalogue.Find(id)!; // every action here has a fault

    /// <summary>Whether <c>--next</c> chooses the action's fault.</summary>
    private static bool HasNext(ActionInfo info) =>
        info.Parameters.Any(parameter => parameter.Name == Next);

    private static string DescribeFaults(ActionInfo info, string fault) =>
        HasNext(info) ? string.Join(" or ", FaultsByMessage.Values) : fault;

    private static bool NeedsDuration(string id, ActionContext context) =>
        DefinitionOf(id).Parameters.Any(parameter => parameter.Name == For)
        && !context.Line.Pairs.Any(pair => pair.Key == $"parameters.{For}");
}
