namespace MesosMock.Simulation.Faults;

internal sealed class MasterFollowerLost : MasterFault
{
    private static readonly TypedParameter<int> Number = Parameter.Integer(
        "master", 0, 0, ClusterOptions.MastersMax, "Which follower; 0 for the lowest number.");

    private static readonly TypedParameter<Knowledge> Knows = Parameter.Choice(
        "knows", Knowledge.Nobody, "Whom it takes for the leader.");

    public override FaultDefinition Definition => new()
    {
        Id = "master.follower-lost",
        Rank = 71,
        Title = "A follower never learns who leads",
        Target = FaultTargetKind.Master,
        Does = "One follower hears nothing of the election any more. It answers 503, or redirects "
            + "to the old leader even after a failover. It is not elected.",
        Must = "Know all masters, and try another one after a 503 or a redirect to a dead one.",
        Heals = "The follower knows the leader again.",
        Evidence = ["src/master/http.cpp", "src/zookeeper/detector.cpp"],
        Parameters = [DurationParameter, Number, Knows],
        FindMissingRequirement = NeedsFollowers,
    };

    private enum Knowledge
    {
        Nobody,
        OldLeader,
    }

    protected override bool CanBegin => Follower is not null;

    private MasterProcess? Follower => Group.All.FirstOrDefault(master =>
        master != Group.Leader
        && !master.IsLost
        && (Value(Number) == 0 || Value(Number) == master.Number));

    protected override Action Begin(in FaultSubject target)
    {
        var follower = Follower!; // it can begin
        follower.IsLost = true;
        follower.OldLeader = Value(Knows) == Knowledge.OldLeader ? Group.Leader : null;
        return () => follower.IsLost = false;
    }
}
