using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Simulation;

/// <summary>What the allocator's metrics and the list of roles say of shares and quotas.</summary>
public sealed class RoleMetricsTests
{
    private const string Reserved =
        """
        {"name":"cpus","type":"SCALAR","scalar":{"value":1},
         "reservations":[{"type":"DYNAMIC","role":"dev/web"}]}
        """;

    private readonly TestCluster _cluster = new(TestCluster.Options(
        agents: 2, resources: "cpus:4;mem:4096", capacity: CapacityMode.Finite));

    [Fact]
    public void Without_roles_there_are_no_metrics_for_role_shares_or_quotas() =>
        Assert.DoesNotContain(
            Snapshot().Keys, name => name.Contains("/roles/", StringComparison.Ordinal));

    [Fact]
    public void Role_metrics_count_a_reservation_that_a_task_uses_as_consumed_only_once()
    {
        Operate(
            "RESERVE_RESOURCES",
            $$$"""{"agent_id":{"value":"M-S0"},"resources":{{{Reserved}}}}""");
        var framework = _cluster.Subscribe(roles: ["dev/web"]);
        var offer = framework.Offers.Single(offer => offer.AgentId == _cluster.AgentId(0));
        framework.Accept(offer, TestFramework.LaunchOf(
            TestFramework.TaskOf(offer, "t") with
            {
                Resources =
                [
                    _cluster.Read<Resource>(Reserved), .. TestFramework.ResourcesOf("mem:64"),
                ],
            }));

        var role = new ClusterView(_cluster.Simulator).Roles[0];

        Assert.Equal("dev", role.Name);
        Assert.Equal(
            (1, 64, 1, true),
            (role.Used.Cpus, role.Used.Mem, role.Reserved.Cpus, role.ReservedIdle.IsEmpty));
        Assert.Equal(1, Snapshot()[Quota("dev", "cpus", "consumed")]);
        Assert.Equal(1, Snapshot()[Quota("dev/web", "cpus", "consumed")]);
        Assert.Equal(64, Snapshot()[Quota("dev", "mem", "consumed")]);
    }

    private static string Quota(string role, string name, string kind) =>
        $"allocator/mesos/quota/roles/{role}/resources/{name}/{kind}";

    private Dictionary<string, double> Snapshot() => _cluster.Metrics();

    private void Operate(string type, string body) => Assert.InRange(
        _cluster.Ask($$$"""{"type":"{{{type}}}","{{{type.ToLowerInvariant()}}}":{{{body}}}}""")
            .Status,
        200,
        202);
}
