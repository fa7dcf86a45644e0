namespace MesosMock.Simulation.Faults;

internal sealed class MasterNoLeader : MasterFault
{
    public override FaultDefinition Definition => new()
    {
        Id = "master.no-leader",
        Rank = 19,
        Title = "No master knows a leader",
        Target = FaultTargetKind.Master,
        Does = "Every master answers calls and readers with 503 and \"No leader elected\". Open "
            + "streams stay, and the same master leads afterwards.",
        Must = "Try again with backoff, at all masters. Take no call for done that got a 503.",
        Heals = "The masters know their leader again.",
        Evidence = ["src/master/http.cpp", "mesos/mesos-go#277"],
        Parameters = [DurationParameter],
    };

    protected override Action Begin(in FaultSubject target)
    {
        Group.OutagesOfElection++;
        return () => Group.OutagesOfElection--;
    }
}
