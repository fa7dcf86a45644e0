using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

internal sealed class OperationDropped : Fault, ICallFault
{
    public override FaultDefinition Definition => new()
    {
        Id = "operation.dropped",
        Rank = 77,
        Title = "An operation never gets to its agent",
        Keywords = "operation feedback, lost reservation, lost volume",
        Target = FaultTargetKind.Call,
        Does = "An ACCEPT that has an operation with an id uses its offers, but nothing of it "
            + "reaches the agent. Such operations get OPERATION_DROPPED, and its tasks get "
            + "TASK_DROPPED (TASK_LOST).",
        Must = "Send the operation again with a later offer, and with a new id.",
        Heals = FaultCatalogue.OnlyStops,
        Evidence = ["include/mesos/v1/mesos.proto, OperationState"],
        Parameters = [],
    };

    public override Blocks BlocksWhenFiring => Blocks.Launches;

    public CallVerdict OnCall(Framework framework, Call call)
    {
        if (call is not { Type: CallType.Accept, Accept: { OfferIds.IsEmpty: false } accept }
            || accept.Operations.All(operation => operation.Id is null)
            || !Simulator.Offers.TryFind(accept.OfferIds[0], out var offer)
            || !TryFire(FaultSubject.Of(framework, CallType.Accept)))
        {
            return CallVerdict.Pass;
        }

        var agent = offer.Agent.Id;
        AcceptHandler.Handle(accept with { Operations = [] }, framework, Simulator);
        foreach (var operation in accept.Operations)
        {
            Report(operation, agent, framework);
        }

        return CallVerdict.Drop;
    }

    private void Report(OfferOperation operation, AgentId agent, Framework framework)
    {
        if (operation.Id is { } id)
        {
            Simulator.Operations.SendStatus(
                framework,
                new() { OperationId = id, State = OperationState.Dropped, AgentId = agent });
        }

        var tasks = operation.Launch?.TaskInfos ?? operation.LaunchGroup?.TaskGroup.Tasks ?? [];
        var state = framework.StateFor(TaskState.Dropped);
        foreach (var task in tasks)
        {
            Simulator.SendUpdate(framework, Simulator.Statuses.Reconciled(
                task.TaskId, agent, state, "task unknown to the agent"));
        }
    }
}
