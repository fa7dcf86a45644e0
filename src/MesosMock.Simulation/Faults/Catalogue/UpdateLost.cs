using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

internal sealed class UpdateLost : UpdateFault
{
    private static readonly TypedParameter<IReadOnlyList<TaskState>> States =
        Parameter.Choices<TaskState>("state", "", "Which states it happens to.");

    public override FaultDefinition Definition => new()
    {
        Id = "update.lost",
        Rank = 65,
        Title = "An update gets lost",
        Target = FaultTargetKind.Event,
        Does = "An UPDATE does not arrive. If it has a uuid, the agent resends it after 10 s and "
            + "then at doubling intervals. An update from the master is not resent, and only "
            + "reconciliation shows it.",
        Must = "Not wait for an update for ever: reconcile from time to time, above all when a "
            + "launch or a KILL stays without an answer.",
        Heals = "Later updates arrive; what was lost is sent again by its agent.",
        Evidence = ["docs/reconciliation.md", "docs/high-availability-framework-guide.md"],
        Parameters = [States],
    };

    protected override EventVerdict OnUpdate(
        Framework framework, Event message, TaskStatusInfo status) =>
        Includes(States, status.State)
            && Fires(SubjectOf(framework, status))
            ? EventVerdict.Drop
            : EventVerdict.Pass(message);
}
