namespace MesosMock.Simulation.Faults;

internal sealed class MasterNoLeader : MasterFault
{
    // Reported in mesos/mesos-go#277.
    public override FaultDefinition Definition => new()
    {
        Id = "master.no-leader",
        Rank = 19,
        Title = "No master knows a leader",
        Keywords = "leader election, quorum loss, leaderless, master outage",
        Target = FaultTargetKind.Master,
        Does = "Every master answers calls and reads with 503 \"No leader elected\". Open streams "
            + "stay open, and the same master leads afterwards.",
        Must = "Retry with backoff, at all masters. A call that got a 503 was not carried out.",
        Heals = FaultCatalogue.OnlyStops,
        Evidence = ["src/master/http.cpp"],
        Parameters = [DurationParameter],
        Ignored = [.. IgnoredParameters.AfterHealing(DurationParameter)],
    };

    protected override Action Begin(in FaultSubject target)
    {
        Group.OutagesOfElection++;
        return Undo;

        void Undo() => Group.OutagesOfElection--;
    }
}
