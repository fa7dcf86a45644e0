namespace MesosMock.Simulation.Actions;

internal sealed class AddFault : ClusterAction
{
    public const string Target = "target";
    public const string Id = "id";

    public override ActionInfo Info { get; } = new(
        "fault add",
        "add a fault…",
        "Adds a fault rule, armed by default. Other keys go to the fault. Write parameters.NAME if "
        + "a name is also an option of the rule.")
    {
        Role = ActionRole.Failure,
        Parameters =
        [
            Required(Id, ParameterType.Text, "the fault, such as update.duplicate"),
            .. FaultSettings.InLines.Select(setting => setting.Parameter),
        ],
        TakesPairs = true,
        Undo = UndoKind.Healing,
        Cases = [new("offer.rescind-race race=on-accept --max 1", "REASON_INVALID_OFFERS")],
    };

    /// <summary>The rule that a line adds; null for other actions, and for a wrong rule.</summary>
    public static FaultOptions? FindOptions(ParsedAction line)
    {
        if (line.Action is not AddFault)
        {
            return null;
        }

        var (options, _) = FaultText.Read(line.Arguments.Required(Id), PairsOf(line));
        return options;
    }

    public override ActionOutcome Run(ActionContext context)
    {
        var simulator = context.Simulator;
        var (options, textProblem) =
            FaultText.Read(context.Arguments.Required(Id), PairsOf(context.Line));
        if (options is null)
        {
            return Refuse(textProblem!); // without options, there is a problem
        }

        options = FaultDurations.PassOn(options, context.Arguments.Text(FaultDurations.For));
        if (FaultDurations.FindEarlyHealing(options) is { } problem)
        {
            return ActionRefusal.Invalid(new(problem)
            {
                FormText = "the duration would end the fault before it acts; "
                    + "make it longer, or leave it empty",
            });
        }

        var facts = DescribeTargets(options, simulator);

        // The times of a fault rule that is added at runtime count from now, not from the cluster's
        // start.
        var elapsed = simulator.Now - simulator.Started;
        var (rule, ruleProblem) = simulator.Faults.Add(options with { At = options.At + elapsed });
        if (ruleProblem is not null)
        {
            return Refuse(ruleProblem);
        }

        var number = rule!.Number; // without a problem, the rule was added
        NameRule(rule, context);
        AddRemarks(rule, context);
        return ActionOutcome.Done with
        {
            Facts = (rule.FailedAgents ?? facts) with { RuleAdded = number },
            UndoAction = $"fault heal {number}",
            Begun = [new ActiveRule(number)],
        };
    }

    private static void NameRule(FaultRule rule, ActionContext context)
    {
        var details = context.Details;
        details.Targets = TargetNames.Of(rule);
        rule.Name = FaultNames.Of(rule.Definition.Id, details.Targets.Short);
        details.Name = rule.Name;
        rule.FixedTargets = FindFixedTargets(rule);
    }

    /// <summary>A later target may have the name or the host of one that is gone, but not its id.
    /// </summary>
    private static IReadOnlyList<object> FindFixedTargets(FaultRule rule)
    {
        if (rule.Target is not { IsExact: true } selector
            || selector.Kind is not (TargetKind.Agent or TargetKind.Framework))
        {
            return [];
        }

        var found = rule.Simulator.ActionTargets.Find(selector.Kind, selector);
        var ids = found.Select(target => target is Agent agent
            ? SelectorMatcher.ShortIdOf(agent)
            : SelectorMatcher.ShortIdOf((Framework)target)).ToHashSet();
        var names = selector.Names.Concat(selector.Fields.SelectMany(field => field.Globs));
        return names.All(name => ids.Contains($"{ShortId.Of(name.Text)}")) ? found : [];
    }

    private static ActionFacts DescribeTargets(FaultOptions options, Simulator simulator)
    {
        // A fault that names agents and hits their tasks or offers is meant for later ones, too.
        var kind = FaultCatalogue.Find(options.Fault) is { Target: FaultTargetKind.Agent }
            ? TargetKind.Agent
            : TargetKind.Task;
        var hasTarget = Selector.TryParse(options.Target ?? "", out var target, out _);
        return hasTarget && target is { IsExact: true } && target.Kind == kind
            ? ActionFacts.None.WithTargets(simulator.ActionTargets.Find(kind, target), simulator)
            : ActionFacts.None;
    }

    private static ActionRefusal Refuse(FaultProblem problem)
    {
        var given = problem.Given ?? "";
        var known = problem.Known ?? [];
        var after = $": {problem.Message}{NearestName.Suggest(given, known)}";
        return ActionRefusal.Invalid(
            ActionSentence.OfField(problem.Key, after), NearestName.FindAll(given, known));
    }

    /// <summary>The settings of the fault rule and of its fault, with the keys of a configuration
    /// file.</summary>
    private static List<KeyValuePair<string, string>> PairsOf(ParsedAction line)
    {
        var pairs = new List<KeyValuePair<string, string>>();
        foreach (var setting in FaultSettings.InFiles)
        {
            if (line.Arguments.Text(setting.Parameter.Name) is { } value)
            {
                pairs.Add(KeyValuePair.Create(setting.Key, value));
            }
        }

        pairs.AddRange(line.Pairs);
        return pairs;
    }

    private static void AddRemarks(FaultRule rule, ActionContext context)
    {
        var options = context.Simulator.Options;
        var fault = rule.Definition;
        if (!rule.Options.IsArmed)
        {
            context.Remark("the fault is not armed yet");
        }

        if (rule.Options.DryRun)
        {
            context.Remark("this is a dry run, so the fault only notes where it would fire");
        }

        if (options.Capacity == CapacityMode.Infinite && fault.NeedsFiniteCapacity is { } part)
        {
            context.Remark($"{part} {FiniteCapacity.Needed}");
        }

        if (fault.FindMissingRequirement(options) is { } requirement)
        {
            context.Remark(requirement);
        }

        var isModeGiven = context.Arguments.Given.Contains(ActionNames.Mode.Name);
        if (isModeGiven && FaultRule.DescribeIgnoredMode(rule.Options) is not null)
        {
            context.Remark(ActionSentence.OfField("mode", " does not limit this fault"));
        }

        context.Details.Remarks.AddRange(IgnoredParameters.Find(rule.Options, options));
    }
}
