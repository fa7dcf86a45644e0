namespace MesosMock.Tests.Simulation;

/// <summary>The settings that operators give a role are shown, whoever uses the role.</summary>
public sealed class RoleSettingsTests
{
    [Fact]
    public void The_roles_of_the_master_include_one_that_has_only_a_weight_or_a_quota()
    {
        var cluster = new TestCluster();
        var before = new ClusterView(cluster.Simulator);
        cluster.Operate(
            """
            {"type":"UPDATE_WEIGHTS","update_weights":{"weight_infos":[{"role":"dev","weight":2}]}}
            """);
        cluster.Operate(
            """
            {"type":"UPDATE_QUOTA","update_quota":{"quota_configs":
             [{"role":"ops","guarantees":{"cpus":{"value":1}},"limits":{"gpus":{"value":0}}}]}}
            """);

        var roles = new ClusterView(cluster.Simulator).Roles;

        Assert.Empty(before.Roles);
        Assert.Equal(
            [("dev", 2.0), ("ops", 1.0)], roles.Select(role => (role.Name, role.Weight)));
        Assert.Equal(
            [("dev", 2.0), ("ops", 1.0)],
            OperatorAnswers.Roles(new(cluster.Simulator)).Roles
                .Select(role => (role.Name, role.Weight)));
        Assert.Equal(("gpus", 0.0), roles[1].Quota.Limits
            .Select(limit => (limit.Key, limit.Value.Value)).Single());
        Assert.Equal(("cpus", 1.0), roles[1].Quota.Guarantees
            .Select(guarantee => (guarantee.Key, guarantee.Value.Value)).Single());
    }
}
