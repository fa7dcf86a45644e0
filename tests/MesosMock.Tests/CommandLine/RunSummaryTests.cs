using MesosMock.Protocol.V1;

namespace MesosMock.Tests.CommandLine;

public sealed class RunSummaryTests
{
    private static readonly ClusterSummary Nothing = new(7, default, default, 0, 0, [], 0, 0);

    [Fact]
    public void The_exit_summary_of_an_unused_mock_has_zero_counts()
    {
        Assert.Equal(
            "ran 1.5 s: 0 frameworks; tasks: 0 launched; 0 faults fired; seed 7",
            RunSummary.Describe(TimeSpan.FromSeconds(1.5), Nothing));
    }

    [Fact]
    public void The_exit_summary_uses_the_singular_for_counts_of_one_and_Mesos_state_names()
    {
        var summary = Nothing with
        {
            FrameworksSeen = 1,
            TasksLaunched = 5,
            TasksByEnd = [new(TaskState.Finished, 3), new(TaskState.GoneByOperator, 1)],
            TasksRefused = 2,
            FaultsFired = 1,
        };

        Assert.Equal(
            "ran 2.0 s: 1 framework; tasks: 5 launched, 3 TASK_FINISHED, 1 TASK_GONE_BY_OPERATOR, "
            + "2 refused with TASK_ERROR; 1 fault fired; seed 7",
            RunSummary.Describe(TimeSpan.FromSeconds(2), summary));
    }
}
