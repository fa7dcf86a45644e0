namespace MesosMock.Simulation.Actions;

internal sealed class AddFault : ClusterAction
{
    private const string Id = "id";
    private const string For = "for";
    private const string Then = "then";

    public override ActionInfo Info { get; } = new(
        "fault add",
        "add a fault…",
        "Adds a fault rule, armed by default. Other keys go to the fault. Write parameters.NAME if "
        + "a name is also an option of the rule.")
    {
        Parameters =
        [
            Required(Id, ParameterType.Text, "the fault, such as update.duplicate"),
            .. FaultSettings.InLines.Select(setting => setting.Parameter),
        ],
        TakesPairs = true,
        Undo = UndoKind.Healing,
    };

    public override ActionOutcome Run(ActionContext context)
    {
        var simulator = context.Simulator;
        var (options, textProblem) =
            FaultText.Read(context.Arguments.Required(Id), PairsOf(context));
        if (options is null)
        {
            return Refuse(textProblem!); // without options, there is a problem
        }

        if (FindEarlyHealing(options) is { } problem)
        {
            return ActionRefusal.Bad(problem);
        }

        options = WithOwnDuration(options, context.Arguments.Text(For));

        // For a rule that is added now, the time counts from now.
        var elapsed = simulator.Now - simulator.Started;
        var (rule, ruleProblem) = simulator.Faults.Add(options with { At = options.At + elapsed });
        if (ruleProblem is not null)
        {
            return Refuse(ruleProblem);
        }

        var number = rule!.Number; // without a problem, the rule was added
        return ActionOutcome.Done(Describe(rule, simulator.Options)) with
        {
            Facts = new ActionFacts { RuleAdded = number },
            UndoAction = $"fault heal {number}",
        };
    }

    /// <summary>Why the rule would heal before it does what it was told; null if it would not.
    /// </summary>
    private static string? FindEarlyHealing(FaultOptions options)
    {
        if (options.For is not { } life)
        {
            return null;
        }

        var time = DurationText.Format(life);
        if (options.IsArmed && options.At >= life)
        {
            return $"for={time} counts from now, and heals the rule before it fires; make it "
                + "longer than at";
        }

        var ending = GivenValue(options, Then);
        if (ending is null || FindOwn(options, For) is null)
        {
            return null;
        }

        var usualEnding = FindOwn(options, Then)?.Default;
        var endsAsUsual = ending.Equals(usualEnding, StringComparison.OrdinalIgnoreCase);
        var ownTime = GivenValue(options, For) ?? time;
        var healsFirst = TextTypes.Duration.Read(ownTime, out var span) is null && span >= life;
        return healsFirst && !endsAsUsual
            ? $"for={time} heals the rule before then={ending} comes; write parameters.for={time} "
                + "instead"
            : null;
    }

    /// <summary>A fault with a duration of its own lasts as long as its rule, unless it repeats.
    /// </summary>
    private static FaultOptions WithOwnDuration(FaultOptions options, string? time)
    {
        if (time is null || options.Every is not null || GivenValue(options, For) is not null)
        {
            return options;
        }

        var takesTime = FindOwn(options, For) is { } own && own.Check(time) is null;
        return takesTime
            ? options with { Parameters = [.. options.Parameters, KeyValuePair.Create(For, time)] }
            : options;
    }

    private static FaultParameter? FindOwn(FaultOptions options, string name) =>
        FaultCatalogue.Find(options.Fault)?.Parameters.FirstOrDefault(own => own.Name == name);

    private static string? GivenValue(FaultOptions options, string name) =>
        options.Parameters.LastOrDefault(given => given.Key == name).Value;

    private static ActionRefusal Refuse(FaultProblem problem) => ActionRefusal.Unknown(
        $"{problem.Key}: {problem.Message}", problem.Given ?? "", problem.Known ?? []);

    /// <summary>The settings of the rule and of its fault, with the keys of a file.</summary>
    private static List<KeyValuePair<string, string>> PairsOf(ActionContext context)
    {
        var pairs = new List<KeyValuePair<string, string>>();
        foreach (var setting in FaultSettings.InFiles)
        {
            if (context.Arguments.Text(setting.Parameter.Name) is { } value)
            {
                pairs.Add(KeyValuePair.Create(setting.Key, value));
            }
        }

        pairs.AddRange(context.Line.Pairs);
        return pairs;
    }

    private static string Describe(FaultRule rule, ClusterOptions options)
    {
        var fault = rule.Definition;
        var text = $"fault {rule.Number} added: {fault.Title}";
        if (options.Capacity == CapacityMode.Infinite && fault.NeedsFiniteCapacity is { } part)
        {
            text += $"; {part} {FiniteCapacity.Hint}";
        }

        if (fault.FindMissingRequirement(options) is { } requirement)
        {
            text += $"; {requirement}";
        }

        return text;
    }
}
