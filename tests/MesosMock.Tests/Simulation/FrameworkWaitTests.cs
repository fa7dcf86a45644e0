using MesosMock.Protocol.V1;

namespace MesosMock.Tests.Simulation;

/// <summary>What the cluster waits for a framework to do, and how the waits are worded.</summary>
public sealed class FrameworkWaitTests
{
    [Fact]
    public void A_briefly_pending_acknowledgement_is_not_listed_as_overdue()
    {
        var story = new TaskStory([], acknowledges: false).Launch().Advance(1);

        var view = story.Cluster.Cluster.View;

        Assert.Empty(view.Waits);
        Assert.Equal(0, view.WaitCount);
        var wait = Assert.IsType<FrameworkWait>(view.FindWait(story.Framework.Id, new("t")));
        Assert.False(view.IsLong(wait));
    }

    [Fact]
    public void Only_the_oldest_pending_acknowledgements_are_listed_but_all_are_counted()
    {
        const int tasks = FrameworkWait.ListedMax + 50;
        var cluster = new TestCluster(TestCluster.Options(resources: "cpus:5000;mem:5000"));
        var second = cluster.Subscribe("second");
        var first = cluster.Subscribe("first");
        Launch(first, 1, "early");
        cluster.Advance(10);
        Launch(second, tasks, "late");
        cluster.Advance(20);

        var view = cluster.Cluster.View;

        Assert.Equal(new TaskId("early-0"), view.Waits[0].TaskId);
        Assert.Equal(FrameworkWait.ListedMax, view.Waits.Count);
        Assert.Equal(tasks + 1, view.WaitCount);
        Assert.NotNull(view.FindWait(second.Id, new($"late-{tasks - 1}")));

        static void Launch(TestFramework framework, int count, string name)
        {
            var offer = framework.Offers.First();
            framework.Accept(offer, TestFramework.LaunchOf([.. Enumerable.Range(0, count)
                .Select(i => TestFramework.TaskOf(offer, $"{name}-{i}", "cpus:0.1;mem:1"))]));
        }
    }

    [Fact]
    public void No_acknowledgement_is_listed_as_pending_if_none_are_required()
    {
        var story = new TaskStory(
            [],
            acknowledges: false,
            options: TaskStory.Options() with { RequireAcknowledgement = false });

        story.Launch().Advance(20);

        Assert.NotEmpty(story.Framework.Updates);
        Assert.Empty(story.Cluster.Cluster.View.Waits);
    }
}
