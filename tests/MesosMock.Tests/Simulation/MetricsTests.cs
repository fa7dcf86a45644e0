using MesosMock.Protocol.V1;
using MesosMock.Protocol.V1.Scheduler;
using static MesosMock.Simulation.Master.MasterCounter;

namespace MesosMock.Tests.Simulation;

/// <summary>What the metrics count, and how they are named.</summary>
public sealed class MetricsTests
{
    [Fact]
    public void The_cluster_summary_counts_frameworks_and_task_outcomes()
    {
        var story = new TaskStory([])
            .Launch().Advance(210).Launch().Advance(TaskStory.UntilRunning);
        story.Lose();
        story.Cluster.Subscribe("other");

        var summary = story.Cluster.Cluster.Summary;

        Assert.Equal(2, summary.FrameworksSeen);
        Assert.Equal(2, summary.TasksLaunched);
        Assert.Equal(1UL, summary.Seed);
        Assert.Equal(210 + TaskStory.UntilRunning, (summary.Now - summary.Started).TotalSeconds);
        Assert.Equal(
            [new(TaskState.Finished, 1), new(TaskState.Lost, 1)],
            summary.TasksByEnd.OrderBy(end => $"{end.Key}"));
    }

    [Fact]
    public void The_summary_still_counts_an_unreachable_task_as_such_after_a_TEARDOWN()
    {
        var story = new TaskStory([TaskStory.Aware]).Launch().Advance(TaskStory.UntilRunning);
        story.Lose();

        story.Framework.Call(new Call { Type = CallType.Teardown });

        Assert.Equal(
            [new(TaskState.Unreachable, 1)], story.Cluster.Cluster.Summary.TasksByEnd);
    }

    [Fact]
    public void The_cluster_summary_counts_a_refused_task_as_refused_and_not_as_launched()
    {
        var story = new TaskStory([]).Launch(task => task with { Resources = [] });

        var summary = story.Cluster.Cluster.Summary;

        Assert.Equal((0, 1), (summary.TasksLaunched, summary.TasksRefused));
    }

    [Fact]
    public void The_cluster_summary_does_not_count_a_task_that_came_back_as_lost()
    {
        var story = new TaskStory([]).Launch().Advance(TaskStory.UntilRunning);
        story.Lose();

        story.Return();

        Assert.Contains(TaskState.Lost, story.States);
        Assert.Empty(story.Cluster.Cluster.Summary.TasksByEnd);
    }

    [Fact]
    public void A_long_name_of_a_framework_is_encoded_once_for_all_its_metrics()
    {
        var cluster = new TestCluster();
        var framework = cluster.Subscribe(new string('é', 1 << 16));

        var prefixes = MetricGroup.Sort(MetricsSnapshot.Of(cluster.Simulator))
            .Select(metric => metric.Prefix)
            .Where(prefix => prefix.Contains(framework.Id.Value, StringComparison.Ordinal))
            .ToArray();

        Assert.True(prefixes.Length > 50);
        Assert.Single(prefixes.Distinct(ReferenceEqualityComparer.Instance));
    }

    [Fact]
    public void Acknowledgement_latency_is_measured_from_the_first_delivery_of_an_update()
    {
        var story = new TaskStory([]).Launch().Advance(TaskStory.UntilRunning);

        var latency = story.Cluster.Simulator.Metrics.AcknowledgementLatency.Take();

        Assert.Equal(story.Cluster.Simulator.Metrics[ValidStatusUpdateAcknowledgements],
            latency.Counts.Sum());
        Assert.True(latency.Counts.Sum() > 0);
    }
}
