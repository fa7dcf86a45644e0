using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;

namespace MesosMock.Simulation.Faults;

internal sealed class UpdateLost : UpdateFault
{
    private static readonly TypedParameter<IReadOnlyList<TaskState>> States =
        Parameter.Choices<TaskState>("state", "", "The task states to affect.");

    public override FaultDefinition Definition => new()
    {
        Id = "update.lost",
        Rank = 65,
        Title = "An update gets lost",
        Keywords = "packet loss, message loss, dropped update",
        Target = FaultTargetKind.Event,
        Does = "An UPDATE is lost. If it has a uuid, the agent resends it after 10 s and then at "
            + "doubling intervals. An update from the master is not resent, so only reconciliation "
            + "shows its state.",
        Must = "Reconcile periodically, and whenever a launch or a KILL gets no update.",
        Heals = "Agents resend their lost updates.",
        Evidence = ["docs/reconciliation.md", "docs/high-availability-framework-guide.md"],
        Parameters = [States],
    };

    public override Blocks BlocksWhenFiring => Blocks.Events;

    protected override EventVerdict OnUpdate(
        Framework framework, Event message, TaskStatusInfo status)
    {
        var isLost = Includes(States, status.State) && TryFire(SubjectOf(framework, status));
        return isLost ? EventVerdict.Drop : EventVerdict.Pass(message);
    }
}
