namespace MesosMock.Simulation.Faults;

internal sealed class MasterFollowerLost : MasterFault
{
    private const int AnyFollower = 0;

    private static readonly TypedParameter<int> Number = Parameter.Integer(
        "master",
        byDefault: AnyFollower,
        min: 0,
        max: ClusterOptions.MastersMax,
        "The follower's number; 0 for the lowest.");

    private static readonly TypedParameter<Knowledge> Knows = Parameter.Choice(
        "knows", Knowledge.Nobody, "The leader that this follower believes in.");

    public override FaultDefinition Definition => new()
    {
        Id = "master.follower-lost",
        Rank = 71,
        Title = "A follower never learns who leads",
        Keywords = "isolated standby, stale follower, leader election",
        Target = FaultTargetKind.Master,
        Does = "One follower misses all elections, and is never elected. It answers 503, or "
            + "redirects to the old leader even after a failover.",
        Must = "Know all masters, and try another after a 503 or a redirect to a dead master.",
        Heals = FaultCatalogue.OnlyStops,
        Evidence = ["src/master/http.cpp", "src/zookeeper/detector.cpp"],
        Parameters = [DurationParameter, Number, Knows],
        Ignored = [.. IgnoredParameters.AfterHealing(DurationParameter)],
        FindMissingRequirement = NeedsFollowers,
    };

    private enum Knowledge
    {
        Nobody,
        OldLeader,
    }

    protected override bool CanBegin => Follower is not null;

    private MasterProcess? Follower
    {
        get
        {
            var followers = Group.All.Where(master => master != Group.Leader && !master.IsLost);
            var number = Value(Number);
            return number == AnyFollower
                ? followers.FirstOrDefault()
                : followers.FirstOrDefault(follower => follower.Number == number);
        }
    }

    protected override Action Begin(in FaultSubject target)
    {
        var follower = Follower!; // CanBegin checked it
        follower.IsLost = true;
        follower.OldLeader = Value(Knows) == Knowledge.OldLeader ? Group.Leader : null;
        return Undo;

        void Undo() => follower.IsLost = false;
    }
}
