namespace MesosMock.Simulation.Faults;

internal sealed class FrameworkRemoved : Fault, IActiveFault
{
    public override FaultDefinition Definition => new()
    {
        Id = "framework.removed",
        Rank = 6,
        Title = "The framework's id is worth nothing any more",
        Target = FaultTargetKind.Framework,
        Does = "The stream ends and the tasks are killed, as when the failover timeout ran out. A "
            + "SUBSCRIBE with the old id is answered with 200 and ERROR 'Framework has been "
            + "removed'.",
        Must = "Stop retrying with the removed id. Tell the operator, or subscribe without an id.",
        Heals = "Nothing is undone: a removed framework stays removed.",
        Evidence = ["d2iq-archive/marathon#1316", "mesos/chronos#344"],
    };

    public bool CanAct(in FaultSubject target) => true;

    public void Act(in FaultSubject target) =>
        Simulator.Frameworks.Remove(target.Framework!); // set for this target kind
}
