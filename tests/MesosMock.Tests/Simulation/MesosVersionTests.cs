using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Simulation;

/// <summary>Tests what <c>[master] version</c> changes.</summary>
public sealed class MesosVersionTests
{
    private const string Cpus =
        """
        {"name":"cpus","type":"SCALAR","scalar":{"value":1},"role":"eng","reservation":{}}
        """;

    private const string Untyped = "Expecting 'type' to be present";

    [Theory]
    [InlineData("1", 0, 0)]
    [InlineData("1.2.3", 0, 1)]
    [InlineData("1.4.3", 0, 3)]
    [InlineData("1.5", 1, 3)]
    [InlineData("1.7.3", 1, 5)]
    [InlineData("1.8.1", 1, 6)]
    [InlineData("1.9.0", 3, 7)]
    [InlineData("1.10.0", 3, 8)]
    public void The_master_and_the_agents_list_the_capabilities_of_their_version(
        string version, int ofMaster, int ofAgent)
    {
        var cluster = new TestCluster(TestCluster.Options() with { Version = version });

        var framework = cluster.Subscribe(TestCluster.InfoOf("old"));
        var view = cluster.Cluster.View;

        var subscribed = framework.Events.First(one => one.Subscribed is not null).Subscribed!;
        Assert.Equal(ofMaster, subscribed.MasterInfo!.Capabilities.Count);
        Assert.Equal(ofAgent, AgentMessage.Of(view.Agents[0], view.Options).Capabilities.Count);
    }

    [Theory]
    [InlineData("1.4.0", true, null)]
    [InlineData("1.5.0", false, null)]
    [InlineData("1.7.0", false, OperationState.Error)]
    [InlineData("1.8.0", true, OperationState.Finished)]
    internal void An_operation_with_an_id_needs_AGENT_OPERATION_FEEDBACK(
        string version, bool isReserved, OperationState? told)
    {
        var cluster = Start(version);
        var framework = cluster.Subscribe("db", ["eng"]);

        framework.Accept(framework.Offers.Last(), cluster.Read<OfferOperation>(
            $$$"""{"type":"RESERVE","id":{"value":"op"},"reserve":{"resources":[{{{Cpus}}}]}}"""));

        Assert.Equal(told, framework.OperationUpdates.SingleOrDefault()?.State);
        Assert.Equal(isReserved, !cluster.Simulator.AgentTable[0].Total.Reserved.IsEmpty);
    }

    [Theory]
    [InlineData("1.5.0", true)]
    [InlineData("1.6.0", false)]
    public void GROW_VOLUME_is_unknown_without_RESIZE_VOLUME(string version, bool isUnknown)
    {
        var cluster = Start(version);
        var framework = cluster.Subscribe("db", ["eng"]);

        framework.Accept(
            framework.Offers.Last(), new OfferOperation { Type = OfferOperationType.GrowVolume });

        var warning = Assert.Single(cluster.Warnings);
        Assert.Equal(isUnknown, warning.Contains("Ignoring unknown operation"));
    }

    [Theory]
    [InlineData("1.9.0", TaskState.Running)]
    [InlineData("1.10.0", TaskState.Error)]
    internal void Limits_are_ignored_without_TASK_RESOURCE_LIMITS(string version, TaskState state)
    {
        var cluster = Start(version);
        var framework = cluster.Subscribe("web");
        framework.Acknowledges = true;
        var offer = framework.Offers.Last();
        var limited = cluster.Read<TaskInfo>(
            """
            {"name":"t","task_id":{"value":"t"},"agent_id":{"value":"a"},
            "limits":{"disk":{"value":1}}}
            """);

        var task = TestFramework.TaskOf(offer, "t") with { Limits = limited.Limits };
        framework.Accept(offer, TestFramework.LaunchOf(task));
        cluster.Advance(8);

        Assert.Equal(state, framework.Updates.Last().State);
    }

    [Theory]
    [InlineData("1.5.0", "GROW_VOLUME", 400)]
    [InlineData("1.5.0", "SHRINK_VOLUME", 400)]
    [InlineData("1.8.1", "DRAIN_AGENT", 400)]
    [InlineData("1.8.1", "DEACTIVATE_AGENT", 400)]
    [InlineData("1.8.1", "REACTIVATE_AGENT", 400)]
    [InlineData("1.7.0", "UPDATE_QUOTA", 400)]
    [InlineData("1.8.1", "UPDATE_QUOTA", 501)]
    [InlineData("1.9.0", "UPDATE_QUOTA", 200)]
    public void An_operator_call_needs_its_capability(string version, string type, int status)
    {
        var reply = Start(version).Operate($$$"""{"type":"{{{type}}}","update_quota":{}}""");

        Assert.Equal(status, reply.Status);
        Assert.Equal(status == 400, reply.Body.EndsWith(Untyped, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("1.1.0", null)]
    [InlineData("1.2.0", "eng")]
    public void Offers_name_no_role_without_MULTI_ROLE(string version, string? role)
    {
        var framework = Start(version).Subscribe("web", ["eng"]);

        Assert.Equal(role, framework.Offers.Last().Resources[0].AllocationInfo?.Role);
    }

    [Theory]
    [InlineData("1.3.0", true)]
    [InlineData("1.4.0", false)]
    public void A_role_with_a_slash_needs_HIERARCHICAL_ROLE(string version, bool isRefused)
    {
        var framework = Start(version).Subscribe("web", ["eng/web"]);

        Assert.Equal(isRefused, framework.Error?.Contains("cannot contain a slash") is true);
        Assert.Equal(isRefused, !framework.Offers.Any());
    }

    [Theory]
    [InlineData("1.3.0", "*")]
    [InlineData("1.4.0", null)]
    public void Resources_have_the_old_format_without_RESERVATION_REFINEMENT(
        string version, string? role)
    {
        var framework = Start(version).Subscribe(
            "db", ["eng"], FrameworkInfoCapabilityType.ReservationRefinement);

        Assert.Equal(role, framework.Offers.Last().Resources[0].Role);
    }

    [Theory]
    [InlineData("1.4.0", false)]
    [InlineData("1.5.0", true)]
    public void The_additive_policy_needs_AGENT_UPDATE(string version, bool isAllowed)
    {
        var line = "agents reconfigure agent:S0 --attributes os:linux --policy additive";

        var reply = Start(version).Apply(new Command.Act(line));

        Assert.Equal(isAllowed, reply.IsSuccess);
    }

    [Theory]
    [InlineData("1.8.1", false)]
    [InlineData("1.9.0", true)]
    public void The_reason_of_a_drain_needs_AGENT_DRAINING(string version, bool hasReason)
    {
        var cluster = Start(version);
        var framework = cluster.Subscribe("web");
        framework.Acknowledges = true;
        framework.Launch(framework.Offers.Last(), "t");
        cluster.Advance(8);

        cluster.Act("agents drain all");
        cluster.Advance(2);

        var last = framework.Updates.Last();
        Assert.Equal(TaskState.Killed, last.State);
        Assert.Equal(hasReason, last.Reason == TaskStatusReason.AgentDraining);
    }

    private static TestCluster Start(string version) =>
        new(TestCluster.Options(capacity: CapacityMode.Finite) with { Version = version });
}
