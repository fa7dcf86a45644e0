namespace MesosMock.Simulation.Actions;

/// <summary>An action that injects one fault of the catalogue by adding an armed fault rule for the
/// action's targets.</summary>
/// <param name="info">Describes the action, without its parameters. Its keywords default to those
/// of the fault.</param>
/// <param name="fault">The id of the fault.</param>
/// <param name="own">Parameters of the fault that have a place in the line.</param>
internal sealed class FaultShortcut(
    ActionInfo info, string fault, params ActionParameter[] own) : ClusterAction
{
    public const string Next = "next";

    private const string For = "for";
    private const string Max = "max";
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
        var waitsForLaunch = IsTooLate(context);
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

        var outcome = context.Simulator.Actions.Run(line, context);
        if (outcome.Facts.RuleAdded is { } number)
        {
            NameRule(context.Simulator.Faults.Find(number)!, context); // just added
        }

        return outcome with { Facts = outcome.Facts with { WaitsForLaunch = waitsForLaunch } };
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
                "lose next launch, KILL or update…",
                "Loses the task's next launch, KILL or update on its way. The task itself stays as "
                + "it is.")
            {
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

    /// <summary>The user has not seen the fault's id, so the rule is named after the action.
    /// </summary>
    private void NameRule(FaultRule rule, ActionContext context)
    {
        var details = context.Details;
        if (details.Targets.Count == 0)
        {
            details.Targets = TargetNames.Of(rule, info.Targets, context.Line.Selectors);
        }
        else if (details.Targets.Count > 1 && context.Line.Mode.Count is not null)
        {
            // The rule names only the tasks that were picked.
            details.Targets = TargetNames.Find(context.Line, context.Simulator);
        }

        rule.Name = FaultShortcutText.NameOf(context.Line, details.Targets);
        details.Name = rule.Name;
        details.FaultLength = rule.Options.For ?? FindOwnLength(rule);
    }

    /// <returns>Null unless the fault has a fixed duration of its own.</returns>
    private static TimeSpan? FindOwnLength(FaultRule rule)
    {
        var parameter = rule.Definition.Parameters.FirstOrDefault(one => one.Name == For);
        var error = TextTypes.Duration.Read(parameter?.TextIn(rule.Options) ?? "", out var length);
        return error is null ? length : null;
    }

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

    /// <summary>Whether the fault comes too late for all its targets, and so is aimed at their
    /// replacements.</summary>
    private bool IsTooLate(ActionContext context)
    {
        var selectsExistingTasks = info.Targets == TargetKind.Task
            && context.Line.Selectors.All(selector => selector.SelectsExistingTasks);
        if (!selectsExistingTasks)
        {
            return false;
        }

        var found = context.FindTargets<ClusterTask>(TargetKind.Task).Found;
        var definition = DefinitionOf(FaultIdOf(context));
        return found.Count > 0
            && !found.Any(task => task.Stage == TaskStage.Ended || definition.CanStillAffect(task));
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
