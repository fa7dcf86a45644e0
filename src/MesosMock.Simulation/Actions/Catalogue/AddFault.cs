namespace MesosMock.Simulation.Actions;

internal sealed class AddFault : ClusterAction
{
    private const string Id = "id";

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
        var (given, simulator) = (context.Arguments, context.Simulator);
        var common = FaultSettings.InFiles
            .Where(setting => given.Has(setting.Parameter.Name))
            .Select(setting => KeyValuePair.Create(
                setting.Key, given.Required(setting.Parameter.Name)));
        var (options, problem) = FaultText.Read(
            given.Required(Id), common.Concat(context.Line.Pairs));
        FaultRule? rule = null;
        if (options is not null)
        {
            // For a rule that is added now, the time counts from now.
            (rule, problem) = simulator.Faults.Add(
                options with { At = options.At + (simulator.Now - simulator.Started) });
        }

        if (problem is not null)
        {
            return ActionRefusal.Unknown(
                $"{problem.Key}: {problem.Message}", problem.Given ?? "", problem.Known ?? []);
        }

        var hint = simulator.Options.Capacity == CapacityMode.Infinite
            && rule!.Definition.NeedsFiniteCapacity is { } part
                ? $"; {part} {FiniteCapacity.Hint}"
                : "";
        hint += rule!.Definition.FindMissingRequirement(simulator.Options) is { } lack
            ? $"; {lack}"
            : "";
        return ActionOutcome.Done(
            $"fault {rule.Number} added: {rule.Definition.Title}{hint}") with
        {
            UndoAction = $"fault heal {rule.Number}",
        };
    }
}
