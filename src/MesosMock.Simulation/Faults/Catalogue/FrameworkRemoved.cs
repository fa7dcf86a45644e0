namespace MesosMock.Simulation.Faults;

internal sealed class FrameworkRemoved : Fault, IActiveFault
{
    // Reported in d2iq-archive/marathon#1316 and mesos/chronos#344.
    public override FaultDefinition Definition => new()
    {
        Id = "framework.removed",
        Rank = 6,
        Title = "The master removes the framework",
        Keywords = "failover timeout, teardown, stale framework id",
        Target = FaultTargetKind.Framework,
        Does = "The framework is removed, as after its failover timeout: its stream ends and its "
            + "tasks are killed. A SUBSCRIBE with the old id gets 200 and ERROR 'Framework has "
            + "been removed'.",
        Must = "Stop retrying with that id. Alert your operator, or subscribe without an id.",
        Heals = "The framework stays removed.",
    };

    public bool CanAct(in FaultSubject target) => true;

    public void Act(in FaultSubject target) =>
        Simulator.Frameworks.Remove(target.Framework!); // set for this target kind
}
