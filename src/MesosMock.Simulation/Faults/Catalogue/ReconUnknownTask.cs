using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

internal sealed class ReconUnknownTask : Fault, ICallFault
{
    private static readonly TypedParameter<int> Ghosts = Parameter.Integer(
        "ghosts", byDefault: 5, min: 1, max: 100_000, "Number of invented tasks.");

    private static readonly TypedParameter<TaskState> State = Parameter.Choice(
        "state", TaskState.Running, "Their task state.");

    private static readonly TypedParameter<bool> ForeignIds = Parameter.Flag(
        "foreign_ids",
        byDefault: true,
        "If false, their ids resemble the framework's own task ids.");

    private int _firings;

    // Reported in mesos/chronos#569 and d2iq-archive/dcos-commons#2034.
    public override FaultDefinition Definition => new()
    {
        Id = "recon.unknown-task",
        Rank = 14,
        Title = "Reconciliation reports unknown tasks",
        Keywords = "orphan task, zombie task, leaked task",
        Target = FaultTargetKind.Framework,
        Does = "An implicit RECONCILE is answered with the framework's tasks, and then with "
            + "invented tasks (REASON_RECONCILIATION, no uuid).",
        Must = "Kill or adopt unknown tasks, and never crash. Beware of killing all tasks after "
            + "you have lost your own state.",
        Heals = FaultCatalogue.OnlyStops,
        Evidence = ["a foreign task id killed the scheduler thread of Chronos"],
        Parameters = [Ghosts, State, ForeignIds],
    };

    public CallVerdict OnCall(Framework framework, Call call) => CallVerdict.Pass;

    public void AfterCall(Framework framework, Call call)
    {
        if (call.Reconcile is { Tasks.IsEmpty: true } && TryFire(FaultSubject.Of(framework)))
        {
            var agents = Simulator.AgentTable.All.Where(agent => agent.IsRegistered).ToArray();
            var idPrefix = "ghost";
            if (!Value(ForeignIds) && framework.Tasks.First is { } ownTask)
            {
                idPrefix = ownTask.Id.Value;
            }

            for (var ghost = 0; ghost < Value(Ghosts); ghost++)
            {
                AgentId? agent = agents.Length == 0 ? null : agents[ghost % agents.Length].Id;
                var taskId = new TaskId($"{idPrefix}-{_firings}-{ghost}");
                var status = Simulator.Statuses.Reconciled(taskId, agent, Value(State));
                Simulator.SendUpdate(framework, status);
            }

            _firings++;
        }
    }
}
