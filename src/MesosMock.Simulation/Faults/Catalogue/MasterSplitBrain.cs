namespace MesosMock.Simulation.Faults;

internal sealed class MasterSplitBrain : MasterFault
{
    public override FaultDefinition Definition => new()
    {
        Id = "master.split-brain",
        Rank = 63,
        Title = "Two masters claim to lead",
        Keywords = "split brain, stale leader, two leaders, netsplit",
        Target = FaultTargetKind.Master,
        Does = "Another master is elected and gets the agents, but the old leader does not notice. "
            + "It still sends heartbeats, accepts subscriptions, answers calls with 202 and shows "
            + "its old state. It carries out no call.",
        Must = "Notice that launches and reconciliation get no answer, or watch ZooKeeper. Then "
            + "ask the other masters, subscribe again and reconcile.",
        Heals = "The old leader closes its streams and restarts as a follower.",
        Evidence = ["src/master/http.cpp", "src/tests/fault_tolerance_tests.cpp"],
        Parameters = [DurationParameter],
        Ignored = [.. IgnoredParameters.AfterHealing(DurationParameter)],
        FindMissingRequirement = NeedsFollowers,
    };

    public override Blocks BlocksNow(Framework framework) =>
        IsActing ? Blocks.Subscriptions : Blocks.Nothing;

    protected override bool CanBegin => !Simulator.Masters.IsRecovering && Group.Candidates.Any();

    protected override Action Begin(in FaultSubject target)
    {
        var oldLeader = Group.Leader;
        var deposed = new DeposedMaster(Simulator);
        oldLeader.Deposed = deposed;
        Simulator.Masters.FailOver(StreamCut.Fin);
        Simulator.Masters.FinishRecovery();
        foreach (var agent in Simulator.Masters.Awaited())
        {
            Simulator.Agents.Return(agent);
        }

        return Undo;

        void Undo()
        {
            // Leave the deposed leader alone if a later failover has restarted it already.
            if (oldLeader.Deposed == deposed)
            {
                Group.Restart(oldLeader);
            }
        }
    }
}
