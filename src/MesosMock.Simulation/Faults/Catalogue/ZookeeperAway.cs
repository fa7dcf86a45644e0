namespace MesosMock.Simulation.Faults;

internal sealed class ZookeeperAway : MasterFault
{
    public override FaultDefinition Definition => new()
    {
        Id = "zookeeper.away",
        Rank = 74,
        Title = "ZooKeeper is unreachable",
        Keywords = "zk outage, ZooKeeper down, session expiry, quorum loss",
        Target = FaultTargetKind.Master,
        Does = "The relay to ZooKeeper closes all connections, and each new one. Sessions of "
            + "frameworks expire if it lasts long enough. The masters are not affected.",
        Must = "Keep the subscription and the last known leader, and connect again with backoff.",
        Heals = FaultCatalogue.OnlyStops,
        Evidence = ["src/zookeeper/group.cpp"],
        Parameters = [DurationParameter],
        Ignored = [.. IgnoredParameters.AfterHealing(DurationParameter)],
        FindMissingRequirement = options =>
            options.ZooKeeperRelayPort is null ? "it needs --zk and [master] zk_relay_port" : null,
    };

    public override Blocks BlocksNow(Framework framework) =>
        IsActing ? Blocks.Subscriptions : Blocks.Nothing;

    protected override Action Begin(in FaultSubject target)
    {
        HttpFaults = HttpFaults with { ZooKeeperOutages = HttpFaults.ZooKeeperOutages + 1 };
        return Undo;

        void Undo() =>
            HttpFaults = HttpFaults with { ZooKeeperOutages = HttpFaults.ZooKeeperOutages - 1 };
    }
}
