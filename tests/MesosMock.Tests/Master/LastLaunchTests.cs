using MesosMock.Protocol.V1;
using WireOffer = MesosMock.Protocol.V1.Offer;

namespace MesosMock.Tests.Master;

/// <summary>A task with the same resources as the previous launch is validated like any
/// other.</summary>
public sealed class LastLaunchTests
{
    private readonly TestCluster _cluster = new(TestCluster.Options(agents: 2));

    [Fact]
    public void Two_tasks_with_the_same_invalid_resources_are_both_refused()
    {
        var framework = _cluster.Subscribe();
        var offer = framework.Offers.First();

        framework.Accept(offer, TestFramework.LaunchOf(
            TestFramework.TaskOf(offer, "a", "gpus:0.5"),
            TestFramework.TaskOf(offer, "b", "gpus:0.5")));

        Assert.Equal(2, framework.Updates.Count(
            status => status.Message?.Contains("unsigned integer") == true));
    }

    [Fact]
    public void Task_resources_allocated_to_one_role_are_refused_on_an_offer_for_another()
    {
        var framework = _cluster.Subscribe("demo", ["a", "b"]);
        var (first, second) = (OfferTo("a"), OfferTo("b"));
        var task = TestFramework.TaskOf(first, "first");
        var ofRole = task.Resources[0] with { AllocationInfo = first.AllocationInfo };
        task = task with { Resources = [ofRole, task.Resources[1]] };

        framework.Accept(first, TestFramework.LaunchOf(task));
        framework.Accept(second, TestFramework.LaunchOf(
            task with { TaskId = new("second"), AgentId = second.AgentId }));

        var error = Assert.Single(framework.Updates, status => status.State == TaskState.Error);
        Assert.Equal("second", error.TaskId.Value);
        Assert.Contains("multiple allocation roles", error.Message, StringComparison.Ordinal);

        WireOffer OfferTo(string role) =>
            framework.Offers.First(offer => offer.AllocationInfo?.Role == role);
    }
}
