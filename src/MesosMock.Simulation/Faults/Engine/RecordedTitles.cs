namespace MesosMock.Simulation.Faults;

/// <summary>The original fault titles, for the result of <c>fault add</c>. The digests in record
/// files cover that text, so it must not change when a fault is retitled.</summary>
internal static class RecordedTitles
{
    public static string Of(FaultDefinition fault) => fault.Id switch
    {
        "agent.return-new-id" => "The same host comes back as another agent",
        "agents.mass-loss" => "A large part of the agents is lost",
        "call.ambiguous" => "Nobody knows whether the call was carried out",
        "call.status-noise" => "Calls are refused with statuses of proxies",
        "conn.one-way" => "The master believes that the framework is gone",
        "conn.reset" => "The stream breaks off",
        "conn.silent" => "The stream stays open and nothing comes",
        "framework.amnesia-probe" => "The stream breaks off while the framework learns its id",
        "framework.removed" => "The framework's id is worth nothing any more",
        "kill.lost" => "A KILL is taken, and nothing happens",
        "kill.slow" => "A killed task takes its time",
        "launch.duplicate-id" => "Task ids are remembered for ever",
        "master.bad-redirect" => "Redirects go in a circle, or nowhere",
        "master.failover" => "Another master leads",
        "offer.double-spend" => "The answer to an ACCEPT takes its time",
        "read.cut" => "The state of the cluster is cut off",
        "read.refused" => "The state of the cluster is refused",
        "read.slow" => "The state of the cluster comes late",
        "read.stale" => "An older state of the cluster is shown",
        "recon.unknown-task" => "Reconciliation reveals tasks that nobody knows",
        "subscribe.mute" => "A subscription that says nothing",
        "task.health-flap" => "The health of tasks turns over",
        "task.stuck-staging" => "A task stages for ever, or much too long",
        "tls.expire" => "The certificate runs out",
        "update.after-terminal" => "An update after the end",
        "update.duplicate" => "The same update comes again",
        "update.rare-states" => "States and reasons that frameworks forget",
        "update.sparse" => "Updates that are legal but minimal",
        "wire.corrupt" => "A record is spoilt",
        "wire.fragment" => "Chunk boundaries anywhere",
        "wire.unknown" => "Fields and events that nobody knows",
        "zookeeper.away" => "ZooKeeper is away",
        _ => fault.Title,
    };
}
