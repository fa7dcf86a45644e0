using static MesosMock.Tests.Grading.SimulatedGrade;

namespace MesosMock.Tests.Grading;

/// <summary>A <c>grade</c> check that fails some agents chooses those that run the framework's
/// tasks.</summary>
public sealed class VictimTests
{
    [SampledTheory(1)]
    [InlineData(Bug.None, "pass: recovered")]
    [InlineData(Bug.WaitsForUnreachable, "pass: it waited for the agents and replaced nothing")]
    [InlineData(Bug.KeepsReplacedTasks, "twice: ")]
    public async Task The_grade_check_that_fails_half_the_agents_picks_among_those_with_tasks(
        Bug bug, string expected)
    {
        var plan = Only("half-the-agents").As(FrameworkKind.Service);
        var cluster = plan.Server.Cluster;
        cluster = cluster with
        {
            Agents = [cluster.Agents[0] with { Count = 12 }],
            Design = bug == Bug.WaitsForUnreachable
                ? cluster.Design with { UnreachableWait = Questions.UsualWait }
                : cluster.Design,
        };

        var grade = await RunAsync(
            new(bug), plan with { Server = plan.Server with { Cluster = cluster } });

        var check = grade.Checks[0];
        Assert.StartsWith(expected, $"{check.Word}: {check.Sentence}");
        var cutOff = check.Timeline.Lanes.Where(
            lane => lane.Stretches.Any(stretch => stretch.State == "TASK_UNREACHABLE"));
        Assert.Equal(2, cutOff.DistinctBy(lane => lane.Work).Count());
    }
}
