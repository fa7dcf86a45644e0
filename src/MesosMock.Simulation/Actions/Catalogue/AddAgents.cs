namespace MesosMock.Simulation.Actions;

internal sealed class AddAgents : ClusterAction
{
    private const string Number = "n";

    public override ActionInfo Info { get; } = new(
        "agents add",
        "add agents…",
        "Adds agents like those of the first group in the configuration.")
    {
        Role = ActionRole.Repair,
        IsPermanent = true,
        RestoresCapacity = true,
        Parameters =
        [
            new(Number, ParameterType.Integer, "number of agents")
            {
                Default = "1",
                Range = "1..10000",
                IsPositional = true,
            },
        ],
        Danger = Danger.None,
        Undo = UndoKind.Healing,
        Key = '+',
        Keywords = "scale up, scale out, new node",
    };

    public override ActionRefusal? WhyNot(ActionContext context) => ActionRefusal.FromReason(
        context.Simulator.AgentAddresses.RefuseMore(context.Arguments.Integer(Number)));

    public override ActionOutcome Run(ActionContext context)
    {
        // A stand-in for mesos-master begins without an agent group.
        var group = context.Simulator.Options.Agents is [var first, ..] ? first : new();
        var added = new List<Agent>();
        for (var i = 0; i < context.Arguments.Integer(Number); i++)
        {
            added.Add(context.Simulator.Agents.Add(group));
        }

        context.Details.Targets = TargetNames.Of(TargetKind.Agent, added, context);
        return ActionOutcome.Done with
        {
            Touched =
                [.. added.Select(agent => new TouchedTarget(TargetKind.Agent, agent.Id.Value))],
            UndoAction = "agents remove " + SelectorWriter.Write(
                TargetKind.Agent, added.Select(SelectorMatcher.ShortIdOf)),
            Lasts = () => added.Exists(agent => agent.IsReachable),
        };
    }
}
