namespace MesosMock.Simulation.Actions;

internal sealed class ShortageAction : ClusterAction
{
    public const string Name = "resources shortage";
    public const string EndLine = $"{Name} 0";
    public const string Share = "share";

    private const string For = "for";

    public override ActionInfo Info { get; } = new(
        Name,
        "resource shortage on all agents",
        "Takes a share of each agent's unreserved resources for a time. Tasks run on, but what "
        + "they free is taken, too. A share of 0 ends it.")
    {
        Role = ActionRole.Failure,
        WithholdsOffers = true,
        Parameters =
        [
            new(Share, ParameterType.Text, "the share of each agent's resources, such as 90%")
            {
                Default = "100%",
                IsPositional = true,
                Meaning = TextTypes.Text(TextTypes.Ratio.Allowed, TextTypes.Ratio.Check),
            },
            new(For, ParameterType.Duration, "time until they are back") { Default = "1m" },
        ],
        DescribeIgnored = context => IsEnd(context.Line) && context.Arguments.Given.Contains(For)
            ? ActionSentence.OfField(For, " has no effect with a share of 0")
            : null,
        Undo = UndoKind.Healing,
        Key = '%',
        Keywords = "shortage, out of resources, out of capacity, cluster full, CPU exhaustion, "
            + "memory pressure, insufficient resources, scarcity, no room",
    };

    /// <summary>Whether an action line ends a resource shortage, so that its duration means
    /// nothing.</summary>
    public static bool IsEnd(ParsedAction line) =>
        line.Action is ShortageAction && line.Arguments.Ratio(Share) == 0;

    public override ActionRefusal? WhyNot(ActionContext context)
    {
        if (context.Simulator.Options.Capacity == CapacityMode.Infinite)
        {
            return ActionRefusal.Impossible(FiniteCapacity.Needed);
        }

        if (context.Arguments.Duration(For) == TimeSpan.Zero)
        {
            return ActionRefusal.Invalid(ActionSentence.OfField(For, " must be above 0s"));
        }

        var endsNothing = IsEnd(context.Line)
            && context.Simulator.ResourcePressure.Shortage is null;
        return endsNothing ? ActionRefusal.Impossible("there is no resource shortage") : null;
    }

    public override ActionOutcome Run(ActionContext context)
    {
        var pressure = context.Simulator.ResourcePressure;
        var share = context.Arguments.Ratio(Share);
        if (share == 0)
        {
            pressure.EndShortage();
            return ActionOutcome.Done;
        }

        var shortage = new Shortage(share, context.Simulator.Now + context.Arguments.Duration(For));
        context.Details.Offers = pressure.BeginShortage(shortage);
        var failure = new ActiveShortage(shortage);
        return ActionOutcome.Done with
        {
            UndoAction = EndLine,
            IsInEffect = () => failure.Acts(context.Simulator),
            Begun = [failure],
        };
    }
}
